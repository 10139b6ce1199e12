package dev.lockstep.site.internal.playground;

import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.sessions.InspectableSpec;
import dev.lockstep.tlc.internal.spec.Part;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says what a step does, with the comments of the branches that it takes. The comment above an
 * action describes all of its branches, so it may say the opposite of what one step does.
 */
final class Captions {

  /** The beginning of a caption that is about the action, because its branch has no comment. */
  static final String GENERAL = "In general: ";

  /** The beginning of the caption of a step that changes at most the network. */
  static final String NO_CHANGE = "Nothing changes";

  /** Matches a comment that is written for a step without effect. */
  private static final Pattern DISCARDING = Pattern.compile("\\b(ignores|discards|drops)\\b");

  private static final String REASON = "If false: ";

  /** Matches a line with a comment. The groups are the code and the comment. */
  private static final Pattern COMMENTED =
      Pattern.compile(
          "((?:\"[^\"]*+\"|[^\"])*?)(?:\\\\\\*+|\\(\\*+(?=.*\\*\\)\\s*$))\\s*(.*?)\\s*(?:\\*+\\)\\s*)?");

  /** Matches the code that may stand between the start of a line and a branch. */
  private static final Pattern OPENING =
      Pattern.compile("\\s+(/\\\\\\s*)?(\\\\/|THEN|ELSE|(CASE|\\[]).*->)?\\s*");

  private static final Pattern COMMENTED_BRANCH =
      Pattern.compile("\\\\\\*.*\\n.*(THEN|ELSE|\\\\/)");
  private static final Pattern APPLICATION = Pattern.compile("(\\w+)(?:\\(([^()]*)\\))?");
  private static final Pattern DEFINITION = Pattern.compile("(\\w+)\\s*(\\([^=]*\\))?\\s*==.*");

  private final InspectableSpec spec;
  private final Definitions definitions;
  private final Map<String, List<Part>> branchesByAction;
  private final Map<String, List<String>> linesByModule = new HashMap<>();
  private final Map<String, Boolean> hasComments = new HashMap<>();
  private final Map<Part, String> comments = new HashMap<>();
  private final Map<List<Object>, Optional<String>> known = new HashMap<>();

  Captions(InspectableSpec spec, Definitions definitions) {
    this.spec = spec;
    this.definitions = definitions;
    this.branchesByAction =
        spec.parts().stream()
            .filter(part -> part.kind() != Part.Kind.GUARD)
            .collect(Collectors.groupingBy(Part::action));
  }

  /**
   * Returns the caption of a step, or an empty result if it is the comment of its action.
   *
   * @param action the name under which the reader knows the action
   */
  Optional<String> of(String action, SpecState from, SpecStep step) throws SpecException {
    List<Part> all = branchesByAction.getOrDefault(step.action().name(), List.of());
    // Tracing a step is slow, and most actions have no commented branch.
    boolean isTraced =
        hasComments.computeIfAbsent(
            step.action().name(),
            name ->
                all.stream()
                    .anyMatch(part -> !(comment(part) + commentOfSubaction(part)).isEmpty()));
    List<Part> taken = isTraced ? spec.branches(from, step.action(), step.target()) : List.of();
    return known.computeIfAbsent(
        List.of(step.action().name(), taken), key -> caption(action, all, taken));
  }

  /** Returns the caption of a step that leaves the state as it is. */
  String ofIdleStep(String action) {
    return NO_CHANGE
        + definitions.reasonForNoChange(action).map(reason -> ", because " + reason).orElse(".");
  }

  /**
   * Returns the caption of a step that only removes its message from the network. Most comments
   * describe the effect of a timely message, so they would be false here.
   */
  String ofConsumingStep(String action, SpecState from, SpecStep step) throws SpecException {
    String comment = of(action, from, step).orElseGet(() -> definitions.comment(action));
    return ofIdleStep(action)
        + " "
        + (DISCARDING.matcher(comment).find() ? comment : "The message only leaves the network.");
  }

  /**
   * Returns the caption of a step that only sends messages. That is all that many actions do, so
   * the usual caption stays unless the action's comment gives a reason for a step without effect.
   */
  Optional<String> ofSendingStep(String action, SpecState from, SpecStep step)
      throws SpecException {
    return definitions.reasonForNoChange(action).isPresent()
        ? Optional.of(ofIdleStep(action) + " The step only sends a reply.")
        : of(action, from, step);
  }

  private Optional<String> caption(String action, List<Part> all, List<Part> taken) {
    List<String> sentences = new ArrayList<>();
    boolean isOwn = false;
    String previous = "";
    for (Part part : taken) {
      String comment = comment(part);
      if (part.kind() != Part.Kind.GUARD && !comment.isEmpty()) {
        sentences.add(comment);
        isOwn |= definitionOf(part).equals(action);
      } else if (comment.startsWith(REASON) && !previous.isEmpty()) {
        String effect = sentences.removeLast().replaceFirst("\\.$", "");
        sentences.add(effect + ", because " + comment.substring(REASON.length()));
      }
      previous = part.kind() == Part.Kind.ELSE ? comment : "";
    }
    for (Part part : taken) {
      if (!isOwn && definitionOf(part).equals(action) && !commentOfSubaction(part).isEmpty()) {
        sentences.addFirst(commentOfSubaction(part));
        isOwn = true;
      }
    }
    String above = definitions.comment(action);
    if (!isOwn && !above.isEmpty()) {
      List<Part> own = all.stream().filter(part -> definitionOf(part).equals(action)).toList();
      // A twin replaces a definition, whose branches are then not among those of the action.
      boolean branches =
          own.isEmpty()
              ? COMMENTED_BRANCH.matcher(definitions.formula(action)).find()
              : own.stream().anyMatch(part -> isAction(part) || !comment(part).isEmpty());
      sentences.addFirst(branches ? GENERAL + above : above);
    }
    return Optional.of(String.join(" ", sentences)).filter(text -> !text.equals(above));
  }

  /** Returns whether a branch changes the state, as opposed to giving a value or a condition. */
  private boolean isAction(Part part) {
    Matcher applied = APPLICATION.matcher(part.text());
    String text = applied.matches() ? definitions.formula(applied.group(1)) : part.text();
    return text.contains("'") || text.contains("UNCHANGED");
  }

  /** Returns the comment above a branch or at the end of its first line, or an empty string. */
  private String comment(Part part) {
    return comments.computeIfAbsent(part, added -> lines(part).isEmpty() ? "" : find(part));
  }

  /** Returns the comment of the action that is the whole branch, or an empty string. */
  private String commentOfSubaction(Part part) {
    Matcher applied = APPLICATION.matcher(part.text());
    if (!applied.matches() || !isAction(part)) {
      return "";
    }
    // The comment speaks of the parameters, which must have the same names here.
    String formula = definitions.formula(applied.group(1));
    return formula.replace(" ", "").startsWith(part.text().replace(" ", "") + "==")
        ? definitions.comment(applied.group(1))
        : "";
  }

  private String find(Part part) {
    List<String> lines = lines(part);
    String line = lines.get(part.line() - 1);
    Matcher beside = COMMENTED.matcher(line);
    if (beside.matches() && (part.kind() == Part.Kind.GUARD || ownsLine(part))) {
      return beside.group(2);
    }
    List<String> above = new ArrayList<>();
    boolean isAlone = true;
    for (int index = part.line() - 2; isAlone && index >= 0; index--) {
      Matcher comment = COMMENTED.matcher(lines.get(index));
      if (!comment.matches() || !OPENING.matcher(comment.group(1)).matches()) {
        break;
      }
      above.addFirst(comment.group(2));
      isAlone = comment.group(1).isBlank();
    }
    String text = String.join(" ", above);
    Matcher labelled = Pattern.compile(part.kind() + ": (.*?)(?: ELSE: .*)?$").matcher(text);
    if (text.startsWith("THEN: ") || text.startsWith("ELSE: ")) {
      // In "THEN x' = IF c THEN a ELSE b", the labels are about the inner IF.
      boolean isLast =
          onLineOf(part)
              .noneMatch(other -> other.kind() == part.kind() && other.column() > part.column());
      return isLast && labelled.find() ? labelled.group(1) : "";
    }
    String before = line.substring(0, Math.min(line.length(), part.column() - 1));
    return OPENING.matcher(before).matches() || part.kind() == Part.Kind.GUARD ? text : "";
  }

  /**
   * Returns whether a branch is the first on its line, and contains the others that begin there.
   */
  private boolean ownsLine(Part part) {
    int end = part.column() + part.text().length();
    return !part.text().startsWith("IF ")
        && onLineOf(part)
            .filter(other -> !other.text().startsWith("IF "))
            .allMatch(other -> other.column() >= part.column() && other.column() < end);
  }

  private Stream<Part> onLineOf(Part part) {
    return branchesByAction.getOrDefault(part.action(), List.of()).stream()
        .filter(other -> other.line() == part.line() && other.module().equals(part.module()));
  }

  private String definitionOf(Part part) {
    return lines(part).stream()
        .limit(part.line())
        .map(DEFINITION::matcher)
        .filter(Matcher::matches)
        .reduce((earlier, later) -> later)
        .map(definition -> definition.group(1))
        .orElse("");
  }

  private List<String> lines(Part part) {
    return linesByModule.computeIfAbsent(part.module(), this::read);
  }

  private List<String> read(String module) {
    try {
      for (Path directory : spec.source().directories()) {
        Path file = directory.resolve(module + ".tla");
        if (Files.isRegularFile(file)) {
          return SpecSource.text(file).lines().toList();
        }
      }
      return List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
