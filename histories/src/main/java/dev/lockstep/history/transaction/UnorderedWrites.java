package dev.lockstep.history.transaction;

import dev.lockstep.history.Value;
import dev.lockstep.history.transaction.Transaction.Step;
import dev.lockstep.history.transaction.TransactionReader.Write;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the registers whose reads leave the order of their versions open. A cycle of writes (G0)
 * through such a register cannot show, and that is all that read uncommitted excludes.
 */
final class UnorderedWrites {

  private UnorderedWrites() {}

  /** Returns a warning if a history of registers can hide a cycle of writes. */
  static Optional<String> warning(TransactionReader reader) {
    Map<Value, Set<Value>> replaced = new HashMap<>();
    Map<Value, Transaction> unordered = new LinkedHashMap<>();
    int writersOfSeveral = 0;
    for (Transaction transaction : reader.transactions()) {
      Map<Value, Value> predecessors =
          transaction.isCommitted() ? predecessors(reader, transaction) : Map.of();
      writersOfSeveral += predecessors.size() > 1 ? 1 : 0;
      predecessors.forEach(
          (key, version) -> {
            if (!replaced.computeIfAbsent(key, item -> new HashSet<>()).add(version)) {
              unordered.putIfAbsent(key, transaction);
            }
          });
    }
    // A cycle needs two transactions that each write two registers.
    if (writersOfSeveral < 2 || unordered.isEmpty()) {
      return Optional.empty();
    }
    Map.Entry<Value, Transaction> first = unordered.entrySet().iterator().next();
    return Optional.of(
        ("interleaved writes (G0) are only partly checked: no read shows the order of the writes to"
                + " %,d %s, first to %s in %s. Let transactions read what they overwrite, or use"
                + " list-append")
            .formatted(
                unordered.size(),
                unordered.size() == 1 ? "register" : "registers",
                first.getKey().plain(),
                first.getValue().operation().lines()));
  }

  /**
   * Returns, for each register that it writes, the last version of another that it read, or nil.
   */
  private static Map<Value, Value> predecessors(TransactionReader reader, Transaction transaction) {
    Map<Value, Value> read = new HashMap<>();
    Map<Value, Value> predecessors = new LinkedHashMap<>();
    for (Step step : transaction.steps()) {
      if (step.kind() == Step.Kind.WRITE) {
        predecessors.put(step.key(), read.getOrDefault(step.key(), Value.Nil.NIL));
        continue;
      }
      Write write = reader.writes().getOrDefault(step.key(), Map.of()).get(step.value());
      if (write != null
          && write.transaction() != transaction.number()
          && reader.isInstalled(write)) {
        read.put(step.key(), step.value());
      }
    }
    return predecessors;
  }
}
