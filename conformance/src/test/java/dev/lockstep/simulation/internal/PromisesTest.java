package dev.lockstep.simulation.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.lockstep.history.Keys;
import dev.lockstep.history.internal.input.History;
import dev.lockstep.history.internal.input.HistoryException;
import dev.lockstep.history.internal.log.LogReader;
import dev.lockstep.history.model.Model;
import dev.lockstep.history.session.Guarantee;
import dev.lockstep.history.session.VersionOrder;
import dev.lockstep.testing.Level;
import dev.lockstep.testing.ProtocolTest;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Tests that the clients of the correct code get the consistency that they are promised, and checks
 * the table in the README of chapter 9.
 */
@Execution(ExecutionMode.CONCURRENT)
class PromisesTest {

  private static final long SEED = 1;
  private static final int RUNS = 100;
  private static final int NODES = 3;

  private static final Path PAGE = Path.of("../specs/consistency/README.md");

  private static final Pattern ROW =
      Pattern.compile(
          "(?m)^\\|.*\\| `([a-z-]+)(?: --(variant|mutant) ([a-z-]+))?` \\| (.*) \\| (.*) \\|$");

  private static final Clients<?> LINEARIZABLE =
      Clients.linearizable(Model.REGISTER, (before, step) -> List.of());

  private static final Clients<?> SESSIONS =
      Clients.inSessions(
          EnumSet.allOf(Guarantee.class), VersionOrder.ANY, (before, step) -> List.of());

  @ProtocolTest(sampleFrom = Level.CI, from = Level.LONG)
  void no_history_of_the_right_code_breaks_a_promise(String protocol) throws Exception {
    List<Subject<?>> subjects = new ArrayList<>(Subjects.variants(protocol, NODES).values());
    subjects.add(Subjects.of(protocol, NODES).orElseThrow());
    for (Subject<?> subject : subjects) {
      if (subject.clients().isPresent()) {
        assertThat(verdict(subject.clients().get(), histories(subject)))
            .as("%s under seed %d", subject.constants(), SEED)
            .isEqualTo("holds");
      }
    }
  }

  @ProtocolTest(
      of = {
        "shard-handoff",
        "primary-backup",
        "chain-replication",
        "quorum-register",
        "cap-register",
        "session-guarantees"
      })
  void the_table_of_promises_says_what_the_histories_show(String protocol) throws Exception {
    List<MatchResult> rows =
        ROW.matcher(Files.readString(PAGE))
            .results()
            .filter(row -> row.group(1).equals(protocol))
            .toList();

    assertThat(rows).isNotEmpty();
    for (MatchResult row : rows) {
      List<History> histories = histories(subject(row));
      assertThat(List.of(verdict(LINEARIZABLE, histories), verdict(SESSIONS, histories)))
          .as("%s under seed %d", row.group(), SEED)
          .containsExactly(row.group(4), row.group(5));
    }
  }

  @Test
  void a_history_without_a_read_is_passed_over_but_no_other_doubt_is() throws Exception {
    String write =
        """
        {"process":0,"type":"invoke","f":"write","value":1}
        {"process":0,"type":"ok","f":"write","value":1}
        """;
    String writeWithKey = write.replace("\"f\"", "\"key\":\"x\",\"f\"");

    assertThat(LINEARIZABLE.broken(read(write))).isEmpty();
    assertThatIllegalStateException()
        .isThrownBy(() -> LINEARIZABLE.broken(read(write + writeWithKey)))
        .withMessageContaining("[mixed-keys]");
  }

  private static History read(String log) throws Exception {
    return LogReader.read("log", new ByteArrayInputStream(log.getBytes(UTF_8)), Keys.FIELD);
  }

  private static Subject<?> subject(MatchResult row) {
    Subject<?> plain = Subjects.of(row.group(1), NODES).orElseThrow();
    return switch (String.valueOf(row.group(2))) {
      case "variant" ->
          Optional.ofNullable(Subjects.variants(row.group(1), NODES).get(row.group(3)))
              .orElseThrow();
      case "mutant" -> Subjects.mutated(plain, row.group(3)).orElseThrow();
      default -> plain;
    };
  }

  private static List<History> histories(Subject<?> subject) throws HistoryException {
    Simulation<?> simulation =
        Simulation.unchecked(subject, Faults.DEFAULT, Simulation.DEFAULT_MAX_STEPS);
    List<History> histories = new ArrayList<>();
    for (int run = 0; run < RUNS; run++) {
      simulation.history(SEED, run).ifPresent(histories::add);
    }
    assertThat(histories).isNotEmpty();
    return histories;
  }

  private static String verdict(Clients<?> clients, List<History> histories)
      throws InterruptedException, HistoryException {
    int violated = 0;
    for (History history : histories) {
      if (clients.broken(history).isPresent()) {
        violated++;
      }
    }
    return violated == 0 ? "holds" : "violated in " + violated;
  }
}
