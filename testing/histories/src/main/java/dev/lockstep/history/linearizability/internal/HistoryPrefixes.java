package dev.lockstep.history.linearizability.internal;

import dev.lockstep.history.Operation;
import dev.lockstep.history.internal.input.History;
import java.util.Comparator;
import java.util.List;

/** Computes prefixes of the history of one object. */
final class HistoryPrefixes {

  private HistoryPrefixes() {}

  /** Returns the operations that completed with ok, in response order. */
  static List<Operation> inResponseOrder(List<Operation> operations) {
    return operations.stream()
        .filter(Operation::isOk)
        .sorted(Comparator.comparingInt(Operation::returned))
        .toList();
  }

  /**
   * Returns the operations as they would be if the log ended with the event at {@code position}.
   */
  static List<Operation> prefixUpTo(List<Operation> operations, int position) {
    return operations.stream()
        .takeWhile(operation -> operation.invoked() <= position)
        .map(
            operation ->
                operation.isOk() && operation.returned() > position
                    ? History.asPending(operation)
                    : operation)
        .toList();
  }
}
