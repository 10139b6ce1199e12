package dev.lockstep.diagram.internal;

import dev.lockstep.value.TlaValue.RecordOf;
import java.util.List;
import java.util.Optional;

/** The usual names of the fields that hold a message's type and endpoints, the likeliest first. */
public final class MessageFields {

  public static final List<String> TYPES = List.of("type", "mtype", "kind");
  public static final List<String> SENDERS =
      List.of("from", "src", "source", "sender", "msource", "mfrom");
  public static final List<String> RECEIVERS =
      List.of("to", "dst", "dest", "destination", "receiver", "mdest", "mto");

  private MessageFields() {}

  /** Returns whether a record has a type, or both a sender and a receiver. */
  static boolean isMessage(RecordOf record) {
    return word(record, TYPES).isPresent()
        || (word(record, SENDERS).isPresent() && word(record, RECEIVERS).isPresent());
  }

  /** Returns the first of the given fields that holds an atom. */
  static Optional<String> word(RecordOf message, List<String> names) {
    return names.stream()
        .map(name -> message.fields().get(name))
        .filter(value -> value != null && Roles.isAtom(value))
        .findFirst()
        .map(Roles::word);
  }
}
