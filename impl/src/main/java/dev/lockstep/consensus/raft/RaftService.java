package dev.lockstep.consensus.raft;

import dev.lockstep.core.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * A Raft server with all that a service needs: {@link PreVote}, {@link Membership}, {@link
 * Snapshots}, {@link ReadIndex} and {@link Transfer}. They differ from what each does alone:
 *
 * <ul>
 *   <li>{@link Input.AddLearner} takes any name. A name is opaque, so it can contain an address. It
 *       belongs to one disk: a server that has lost its disk must join under another name.
 *   <li>The state machine is the caller's. It applies what is committed, without {@link
 *       Input.Apply}. Values are neither read nor compared, so they can be handles.
 *   <li>Index and term of a snapshot are the handle of a state that the caller keeps and streams.
 *       The image has only the configuration, and is sent in one message.
 *   <li>A server that hears a leader refuses pre-votes, but not votes, so a transfer gets through.
 * </ul>
 *
 * <p>No step scans the log. Immutable, and safe for use by several threads.
 *
 * @see "RaftService.tla"
 */
public class RaftService extends Raft {

  private final Membership membership;

  /**
   * Creates a server for a caller that chooses the inputs itself.
   *
   * @param i its name
   * @param initialVoters those who found the cluster, the same at each start of each of them; may
   *     be empty if {@code i} is not one of them
   * @throws IllegalArgumentException if {@code i} is {@link #NOBODY}
   */
  public RaftService(NodeId i, Collection<NodeId> initialVoters) {
    this(i, initialVoters, List.of(i), List.of(), List.of(), 1);
  }

  /**
   * Creates a server for a model or a simulation. The further parameters say what {@link
   * #localInputs} lists, and have no effect on any step.
   *
   * @param server the names of servers, with {@code i}
   * @param values what clients ask to append
   * @param reads the names of reads
   * @param batch the most entries in a message
   */
  public RaftService(
      NodeId i,
      Collection<NodeId> initialVoters,
      Collection<NodeId> server,
      Collection<?> values,
      Collection<?> reads,
      int batch) {
    this(i, server, values, reads, batch, new Membership(Configuration.of(initialVoters)));
  }

  private RaftService(
      NodeId i,
      Collection<NodeId> server,
      Collection<?> values,
      Collection<?> reads,
      int batch,
      Membership membership) {
    super(
        i,
        server,
        values,
        batch,
        List.of(
            new ServicePreVote(membership),
            membership,
            new ServiceSnapshots(),
            new ServiceReadIndex(reads),
            new Transfer()),
        Progress.OPEN);
    this.membership = membership;
  }

  /** Returns the latest configuration of a log, committed or not. */
  public final Configuration configuration(Log log) {
    return membership.configuration(log);
  }

  /** Says whether this server leads although its removal is committed, and should step down. */
  public final boolean isRetired(State state) {
    return membership.isRetired(i(), state);
  }

  /** Adds heartbeats for those who wait for a snapshot. */
  @Override
  public List<Input> localInputs(State state) {
    List<Input> inputs = new ArrayList<>(super.localInputs(state));
    long first = state.log().snapshot().index();
    for (NodeId j : server()) {
      if (state.role() == Role.LEADER && state.progress().next(j) <= first) {
        inputs.add(new Input.Replicate(j, first, 0));
      }
    }
    return inputs;
  }

  /** Terms rise along a log, so a binary search finds where one begins. */
  @Override
  protected long hint(Log log, long prevIndex) {
    if (prevIndex > log.lastIndex()) {
      return log.lastIndex();
    }
    long term = log.termAt(prevIndex);
    long before = log.snapshot().index();
    long within = prevIndex;
    while (within - before > 1) {
      long middle = (before + within) >>> 1;
      if (log.termAt(middle) == term) {
        within = middle;
      } else {
        before = middle;
      }
    }
    return before;
  }
}
