package dev.lockstep.diagram.internal;

import dev.lockstep.tlc.internal.spec.ActionCall;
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

/**
 * Abbreviates steps and messages so that they fit on a line. Examples are {@code RcvVote(s1,
 * Vote(term 1, granted TRUE))} in a diagram and {@code RcvVote(s1, Vote(1, s2, s1, TRUE))} in text.
 * An ellipsis marks the omitted parts.
 *
 * @see StepNames
 */
public final class ShortName {

  /** The maximum number of characters that are shown of a value. */
  static final int MAX_VALUE_LENGTH = 24;

  /** Omits the sender and the receiver, because the diagram already shows them. */
  private static final ShortName FOR_DIAGRAM =
      new ShortName(FieldOrder.in(List.of()), MAX_VALUE_LENGTH, /* withEnds= */ false);

  private static final ShortName UNABRIDGED =
      new ShortName(FieldOrder.in(List.of()), Integer.MAX_VALUE, /* withEnds= */ true);

  private final FieldOrder order;
  private final int maxValueLength;
  private final boolean withEnds;

  private ShortName(FieldOrder order, int maxValueLength, boolean withEnds) {
    this.order = order;
    this.maxValueLength = maxValueLength;
    this.withEnds = withEnds;
  }

  /** Returns the short name of an action with its arguments. */
  public static String of(ActionCall action) {
    return ParameterNames.NONE.call(action, FOR_DIAGRAM::name);
  }

  /**
   * Returns the short name of a value. A message is shown as its type followed by its other fields.
   */
  public static String of(TlaValue value) {
    return FOR_DIAGRAM.name(value);
  }

  /**
   * Returns the type and all other fields of a message, or an empty result if the value is not a
   * message.
   */
  public static Optional<String> ofMessage(TlaValue value) {
    return value instanceof RecordOf message && MessageFields.isMessage(message)
        ? Optional.of(UNABRIDGED.message(message))
        : Optional.empty();
  }

  /**
   * Returns the short name of a value for use in text, where messages must include their sender and
   * receiver.
   *
   * @param order the order of a message's fields; if it is unknown for a message, the field names
   *     are shown
   * @param maxValueLength the maximum length, in characters, of a value that is not a message
   */
  static String of(TlaValue value, FieldOrder order, int maxValueLength) {
    return new ShortName(order, maxValueLength, /* withEnds= */ true).name(value);
  }

  private String name(TlaValue value) {
    if (value instanceof RecordOf message && MessageFields.isMessage(message)) {
      return message(message);
    }
    String whole = value.toString();
    if (whole.length() <= maxValueLength) {
      return whole;
    }
    return switch (value) {
      case SetOf ignored -> "{…}";
      case SequenceOf ignored -> "<<…>>";
      case RecordOf ignored -> "[…]";
      case FunctionOf ignored -> "(…)";
      // An array of a log is passed as a model value, because it may be a set or a sequence.
      case TlaValue.ModelValue ignored when whole.startsWith("[") -> "[…]";
      default -> whole.substring(0, maxValueLength - 1) + "…";
    };
  }

  private String message(RecordOf message) {
    List<String> words =
        order
            .of(message)
            .map(fields -> values(message, fields))
            .orElseGet(() -> labelledFields(message));
    String type = MessageFields.word(message, MessageFields.TYPES).orElse("message");
    return words.isEmpty() ? type : type + "(" + String.join(", ", words) + ")";
  }

  private List<String> values(RecordOf message, List<String> fields) {
    return fields.stream()
        .filter(field -> !MessageFields.TYPES.contains(field))
        .map(field -> name(Objects.requireNonNull(message.fields().get(field))))
        .toList();
  }

  /** Returns the fields with their names, atomic values first. */
  private List<String> labelledFields(RecordOf message) {
    List<String> words = new ArrayList<>();
    List<String> parts = new ArrayList<>();
    for (Map.Entry<String, TlaValue> field : message.fields().entrySet()) {
      if (!MessageFields.TYPES.contains(field.getKey())
          && (withEnds
              || !(MessageFields.SENDERS.contains(field.getKey())
                  || MessageFields.RECEIVERS.contains(field.getKey())))) {
        List<String> list = Roles.isAtom(field.getValue()) ? words : parts;
        list.add(field.getKey() + " " + name(field.getValue()));
      }
    }
    words.addAll(parts);
    return words;
  }
}
