package dev.lockstep.testbed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.history.model.Model;
import dev.lockstep.tlc.Verdict;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
final class TestBedTest {

  @TempDir Path folder;

  private <S> TestBed<S> bed(Supplier<? extends Library<S>> library) {
    return TestBed.<S>of("test", library)
        .history(Model.REGISTER)
        .seed(1)
        .schedule("")
        .time(Duration.ZERO)
        .shrinkTime(Duration.ZERO)
        .output(folder);
  }

  private static void assertInconclusive(TestBed<?> bed, String reason) throws Exception {
    TestBedResult result = bed.run();
    assertThat(result.toString()).contains(reason).doesNotContain("holds");
    assertThat(result.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
  }

  @Test
  void a_correct_library_holds_and_leaves_no_thread_or_folder() throws Exception {
    List<Path> folders = new CopyOnWriteArrayList<>();
    List<Thread> threads = new CopyOnWriteArrayList<>();
    class Observed extends PrimaryCopy {
      @Override
      public Node start(Node node) throws Exception {
        folders.add(Files.writeString(node.folder().resolve("data"), "").getParent());
        return super.start(node);
      }

      @Override
      public void record(Message message) {
        threads.add(Thread.currentThread());
      }
    }

    bed(Observed::new).schedule("isolate n2\nstop n1\nsleep 50\nstart n1\npause n3").assertHolds();

    assertThat(folders).hasSize(4).noneMatch(Files::exists);
    assertThat(threads).isNotEmpty().noneMatch(Thread::isAlive);
  }

  @Test
  void a_module_without_a_configuration_gets_the_constants() throws Exception {
    class Greeter extends PrimaryCopy {
      @Override
      public void record(Message message) {
        message.step("Greet", message.from());
      }
    }
    String spec = "typed/Greetings.tla";

    bed(Greeter::new).messages(spec).constant("Server", List.of("n1", "n2", "n3")).assertHolds();
    assertThat(bed(Greeter::new).messages(spec).time(Duration.ofHours(1)).run().toString())
        .contains("inconclusive (3 runs", "constant Server");
  }

  @Test
  void a_failing_schedule_is_saved_and_fails_again() throws Exception {
    TestBedResult result = bed(PrimaryCopy::new).clients(0).schedule("stale-read 7").run();
    String saved = Files.readString(result.schedule());

    assertThat(result.verdict()).isEqualTo(Verdict.VIOLATED);
    assertThat(saved).contains("seed 1", "stale-read 7", "# one-way: n1 cannot reach n2");
    assertThatThrownBy(() -> bed(PrimaryCopy::new).clients(0).schedule(saved).assertHolds())
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("history: violated");
  }

  @Test
  void messages_are_checked_against_the_spec_except_those_of_a_stopped_node() throws Exception {
    class DoubleVoter extends PrimaryCopy {
      @Override
      public void record(Message message) {
        if (message.body().equals(new Read("stand"))) {
          message.raft().requestVote(1, 0, 0);
        } else {
          message.raft().vote(1, true);
        }
      }

      @Override
      public Map<String, Fault<Node>> faults() {
        return Map.of(
            "elect",
            faults -> {
              faults.server("n1").send("n3", new Read("stand"));
              faults.server("n2").send("n3", new Read("stand"));
              Node old = faults.server("n3");
              old.send("n1", new Read("vote"));
              faults.stop("n3");
              faults.start("n3");
              old.send("n2", new Read("vote"));
              faults.server("n3").send("n2", new Read("vote"));
            });
      }
    }

    TestBedResult result =
        bed(DoubleVoter::new).messages("raft-wire").clients(0).schedule("elect").run();

    assertThat(result.toString())
        .contains("messages: violated; line 6 of messages.ndjson")
        .containsSubsequence("depends on these events:", "line 4: Vote(");
    assertThat(Files.readAllLines(result.folder().resolve("messages.ndjson")).get(4))
        .contains("Restart");
    assertThat(result.folder().resolve("messages.html")).exists();
  }

  @Test
  void a_mapping_translates_logged_messages() throws Exception {
    Path mapping =
        Files.writeString(
            folder.resolve("mapping.json"),
            """
            {"lockstep-mapping": 1,
             "layout": {"name": "type", "node": "from"},
             "constants": {"Server": {"event": "start", "value": "peers"}},
             "actions": {
               "start": {"action": "Restart", "args": {"i": "from"}},
               "poll": {"action": "RequestPreVote", "args": {"i": "from", "j": "to", "term": "term"}}}}
            """);
    class Polling extends PrimaryCopy {
      @Override
      public void record(Message message) {
        if (!message.from().equals(message.to())) {
          message.log("poll", Map.of("term", 1));
        }
      }
    }

    bed(Polling::new).messages("raft-wire").mapping(mapping).assertHolds();
  }

  @Test
  void random_faults_begin_with_unreliable_links() throws Exception {
    TestBedResult result =
        TestBed.of("test", PrimaryCopy::new)
            .history(Model.REGISTER)
            .seed(1)
            .time(Duration.ZERO)
            .output(folder)
            .run();

    assertThat(result.toString()).contains("holds (1 run, random faults from seed 1");
    assertThat(result.schedule()).content().startsWith("seed 1\nunreliable-links");
  }

  @Test
  void the_report_names_the_enabled_patterns_that_were_never_played() throws Exception {
    TestBedResult result =
        TestBed.of("test", PrimaryCopy::new)
            .history(Model.REGISTER)
            .without("partition", "one-way", "lag", "delay", "pause", "kill-after-answer")
            .seed(1)
            .time(Duration.ZERO)
            .output(folder)
            .run();

    assertThat(result.toString())
        .contains("2 of the 2 enabled ones were never played: restart-nodes, stale-read\n");
  }

  @Test
  void only_a_violation_has_the_exit_code_1() {
    Supplier<PrimaryCopy> unlinked =
        () -> {
          throw new NoClassDefFoundError("acme/Server");
        };
    Supplier<PrimaryCopy> mistaken =
        () -> {
          throw new IllegalStateException("no licence");
        };

    assertExit(bed(PrimaryCopy::new).clients(0).schedule("stale-read"), 1, "test: violated");
    assertExit(bed(PrimaryCopy::new).history(folder.resolve("No.tla")), 2, "there is no file");
    assertExit(bed(PrimaryCopy::new).messages("raft-wir"), 2, "raft-wir");
    assertExit(bed(PrimaryCopy::new).nodes(0), 2, "at least one node");
    assertExit(bed(unlinked), 3, "NoClassDefFoundError: acme/Server");
    assertExit(bed(mistaken), 3, "no licence");
  }

  private static void assertExit(TestBed<?> bed, int code, String text) {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(printed, true, UTF_8);
    assertThat(bed.runAndPrint(out, out)).isEqualTo(code);
    assertThat(printed.toString(UTF_8)).contains(text);
  }

  @Test
  void a_spec_without_recorded_messages_is_inconclusive() throws Exception {
    TestBedResult result = bed(PrimaryCopy::new).messages("raft-wire").run();

    assertThat(result.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    assertThat(result.toString()).contains("none was recorded");
  }

  @Test
  void a_library_that_does_not_start_is_inconclusive() throws Exception {
    class Broken extends PrimaryCopy {
      @Override
      public Node start(Node node) throws IOException {
        throw new IOException("no licence");
      }
    }

    assertInconclusive(bed(Broken::new), "starting n1 failed: java.io.IOException: no licence");
  }

  @Test
  void a_library_that_hangs_is_inconclusive() throws Exception {
    class Hanging extends PrimaryCopy {
      @Override
      public Node start(Node node) throws InterruptedException {
        new CountDownLatch(1).await();
        return node;
      }
    }

    assertInconclusive(
        bed(Hanging::new).nodes(1).hangLimit(Duration.ofMillis(50)), "starting n1 did not end");
  }

  @Test
  void operations_that_time_out_have_an_unknown_outcome() throws Exception {
    class Silent extends PrimaryCopy {
      @Override
      public void request(Node node, Client client) throws Exception {
        client.call("read", "x", null, () -> new CompletableFuture<String>().get());
      }
    }

    assertInconclusive(
        bed(Silent::new).timeout(Duration.ofMillis(10)).hangLimit(Duration.ofMillis(500)),
        "no operation succeeded");
    assertThat(folder.resolve("test/run-1/history.ndjson"))
        .content()
        .contains("\"info\"")
        .doesNotContain("\"fail\"");
  }

  @Test
  void the_answer_to_the_interrupt_of_a_timeout_is_not_a_result() throws Exception {
    class Lenient extends PrimaryCopy {
      @Override
      public boolean isRejection(Exception failure) {
        return true;
      }

      @Override
      public Map<String, Fault<Node>> faults() {
        return Map.of("script", this::script);
      }

      private void script(Faults<Node> faults) throws Exception {
        Client client = faults.newClient("n1");
        assertThatThrownBy(() -> client.call("write", "x", 1, new CompletableFuture<>()::get))
            .hasStackTraceContaining("TestBed.timeout");
        client.call("read", "x", null, () -> 1);
        CompletableFuture<Integer> never = new CompletableFuture<>();
        assertThatThrownBy(() -> client.call("read", "x", null, () -> getOrZero(never)))
            .isInstanceOf(CallFailedException.class);
      }

      private int getOrZero(CompletableFuture<Integer> value) throws Exception {
        try {
          return value.get();
        } catch (InterruptedException e) {
          return 0;
        }
      }
    }

    bed(Lenient::new).clients(0).timeout(Duration.ofMillis(200)).schedule("script").assertHolds();
  }

  @Test
  void network_faults_that_no_traffic_meets_are_inconclusive() throws Exception {
    class Direct extends PrimaryCopy {
      @Override
      public void request(Node node, Client client) throws Exception {
        client.call("read", "x", null, () -> null);
      }
    }
    class Learning extends Direct {
      @Override
      public Node start(Node node) throws Exception {
        assertThat(node.address("n1").getAddress().isLoopbackAddress()).isTrue();
        return super.start(node);
      }
    }

    assertInconclusive(bed(Direct::new).schedule("isolate n1"), "no traffic passed");
    assertInconclusive(bed(Learning::new).schedule("isolate n1"), "no node reached another");
    bed(Direct::new).schedule("stop n1").assertHolds();
  }

  @Test
  void the_first_of_several_broken_runs_is_reported() throws Exception {
    AtomicInteger runs = new AtomicInteger();
    class Broken extends PrimaryCopy {
      @Override
      public Node start(Node node) throws IOException {
        throw new IOException("failure " + runs.incrementAndGet());
      }
    }

    assertInconclusive(bed(Broken::new).nodes(1).time(Duration.ofHours(1)), "failure 1");
  }

  @Test
  void a_mistake_in_the_glue_is_inconclusive() throws Exception {
    class Mistaken extends PrimaryCopy {
      @Override
      public void request(Node node, Client client) throws Exception {
        super.request(node, client);
        client.call("read", "x", null, () -> Integer.valueOf(client.name()));
      }
    }

    assertInconclusive(bed(Mistaken::new), "the operation read failed");
  }

  @Test
  void a_cut_stalls_a_tcp_stream_and_a_stop_closes_it() throws Exception {
    AtomicInteger received = new AtomicInteger();
    class Tcp implements Library<ServerSocket> {
      @Override
      public ServerSocket start(Node node) throws IOException {
        return new ServerSocket(node.port(), 1, InetAddress.getLoopbackAddress());
      }

      @Override
      public void stop(ServerSocket server) throws IOException {
        server.close();
      }

      @Override
      public void request(ServerSocket server, Client client) {}

      @Override
      public Map<String, Fault<ServerSocket>> faults() {
        return Map.of("script", this::script);
      }

      private void script(Faults<ServerSocket> faults) throws Exception {
        Client client = faults.newClient("n1");
        try (Socket out = new Socket()) {
          out.connect(client.address("n1"));
          try (Socket in = faults.server("n1").accept()) {
            faults.isolate(client.name());
            out.getOutputStream().write(new byte[] {4, 2});
            faults.sleep(Duration.ofMillis(50));
            assertThat(in.getInputStream().available()).isZero();
            faults.heal();
            received.set(10 * in.getInputStream().read() + in.getInputStream().read());
            faults.stop("n1");
            assertThat(out.getInputStream().read()).isEqualTo(-1);
          }
        }
        client.call("write", "x", 1, () -> 1);
        client.call("read", "x", null, () -> 1);
      }
    }

    bed(Tcp::new).nodes(1).clients(0).schedule("script").assertHolds();

    assertThat(received).hasValue(42);
  }

  @Test
  void wrong_options_are_rejected_before_a_run() {
    assertThatThrownBy(() -> bed(PrimaryCopy::new).without("kil").run())
        .hasMessageContaining("there is no fault 'kil'");
    assertThatThrownBy(() -> bed(PrimaryCopy::new).schedule("heal\r\nstop c1").run())
        .hasMessageContaining("schedule:2: stop takes one or more nodes");
    assertThatThrownBy(() -> TestBed.of("test", PrimaryCopy::new).run())
        .hasMessageContaining("nothing would be checked");
    assertThat(folder).isEmptyDirectory();
  }
}
