package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.value.Value;
import java.util.List;

/**
 * A state that the search has expanded, with a checksum of the successors that the search computed
 * for it. The checksum reveals whether a wrong value in the evaluator's caches (memos) has affected
 * the search. Without the checksum, such a fault would go unnoticed: a {@link StateExplorer} that
 * recomputes the successors starts with empty caches, and so does not reproduce the fault.
 */
@SuppressWarnings("ArrayRecordComponent") // States are arrays throughout; nothing compares these.
public record SampledState(Value[] state, int level, int successors, long fingerprintSum) {

  static SampledState of(Value[] state, int level, StateBatch successors) {
    long sum = 0;
    for (int i = 0; i < successors.size(); i++) {
      // Fingerprints are sums over the variables. Without mixing, two successors could exchange the
      // values of a variable unnoticed.
      sum += Value.mix(successors.fingerprint(i));
    }
    return new SampledState(state, level, successors.size(), sum);
  }

  /** Returns whether the search computed the same successors, in any order. */
  public boolean agreesWith(List<Successor> recomputed) {
    long sum = 0;
    for (Successor successor : recomputed) {
      sum += Value.mix(successor.fingerprint());
    }
    return recomputed.size() == successors && sum == fingerprintSum;
  }
}
