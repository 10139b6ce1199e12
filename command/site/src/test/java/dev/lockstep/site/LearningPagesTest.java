package dev.lockstep.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.fixtures.TestData;
import dev.lockstep.site.internal.article.MarkdownRenderer;
import dev.lockstep.site.internal.article.SearchIndex;
import dev.lockstep.site.internal.book.FrontPage;
import dev.lockstep.site.internal.build.Site;
import dev.lockstep.site.internal.project.ProjectFiles;
import dev.lockstep.site.internal.project.SiteMap;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the front page and the pages for learners agree with the catalog. */
@Tag("ci")
final class LearningPagesTest {

  private static final Catalog CATALOG = SiteFixtures.projectCatalog();

  /** Matches a link to a spec, or else an excerpt of the spec that was linked last. */
  private static final Pattern SPEC_OR_EXCERPT =
      Pattern.compile("(?s)]\\(([^)]+\\.tla)\\)|```tla\n(.*?)```");

  /** Matches a row of a table that names a protocol, and one of its twins or exercises. */
  private static final Pattern TWIN_ROW =
      Pattern.compile("/([\\w-]+)/README\\.md[^|\n]*\\| (twin|exercise) `([\\w-]+)`");

  private static ProjectFiles project;
  private static List<MatchResult> items;

  @BeforeAll
  static void readList() throws Exception {
    project = Site.locate(CATALOG, CATALOG.protocols());
    items = FrontPage.ITEM.matcher(project.read(SiteMap.FRONT_DOCUMENT)).results().toList();
  }

  @Test
  void the_list_by_chapter_has_each_protocol_once_under_its_title() {
    assertThat(items.stream().map(item -> item.group(3) + ": " + item.group(2)))
        .as(SiteMap.FRONT_DOCUMENT)
        .containsExactlyInAnyOrderElementsOf(
            CATALOG.protocols().stream().map(one -> one.name() + ": " + one.title()).toList());
  }

  @Test
  void the_page_of_each_chapter_has_the_order_of_the_list() throws Exception {
    List<Protocol> listed =
        items.stream()
            .filter(item -> item.group(1).isEmpty())
            .map(item -> CATALOG.protocol(item.group(3)))
            .toList();

    assertThat(listed).extracting(Protocol::chapterNumber).isSorted();
    for (String chapter : listed.stream().map(Protocol::chapter).distinct().toList()) {
      assertThat(project.read("specs/" + chapter + "/README.md"))
          .containsSubsequence(
              listed.stream()
                  .filter(protocol -> protocol.chapter().equals(chapter))
                  .map(protocol -> "](" + protocol.name() + "/README.md) |")
                  .toList());
    }
  }

  @Test
  void the_front_page_shows_extensions_after_the_other_protocols() throws Exception {
    assertThat(frontPage(project))
        .containsSubsequence(
            "Think Distributed Systems",
            "specs/time/index.html",
            "start here",
            "causal-broadcast/index.html",
            "leader-lease/index.html",
            "More on Raft",
            "raft-pre-vote/index.html",
            "specs/durable/index.html")
        .doesNotContain("More protocols");
  }

  @Test
  void the_front_page_shows_a_protocol_that_is_not_listed(@TempDir Path root) throws Exception {
    for (String folder : List.of("docs", "benchmarks", "examples", "specs/consensus/raft")) {
      Files.createDirectories(root.resolve(folder));
    }
    Files.writeString(
        root.resolve(SiteMap.FRONT_DOCUMENT),
        "# List\r\n\r\n1. [Paxos](consensus/paxos/README.md)\r\n");

    assertThat(frontPage(new ProjectFiles(root, CATALOG, List.of(CATALOG.protocol("raft")))))
        .containsSubsequence("More protocols", "raft/index.html")
        .doesNotContain("Paxos");
  }

  private static String frontPage(ProjectFiles files) throws Exception {
    return FrontPage.body(files, new SiteMap(files), Map.of(), Map.of(), Set.of(), List.of());
  }

  @Test
  void each_excerpt_in_the_introduction_to_tla_is_in_its_spec() throws Exception {
    Path page = project.root().resolve("docs/tutorials/read-tla.md");
    String spec = "";
    int excerpts = 0;
    for (MatchResult found : SPEC_OR_EXCERPT.matcher(Files.readString(page)).results().toList()) {
      if (found.group(1) != null) {
        spec = Files.readString(page.resolveSibling(found.group(1)));
      } else {
        assertThat(spec).contains("\n" + found.group(2));
        excerpts++;
      }
    }
    assertThat(excerpts).isPositive();
  }

  @Test
  void the_twins_and_exercises_that_the_explanations_name_exist() throws Exception {
    List<MatchResult> rows = new ArrayList<>();
    for (Path page : TestData.filesBelow(project.root().resolve("docs/explanation"), ".md")) {
      rows.addAll(TWIN_ROW.matcher(Files.readString(page)).results().toList());
    }

    assertThat(rows).isNotEmpty();
    for (MatchResult row : rows) {
      Protocol protocol = CATALOG.protocol(row.group(1));
      assertThat(protocol.models()).anyMatch(model -> model.name().equals(row.group(3)));
      if (row.group(2).equals("exercise")) {
        assertThat(project.read(ProjectFiles.folder(protocol) + "/page.json"))
            .contains("\"" + row.group(3) + "\"");
      }
    }
  }

  @Test
  void the_search_index_has_the_other_names_of_a_page_and_marks_details() throws Exception {
    SearchIndex index = new SearchIndex();
    String text = "# Title\n\nText.\n\nAlso known as: 2PC, atomic\ncommit. See also this, too.\n";

    index.add("p/index.html", MarkdownRenderer.article(text, Optional::of));
    index.add("p/CHECKS.html", MarkdownRenderer.article("# Checks", Optional::of));

    assertThat(SiteFixtures.searchIndexJson(index.script()))
        .contains("\"2PC\",\"Title\"", "\"atomic commit\",\"Title\"")
        .contains("[\"p/CHECKS.html\",\"Checks\",\"\",\"detail\"]")
        .doesNotContain("\"too\",");
  }
}
