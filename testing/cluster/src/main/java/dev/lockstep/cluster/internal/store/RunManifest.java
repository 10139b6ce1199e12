package dev.lockstep.cluster.internal.store;

import dev.lockstep.cluster.internal.protocol.EndpointNames;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The content of {@code run.json}. The names of the components are part of the file format.
 *
 * @param version the version of the format
 * @param nodes the number of nodes
 * @param seed the seed for the faults and the requests
 * @param timeoutMillis how long a client waited for a reply
 * @param command the command that started a node; it is never executed when a saved run is read
 * @param options the command-line options that determine how the run is judged
 * @param withoutFaults whether the user asked for a run without faults
 * @param defaultFaults whether the faults were chosen by default, and not by the user
 * @param nodeNames the names of the nodes. If there are none, the nodes are numbered from n0
 * @param end the end of the run, or null until the run has ended
 */
public record RunManifest(
    int version,
    String workload,
    int nodes,
    long seed,
    long timeoutMillis,
    List<String> command,
    List<String> options,
    boolean withoutFaults,
    boolean defaultFaults,
    List<String> nodeNames,
    @Nullable End end) {

  /** The version of the format that is written. */
  public static final int VERSION = 1;

  /** The maximum number of nodes in a cluster. */
  public static final int MAX_NODES = 100;

  /** Checks the number and the names of the nodes, and copies the lists. */
  public RunManifest {
    Objects.requireNonNull(workload);
    Objects.checkIndex(nodes - 1, MAX_NODES);
    command = List.copyOf(command);
    options = List.copyOf(options);
    nodeNames = List.copyOf(Objects.requireNonNullElse(nodeNames, List.of()));
    if (nodeNames.isEmpty()) {
      nodeNames = EndpointNames.nodes(nodes);
    }
    // The names become parts of file names.
    if (nodeNames.size() != nodes || !nodeNames.stream().allMatch(EndpointNames::isNode)) {
      throw new IllegalArgumentException("these are not the names of the nodes: " + nodeNames);
    }
  }

  /**
   * The record that is written when a run has ended.
   *
   * @param problems the reasons why the run was cut short; empty if it was not
   * @param finalAfter the line after which all requests are final requests
   * @param messagesCrc32 the checksum of the file of messages
   * @param eventsCrc32 the checksum of the file of events
   */
  public record End(List<String> problems, int finalAfter, long messagesCrc32, long eventsCrc32) {

    /** Copies the list. */
    public End {
      problems = List.copyOf(problems);
    }
  }

  RunManifest endedBy(End ending) {
    return new RunManifest(
        version,
        workload,
        nodes,
        seed,
        timeoutMillis,
        command,
        options,
        withoutFaults,
        defaultFaults,
        nodeNames,
        ending);
  }
}
