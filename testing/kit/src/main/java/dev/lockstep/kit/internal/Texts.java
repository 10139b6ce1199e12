package dev.lockstep.kit.internal;

import dev.lockstep.catalog.internal.Nearest;
import dev.lockstep.diagram.internal.Changes;
import dev.lockstep.tlc.internal.explanation.FalseConjuncts;
import dev.lockstep.tlc.internal.spec.Conjunct;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Formats pieces of text that several of the test kit's reports and messages use. */
public final class Texts {

  private Texts() {}

  /** Formats like {@link String#format}, but with the same result in every locale. */
  @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
  public static String format(String format, Object... arguments) {
    return String.format(Locale.ROOT, format, arguments);
  }

  /** Returns {@code text}, which must not be empty, with its first letter in upper case. */
  public static String capitalize(String text) {
    return Character.toUpperCase(text.charAt(0)) + text.substring(1);
  }

  /** Returns a hint in parentheses if a known name is close to a misspelt one, or else nothing. */
  public static String didYouMean(String name, Collection<String> known) {
    return Nearest.to(name, known).map(near -> " (did you mean " + near + "?)").orElse("");
  }

  /** Returns indented lines that show a false guard of the spec and the reasons why it is false. */
  public static List<String> falseGuard(Conjunct guard) {
    List<String> lines = new ArrayList<>();
    lines.add("  false in the spec: " + FalseConjuncts.heading(guard));
    FalseConjuncts.details(guard, FalseConjuncts::heading)
        .forEach(line -> lines.add("    " + line));
    return lines;
  }

  /** Returns the changes of a step, one per line, or a line that says that there are none. */
  public static List<String> changes(Map<String, TlaValue> before, Map<String, TlaValue> after) {
    List<String> changes = Changes.between(before, after);
    return changes.isEmpty() ? List.of("changes nothing") : changes;
  }
}
