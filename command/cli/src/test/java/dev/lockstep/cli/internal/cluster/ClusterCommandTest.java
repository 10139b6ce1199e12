package dev.lockstep.cli.internal.cluster;

import static dev.lockstep.cli.internal.cluster.ShellNode.INIT;
import static dev.lockstep.cli.internal.cluster.ShellNode.SERVE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClusterCommandTest {

  @TempDir Path folder;

  @Test
  void a_correct_node_holds_and_judging_its_saved_run_gives_the_same_json() throws IOException {
    CommandRun run =
        ShellNode.run(
            folder,
            INIT + "printf '\\r\\n'" + SERVE,
            "--nodes=2",
            "--format=json",
            "--availability=total");
    JsonNode json = run.json();

    assertThat(run.exitCode()).as("%s", run).isZero();
    assertThat(json.at("/availability/verdict").asText()).isEqualTo("holds");
    assertThat(json.at("/statistics/latencies/0/count").asInt()).isPositive();
    assertThat(json.at("/warnings/0").asText()).contains("exercised little", "no fault");
    assertThat(judge("--format=json")).isEqualTo(run);
    edit("messages.jsonl", "\n", "\r\n");
    assertThat(judge("--format=json")).isEqualTo(run);
    edit("run.json", "(?s)\"defaultFaults\".*?],", "");
    assertThat(folder.resolve("run.json")).content().doesNotContain("nodeNames");
    assertThat(judge("--format=json")).as("a run of an earlier release").isEqualTo(run);
    assertThat(ShellNode.run(folder, INIT).err()).contains("never overwritten");

    assertThat(judge("--strict").out())
        .as("no faults were asked for")
        .doesNotContain("was no fault");
    edit("run.json", "\"withoutFaults\" : true,", "");
    CommandRun strict = judge("--strict");
    strict.assertInconclusive().contains("was no fault", "--strict is given");
    assertThat(folder.resolve("report.html"))
        .content()
        .contains("exercised little", "--strict is given");
  }

  @Test
  void a_wrong_reply_after_the_timeout_is_a_violation_even_if_the_node_dies() {
    // There is only one client, so the arrival of the second request shows that the first has timed
    // out.
    String script = INIT + "read -r line; read -r next; reply | sed 's/\"echo\":\"/&wrong/'";
    CommandRun run =
        ShellNode.run(folder, script, "--concurrency=1", "--timeout=0.01", "--time-limit=120");

    run.assertViolated().contains("history: violated", "n0 exited");
  }

  @Test
  @Tag("long")
  void an_election_before_all_nodes_are_ready_is_noticed() {
    String script =
        """
        for type in vote append; do
          printf '{"src":"%s","dest":"n0","body":{"type":"%s"}}\\n' "${LOCKSTEP_NODE_DIR##*/}" $type
        done
        """
            + INIT
            + "while read -r line; do case $line in *echo*) reply;; esac; done";
    ShellNode.run(folder, script, "--nodes=3", "--nemesis=delay", "--rate=20", "--time-limit=10");

    assertThat(folder.resolve("events.jsonl")).content().contains("all messages are held back");
  }

  @Test
  void runs_are_repeated_with_the_next_seed_until_one_does_not_hold() throws IOException {
    String script = INIT + "case $LOCKSTEP_NODE_DIR in */echo-2/*) exit;; esac" + SERVE;
    CommandRun run =
        ShellNode.run(folder, script, "--test-count=3", "--nodes=n1,n2", "--format=json");
    JsonNode json = run.json();

    assertThat(run.exitCode()).as("%s", run).isEqualTo(3);
    assertThat(json.path("seed").asInt()).isEqualTo(2);
    assertThat(json.path("nodes").asInt()).isEqualTo(2);
    assertThat(folder.toFile().list()).containsExactlyInAnyOrder("echo-1", "echo-2");
    assertThat(folder.resolve("echo-1/report.html")).exists();
  }

  @Test
  void a_run_in_which_nothing_succeeds_does_not_hold() {
    CommandRun run =
        ShellNode.run(
            folder,
            INIT
                + "while read -r line; do reply | sed 's/\"echo_ok\"/\"error\",\"code\":11/';"
                + " done");

    run.assertInconclusive().contains("history: inconclusive", " 0 ok");
    assertThat(judge("--availability=0.5").out()).contains("availability: violated");
  }

  @Test
  void a_node_can_use_a_service_before_it_answers_init() {
    String script =
        """
        read -r init
        echo '{"src":"n0","dest":"lin-kv","body":{"type":"read","key":1,"msg_id":7}}'
        read -r answer; echo "$answer" >&2
        """;
    CommandRun run =
        ShellNode.run(
            folder, script + INIT.replace("read -r line", "line=$init") + SERVE, "--log-stderr");

    assertThat(run.err()).contains("\"code\":20", "\"in_reply_to\":7");
    assertThat(run.exitCode()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          messages.jsonl ; .*\\n\\z ; '' ; 3 ; truncated or changed
          messages.jsonl ; .{9}\\n\\z ; '' ; 3 ; truncated or changed
          messages.jsonl ; echo_ok ; wrong ; 3 ; truncated or changed
          events.jsonl ; .*\\n\\z ; '' ; 3 ; truncated or changed
          run.json ; (?s)"end".* ; "end":null} ; 3 ; not saved to its end
          run.json ; (?s)"end".* ; '' ; 2 ; damaged
          run.json ; "n0" ] ; "../n0" ] ; 2 ; damaged
          run.json ; "version" : 1 ; "version":2 ; 2 ; not a run of version 1
          """)
  @Tag("ci")
  void a_damaged_run_neither_holds_nor_is_violated(
      String file, String pattern, String replacement, int code, String text) throws IOException {
    assertThat(ShellNode.run(folder, INIT + SERVE).exitCode()).isZero();
    edit(file, pattern, replacement);
    CommandRun run = judge();

    assertThat(run.out() + run.err()).contains(text);
    assertThat(run.exitCode()).isEqualTo(code);
  }

  @ParameterizedTest
  @CsvSource({
    "Count Count, holds: Twice.tla allows all 2 events",
    "Count Count Count, violated: Twice.tla does not allow the message at line",
    "Count Other, inconclusive",
    "Jump, violated",
    "'', inconclusive"
  })
  @Tag("ci")
  void messages_are_checked_against_a_spec_of_the_user(
      String types, String verdict, @TempDir Path files) throws IOException {
    Path spec =
        Files.writeString(
            files.resolve("Twice.tla"),
            """
            ---- MODULE Twice ----
            EXTENDS Naturals
            VARIABLE n
            Init == n = 0
            Count == n < 2 /\\ n' = n + 1
            Jump == n' = 7
            Next == Count \\/ Jump
            Small == n <= 2
            ====
            """);
    Files.writeString(files.resolve("Twice.cfg"), "INIT Init NEXT Next INVARIANT Small");
    Path mapping =
        Files.writeString(
            files.resolve("mapping.json"),
            """
            {"lockstep-mapping": 1, "layout": {"name": "body.type"},
             "actions": {"init": null, "init_ok": null, "echo": null, "echo_ok": null}}
            """);
    String sends =
        "for t in "
            + types
            + "; do echo '{\"src\":\"n0\",\"dest\":\"c0\",\"body\":{\"type\":\"'$t'\"}}'; done";
    CommandRun run =
        ShellNode.run(folder, INIT + sends + SERVE, "--spec=" + spec, "--mapping=" + mapping);

    assertThat(run.out()).as(run.err()).contains("history: holds", "messages: " + verdict);
    assertThat(judge("--spec=" + spec).out()).as("keeps the mapping").isEqualTo(run.out());
    if (types.equals("Jump")) {
      assertThat(judge("--no-invariants").out())
          .contains("messages: holds")
          .containsPattern("warning: messages: .*Small")
          .containsOnlyOnce("Small")
          .contains("left out as not modelled")
          .doesNotContainPattern("warning: messages: .*(not modelled|not used for)");
      assertThat(
              judge("--no-invariants", "--format=json").json().at("/messages/details").toString())
          .containsPattern("warning: .*Small");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "--nodes=0 sh, --nodes must be from 1 to 100",
    "--nodes=five sh, not a number of nodes",
    "--test-count=0 sh, --runs must be",
    "--rate=NaN sh, --rate must be",
    "--concurrency=many sh, such as 10 or 2n",
    "--nemesis=fire sh, there is no fault",
    "--workload=bank sh, there is no workload",
    "--availability=2 sh, from 0 to 1",
    "--conforms=raft-wir sh, raft-wire",
    "--conforms=raft-wire --mapping=missing.json sh, missing.json",
    "--conforms=lamport-clock sh, needs a --mapping",
    "--mapping=m.json sh, require --conforms",
    "--bin=./missing, no executable program",
    "--judge=., cannot be used with --judge",
    "--seed=1, the command that starts a node is missing"
  })
  void bad_input_is_rejected_before_anything_is_written(String words, String message) {
    CommandRun run = CommandRun.of(List.of("cluster", "--out=" + folder), words.split(" "));

    run.assertBadInput().contains(message);
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  @Tag("long")
  void a_raft_cluster_holds_under_the_default_faults_which_cause_elections_and_kills()
      throws IOException {
    CommandRun run =
        CommandRun.of(
            "cluster",
            "--out=" + folder,
            "--seed=1",
            "--conforms=raft-wire",
            "--format=json",
            "--",
            "python3",
            "../../examples/cluster-raft/node.py");
    JsonNode statistics = run.json().path("statistics");

    assertThat(run.exitCode()).as("%s", run).isZero();
    assertThat(statistics.path("takeovers").asInt()).isGreaterThan(5);
    assertThat(statistics.path("faults").fieldNames())
        .toIterable()
        .containsExactly("delay", "kill", "lag", "loss", "one-way", "partition", "pause");
  }

  private CommandRun judge(String... options) {
    return CommandRun.of(List.of("cluster", "--judge=" + folder), options);
  }

  private void edit(String name, String pattern, String replacement) throws IOException {
    Path file = folder.resolve(name);
    Files.writeString(file, Files.readString(file).replaceAll(pattern, replacement));
  }
}
