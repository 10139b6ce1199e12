package dev.lockstep.prover.internal.finite;

import dev.lockstep.prover.internal.proof.Obligation;
import dev.lockstep.prover.internal.proof.Obligations;
import dev.lockstep.prover.internal.proof.Proof;
import dev.lockstep.prover.internal.proof.TransitionSystem;
import dev.lockstep.prover.internal.solver.Solver;
import dev.lockstep.prover.internal.symbolic.Refusal;
import dev.lockstep.prover.internal.symbolic.Scope;
import dev.lockstep.prover.internal.translation.Evaluator;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.term.Term;
import dev.lockstep.tlc.internal.term.Term.Place;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A proof at small sizes, evaluated by TLC. Constants come from its configuration; for those that
 * are not there, small values are found. Limits count steps, so the seed decides all results. It
 * needs a deep stack, and is not thread-safe.
 */
public final class SmallModel {
  private static final int USUAL_SIZE = 3;
  private static final int LARGEST_SIZE = 7;
  private static final int COVERING_STEPS = 1_000;
  private static final int BREADTH_FIRST_STEPS = 1_000;
  private static final int RANDOM_STEPS = 3_000;

  private final Proof proof;
  private final ModelConfig given;
  private final ConstantSearch constants;
  private final List<String> modelValues;
  private final Solver solver;
  private final long seed;

  /**
   * Reads the configuration, which may be empty. Only its constants, overrides and state
   * constraints count.
   *
   * @param overrides those with which the proof was parsed
   * @throws SpecException if the configuration does not parse
   */
  public SmallModel(
      Proof proof,
      Obligations obligations,
      SpecSource source,
      Map<String, String> overrides,
      Solver solver,
      long seed)
      throws SpecException {
    this.proof = proof;
    this.given = ModelConfig.of(proof, source, overrides);
    this.constants = new ConstantSearch(obligations.system().now(), solver);
    this.modelValues = obligations.modelValues();
    this.solver = solver;
    this.seed = seed;
  }

  /**
   * Returns a witness for each set of constant premises among the theorems. The configuration's
   * overrides of definitions have no part in them.
   *
   * @throws SpecException if one is not found; it says why, and what to do
   */
  public List<Witness> witnesses() throws SpecException, InterruptedException {
    Map<List<Term>, Witness> found = new LinkedHashMap<>();
    for (TheoremGroup group : TheoremGroup.of(proof)) {
      if (!found.containsKey(group.premises())) {
        found.put(group.premises(), witness(group.withClaims(List.of())));
      }
    }
    return found.values().stream().distinct().toList();
  }

  private Witness witness(TheoremGroup group) throws SpecException, InterruptedException {
    Witness witness = withFirstModel(given.exact(), group, this::witness);
    List<String> untaken = new ArrayList<>(witness.untakenActions());
    // What needs the consent of all nodes is rare in random runs, unless there are few.
    for (int size = 1;
        size < USUAL_SIZE && !untaken.isEmpty() && !witness.constants().isEmpty();
        size++) {
      Optional<ModelConfig> fewer = ofSize(given.exact(), group, size);
      if (fewer.isPresent()) {
        try (TlcModel model = new TlcModel(fewer.get(), group)) {
          witness(fewer.get(), model).ifPresent(other -> untaken.retainAll(other.untakenActions()));
        } catch (SpecException beyondTlc) {
          break;
        }
      }
    }
    return new Witness(witness.constants(), untaken);
  }

  private Optional<Witness> witness(ModelConfig config, TlcModel model)
      throws SpecException, InterruptedException {
    // The proof says nothing about other values of these constants.
    if (!model.constants().entrySet().stream()
        .filter(constant -> modelValues.contains(constant.getKey()))
        .map(Map.Entry::getValue)
        .allMatch(value -> value instanceof TlaValue.ModelValue || value instanceof TlaValue.Str)) {
      return Optional.empty();
    }
    RunSearch runs;
    try {
      runs = new RunSearch(model, List.of(), seed);
    } catch (SpecException e) {
      if (startsUnconditionally(config.with(model.constants()))) {
        return Optional.of(new Witness(model.constants(), List.of()));
      }
      throw e;
    }
    runs.cover(COVERING_STEPS);
    return runs.canStart()
        ? Optional.of(
            new Witness(
                model.constants(), runs.errors().isEmpty() ? runs.untakenActions() : List.of()))
        : Optional.empty();
  }

  /** TLC has no state with an infinite function, but an Init that only assigns is satisfiable. */
  private boolean startsUnconditionally(ModelConfig config) {
    Scope scope = new Scope();
    Universe universe = new Universe(0);
    Evaluator evaluator =
        new BoundedTerms(config, scope, universe, new BoundedValues(scope, universe, 0))
            .evaluator();
    return TransitionSystem.starts(proof, evaluator).stream()
        .anyMatch(start -> start.guard().isTrue());
  }

  /**
   * Looks for a run from an initial state that meets a theorem's premises and breaks a claim. The
   * configuration's overrides of definitions have no part in it.
   */
  public Optional<Counterexample> violation() throws InterruptedException {
    if (given.separatesChoices()) {
      return Optional.empty();
    }
    for (TheoremGroup group : TheoremGroup.of(proof)) {
      Set<ModelConfig> tried = new HashSet<>();
      for (int size = 1;
          group.isComplete() && size <= (tried.isEmpty() ? LARGEST_SIZE : USUAL_SIZE);
          size++) {
        Optional<ModelConfig> config = ofSize(given.exact(), group, size);
        Optional<Counterexample> found =
            config.isPresent() && tried.add(config.get())
                ? violation(config.get(), group)
                : Optional.empty();
        if (found.isPresent()) {
          return found;
        }
      }
    }
    return Optional.empty();
  }

  private Optional<Counterexample> violation(ModelConfig config, TheoremGroup group)
      throws InterruptedException {
    try (TlcModel model = new TlcModel(config, group)) {
      RunSearch runs = new RunSearch(model, group.claims(), seed);
      Optional<Counterexample> shortest = runs.breadthFirst(BREADTH_FIRST_STEPS);
      return shortest.isPresent() ? shortest : runs.randomWalks(RANDOM_STEPS);
    } catch (SpecException | Refusal beyondTlc) {
      return Optional.empty();
    }
  }

  /**
   * Looks for a step from a state that meets all invariants, after which the obligation's claim is
   * false; for a lemma, for one state. It need not be reachable. Infinite sets have the values of
   * the configuration here. Other obligations have none.
   */
  public Optional<Counterexample> counterexampleTo(Obligation open) throws InterruptedException {
    for (int size = 1; size <= USUAL_SIZE + 1; size++) {
      for (InductionSearch.Goal goal : InductionSearch.Goal.of(proof, open)) {
        Optional<Counterexample> found = counterexampleTo(goal, size);
        if (found.isPresent()) {
          return found;
        }
      }
    }
    return Optional.empty();
  }

  private Optional<Counterexample> counterexampleTo(InductionSearch.Goal goal, int size)
      throws InterruptedException {
    Optional<ModelConfig> config = ofSize(given, goal.group(), size);
    try {
      return config.isEmpty()
          ? Optional.empty()
          : new InductionSearch(config.get(), goal, size).find(solver);
    } catch (SpecException | Refusal | Universe.TooLarge beyondReach) {
      return Optional.empty();
    }
  }

  /**
   * Evaluates every claim along random runs, with the configuration's overrides, and returns what
   * is false.
   *
   * @throws SpecException if TLC cannot evaluate a claim or an action
   */
  List<Counterexample> check(int steps) throws SpecException, InterruptedException {
    List<Counterexample> found = new ArrayList<>();
    for (TheoremGroup group : TheoremGroup.of(proof)) {
      found.addAll(
          withFirstModel(
              given,
              group,
              (config, model) -> {
                RunSearch runs = new RunSearch(model, group.claims(), seed);
                List<Counterexample> broken = runs.randomWalks(steps).stream().toList();
                if (!runs.errors().isEmpty()) {
                  throw runs.errors().getFirst();
                }
                return runs.canStart() ? Optional.of(broken) : Optional.empty();
              }));
    }
    return found;
  }

  /** The given constants count as those of the usual size. */
  private Optional<ModelConfig> ofSize(ModelConfig config, TheoremGroup group, int size)
      throws InterruptedException {
    return constants.complete(
        size < USUAL_SIZE ? config.withoutConstants() : config, group.premises(), size);
  }

  private interface Question<T> {
    Optional<T> ask(ModelConfig config, TlcModel model) throws SpecException, InterruptedException;
  }

  /** Asks with the given constants, and with others if these do not meet the group's premises. */
  private <T> T withFirstModel(ModelConfig preferred, TheoremGroup group, Question<T> question)
      throws SpecException, InterruptedException {
    Set<ModelConfig> tried = new HashSet<>();
    for (ModelConfig partial : List.of(preferred, preferred.withoutConstants())) {
      for (int size = USUAL_SIZE; size <= LARGEST_SIZE; size++) {
        Optional<ModelConfig> config = constants.complete(partial, group.premises(), size);
        if (config.isPresent() && tried.add(config.get())) {
          try (TlcModel model = new TlcModel(config.get(), group)) {
            Optional<T> answer =
                model.meetsPremises() ? question.ask(config.get(), model) : Optional.empty();
            if (answer.isPresent()) {
              return answer.get();
            }
          }
        }
      }
    }
    Place place = group.place();
    throw new SpecException(
        place.module() + ".tla",
        place.line(),
        place.column(),
        "no small constants meet the assumptions and the premises of this theorem and have an"
            + " initial state. Look for a contradiction among them, or give values in "
            + proof.module().name()
            + ".cfg.",
        null);
  }
}
