package dev.lockstep.tlc.engine.internal.distributed;

import dev.lockstep.evaluator.internal.search.SearchModel;
import dev.lockstep.evaluator.internal.search.StateExpander;
import dev.lockstep.evaluator.internal.term.ForeignOperator;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.term.TermFactory;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.Engine;
import dev.lockstep.tlc.engine.internal.compiled.CachingConverter;
import dev.lockstep.tlc.engine.internal.compiler.ValueConverter;
import dev.lockstep.tlc.engine.internal.exhaustive.ModelTranslation;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.TLCState;
import tlc2.util.Context;

/**
 * Computes the fingerprints that a distributed check uses for TLC's states. All processes of a
 * check use the fingerprints of the check's engine. Lockstep's evaluator gets its own fingerprints
 * almost for free, whereas TLC's would need a pass over each whole state. This class is
 * thread-safe.
 */
final class StateFingerprinter {

  private static final long MEMORY_BYTES = 4 << 20;

  private final ValueConverter values = new CachingConverter();

  /** Computes the fingerprints of Lockstep's engine. It is null if the check's engine is TLC. */
  private final @Nullable StateExpander hasher;

  StateFingerprinter(LoadedSpec spec, Engine engine) {
    this.hasher =
        engine == Engine.TLC
            ? null
            : StateExpander.factory(modelWithoutSteps(spec), MEMORY_BYTES).get();
  }

  /**
   * Returns a model that has only the symmetry and the view. TLC evaluates the view, because
   * Lockstep's evaluator may not support it.
   */
  private SearchModel modelWithoutSteps(LoadedSpec spec) {
    int variables = spec.variables().size();
    TermFactory terms = new TermFactory(variables, values);
    SemanticNode view = spec.tool().getViewSpec();
    ForeignOperator viewOfState =
        state -> values.fromTlc(spec.tool().eval(view, Context.Empty, values.toTlc(state)));
    Term[] slots = IntStream.range(0, variables).mapToObj(terms::slot).toArray(Term[]::new);
    return new SearchModel(
        terms,
        variables,
        /* init= */ terms.constant(false),
        /* next= */ terms.constant(false),
        /* invariants= */ List.of(),
        /* impliedInits= */ List.of(),
        /* impliedActions= */ List.of(),
        /* stateConstraints= */ List.of(),
        /* actionConstraints= */ List.of(),
        view == null ? null : terms.foreign(viewOfState, slots),
        ModelTranslation.permutations(spec, values),
        /* checksDeadlock= */ false);
  }

  /** Returns a state with its fingerprint, in a form that every worker of the check can read. */
  WorkerState<TLCState> identify(TLCState state) {
    if (hasher != null) {
      try {
        Value[] converted = values.fromTlc(state);
        synchronized (this) {
          return new WorkerState<>(values.toTlc(converted), hasher.fingerprint(converted));
        }
      } catch (EvaluationException e) {
        // Only TLC can represent this state, so every process gives it TLC's fingerprint.
      }
    }
    return new WorkerState<>(state, state.fingerPrint());
  }
}
