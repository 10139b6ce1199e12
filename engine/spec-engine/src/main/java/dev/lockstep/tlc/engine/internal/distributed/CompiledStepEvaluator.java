package dev.lockstep.tlc.engine.internal.distributed;

import dev.lockstep.evaluator.internal.search.StateExpander;
import dev.lockstep.evaluator.internal.search.Successors;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.engine.internal.checking.StepChecker;
import dev.lockstep.tlc.engine.internal.checking.StepChecker.CheckFailure;
import dev.lockstep.tlc.engine.internal.compiler.ValueConverter;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.internal.EngineErrors;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import tlc2.tool.TLCState;

/**
 * Computes and checks steps with Lockstep's evaluator. TLC's evaluator confirms each violation, and
 * recomputes the steps from a sample of the states. This class is not thread-safe.
 *
 * <p>The methods throw {@link CheckFailure} for a confirmed violation, and {@link
 * EngineErrors.Disagreement} if the evaluators differ. After any other exception, TLC has to take
 * over.
 */
final class CompiledStepEvaluator implements StepEvaluator<Value[]> {

  /** The time for one state after which TLC takes over, because it evaluates more lazily. */
  static final int MAX_STALL_SECONDS = 20;

  /** The number of fingerprints that a thread remembers, so that it need not ask the server. */
  private static final int RECENT_SIZE = 1 << 18;

  private static final int MIN_SAMPLED_STATES = 3;

  /** The number of generated states for which one further step is sampled, as in a local check. */
  private static final int STEPS_PER_SAMPLED_STEP = 20_000;

  private final String module;
  private final StateExpander expander;
  private final ValueConverter values;
  private final StepChecker tlc;
  private final StateFingerprinter fingerprinter;
  private final CompiledStateCodec codec;

  /** A direct-mapped cache of the fingerprints that have been passed on. No fingerprint is 0. */
  private final long[] recent = new long[RECENT_SIZE];

  private long expanded;
  private long stepsUntilSample;
  private long evaluations;
  private long evaluationsAtLastPoll;
  private long lastProgressNanos;

  CompiledStepEvaluator(
      LoadedSpec spec,
      StateExpander expander,
      ValueConverter values,
      StateFingerprinter fingerprinter) {
    this.module = spec.module();
    this.expander = expander;
    this.values = values;
    this.tlc = new StepChecker(spec);
    this.fingerprinter = fingerprinter;
    this.codec = new CompiledStateCodec(spec.variables().size(), values);
  }

  @Override
  public StateCodec<Value[]> codec() {
    return codec;
  }

  @Override
  public int expand(Value[] from, Consumer<WorkerState<Value[]>> inside) {
    evaluations++;
    if (!expander.expand(from)) {
      TLCState state = values.toTlc(from);
      tlc.expand(state, /* invariants= */ false, successor -> {});
      throw disagreement("TLC does not confirm a violation in the steps from " + text(state));
    }
    int generated = expander.generated();
    stepsUntilSample -= 1 + generated;
    if (++expanded <= MIN_SAMPLED_STATES || stepsUntilSample < 0) {
      stepsUntilSample = (1L + generated) * STEPS_PER_SAMPLED_STEP;
      compareWithTlc(from);
    }
    Successors successors = expander.successors();
    for (int i = 0; i < successors.size(); i++) {
      long fingerprint = successors.fingerprint(i);
      int slot = (int) fingerprint & (RECENT_SIZE - 1);
      if (recent[slot] != fingerprint) {
        recent[slot] = fingerprint;
        inside.accept(new WorkerState<>(expander.successor(i), fingerprint, expander.changes(i)));
      }
    }
    return generated;
  }

  @Override
  public void checkInvariants(WorkerState<Value[]> successor) {
    evaluations++;
    if (!expander.satisfiesInvariants(successor.state, successor.changes)) {
      TLCState state = values.toTlc(successor.state);
      tlc.checkInvariants(state);
      throw disagreement("TLC does not confirm that an invariant is false in " + text(state));
    }
  }

  /**
   * Returns whether the calls of this method have seen no progress for {@link #MAX_STALL_SECONDS}.
   * It is called from within an evaluation.
   */
  boolean isStalled() {
    if (evaluationsAtLastPoll != evaluations) {
      evaluationsAtLastPoll = evaluations;
      lastProgressNanos = System.nanoTime();
    }
    return System.nanoTime() - lastProgressNanos > Duration.ofSeconds(MAX_STALL_SECONDS).toNanos();
  }

  /** Compares the last expansion, in which Lockstep's evaluator found no violation, with TLC's. */
  private void compareWithTlc(Value[] expandedState) {
    TLCState from = values.toTlc(expandedState);
    Map<Long, Integer> unmatched = new HashMap<>();
    for (int i = 0; i < expander.successors().size(); i++) {
      unmatched.put(hash(expander.successor(i)), i);
    }
    Set<Long> matched = new HashSet<>(Set.of(hash(expandedState)));
    Map<Long, TLCState> ofTlc = successorsByTlc(from);
    ofTlc.forEach(
        (hash, to) -> {
          if (matched.add(hash)) {
            Integer index = unmatched.remove(hash);
            if (index == null) {
              throw disagreement("only TLC takes", from, to);
            }
            if (expander.successors().fingerprint(index)
                != fingerprinter.identify(to).fingerPrint()) {
              throw disagreement("the fingerprints differ after", from, to);
            }
          }
        });
    if (!unmatched.isEmpty()) {
      Value[] to = expander.successor(unmatched.values().iterator().next());
      throw disagreement("TLC does not take", from, values.toTlc(to));
    }
  }

  /** Checks a state and its steps with TLC, and returns the successors by their hashes. */
  private Map<Long, TLCState> successorsByTlc(TLCState from) {
    Map<Long, TLCState> successors = new HashMap<>();
    try {
      tlc.checkInvariants(from);
      tlc.expand(from, /* invariants= */ false, to -> successors.put(hash(values.fromTlc(to)), to));
      return successors;
    } catch (RuntimeException e) {
      if (e instanceof CheckFailure failure && failure.violation().isPresent()) {
        throw disagreement(
            "only TLC finds a violation of %s in or after the state %s"
                .formatted(failure.violation().get().property(), text(from)));
      }
      throw EvaluationException.error("TLC's evaluator fails in a cross-check");
    }
  }

  private static long hash(Value[] state) {
    return Value.sequence(state).hash();
  }

  private RuntimeException disagreement(String difference, TLCState from, TLCState to) {
    return disagreement("%s the step from %s to %s".formatted(difference, text(from), text(to)));
  }

  private RuntimeException disagreement(String difference) {
    return EngineErrors.disagreement(module, difference);
  }

  private static String text(TLCState state) {
    return state.toString().strip().replaceAll("\\s+", " ");
  }
}
