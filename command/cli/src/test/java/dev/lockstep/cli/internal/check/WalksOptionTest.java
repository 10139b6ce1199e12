package dev.lockstep.cli.internal.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.api.Design;
import dev.lockstep.api.Result;
import dev.lockstep.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class WalksOptionTest {

  /** The search needs millions of states to violate Near, and a walk rarely violates it. */
  private static final String SPEC =
      """
      ---- MODULE Deep ----
      EXTENDS Naturals
      VARIABLES x, path
      Init == x = 0 /\\ path = 0
      Next == x' = x + 1 /\\ \\E n \\in 0 .. 3 : path' = (4 * path + n) % 100000000
      Near == x = 11 => path # 4012345
      Far == x < 30
      ====
      """;

  private static final String CONFIG = "INIT Init NEXT Next INVARIANTS Near Far\n";

  @TempDir private Path folder;
  private Path spec;

  @BeforeEach
  void writeModel() throws IOException {
    spec = Files.writeString(folder.resolve("Deep.tla"), SPEC);
    Files.writeString(folder.resolve("Deep.cfg"), "\\* lockstep: violates Near\n" + CONFIG);
  }

  @Test
  void the_document_and_the_page_say_that_a_walk_found_the_run() throws IOException {
    Files.writeString(folder.resolve("Deep.cfg"), "INIT Init NEXT Next INVARIANT Far");
    Path page = folder.resolve("run.html");

    CommandRun run =
        CommandRun.of("check", spec.toString(), "--format", "json", "--report", page.toString());

    assertThat(run.json().get("property").asText()).isEqualTo("Far");
    assertThat(run.out()).contains("found-by-walk", "--simulate --seed 1 --runs 1");
    assertThat(page).content().contains("may not be the shortest");
    CommandRun.of("check", folder.toString()).assertViolated().contains("found-by-walk");
    Result inJava = Design.ofFile(spec).check();
    inJava.assertViolated("Far");
    assertThat(inJava.toString()).contains("Design.withoutWalks for --no-walks");
  }

  @Test
  void a_search_without_walks_finds_the_nearest_violation() {
    CommandRun.of("check", spec.toString(), "--no-walks").assertViolated().contains("Near");
    Design.ofFile(spec).withoutWalks().check().assertViolated("Near");
  }

  @Test
  void a_model_that_must_violate_a_property_gets_no_walks() {
    CommandRun run = CommandRun.of("check", folder.toString(), "--workers", "1");

    assertThat(run.exitCode()).as(run.out()).isZero();
  }
}
