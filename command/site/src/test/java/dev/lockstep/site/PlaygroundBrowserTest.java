package dev.lockstep.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.site.internal.explore.Exploration;
import dev.lockstep.site.internal.explore.ExploreServer;
import dev.lockstep.site.internal.explore.ServedPlayground;
import dev.lockstep.site.internal.html.PageTemplate;
import dev.lockstep.site.internal.player.PlayerPages;
import dev.lockstep.site.internal.playground.GraphFiles;
import dev.lockstep.site.internal.playground.Playground;
import dev.lockstep.site.internal.playground.StoredGraph;
import dev.lockstep.site.internal.project.PageFile;
import dev.lockstep.tlc.SpecSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogType;

/**
 * Plays the site's playground, which the browser loads from disk, and the page of {@code lockstep
 * explore}. The profile {@code playground} runs this test.
 */
@Tag("playground")
final class PlaygroundBrowserTest {

  private static final String RAFT = "specs/consensus/raft/play.html";
  private static final String CLOCK = "specs/time/lamport-clock/";
  private static final String EXERCISE = CLOCK + "play.html#exercise:receive-without-tick";
  private static final int PHONE_WIDTH = 390;
  private static final int MAX_TABS = 60;

  /** A small model, because the graphs of Raft's own page take too long for this test. */
  private static final String RAFT_PAGE =
      """
      {"playgrounds": [{"name": "loss", "title": "Elect", "model": "loss", "bounds": "One term."}]}
      """;

  private static final String HOSTILE = "</script><img src=x onerror=document.title=1>";

  @TempDir static Path directory;

  private static Path site;
  private static ChromeDriver browser;

  @BeforeAll
  static void start() throws Exception {
    browser = Chromium.start(directory.resolve("profile"));
    Catalog catalog = SiteFixtures.projectCatalog();
    site = SiteFixtures.clockSite();
    Protocol raft = catalog.protocol("raft");
    PageFile page = PageFile.parse(catalog, raft, RAFT_PAGE);
    PageFile.Playground entry = page.playgrounds().getFirst();
    try (SpecFiles files = catalog.extract(raft);
        Playground playground = Playground.open(files, entry)) {
      write(GraphFiles.path(raft, entry), StoredGraph.of(playground).script());
    }
    String body = new PlayerPages(raft, page, /* isLive= */ false).body();
    write(RAFT, PageTemplate.page(RAFT, "Raft", PageTemplate.Width.FULL, body));
  }

  @AfterAll
  static void quit() {
    if (browser != null) {
      browser.quit();
    }
  }

  @BeforeEach
  void useDesktop() {
    emulate(1280, "light");
  }

  @AfterEach
  void checkThatNoScriptFailed() {
    assertThat(browser.manage().logs().get(LogType.BROWSER).getAll()).isEmpty();
  }

  @Test
  void a_lost_request_can_be_undone_and_the_election_can_be_linked() {
    open(RAFT);
    click(step("s1", "Timeout"));
    assertThat(text(card("s1"))).contains("candidate");

    click("[data-action=LoseMessage]");
    assertThat(text(".play-caption")).contains("Lose RequestVote s1 → s2");
    assertThat(count(".sv-message .play-step")).isZero();

    press("Undo");
    click("[data-action=RcvRequestVote]");
    click("[data-action=RcvVote]");
    click(step("s1", "BecomeLeader"));
    assertThat(text(card("s1"))).contains("leader");
    assertThat(text(".play-verdict")).isEqualTo("Properties hold");

    press("Link");
    String link = copyable();
    load(link);
    assertThat(text(".play-counter")).isEqualTo("Step 4");
    assertThat(text(card("s1"))).contains("leader");

    load(link + ".nostep.other");
    assertThat(text(".play-counter")).isEqualTo("Step 4");
    assertThat(text(".play-caption")).contains("step 5 cannot be taken");

    open(RAFT + "#loss/7.x");
    assertThat(text(".play-counter")).isEqualTo("Step 0");
    assertThat(text(".play-caption")).contains("an initial state that this page does not have");
  }

  @Test
  void play_elects_commits_and_replaces_a_leader_whose_links_are_cut() throws Exception {
    explore(
        playground("raft", "run"),
        () -> {
          play("Play", "waiting");
          String leader = text(".play-news").replaceFirst("(?s)Leader: (s.) leads term 1.*", "$1");
          assertThat(text(card(leader))).contains("leader");

          play("Send a request", "waiting");
          assertThat(text(".play-clients")).contains("v1 is committed at index 2");
          assertThat(text(".play-source")).contains("RcvAppendEntries(i, m) ==");

          press("Pause");
          for (int links = 0; links < 2; links++) {
            find(".play-wire[aria-pressed=false][aria-label*=" + leader + "]").sendKeys(Keys.ENTER);
            awaitPlayer();
          }
          play("Play", "waiting");
          assertThat(text(".play-news"))
              .contains("Stale leader: " + leader, "leads term 2.", "Cut off: " + leader)
              .containsOnlyOnce("Committed")
              .containsOnlyOnce("Leader");
          String counter = text(".play-counter");
          click("[data-to=" + leader + "] [data-action=RcvAppendEntries].refused");
          assertThat(text(".play-caption")).contains("is cut.");
          assertThat(text(".play-counter")).isEqualTo(counter);

          press("Start over");
          click(step("s1", "Timeout"));
          click("[data-to=s2] [data-action=RcvRequestVote]");
          click(step("s2", "Timeout"));
          assertThat(count(".sv-message[data-to=s2]")).as("delivered requests").isZero();
        });
  }

  @Test
  void a_stored_graph_plays_the_normal_run_and_shows_the_source_of_its_last_step() {
    open(CLOCK + "play.html");
    play("Normal run", "paused");

    assertThat(text(".play-caption")).contains("7. ", "The normal run ends here.");
    assertThat(text(".play-source")).contains("Receive(p, m) ==", "Java: ", "receive(");
  }

  @Test
  void a_read_is_stale_only_if_it_begins_after_the_write_has_ended() throws Exception {
    explore(
        playground("cap-register", "available"),
        () -> {
          take("n1 Write", "n2 Read", "n1 Answer", "n2 Answer");
          assertThat(text(".play-clients"))
              .contains("n2 returns version 0")
              .doesNotContain("Stale");

          take("n2 Read", "n2 Answer");
          assertThat(text(".play-news")).contains("Stale read: n2 returns version 0");
          assertThat(text(".play-verdict")).isEqualTo("Stale read");
          assertThat(text(".play-map")).contains("n1").doesNotContain("nothing");
          assertThat(browser.getCurrentUrl()).contains("#available/0.");

          // The last write has the lowest version number.
          press("Start over");
          take("n1 Write", "n1 Answer", "n1 Write", "n1 Answer", "n2 Write", "n2 Answer");
          take("n2 Read", "n2 Answer");
          assertThat(text(".play-verdict")).isNotEqualTo("Stale read");
          take("n1 Read", "n1 Answer");
          assertThat(text(".play-news")).contains("Stale read: n1 returns version 2");
        });
  }

  @Test
  void a_users_spec_gets_buttons_on_its_cards_figures_and_fair_play() throws Exception {
    Files.writeString(
        directory.resolve("Turns.tla"),
        """
        ---- MODULE Turns ----
        EXTENDS Naturals
        CONSTANT Value
        VARIABLES pc, peer, offers
        Init == pc = <<"t1", "t1">> /\\ peer = <<2, 1>> /\\ offers = 0
        (***********************)
        (* A value is offered. *)
        (***********************)
        Offer(v) == offers' = 1 - offers /\\ UNCHANGED <<pc, peer>>
        t1(self) == pc' = [pc EXCEPT ![self] = "Done"] /\\ UNCHANGED <<peer, offers>>
        Next == (\\E v \\in Value : Offer(v)) \\/ \\E self \\in 1..2 : t1(self)
        Unfinished == pc # <<"Done", "Done">>
        ====
        """);
    Files.writeString(
        directory.resolve("Turns.view.json"),
        """
        {"ring": {"owners": "peer"},
         "graph": {"edges": {"asks": ["peer.$from = $to, pc.$from = 't1'"]}}}
        """);
    String config = "INIT Init NEXT Next CONSTANT Value = {v1} INVARIANT Unfinished";
    explore(
        Exploration.ofSpec(new SpecSource("Turns", List.of(directory), "Turns.cfg", config)),
        () -> {
          assertThat(text(step("'2'", "t1"))).isEqualTo("t1");
          assertThat(count(".sv-arc")).isEqualTo(2);
          assertThat(count(".sv-edge.sv-red")).isEqualTo(2);

          click("[data-action=Offer]");
          assertThat(text(".play-caption strong")).isEqualTo("1. Offer (v1)");
          assertThat(text(".play-meaning")).isEqualTo("A value is offered.");

          play("Play", "paused");
          assertThat(text(".play-verdict")).isEqualTo("Violated");
          assertThat(count(".sv-edge")).isZero();
          assertThat(text(".play-history")).contains("node 2: t1");
        });
  }

  @Test
  void strings_of_definitions_are_nodes_and_keys_are_not() throws Exception {
    Files.writeString(
        directory.resolve("Store.tla"),
        """
        ---- MODULE Store ----
        VARIABLES state, value, msgs
        Hub == "hub"
        Worker == {"left", "right"}
        Key == {"x", "y"}
        Init == state = [w \\in Worker |-> "idle"] /\\ value = [k \\in Key |-> 0] /\\ msgs = {}
        Put(k, w) ==
          /\\ msgs' = msgs \\cup {[type |-> "Put", from |-> w, to |-> Hub, key |-> k]}
          /\\ UNCHANGED <<state, value>>
        Next == \\E k \\in Key, w \\in Worker : Put(k, w)
        ====
        """);
    explore(
        Exploration.ofSpec(
            new SpecSource("Store", List.of(directory), "Store.cfg", "INIT Init NEXT Next")),
        () -> {
          take("left Put");

          assertThat(text(".play-caption strong")).isEqualTo("1. left: Put (x)");
          assertThat(count(card("hub"))).isOne();
          assertThat(count(card("x"))).isZero();
        });
  }

  @Test
  void no_message_of_a_users_spec_crosses_a_cut_link_and_captions_show_values() throws Exception {
    Files.writeString(
        directory.resolve("Mail.tla"),
        """
        ---- MODULE Mail ----
        EXTENDS Naturals, Sequences
        VARIABLES got, network
        Proc == 1..3
        Init ==
          /\\ got = [p \\in Proc |-> 0]
          /\\ network = [p \\in Proc |-> [q \\in Proc |->
                         IF q = 2 /\\ p # 2 THEN <<[type |-> "hello"]>> ELSE <<>>]]
        (* The actions follow. *)
        Take(s, sender, seen) ==
          (*********************************************************)
          (* Node s takes a peer's $"hello"$ from $sender$, `seen`. *)
          (*********************************************************)
          /\\ network[sender][s] # <<>>
          /\\ network' = [network EXCEPT ![sender][s] = Tail(@)]
          /\\ got' = [got EXCEPT ![s] = @ + sender]
        Next == \\E p, q \\in Proc : Take(p, q, {q})
        ====
        """);
    String link = ".play-wire[aria-label$='1 and 2']";
    explore(
        Exploration.ofSpec(
            new SpecSource("Mail", List.of(directory), "Mail.cfg", "INIT Init NEXT Next")),
        () -> {
          find(link).sendKeys(Keys.ENTER);
          awaitPlayer();
          play("Play", "waiting");
          assertThat(text(".play-counter")).isEqualTo("Step 1");
          assertThat(text(".play-meaning"))
              .isEqualTo("Node 2 takes a peer's \"hello\" from 3, {3}.");

          click(".refused[data-action=Take]");
          assertThat(text(".play-caption")).contains("The link between 1 and 2 is cut.");
          assertThat(text(".play-counter")).isEqualTo("Step 1");

          find(link).sendKeys(Keys.ENTER);
          awaitPlayer();
          click("[data-action=Take]");
          assertThat(text(".play-counter")).isEqualTo("Step 2");
        });
  }

  @Test
  void equal_messages_in_different_channels_have_their_own_buttons_and_links() throws Exception {
    Files.writeString(
        directory.resolve("Ask.tla"),
        """
        ---- MODULE Ask ----
        EXTENDS Naturals, Sequences
        VARIABLES asked, network
        Proc == 1..3
        Init == asked = [p \\in Proc |-> FALSE] /\\ network = [p \\in Proc |-> [q \\in Proc |-> <<>>]]
        Ask(p) ==
          /\\ ~asked[p] /\\ asked' = [asked EXCEPT ![p] = TRUE]
          /\\ network' = [network EXCEPT ![p] =
                           [q \\in Proc |-> IF q = p THEN <<>> ELSE <<[type |-> "req"]>>]]
        ReceiveReq(p, q) ==
          /\\ network[q][p] # <<>> /\\ network' = [network EXCEPT ![q][p] = Tail(@)]
          /\\ UNCHANGED asked
        Next == \\E p \\in Proc : Ask(p) \\/ \\E q \\in Proc : ReceiveReq(p, q)
        ====
        """);
    String message = ".sv-message[data-from='%d'][data-to='%d']";
    explore(
        Exploration.ofSpec(
            new SpecSource("Ask", List.of(directory), "Ask.cfg", "INIT Init NEXT Next")),
        () -> {
          assertThat(count(".play-wire")).isZero();
          take("'1' Ask");
          assertThat(count(".play-wire")).isEqualTo(2);
          take("'2' Ask");
          assertThat(count(".sv-message .play-step")).isEqualTo(4);
          assertThat(
                  number(
                      "return new Set([...document.querySelectorAll('.play-dot')]"
                          + ".map((dot) => dot.style.transform)).size"))
              .isEqualTo(4);

          find(".play-wire[aria-label$='1 and 2']").sendKeys(Keys.ENTER);
          awaitPlayer();
          for (String blocked : List.of(message.formatted(1, 2), message.formatted(2, 1))) {
            click(blocked + " .refused");
            assertThat(text(".play-caption")).contains("The link between 1 and 2 is cut.");
          }

          click(message.formatted(2, 3) + " .play-step");
          assertThat(count(message.formatted(2, 3) + ".sv-gone")).isOne();
          assertThat(count(".sv-gone")).isOne();
          assertThat(text(".play-caption")).contains("ReceiveReq(3, 2)").doesNotContain("stays");
        });
  }

  @Test
  @Tag("long")
  void a_spec_whose_messages_have_no_known_link_has_no_map() throws Exception {
    Files.writeString(
        directory.resolve("Ring.tla"),
        """
        ---- MODULE Ring ----
        EXTENDS Naturals
        VARIABLES seen, msgs
        Node == 1..3
        Init == seen = [n \\in Node |-> {}] /\\ msgs = [n \\in Node |-> {n}]
        Pass(n) == \\E id \\in msgs[n] :
          /\\ msgs' = [msgs EXCEPT ![n] = @ \\ {id}, ![(n % 3) + 1] = @ \\cup {id}]
          /\\ seen' = [seen EXCEPT ![n] = @ \\cup {id}]
        Next == \\E n \\in Node : Pass(n)
        ====
        """);
    explore(
        Exploration.ofSpec(
            new SpecSource("Ring", List.of(directory), "Ring.cfg", "INIT Init NEXT Next")),
        () -> {
          take("'1' Pass");

          assertThat(count(".sv-message:not(.sv-gone)")).isEqualTo(3);
          assertThat(count(".play-map[hidden]")).isOne();
        });
  }

  @Test
  void the_map_offers_only_the_links_that_messages_cross() throws Exception {
    Files.writeString(
        directory.resolve("Poll.tla"),
        """
        ---- MODULE Poll ----
        CONSTANT RM
        VARIABLES rmState, tmPrepared, msgs
        Init == rmState = [r \\in RM |-> "working"] /\\ tmPrepared = {} /\\ msgs = {}
        RMPrepare(r) ==
          /\\ rmState' = [rmState EXCEPT ![r] = "prepared"]
          /\\ msgs' = msgs \\cup {[type |-> "Prepared", rm |-> r]}
          /\\ UNCHANGED tmPrepared
        TMRcvPrepared(r) ==
          /\\ [type |-> "Prepared", rm |-> r] \\in msgs
          /\\ tmPrepared' = tmPrepared \\cup {r}
          /\\ UNCHANGED <<rmState, msgs>>
        TMForget == tmPrepared = RM /\\ tmPrepared' = {} /\\ UNCHANGED <<rmState, msgs>>
        Next == TMForget \\/ \\E r \\in RM : RMPrepare(r) \\/ TMRcvPrepared(r)
        ====
        """);
    String config = "INIT Init NEXT Next CONSTANT RM = {r1, r2, r3}";
    explore(
        Exploration.ofSpec(new SpecSource("Poll", List.of(directory), "Poll.cfg", config)),
        () -> {
          take("r1 RMPrepare");
          assertThat(count(".play-wire")).isOne();
          find(".play-wire[aria-label$='TM and r1']").sendKeys(Keys.ENTER);
          awaitPlayer();
          play("Play", "waiting");

          assertThat(count(".play-wire")).isEqualTo(3);
          assertThat(count(".play-wire[aria-label*=TM]")).isEqualTo(3);
          assertThat(text(".play-news"))
              .contains("between TM and r1", "At least one message waits.");
          assertThat(text(".play-counter")).isEqualTo("Step 5");
        });
  }

  @Test
  void a_state_without_a_step_is_a_deadlock_unless_the_configuration_allows_it() throws Exception {
    Files.writeString(
        directory.resolve("Once.tla"),
        """
        ---- MODULE Once ----
        VARIABLE done
        Init == done = FALSE
        Finish == ~ done /\\ done' = TRUE
        Next == Finish
        Typed == done \\in BOOLEAN
        ====
        """);
    for (boolean isChecked : List.of(true, false)) {
      String config =
          "INIT Init NEXT Next INVARIANT Typed CHECK_DEADLOCK " + (isChecked ? "TRUE" : "FALSE");
      explore(
          Exploration.ofSpec(new SpecSource("Once", List.of(directory), "Once.cfg", config)),
          () -> {
            click("[data-action=Finish]");

            assertThat(text(".play-verdict")).isEqualTo(isChecked ? "Deadlock" : "Properties hold");
            assertThat(text(".play-caption"))
                .contains(isChecked ? "~ done" : "No step can change this state.");
          });
    }
  }

  @Test
  void play_names_the_crashed_node_that_it_waits_for_and_goes_on_after_its_restart()
      throws Exception {
    explore(
        playground("saga", "run"),
        () -> {
          take("orchestrator Crash");
          play("Play", "waiting");
          assertThat(text(".play-caption")).contains("orchestrator is down", "“Restart”");

          take("orchestrator Restart");
          find(".play[aria-busy=false][data-play=waiting] .play-news .good");
          assertThat(text(".play-caption")).contains("Play has reached its goal");
        });
  }

  @Test
  void a_clean_stop_does_not_look_like_a_crash() throws Exception {
    Files.writeString(
        directory.resolve("Lamp.tla"),
        """
        ---- MODULE Lamp ----
        CONSTANTS Node, Liar
        VARIABLE up
        Init == up = [n \\in Node |-> TRUE]
        End(n) == up[n] /\\ up' = [up EXCEPT ![n] = FALSE]
        Burn(n) == up[n] /\\ up' = [up EXCEPT ![n] = FALSE]
        Next == \\E n \\in Node : End(n) \\/ Burn(n)
        ====
        """);
    Files.writeString(
        directory.resolve("Lamp.view.json"),
        """
        {"faulty": "Liar", "actions": {"End": "stop", "Burn": "crash"}}
        """);
    String config = "INIT Init NEXT Next CONSTANTS Node = {n1, n2, n3} Liar = {n3}";
    explore(
        Exploration.ofSpec(new SpecSource("Lamp", List.of(directory), "Lamp.cfg", config)),
        () -> {
          take("n1 End", "n2 Burn");

          assertThat(text(card("n1") + " .sv-badge.sv-grey")).isEqualTo("stopped");
          assertThat(text(card("n2") + " .sv-badge.sv-red")).isEqualTo("crashed");
          assertThat(text(card("n3") + " .sv-badge.sv-red")).isEqualTo("faulty");
        });
  }

  @Test
  void steps_that_cannot_be_taken_show_their_guard_or_their_bound() {
    open(RAFT);
    click(step("s1", "Timeout"));

    click(step("s1", "Timeout"));
    assertThat(text(".play-counter")).isEqualTo("Step 1");
    assertThat(text(".play-caption")).contains("The protocol allows this step", "MaxElections");
    assertThat(copyable()).matches("lockstep explore raft --playground loss --start 0(\\.\\w+){2}");

    click(".play-refused summary");
    find(".play-refused .play-guard");
    assertThat(text(".play-refused ul")).contains("s1: Become leader", "IsQuorum", "Raft.tla:");
  }

  @Test
  void an_election_needs_only_the_keyboard() {
    open(RAFT);
    for (String action : List.of("Timeout", "RcvRequestVote", "RcvVote", "BecomeLeader")) {
      tabTo("[data-action=" + action + "]");
      new Actions(browser).sendKeys(Keys.ENTER).perform();
      awaitPlayer();
      assertThat(count(".play-step:focus")).as("a step has the focus after " + action).isOne();
    }
    assertThat(find(".play [role=status]").getDomProperty("textContent"))
        .contains("s1: Become leader", "role of s1: candidate → leader");

    new Actions(browser).keyDown(Keys.CONTROL).sendKeys("z").keyUp(Keys.CONTROL).perform();
    awaitPlayer();
    assertThat(text(".play-counter")).isEqualTo("Step 3");
  }

  @Test
  void an_exercise_is_solved_without_blaming_the_real_protocol() {
    open(EXERCISE);
    assertThat(text(".play-exercise")).contains("broken on purpose").doesNotContain("Hint.");
    press("Hint");
    assertThat(text(".play-exercise")).contains("Hint.");

    click(step("p1", "Send"));
    click(".sv-message [data-action=Receive]");

    assertThat(text(".play-caption.good"))
        .contains("Solved!", "in the broken version", "The real protocol", "forbids step 2");
    assertThat(text(".play-properties")).contains("violated");
  }

  @Test
  void the_solution_marks_the_forbidden_step_and_shows_both_definitions() {
    open(EXERCISE);
    press("Show the solution");
    assertThat(text(".play-changes")).contains("in the real protocol", "in this exercise");
    assertThat(text(".play-history")).containsOnlyOnce("The real protocol forbids this step.");

    press("Next");
    press("Next");

    assertThat(text(".play-counter")).isEqualTo("Step 2 of 2");
    assertThat(text(".play-caption")).contains("forbids this step").doesNotContain("Solved");
  }

  @Test
  void the_page_of_a_protocol_opens_with_its_playground() {
    open(CLOCK + "index.html");
    click(step("p1", "Send"));

    assertThat(find(".play-about a").getDomAttribute("href")).matches("play.html#[\\w-]+/0\\.\\w+");
    assertThat(count("a[href='play.html#exercise:receive-without-tick']")).isPositive();
  }

  @Test
  void one_click_plays_the_protocol_in_its_page() {
    open(CLOCK + "index.html");

    press("Play");

    assertThat(find(".play-history li + li")).isNotNull();
    assertThat(text(".play-counter")).isNotEqualTo("Step 0");
  }

  @Test
  void both_themes_fit_on_a_phone() {
    Map<String, String> grounds =
        Map.of("light", "rgba(255, 255, 255, 1)", "dark", "rgba(19, 22, 27, 1)");
    grounds.forEach(
        (theme, ground) -> {
          emulate(PHONE_WIDTH, theme);
          open(RAFT);
          click(step("s1", "Timeout"));
          click(step("s1", "Timeout"));
          assertThat(find("[data-action=RcvRequestVote]").getCssValue("background-color"))
              .isEqualTo(ground);
          assertFits();
          open(EXERCISE);
          press("Show the solution");
          assertFits();
        });
  }

  @Test
  void explore_remembers_a_violation_and_names_what_it_does_not_check() throws Exception {
    Files.writeString(
        directory.resolve("Flip.tla"),
        """
        ---- MODULE Flip ----
        VARIABLE on
        Init == on = FALSE
        Flip == on' = ~on
        StaysOff == [](~on) /\\ <>on
        ====
        """);
    SpecSource source =
        new SpecSource(
            "Flip", List.of(directory), "Flip.cfg", "INIT Init NEXT Flip PROPERTY StaysOff");
    try (ServedPlayground served =
            ServedPlayground.start(Exploration.ofSpec(source), Duration.ofMinutes(1));
        ExploreServer server = ExploreServer.start(served, 0)) {
      load(server.address().toString());
      assertThat(text(".play-verdict")).isEqualTo("Checked properties hold");
      assertThat(text(".play-side")).contains("Not checked here: a part of StaysOff");

      click("[data-action=Flip]");
      click("[data-action=Flip]");

      assertThat(text(".play-verdict")).isEqualTo("Violated earlier");
      assertThat(text(".play-properties")).contains("violated at step 1");
      browser.get("about:blank");
    }
  }

  @Test
  void explore_shows_values_as_text_and_survives_an_evaluation_error() throws Exception {
    Path module = directory.resolve("Notes.tla");
    Files.writeString(
        module,
        """
        ---- MODULE Notes ----
        EXTENDS Naturals
        VARIABLES note, n
        Init == note = "" /\\ n \\in 0..1
        \\* Writes %1$s down.
        Write(text) == note' = text /\\ UNCHANGED n
        Count == n' = n + 1 + (0 \\div (3 - n)) /\\ UNCHANGED note
        Next == Count \\/ \\E text \\in {"%1$s", "plain"} : Write(text)
        Small == n < 2
        ====
        """
            .formatted(HOSTILE));
    SpecSource source =
        new SpecSource(
            "Notes", List.of(directory), "Notes.cfg", "INIT Init NEXT Next CONSTRAINT Small");
    try (ServedPlayground served =
            ServedPlayground.start(Exploration.ofSpec(source), Duration.ofMinutes(1));
        ExploreServer server = ExploreServer.start(served, 0)) {
      load(server.address().toString());
      find(".play-initial input").sendKeys(Keys.ARROW_UP);
      awaitPlayer();

      click("[data-action=Write]");
      click(".play-menu button");
      assertThat(text(".sv-card")).contains("</script><img src=x");
      assertThat(text(".play-caption")).contains("Writes " + HOSTILE);
      assertThat(count("img")).isZero();
      assertThat(browser.getTitle()).startsWith("Notes");

      click("[data-action=Count]");
      assertThat(text(".play-caption")).contains("violates the model's bound Small");
      click("[data-action=Count]");
      assertThat(text(".play-error")).contains("Notes.tla, line 7");

      press("Undo");
      click("[data-action=Write]");
      click(".play-menu button:not(.idle)");
      assertThat(text(".sv-card")).contains("plain");
      browser.get("about:blank");
    }
  }

  private static Exploration playground(String protocol, String name) {
    return new Exploration(Exploration.Kind.PROTOCOL, protocol, List.of(protocol, name), "");
  }

  private static void explore(Exploration exploration, Runnable reader) throws Exception {
    try (ServedPlayground served = ServedPlayground.start(exploration, Duration.ofMinutes(1));
        ExploreServer server = ExploreServer.start(served, 0)) {
      load(server.address().toString());
      reader.run();
      browser.get("about:blank");
    }
  }

  /** Presses a button at the highest speed, and waits until Play is in the given state. */
  private static void play(String button, String state) {
    browser.executeScript("document.querySelector('.play-bar select').value = '8'");
    press(button);
    find(".play[aria-busy=false][data-play=" + state + "]");
  }

  /** Takes steps, each of which is given as a node and an action. */
  private static void take(String... steps) {
    for (String step : steps) {
      String[] words = step.split(" ", 2);
      click(step(words[0], words[1]));
    }
  }

  private static void write(String path, String text) throws IOException {
    Files.createDirectories(site.resolve(path).getParent());
    Files.writeString(site.resolve(path), text);
  }

  private static void emulate(int width, String theme) {
    browser.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", 900, "deviceScaleFactor", 1, "mobile", false));
    browser.executeCdpCommand(
        "Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", theme))));
  }

  private static void assertFits() {
    assertThat(number("return innerWidth")).isEqualTo(PHONE_WIDTH);
    assertThat(
            number(
                "const page = document.documentElement; return page.scrollWidth -"
                    + " page.clientWidth"))
        .isZero();
  }

  private static void open(String page) {
    load(site.toUri() + page);
  }

  private static void load(String address) {
    // Otherwise an address that differs only in its fragment would not load the page again.
    browser.get("about:blank");
    browser.get(address);
    awaitPlayer();
  }

  private static void awaitPlayer() {
    find(".play[aria-busy=false]");
  }

  private static String card(String node) {
    return ".sv-card[data-node=" + node + "]";
  }

  private static String step(String node, String action) {
    return card(node) + " [data-action=" + action + "]";
  }

  private static void click(String selector) {
    click(find(selector));
  }

  private static void click(WebElement element) {
    // The bar and the caption cover the edges of the window.
    browser.executeScript("arguments[0].scrollIntoView({block: 'center'})", element);
    element.click();
    awaitPlayer();
  }

  private static void press(String label) {
    click(browser.findElement(By.xpath("//button[text()='" + label + "']")));
  }

  /** Presses Tab until an element that matches the selector has the focus. */
  private static void tabTo(String selector) {
    for (int tabs = 0; tabs < MAX_TABS && count(selector + ":focus") == 0; tabs++) {
      new Actions(browser).sendKeys(Keys.TAB).perform();
    }
    assertThat(count(selector + ":focus")).as(selector).isOne();
  }

  private static String copyable() {
    return Objects.requireNonNull(find(".play-copy input").getDomProperty("value"));
  }

  private static WebElement find(String selector) {
    return browser.findElement(By.cssSelector(selector));
  }

  private static String text(String selector) {
    return find(selector).getText();
  }

  /** Counts elements without waiting for the first one to appear. */
  private static long count(String selector) {
    return number("return document.querySelectorAll(arguments[0]).length", selector);
  }

  private static long number(String script, Object... arguments) {
    return (Long) Objects.requireNonNull(browser.executeScript(script, arguments));
  }
}
