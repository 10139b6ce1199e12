package dev.lockstep.testbed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.recorder.TraceLog;
import dev.lockstep.scheduler.internal.run.Event;
import dev.lockstep.tlc.Verdict;
import java.io.FileWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.Writer;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a verdict on hosts rests on what has happened, and not on what was assumed. */
final class HostVerdictsTest {

  private static final String LOG = "/var/log/app.log";

  private enum Logging {
    BEFORE,
    AFTER,
    BUFFERED,
    NEVER,
    CALLS
  }

  @TempDir Path folder;

  /** Serves a durable counter. */
  private static void count(String node, Logging logging) throws IOException {
    TraceLog calls =
        logging == Logging.CALLS
            ? TraceLog.of("Count").continueRun().open(Path.of("calls"))
            : TraceLog.none();
    try (ServerSocket server = new ServerSocket(7000);
        RandomAccessFile file = new RandomAccessFile("count", "rw");
        Writer log = new FileWriter(LOG, UTF_8, true)) {
      for (int count = Math.max(0, file.read()) + 1; ; count++) {
        try (Socket socket = server.accept()) {
          socket.getInputStream().readAllBytes();
          var call = calls.begin("Inc", node, count);
          String line = "op=Inc v=" + count + "\n";
          log.write(logging == Logging.AFTER || logging == Logging.NEVER ? "" : line);
          if (logging != Logging.BUFFERED || count == 1) {
            log.flush();
          }
          // This sync is a place for a kill between the line and the write.
          file.getFD().sync();
          file.seek(0);
          file.write(count);
          log.write(logging == Logging.AFTER ? line : "");
          if (logging == Logging.AFTER) {
            log.flush();
          }
          call.end();
          socket.getOutputStream().write('=');
        }
      }
    }
  }

  private static void increment(Client client, String node) throws CallFailedException {
    client.call("inc", client.name(), null, () -> LineStore.send(node, "inc"));
  }

  private TestBed<Void> counters(Logging... nodes) throws IOException {
    return TestBed.ofHosts("test")
        .hosts("n", nodes.length, host -> describe(host, nodes[host.number() - 1]))
        .request(client -> increment(client, client.node()))
        .messages(spec())
        .requireRecovery(Duration.ofSeconds(5))
        .clients(3)
        .seed(1)
        .runs(1)
        .output(folder);
  }

  private static void describe(Host host, Logging logging) {
    String name = host.name();
    host.start(() -> count(name, logging));
    if (logging == Logging.CALLS) {
      host.traceFile("calls");
    } else {
      host.logFile(LOG).traceLines("op=");
    }
  }

  private Path spec() throws IOException {
    return Files.writeString(
        folder.resolve("Count.tla"),
        """
        ---- MODULE Count ----
        EXTENDS Naturals
        VARIABLE n
        Node == {"n1", "n2", "n3"}
        Inc(p, v) == v = n[p] + 1 /\\ n' = [n EXCEPT ![p] = v]
        Next == \\E p \\in Node : Inc(p, n[p] + 1)
        Spec == n = [p \\in Node |-> 0] /\\ [][Next]_n
        ====
        """);
  }

  private Path mapping() throws IOException {
    return Files.writeString(
        folder.resolve("mapping.json"),
        """
        {"lockstep-mapping": 1, "layout": {"name": "op", "args": {"p": "prefix", "v": "v"}}}\
        """);
  }

  @Test
  @Tag("ci")
  void kills_between_steps_and_their_lines_and_a_skipped_key_are_no_violations() throws Exception {
    TestBedResult result =
        counters(Logging.AFTER, Logging.BEFORE)
            .mapping(mapping())
            .finalRead(
                (client, key) -> {
                  if (!"c1".equals(key)) {
                    increment(client, client.node());
                  }
                })
            .schedule("stop-at-change n1 1\nstop-at-sync n2 1")
            .run();

    assertThat(result.toString())
        .contains("test: holds", "a crash has come between a step and its line", "on n1, n2\n");
  }

  @Test
  @Tag("ci")
  void a_library_without_points_is_named_if_only_a_process_uses_it() throws Exception {
    TestBedResult result =
        TestBed.ofHosts("test")
            .hosts("n", 1, host -> host.start(HostVerdictsTest::serveWithAssertJ))
            .request(client -> increment(client, client.node()))
            .requireRecovery(Duration.ofSeconds(5))
            .schedule("")
            .seed(1)
            .runs(1)
            .output(folder)
            .run();

    assertThat(result.toString()).contains("not preempted: the JDK, AssertJ");
  }

  private static void serveWithAssertJ() throws IOException {
    try (ServerSocket server = new ServerSocket(7000)) {
      while (true) {
        try (Socket socket = server.accept()) {
          assertThat(socket.getInputStream().readAllBytes()).isNotNull();
          socket.getOutputStream().write('=');
        }
      }
    }
  }

  @Test
  @Tag("ci")
  void missing_events_and_nodes_and_clients_that_took_no_part_are_named() throws Exception {
    TestBedResult result =
        counters(Logging.AFTER, Logging.BUFFERED, Logging.NEVER)
            .mapping(mapping())
            .request(HostVerdictsTest::avoidThirdNodeAndClient)
            .schedule("sleep 3000")
            .run();

    assertThat(result.toString())
        .contains(
            "test: inconclusive",
            "a buffer of n2 still held events",
            "n3 has logged no line that Host.traceLines selects",
            "n3 sent nothing to a client",
            "warning: no operation of c3 succeeded")
        .doesNotContain("problem: n1", "buffer of n1");
    assertThat(result.folder().resolve("timeline.txt")).content().contains("fail connect on n");
  }

  @Test
  @Tag("ci")
  void events_in_the_buffers_of_a_logger_and_of_a_trace_file_are_noticed() throws Exception {
    TestBedResult result =
        counters(Logging.AFTER)
            .hosts("own", 1, host -> host.start(() -> hold(true)).traceFile(LOG).withoutClients())
            .hosts("jdk", 1, host -> host.start(() -> hold(false)).traceFile(LOG).withoutClients())
            .mapping(mapping())
            .schedule("sleep 100")
            .run();

    assertThat(result.toString())
        .contains(
            "test: inconclusive", "a buffer of own1 still held", "a buffer of jdk1 still held")
        .doesNotContain("buffer of n1");
  }

  /** Logs one event, and keeps two more in the JDK's buffer or for a shutdown hook. */
  private static void hold(boolean hasHook) throws IOException, InterruptedException {
    try (PrintWriter log = new PrintWriter(LOG, UTF_8)) {
      log.append("op=Inc v=1\n").flush();
      String held = "op=Inc v=2\nop=Inc v=3\n";
      if (hasHook) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> log.append(held).flush()));
      } else {
        log.append(held);
      }
      new CountDownLatch(1).await();
    }
  }

  private static void avoidThirdNodeAndClient(Client client) throws CallFailedException {
    if (client.name().equals("c3")) {
      AutoCloseable _ = client.connection(() -> new FileWriter("missing/file", UTF_8));
    }
    increment(client, client.node().equals("n3") ? "n1" : client.node());
  }

  @Test
  @Tag("ci")
  void calls_of_two_recorders_are_joined_and_a_dead_node_does_not_serve() throws Exception {
    TestBedResult result =
        counters(Logging.CALLS, Logging.CALLS)
            .hosts("dead", 1, host -> host.main("no.Such"))
            .request(client -> increment(client, client.node().replace("dead", "n")))
            .schedule("stop-at-change n1 1\nsleep 2000")
            .shrinkTime(Duration.ZERO)
            .run();

    assertThat(result.toString())
        .contains("messages: holds", "recovery: violated; dead1 did not serve", "process is down");
  }

  @Test
  void a_crash_explains_steps_of_its_node_and_only_one_of_a_busy_process_for_certain()
      throws Exception {
    Settings settings = new Settings();
    settings.spec = Optional.of(spec());
    settings.mapping = Optional.of(mapping());
    try (Judge judge = new Judge(settings)) {
      // A counter without an end lets the search for the hidden steps stop at its bound.
      assertThat(verdict(judge, true, 9, 11)).isEqualTo(Verdict.INCONCLUSIVE);
    }
    Path spec = settings.spec.orElseThrow();
    Files.writeString(spec, Files.readString(spec).replace("== v =", "== v < 95 /\\ v ="));
    try (Judge judge = new Judge(settings)) {
      assertThat(verdict(judge, true, 4)).isEqualTo(Verdict.HOLDS);
      assertThat(verdict(judge, true, 2)).isEqualTo(Verdict.HOLDS);
      assertThat(verdict(judge, false, 4)).isEqualTo(Verdict.INCONCLUSIVE);
      assertThat(verdict(judge, false, 2)).isEqualTo(Verdict.INCONCLUSIVE);
      assertThat(verdict(judge, true, 5)).isEqualTo(Verdict.INCONCLUSIVE);
      assertThat(verdict(judge, true, 90)).isEqualTo(Verdict.INCONCLUSIVE);
      assertThat(verdict(judge, true, 9, 11)).isEqualTo(Verdict.VIOLATED);
      assertThat(verdict(judge, crash("n2", true, List.of()), 4)).isEqualTo(Verdict.VIOLATED);
      assertThat(verdict(judge, crash("n1", true, List.of(1, 2)), 1))
          .isEqualTo(Verdict.INCONCLUSIVE);
      assertThat(verdict(judge, true, 1)).isEqualTo(Verdict.VIOLATED);
      assertThat(verdict(judge, true, 4, 6)).isEqualTo(Verdict.VIOLATED);
    }
  }

  private static LogGaps.Crash crash(String node, boolean isBusy, List<Integer> lastEventLines) {
    return new LogGaps.Crash(node, 2, lastEventLines, isBusy, isBusy);
  }

  private Verdict verdict(Judge judge, boolean isBusy, Integer... later) throws Exception {
    return verdict(judge, crash("n1", isBusy, List.of(2)), later);
  }

  /** Judges a log in which n1 counts to two, a node crashes, and n1 logs the given counts. */
  private Verdict verdict(Judge judge, LogGaps.Crash crash, Integer... later) throws Exception {
    List<Integer> counts = new ArrayList<>(List.of(1, 2));
    Collections.addAll(counts, later);
    Files.write(
        folder.resolve(Run.MESSAGES), counts.stream().map(v -> "n1 | op=Inc v=" + v).toList());
    Map<Integer, String> authors = Map.of(1, "n1", 2, "n1", 3, "n1", 4, "n1");
    LogGaps gaps = new LogGaps(List.of(crash), List.of(), Map.of(), authors, Integer.MAX_VALUE);
    return judge.messages(folder, true, gaps).orElseThrow().verdict();
  }

  @Test
  void a_long_time_line_leaves_out_repeated_output_but_no_fault() throws IOException {
    List<Event> events = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      events.add(new Event(i, "n1", Event.Kind.OUTPUT, "x".repeat(10_000)));
      events.add(new Event(i, "n1", Event.Kind.FAULT, "the process is killed"));
    }

    Timeline.write(folder, events);

    List<String> lines = Files.readAllLines(folder.resolve(Timeline.TEXT));
    assertThat(Files.size(folder.resolve(Timeline.TEXT))).isLessThan(3_000_000);
    assertThat(lines.stream().filter(line -> line.endsWith("killed")).count()).isEqualTo(1_000);
    assertThat(lines.stream().filter(line -> line.endsWith("left out)")).count()).isEqualTo(1);
  }
}
