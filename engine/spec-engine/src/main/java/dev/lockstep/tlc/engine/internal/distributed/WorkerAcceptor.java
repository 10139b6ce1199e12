package dev.lockstep.tlc.engine.internal.distributed;

import dev.lockstep.tlc.SearchResult.Shared;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.engine.internal.checking.StringTable;
import dev.lockstep.tlc.engine.internal.distributed.PeerConnection.Kind;
import dev.lockstep.tlc.internal.settings.SharedSecret;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import util.UniqueString;

/**
 * Listens on the single server socket of a distributed check, and manages the connections of the
 * workers.
 */
final class WorkerAcceptor implements AutoCloseable {

  /** Adds the connection of one worker thread to the search. */
  interface JoinHandler {
    void join(PeerConnection connection) throws IOException;
  }

  /**
   * The model and the join callback for workers. They are available once the initial states are
   * known.
   */
  private record Work(ModelMessage model, JoinHandler joinHandler) {}

  /**
   * How long to wait, in nanoseconds, for a worker or a fingerprint set to learn that the check is
   * over.
   */
  static final long SHUTDOWN_TIMEOUT_NANOS = 2_000_000_000L;

  /** The time that a client has for each part of the handshake. */
  private static final int HANDSHAKE_TIMEOUT_MILLIS = 30_000;

  /** The maximum number of notes about refused clients, which must not flood the output. */
  private static final int MAX_REFUSAL_NOTES = 100;

  private final ServerSocket socket;
  private final Authentication authentication;
  private final Set<String> refusals = ConcurrentHashMap.newKeySet();
  private final FingerprintSetPool sets;
  private final Consumer<String> notes;
  private final List<PeerConnection> connections = new ArrayList<>();

  /** Maps the first connection of each worker to the thread that serves it. */
  private final Map<PeerConnection, Thread> workers = new ConcurrentHashMap<>();

  private final AtomicInteger joined = new AtomicInteger();
  private final AtomicInteger lost = new AtomicInteger();

  /** Completes with an empty value if the check ends before there is work for workers. */
  private final CompletableFuture<Optional<Work>> work = new CompletableFuture<>();

  private volatile boolean closed;

  private WorkerAcceptor(
      ServerSocket socket,
      Optional<SharedSecret> secret,
      FingerprintSetPool sets,
      Consumer<String> notes) {
    this.authentication = new Authentication(Authentication.Side.CHECK, secret);
    this.sets = sets;
    this.socket = socket;
    this.notes = notes;
  }

  static WorkerAcceptor listenAt(
      InetSocketAddress address,
      Optional<SharedSecret> secret,
      FingerprintSetPool sets,
      Consumer<String> notes)
      throws SpecException {
    try {
      WorkerAcceptor acceptor =
          new WorkerAcceptor(
              new ServerSocket(address.getPort(), /* backlog= */ 1024, address.getAddress()),
              secret,
              sets,
              notes);
      // Accept and greet clients immediately, so that they can tell a busy check from an unrelated
      // program.
      Thread.ofPlatform().daemon().name("server-port").start(acceptor::accept);
      return acceptor;
    } catch (IOException e) {
      throw new SpecException(
          "",
          0,
          0,
          "cannot listen at %s:%d: %s; name a free port and an address of this machine"
              .formatted(address.getHostString(), address.getPort(), e.getMessage()),
          e);
    }
  }

  InetSocketAddress address() {
    return (InetSocketAddress) socket.getLocalSocketAddress();
  }

  /** Starts to admit workers. */
  void open(ModelMessage model, JoinHandler joining) {
    work.complete(Optional.of(new Work(model, joining)));
  }

  private void accept() {
    try {
      while (true) {
        Socket client = socket.accept();
        Thread.ofPlatform().daemon().name("server-wire").start(() -> greet(client));
      }
    } catch (IOException e) {
      if (!closed) {
        notes.accept("no further worker can join: " + PeerConnection.describeFailure(e));
      }
    }
  }

  private void greet(Socket client) {
    try {
      PeerConnection connection =
          PeerConnection.handshake(client, authentication, HANDSHAKE_TIMEOUT_MILLIS);
      try {
        PeerConnection.Message first = connection.receive();
        if (first.kind() == Kind.SET) {
          sets.serve(connection);
          connection.close();
        } else if (first.kind() == Kind.MODEL && tryRegister(connection)) {
          serve(connection);
        } else if (first.kind() == Kind.JOIN
            && StringTable.read(first.body()).equals(awaitWork().model().checkId())
            && tryRegister(connection)) {
          awaitWork().joinHandler().join(connection);
        } else {
          throw PeerConnection.unexpected(first);
        }
      } catch (IOException e) {
        connection.close();
      }
    } catch (Authentication.RefusedException e) {
      String note =
          "a worker at %s was refused: %s"
              .formatted(client.getInetAddress().getHostAddress(), e.getMessage());
      if (refusals.size() < MAX_REFUSAL_NOTES && refusals.add(note)) {
        notes.accept(note);
      }
    } catch (IOException e) {
      // The client was not a worker, and it has received no data of the check.
    }
  }

  private Work awaitWork() throws IOException {
    return work.join().orElseThrow(() -> new IOException("the check is over"));
  }

  private synchronized boolean tryRegister(PeerConnection connection) {
    return !closed && connections.add(connection);
  }

  private void serve(PeerConnection connection) throws IOException {
    workers.put(connection, Thread.currentThread());
    if (work.join().isEmpty()) {
      // There is no work for this worker. It disconnects when it is told that the check is over.
      throw PeerConnection.unexpected(connection.receive());
    }
    ModelMessage model = awaitWork().model();
    String name = "worker %d at %s".formatted(joined.incrementAndGet(), connection.peerAddress());
    notes.accept(name + " has connected");
    try {
      connection.send(Kind.MODEL, model::write);
      while (true) {
        int number =
            UniqueString.uniqueStringOf(StringTable.read(connection.receive(Kind.NUMBER))).getTok();
        connection.send(Kind.NUMBER, out -> out.writeInt(number));
      }
    } catch (IOException e) {
      if (!closed) {
        lost.incrementAndGet();
        notes.accept(
            "%s has disconnected (%s); its states go to the other workers, or wait for a new worker"
                .formatted(name, PeerConnection.describeFailure(e)));
      }
    } finally {
      workers.remove(connection);
      connection.close();
    }
  }

  Shared statistics() {
    return new Shared(joined.get(), lost.get(), sets.sizes());
  }

  /** Tells the workers that the check is over, and closes all connections. */
  @Override
  public void close() throws IOException {
    synchronized (this) {
      closed = true;
    }
    work.complete(Optional.empty());
    socket.close();
    try {
      workers.keySet().forEach(PeerConnection::sendEnd);
      // Wait for the workers to disconnect. If the connection were closed first, they would take
      // that for a crash.
      long end = System.nanoTime() + SHUTDOWN_TIMEOUT_NANOS;
      for (Thread thread : workers.values()) {
        thread.join(Duration.ofNanos(end - System.nanoTime()));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      connections.forEach(PeerConnection::close);
    }
  }
}
