package dev.lockstep.testbed;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.history.model.Model;
import dev.lockstep.tlc.Verdict;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.invoke.MethodHandles;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the test bed on simulated hosts, through its public API. */
final class HostsTest {

  private static final Duration NO_LIMIT = Duration.ofDays(1);
  private static final AtomicInteger WORK = new AtomicInteger();

  @TempDir Path folder;

  private TestBed<Void> bed(int nodes, Host.Setup setup) {
    return TestBed.ofHosts("test")
        .hosts("n", nodes, setup)
        .request(LineStore::request)
        .clients(2)
        .seed(1)
        .runs(1)
        .shrinkTime(Duration.ZERO)
        .output(folder);
  }

  /** Returns a spec in which a count rises by one, or by more if steps are not logged. */
  private Path spec() throws IOException {
    return Files.writeString(
        folder.resolve("Count.tla"),
        """
        ---- MODULE Count ----
        EXTENDS Naturals
        VARIABLE count
        Stored(n) == n > count /\\ count' = n
        Spec == count = 0 /\\ [][\\E n \\in 1..2000 : Stored(n)]_count
        ====
        """);
  }

  private Path mapping() throws IOException {
    return Files.writeString(
        folder.resolve("mapping.json"),
        """
        {"lockstep-mapping": 1, "layout": {"name": "op", "args": {"n": "n"}}}\
        """);
  }

  @Test
  @Tag("ci")
  void a_missing_sync_is_found_by_both_checks_and_is_replayed_and_shrunk() throws Exception {
    TestBedResult result =
        bed(1, host -> host.main(LineStore.class, "no-sync", "record").traceFile("trace.ndjson"))
            .history(Model.REGISTER)
            .messages(spec())
            .schedule("disconnect c1\nsleep 1000\npower-off n1")
            .shrinkTime(NO_LIMIT)
            .run();

    assertThat(result.toString())
        .contains(
            "history: violated",
            "messages: violated",
            "disk: the model is ext4",
            "gave the same logs in a new JVM",
            "-Dlockstep.testbed.schedule=" + result.schedule());
    assertThat(result.schedule()).content().contains("power-off n1").doesNotContain("disconnect");
    assertThat(result.folder().resolve("timeline.txt"))
        .content()
        .containsSubsequence("n1   log     INFO op=Stored", "fault   power-off n1", "n1   lost ")
        .contains("c1   call    invoke write k", "n1   spec ");
    assertThat(result.symptoms()).containsOnlyKeys("history:read", "messages:not-enabled:Stored");
    assertThat(result.folder().resolve("timeline.html"))
        .content()
        .containsPattern(
            "(?s)hidden>spec \\(line \\d+ of messages.ndjson\\)\ncall \\(line \\d+\\)\n");
  }

  @Test
  @Tag("ci")
  void a_correct_server_holds_under_random_faults_in_one_shard() throws Exception {
    TestBed<Void> bed =
        bed(1, host -> host.main(LineStore.class).traceLines("op=Stored"))
            .hosts(
                "spare", 2, host -> host.start(HostsTest::serve).file("a/b", "c").withoutClients())
            .history(Model.REGISTER)
            .messages(spec())
            .mapping(mapping())
            .requireRecovery(Duration.ofSeconds(5))
            .faultTime(Duration.ofSeconds(10));

    TestBedResult result = runWith(bed, Map.of("runs", "8", "shard", "2/2"));

    assertThat(result.toString())
        .contains("test: holds (4 runs", "recovery: holds", "messages: holds", " keys on n1\n")
        .contains("shown run: seed 8; ")
        .doesNotContain("exits");
    assertThat(Files.readAllLines(folder.resolve("test-shard-2/runs.csv")))
        .extracting(row -> row.substring(0, row.indexOf(',')))
        .containsExactly("seed", "2", "4", "6", "8");
  }

  private static void serve() throws IOException {
    LineStore.main(new String[] {Files.readString(Path.of("a/b"))});
  }

  @Test
  @Tag("ci")
  void a_node_that_cannot_restart_violates_the_demand_for_recovery() throws Exception {
    TestBedResult result =
        bed(2, host -> host.main(LineStore.class, "lock"))
            .requireRecovery(Duration.ofSeconds(5))
            .schedule("stop-at-change n2 2")
            .run();

    assertThat(result.toString())
        .contains("recovery: violated; n2 did not serve within 5000 ms", "has the <b>lock</b>")
        .containsPattern("exits: [56], the last on n2");
    assertThat(result.verdict()).isEqualTo(Verdict.VIOLATED);
    assertThat(result.folder().resolve("timeline.html"))
        .content()
        .contains("&lt;b>lock")
        .doesNotContain("<b>");
  }

  @Test
  @Tag("ci")
  void final_reads_notice_a_write_of_unknown_outcome_that_only_one_node_has() throws Exception {
    TestBedResult result =
        bed(2, host -> host.main(LineStore.class))
            .clients(1)
            .request(HostsTest::writeOnlyToSecondNode)
            .finalRead(
                (client, key) ->
                    client.call("read", key, null, () -> LineStore.send(client.node(), "" + key)))
            .history(Model.REGISTER)
            .schedule("sleep 100")
            .run();

    assertThat(result.toString()).contains("history: violated", "final reads: 2 keys on n1, n2");
  }

  private static boolean hasWritten;

  private static void writeOnlyToSecondNode(Client client) throws CallFailedException {
    client.call("read", "x", null, () -> LineStore.send(client.node(), "x"));
    if (!hasWritten) {
      hasWritten = true;
      client.call(
          "write",
          "y",
          "1",
          () -> {
            LineStore.send("n2", "y=1");
            throw new IOException("the reply is lost");
          });
    }
  }

  @Test
  @Tag("ci")
  void a_system_that_never_works_is_inconclusive_and_shows_why() throws Exception {
    TestBedResult result =
        bed(1, host -> host.main("no.Such")).requireRecovery(Duration.ofSeconds(5)).run();

    assertThat(result.toString())
        .contains(
            "no operation succeeded before the first fault", "ClassNotFoundException: no.Such")
        .containsPattern("the first stack trace of n1: .*no.Such\\n +at ");
    assertThat(result.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
  }

  @Test
  @Tag("ci")
  void a_node_whose_log_is_missing_makes_the_run_inconclusive() throws Exception {
    TestBedResult result =
        bed(2, host -> host.main(LineStore.class, "record").traceFile(traceName(host)))
            .requireRecovery(Duration.ofSeconds(5))
            // A pattern must not wait for the node that is down.
            .schedule("isolate n1 n2\nsleep 3000\nstop n1\nrandom-partition")
            .run();

    assertThat(result.folder().resolve("timeline.txt"))
        .content()
        .containsSubsequence("isolate n1 n2", "SocketTimeoutException", "stop n1");
    assertThat(result.toString()).contains("n2 has written nothing to the file of Host.traceFile");
    assertThat(result.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
  }

  @Test
  @Tag("long")
  void a_node_without_steps_and_a_long_outage_of_the_only_server_hold() throws Exception {
    for (boolean hasRecorder : new boolean[] {true, false}) {
      TestBed<Void> bed =
          bed(
                  2,
                  host -> {
                    host.main(LineStore.class, hasRecorder ? "record" : "");
                    var _ =
                        hasRecorder
                            ? host.traceFile("trace.ndjson")
                            : host.traceLines("op=").mayBeSilent();
                    var _ = host.number() == 2 ? host.withoutClients() : host;
                  })
              .history(Model.REGISTER)
              .messages(spec())
              .schedule("stop n1\nsleep 120000");

      TestBedResult result = (hasRecorder ? bed : bed.mapping(mapping())).run();

      assertThat(result.toString())
          .contains("test: holds", "messages: holds")
          .containsPattern("warning: n2 has (written nothing|logged no line) .* in any run");
    }
  }

  @Test
  @Tag("long")
  void a_logger_that_is_missing_on_one_host_of_a_role_is_inconclusive() throws Exception {
    TestBedResult result =
        bed(2, host -> host.main(LineStore.class).traceLines(host.number() == 1 ? "op=" : "po="))
            .messages(spec())
            .mapping(mapping())
            .schedule("sleep 2000")
            .run();

    assertThat(result.toString()).contains("problem: n2 has logged no line", "Host.mayBeSilent");
    assertThat(result.reasonCode()).contains("incomplete-log");
  }

  @Test
  @Tag("long")
  void a_role_that_never_logs_is_inconclusive() throws Exception {
    TestBedResult result =
        bed(1, host -> host.main(LineStore.class).traceLines("op="))
            .hosts("m", 2, host -> host.main(LineStore.class).traceLines("po=").withoutClients())
            .messages(spec())
            .mapping(mapping())
            .schedule("sleep 2000")
            .runs(2)
            .run();

    assertThat(result.toString()).contains("problem: m1 has logged no line");
    assertThat(result.reasonCode()).contains("incomplete-log");
  }

  private static String traceName(Host host) {
    return host.number() == 1 ? "trace.ndjson" : "misspelt.ndjson";
  }

  @Test
  @Tag("ci")
  void a_violation_that_a_new_jvm_does_not_repeat_is_inconclusive() throws Exception {
    String replay = folder.resolve("test/run-1/replay").toString();

    TestBedResult result =
        bed(1, host -> host.main(LineStore.class, Files.exists(Path.of(replay)) ? "" : "lock"))
            .requireRecovery(Duration.ofSeconds(2))
            .schedule("stop n1")
            .run();

    assertThat(result.toString()).contains("the logs show a violation, but the replay differs");
    assertThat(result.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
  }

  @Test
  @Tag("long")
  void a_search_goes_on_with_fresh_classes_if_a_run_differs_with_them() throws Exception {
    for (boolean isViolation : List.of(true, false)) {
      TestBed<Void> bed = bed(1, host -> host.start(HostsTest::serveOncePerLoader));
      TestBedResult result =
          (isViolation ? bed.requireRecovery(Duration.ofSeconds(2)) : bed)
              .history(Model.REGISTER)
              .schedule("sleep 200\nstop n1\nstart n1\nsleep 200")
              .runs(2)
              .run();

      assertThat(result.toString())
          .contains("test: holds (2 runs", "ran differently with reused classes")
          .doesNotContain("LinkageError");
    }
  }

  @Test
  @Tag("long")
  void a_search_notices_the_effect_of_reused_classes_although_each_run_holds() throws Exception {
    TestBedResult result =
        bed(1, host -> host.start(HostsTest::syncOnlyInUsedLoader))
            .history(Model.REGISTER)
            .faultTime(Duration.ofSeconds(3))
            .without("power")
            .runs(2)
            .run();

    assertThat(result.toString())
        .contains("test: holds (2 runs", "seed 1 ran differently with reused classes");
  }

  private static void syncOnlyInUsedLoader() throws Exception {
    try {
      serveOncePerLoader("no-sync");
    } catch (LinkageError e) {
      LineStore.main(new String[0]);
    }
  }

  @Test
  @Tag("long")
  void a_node_that_retries_without_a_pause_is_slowed_down_and_named() throws Exception {
    TestBed<Void> bed =
        bed(1, host -> host.start(HostsTest::retryUntilWritable))
            .history(Model.REGISTER)
            .requireRecovery(Duration.ofSeconds(5));

    TestBedResult healed = bed.schedule("stop n1\nfill-disk n1\nstart n1\nsleep 3000").run();

    assertThat(healed.toString()).contains("test: holds", "slowdowns: ", "its thread main");

    TestBedResult stuck =
        bed.hosts("m", 1, host -> host.start(HostsTest::spinAfterRestart))
            .schedule("stop m1\nstart m1")
            .run();

    assertThat(stuck.reasonCode()).contains("no-recovery");
    assertThat(stuck.toString())
        .contains("on m1, the process works without a pause", "HostsTest.spinAfterRestart");
  }

  private static void retryUntilWritable() throws IOException {
    for (boolean isWritten = false; !isWritten; ) {
      try {
        Files.writeString(Path.of("probe"), "x".repeat(5000), CREATE, APPEND);
        isWritten = true;
      } catch (IOException e) {
        work();
      }
    }
    LineStore.main(new String[0]);
  }

  private static void spinAfterRestart() throws IOException {
    while (!Path.of("lock").toFile().createNewFile()) {
      work();
    }
    LineStore.main(new String[0]);
  }

  private static void work() {
    while (WORK.incrementAndGet() % 1000 != 0) {}
  }

  /** Defines a class, which fails in a loader that has it already. */
  private static void serveOncePerLoader(String... flags) throws Exception {
    MethodHandles.lookup()
        .defineClass(ClassFile.of().build(ClassDesc.of("dev.lockstep.testbed.Generated"), _ -> {}));
    LineStore.main(flags);
  }

  @Test
  @Tag("ci")
  void a_log_file_names_the_leader_and_a_rejected_call_gets_a_new_connection() throws Exception {
    TestBedResult result =
        bed(
                2,
                host ->
                    host.property("role", host.number() == 2 ? "leading" : "following")
                        .environment("LOG", host.path("server.log"))
                        .logFile("server.log")
                        .leaderLine("leading")
                        .start(HostsTest::logRoleAndServe))
            .request(HostsTest::readThroughConnection)
            .rejection(ConnectException.class)
            .history(Model.REGISTER)
            .clients(8)
            .schedule("sleep 500\nstop leader\nsleep 3000\nheal\nsleep 9000")
            .run();

    assertThat(result.folder().resolve("timeline.txt"))
        .content()
        .containsSubsequence("n2   log     leading", "n2   fault   the process is killed")
        .containsSubsequence("fail read x on n2", "log     closed n2", "log     opened n2")
        .doesNotContainPattern("(?s)is killed.*closed n1");
  }

  private static void logRoleAndServe() throws IOException {
    Files.writeString(Path.of(System.getenv("LOG")), System.getProperty("role") + "\r\n");
    LineStore.main(new String[0]);
  }

  @SuppressWarnings("SystemOut") // The time line shows a client's output.
  private static void readThroughConnection(Client client) throws CallFailedException {
    String node = client.node();
    AutoCloseable _ =
        client.nodeConnection(
            () -> {
              System.out.println("opened " + node);
              return () -> System.out.println("closed " + node);
            });
    client.call("read", "x", null, () -> LineStore.send(node, "x"));
  }

  @Test
  void wrong_options_are_named_before_a_child_starts() {
    Object notSerializable = new Object();

    assertRefused(stores().hosts("c", 1, host -> {}), "a role is a name in small letters");
    assertRefused(stores().hosts("n", 1, host -> {}), "the role n is there twice");
    assertRefused(stores().nodes(2), "the method hosts sets the nodes");
    assertRefused(stores().without("lag"), "there is no fault 'lag'");
    assertRefused(stores().diskModel("tape"), "tape");
    assertRefused(stores().schedule("disk tape"), "There is no disk model tape");
    assertRefused(stores().with("kill"), "the method with takes one of");
    assertRefused(stores().schedule("set-clock c1 5"), "set-clock takes a node");
    assertRefused(
        stores().schedule("power-off c1"), "schedule:1: power-off takes one or more nodes");
    assertRefused(stores().schedule("await-change n1 0"), "a positive number");
    assertRefused(stores().request(client -> notSerializable.notify()), "not serializable");
    assertRefused(TestBed.ofHosts("test").history(Model.REGISTER), "hosts and request");
    assertRefused(
        TestBed.of("test", () -> new VirtualTimeTest.FileRegister(true)).diskModel("ext4"),
        "the method diskModel needs TestBed.ofHosts");
  }

  private TestBed<Void> stores() {
    return bed(1, host -> host.main(LineStore.class)).history(Model.REGISTER);
  }

  private static void assertRefused(TestBed<?> bed, String message) {
    assertThatThrownBy(bed::run)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }

  static TestBedResult runWith(TestBed<?> bed, Map<String, String> properties) throws Exception {
    properties.forEach((key, value) -> System.setProperty(TestBed.PROPERTY + key, value));
    try {
      return bed.run();
    } finally {
      properties.keySet().forEach(key -> System.clearProperty(TestBed.PROPERTY + key));
    }
  }
}
