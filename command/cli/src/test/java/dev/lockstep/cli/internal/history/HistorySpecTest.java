package dev.lockstep.cli.internal.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistorySpecTest {

  private static final String EXAMPLES = "../../examples/histories/";

  private static final String POOL =
      """
      ---- MODULE Pool ----
      VARIABLES items, result
      Init == items \\in {{}, {9}} /\\ result = TRUE
      PutIn(op) == items' = items \\cup {op.value.item} /\\ result' = TRUE
      Drop(op) == \\E item \\in items : items' = items \\ {item} /\\ result' = TRUE
      List(op) == result' = [all |-> items] /\\ UNCHANGED items
      ====
      """;

  @TempDir private Path folder;

  private CommandRun check(String module, String log) throws IOException {
    return CompactHistory.check(
        folder, log, "--spec=" + Files.writeString(folder.resolve("Pool.tla"), module));
  }

  @Test
  void a_warning_names_the_invariants_that_are_not_checked() throws IOException {
    Files.writeString(folder.resolve("Pool.cfg"), "INVARIANT Empty\n");

    CommandRun run = check(POOL.replace("====", "Empty == items = {}\n===="), "drop -> true");

    assertThat(run.out()).contains("holds", "warning: a history is not checked against", ": Empty");
  }

  @Test
  void a_lease_may_expire_but_a_write_with_its_stale_revision_is_a_violation() {
    CommandRun run =
        CommandRun.of(
            "history",
            "--spec",
            EXAMPLES + "Lease.tla",
            EXAMPLES + "logs/lease.ndjson",
            EXAMPLES + "logs/lease-unfenced.ndjson");

    assertThat(run.out())
        .contains(
            "lease.ndjson: holds",
            "lease-unfenced.ndjson: violated",
            "(lines 8 and 10)",
            "revision = 2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          put-in {:item 1} -> true; list -> {:all [9 1]}; drop -> true; list -> {:all [1]} | 0 | holds
          put-in {:item 1} -> true; list -> {:all [1 1]} | 1 | items = {1, 9}
          list -> {:all [], :more 1} | 1 | violated
          drop -> true; clear | 2 | log.edn:3: module Pool has no action Clear(op)
          put-in 1 -> true | 2 | log.edn:1: the spec cannot evaluate put-in(1)
          list -> #app.Error{:all [9]} | 2 | log.edn:2: #app.Error {:all [9]} has a tag
          list -> {:all #app/lost [9]} | 2 | log.edn:2: #app/lost [9] has a tag
          list -> {1 2, 1.0 3} | 2 | log.edn:2: {1 2, 1 3} has two equal keys
          drop -> 4294967296 | 2 | log.edn:2: 4294967296 is not a 32-bit integer
          """)
  void each_operation_is_checked_against_the_action_of_the_same_name(
      String log, int exit, String text) throws IOException {
    CommandRun run = check(POOL, log);

    assertThat(run.out() + run.err()).contains(text);
    assertThat(run.exitCode()).isEqualTo(exit);
  }

  @ParameterizedTest
  @CsvSource({
    "result, answer, no variable result",
    "Init, Start, Init",
    "VARIABLES, CONSTANT Nil VARIABLES, Nil of module Pool",
    "List, Internal, Internal",
    "items' =, {} =, items"
  })
  void a_module_that_does_not_specify_an_object_is_rejected(
      String word, String replacement, String text) throws IOException {
    CommandRun run = check(POOL.replace(word, replacement), "drop -> true");
    run.assertBadInput().contains(text).doesNotContain("LockstepCalls");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          append 5 -> {:ok "ok"}; pick 1 -> 5 | 0 | holds
          append 5 -> {:ok "ok"}; pick 1 | 1 | was answered nil
          pick 1 -> 5 | 2 | Pool.tla, line 7
          """)
  void an_action_is_evaluated_only_for_its_own_calls_and_in_the_states_that_they_reach(
      String log, int exit, String text) throws IOException {
    Files.writeString(folder.resolve("Pool.cfg"), "CONSTANT Client = {ok}");
    String module =
        """
        ---- MODULE Pool ----
        EXTENDS Naturals, Sequences
        CONSTANT Client
        VARIABLES items, result
        Init == items = <<>> /\\ result = TRUE
        AppendOp(op) == items' = Append(items, op.value) /\\ result' = [ok |-> "ok"]
        Pick(op) == \\E i \\in 1..op.value : result' = items[i] /\\ UNCHANGED items
        ====
        """;

    CommandRun run = check(module, log);

    assertThat(run.out() + run.err()).contains(text).doesNotContain("LockstepNext");
    assertThat(run.exitCode()).isEqualTo(exit);
  }
}
