package dev.lockstep.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.site.internal.run.CounterexamplePage;
import dev.lockstep.site.internal.run.ScenarioRun;
import dev.lockstep.tlc.internal.settings.CheckOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the site's pages for runs, using figure 8 of the Raft paper. */
class RunPageTest {

  @TempDir Path directory;

  private final Catalog catalog = SiteFixtures.projectCatalog();
  private final Protocol raft = catalog.protocol("raft");

  @Test
  @Tag("ci")
  void the_page_of_a_scenario_shows_its_comments_and_its_impossible_step() throws Exception {
    String text = Objects.requireNonNull(catalog.scenarios(raft).get("figure-8"));
    Path file = directory.resolve("figure-8.html");
    try (SpecFiles files = catalog.extract(raft)) {
      assertThat(ScenarioRun.write(file, files, "figure-8", text)).isPresent();
    }

    assertThat(Files.readString(file))
        .contains("\"verdict\":\"holds\"", "\"matched\":54")
        .contains(
            "(a) s1 leads term 1, appends an entry, and crashes before the entry reaches"
                + " another server.")
        .contains("If a majority were enough, s1 would commit the entry now")
        .contains("AdvanceCommitIndex(s1, 1)", "not TermAt(i, n) = currentTerm[i]")
        .contains("11 messages are lost")
        // Only the view's declaration names the action, and no step does.
        .contains("\"LoseMessage\":\"loss\"")
        .containsOnlyOnce("LoseMessage");
  }

  @Test
  @Tag("ci")
  void the_scripted_prefix_of_a_model_is_shown_with_the_names_of_its_actions() throws Exception {
    Path file = directory.resolve("commits-old-term.html");
    try (SpecFiles files = catalog.extract(raft)) {
      CheckOptions options = CheckOptions.deterministic();
      assertThat(CounterexamplePage.write(file, files, raft.model("commits-old-term"), options))
          .isPresent();
    }

    assertThat(Files.readString(file))
        .contains("\"lanes\":[\"s1\",\"s2\",\"s3\"]")
        .contains("\"Timeout(s1)\"", "\"BecomeLeader(s3)\"", "\"AdvanceCommitIndex(s1, 1)\"")
        .doesNotContain("Figure8Run");
  }
}
