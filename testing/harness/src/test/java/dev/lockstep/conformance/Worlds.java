package dev.lockstep.conformance;

import dev.lockstep.core.NodeId;
import java.util.List;

/** Creates worlds without a cluster, for the tests of other packages. */
public final class Worlds {

  private Worlds() {}

  public static <M> World<M> of(
      List<NodeId> nodes, NodeStatus[] statuses, Network<M> network, Object used) {
    return new World<>(nodes, statuses, network, used);
  }
}
