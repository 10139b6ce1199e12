package dev.lockstep.cli.internal.drive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that {@code validate} understands the choices and the declarations of a drive. */
@Tag("ci")
class SavedScenarioTest {

  private static final String ADAPTER =
      """
      answer() { echo "{\\"accepted\\":$1,\\"state\\":{\\"n\\":$n}}"; }
      while read -r line; do
        case $line in
          *'"hello"'*) echo '{"lockstep-drive":1%s}' ;;
          *'"init"'*) n=0; echo '{"state":{"n":0}}' ;;
          %s
          *) exit 0 ;;
        esac
      done
      """;

  private static final String STAGES =
      """
      Open == n = 0 /\\ n' = 1
      Work == n = 1 /\\ n' = 2
      Close == n = 2 /\\ n' = 3
      Next == Open \\/ Work \\/ Close
      """;

  private static final String FAULTY_CLOSE =
      "*'\"Close\"'*) if [ $n = 2 ]; then n=7; answer true; else answer false; fi ;;";

  @TempDir Path directory;

  private void writeSpec(String actions) throws IOException {
    Files.writeString(
        directory.resolve("Count.tla"),
        "---- MODULE Count ----\nEXTENDS Naturals\nVARIABLE n\nInit == n = 0\n" + actions + "====");
    Files.writeString(directory.resolve("Count.cfg"), "INIT Init NEXT Next CHECK_DEADLOCK FALSE");
  }

  private CommandRun run(String verb, String... arguments) {
    List<String> all =
        new ArrayList<>(List.of(verb, "--spec", directory.resolve("Count.tla").toString()));
    all.addAll(List.of(arguments));
    return CommandRun.of(all);
  }

  private String log(String arguments, int n) throws IOException {
    return Files.writeString(
            directory.resolve("log.ndjson"),
            """
            {"lockstep-trace":1,"spec":"Count","constants":{}}
            {"action":"Add","args":[%s],"state":{"n":%d}}
            """
                .formatted(arguments, n))
        .toString();
  }

  /** Asserts that only the wrong value 7 in the last step makes the saved run violated. */
  private void assertSavedRunFailsAtItsEnd(String adapter, int right) throws IOException {
    Path file = directory.resolve("run.ndjson");
    run("drive", "--scenario", file.toString(), "--", "sh", "-c", adapter).assertViolated();
    run("drive", "--replay", file.toString(), "--", "sh", "-c", adapter).assertViolated();
    run("validate", file.toString()).assertViolated();
    String saved = Files.readString(file);
    assertThat(saved).containsOnlyOnce("\"n\":7");
    Files.writeString(file, saved.replace("\"n\":7", "\"n\":" + right));
    run("validate", file.toString()).assertSucceeded();
  }

  @Test
  void a_log_may_give_choices_after_the_arguments() throws IOException {
    writeSpec(
        """
        Add(k) == \\E a \\in 1..2, b \\in {10, 20} : n' = n + k + a + b
        Next == n < 50 /\\ \\E k \\in {0, 100} : Add(k)
        """);

    for (String right : List.of("100", "100,2", "100,2,10", "100,null,10")) {
      run("validate", log(right, 112)).assertSucceeded();
    }
    for (String wrong : List.of("0,2", "100,1", "100,3", "100,null,20")) {
      run("validate", log(wrong, 112)).assertViolated();
    }
    run("validate", log("100,2,10,1", 112)).assertViolated().contains("and chooses a, b");
    CommandRun byTlc = run("validate", "--engine", "tlc", log("100,2", 112));
    assertThat(byTlc.out() + byTlc.err()).contains("cannot express the values that Add chooses");
  }

  @Test
  void a_saved_run_has_the_choices_in_the_order_of_the_spec() throws IOException {
    writeSpec("Add == \\E a \\in {0}, b \\in {1} : n < 2 /\\ n' = n + a + b\nNext == Add\n");

    assertSavedRunFailsAtItsEnd(
        ADAPTER.formatted(
            ",\"actions\":{\"Add\":[\"b\"]}",
            "*'\"Add\"'*) if [ $n = 0 ]; then n=1; else n=7; fi; answer true ;;"),
        2);
  }

  @Test
  void a_saved_run_has_the_internal_steps() throws IOException {
    writeSpec(STAGES);

    assertSavedRunFailsAtItsEnd(
        ADAPTER.formatted(
            ",\"actions\":{\"Open\":[],\"Close\":[]},\"internal\":[\"Work\"]",
            "*'\"Open\"'*) if [ $n = 0 ]; then n=2; answer true; else answer false; fi ;;\n"
                + FAULTY_CLOSE),
        3);
  }

  @Test
  void a_saved_run_has_the_action_as_which_a_call_ended() throws IOException {
    writeSpec(STAGES);

    assertSavedRunFailsAtItsEnd(
        ADAPTER.formatted(
            ",\"actions\":{\"Open\":[],\"Close\":[]},\"mayEndAs\":{\"Open\":[\"Work\"]}",
            "*'\"Open\"'*) case $n in 0) n=1; answer true ;; 1) n=2; answer false ;;"
                + " *) answer false ;; esac ;;\n"
                + FAULTY_CLOSE),
        3);
  }
}
