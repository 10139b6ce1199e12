package dev.lockstep.history.internal;

import dev.lockstep.history.Operation;
import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;

/**
 * An immutable list of operations, with the guesses that were made in reading them. The guesses
 * travel in this list because the components of the record {@code History} are fixed by its API.
 */
public final class GuessedOperations extends AbstractList<Operation> implements RandomAccess {

  private final List<Operation> operations;
  private final List<Guess> guesses;

  /** Copies the lists. */
  public GuessedOperations(List<Operation> operations, List<Guess> guesses) {
    this.operations = List.copyOf(operations);
    this.guesses = List.copyOf(guesses);
  }

  @Override
  public Operation get(int index) {
    return operations.get(index);
  }

  @Override
  public int size() {
    return operations.size();
  }

  List<Guess> guesses() {
    return guesses;
  }
}
