package dev.lockstep.diagram.internal;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The kinds of actions that the member {@code actions} of a view can declare. */
public enum ActionKind {
  /** An ordinary step of the protocol. */
  STEP,
  /** A node fails. */
  CRASH,
  /** The network loses a message. */
  LOSS,
  /** Any other fault, such as a duplicate, a partition or a lie. */
  FAULT,
  /** A fault ends, as in a restart. */
  REPAIR,
  /** A node stops cleanly. */
  STOP;

  private static final Pattern WORDS = Pattern.compile("[A-Z]?[a-z]+|[A-Z]+(?![a-z])");

  /** Returns the kind that the hints declare. It is guessed only if they declare none. */
  public static ActionKind of(JsonNode hints, String action) {
    if (hints.has("actions")) {
      return valueOf(hints.path("actions").path(action).asText("step").toUpperCase(Locale.ROOT));
    }
    return guess(action);
  }

  /** Returns the kind that the first telling word of an action's name suggests. */
  private static ActionKind guess(String action) {
    return WORDS
        .matcher(action)
        .results()
        .map(word -> ofWord(word.group().toLowerCase(Locale.ROOT)))
        .filter(kind -> kind != STEP)
        .findFirst()
        .orElse(STEP);
  }

  private static ActionKind ofWord(String word) {
    return switch (word) {
      case "crash", "crashes" -> CRASH;
      case "lose", "loss", "lost", "drop" -> LOSS;
      case "corrupt", "cut", "destroy", "dup", "duplicate", "fault", "halt", "omit", "partition" ->
          FAULT;
      case "heal", "recover", "recovers", "restart", "restarts" -> REPAIR;
      default -> STEP;
    };
  }

  /** Returns the names of all kinds in a view. */
  public static List<String> words() {
    return Stream.of(values()).map(ActionKind::word).toList();
  }

  /** Returns the name of this kind in a view. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns whether the environment fails in such an action. */
  public boolean isFault() {
    return this == CRASH || this == LOSS || this == FAULT;
  }
}
