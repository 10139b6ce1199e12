package dev.lockstep.site;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.site.internal.playground.LivePlayground;
import dev.lockstep.tlc.SpecSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the steps that {@code lockstep explore --spec} offers and refuses. */
@Tag("ci")
final class UsersSpecPlaygroundTest {

  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir Path directory;

  @Test
  void every_disabled_action_is_refused_with_a_conjunct_that_fails() throws Exception {
    write(
        "MCSLock",
        """
        EXTENDS Naturals
        VARIABLE x
        Init == x = 0
        Primed == x' = x + 1 /\\ x' > 5
        Empty == x' \\in {}
        Implied == (x = 0 => x' = 1 /\\ x > 3) /\\ x' = 1
        Case == CASE x = 1 -> x' = 2 [] x = 0 -> x > 3 /\\ x' = 1 [] OTHER -> x' = 0
        If == IF x = 9 THEN x' = 0 ELSE FALSE
        Either == x < 5 /\\ ((x = 10 /\\ x' = 1) \\/ (x = 1 /\\ x' = 2))
        MCSAcquire == x' \\in 1..9 /\\ x' > 8
        Next == Primed \\/ Empty \\/ Implied \\/ Case \\/ If \\/ Either \\/ MCSAcquire
        """);

    try (LivePlayground live = open("MCSLock", "INIT Init NEXT Next")) {
      JsonNode position = JSON.readTree(live.position(List.of("0")));

      assertThat(position.get("steps").findValuesAsText("action")).containsExactly("MCSAcquire");
      assertThat(guards(position))
          .isEqualTo(
              Map.of(
                  "Primed", "x' > 5",
                  "Empty", "x' \\in {}",
                  "Implied", "x = 0 => x' = 1 /\\ x > 3",
                  "Case", "x > 3",
                  "If", "x = 9",
                  "Either", "x = 10 \\/ x = 1"));
    }
  }

  @Test
  void a_step_of_pluscal_has_the_lines_of_its_label() throws Exception {
    write(
        "Flag",
        """
        (* --algorithm Flag {
          variable up = FALSE;
          { raise: up := TRUE;
            lower: up := FALSE; }
        } *)
        """);

    try (LivePlayground live = open("Flag", "SPECIFICATION Spec")) {
      assertThat(JSON.readTree(live.about(List.of())).at("/actions/lower/algorithm").asText())
          .contains("5  ", "lower: up := FALSE;")
          .doesNotContain("raise");
    }
  }

  @Test
  void a_step_with_history_variables_has_the_name_of_the_action_that_it_extends() throws Exception {
    write(
        "Counter",
        """
        EXTENDS Naturals
        VARIABLE x
        Up(n) == x' = x + n
        Down == x > 0 /\\ x' = x - 1
        Next == Down \\/ \\E n \\in 1..2 : Up(n)
        """);
    write(
        "Recorded",
        """
        EXTENDS Counter
        VARIABLE last
        Init == x = 0 /\\ last = 0
        Record(n) == last' = n
        Acts == (Down /\\ Record(0)) \\/ \\E n \\in 1..2 : Up(n) /\\ Record(n)
        """);

    try (LivePlayground live = open("Recorded", "INIT Init NEXT Acts")) {
      JsonNode position = JSON.readTree(live.position(List.of("0")));
      List<String> path = List.of("0", position.at("/steps/0/id").asText());

      assertThat(position.get("steps").findValuesAsText("action")).containsExactly("Up", "Up");
      assertThat(guards(position)).isEqualTo(Map.of("Down", "x > 0"));
      assertThat(JSON.readTree(live.position(path)).get("steps").findValuesAsText("action"))
          .containsExactly("Down", "Up", "Up");
      assertThat(JSON.readTree(live.about(List.of())).at("/actions/Up/parameters/0").asText())
          .isEqualTo("n");
    }
  }

  @Test
  void a_step_belongs_to_a_node_of_a_definition_and_never_to_a_key() throws Exception {
    write(
        "Cache",
        """
        CONSTANT Key
        VARIABLES held, version
        Shop == {"east", "west"}
        Init == held = [s \\in Shop |-> {}] /\\ version = [x \\in Key |-> 0]
        Load(x, s) == held' = [held EXCEPT ![s] = {x}] /\\ UNCHANGED version
        Bump(x) == version' = [version EXCEPT ![x] = 1] /\\ UNCHANGED held
        Next == \\E x \\in Key : Bump(x) \\/ \\E s \\in Shop : Load(x, s)
        """);

    try (LivePlayground live = open("Cache", "INIT Init NEXT Next CONSTANT Key = {x1}")) {
      assertThat(JSON.readTree(live.position(List.of("0"))).get("steps"))
          .map(step -> step.get("action").asText() + " " + step.get("actor").asText())
          .containsExactlyInAnyOrder("Bump null", "Load east", "Load west");
    }
  }

  private void write(String module, String body) throws Exception {
    Files.writeString(
        directory.resolve(module + ".tla"), "---- MODULE " + module + " ----\n" + body + "====\n");
  }

  private LivePlayground open(String module, String configuration) throws Exception {
    return LivePlayground.ofSpec(new SpecSource(module, List.of(directory), "test", configuration));
  }

  private static Map<String, String> guards(JsonNode position) {
    Map<String, String> guards = new TreeMap<>();
    for (JsonNode step : position.get("refused")) {
      guards.put(step.get("action").asText(), step.get("guard").asText());
    }
    return guards;
  }
}
