package dev.lockstep.harness.internal;

import dev.lockstep.conformance.Binding;
import dev.lockstep.conformance.World;
import dev.lockstep.core.Action;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Uses the spec to evaluate the bounds of a model. A bound is a condition that an operator {@code
 * MC<X>} adds to the action X to keep the model finite. A step counts as out of bounds only if the
 * protocol itself allows the step. A step of the code that the protocol forbids is therefore never
 * out of bounds, and the comparison with the spec still detects that step.
 *
 * <p>This class is thread-safe as long as the spec is open.
 */
public final class ModelBounds<M> {

  private final Spec spec;
  private final Set<String> bounded;
  private final WorldEncoder<M> encoding;
  private volatile boolean closed;

  /**
   * Caches the results for the most recent world. All steps from a world are queried consecutively,
   * and then again for each mutant.
   */
  @SuppressWarnings("ThreadLocalUsage") // per instance, because the results depend on the spec
  private final ThreadLocal<CachedWorld<M>> last = new ThreadLocal<>();

  private record CachedWorld<M>(
      World<M> world, SpecState state, List<SpecStep> steps, Map<Action, Boolean> allowed) {

    /** Returns whether the spec is known to take this action, which is then within bounds. */
    boolean takes(ActionCall call) {
      for (SpecStep step : steps) {
        if (step.action().equals(call)) {
          return true;
        }
      }
      return false;
    }
  }

  ModelBounds(Spec spec, Binding<M> binding) {
    this.spec = spec;
    this.bounded = spec.boundedActions();
    this.encoding = new WorldEncoder<>(spec, binding);
  }

  /** Records that the spec is closed and can no longer be queried. */
  void close() {
    closed = true;
    last.remove();
  }

  /** Returns whether the spec is closed. */
  public boolean isClosed() {
    return closed;
  }

  /** Returns whether the bounds allow an action in a world. */
  public boolean allows(World<M> source, Action action) {
    if (!bounded.contains(action.name())) {
      return true;
    }
    try {
      CachedWorld<M> cached = cacheFor(source);
      Boolean allowed = cached.allowed().get(action);
      if (allowed == null) {
        ActionCall call = encoding.call(action);
        allowed = cached.takes(call) || !spec.isBeyondBounds(cached.state(), call);
        cached.allowed().put(action, allowed);
      }
      return allowed;
    } catch (SpecException | IllegalArgumentException e) {
      // Allow the step. The comparison with the spec will report what is wrong with it.
      return true;
    }
  }

  /** Caches the spec state of a world and the steps from it, for this thread's next queries. */
  @SuppressWarnings("ReferenceEquality") // a state belongs to one loaded spec
  void remember(World<M> world, Spec owner, SpecState state, List<SpecStep> steps) {
    if (owner == spec) {
      last.set(new CachedWorld<>(world, state, steps, new HashMap<>()));
    }
  }

  @SuppressWarnings("ReferenceEquality") // equal worlds can map to different states
  private CachedWorld<M> cacheFor(World<M> world) {
    CachedWorld<M> cached = last.get();
    if (cached == null || cached.world() != world) {
      cached = new CachedWorld<>(world, encoding.state(world), List.of(), new HashMap<>());
      last.set(cached);
    }
    return cached;
  }
}
