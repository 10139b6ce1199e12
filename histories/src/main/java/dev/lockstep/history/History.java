package dev.lockstep.history;

import java.util.List;

/**
 * A log of operations. Immutable.
 *
 * @param name of the file
 * @param operations in the order of their invocations; the number of each is its index
 * @param skipped how many events were of nobody who is a client (Jepsen's nemesis)
 * @param warnings what a reader should know, as sentences
 * @param faults the events of the nemesis, in the order of the log
 */
public record History(
    String name,
    List<Operation> operations,
    int skipped,
    List<String> warnings,
    List<Fault> faults) {

  /** Copies the lists. */
  public History {
    operations = List.copyOf(operations);
    warnings = List.copyOf(warnings);
    faults = List.copyOf(faults);
  }

  /** Creates a history without faults. */
  public History(String name, List<Operation> operations, int skipped, List<String> warnings) {
    this(name, operations, skipped, warnings, List.of());
  }
}
