package dev.lockstep.testbed;

import dev.lockstep.testbed.RunConductor.Recording;
import dev.lockstep.testbed.internal.Schedule;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** Performs runs, either in real time or in virtual time. */
@FunctionalInterface
interface Runner {

  /**
   * The inputs of one run.
   *
   * @param schedule the faults, or empty for random faults that begin within {@code length}
   * @param output the folder for the logs
   * @param data the parent of the nodes' folders
   */
  record Job(long seed, Optional<Schedule> schedule, Duration length, Path output, Path data) {}

  Recording perform(Job job) throws IOException, InterruptedException;

  /** Performs a run that is to confirm a violation. */
  default Recording replay(Job job) throws IOException, InterruptedException {
    return perform(job);
  }

  /** Sets whether a process on a host may take over the classes of one that has ended. */
  default void reuseClasses(boolean reuses) {}

  /** Sets the real time after which a run on hosts is cut off, unless it is a {@link #replay}. */
  default void limitRuns(Duration time) {}

  /**
   * Returns the libraries, besides the JDK, in which the runs so far could not preempt a thread.
   */
  default Set<String> librariesWithoutPoints() {
    return Set.of();
  }
}
