package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.code.CompiledFormula;
import dev.lockstep.evaluator.internal.code.Evaluator;
import dev.lockstep.evaluator.internal.symmetry.LeastStateFinder;
import dev.lockstep.evaluator.internal.symmetry.OrbitHasher;
import dev.lockstep.evaluator.internal.symmetry.PermutationGroup;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Computes fingerprints for a model that has a view or a symmetry. The fingerprints of recent
 * states are cached, because the same state is often generated several times in quick succession,
 * when independent steps are taken in different orders. This class is not thread-safe.
 */
final class ReducedFingerprinter {

  private static final int CACHE_SIZE = 1 << 12;

  private final Evaluator evaluator;
  private final boolean isImpure;
  private final @Nullable CompiledFormula view;
  private final @Nullable LeastStateFinder leastState;
  private final @Nullable OrbitHasher orbitHash;

  /** A direct-mapped cache. Each entry is a state's hash followed by its fingerprint. */
  private final long[] recent = new long[2 * CACHE_SIZE];

  ReducedFingerprinter(SearchModel model, Evaluator evaluator, long memoryBytes) {
    PermutationGroup group = new PermutationGroup(model.permutations());
    this.evaluator = evaluator;
    this.isImpure = model.view() != null && model.view().isImpure();
    this.view = model.view() == null ? null : evaluator.formula(model.view());
    this.orbitHash = view == null ? new OrbitHasher(group, model.variables(), memoryBytes) : null;
    this.leastState =
        view == null || model.permutations().isEmpty()
            ? null
            : new LeastStateFinder(group, model.variables(), memoryBytes);
  }

  /** Returns whether the view can give one state different fingerprints at different times. */
  boolean isImpure() {
    return isImpure;
  }

  /** Returns the fingerprint of a state, given its {@link StateBatch#hash}. */
  long fingerprint(Value[] values, int offset, long hash) {
    int slot = 2 * ((int) hash & (CACHE_SIZE - 1));
    if (recent[slot] != hash || isImpure) {
      recent[slot + 1] = StateBatch.fingerprintOf(reducedHash(values, offset));
      recent[slot] = hash;
    }
    return recent[slot + 1];
  }

  private long reducedHash(Value[] values, int offset) {
    if (view == null) {
      return Objects.requireNonNull(orbitHash).of(values, offset);
    }
    if (leastState == null) {
      evaluator.setState(values, offset);
    } else {
      evaluator.setState(leastState.of(values, offset), 0);
    }
    return view.value().hashAt(0);
  }
}
