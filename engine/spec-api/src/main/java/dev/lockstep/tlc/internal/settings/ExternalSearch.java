package dev.lockstep.tlc.internal.settings;

import dev.lockstep.evaluator.internal.search.SampledState;
import dev.lockstep.evaluator.internal.search.SearchOutcome;
import dev.lockstep.evaluator.internal.search.SearchProgress;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.SpecException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A breadth-first search that other processes carry out. The check still loads the model, has TLC
 * confirm the outcome, and decides the verdict. Any thread may call the methods other than {@link
 * #run}.
 */
public interface ExternalSearch {

  /** Creates the search of a model that has no temporal properties and no side effects. */
  interface Factory {
    ExternalSearch create(Context context);

    /** Returns the URI of the user's directory, if the check's own one is only a copy of it. */
    default Optional<String> remoteDirectory() {
      return Optional.empty();
    }

    /** Copies the directory of a new checkpoint to the {@link #remoteDirectory}. */
    default void publish(Path checkpoint) throws IOException {}

    /** Deletes the checkpoints in the {@link #remoteDirectory}, after a verdict. */
    default void deletePublished() throws IOException {}
  }

  /** The services of the check, which one thread at a time may use. */
  interface Context {

    /** Returns the model as this process has loaded it. */
    PortableModel.Loaded model();

    /** Returns the model for the other processes. */
    PortableModel export();

    /** Returns an existing directory for the files of the search. The check deletes it. */
    Path directory();

    /** Returns the time between two checkpoints, if the user has asked for checkpoints. */
    Optional<Duration> checkpointInterval();

    /** Returns the description of the checkpoint from which the search resumes, if it does. */
    Optional<byte[]> recovered();

    /** Returns whether the same code has written that checkpoint, and so its fingerprints. */
    boolean isSameBuild();

    /** Returns the exception for a checkpoint whose fingerprints are not those of this build. */
    SpecException refuseOtherBuild();

    /** Tells the user something about the checkpoint from which the search resumes. */
    void noteOnCheckpoint(String text);

    /**
     * Makes a checkpoint the latest one, in one atomic step. Its files must already be on disk.
     * Does nothing unless the user has asked for checkpoints.
     */
    void commit(byte[] description, SearchProgress counts) throws IOException;
  }

  /**
   * The result of a search.
   *
   * @param sample expanded states for TLC to recompute
   * @param warnedStates states whose steps have raised a warning
   * @param hasInitialWarning whether the initial states have raised a warning
   */
  record Result(
      SearchOutcome outcome,
      List<SampledState> sample,
      List<Value[]> warnedStates,
      boolean hasInitialWarning) {}

  /**
   * Runs the search.
   *
   * @throws IOException if a process or a disk has failed. The message is meant for the user
   * @throws SpecException if other processes cannot check the model
   * @throws InterruptedException if the thread was interrupted, or the search was stopped
   */
  Result run() throws IOException, SpecException, InterruptedException;

  /** Returns the counts so far. */
  SearchProgress progress();

  /** Ends the search after a last checkpoint, and waits at most {@code timeout} for that. */
  void checkpointAndStop(Duration timeout) throws InterruptedException;
}
