package dev.lockstep.tlc.engine.patch;

import dev.lockstep.tlc.engine.internal.TlcCompatibility;
import tlc2.value.IValue;
import tlc2.value.impl.Value;

/**
 * A patch that allows a symmetry to exchange values of different kinds. TLC represents a state by
 * the least of its permutations. Without this patch, it fails for a state such as {@code a :> 1 @@
 * b :> "none"}, although the spec itself never compares the two values.
 *
 * <p>If unpatched TLC can compare two values, the patch keeps their order, because the fingerprints
 * in checkpoints depend on it.
 */
final class MixedPermutations {

  private MixedPermutations() {}

  @Redirect(
      instruction = "compareTo",
      in = {"tlc2.tool.TLCStateMut.fingerPrint", "tlc2.tool.TLCStateMutExt.fingerPrint"})
  static int compare(IValue permuted, Object least) {
    try {
      return permuted.compareTo(least);
    } catch (RuntimeException incomparable) {
      return MixedOrder.compare(
          (Value) permuted, (Value) least, TlcCompatibility.comparesKeysFirst());
    }
  }
}
