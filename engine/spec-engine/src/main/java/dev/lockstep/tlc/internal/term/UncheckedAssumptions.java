package dev.lockstep.tlc.internal.term;

import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/**
 * Loads a spec without evaluating its assumptions, for a caller that checks them itself. The choice
 * belongs to the call, so nothing in a module or a configuration can make it. This class is
 * thread-safe.
 */
public final class UncheckedAssumptions {
  private static final Set<SpecSource> LOADING =
      Collections.synchronizedSet(Collections.newSetFromMap(new IdentityHashMap<>()));

  private UncheckedAssumptions() {}

  /** Loads a spec as {@link Spec#load(SpecSource)} does, but accepts any assumptions. */
  public static Spec load(SpecSource source) throws SpecException {
    LOADING.add(source);
    try {
      return Spec.load(source);
    } finally {
      LOADING.remove(source);
    }
  }

  /** Returns whether {@link #load} is loading this very object. */
  public static boolean applyTo(SpecSource source) {
    return LOADING.contains(source);
  }
}
