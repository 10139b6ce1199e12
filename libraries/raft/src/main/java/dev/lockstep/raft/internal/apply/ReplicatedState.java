package dev.lockstep.raft.internal.apply;

import static java.util.Objects.requireNonNull;

import dev.lockstep.raft.internal.runtime.TaskRunner;
import dev.lockstep.raft.internal.wire.CallResult;
import dev.lockstep.raft.internal.wire.ClientFrame;
import dev.lockstep.raft.internal.wire.ClientFrame.Reply;
import dev.lockstep.raft.internal.wire.ClientFrame.Request;
import dev.lockstep.raft.internal.wire.ClientOperation;
import dev.lockstep.raft.internal.wire.WireEncoder;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state that is replicated through the Raft log: the user's state machine, and the client
 * sessions that filter out duplicate commands. This class is not thread-safe.
 */
public final class ReplicatedState {

  /** The time for which the state machine works on one reply, unless a single call takes longer. */
  public static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private static final Logger LOG = LoggerFactory.getLogger(ReplicatedState.class);
  private static final CallResult RESULT_DISCARDED =
      CallResult.unknown("the command was repeated, and its result is no longer kept");

  private final InternalStateMachine application;
  private final SessionTable sessions;
  private final AtomicLong finishedCalls = new AtomicLong();
  private final int replyBytes;
  private final LongSupplier nanos;

  // The position of the next command. A snapshot ends with a whole entry, so it does not store it.
  private long entryIndex;
  private int commandsOfEntry;

  /**
   * Creates an empty state.
   *
   * @param sessionBase the number after which session ids begin; must be the same on all nodes
   * @param maxSessions the maximum number of sessions; must be the same on all nodes
   * @param replyBytes the size at which a reply frame is full
   * @param nanos a monotonic clock, which affects only how results are divided among replies
   */
  public ReplicatedState(
      InternalStateMachine application,
      long sessionBase,
      int maxSessions,
      int replyBytes,
      LongSupplier nanos) {
    this.nanos = nanos;
    this.application = application;
    this.sessions = new SessionTable(sessionBase, maxSessions);
    this.replyBytes = replyBytes;
  }

  /** Returns the number of commands and queries so far. Any thread may call this method. */
  public long finishedCalls() {
    return finishedCalls.get();
  }

  /**
   * Applies a request of the committed entry with the given index, and passes the response frames
   * to {@code client}.
   */
  public void apply(long index, Request request, Consumer<ClientFrame> client) {
    if (index != entryIndex) {
      entryIndex = index;
      commandsOfEntry = 0;
    }
    if (request.operation() == ClientOperation.OPEN_SESSION) {
      byte[] id = new WireEncoder().number(sessions.open(request.sequence())).toBytes();
      client.accept(new Reply(request.id(), 0, List.of(CallResult.done(id))));
      return;
    }
    ClientSession session = sessions.take(request.session());
    if (session == null) {
      client.accept(new ClientFrame.SessionExpired(request.id()));
      return;
    }
    session.forgetBefore(request.firstOpen());
    if (request.sequence() == session.nextSequence()) {
      applyNewBatch(request, session, new ReplyBatcher(request, client));
    } else if (request.sequence() < session.nextSequence()) {
      List<CallResult> kept = session.results(request.sequence());
      ReplyBatcher replies = new ReplyBatcher(request, client);
      for (int i = 0; i < request.items().size(); i++) {
        replies.add(i < kept.size() ? kept.get(i) : RESULT_DISCARDED);
      }
    } else {
      client.accept(new ClientFrame.Retry(request.id()));
    }
    sessions.put(request.session(), session);
  }

  /** Ends all sessions. The ids of later sessions begin after {@code sessionBase}. */
  public void resetSessions(long sessionBase) {
    sessions.reset(sessionBase);
  }

  /**
   * Returns the number after which a cluster's session ids begin. It depends on the incarnation, so
   * that a client of an earlier cluster with the same id cannot use a session of this one.
   */
  public static long sessionBase(long incarnation) {
    return incarnation / 2;
  }

  private void applyNewBatch(Request request, ClientSession session, ReplyBatcher replies) {
    List<CallResult> kept = new ArrayList<>(request.items().size());
    long bytes = session.bytes();
    for (byte[] command : request.items()) {
      byte[] value =
          requireNonNull(
              application.apply(command, entryIndex, commandsOfEntry++),
              "StateMachine.apply returned null");
      finishedCalls.incrementAndGet();
      CallResult result = toResult(value, CallResult::unknown);
      bytes += ClientSession.size(result);
      if (bytes <= ClientSession.MAX_BYTES) {
        kept.add(result);
      }
      replies.add(result);
    }
    session.recordApplied(request.sequence(), kept);
  }

  /**
   * Answers the first query of a request, and further ones until the reply is full or the time is
   * up. The client sends the remaining queries again.
   */
  public Reply query(Request request, BooleanSupplier hasTime) {
    List<CallResult> results = new ArrayList<>();
    long bytes = 0;
    for (byte[] query : request.items()) {
      results.add(answer(query));
      finishedCalls.incrementAndGet();
      bytes += ClientSession.size(results.getLast());
      if (bytes >= replyBytes || !hasTime.getAsBoolean()) {
        break;
      }
    }
    return new Reply(request.id(), 0, results);
  }

  private CallResult answer(byte[] query) {
    try {
      return toResult(
          requireNonNull(application.query(query), "it returned null"), CallResult::rejected);
    } catch (Throwable e) {
      // Catch errors too. If the node stopped, the client would retry the query on each new leader,
      // and stop that one as well.
      LOG.debug("a query failed", e);
      return CallResult.rejected("StateMachine.query failed: %.1000s".formatted(e));
    }
  }

  /**
   * Returns the value as a result, or a failure if it is too large. The value is copied, because it
   * may be a part of the state that the next command changes.
   */
  private static CallResult toResult(byte[] value, Function<String, CallResult> failure) {
    return value.length <= CallResult.MAX_BYTES
        ? CallResult.done(value.clone())
        : failure.apply(
            "the state machine returned %s bytes, but a result has at most %s"
                .formatted(value.length, CallResult.MAX_BYTES));
  }

  /** Returns a snapshot of the sessions and the state machine. */
  public InternalStateMachine.Snapshot snapshot() {
    InternalStateMachine.Snapshot sessionsSnapshot = sessions.snapshot();
    InternalStateMachine.Snapshot applicationSnapshot = application.snapshot();
    return out -> {
      sessionsSnapshot.writeTo(out);
      applicationSnapshot.writeTo(out);
    };
  }

  /**
   * Replaces the sessions and the state machine's state with the contents of a snapshot.
   *
   * @param makeEmpty runs first if the snapshot has only commands, which need the empty state
   */
  public void restore(InputStream in, TaskRunner.Action makeEmpty) throws IOException {
    DataInputStream data = new DataInputStream(in);
    int version = data.readUnsignedByte();
    entryIndex = 0;
    if (version == PackedLog.VERSION) {
      PackedLog.restore(data, this, makeEmpty);
    } else {
      sessions.restore(version, data);
      application.restore(in);
    }
  }

  /** Splits the results of a request into reply frames of limited size and duration. */
  private final class ReplyBatcher {
    private final Request request;
    private final Consumer<ClientFrame> client;
    private List<CallResult> results = new ArrayList<>();
    private int offset;
    private long bytes;
    private long startNanos = nanos.getAsLong();

    ReplyBatcher(Request request, Consumer<ClientFrame> client) {
      this.request = request;
      this.client = client;
    }

    void add(CallResult result) {
      results.add(result);
      bytes += ClientSession.size(result);
      if (bytes >= replyBytes
          || offset + results.size() == request.items().size()
          || nanos.getAsLong() - startNanos >= SLICE_NANOS) {
        client.accept(new Reply(request.id(), offset, results));
        offset += results.size();
        results = new ArrayList<>();
        bytes = 0;
        startNanos = nanos.getAsLong();
      }
    }
  }
}
