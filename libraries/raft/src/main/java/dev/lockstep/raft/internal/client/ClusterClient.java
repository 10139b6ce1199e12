package dev.lockstep.raft.internal.client;

import static java.util.Objects.requireNonNull;

import dev.lockstep.consensus.raft.Raft;
import dev.lockstep.core.NodeId;
import dev.lockstep.raft.internal.io.ConnectionListener;
import dev.lockstep.raft.internal.io.EventLoop;
import dev.lockstep.raft.internal.io.FrameConnection;
import dev.lockstep.raft.internal.wire.CallResult;
import dev.lockstep.raft.internal.wire.ClientFrame;
import dev.lockstep.raft.internal.wire.ClientOperation;
import dev.lockstep.raft.internal.wire.MalformedDataException;
import dev.lockstep.raft.internal.wire.WireDecoder;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The implementation behind {@code RaftClient}. Every call completes exactly once, at the latest
 * shortly after its timeout. This class is thread-safe; the work is done on the event loop.
 */
public final class ClusterClient {

  /** Opens connections to members. */
  public interface Connector {

    /**
     * Opens a connection, with the contract of {@link
     * dev.lockstep.raft.internal.io.FrameTransport#connect}.
     */
    FrameConnection connect(NodeId name, String address, ConnectionListener receiver);
  }

  /**
   * The settings of a client.
   *
   * @param members the nodes to contact first; these addresses override those that the cluster
   *     reports, unless it has replaced them
   * @param electionTimeoutNanos the election timeout to assume until a node has reported its own
   * @param batchBytes the size at which a batch is full
   * @param readers the members that may answer queries as followers, in the order in which they are
   *     tried; if it is empty, all queries go to the leader
   */
  public record Options(
      Map<NodeId, String> members,
      long requestTimeoutNanos,
      long electionTimeoutNanos,
      int batchBytes,
      List<NodeId> readers) {}

  private static final long MAX_OPEN_BYTES = 32 << 20;
  private static final long MAX_UNREAD_BYTES = 48 << 20;

  /**
   * The value of {@link #sessionRequestId} after the leader has declined to open a session. The
   * client tries again at the next tick.
   */
  private static final long SESSION_REQUEST_DECLINED = -1;

  final EventLoop loop;
  private final Connector inspector;
  private final Map<Long, NodeInspection> inspections = new LinkedHashMap<>();
  private final Executor callbacks;
  private final FollowerConnection follower;
  private final RequestPipeline followerQueries;
  final long timeoutNanos;
  final LeaderConnection leader;
  private final Map<ClientOperation, RequestPipeline> pipelines =
      new EnumMap<>(ClientOperation.class);
  private List<ClientCall> completedCalls = new ArrayList<>();
  private final AtomicLong unreadBytes = new AtomicLong();
  private long lastId;
  private long sessionRequestId;
  private boolean stopped;

  // This field and the following ones are guarded by {@code this}.
  private List<ClientCall> newCalls = new ArrayList<>();
  private long openBytes;
  private boolean isWakeScheduled;
  private @Nullable Thread callbackThread;
  private @Nullable String closeReason;

  /**
   * Creates a client, which connects at its first call.
   *
   * @param callbacks the executor for the callbacks, which must run one task at a time
   */
  public ClusterClient(EventLoop loop, Connector connector, Executor callbacks, Options options) {
    this.loop = loop;
    this.inspector = connector;
    this.callbacks = callbacks;
    this.timeoutNanos = options.requestTimeoutNanos();
    this.leader = new LeaderConnection(loop, connector, options, new LeaderListener());
    for (ClientOperation operation :
        List.of(
            ClientOperation.SUBMIT,
            ClientOperation.QUERY,
            ClientOperation.STATUS,
            ClientOperation.CHANGE)) {
      pipelines.put(
          operation,
          new RequestPipeline(
              operation,
              leader,
              options.batchBytes(),
              () -> ++lastId,
              call -> completedCalls.add(call)));
    }
    this.follower =
        new FollowerConnection(loop, connector, options, leader, new FollowerListener());
    this.followerQueries =
        new RequestPipeline(
            ClientOperation.QUERY,
            follower,
            options.batchBytes(),
            () -> ++lastId,
            call -> completedCalls.add(call));
    loop.execute(this::tick);
  }

  /**
   * Starts a call. If the call is rejected immediately, the callback runs in the calling thread.
   */
  public void call(ClientOperation operation, byte[] item, Consumer<CallResult> callback) {
    String rejection =
        item.length > ClientFrame.MAX_ITEM_BYTES
            ? "a command or query has at most %s bytes, but this one has %s: split it"
                .formatted(ClientFrame.MAX_ITEM_BYTES, item.length)
            : admit(new ClientCall(operation, item.clone(), callback));
    if (rejection != null) {
      callback.accept(CallResult.rejected(rejection));
    }
  }

  /** Asks the node at an address for its report; see {@link NodeInspection}. */
  public void inspect(String address, Consumer<CallResult> callback) {
    String rejection;
    synchronized (this) {
      rejection = closeReason;
      if (rejection == null) {
        loop.execute(() -> startInspection(address, callback));
      }
    }
    if (rejection != null) {
      callback.accept(CallResult.rejected(rejection));
    }
  }

  private void startInspection(String address, Consumer<CallResult> callback) {
    long id = ++lastId;
    NodeInspection inspection =
        new NodeInspection(
            result -> {
              inspections.remove(id);
              callbacks.execute(() -> callback.accept(result));
            });
    inspections.put(id, inspection);
    inspection.start(
        loop, receiver -> inspector.connect(Raft.NOBODY, address, receiver), timeoutNanos);
  }

  /**
   * Rejects further calls, fails the pending ones, and then runs {@code then} on the event loop.
   */
  public synchronized void close(String reason, Runnable then) {
    closeReason = reason;
    loop.execute(
        () -> {
          stopped = true;
          leader.close();
          List.copyOf(inspections.values()).forEach(inspection -> inspection.fail(reason));
          takeNewCalls();
          follower.close();
          followerQueries.moveQueriesTo(pipeline(ClientOperation.QUERY));
          pipelines.values().forEach(pipeline -> pipeline.failWhile(call -> true, () -> reason));
          deliver();
          then.run();
        });
  }

  private synchronized @Nullable String admit(ClientCall call) {
    if (closeReason != null) {
      return closeReason;
    }
    if (openBytes + call.size() > MAX_OPEN_BYTES) {
      return "the open calls of this client take 32 MiB: wait until some have ended";
    }
    openBytes += call.size();
    newCalls.add(call);
    // Do not wake the loop from a callback, so that the calls which the callbacks of one batch make
    // form one batch again.
    if (!Thread.currentThread().equals(callbackThread) && claimWake()) {
      loop.execute(this::advance);
    }
    return null;
  }

  /** Returns whether the caller has to submit a task that takes the new calls. */
  private synchronized boolean claimWake() {
    boolean isNeeded = !isWakeScheduled && !newCalls.isEmpty();
    isWakeScheduled |= isNeeded;
    return isNeeded;
  }

  private void takeNewCalls() {
    List<ClientCall> calls;
    synchronized (this) {
      calls = newCalls;
      newCalls = new ArrayList<>();
      isWakeScheduled = false;
    }
    long deadline = loop.nanos() + timeoutNanos;
    for (ClientCall call : calls) {
      call.deadlineNanos = deadline;
      boolean isForFollower =
          call.operation == ClientOperation.QUERY && !stopped && follower.takesQuery();
      (isForFollower ? followerQueries : pipeline(call.operation)).add(call);
    }
  }

  private void tick() {
    if (stopped) {
      return;
    }
    leader.tick();
    follower.tick(!followerQueries.isIdle());
    followerQueries.retryDeclined();
    for (RequestPipeline pipeline : pipelines.values()) {
      failExpired(pipeline, leader::describeState);
      pipeline.retryDeclined();
    }
    if (sessionRequestId == SESSION_REQUEST_DECLINED) {
      sessionRequestId = 0;
    }
    advance();
    loop.schedule(Math.min(leader.tickNanos(), timeoutNanos / 4), this::tick);
  }

  private void failExpired(RequestPipeline pipeline, Supplier<String> state) {
    long now = loop.nanos();
    pipeline.failWhile(
        call -> now - call.deadlineNanos >= 0,
        () -> "no answer within " + timeoutNanos / 1_000_000 + " ms: " + state.get());
  }

  private void advance() {
    takeNewCalls();
    leader.setReading(unreadBytes.get() <= MAX_UNREAD_BYTES);
    if (!pipeline(ClientOperation.QUERY).isIdle()) {
      // Do not wait for the next tick, so that no expired query is sent.
      failExpired(pipeline(ClientOperation.QUERY), leader::describeState);
    }
    follower.setReading(unreadBytes.get() <= MAX_UNREAD_BYTES);
    if (!followerQueries.isIdle()) {
      failExpired(followerQueries, follower::describeState);
      followerQueries.send();
    }
    for (RequestPipeline pipeline : pipelines.values()) {
      if (!pipeline.isIdle()) {
        leader.connect();
        pipeline.send();
      }
    }
    if (pipeline(ClientOperation.SUBMIT).needsSession()
        && sessionRequestId == 0
        && leader.hasRoom(Long.MAX_VALUE)) {
      sessionRequestId = ++lastId;
      long nonce = loop.nanos() & Long.MAX_VALUE;
      leader.send(
          new ClientFrame.Request(
              ClientOperation.OPEN_SESSION, sessionRequestId, 0, nonce, 0, List.of()));
    }
    deliver();
  }

  private void deliver() {
    if (!completedCalls.isEmpty()) {
      List<ClientCall> calls = completedCalls;
      completedCalls = new ArrayList<>();
      long bytes =
          calls.stream().mapToLong(call -> requireNonNull(call.result).value().length).sum();
      unreadBytes.addAndGet(bytes);
      callbacks.execute(
          () -> {
            runCallbacks(calls);
            long unread = unreadBytes.addAndGet(-bytes);
            if (unread <= MAX_UNREAD_BYTES && unread + bytes > MAX_UNREAD_BYTES) {
              loop.execute(this::advance);
            }
          });
    }
  }

  private void runCallbacks(List<ClientCall> calls) {
    synchronized (this) {
      calls.forEach(call -> openBytes -= call.size());
      callbackThread = Thread.currentThread();
    }
    calls.forEach(call -> call.callback.accept(requireNonNull(call.result)));
    synchronized (this) {
      callbackThread = null;
    }
    if (claimWake()) {
      loop.dispatch(this::advance);
    }
  }

  private RequestPipeline pipeline(ClientOperation operation) {
    return requireNonNull(pipelines.get(operation));
  }

  private final class FollowerListener implements FollowerConnection.Listener {

    @Override
    public void available() {
      if (!leader.hasRoom(Long.MAX_VALUE)) {
        // This client may be able to reach only the follower.
        pipeline(ClientOperation.QUERY).moveQueriesTo(followerQueries);
      }
      advance();
    }

    @Override
    public void unavailable() {
      followerQueries.moveQueriesTo(pipeline(ClientOperation.QUERY));
      advance();
    }

    @Override
    public void received(ClientFrame frame) {
      switch (frame) {
        case ClientFrame.Reply reply -> followerQueries.onReply(reply);
        case ClientFrame.Retry(long id) -> followerQueries.onDeclined(id);
        default -> throw new MalformedDataException("a follower sent an unexpected frame");
      }
      advance();
    }
  }

  private final class LeaderListener implements LeaderConnection.Listener {

    @Override
    public void connected() {
      sessionRequestId = 0;
      pipelines.values().forEach(RequestPipeline::resendAll);
      advance();
    }

    @Override
    public void received(ClientFrame frame) {
      switch (frame) {
        case ClientFrame.Reply reply
            when reply.id() == sessionRequestId && reply.results().size() == 1 -> {
          sessionRequestId = 0;
          pipeline(ClientOperation.SUBMIT)
              .useSession(
                  WireDecoder.decode(reply.results().getFirst().value(), WireDecoder::number));
        }
        case ClientFrame.Reply reply ->
            pipelines.values().forEach(pipeline -> pipeline.onReply(reply));
        case ClientFrame.Retry(long id) when id == sessionRequestId ->
            sessionRequestId = SESSION_REQUEST_DECLINED;
        case ClientFrame.Retry(long id) ->
            pipelines.values().forEach(pipeline -> pipeline.onDeclined(id));
        case ClientFrame.SessionExpired(long id) ->
            pipeline(ClientOperation.SUBMIT).onSessionExpired(id);
        default -> throw new MalformedDataException("a node sent what only clients send");
      }
      advance();
    }
  }
}
