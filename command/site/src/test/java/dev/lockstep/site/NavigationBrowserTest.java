package dev.lockstep.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.site.internal.article.SearchIndex;
import dev.lockstep.site.internal.book.LiveBook;
import dev.lockstep.site.internal.build.Site;
import dev.lockstep.site.internal.explore.Exploration;
import dev.lockstep.site.internal.explore.ExploreServer;
import dev.lockstep.site.internal.explore.ServedPlayground;
import dev.lockstep.site.internal.run.CounterexamplePage;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.settings.CheckOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Reloads and leaves the pages of the static site, of the server and of a report, as a reader does.
 * {@code .ci/long firefox} runs this test in Firefox.
 */
@Tag("playground")
final class NavigationBrowserTest {

  private static final Catalog CATALOG = SiteFixtures.projectCatalog();
  private static final Protocol CLOCK = CATALOG.protocol("lamport-clock");
  private static final String FOLDER = "specs/time/lamport-clock/";
  private static final String IDLE = ".play[aria-busy=false]";

  @TempDir static Path directory;

  private static BidiBrowser browser;
  private static String site;

  @BeforeAll
  static void start() throws Exception {
    site = SiteFixtures.clockSite().toUri().toString();
    browser = BidiBrowser.start(directory.resolve("profile"));
  }

  @AfterAll
  static void quit() {
    if (browser != null) {
      browser.close();
    }
  }

  @BeforeEach
  void useLaptop() {
    browser.resize(1366, 768);
  }

  @AfterEach
  void checkThatNoScriptFailed() {
    browser.open("about:blank");
    assertThat(browser.takeErrors()).isEmpty();
  }

  @Test
  void the_page_of_a_protocol_keeps_its_run_and_its_cut() {
    open(site + FOLDER + "index.html");
    String state = sendCutAndUndo();

    browser.click(browser.find(".parts a"));
    assertThat(browser.evaluate("location.href")).matches(".*\\?run=run/0\\..*#[\\w-]+");
    assertSurvivesReloadBackAndLink(state);
  }

  @Test
  @Tag("long")
  void the_page_of_playgrounds_keeps_its_run_and_its_cut() {
    open(site + FOLDER + "play.html");
    String state = sendCutAndUndo();

    browser.click(browser.find(".play-games a[data-name^=exercise]"));
    browser.find(".play-exercise");
    browser.back();
    browser.find(".play-wire");
    assertThat(state()).isEqualTo(state);
    assertSurvivesReloadBackAndLink(state);
  }

  @Test
  @Tag("long")
  void the_served_front_page_keeps_its_run_and_its_cut_and_plays_on_a_phone() throws Exception {
    Protocol raft = CATALOG.protocol("raft");
    try (LiveBook book = new LiveBook(Site.locate(CATALOG, List.of(raft)), Duration.ofMinutes(1));
        ExploreServer server = ExploreServer.start(book, 0)) {
      open(server.address().toString());
      browser.await("document.querySelectorAll('.play-history li').length > 3");
      press("Pause");
      cut();

      assertSurvivesReloadBackAndLink(state());

      browser.resize(390, 750);
      press("Play");
      browser.await("document.querySelector('.play-news').textContent.includes('Committed')");
      press("Pause");
      assertThat(isInView(".play-news li, .sv-card")).as("in view on a phone").isTrue();
    }
  }

  @Test
  void an_address_without_cuts_opens_and_an_unknown_cut_is_reported() {
    open(site + FOLDER + "play.html");
    click(".sv-card[data-node=p1] [data-action=Tick]");
    String address = browser.evaluate("location.href");
    assertThat(address).matches(".*play\\.html#run/0\\.\\w+");

    open(address + ",cut=p1:%zz");

    assertThat(state()).startsWith("Step 1");
    assertThat(browser.text(".play-caption")).contains("p1 and %zz, which this map does not have");
  }

  @Test
  void a_solved_exercise_says_so_in_view_and_a_shown_solution_does_not() {
    open(site + FOLDER + "play.html#exercise:receive-without-tick");
    press("Hint");
    press("What was changed");
    click(".sv-card[data-node=p1] [data-action=Send]");
    click(".sv-message [data-action=Receive]");
    browser.evaluate("scrollTo(0, 0)");
    assertThat(browser.text(".play-caption")).contains("Solved!");
    assertThat(isInView(".play-caption p:last-child")).isTrue();

    press("Show the solution");
    press("Next");
    browser.reload();
    assertThat(state()).startsWith("Step 1 of 2");
    press("Next");
    assertThat(browser.text(".play-caption")).contains("This run violates");
  }

  @Test
  @Tag("long")
  void explore_follows_the_modules_and_the_configuration() throws Exception {
    String base =
        """
        ---- MODULE Base ----
        EXTENDS Naturals
        CONSTANT Limit
        VARIABLE n
        Init == n = 0
        Count == n < Limit /\\ n' = n + 1
        ====
        """;
    String root = "---- MODULE Top ----\nEXTENDS Base\nNext == Count\n====\n";
    String config = "INIT Init NEXT Next CONSTANT Limit = 30";
    Path baseFile = Files.writeString(directory.resolve("Base.tla"), base);
    Path rootFile = Files.writeString(directory.resolve("Top.tla"), root);
    Path configFile = Files.writeString(directory.resolve("Top.cfg"), config);
    Exploration exploration =
        Exploration.ofSpec(SpecSource.ofFiles(rootFile, configFile, List.of()));
    try (ServedPlayground served = ServedPlayground.start(exploration, Duration.ofMinutes(1));
        ExploreServer server = ExploreServer.start(served, 0)) {
      open(server.address().toString());
      assertThat(browser.text(".play-details summary")).doesNotContain("Java");
      for (int steps = 0; steps < 3; steps++) {
        click("[data-action=Count]");
      }

      Files.writeString(configFile, config.replace("30", "1"));
      browser.find(".play-caption .play-guard");
      assertThat(state()).startsWith("Step 1");
      browser.reload();
      browser.find(IDLE);
      assertThat(browser.text(".play-caption")).contains("step 2, “Count”, cannot", "n < Limit");

      Files.writeString(rootFile, root.replace("Count", "Cuont"));
      assertThat(browser.text(".play-notice")).contains("Top.tla, line 3", "Cuont");

      Files.writeString(baseFile, base.replace("n < Limit", "n < 999").replace("+ 1", "+ 111"));
      Files.writeString(rootFile, root);
      assertThat(state()).startsWith("Step 3").contains("333");

      Files.writeString(baseFile, base);
      browser.find(".play-caption .play-guard");
      press("Undo");
      press("Redo");
      Files.writeString(configFile, config);
      browser.await("document.querySelectorAll('.play-history li').length === 4");
      press("Redo");
      press("Redo");
      assertThat(state()).startsWith("Step 3");
    }
  }

  @Test
  void the_search_keeps_the_keys_that_follow_the_slash() {
    browser.open(site + "readme.html");

    browser.type("/logical clock");

    assertThat(browser.evaluate(browser.find("#query") + ".value")).isEqualTo("logical clock");
    browser.find(".results mark");
    browser.type(BidiBrowser.ENTER);
    browser.await("location.href.endsWith('" + FOLDER + "index.html')");
  }

  @Test
  void the_search_finds_an_action_and_the_arrow_keys_select_it() {
    browser.open(site + "search.html");
    browser.type("receive");
    browser.find(".results a");

    browser.type(BidiBrowser.DOWN);
    assertThat(browser.evaluate("document.activeElement.href"))
        .isEqualTo(site + FOLDER + "side-by-side.html#Receive");
    browser.type(BidiBrowser.UP);
    assertThat(browser.evaluate("document.activeElement.id")).isEqualTo("query");
  }

  @Test
  void the_search_matches_whole_numbers_and_prefers_adjacent_words() {
    browser.open(site + "search.html#figure%208");

    assertThat(browser.text(".results li:first-child p:not(:empty)"))
        .containsPattern("(?i)figure.8");
    assertThat(browser.evaluate("document.querySelector('.results').innerHTML"))
        .doesNotContainPattern("<mark>8</mark>\\d");
  }

  @Test
  void the_search_finds_a_page_first_by_its_title_or_another_name() {
    browser.open(site + "search.html");

    Stream<String> queries =
        Stream.of(
            "split-brain",
            "FLP",
            "two generals",
            "partial synchrony",
            "dual write",
            "eventual consistency",
            "logical clock",
            "lamport clock");
    assertThat(queries.map(query -> results(query).getFirst().substring(site.length())))
        .containsExactly(
            "docs/explanation/split-brain.html",
            "docs/explanation/flp.html",
            "docs/explanation/two-generals.html",
            "docs/explanation/partial-synchrony.html",
            "docs/explanation/dual-writes.html",
            "docs/explanation/eventual-consistency.html",
            FOLDER + "index.html",
            FOLDER + "index.html");
  }

  @Test
  @Tag("long")
  void the_search_of_the_whole_site_finds_protocols_by_their_subject() throws Exception {
    try (LiveBook book = new LiveBook(Site.locate(CATALOG, CATALOG.protocols()), Duration.ZERO);
        ExploreServer server = ExploreServer.start(book, 0)) {
      assertThat(book.file(SearchIndex.FILE).orElseThrow()).hasSizeLessThan(1_000_000);
      browser.open(server.address() + "search.html");

      String consensus = server.address() + "specs/consensus/";
      assertThat(results("leader election"))
          .startsWith(consensus + "raft/index.html")
          .contains(consensus + "multi-paxos/index.html");
      assertThat(results("log compaction")).startsWith(consensus + "raft-snapshot/index.html");
    }
  }

  @Test
  void a_report_that_is_a_file_keeps_its_selected_step() throws Exception {
    Path report = directory.resolve("report.html");
    try (SpecFiles files = CATALOG.extract(CLOCK)) {
      CounterexamplePage.write(
          report, files, CLOCK.model("receive-without-max"), CheckOptions.deterministic());
    }
    browser.open(report.toUri().toString());
    assertThat(browser.text("h1")).contains("violated");
    String first = browser.text(".row.selected");

    browser.type("k");
    String selected = browser.text(".row.selected");
    browser.reload();

    assertThat(browser.text(".row.selected")).isEqualTo(selected).isNotEqualTo(first);
  }

  /** Enters a query, and returns the addresses of its results. */
  private static List<String> results(String query) {
    browser.evaluate(
        "Object.assign(%s, {value: '%s'}).dispatchEvent(new Event('input'))"
            .formatted(browser.find("#query"), query));
    browser.find(".results a");
    String addresses = browser.evaluate("[...document.querySelectorAll('.results a')]");
    return List.of(addresses.split(",", -1));
  }

  /** Returns the state after two steps, a cut and Undo. */
  private static String sendCutAndUndo() {
    click(".sv-card[data-node=p1] [data-action=Send]");
    click(".sv-card[data-node=p2] [data-action=Tick]");
    cut();
    press("Undo");
    return state();
  }

  private static void assertSurvivesReloadBackAndLink(String state) {
    assertThat(state).contains("Cut").doesNotStartWith("Step 0");
    String history = browser.text(".play-history");
    browser.reload();
    assertThat(state()).isEqualTo(state);
    assertThat(browser.text(".play-history")).isEqualTo(history);

    browser.click(browser.find("#search-link"));
    browser.find("#query");
    browser.back();
    assertThat(state()).isEqualTo(state);

    press("Link");
    open(browser.evaluate(browser.find(".play-copy input") + ".value"));
    assertThat(state()).isEqualTo(state);
  }

  /** Returns the number of the step, the banners, the cards, and the cut links of the map. */
  private static String state() {
    browser.find(IDLE);
    return browser.evaluate(
        """
        [".play-counter", ".play-news", ".sv-card", ".play-wire[aria-pressed=true]"]
          .flatMap((selector) => [...document.querySelectorAll(selector)])
          .map((element) => element.matches(".play-wire") ? element.ariaLabel : element.textContent)\
        """);
  }

  /** Returns whether the upper and lower edges of some elements are in view and not covered. */
  private static boolean isInView(String selector) {
    browser.find(selector);
    return Boolean.parseBoolean(
        browser.evaluate(
            """
            [...document.querySelectorAll("%s")].every((element) => {
              const { left, width, top, bottom } = element.getBoundingClientRect();
              return [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint(left + width / 2, y)));
            })\
            """
                .formatted(selector)));
  }

  private static void cut() {
    click(".play-wire text");
  }

  private static void open(String address) {
    browser.open(address);
    browser.find(IDLE);
  }

  private static void click(String selector) {
    browser.click(browser.find(selector));
    browser.find(IDLE);
  }

  private static void press(String label) {
    browser.click(
        "[...document.querySelectorAll('button')].find((each) => each.textContent === '%s')"
            .formatted(label));
    browser.find(IDLE);
  }
}
