package dev.lockstep.tlc.engine.internal.exhaustive;

import dev.lockstep.evaluator.internal.search.ReplayPosition.Phase;
import dev.lockstep.evaluator.internal.search.SampledState;
import dev.lockstep.evaluator.internal.search.SearchModel;
import dev.lockstep.evaluator.internal.search.StateExplorer;
import dev.lockstep.evaluator.internal.search.Successor;
import dev.lockstep.evaluator.internal.term.Purity;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.engine.internal.compiler.ValueConverter;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.internal.EngineErrors;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tlc2.tool.Action;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateInfo;
import tlc2.tool.impl.FastTool;

/**
 * Cross-checks a model-checking search that found no violation. TLC's evaluator recomputes a sample
 * of the search's states and steps, and the results are compared with those of the search. The size
 * of the sample depends only on how many states and steps the search counted, so the check does the
 * same work on every machine.
 *
 * <p>A formula that reads registers, statistics or random values is compared only as far as it can
 * be repeated (see {@link TlcReplay}).
 */
final class SampleCheck {

  private static final int MIN_STATES = 3;
  private static final int MIN_STEPS = 16;

  /**
   * The number of generated states for which one further step is sampled. Until the JIT has
   * compiled TLC, one of its steps takes as long as several hundred steps of Lockstep's engine.
   */
  private static final int STEPS_PER_SAMPLED_STEP = 20_000;

  private final LoadedSpec spec;
  private final FastTool tool;
  private final ValueConverter values;
  private final StateExplorer explorer;
  private final TlcReplay replay;

  /** Whether the explorer evaluates all constraints, and all properties of initial states. */
  private final boolean knowsConstraints;

  private final boolean knowsInitialProperties;

  SampleCheck(LoadedSpec spec, ValueConverter values, SearchModel model) {
    this.spec = spec;
    this.tool = spec.tool();
    this.values = values;
    this.explorer = new StateExplorer(model);
    this.replay = new TlcReplay(spec, values, model.terms().journal());
    this.knowsConstraints =
        isRepeatable(model.stateConstraints()) && isRepeatable(model.actionConstraints());
    this.knowsInitialProperties = isRepeatable(model.impliedInits());
  }

  private static boolean isRepeatable(List<Term> formulas) {
    return formulas.stream().noneMatch(formula -> formula.purity() == Purity.READS);
  }

  /**
   * Compares the initial states, and the steps from the first states of the sample.
   *
   * @param generated the number of states that the search has generated
   */
  void compare(List<SampledState> sample, long generated) {
    long steps = MIN_STEPS + generated / STEPS_PER_SAMPLED_STEP;
    try {
      compareInitial();
      for (int i = 0; i < sample.size() && (i < MIN_STATES || steps > 0); i++) {
        EvaluationException.throwIfInterrupted();
        steps -= 1 + compareSteps(sample.get(i));
      }
    } catch (RuntimeException e) {
      throw TlcStateFinder.translateFailure(e);
    }
  }

  /**
   * Compares the initial states. If there are many, only a few are replayed, because the two
   * engines need not generate them in the same order.
   */
  private void compareInitial() {
    List<Successor> ours = explorer.initialStates(MIN_STEPS + 1);
    if (ours.size() <= MIN_STEPS) {
      new SuccessorComparison(null, 0, ours).run();
      return;
    }
    for (Successor initial : ours.subList(0, MIN_STATES)) {
      List<TLCStateInfo> run =
          replay.replayRun(List.<Value[]>of(initial.state()), /* mayLeaveModel= */ true);
      compareStep(null, 0, null, run.getFirst().state, initial);
    }
  }

  private int compareSteps(SampledState sampled) {
    Value[] state = sampled.state();
    TLCState from = values.toTlc(state);
    requireInvariants(state, sampled.level(), Phase.STEP, from);
    List<Successor> ours = explorer.successors(state, sampled.level());
    new SuccessorComparison(state, sampled.level(), ours).run();
    // The explorer starts with empty caches, so it would not reveal a bug in the caches of the
    // search.
    if (knowsConstraints && !sampled.agreesWith(ours)) {
      throw EngineErrors.disagreement(
          spec.module(), "the search took other steps than TLC from " + text(from));
    }
    return ours.size();
  }

  /**
   * Receives all states that TLC generates, and compares them as a set with those of Lockstep's
   * engine.
   */
  private final class SuccessorComparison implements Predicate<TLCState> {
    private final Value @Nullable [] expanded;
    private final int level;
    private final @Nullable TLCState from;
    private final Map<Long, Successor> unmatched = new LinkedHashMap<>();
    private final Set<Long> matched = new HashSet<>();

    SuccessorComparison(Value @Nullable [] expanded, int level, List<Successor> ours) {
      this.expanded = expanded;
      this.level = level;
      this.from = expanded == null ? null : values.toTlc(expanded);
      for (Successor successor : ours) {
        unmatched.put(Value.sequence(successor.state()).hash(), successor);
      }
    }

    @Override
    public boolean test(TLCState to) {
      long state = Value.sequence(values.fromTlc(to)).hash();
      if (matched.add(state)) {
        Successor ours = unmatched.remove(state);
        if (ours == null) {
          throw disagreement("only TLC generates", from, to);
        }
        compareStep(expanded, level, from, to, ours);
      }
      return false;
    }

    void run() {
      replay.attempt(expanded, level, Phase.GENERATION, this::compareAll);
    }

    private boolean compareAll() {
      if (from == null) {
        TlcStateFinder.findInitial(tool, this);
      } else {
        TlcStateFinder.findSuccessor(tool, from, this);
      }
      if (!unmatched.isEmpty()) {
        throw disagreement(
            "TLC does not generate",
            from,
            values.toTlc(unmatched.values().iterator().next().state()));
      }
      return true;
    }
  }

  private void compareStep(
      Value @Nullable [] expanded,
      int level,
      @Nullable TLCState from,
      TLCState to,
      Successor ours) {
    if (knowsConstraints && replay.isInModel(expanded, level, from, to) != ours.isInModel()) {
      throw disagreement("the constraints differ for", from, to);
    }
    if (!ours.isInModel()) {
      requireInvariants(expanded, level, Phase.SUCCESSOR, to);
    }
    if (from == null) {
      // Under a view or a symmetry, the search may never have checked this state.
      if (knowsInitialProperties
          && firstFalse(null, 0, Phase.SUCCESSOR, tool.getImpliedInits(), to, TLCState.Empty)
              != ours.violatedProperty()) {
        throw disagreement("a property differs for", null, to);
      }
      return;
    }
    int violated = firstFalse(expanded, level, Phase.STEP, tool.getImpliedActions(), from, to);
    if (violated >= 0) {
      throw disagreement(
          "for TLC, " + tool.getImpliedActNames()[violated] + " is false of", from, to);
    }
  }

  private void requireInvariants(
      Value @Nullable [] expanded, int level, Phase phase, TLCState state) {
    int violated = firstFalse(expanded, level, phase, tool.getInvariants(), state, TLCState.Empty);
    if (violated >= 0) {
      throw EngineErrors.disagreement(
          spec.module(),
          "for TLC, " + tool.getInvNames()[violated] + " is false in the state " + text(state));
    }
  }

  /** Returns the index of the first property that can be evaluated again and is false, or -1. */
  private int firstFalse(
      Value @Nullable [] expanded,
      int level,
      Phase phase,
      Action[] properties,
      TLCState state,
      TLCState next) {
    for (int i = 0; i < properties.length; i++) {
      Action property = properties[i];
      if (!replay
          .attempt(expanded, level, phase, () -> tool.isValid(property, state, next))
          .orElse(true)) {
        return i;
      }
    }
    return -1;
  }

  private RuntimeException disagreement(String difference, @Nullable TLCState from, TLCState to) {
    return EngineErrors.disagreement(
        spec.module(),
        difference
            + (from == null ? " the initial state " : " the step from " + text(from) + " to ")
            + text(to));
  }

  private static String text(TLCState state) {
    return state.toString().strip().replaceAll("\\s+", " ");
  }
}
