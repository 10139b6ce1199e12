package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.value.Value;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The owner of the checkpoints of a breadth-first search. It decides when a checkpoint is due, and
 * makes the files of a {@link SearchSnapshot} durable. The model must not read registers, files or
 * random values, and its view and its temporal formulas must be pure.
 */
public interface SearchCheckpoints {

  /** The ways in which a search can begin. */
  enum Start {
    /** The search computes the initial states. */
    NEW,

    /** The directory holds the files of a snapshot that the same build of the engine has made. */
    RESUME,

    /**
     * The directory holds the files of a snapshot from another build, whose fingerprints and state
     * graph must be recomputed.
     */
    MIGRATE
  }

  /** Thrown by {@link ModelSearch#run} if the stored states are not states of the model. */
  final class MismatchException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    MismatchException() {
      super("the model does not lead to the states of the checkpoint");
    }
  }

  /** Returns the directory of the files from which checkpoints are made. */
  Path directory();

  Start start();

  /** Returns the string with the given text. */
  Value string(String text);

  /** Returns the model value with the given name. */
  Value modelValue(String name);

  /** Returns the index that a variable had in the search that made the snapshot. */
  default int storedIndex(int variable) {
    return variable;
  }

  /** Deletes the given files from the directory, because the search is about to recompute them. */
  void discard(List<String> files) throws IOException;

  /** Called when the initial states or the stored states are in the queue. */
  default void explorationStarted() {}

  /** Returns whether a checkpoint is due. Each worker calls this method after each state. */
  boolean isDue();

  /**
   * Takes a snapshot, which the implementation must close. The thread that runs the search calls
   * this method while all other workers are idle, and the search goes on when it returns. The
   * control of the search has already got the violations among the states of the snapshot.
   */
  void save(SearchSnapshot snapshot) throws InterruptedException;

  /** Called when the search has ended. From then on, {@link #isDue} must return false. */
  void explorationEnded();
}
