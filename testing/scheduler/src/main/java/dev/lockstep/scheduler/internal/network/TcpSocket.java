package dev.lockstep.scheduler.internal.network;

import static java.util.concurrent.TimeUnit.SECONDS;

import dev.lockstep.scheduler.internal.runtime.Simulation;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A listener, or one end of a TCP connection. Packets arrive in order and are never lost: a cut
 * link holds them back until it heals, or until the sender gives up after Linux's default times.
 */
final class TcpSocket extends Socket {
  static final String RESET = "Connection reset";
  private static final String NO_ROUTE = "No route to host";
  private static final String TIMED_OUT = "Connection timed out";
  private static final int CONNECT_SECONDS = 127;
  private static final int RETRANSMIT_SECONDS = 924;
  private static final int MIN_WINDOW = 8_192;

  /** One in so many writes arrives in two parts, so that readers see short reads. */
  private static final int SPLIT_ODDS = 10;

  private enum Kind {
    SYN,
    SYN_ACK,
    ACK,
    DATA,
    PROBE,
    FIN,
    RESET
  }

  /** An ACK has the number of bytes that the program has read. */
  @SuppressWarnings("ArrayRecordComponent") // Packets are never compared.
  private record Packet(Kind kind, byte[] data, int readBytes, long dueNanos) {}

  @Nullable Link link;
  final ByteQueue received = new ByteQueue();

  private final int powerFailuresAtCreation = host.powerFailures;
  private final ArrayDeque<Packet> outgoing = new ArrayDeque<>(4);
  private final ArrayDeque<TcpSocket> backlog = new ArrayDeque<>(1);
  private int maxBacklog;

  /** The listener of a connection whose handshake is not complete. */
  private @Nullable TcpSocket listener;

  private @Nullable TcpSocket peer;
  private @Nullable String error;
  private boolean isConnected;
  private boolean isInputShut;
  private boolean isOutputShut;
  private boolean isHeld;
  private int window;
  private int unacknowledgedBytes;
  private int readBytesToAcknowledge;
  private long deliveredPackets;
  private long keepAliveChanges;

  TcpSocket(SocketTable process) {
    super(process);
  }

  void listen(int length) {
    // Linux keeps one more connection than it is asked to.
    maxBacklog = Math.min(length, 4_096) + 1;
  }

  @Override
  boolean isListening() {
    return maxBacklog > 0;
  }

  boolean isEstablished() {
    return isConnected && error == null;
  }

  @Nullable TcpSocket accept() {
    return backlog.poll();
  }

  @Override
  boolean connect(InetSocketAddress target) throws SocketException {
    aimAt(target);
    link = host.route(target.getAddress());
    if (link != null) {
      send(Kind.SYN);
    }
    host.network.schedule(
        SECONDS.toNanos(link == null ? 1 : CONNECT_SECONDS),
        () -> {
          if (!isConnected) {
            fail(link == null ? NO_ROUTE : TIMED_OUT);
          }
        });
    return false;
  }

  boolean finishConnect() throws SocketException {
    if (error != null && !isConnected) {
      throw error.equals(NO_ROUTE)
          ? new NoRouteToHostException(error)
          : new ConnectException(error.equals(RESET) ? "Connection refused" : error);
    }
    return isConnected;
  }

  @Override
  int events() {
    if (error != null) {
      return READABLE | WRITABLE | FAILED;
    }
    return (received.size() > 0 || isInputShut || !backlog.isEmpty() ? READABLE : 0)
        | (isConnected && (unacknowledgedBytes < window || isOutputShut) ? WRITABLE : 0);
  }

  @Override
  byte @Nullable [] read(int max) throws SocketException {
    if (received.size() == 0 && !isInputShut) {
      if (error != null) {
        throw new SocketException(error);
      }
      return null;
    }
    byte[] data = received.take(max);
    readBytesToAcknowledge += data.length;
    if (readBytesToAcknowledge >= peer().window / 4 && error == null) {
      send(Kind.ACK, new byte[0], readBytesToAcknowledge);
      readBytesToAcknowledge = 0;
    }
    return data;
  }

  @Override
  int acceptable(int count) throws IOException {
    if (error != null || isOutputShut) {
      boolean isFirstFailure = !isOutputShut && !isInputShut;
      isOutputShut = true;
      throw new IOException(
          !isFirstFailure ? "Broken pipe" : RESET.equals(error) ? RESET + " by peer" : error);
    }
    return Math.min(count, window - unacknowledgedBytes);
  }

  @Override
  void write(byte[] data) {
    link().sends++;
    unacknowledgedBytes += data.length;
    if (data.length > 1 && link().random.nextInt(SPLIT_ODDS) == 0) {
      int middle = link().random.nextInt(1, data.length);
      send(Kind.DATA, Arrays.copyOf(data, middle), 0);
      send(Kind.DATA, Arrays.copyOfRange(data, middle, data.length), 0);
    } else {
      send(Kind.DATA, data, 0);
    }
  }

  void shutdown(boolean input, boolean output) {
    if (output && !isOutputShut && isEstablished()) {
      send(Kind.FIN);
    }
    isInputShut |= input;
    isOutputShut |= output;
    waiters.wakeAll();
  }

  @Override
  void onClose() {
    host.sockets.remove(this);
    List.copyOf(backlog).forEach(TcpSocket::abort);
    backlog.clear();
    if (isEstablished() && isForgotten()) {
      dropUnsentBytes();
    } else if (isEstablished() && (received.size() > 0 || option(LINGER) == 0)) {
      if (!link().isOpen() || isHeld) {
        // Nothing is retransmitted after a reset.
        outgoing.removeIf(packet -> packet.kind == Kind.DATA || packet.kind == Kind.FIN);
      }
      reset();
    } else if (isEstablished()) {
      shutdown(true, true);
    }
  }

  private void reset() {
    dropUnsentBytes();
    send(Kind.RESET);
  }

  /**
   * Drops the bytes for which the peer's buffer has had no room. On Linux they would still be in
   * this socket's buffer, although the simulation passes them on at once.
   */
  private void dropUnsentBytes() {
    if (peer == null || pendingBytes() <= peer.capacity()) {
      return;
    }
    peer.received.truncate(peer.capacity());
    // The end of the stream follows the dropped bytes.
    peer.isInputShut = false;
    int room = peer.capacity() - peer.received.size();
    for (int left = outgoing.size(); left > 0; left--) {
      Packet packet = outgoing.remove();
      byte[] data = Arrays.copyOf(packet.data, Math.min(room, packet.data.length));
      room -= data.length;
      if (packet.kind == Kind.DATA ? data.length > 0 : packet.kind != Kind.FIN) {
        outgoing.add(new Packet(packet.kind, data, packet.readBytes, packet.dueNanos));
      }
    }
  }

  /**
   * Returns the number of bytes that were written to this socket, and that the peer has not read.
   */
  private int pendingBytes() {
    return peer().received.size() + outgoing.stream().mapToInt(packet -> packet.data.length).sum();
  }

  /** Returns the number of bytes that the receive buffer holds. */
  int capacity() {
    return Math.max(option(RECEIVE_BUFFER), MIN_WINDOW / 2);
  }

  /** Returns whether the peer's host has not received all that this socket has sent. */
  boolean hasUndeliveredData() {
    return isEstablished()
        && !peer().isClosed
        && (!outgoing.isEmpty() || pendingBytes() > peer().capacity());
  }

  private void abort() {
    options.put(LINGER, 0);
    close();
  }

  /** Ends the connection at this end, without telling the peer. */
  void fail(String reason) {
    if (error == null) {
      dropUnsentBytes();
      error = reason;
      outgoing.clear();
      waiters.wakeAll();
    }
    if (listener != null) {
      close();
    }
  }

  @Override
  void setOption(String name, int value) {
    super.setOption(name, value);
    if (name.equals(KEEP_ALIVE) || name.equals("TCP_KEEPIDLE")) {
      probeLater();
    }
  }

  /** Schedules the next keep-alive probe, and cancels any earlier one. */
  private void probeLater() {
    long change = ++keepAliveChanges;
    if (option(KEEP_ALIVE) != 0 && isEstablished()) {
      host.network.schedule(
          SECONDS.toNanos(Math.max(1, option("TCP_KEEPIDLE"))),
          () -> {
            if (change == keepAliveChanges && !isClosed && error == null) {
              send(Kind.PROBE);
              probeLater();
            }
          });
    }
  }

  /** Returns whether the host has lost power since it created the socket. */
  private boolean isForgotten() {
    return host.powerFailures != powerFailuresAtCreation;
  }

  private Link link() {
    return Objects.requireNonNull(link);
  }

  private TcpSocket peer() {
    return Objects.requireNonNull(peer);
  }

  private void send(Kind kind) {
    send(kind, new byte[0], 0);
  }

  private void send(Kind kind, byte[] data, int readBytes) {
    long latency = link().drawLatencyNanos();
    outgoing.add(new Packet(kind, data, readBytes, Simulation.nowNanos() + latency));
    host.network.schedule(latency, this::deliverDuePackets);
  }

  private void deliverDuePackets() {
    while (!isHeld && !outgoing.isEmpty() && outgoing.element().dueNanos <= Simulation.nowNanos()) {
      Packet packet = outgoing.element();
      if (!link().isOpen()) {
        link().retransmitLater(hold(packet.kind));
      } else if (packet.kind == Kind.PROBE && !link().reverse().isOpen()) {
        link().reverse().retransmitLater(hold(packet.kind));
      } else if (packet.kind == Kind.SYN && !offerConnection()) {
        host.network.schedule(SECONDS.toNanos(1), hold(packet.kind));
      } else {
        outgoing.remove();
        deliveredPackets++;
        link().countArrival(packet.kind == Kind.DATA);
        if (packet.kind != Kind.SYN) {
          peer().receive(packet);
        }
      }
    }
  }

  /** Stops sending, and returns the action that retransmits. */
  private Runnable hold(Kind kind) {
    isHeld = true;
    long delivered = deliveredPackets;
    int seconds =
        kind == Kind.PROBE
            ? option("TCP_KEEPINTERVAL") * option("TCP_KEEPCOUNT")
            : RETRANSMIT_SECONDS;
    host.network.schedule(
        SECONDS.toNanos(seconds),
        () -> {
          if (deliveredPackets == delivered) {
            fail(TIMED_OUT);
          }
        });
    return () -> {
      isHeld = false;
      // A reset stays, because the peer would provoke another by retransmitting its own packet.
      outgoing.removeIf(packet -> isForgotten() && packet.kind != Kind.RESET);
      deliverDuePackets();
    };
  }

  /** Hands the SYN to the remote host. Returns false if the listener's backlog is full. */
  private boolean offerConnection() {
    if (isClosed) {
      return true;
    }
    InetSocketAddress target = Objects.requireNonNull(remote);
    TcpSocket server = null;
    for (Socket socket : link().to.sockets) {
      if (socket.isListening() && socket.isBoundTo(target.getAddress(), target.getPort())) {
        server = (TcpSocket) socket;
      }
    }
    if (server != null && server.backlog.size() >= server.maxBacklog) {
      return false;
    }
    var accepted = new TcpSocket(server == null ? link().to.newProcess() : server.process);
    peer = accepted;
    accepted.peer = this;
    accepted.link = link().reverse();
    accepted.localAddress = Addresses.unnamed(target.getAddress());
    accepted.localPort = target.getPort();
    accepted.remote = new InetSocketAddress(Addresses.unnamed(localAddress), localPort);
    if (server == null) {
      accepted.close();
      accepted.send(Kind.RESET);
    } else {
      accepted.listener = server;
      accepted.options.putAll(server.options);
      accepted.host.sockets.add(accepted);
      accepted.send(Kind.SYN_ACK);
    }
    return true;
  }

  private void receive(Packet packet) {
    if (listener != null && listener.isClosed) {
      close();
    }
    if (isClosed || error != null) {
      boolean endsInOrder = isConnected && error == null && !isForgotten();
      boolean isHarmless = packet.kind == Kind.ACK || packet.kind == Kind.FIN;
      if (packet.kind != Kind.RESET && !(endsInOrder && isHarmless)) {
        reset();
      }
      return;
    }
    switch (packet.kind) {
      case SYN_ACK -> {
        establish();
        send(Kind.ACK);
      }
      case ACK -> {
        unacknowledgedBytes -= packet.readBytes;
        if (listener != null) {
          establish();
          listener.backlog.add(this);
          listener.waiters.wakeAll();
          listener = null;
        }
      }
      case DATA -> received.add(packet.data);
      case FIN -> isInputShut = true;
      case RESET -> fail(RESET);
      case SYN, PROBE -> {}
    }
    waiters.wakeAll();
  }

  private void establish() {
    isConnected = true;
    long buffers = (long) option(SEND_BUFFER) + peer().option(RECEIVE_BUFFER);
    window = Math.clamp(buffers, MIN_WINDOW, Integer.MAX_VALUE);
    probeLater();
  }
}
