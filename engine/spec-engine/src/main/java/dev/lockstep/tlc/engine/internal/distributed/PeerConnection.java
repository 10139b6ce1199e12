package dev.lockstep.tlc.engine.internal.distributed;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.Socket;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A TCP connection between the server of a distributed check and a worker. It replaces TLC's use of
 * Java RMI (decision 0020). Any thread may send, but only one thread may receive. Both ends send a
 * heartbeat every few seconds, so that a dead machine can be distinguished from a busy one.
 */
final class PeerConnection implements AutoCloseable {

  /**
   * The type of a message. The names of the constants are sent over the wire. A worker has one
   * connection for the model and one for each of its threads. A fingerprint set has a single
   * connection.
   */
  enum Kind {
    /** A heartbeat. */
    ALIVE,
    /** A worker requests the model, and the server responds with it. */
    MODEL,
    /** A worker requests the number of a string, and the server responds with it. */
    NUMBER,
    /** The server announces that the check is over. */
    END,
    /** A worker thread announces that it is ready for states. */
    JOIN,
    /** The server sends a block of states, and the worker responds with their new successors. */
    STATES,
    /**
     * A query for which fingerprints are new, from a worker to the server or from the server to a
     * fingerprint set.
     */
    UNSEEN,
    /** A worker reports a violation or an error in a step from one of its states. */
    FOUND,
    /** A worker thread gives the reason why it uses TLC's evaluator from now on. */
    FALLBACK,
    /** A worker reports that TLC's evaluator contradicts Lockstep's. */
    DISAGREEMENT,
    /**
     * A fingerprint set announces that it is ready, and the server responds with the set's number.
     */
    SET,
    /** The server rejects a fingerprint set and gives the reason. */
    REFUSED,
    /**
     * The server sends fingerprints to store, and the fingerprint set responds with which of them
     * were new.
     */
    KEEP
  }

  record Message(Kind kind, DataInputStream body) {}

  /** Writes the body of a message. */
  interface Body {
    void writeTo(DataOutput out) throws IOException;
  }

  /** The handshake value: "lockstp" followed by the protocol version, in ASCII. */
  private static final long GREETING = 0x6c6f636b73747032L;

  private static final int HEARTBEAT_INTERVAL_SECONDS = 5;

  /** The time without any message or heartbeat after which the peer is considered dead. */
  static final int READ_TIMEOUT_MILLIS = 120_000;

  private final Socket socket;
  private final DataInputStream in;
  private final DataOutputStream out;
  private final CountDownLatch closed = new CountDownLatch(1);

  private PeerConnection(Socket socket) throws IOException {
    this.socket = socket;
    this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    this.out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
  }

  /**
   * Exchanges the greetings on a socket and authenticates the peer. Closes the socket if that
   * fails.
   *
   * @param greetingMillis the time to wait for each part of the handshake
   * @throws Authentication.RefusedException if the two sides do not have the same secret
   */
  static PeerConnection handshake(Socket socket, Authentication authentication, int greetingMillis)
      throws IOException {
    try {
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(greetingMillis);
      PeerConnection connection = new PeerConnection(socket);
      connection.out.writeLong(GREETING);
      connection.out.flush();
      if (connection.in.readLong() != GREETING) {
        throw new ProtocolException("the program at that address is not this release of Lockstep");
      }
      authentication.perform(connection.in, connection.out);
      socket.setSoTimeout(READ_TIMEOUT_MILLIS);
      Thread.ofPlatform().daemon().name("wire-alive").start(connection::sendHeartbeats);
      return connection;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  private void sendHeartbeats() {
    try {
      while (!closed.await(HEARTBEAT_INTERVAL_SECONDS, TimeUnit.SECONDS)) {
        send(Kind.ALIVE, nothing -> {});
      }
    } catch (IOException | InterruptedException e) {
      // The receiving thread will notice the failure.
    }
  }

  void send(Kind kind, Body body) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    body.writeTo(new DataOutputStream(bytes));
    synchronized (out) {
      out.writeUTF(kind.name());
      out.writeInt(bytes.size());
      bytes.writeTo(out);
      out.flush();
    }
  }

  /** Tells the peer that the check is over, or closes the connection if sending fails. */
  void sendEnd() {
    try {
      send(Kind.END, nothing -> {});
    } catch (IOException e) {
      close();
    }
  }

  /** Waits for the next message other than a heartbeat. */
  Message receive() throws IOException {
    while (true) {
      Kind kind;
      byte[] body;
      try {
        kind = Kind.valueOf(in.readUTF());
        int length = in.readInt();
        body = in.readNBytes(length);
        if (body.length < length) {
          throw new EOFException();
        }
      } catch (IllegalArgumentException e) {
        throw malformed();
      }
      if (kind != Kind.ALIVE) {
        return new Message(kind, new DataInputStream(new ByteArrayInputStream(body)));
      }
    }
  }

  DataInputStream receive(Kind expected) throws IOException {
    Message message = receive();
    if (message.kind() != expected) {
      throw unexpected(message);
    }
    return message.body();
  }

  /**
   * Reads the number of items that follow, and validates it on the assumption that each item takes
   * at least one byte.
   */
  static int readCount(DataInputStream in) throws IOException {
    int count = in.readInt();
    if (count < 0 || count > in.available()) {
      throw malformed();
    }
    return count;
  }

  static ProtocolException malformed() {
    return new ProtocolException("a malformed message");
  }

  static ProtocolException unexpected(Message message) {
    return new ProtocolException("an unexpected message: " + message.kind());
  }

  /** Returns a description of why a connection broke. */
  static String describeFailure(Throwable failure) {
    return failure instanceof EOFException || failure.getMessage() == null
        ? "the connection was closed"
        : String.valueOf(failure.getMessage());
  }

  /** Returns the IP address of the peer, without a name lookup. */
  String peerAddress() {
    return socket.getInetAddress().getHostAddress();
  }

  @Override
  public void close() {
    closed.countDown();
    try {
      socket.close();
    } catch (IOException e) {
      // The connection is no longer needed, so a failure does not matter.
    }
  }
}
