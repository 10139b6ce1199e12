package dev.lockstep.site;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.fixtures.TestData;
import dev.lockstep.site.internal.article.MarkdownRenderer;
import dev.lockstep.site.internal.article.SearchIndex;
import dev.lockstep.site.internal.article.SiteLinks;
import dev.lockstep.site.internal.book.FrontPage;
import dev.lockstep.site.internal.book.JavadocPages;
import dev.lockstep.site.internal.book.StagedFolder;
import dev.lockstep.site.internal.build.Site;
import dev.lockstep.site.internal.build.SiteException;
import dev.lockstep.site.internal.code.JavaCodeIndex;
import dev.lockstep.site.internal.code.SideBySidePage;
import dev.lockstep.site.internal.code.SpecCodePairs;
import dev.lockstep.site.internal.code.SpecReferences;
import dev.lockstep.site.internal.graph.GraphPage;
import dev.lockstep.site.internal.html.SourcePage;
import dev.lockstep.site.internal.project.ProjectFiles;
import dev.lockstep.site.internal.project.SiteMap;
import dev.lockstep.site.internal.run.RunListPage;
import dev.lockstep.site.internal.run.RunPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SiteTest {

  private static final Pattern LINK = Pattern.compile("(?:href|src)=\"([^\"]*)\"");
  private static final Pattern ID = Pattern.compile("\\bid=\"([^\"]*)\"");

  @TempDir static Path directory;

  private static final Catalog CATALOG = SiteFixtures.projectCatalog();
  private static ProjectFiles project;
  private static Path site;

  @BeforeAll
  static void generateSite() throws Exception {
    project = Site.locate(CATALOG, CATALOG.protocols());
    site = directory.resolve("site");
    Site.make(
        CATALOG,
        List.of(CATALOG.protocol("lamport-clock")),
        site,
        SiteFixtures.optionsWithoutRuns());
  }

  @Test
  void no_link_of_the_site_is_dead() throws IOException {
    Map<Path, Set<String>> anchors = new HashMap<>();
    List<String> dead = new ArrayList<>();
    // Skip the pages that Javadoc generates. They are present only if Javadoc has been built.
    List<Path> pages =
        TestData.filesBelow(site, ".html").stream()
            .filter(file -> !file.startsWith(site.resolve("javadoc")))
            .toList();
    for (Path page : pages) {
      anchors.put(page, findAll(ID, Files.readString(page)));
    }
    for (Path page : pages) {
      for (String link : findAll(LINK, Files.readString(page))) {
        if (link.matches("[a-z]+:.*")) {
          continue;
        }
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]).normalize();
        boolean exists =
            parts.length == 1
                ? Files.isRegularFile(target)
                : anchors.getOrDefault(target, Set.of()).contains(parts[1]);
        if (!exists) {
          dead.add(site.relativize(page) + " -> " + link);
        }
      }
    }

    assertThat(pages).hasSizeGreaterThan(50);
    assertThat(dead).isEmpty();
  }

  private static Set<String> findAll(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1)).collect(toSet());
  }

  @Test
  void the_page_of_the_readme_contains_its_picture() {
    assertThat(site.resolve("readme.html")).content().contains("<img src=\"data:image/png;base64,");
  }

  @Test
  void every_action_in_the_table_of_the_readme_links_to_its_code() throws IOException {
    String folder = "specs/time/lamport-clock/";

    assertThat(site.resolve(folder + "index.html"))
        .content()
        .contains("<a href=\"side-by-side.html#Tick\"><code>Tick(p)</code></a>");
    assertThat(site.resolve(folder + "side-by-side.html"))
        .content()
        .containsSubsequence("id=\"Tick\"", "LamportClock.Tick</a>", "LamportClock.tick</a>");
  }

  @Test
  @Tag("ci")
  void every_protocol_of_the_catalog_has_code_beside_its_spec() throws Exception {
    JavaCodeIndex code = readCode();

    for (Protocol protocol : CATALOG.protocols().stream().filter(CATALOG::hasCode).toList()) {
      assertThat(SpecCodePairs.of(project, protocol, code).modules())
          .as(protocol.name())
          .flatExtracting(SpecCodePairs.ModulePairs::pairs)
          .anySatisfy(pair -> assertThat(pair.java()).isNotEmpty());
    }
  }

  @Test
  @Tag("ci")
  void an_action_is_shown_with_the_code_of_its_guard() throws Exception {
    JavaCodeIndex code = readCode();

    List<JavaCodeIndex.Excerpt> commit = code.of("Raft", "AdvanceCommitIndex");
    assertThat(commit)
        .extracting(JavaCodeIndex.Excerpt::name)
        .containsExactly(
            "Raft.advanceCommitIndex", "Raft.raftStep: when it happens", "Raft.canCommit");
    assertThat(commit.get(1).text())
        .startsWith("case Input.Commit() when")
        .contains("->\n    Optional");
    assertThat(code.of("Raft", "Restart"))
        .extracting(JavaCodeIndex.Excerpt::name)
        .containsExactly("Raft.restart");
    assertThat(code.of("Raft", "Crash")).isEmpty();
  }

  @Test
  @Tag("ci")
  void a_redefined_action_has_the_code_of_the_extended_protocol() throws Exception {

    SpecCodePairs pairs =
        SpecCodePairs.of(project, CATALOG.protocol("raft-lease-transfer"), readCode());

    assertThat(pairs.modules().getFirst().pairs())
        .filteredOn(pair -> pair.spec().name().equals("SendTimeoutNow"))
        .flatExtracting(SpecCodePairs.Pair::java)
        .extracting(JavaCodeIndex.Excerpt::name)
        .contains("Transfer.sendTimeoutNow");
    assertThat(pairs.find("Tick(i)")).isPresent();
  }

  @Test
  @Tag("ci")
  void a_protocol_shows_only_its_own_code_even_for_inherited_actions() throws Exception {
    JavaCodeIndex code = readCode();

    assertThat(sideBySide(code, "multi-paxos"))
        .containsSubsequence("id=\"Phase1b\"", ">Paxos.Phase1b<", ">MultiPaxos.phase1b<")
        .contains(">MultiPaxos.rcvPromise<", ">MultiPaxos.restart<")
        .doesNotContain(">Paxos.phase1b<");
    assertThat(sideBySide(code, "paxos")).contains(">Paxos.phase1b<").doesNotContain("MultiPaxos");
    // Both protocols have a module named Program that defines Step.
    assertThat(sideBySide(code, "durable-execution")).contains(">ProgramStep<");
    assertThat(sideBySide(code, "restart")).contains(">Argument<").doesNotContain(">ProgramStep<");
  }

  @Test
  @Tag("ci")
  void the_subactions_of_an_action_are_shown_and_its_other_definitions_are_linked()
      throws Exception {
    String page = sideBySide(readCode(), "multi-paxos");

    String timeout = page.substring(page.indexOf("id=\"Timeout\""), page.indexOf("</section>"));
    assertThat(timeout)
        .containsSubsequence(
            ">MultiPaxos.Timeout<", ">Paxos.BeginBallot<", ">Paxos.Enter<", ">Paxos.Send<", "Uses")
        .containsPattern("\"MultiPaxos.tla.html#L\\d+\">Leads<")
        .containsPattern("paxos/Paxos.tla.html#L\\d+\">NextBallot<");
  }

  private static JavaCodeIndex readCode() throws IOException {
    return JavaCodeIndex.read(project, ToolProvider.getSystemJavaCompiler());
  }

  private static String sideBySide(JavaCodeIndex code, String name) throws IOException {
    Protocol protocol = project.catalog().protocol(name);
    return SideBySidePage.body(
        protocol, SpecCodePairs.of(project, protocol, code), new SiteMap(project));
  }

  @Test
  @Tag("ci")
  void each_run_of_the_catalog_has_a_page_of_its_own() throws Exception {
    List<String> pages = new ArrayList<>();
    for (Protocol protocol : CATALOG.protocols()) {
      pages.add(RunListPage.path(protocol));
      CATALOG
          .scenarios(protocol)
          .keySet()
          .forEach(name -> pages.add(RunPage.pathOfScenario(protocol, name)));
      protocol.models().stream()
          .filter(RunPage::isShown)
          .forEach(model -> pages.add(RunPage.path(protocol, model)));
    }

    assertThat(pages)
        .doesNotHaveDuplicates()
        .contains(
            "specs/consensus/paxos/runs/old-promise.html",
            "specs/consensus/paxos/runs/old-promise.scenario.html");
  }

  @Test
  void an_ambiguous_name_links_to_the_scenario_if_the_text_calls_it_a_scenario() throws Exception {
    SiteMap contents = new SiteMap(project);
    contents.put("p/scenarios/late.txt", "p/scenario.html");
    SiteLinks links =
        new SiteLinks(
            "p/README.md", "p/index.html", contents, (name, inTable) -> Optional.of("p/twin.html"));

    assertThat(
            MarkdownRenderer.article("`late`, the scenario\n`late`, the twin `late`", links).html())
        .containsSubsequence("\"twin.html\"", "\"scenario.html\"", "\"twin.html\"");
  }

  @Test
  void the_first_page_has_the_chapters_in_order() throws Exception {
    Protocol raft = CATALOG.protocol("raft");
    ProjectFiles two = Site.locate(CATALOG, List.of(raft, CATALOG.protocol("lamport-clock")));

    String page =
        FrontPage.body(two, new SiteMap(two), Map.of(), Map.of(), Set.of(raft), List.of());

    assertThat(page)
        .containsSubsequence(
            "Chapter 2", "lamport-clock/index.html", "Chapter 10", "raft/index.html")
        .containsOnlyOnce(GraphPage.NAME);
  }

  @Test
  @Tag("ci")
  void the_search_index_contains_the_aliases_of_a_protocol() throws Exception {
    Protocol protocol = CATALOG.protocol("hlc");
    Path pages = directory.resolve("other");

    Site.make(CATALOG, List.of(protocol), pages, SiteFixtures.optionsWithoutRuns());

    assertThat(SiteFixtures.searchIndexJson(Files.readString(pages.resolve(SearchIndex.FILE))))
        .contains("[\"specs/time/hybrid-clock/index.html\",\"hlc\",");
  }

  @Test
  void a_tag_that_names_a_definition_links_to_it_in_a_listing_and_in_javadoc() throws Exception {
    SpecReferences references = new SpecReferences(project, new SiteMap(project));
    String listing =
        SourcePage.body("A.java", "/** @see \"Raft.tla, BecomeLeader and Nothing\" */", "");

    for (String html : List.of(listing, "<li>\"Raft.tla, BecomeLeader and Nothing\"</li>")) {
      assertThat(references.link("a/A.html", html))
          .containsPattern(
              "<a href=\"../specs/consensus/raft/Raft.tla.html#L\\d+\">BecomeLeader</a> and"
                  + " Nothing");
    }
    assertThat(TestData.filesBelow(site, "LamportClock.java.html").getFirst())
        .content()
        .containsPattern("LamportClock.tla.html#L\\d+\">Tick</a>");
  }

  @Test
  void the_first_page_says_what_a_protocol_does() {
    assertThat(site.resolve("index.html"))
        .content()
        .contains(Catalog.load().protocol("lamport-clock").about());
  }

  @Test
  void a_source_links_to_its_javadoc_with_and_without_a_module_name(@TempDir Path root)
      throws Exception {
    for (String page : List.of("index.html", "a/Plain.html", "dev.core/a/Named.html")) {
      Path file = root.resolve("core/target/reports/apidocs/" + page);
      Files.createDirectories(file.getParent());
      Files.createFile(file);
    }

    try (StagedFolder folder = StagedFolder.start(directory.resolve("javadoc"))) {
      JavadocPages javadoc =
          JavadocPages.copy(
              new ProjectFiles(root, Catalog.load(), List.of()), folder.file("javadoc"));

      assertThat(javadoc.page(root, "core/src/main/java/a/Plain.java"))
          .contains("javadoc/core/a/Plain.html");
      assertThat(javadoc.page(root, "core/src/main/java/a/Named.java"))
          .contains("javadoc/core/dev.core/a/Named.html");
      assertThat(javadoc.page(root, "core/src/main/java/a/Hidden.java")).isEmpty();
    }
  }

  @Test
  void an_output_folder_with_unrelated_files_is_rejected() throws Exception {
    Path folder = Files.createDirectory(directory.resolve("mine"));
    Path file = Files.writeString(folder.resolve("letter.txt"), "Dear all");

    assertThatThrownBy(
            () ->
                Site.make(CATALOG, CATALOG.protocols(), folder, SiteFixtures.optionsWithoutRuns()))
        .isInstanceOf(SiteException.class)
        .hasMessageContaining("was not written by this command");
    assertThat(file).hasContent("Dear all");
  }
}
