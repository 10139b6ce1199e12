package dev.lockstep.site.internal.explore;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.common.internal.ChildProcess;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.Tlc;
import dev.lockstep.tlc.internal.spec.TemporaryDirectory;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A child process that evaluates a spec for the server. The evaluation of a formula cannot be
 * interrupted, and may use any amount of memory. If it exceeds a limit, this class ends the process
 * and starts another for the next request. This class is thread-safe.
 *
 * @see EngineWorker
 */
public final class EngineProcess implements AutoCloseable {

  /** The exit code of a JVM with {@code -XX:+ExitOnOutOfMemoryError} that is out of memory. */
  private static final int OUT_OF_MEMORY = 3;

  private static final int MAX_HEAP_MEGABYTES = 1024;
  private static final Duration MIN_LOAD_TIMEOUT = Duration.ofMinutes(2);

  /**
   * The options that the process takes over from this JVM, to which the launcher has passed them
   * from its argument files. The archive of classes shortens the start of the process too.
   */
  private static final String INHERITED_OPTIONS =
      "-Xss.*|--sun-misc-unsafe-memory-access=.*|-XX:[+-]?(IgnoreUnrecognizedVMOptions|UsePerfData"
          + "|Use(Serial|Parallel)GC|TieredStopAtLevel=.*|SharedArchiveFile=.*|VerifySharedSpaces)";

  private record Worker(ChildProcess child, BufferedReader output) {}

  private final Exploration exploration;
  private final Duration timeout;

  /** Holds the temporary files of the process, which cannot delete them if it is killed. */
  private final TemporaryDirectory temporary = TemporaryDirectory.create("lockstep-explore-");

  private volatile @Nullable Worker process;
  private volatile boolean isClosed;
  private volatile String about = "";

  private EngineProcess(Exploration exploration, Duration timeout) {
    this.exploration = exploration;
    this.timeout = timeout;
  }

  /**
   * Starts the process, and waits until it has loaded the spec and computed its initial states.
   *
   * @param timeout the time that the process gets for one position
   * @throws SpecException if the spec cannot be loaded
   */
  public static EngineProcess start(Exploration exploration, Duration timeout)
      throws SpecException, InterruptedException {
    EngineProcess engine = new EngineProcess(exploration, timeout);
    try {
      engine.running();
      return engine;
    } catch (SpecException | InterruptedException | RuntimeException e) {
      engine.close();
      throw e;
    }
  }

  /** Returns the JSON that describes the spec. */
  String about() {
    return about;
  }

  /**
   * Returns the JSON of the position at the end of a path. If the state is known, but its steps or
   * properties cannot be computed, the position has no steps and gives the reason as {@code
   * problem}.
   *
   * @throws SpecException if the path does not lead to a state
   */
  synchronized String position(String path) throws SpecException, InterruptedException {
    try {
      return ask(running(), EngineWorker.POSITION + path, timeout, "the steps of this state")
          .toString();
    } catch (SpecException problem) {
      JsonNode state = ask(running(), EngineWorker.STATE + path, timeout, "this state");
      return ((ObjectNode) state).put("problem", describe(problem)).toString();
    }
  }

  /** Returns an error as a sentence for the page. */
  static String describe(SpecException error) {
    String message = String.valueOf(error.getMessage());
    return error.line() > 0
        ? "%s, line %d: %s".formatted(new File(error.file()).getName(), error.line(), message)
        : message.isEmpty()
            ? message
            : Character.toUpperCase(message.charAt(0)) + message.substring(1);
  }

  private Worker running() throws SpecException, InterruptedException {
    Worker known = process;
    if (known != null && known.child().isAlive()) {
      return known;
    }
    Worker started = launch();
    try {
      Duration limit = timeout.compareTo(MIN_LOAD_TIMEOUT) > 0 ? timeout : MIN_LOAD_TIMEOUT;
      JsonNode answer = ask(started, exploration.toJson(), limit, "the initial states");
      about = ((ObjectNode) answer).put("startText", exploration.steps()).toString();
      return started;
    } catch (SpecException e) {
      started.child().close();
      throw e;
    }
  }

  private Worker launch() throws SpecException {
    List<String> command = new ArrayList<>();
    command.addAll(
        List.of(
            "-Xmx" + MAX_HEAP_MEGABYTES + "m",
            "-XX:+ExitOnOutOfMemoryError",
            "-Djava.io.tmpdir=" + temporary.path()));
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> option.matches(INHERITED_OPTIONS))
        .forEach(command::add);
    System.getProperties().stringPropertyNames().stream()
        .filter(name -> name.startsWith("lockstep.") || name.equals("TLA-Library"))
        .forEach(name -> command.add("-D" + name + "=" + System.getProperty(name)));
    command.addAll(
        List.of("-cp", System.getProperty("java.class.path"), EngineWorker.class.getName()));
    ProcessBuilder builder =
        ChildProcess.java(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().remove(Tlc.VARIABLE);
    List<Path> jars = Tlc.current().jars();
    if (!jars.isEmpty()) {
      builder
          .environment()
          .put(
              Tlc.VARIABLE,
              jars.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
    }
    synchronized (temporary) {
      if (isClosed) {
        throw failure("the server is stopping");
      }
      try {
        ChildProcess child = ChildProcess.start(builder);
        Worker started =
            new Worker(child, new BufferedReader(new InputStreamReader(child.output(), UTF_8)));
        process = started;
        return started;
      } catch (IOException e) {
        throw failure("cannot start a Java process for the spec: " + e.getMessage());
      }
    }
  }

  /**
   * Sends a request and returns the answer.
   *
   * @param subject the thing that the request computes, for messages
   */
  private static JsonNode ask(Worker worker, String request, Duration limit, String subject)
      throws SpecException, InterruptedException {
    Future<String> exchange = ChildProcess.inBackground(() -> exchange(worker, request));
    try {
      return EngineWorker.parseAnswer(exchange.get(limit.toMillis(), TimeUnit.MILLISECONDS));
    } catch (TimeoutException e) {
      worker.child().close();
      throw failure(
          "computing %s took more than %d s, and was stopped; use smaller constants, or allow more time with --step-timeout"
              .formatted(subject, limit.toSeconds()));
    } catch (ExecutionException | IOException e) {
      worker.child().awaitExit(Duration.ofSeconds(1));
      worker.child().close();
      throw failure(
          worker.child().exitCode() == OUT_OF_MEMORY
              ? "computing %s needs more than %d MB of memory; use smaller constants"
                  .formatted(subject, MAX_HEAP_MEGABYTES)
              : "the process that computed %s ended with exit code %d; the terminal may say why"
                  .formatted(subject, worker.child().exitCode()));
    }
  }

  private static String exchange(Worker worker, String request) throws IOException {
    OutputStream input = worker.child().input();
    input.write((request + "\n").getBytes(UTF_8));
    input.flush();
    // The JVM prints its own warnings to the same stream.
    BufferedReader output = worker.output();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      if (line.startsWith(EngineWorker.ANSWER)) {
        return line.substring(EngineWorker.ANSWER.length());
      }
    }
    throw new IOException("the process has ended");
  }

  private static SpecException failure(String message) {
    return new SpecException("", 0, 0, message, null);
  }

  /** Ends the process, even if it is evaluating. */
  @Override
  public void close() {
    synchronized (temporary) {
      isClosed = true;
      Worker known = process;
      if (known != null) {
        known.child().close();
      }
      temporary.close();
    }
  }
}
