package dev.lockstep.diagram;

import dev.lockstep.tlc.ActionCall;
import dev.lockstep.value.TlaValue;
import dev.lockstep.value.TlaValue.FunctionOf;
import dev.lockstep.value.TlaValue.RecordOf;
import dev.lockstep.value.TlaValue.SequenceOf;
import dev.lockstep.value.TlaValue.SetOf;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Steps and messages in so few words that they fit into a line, such as {@code RcvVote(s1,
 * Vote(term 1, granted TRUE))} in a drawing, or {@code RcvVote(s1, Vote(1, s2, s1, TRUE))} in text.
 * What is cut is marked with dots.
 *
 * @see StepNames
 */
public final class ShortName {

  /** How many letters of a value are shown. */
  static final int LONGEST = 24;

  /** A drawing shows the sender and the receiver. */
  private static final ShortName DRAWN =
      new ShortName(FieldOrder.in(List.of()), LONGEST, /* withEnds= */ false);

  private static final ShortName WHOLE =
      new ShortName(FieldOrder.in(List.of()), Integer.MAX_VALUE, /* withEnds= */ true);

  private final FieldOrder order;
  private final int longest;
  private final boolean withEnds;

  private ShortName(FieldOrder order, int longest, boolean withEnds) {
    this.order = order;
    this.longest = longest;
    this.withEnds = withEnds;
  }

  /** Returns an action with its arguments. */
  public static String of(ActionCall action) {
    return DRAWN.name(action);
  }

  /** Returns a value; a record with a type by its type and its other fields. */
  public static String of(TlaValue value) {
    return DRAWN.name(value);
  }

  /** Returns a message by its type and all its other fields; nothing if the value is no message. */
  public static Optional<String> ofMessage(TlaValue value) {
    return value instanceof RecordOf message && Guess.isMessage(message)
        ? Optional.of(WHOLE.message(message))
        : Optional.empty();
  }

  /**
   * Returns an action with its arguments for a text, in which nothing else says who sends and who
   * receives.
   *
   * @param order in which the values of a message stand; where it is not known, with their names
   * @param longest how many letters a value may have that is no message
   */
  static String of(ActionCall action, FieldOrder order, int longest) {
    return new ShortName(order, longest, /* withEnds= */ true).name(action);
  }

  private String name(ActionCall action) {
    return action.arguments().isEmpty()
        ? action.name()
        : action.name()
            + action.arguments().stream()
                .map(this::name)
                .collect(Collectors.joining(", ", "(", ")"));
  }

  private String name(TlaValue value) {
    if (value instanceof RecordOf message && Guess.isMessage(message)) {
      return message(message);
    }
    String whole = value.toString();
    if (whole.length() <= longest) {
      return whole;
    }
    return switch (value) {
      case SetOf ignored -> "{…}";
      case SequenceOf ignored -> "<<…>>";
      case RecordOf ignored -> "[…]";
      case FunctionOf ignored -> "(…)";
      default -> whole.substring(0, longest - 1) + "…";
    };
  }

  private String message(RecordOf message) {
    List<String> words =
        order.of(message).map(fields -> values(message, fields)).orElseGet(() -> named(message));
    String type = Guess.type(message).orElse("message");
    return words.isEmpty() ? type : type + "(" + String.join(", ", words) + ")";
  }

  private List<String> values(RecordOf message, List<String> fields) {
    return fields.stream()
        .filter(field -> !Guess.isType(field))
        .map(field -> name(Objects.requireNonNull(message.fields().get(field))))
        .toList();
  }

  /** First what is short, then the rest. */
  private List<String> named(RecordOf message) {
    List<String> words = new ArrayList<>();
    List<String> parts = new ArrayList<>();
    for (Map.Entry<String, TlaValue> field : message.fields().entrySet()) {
      if (!Guess.isType(field.getKey()) && (withEnds || !Guess.isEnd(field.getKey()))) {
        List<String> list = Roles.isAtom(field.getValue()) ? words : parts;
        list.add(field.getKey() + " " + name(field.getValue()));
      }
    }
    words.addAll(parts);
    return words;
  }
}
