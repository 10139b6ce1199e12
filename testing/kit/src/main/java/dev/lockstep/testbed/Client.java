package dev.lockstep.testbed;

import java.io.IOException;
import java.io.Serializable;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A client, which performs one operation at a time and records it in the history. Keys, arguments
 * and results are null, strings, numbers, Booleans, lists, maps or records.
 */
public final class Client {

  /** Reads a key of a store. */
  @FunctionalInterface
  public interface Reader {
    /** Returns the value of the key, or null if it has none. */
    @Nullable String read(String key) throws Exception;
  }

  /** Writes a key of a store. */
  @FunctionalInterface
  public interface Writer {
    /** Sets the value of the key, and returns when the write has taken effect. */
    void write(String key, String value) throws Exception;
  }

  /** The request of a client on a host. The values that it captures must be serializable. */
  @FunctionalInterface
  public interface Request extends Serializable {
    /** Performs one or more operations with {@link Client#call} or {@link Client#readOrWrite}. */
    void perform(Client client) throws Exception;
  }

  /** A read at the end of a run on hosts. The values that it captures must be serializable. */
  @FunctionalInterface
  public interface FinalRead extends Serializable {
    /**
     * Reads a key from {@link Client#node} with {@link Client#call}.
     *
     * @param key a key that a call has named, or null if there is none
     */
    void read(Client client, @Nullable Object key) throws Exception;
  }

  /** Creates a client's driver on its host. The values that it captures must be serializable. */
  @FunctionalInterface
  public interface DriverFactory extends Serializable {
    /**
     * Returns a new driver that sends its calls to {@link Client#node}. It should connect here, so
     * that a node which is down causes no call of unknown outcome.
     */
    Object open(Client client) throws Exception;
  }

  /** An operation of {@link #readOrWrite}. */
  record Access(String key, boolean isRead) {}

  private final Run<?> run;
  private final String name;
  private final RandomGenerator random;
  private volatile String node;
  private volatile @Nullable Object connection;
  private final Map<String, Object> nodeConnections = new TreeMap<>();
  private Optional<Node> requested = Optional.empty();
  private int process;
  private int values;
  private long calls;
  private @Nullable Thread caller;
  private boolean isLate;

  Client(Run<?> run, String name, String node, int process, RandomGenerator random) {
    this.run = run;
    this.name = name;
    this.node = node;
    this.process = process;
    this.random = random;
  }

  /** Returns the name of this client, such as {@code c1}. */
  public String name() {
    return name;
  }

  /** Returns the node to which the current request should go. */
  public String node() {
    return node;
  }

  /** Returns this client's seeded random numbers. */
  public RandomGenerator random() {
    return random;
  }

  /** Returns the address of a proxy through which this client reaches {@link Node#port()}. */
  public InetSocketAddress address(String node) {
    return run.sockets().address(name, run.servers.get(node).name(), "");
  }

  /**
   * Returns this client's connection, which {@code opener} creates at the first call. The test bed
   * closes it at the end of the run, if it is {@link AutoCloseable}.
   *
   * @throws CallFailedException if {@code opener} fails. The next call tries again
   */
  @SuppressWarnings("unchecked") // A client has one connection, and therefore one type.
  public <C> C connection(Callable<C> opener) throws CallFailedException {
    Object open = connection;
    if (open == null) {
      run.clients.noteConnection(this);
      open = open(opener);
      connection = open;
    }
    return (C) open;
  }

  /**
   * Returns this client's connection to {@link #node}, which {@code opener} creates when there is
   * none. After a failed operation on that node, the test bed closes the connection in the
   * background, and the next call of this method opens another one.
   *
   * @throws CallFailedException if {@code opener} fails
   */
  @SuppressWarnings("unchecked") // The connections of a client have one type.
  public <C> C nodeConnection(Callable<C> opener) throws CallFailedException {
    Object open = nodeConnections.get(node);
    if (open == null) {
      run.clients.noteConnection(this);
      open = open(opener);
      nodeConnections.put(node, open);
    }
    return (C) open;
  }

  /**
   * Performs an operation on the calling thread, and records its invocation and its result. The
   * thread is interrupted if the operation exceeds the timeout. Its outcome is then unknown,
   * whatever it returns or throws, because a library may answer an interrupt with a default value.
   *
   * @param function the name of the operation in the model, such as {@code read}
   * @param key the object that the operation accesses, or null if there is only one
   * @param operation calls the library, waits for the response, and returns the result
   * @throws CallFailedException if {@code operation} throws an exception or exceeds the timeout.
   *     The outcome is recorded as unknown, unless the exception came in time and {@link
   *     Library#isRejection} accepts it
   */
  public <T extends @Nullable Object> T call(
      String function, @Nullable Object key, @Nullable Object argument, Callable<T> operation)
      throws CallFailedException {
    long number = begin();
    Optional<Node> target = requested.or(() -> run.servers.get(node).started());
    write("invoke", function, key, "value", argument);
    run.after(run.settings.timeout().toMillis(), () -> interrupt(number));
    T result;
    try {
      result = operation.call();
    } catch (Exception | Error e) {
      boolean isInTime = end();
      Throwable cause = Failures.unwrap(e);
      if (isInTime
          && !hasCrashed(target)
          && cause instanceof Exception known
          && run.library().isRejection(known)) {
        write("fail", function, key, "error", cause.getClass().getName());
        throw failed(function, cause);
      }
      boolean isTimeout = !isInTime && cause instanceof InterruptedException;
      throw unknown(function, key, isTimeout ? timeout().initCause(cause) : cause);
    }
    if (!end()) {
      throw unknown(function, key, timeout());
    }
    if (hasCrashed(target)) {
      throw unknown(function, key, new IOException(node + " has crashed"));
    }
    write("ok", function, key, "value", result);
    run.clients.noteSuccess(function, node);
    return result;
  }

  /**
   * Reads a key, or writes a value to it that no other operation writes. The operations fit the
   * model {@link dev.lockstep.history.model.Model#REGISTER}. There are two keys, but a run on hosts
   * has many, so that no later write hides a lost one.
   */
  public void readOrWrite(Reader reader, Writer writer) throws CallFailedException {
    Access access = run.nextAccess(this);
    String key = access.key();
    if (access.isRead()) {
      call("read", key, null, () -> reader.read(key));
      return;
    }
    values++;
    String value = name + "-" + values;
    call(
        "write",
        key,
        value,
        () -> {
          writer.write(key, value);
          return value;
        });
  }

  /** Opens a connection. A failure is counted, but is no operation of the history. */
  <C> C open(Callable<C> opener) throws CallFailedException {
    try {
      return opener.call();
    } catch (Exception e) {
      Throwable cause = Failures.unwrap(e);
      run.recordFailedConnection(this, cause);
      throw failed("connect", cause);
    }
  }

  /** Returns the process to which the history ascribes the next operation. */
  int process() {
    return process;
  }

  /** Notes which start of its node the following operations use. */
  void beginRequest() {
    requested = run.servers.get(node).started();
  }

  /** Returns whether an answer may rest on writes that were made after a crash, and are undone. */
  private boolean hasCrashed(Optional<Node> target) {
    return run.settings.hasVirtualTime() && target.filter(Node::isStopped).isPresent();
  }

  void moveTo(String node) {
    this.node = node;
  }

  void closeConnection() throws Exception {
    close(connection);
    for (Object ofNode : List.copyOf(nodeConnections.values())) {
      close(ofNode);
    }
  }

  private static void close(@Nullable Object connection) throws Exception {
    if (connection instanceof AutoCloseable open) {
      open.close();
    }
  }

  void closeInBackground(AutoCloseable broken) {
    run.threads.execute(() -> closeBroken(broken));
  }

  private static void closeBroken(AutoCloseable connection) {
    try {
      connection.close();
    } catch (Exception e) {
      // The fault that broke the connection may also keep it from closing.
    }
  }

  private TimeoutException timeout() {
    return new TimeoutException(
        "no result within "
            + run.settings.timeout().toMillis()
            + " ms, which TestBed.timeout sets");
  }

  private CallFailedException unknown(String function, @Nullable Object key, Throwable cause) {
    write("info", function, key, "error", cause.getClass().getName());
    run.clients.noteUnknownOutcome();
    // The operation may still be in progress, and a process has only one at a time.
    process = run.clients.newProcess();
    return failed(function, cause);
  }

  private CallFailedException failed(String function, Throwable cause) {
    if (Failures.isMistake(cause, run.glue())) {
      run.abort("the operation " + function + " failed", cause);
    }
    if (nodeConnections.remove(node) instanceof AutoCloseable broken) {
      closeInBackground(broken);
    }
    run.clients.noteFailure(function, node, cause);
    return new CallFailedException(function, cause);
  }

  private synchronized long begin() {
    if (caller != null) {
      String problem = "the client " + name + " began an operation during another one";
      run.abort(problem);
      throw new IllegalStateException(problem);
    }
    caller = Thread.currentThread();
    isLate = false;
    return ++calls;
  }

  @SuppressWarnings("Interruption") // The lock confines the interrupt to the late operation.
  private synchronized void interrupt(long number) {
    if (caller != null && calls == number) {
      isLate = true;
      caller.interrupt();
    }
  }

  /** Ends an operation, clears its interrupt, and returns whether it ended in time. */
  private synchronized boolean end() {
    caller = null;
    var _ = Thread.interrupted();
    return !isLate;
  }

  private void write(
      String type, String function, @Nullable Object key, String field, @Nullable Object value) {
    Map<String, @Nullable Object> line = new LinkedHashMap<>();
    line.put("process", process);
    line.put("type", type);
    line.put("f", function);
    if (key != null) {
      line.put("key", key);
    }
    line.put(field, value);
    line.put("node", node);
    line.put("thread", name);
    run.record(this, line);
  }
}
