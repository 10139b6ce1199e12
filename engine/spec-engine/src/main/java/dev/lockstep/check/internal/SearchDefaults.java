package dev.lockstep.check.internal;

import dev.lockstep.catalog.Model;
import dev.lockstep.tlc.Search;
import dev.lockstep.tlc.Verdict;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** The defaults of a check that depend on the kind of its search. */
public final class SearchDefaults {

  /** The time between two checkpoints. */
  public static final Duration CHECKPOINT_INTERVAL = Duration.ofMinutes(10);

  private static final int SWARM_DEPTH = 200;
  private static final int UNIFORM_DEPTH = 100;
  private static final long BEHAVIOURS = 10_000;

  private SearchDefaults() {}

  /** Returns the maximum number of states in a behaviour of a simulation. */
  public static int depth(boolean isUniform) {
    return isUniform ? UNIFORM_DEPTH : SWARM_DEPTH;
  }

  /** Returns the number of behaviours of a simulation, which is unlimited under a time limit. */
  public static OptionalLong behaviours(boolean hasBudget) {
    return hasBudget ? OptionalLong.empty() : OptionalLong.of(BEHAVIOURS);
  }

  /** Returns the number of workers. A pinned violation gets one, so that it is reproducible. */
  public static int workers(CheckSubject subject, Search search) {
    Optional<Model> pinned = subject.pinnedFor(search);
    return pinned.isPresent() && pinned.get().verdict() != Verdict.HOLDS
        ? 1
        : Runtime.getRuntime().availableProcessors();
  }
}
