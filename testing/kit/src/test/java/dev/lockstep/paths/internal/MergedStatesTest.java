package dev.lockstep.paths.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.kit.internal.Budget;
import dev.lockstep.tlc.SpecSource;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a large model keeps its symmetry, and that the paths through it are still behaviours.
 */
class MergedStatesTest {

  private static final Pattern STEP = Pattern.compile("\"Up\".*?\"([abc])\"");

  @Test
  @Tag("ci")
  void paths_through_a_large_symmetric_model_are_behaviours(@TempDir java.nio.file.Path folder)
      throws Exception {
    Files.writeString(
        folder.resolve("Dials.tla"),
        """
        ---- MODULE Dials ----
        EXTENDS Naturals, TLC
        CONSTANT Dial
        VARIABLE at
        Init == at = [d \\in Dial |-> 0]
        Up(d, to) == at[d] = 0 /\\ at' = [at EXCEPT ![d] = to]
        Next == \\E d \\in Dial, to \\in 1..22 : Up(d, to)
        Alike == Permutations(Dial)
        ====
        """);
    Files.writeString(
        folder.resolve("Dials.cfg"),
        "INIT Init NEXT Next CONSTANT Dial = {a, b, c} SYMMETRY Alike");
    try (BoundedModel model =
        BoundedModel.of(
            SpecSource.ofFiles(
                folder.resolve("Dials.tla"), folder.resolve("Dials.cfg"), List.of()))) {
      StateGraph graph = StateGraphBuilder.explore(model.spec(), Budget.UNLIMITED, progress -> {});
      assertThat(graph.states()).as("multisets of three of 23 values").isEqualTo(2_300);
      assertThat(model.warnings()).singleElement().asString().contains("the SYMMETRY is used");

      ByteArrayOutputStream file = new ByteArrayOutputStream();
      PathFile.write(file, model, Covering.of(graph, Cover.EDGES, 10, 1), 1);
      Set<String> turned = new HashSet<>();
      int steps = 0;
      for (String line : file.toString(StandardCharsets.UTF_8).lines().toList()) {
        Matcher step = STEP.matcher(line);
        if (step.find()) {
          assertThat(turned.add(step.group(1))).as("a dial turns once: %s", line).isTrue();
          steps++;
        } else {
          turned.clear();
        }
      }
      assertThat(steps).isGreaterThanOrEqualTo(graph.edges());
    }
  }
}
