package dev.lockstep.search.internal;

import dev.lockstep.tlc.SpecException;
import java.util.List;

/**
 * Extends the states that a spec can be in by steps that nobody has seen: the hidden steps before
 * an event of a log, and the internal steps around a call of a driver.
 */
public final class HiddenClosure {

  /** One round of the search. */
  @FunctionalInterface
  public interface Round<N, X extends Exception> {
    /** Takes one hidden step from each node, and returns those results that were not visited. */
    List<N> step(List<N> nodes, VisitedStates<N> visited) throws SpecException, X;
  }

  private HiddenClosure() {}

  /**
   * Adds to {@code nodes} those that hidden steps lead to, in breadth-first order.
   *
   * @param visited an empty set
   * @param maxSteps the maximum number of hidden steps in a row
   * @param maxNodes the size at which the list stops growing
   * @return whether the closure is complete. If a limit has cut it off, a state that is missing may
   *     still be reachable
   */
  public static <N, X extends Exception> boolean extend(
      List<N> nodes, VisitedStates<N> visited, long maxSteps, int maxNodes, Round<N, X> round)
      throws SpecException, X {
    nodes.forEach(visited::add);
    List<N> last = List.copyOf(nodes);
    for (long steps = 0; steps < maxSteps && !last.isEmpty() && nodes.size() < maxNodes; steps++) {
      last = round.step(last, visited);
      nodes.addAll(last.subList(0, Math.min(last.size(), maxNodes - nodes.size())));
    }
    return last.isEmpty();
  }
}
