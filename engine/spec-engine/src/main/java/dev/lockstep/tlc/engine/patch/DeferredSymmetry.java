package dev.lockstep.tlc.engine.patch;

import dev.lockstep.tlc.internal.LoadingPurpose;
import org.jspecify.annotations.Nullable;
import tlc2.tool.ITool;
import tlc2.tool.impl.Tool;
import tlc2.value.IMVPerm;
import tlc2.value.impl.ModelValue;

/**
 * A patch that keeps TLC from listing the permutations of a large {@code SYMMETRY} while it loads a
 * spec for queries. That takes minutes for eight model values, and only fingerprints need the list.
 */
final class DeferredSymmetry {

  /** Up to this number of model values the list is cheap, and loading reports its errors. */
  private static final int MAX_MODEL_VALUES = 6;

  private DeferredSymmetry() {}

  @Redirect(
      instruction = "getSymmetryPerms",
      in = {"tlc2.tool.TLCStateMut.setTool", "tlc2.tool.TLCStateMutExt.setTool"})
  static IMVPerm @Nullable [] permutations(ITool tool) {
    return appliesTo((Tool) tool) ? null : tool.getSymmetryPerms();
  }

  static boolean appliesTo(Tool tool) {
    return tool.getResolver() instanceof LoadingPurpose loading
        && !loading.isForSearch()
        && ModelValue.mvs.length > MAX_MODEL_VALUES;
  }
}
