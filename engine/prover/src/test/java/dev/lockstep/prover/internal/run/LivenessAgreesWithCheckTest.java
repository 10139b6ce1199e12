package dev.lockstep.prover.internal.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.prover.internal.proof.Obligation;
import dev.lockstep.prover.internal.proof.Proof;
import dev.lockstep.prover.internal.proof.ProofObligations;
import dev.lockstep.prover.internal.solver.SmtSolver;
import dev.lockstep.prover.internal.tactic.AttemptPortfolio;
import dev.lockstep.prover.internal.tactic.ObligationOutcome;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.check.Checker;
import dev.lockstep.tlc.internal.settings.CheckOptions;
import dev.lockstep.tlc.internal.settings.CheckRequest;
import dev.lockstep.tlc.internal.term.ModuleTrees;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the rule for liveness with the model checker on generated specs, without the prover's
 * own cross-check. The system property {@code seed} selects the first spec, and {@code
 * lockstep.specCount} sets the number of specs.
 */
final class LivenessAgreesWithCheckTest {
  private static final long SEED = Long.getLong("seed", 0);
  private static final int SPECS =
      Integer.getInteger(
          "lockstep.specCount",
          System.getProperty("lockstep.level", "").equals("long") ? 2_000 : 4);

  @TempDir Path folder;

  private int proved;
  private int open;
  private int violated;

  @Test
  @Tag("ci")
  void no_violated_property_is_proved() throws Exception {
    try (SmtSolver solver = SmtSolver.bundled()) {
      for (int i = 0; i < SPECS || proved == 0 || violated == 0; i++) {
        assertThat(i).as("specs without a comparison, seed %d", SEED).isLessThan(SPECS + 50);
        compare(SEED + i, solver);
      }
    }
    System.out.printf(
        "From seed %d: %d true and proved, %d true and open, %d false and not proved%n",
        SEED, proved, open, violated);
  }

  /** States the true properties first, so that the one false property may use all of them. */
  private void compare(long seed, SmtSolver solver) throws Exception {
    RandomLiveSpec spec = new RandomLiveSpec(seed);
    Path directory = Files.createDirectory(folder.resolve("seed" + seed));
    Path file = directory.resolve(RandomLiveSpec.MODULE + ".tla");
    Files.writeString(file, spec.module(List.of()));
    List<String> stated = new ArrayList<>();
    Optional<String> wrong = Optional.empty();
    for (String property : RandomLiveSpec.PROPERTIES) {
      if (isViolated(property, "{n1, n2}", directory) || isViolated(property, "{n1}", directory)) {
        wrong = Optional.of(property);
      } else {
        stated.add(property);
      }
    }
    wrong.ifPresent(stated::add);
    Files.writeString(file, spec.module(stated));
    ProofObligations obligations =
        ProofObligations.of(
            Proof.of(ModuleTrees.parse(RandomLiveSpec.MODULE, List.of(directory), Map.of())),
            Set.of(),
            /* useContracts= */ true);
    IdentityHashMap<Obligation, ObligationOutcome> known = new IdentityHashMap<>();
    // The cheapest attempt decides nearly all obligations of such small specs.
    obligations.useFairness(CatalogProofs.solving(solver).briefAttempts(known).subList(0, 1));
    AttemptPortfolio portfolio = new AttemptPortfolio(solver, 1, 0);
    for (String property : stated) {
      boolean isProved = true;
      for (Obligation one : obligations.all()) {
        if (isProved && one.subject().contains(property) && !known.containsKey(one)) {
          isProved = portfolio.proveBriefly(one, /* thorough= */ false).proved();
        }
      }
      if (wrong.equals(Optional.of(property))) {
        assertThat(isProved).as("%s, seed %d%n%s", property, seed, spec.module(stated)).isFalse();
        violated++;
      } else if (isProved) {
        proved++;
      } else {
        open++;
      }
    }
  }

  private static boolean isViolated(String property, String nodes, Path directory)
      throws SpecException, InterruptedException {
    String config =
        "SPECIFICATION Spec PROPERTY %s CONSTANT Node = %s CHECK_DEADLOCK FALSE"
            .formatted(property, nodes);
    return Checker.search(
                new SpecSource(RandomLiveSpec.MODULE, List.of(directory), "Generated.cfg", config),
                CheckRequest.builder()
                    .options(CheckOptions.deterministic().withFingerprintBytes(1 << 20))
                    .build())
            .verdict()
        == Verdict.VIOLATED;
  }
}
