package dev.lockstep.history.internal.input;

import dev.lockstep.history.Operation;
import dev.lockstep.history.Outcome;
import dev.lockstep.history.Value;
import dev.lockstep.history.internal.LogNote;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The operations that clients performed during one run of a system, and what their log says
 * besides. Instances are immutable and thread-safe.
 *
 * @param name the name of the log file
 * @param operations the operations in invocation order; the number of each is its index in this
 *     list
 * @param notes the warnings and doubts, in the order in which a result shows them
 * @param faults the events of the nemesis
 */
public record History(
    String name, List<Operation> operations, List<LogNote> notes, List<Fault> faults) {

  /** Copies the lists. */
  public History {
    operations = List.copyOf(operations);
    notes = List.copyOf(notes);
    faults = List.copyOf(faults);
  }

  /** Returns a history of operations that are certain. */
  public static History of(String name, List<Operation> operations) {
    return new History(name, operations, List.of(), List.of());
  }

  /** Returns an operation as it would be if its response were missing. */
  public static Operation asPending(Operation operation) {
    return new Operation(
        operation.number(),
        operation.process(),
        operation.function(),
        operation.key(),
        operation.argument(),
        Value.Nil.NIL,
        Outcome.PENDING,
        operation.invoked(),
        Operation.NEVER,
        operation.invokedLine(),
        0);
  }

  /** Returns the first note of a kind. */
  public Optional<LogNote> find(LogNote.Kind kind) {
    return notes.stream().filter(note -> note.kind() == kind).findFirst();
  }

  /** Returns another reading of the same log. */
  public History with(List<Operation> operations, List<LogNote> notes) {
    return new History(name, operations, notes, faults);
  }

  /** Also compares the components of the operations that {@link Operation#equals} omits. */
  @Override
  public boolean equals(Object other) {
    return other instanceof History history
        && history.name.equals(name)
        && history.operations.equals(operations)
        && history.notes.equals(notes)
        && history.faults.equals(faults)
        && IntStream.range(0, operations.size())
            .allMatch(i -> agreeOtherwise(operations.get(i), history.operations.get(i)));
  }

  @Override
  public int hashCode() {
    return Objects.hash(name, operations);
  }

  private static boolean agreeOtherwise(Operation one, Operation other) {
    return one.key().equals(other.key())
        && one.outcome() == other.outcome()
        && one.invoked() == other.invoked()
        && one.returned() == other.returned()
        && one.returnedLine() == other.returnedLine();
  }
}
