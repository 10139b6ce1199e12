package dev.lockstep.tlc.engine.internal.recording;

import dev.lockstep.evaluator.internal.code.ActionTracker;
import dev.lockstep.evaluator.internal.code.Evaluator;
import dev.lockstep.evaluator.internal.search.StepObserver;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.engine.internal.compiler.TermCompiler;
import dev.lockstep.tlc.engine.internal.compiler.ValueConverter;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.Action;
import tlc2.tool.TLCState;

/**
 * Passes the steps of Lockstep's engine to TLC's statistics and to the dump. This class is
 * thread-safe.
 */
final class CompiledSteps implements StepObserver.Factory {

  private final ValueConverter converter;
  private final int variables;
  private final @Nullable TlcActionCounts counts;
  private final @Nullable StateDump dump;
  private final boolean hasTemporalProperties;

  /** TLC's actions, which the marks of the steps index. */
  private final Action[] actions;

  private final int[] rows;

  CompiledSteps(
      LoadedSpec spec,
      ValueConverter converter,
      TlcActions tlcActions,
      @Nullable TlcActionCounts counts,
      @Nullable StateDump dump) {
    this.converter = converter;
    this.variables = spec.variables().size();
    this.counts = counts;
    this.dump = dump;
    this.hasTemporalProperties = !spec.tool().livenessIsTrue();
    this.actions = spec.tool().getActions();
    this.rows = Stream.of(actions).mapToInt(action -> tlcActions.rowOf(action.pred)).toArray();
  }

  /**
   * Returns the next-state relation with the marks that these observers need. Unless the arguments
   * are shown, the first action with a formula stands for all actions with that formula, so that
   * the relation keeps its loops.
   */
  Term next(TermCompiler translator) {
    if (dump != null && dump.showsArguments()) {
      return translator.nextByAction();
    }
    IdentityHashMap<SemanticNode, Integer> first = new IdentityHashMap<>();
    for (int i = 0; i < actions.length; i++) {
      first.putIfAbsent(actions[i].pred, i);
    }
    return translator.next((formula, operator) -> first.getOrDefault(formula, ActionTracker.NONE));
  }

  @Override
  public void initialCandidate() {
    if (counts != null) {
      counts.addInitialCandidate();
    }
  }

  @Override
  public StepObserver create(Evaluator generator, ToLongFunction<Value[]> fingerprints) {
    return new Observer(fingerprints);
  }

  private Value[] copy(Value[] values, int offset) {
    return Arrays.copyOfRange(values, offset, offset + variables);
  }

  private final class Observer implements StepObserver {
    private final ToLongFunction<Value[]> fingerprints;
    private Value[] source = {};
    private long sourceId;

    Observer(ToLongFunction<Value[]> fingerprints) {
      this.fingerprints = fingerprints;
    }

    @Override
    public void initial(Value[] values, int offset, long fingerprint, Fate fate) {
      if (counts != null) {
        counts.addInitialState();
      }
      if (dump != null && fate == Fate.NEW) {
        dump.addInitial(fingerprint, converter.toTlc(copy(values, offset)));
      }
    }

    @Override
    public void expanding(Value[] values, int offset, long fingerprint) {
      if (dump != null) {
        source = copy(values, offset);
        sourceId = fingerprint;
      }
    }

    @Override
    public void generated(int action, Value[] values, int offset, long fingerprint, Fate fate) {
      if (action == ActionTracker.NONE) {
        throw EvaluationException.unsupported("a step that belongs to none of TLC's actions");
      }
      if (counts != null) {
        counts.addStep(rows[action], fate == Fate.NEW);
        for (int i = 0; fate == Fate.NEW && i < variables; i++) {
          counts.addValue(i, values[offset + i].hash());
        }
      }
      if (dump != null && fate != Fate.OUTSIDE) {
        TLCState discovered = fate == Fate.NEW ? converter.toTlc(copy(values, offset)) : null;
        dump.addStep(sourceId, fingerprint, actions[action], discovered);
      } else if (dump != null && dump.showsExcludedSteps()) {
        Value[] target = copy(values, offset);
        dump.addExcludedStep(
            sourceId,
            fingerprints.applyAsLong(target),
            actions[action],
            converter.toTlc(source),
            converter.toTlc(target));
      }
    }

    @Override
    public void expanded() {
      if (dump != null && hasTemporalProperties) {
        dump.addStuttering(sourceId);
      }
    }
  }
}
