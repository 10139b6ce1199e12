package dev.lockstep.raft.internal.node;

import dev.lockstep.raft.internal.io.ConnectionListener;
import dev.lockstep.raft.internal.io.EventLoop;
import dev.lockstep.raft.internal.io.FrameConnection;
import java.util.ArrayDeque;
import java.util.Queue;

/** One end of an in-process connection between two listeners on the same event loop. */
final class LocalConnection implements FrameConnection {

  private final EventLoop loop;
  private final ConnectionListener owner;
  private LocalConnection other = this;
  private final Queue<byte[]> unsent = new ArrayDeque<>();
  private long queuedBytes;
  private boolean reading = true;
  private boolean closed;

  private LocalConnection(EventLoop loop, ConnectionListener owner) {
    this.loop = loop;
    this.owner = owner;
  }

  /** Connects a client to a node, and returns the client's end. */
  static FrameConnection connect(
      EventLoop loop, ConnectionListener client, ConnectionListener node) {
    LocalConnection end = new LocalConnection(loop, client);
    end.other = new LocalConnection(loop, node);
    end.other.other = end;
    return end;
  }

  @Override
  public void send(byte[] frame) {
    if (!closed) {
      unsent.add(frame);
      queuedBytes += frame.length;
      loop.execute(this::deliverNext);
    }
  }

  private void deliverNext() {
    if (other.reading && !unsent.isEmpty()) {
      byte[] frame = unsent.remove();
      queuedBytes -= frame.length;
      other.owner.received(other, frame);
    }
  }

  @Override
  public long queuedBytes() {
    return queuedBytes;
  }

  @Override
  public void setReading(boolean newReading) {
    if (newReading && !reading && !closed) {
      other.unsent.forEach(frame -> loop.execute(other::deliverNext));
    }
    reading = newReading;
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      loop.execute(() -> owner.closed(this, "the connection was closed"));
      other.close();
    }
  }
}
