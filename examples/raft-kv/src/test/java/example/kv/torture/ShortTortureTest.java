package example.kv.torture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.raft.UnsavingServer;
import dev.lockstep.tlc.Verdict;
import example.kv.Server;
import example.kv.torture.TortureClients.Write;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ShortTortureTest {

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  @Test
  @Tag("long")
  void a_short_run_loses_no_writes(@TempDir Path folder) {
    assertThat(torture(Server.class, folder)).as("%s", output).isZero();
    assertThat(output.toString(UTF_8))
        .contains("3 kills", "pause", "cut", "replace", "history: holds", "logs: holds")
        .contains("damage running 1", "damage killed 1", "move 1", "backup 1")
        .containsPattern("restore of .*: holds")
        .containsPattern("recovery from .*: holds")
        .containsPattern("exclusion of .*: holds");
  }

  @Test
  @Tag("long")
  void a_server_that_responds_before_it_saves_fails_the_test(@TempDir Path folder) {
    assertThat(torture(UnsavingServer.class, folder)).as("%s", output).isOne();
    assertThat(output.toString(UTF_8)).contains("history: violated");
  }

  @Test
  void a_log_that_ends_early_does_not_pass(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("n1.ndjson"), "{\"state\":{\"commitIndex/@n1\":7}}\n");
    PrintStream out = new PrintStream(output, true, UTF_8);
    assertThat(RunChecks.logsReach(folder, Map.of("n1", 7L), out)).isEqualTo(Verdict.HOLDS);
    assertThat(RunChecks.logsReach(folder, Map.of("n1", 8L), out)).isEqualTo(Verdict.INCONCLUSIVE);
  }

  @Test
  void a_new_cluster_needs_all_earlier_writes_in_their_final_order() {
    Map<String, String> last = Map.of("k", "(1)(2)(3)");
    List<Write> required = List.of(new Write("k", "(2)"));
    assertThat(RecoveryChecks.findFault(Map.of("k", "(1)(2)"), required, last)).isEmpty();
    assertThat(RecoveryChecks.findFault(Map.of("k", "(1)"), required, last))
        .hasValue("k lacks the acknowledged write (2)");
    assertThat(RecoveryChecks.findFault(Map.of("k", "(2)(3)"), required, last))
        .hasValue("k=(2)(3) is not a prefix of (1)(2)(3)");
  }

  private int torture(Class<?> server, Path folder) {
    return new CommandLine(new Torture(server, new PrintStream(output, true, UTF_8)))
        .execute("--kills=3", "--seed=1", "--directory=" + folder);
  }
}
