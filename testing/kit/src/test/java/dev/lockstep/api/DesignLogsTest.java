package dev.lockstep.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.tlc.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a design validates logs as the command does, and that its advice fits Java. */
@Tag("ci")
final class DesignLogsTest {

  @TempDir static Path folder;
  private static Design design;

  @BeforeAll
  static void writeSpec() throws IOException {
    Files.writeString(folder.resolve("Depth.cfg"), "INIT Init NEXT Next");
    design =
        Design.ofFile(
            Files.writeString(
                folder.resolve("Depth.tla"),
                """
                ---- MODULE Depth ----
                EXTENDS Integers
                VARIABLES n, seats
                Init == n = 0 /\\ seats = [s \\in {"a", "b"} |-> [taken |-> FALSE, row |-> 0]]
                Dig == n' = 400 /\\ seats' = [seats EXCEPT !["a"] = [taken |-> TRUE, row |-> 1]]
                Next == Dig
                RECURSIVE Count(_)
                Count(k) == IF k = 0 THEN 0 ELSE 1 + Count(k - 1)
                Deep == Count(n)
                Endless == Count(0 - n)
                ====
                """));
  }

  private static Result validate(String state) throws IOException {
    String log =
        "{'lockstep-trace':1,'spec':'Depth','constants':{}}\n{'action':'Dig','state':{%s}}\n"
            .formatted(state);
    return design.validate(Files.writeString(folder.resolve("run.ndjson"), log.replace('\'', '"')));
  }

  @Test
  void a_deep_recursion_does_not_depend_on_the_stack_of_the_caller() throws Exception {
    ThreadFactory smallStacks = Thread.ofPlatform().stackSize(256 << 10).factory();
    try (ExecutorService caller = Executors.newSingleThreadExecutor(smallStacks)) {
      caller.submit(() -> validate("'Deep':400")).get().assertHolds();
      caller.submit(() -> validate("'Deep':399")).get().assertViolated();
    }
  }

  @Test
  void an_endless_recursion_gets_advice_about_the_stack() throws IOException {
    Result result = validate("'Endless':1");

    assertThat(result.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    assertThat(result.toString())
        .contains("the JVM's option -Xss", "Check that the recursion ends")
        .doesNotContain("with IF");
  }

  @Test
  void the_advice_on_a_place_leads_to_one_that_can_be_compared() {
    assertThatThrownBy(() -> validate("'Count(1)':1")).hasMessageContaining("write Count/1");
    assertThatThrownBy(() -> validate("'seats':{'a':{'row':1}}"))
        .hasMessageContaining("add a definition to the spec");
  }

  @Test
  void a_folder_or_a_mapping_in_place_of_a_log_names_the_right_method() throws IOException {
    Path mapping = Files.writeString(folder.resolve("map.json"), "{\n \"lockstep-mapping\": 1}");

    assertThatThrownBy(() -> design.validate(folder)).hasMessageContaining("validateMerged");
    assertThatThrownBy(() -> design.validateMerged(folder, mapping))
        .hasMessageContaining("withMapping(mapping)");
  }
}
