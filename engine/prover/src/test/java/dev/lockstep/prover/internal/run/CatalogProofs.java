package dev.lockstep.prover.internal.run;

import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.prover.internal.proof.Obligation;
import dev.lockstep.prover.internal.proof.ProofObligations;
import dev.lockstep.prover.internal.solver.SmtSolver;
import dev.lockstep.prover.internal.tactic.AttemptPortfolio;
import dev.lockstep.prover.internal.tactic.ObligationOutcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Selects the proofs that each level of the build checks, as described in {@code
 * docs/dev/tests.md}.
 */
public final class CatalogProofs {
  static final Catalog CATALOG = Catalog.load();

  private static final String LEVEL = System.getProperty("lockstep.level", "quick");
  private static final String EXAMPLE = "two-phase-commit";
  private static final String LIVENESS_EXAMPLE = "two-phase-commit";
  private static final String EXAMPLE_EXTENSION = "raft-read-index";

  /**
   * The protocols other than Raft and its extensions whose proofs are too slow for the level ci.
   */
  private static final Set<String> SLOW =
      Set.of(
          "cap-register",
          "shard-migration",
          "durable-execution",
          "session-guarantees",
          "swim-group",
          "token-ring",
          "hybrid-clock",
          "serializable-snapshot-isolation",
          "paxos-commit",
          "three-phase-commit",
          "range-repartitioning",
          "primary-backup",
          "multi-paxos",
          "durable-promise",
          "durable-task",
          "scale-to-zero",
          "reconciler",
          "anti-entropy",
          "shard-handoff",
          "paxos-wire",
          "bracha-broadcast",
          "snapshot-isolation",
          "saga",
          "restart",
          "quorum-register",
          "vector-clock",
          "percolator",
          "two-phase-locking",
          "write-ahead-log",
          "write-ahead-log-checkpoint",
          "chain-replication",
          "global-snapshot",
          "viewstamped-replication");

  private CatalogProofs() {}

  static Stream<String> all() {
    String only = System.getProperty("lockstep.protocol");
    return (only == null
            ? CATALOG.protocols().stream()
            : Stream.of(only.split(",", -1)).map(CATALOG::protocol))
        .filter(CATALOG::hasProof)
        .map(Protocol::name);
  }

  static Stream<String> toProve() {
    return LEVEL.equals("ci") ? all().filter(name -> !isSlow(name)) : exampleUnlessLong();
  }

  static Stream<String> exampleUnlessLong() {
    return all().filter(name -> LEVEL.equals("long") || name.equals(EXAMPLE));
  }

  static boolean hasLivenessProof(String protocol) {
    try (SpecFiles files = files(protocol)) {
      return ProofSource.ofLiveness(files).isPresent();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the protocols whose liveness is proved at the current level. */
  static Stream<String> livenessToProve() {
    return all()
        .filter(
            name -> LEVEL.equals("long") || (LEVEL.equals("ci") && name.equals(LIVENESS_EXAMPLE)))
        .filter(CatalogProofs::hasLivenessProof);
  }

  static Stream<String> onlyIfLong() {
    return LEVEL.equals("long") ? all() : Stream.empty();
  }

  public static SpecFiles files(String protocol) {
    return CATALOG.extract(CATALOG.protocol(protocol));
  }

  /**
   * Returns settings with the command's default effort and seed that stop at the first open
   * obligation.
   */
  static ObligationRunner solving(SmtSolver solver) {
    return new ObligationRunner(solver, 2, 0, Runtime.getRuntime().availableProcessors(), 1);
  }

  /** Returns the protocols whose claims are tested along random runs at the current level. */
  static Stream<String> toWalk() {
    // At the level ci, most other protocols are proved, and each proof includes a model check.
    return LEVEL.equals("ci")
        ? all().filter(name -> name.equals(EXAMPLE) || name.equals(EXAMPLE_EXTENSION))
        : exampleUnlessLong();
  }

  private static boolean isSlow(String name) {
    return SLOW.contains(name)
        || name.equals("raft")
        || CATALOG.bases(CATALOG.protocol(name)).contains(CATALOG.protocol("raft"));
  }

  /** Like {@link #firstOpen}, but uses fairness, and tries the obligations of liveness first. */
  public static Optional<String> firstOpenWithFairness(
      ProofObligations obligations, SmtSolver solver) throws InterruptedException {
    IdentityHashMap<Obligation, ObligationOutcome> proved = new IdentityHashMap<>();
    obligations.useFairness(solving(solver).briefAttempts(proved));
    AttemptPortfolio portfolio = new AttemptPortfolio(solver, 1, 0);
    for (Obligation obligation : obligations.all().reversed()) {
      if (!proved.containsKey(obligation) && !portfolio.prove(obligation).proved()) {
        return Optional.of(obligation.title());
      }
    }
    return Optional.empty();
  }

  /** Returns the title of the first obligation that a portfolio does not prove. */
  public static Optional<String> firstOpen(ProofObligations obligations, AttemptPortfolio portfolio)
      throws InterruptedException {
    for (Obligation obligation : obligations.all()) {
      if (!portfolio.prove(obligation).proved()) {
        return Optional.of(obligation.title());
      }
    }
    return obligations.approximations().containsValue(true)
        ? Optional.of("a recursion ends")
        : Optional.empty();
  }
}
