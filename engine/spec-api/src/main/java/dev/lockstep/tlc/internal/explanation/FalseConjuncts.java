package dev.lockstep.tlc.internal.explanation;

import static dev.lockstep.tlc.internal.MessageText.truncate;

import dev.lockstep.tlc.internal.spec.ActionExplanation;
import dev.lockstep.tlc.internal.spec.Conjunct;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Selects and formats the false conjuncts that explain why an action is disabled, in the same way
 * for all commands. This class is thread-safe.
 */
public final class FalseConjuncts {

  /** Orders false conjuncts so that the one whose action came closest to being enabled is first. */
  public static final Comparator<Conjunct> NEAREST_FIRST =
      Comparator.comparingInt(Conjunct::held).reversed().thenComparingLong(Conjunct::distance);

  private static final int MAX_OTHERS = 5;
  private static final int MAX_NAMES = 4;
  private static final int MAX_LENGTH = 300;

  private FalseConjuncts() {}

  /**
   * Returns the false conjunct with which one instance of an action came closest to being enabled.
   * An action that is a disjunction has one explanation for each alternative. The false conjuncts
   * of the other alternatives are added as notes.
   */
  public static Optional<Conjunct> nearest(List<ActionExplanation> explanations) {
    List<Conjunct> all =
        explanations.stream()
            .flatMap(explanation -> explanation.conjuncts().stream())
            .filter(conjunct -> !conjunct.truth())
            .sorted(NEAREST_FIRST)
            .toList();
    if (all.isEmpty()) {
      return Optional.empty();
    }
    Conjunct nearest = all.getFirst();
    List<String> notes = new ArrayList<>(nearest.notes());
    all.stream()
        .map(other -> other.causes().isEmpty() ? other : other.causes().getFirst())
        .map(Conjunct::withPlace)
        .distinct()
        .skip(1)
        .limit(MAX_OTHERS)
        .forEach(other -> notes.add("false in another alternative: " + other));
    return Optional.of(nearest.with(nearest.values(), notes));
  }

  /**
   * Returns the text of a false conjunct or, if that is too long for one line, the disjunction of
   * its causes.
   */
  public static String inOneLine(Conjunct conjunct) {
    return conjunct.causes().isEmpty() || conjunct.summary().equals(conjunct.text())
        ? conjunct.text()
        : conjunct.causes().stream()
            .map(Conjunct::summary)
            .distinct()
            .collect(Collectors.joining(" \\/ "));
  }

  /** Returns the summary of a conjunct with its location. */
  public static String heading(Conjunct conjunct) {
    return conjunct.summary() + "  (" + conjunct.module() + ".tla:" + conjunct.line() + ")";
  }

  /**
   * Returns the lines below the heading of a false conjunct: its values and notes, or its notes and
   * causes.
   *
   * @param heading formats the text and the location of a cause
   */
  public static List<String> details(Conjunct conjunct, Function<Conjunct, String> heading) {
    List<String> lines = new ArrayList<>();
    if (conjunct.causes().isEmpty()) {
      conjunct
          .values()
          .forEach((name, value) -> lines.add(name + " = " + truncate(value, MAX_LENGTH)));
    }
    conjunct.notes().forEach(note -> lines.add(truncate(note, MAX_LENGTH)));
    conjunct.causes().forEach(cause -> lines.addAll(lines(cause, heading, "")));
    return lines;
  }

  /** Returns the heading of a cause or of a property's false part, with the lines below it. */
  public static List<String> lines(
      Conjunct part, Function<Conjunct, String> heading, String indent) {
    List<String> lines = new ArrayList<>(List.of(indent + "false: " + heading.apply(part)));
    part.notes().forEach(note -> lines.add(indent + "  " + truncate(note, MAX_LENGTH)));
    part.causes().forEach(cause -> lines.addAll(lines(cause, heading, indent + "  ")));
    for (var value : part.values().entrySet()) {
      String name = value.getKey();
      if (part.causes().isEmpty()
          && !notesMention(part, name + " is " + value.getValue())
          && !notesMention(part, "for " + name + " = " + value.getValue())) {
        lines.add(indent + "  " + name + " = " + truncate(value.getValue(), MAX_LENGTH));
      }
    }
    return lines;
  }

  /** Returns those lines with the usual {@link #heading}. */
  public static List<String> lines(Conjunct part, String indent) {
    return lines(part, FalseConjuncts::heading, indent);
  }

  /** Returns the first few names, and the number of the others. */
  public static String list(Collection<String> names) {
    return names.stream()
            .limit(MAX_NAMES)
            .map(name -> truncate(name, 100))
            .collect(Collectors.joining(", "))
        + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "");
  }

  private static boolean notesMention(Conjunct cause, String clause) {
    return cause.notes().stream()
        .anyMatch(note -> (", " + note + ",").contains(", " + clause + ","));
  }
}
