package dev.lockstep.prover.internal.finite;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.prover.internal.proof.Claim;
import dev.lockstep.prover.internal.symbolic.TranslationException;
import dev.lockstep.prover.internal.translation.TermSyntax;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.term.Term;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Model checks a group of proved theorems, to guard against bugs in the translation and in the
 * solver. The check searches breadth first up to a limit on the number of states, and then uses
 * random walks to reach deeper states.
 */
final class TheoremCrossCheck {

  /**
   * The budget of a check: the number of generated states, multiplied by the number of terms that
   * are evaluated for each.
   */
  private static final int WORK_BUDGET = 200_000;

  private static final int MIN_STATES = 50;
  private static final int MAX_STATES = 5_000;
  private static final int RANDOM_STEPS = 400;

  /** The result of a check, with the errors that caused claims or actions to be skipped. */
  private record Attempt(Optional<ModelCheckResult> check, List<String> errors) {
    Optional<ProofCounterexample> violation() {
      return check.flatMap(ModelCheckResult::disagreement);
    }
  }

  private final TheoremGroup group;
  private final long seed;
  private final Consumer<Diagnostic> warnings;

  TheoremCrossCheck(TheoremGroup group, long seed, Consumer<Diagnostic> warnings) {
    this.group = group;
    this.seed = seed;
    this.warnings = warnings;
  }

  /**
   * Checks as much as possible, and reports a warning for everything else.
   *
   * @param exact a configuration that satisfies the assumptions and replaces no definition
   * @param given the user's configuration, whose replacements of definitions are used only if TLC
   *     needs them
   */
  Optional<ModelCheckResult> run(SmallModelConfig exact, SmallModelConfig given)
      throws InterruptedException {
    Attempt attempt = attempt(exact);
    if (attempt.violation().isEmpty()
        && !attempt.errors().isEmpty()
        && !given.replacedDefinitions().isEmpty()) {
      Attempt replaced = attempt(exact.withDefinitionsOf(given));
      // A violation with the replacements is a run of a different spec, so it does not contradict
      // the proof. SmallModel.violationAsConfigured reports it.
      if (replaced.violation().isEmpty() && replaced.check().isPresent()) {
        attempt = replaced;
      }
    }
    if (attempt.violation().isEmpty() && !attempt.errors().isEmpty()) {
      List<String> checked = attempt.check().map(ModelCheckResult::properties).orElse(List.of());
      List<String> unchecked =
          names(group.claims()).stream().filter(name -> !checked.contains(name)).toList();
      warnings.accept(
          ResultCode.INCOMPLETE_CROSS_CHECK.with(
              "%s could not be model checked: %s"
                  .formatted(
                      unchecked.isEmpty() ? "Some steps" : String.join(", ", unchecked),
                      readable(attempt.errors().getFirst()))));
    }
    return attempt.check();
  }

  /** Returns a run that violates a claim in the given configuration, if the search finds one. */
  Optional<ProofCounterexample> violationIn(SmallModelConfig config) throws InterruptedException {
    return attempt(config).violation();
  }

  /** Returns whether a search visits all states of a configuration, and finds no violation. */
  boolean holdsInAllStates(SmallModelConfig config) throws InterruptedException {
    return attempt(config).check().filter(ModelCheckResult::complete).isPresent();
  }

  /** Formats an error on one line, and removes the name of the generated definition. */
  static String readable(String error) {
    return error.strip().replaceAll("\\s+", " ").replaceFirst("cannot evaluate Small_\\d+_*: ", "");
  }

  private Attempt attempt(SmallModelConfig config) throws InterruptedException {
    int states = Math.clamp(WORK_BUDGET / countTerms(config), MIN_STATES, MAX_STATES);
    try (TlcModel model = new TlcModel(config, group, StateLimit.tight(config.proof()))) {
      RunSearch runs = new RunSearch(model, group.claims(), seed);
      if (!runs.canStart()) {
        return new Attempt(Optional.empty(), List.of("the small model has no initial state."));
      }
      Optional<ProofCounterexample> found = runs.breadthFirst(states);
      if (found.isEmpty() && runs.isTruncated()) {
        found = runs.randomWalks(RANDOM_STEPS);
      }
      model.formulaWarnings().forEach(warnings);
      List<String> errors =
          runs.errors().stream().map(error -> String.valueOf(error.getMessage())).toList();
      ModelCheckResult check =
          new ModelCheckResult(
              names(runs.checkedClaims()),
              model.constants(),
              config.replacedDefinitions(),
              runs.visitedStates(),
              found.isEmpty() && errors.isEmpty() && !runs.isTruncated() && !model.isPartial(),
              /* isOfLiveness= */ false,
              found);
      return new Attempt(Optional.of(check).filter(one -> !one.properties().isEmpty()), errors);
    } catch (SpecException | TranslationException beyondTlc) {
      return new Attempt(Optional.empty(), List.of(String.valueOf(beyondTlc.getMessage())));
    }
  }

  /** Returns the number of terms in the theorems, including all definitions that they use. */
  private static int countTerms(SmallModelConfig config) {
    AtomicInteger count = new AtomicInteger(1);
    for (var theorem : config.proof().theorems()) {
      Term formula = theorem.statement().formula();
      var _ = TermSyntax.mentions(formula, part -> count.incrementAndGet() < 0);
    }
    return count.get();
  }

  private List<String> names(List<Claim> claims) {
    return claims.stream().map(this::name).distinct().toList();
  }

  /**
   * Returns the name of a claim, followed by "(initially)" if it concerns only the initial states.
   * The initial condition of a refinement shares the refinement's name, and does not get this
   * suffix.
   */
  private String name(Claim claim) {
    boolean onlyInitially =
        group.claims().stream()
            .filter(other -> other.name().equals(claim.name()))
            .allMatch(other -> other.kind() == Claim.Kind.INITIALLY);
    return claim.name() + (onlyInitially ? " (initially)" : "");
  }
}
