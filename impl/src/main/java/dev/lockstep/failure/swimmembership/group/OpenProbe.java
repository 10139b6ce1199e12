package dev.lockstep.failure.swimmembership.group;

import dev.lockstep.core.NodeId;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * A probe that has no answer yet. Immutable.
 *
 * @param target who was pinged
 * @param incarnation that of the target's entry at that time
 * @param helpers who was asked to ping it, too
 */
public record OpenProbe(NodeId target, long incarnation, Set<NodeId> helpers) {

  /** Copies the helpers. */
  public OpenProbe {
    helpers = Collections.unmodifiableSortedSet(new TreeSet<>(helpers));
  }
}
