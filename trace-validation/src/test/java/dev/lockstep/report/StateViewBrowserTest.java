package dev.lockstep.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.report.internal.PageJson;
import dev.lockstep.report.internal.ValueTable;
import dev.lockstep.report.internal.ViewSettings;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.spec.Engine;
import dev.lockstep.tlc.internal.spec.PackedFile;
import dev.lockstep.tlc.internal.spec.SpecState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the state view in a real browser, on the first step of small specs. It runs only with
 * {@code -Dlockstep.browser=PATH}, where PATH is the Chromium executable.
 */
@Tag("browser")
@Timeout(value = 2, unit = TimeUnit.MINUTES)
final class StateViewBrowserTest {

  /** A script that shows the step, and lists the cards, the boxes and the messages. */
  private static final String SCRIPT =
      """
      const values = new Values(run);
      const [before, state] = run.states.map((numbers) => numbers.map((number) => values.get(number)));
      const view = new StateView(run.settings, run.variables, before);
      document.body.append(view.element);
      view.show(state, before, { rejected: "Send(commit=4)" });
      const all = (selector) => [...view.element.querySelectorAll(selector)];
      const words = (element) => element.innerText.replace(/\\s+/g, " ").trim();
      document.body.append(h("pre", { id: "said" }, [
        "elements " + all("*").length,
        "arrows " + all(".sv-arrow circle").length,
        ...all(".sv-card").map((card) => (card.matches(".sv-down") ? "dimmed " : "card ") + words(card)),
        ...all(":is(.sv-card, .sv-grid) .sv-slot").map((slot) => "box " + slot.title),
        ...all(".sv-progress tr").map((row) => "row " + [...row.cells].map((cell) => cell.firstChild?.title ?? cell.innerText).join("|")),
        ...all(".sv-marked").slice(0, 1).map(() => view.describeEntry(state, "Send(commit=4)")),
        ...all(".sv-message").map((message) => "message " + words(message)),
      ].join("\\n")));
      """;

  @TempDir Path directory;

  @Test
  void logs_roles_and_a_bag_of_messages_need_no_hints() throws Exception {
    List<String> said =
        show(
            """
            CONSTANTS s1, s2, Key
            VARIABLES role, term, log, store, net
            E(t) == [term |-> t, value |-> "x"]
            M(type, i, j) == [mtype |-> type, msource |-> i, mdest |-> j]
            Init == /\\ role = (s1 :> "leader" @@ s2 :> "follower") /\\ term = (s1 :> 2 @@ s2 :> 2)
                    /\\ log = (s1 :> <<>> @@ s2 :> <<E(2), E(2)>>) /\\ store = [k \\in Key |-> 0]
                    /\\ net = (M("Append", s1, s2) :> 1)
            Next == /\\ role' = [role EXCEPT ![s1] = "crashed"] /\\ term' = [term EXCEPT ![s2] = 1]
                    /\\ log' = [log EXCEPT ![s2] = <<E(1)>>] /\\ UNCHANGED store
                    /\\ net' = (M("Ack", s2, s1) :> 2)
            """,
            "CONSTANTS s1 = s1 s2 = s2 Key = {k1, k2}",
            "{}");

    assertThat(said)
        .contains(
            "dimmed s1 leader → crashed term 2",
            "box Entry 1: term 1, value x, overwrites term 2, value x",
            "box Entry 2: term 2, value x, removed",
            "card shared k1 k2 store 0 0",
            "message Ack s2 → s1 ×2 new",
            "message Append s1 → s2 removed",
            "arrows 2")
        .contains("card s2 follower term 2 → 1");
  }

  @Test
  void a_long_entry_is_shown_whole_with_the_names_of_its_fields() throws Exception {
    List<String> said =
        show(
            """
            VARIABLES journal
            Step == [name |-> "charge the card", promise |-> [state |-> "resolved", timer |-> FALSE]]
            Init == journal = <<>>
            Next == journal' = <<Step>>
            """,
            "",
            "{}");

    assertThat(said)
        .contains("card state journal 1 name charge the card, state resolved, timer false");
  }

  @Test
  void numbered_processes_get_cards_and_channels_give_the_endpoints() throws Exception {
    List<String> said =
        show(
            """
            VARIABLES pc, queue, chan
            Init == /\\ pc = [p \\in 1..2 |-> "wait"] /\\ queue = <<7>>
                    /\\ chan = [p \\in 1..2 |-> [q \\in 1..2 |-> <<>>]]
            Next == /\\ pc' = [pc EXCEPT ![2] = "cs"] /\\ queue' = <<7, 8>>
                    /\\ chan' = [chan EXCEPT ![2][1] = <<"ping", "ping">>]
            """,
            "",
            "{}");

    assertThat(said)
        .contains("card node 1 wait", "card node 2 wait → cs", "card shared queue 1 7 2 8")
        .filteredOn("message ping 2 → 1 new"::equals)
        .hasSize(2);
  }

  @Test
  void a_record_for_each_node_is_split_and_text_stays_text() throws Exception {
    List<String> said =
        show(
            """
            VARIABLES node, inbox
            Node == {"alice", "<b>"}
            Init == /\\ node = [n \\in Node |-> [state |-> "idle", seen |-> {}]]
                    /\\ inbox = [n \\in Node |-> {}]
            Next == /\\ node' = [node EXCEPT !["alice"].seen = {"<i>"}]
                    /\\ inbox' = [inbox EXCEPT !["alice"] = {[type |-> "Hi", n |-> 1]}]
            """,
            "",
            "{}");

    assertThat(said)
        .contains(
            "card &lt;b&gt; idle seen empty",
            "card alice idle seen + &lt;i&gt;",
            "message Hi to alice new n 1");
  }

  @Test
  void logs_that_only_indexes_reveal_stand_in_a_grid_with_the_rejected_entry() throws Exception {
    List<String> said =
        show(
            """
            VARIABLES sent, acked
            Init == sent = [n1 |-> 3, n2 |-> 1] /\\ acked = <<[n1 |-> 2, n2 |-> 0], [n1 |-> 1, n2 |-> 1]>>
            Next == UNCHANGED <<sent, acked>>
            """,
            "",
            """
            {"nodes": ["sent"], "logs": {"confirmed": "acked.$term.$node", "sent": "sent.$node", "mark": "commit"}}
            """);

    assertThat(said)
        .contains(
            "row entry|1|2|3|4",
            "row n1|confirmed|confirmed|sent|",
            "row n2|confirmed|||",
            "Before the violation, no node had confirmed entry 4 (n1 up to 2, n2 up to 1).");
  }

  @Test
  void hints_place_fold_and_number_the_variables() throws Exception {
    List<String> said =
        show(
            """
            VARIABLES log, base, commit, history, ok
            Init == log = <<5, 6>> /\\ base = 10 /\\ commit = 11 /\\ history = {} /\\ ok = TRUE
            Next == log' = <<6, 7>> /\\ base' = 11 /\\ commit' = 12 /\\ history' = {1} /\\ ok' = FALSE
            """,
            "",
            """
            {"cards": {"db": ["log", "base", "commit", "history", "ok"]}, "down": {"ok": false},
             "variables": {"log": {"offset": "base", "prefix": "commit"}, "history": {"show": "folded"},
                           "base": {"when": {"ok": true}}, "ok": {"show": "folded"}}}
            """);

    assertThat(said.subList(2, said.size()))
        .containsExactly(
            "dimmed db down log 11 5 12 6 13 7 commit 11 → 12",
            "box Entry 11: 5, removed",
            "box Entry 12: 6 (within commit)",
            "box Entry 13: 7, added");
  }

  @Test
  void large_states_are_folded_but_their_changes_are_shown() throws Exception {
    List<String> said =
        show(
            """
            VARIABLES pc, next, log, seen, msgs
            Init == /\\ pc = [p \\in 1..100 |-> "wait"] /\\ next = [p \\in 1..100 |-> [q \\in 1..100 |-> 0]]
                    /\\ log = [n \\in 1..10000 |-> n] /\\ seen = 1..10000
                    /\\ msgs = [from : 1..100, to : 1..100, type : {"Ping"}]
            Next == /\\ pc' = [pc EXCEPT ![77] = "cs"] /\\ log' = [log EXCEPT ![5000] = 0]
                    /\\ msgs' = msgs \\cup {[from |-> 77, to |-> 99, type |-> "Pong"]}
                    /\\ UNCHANGED <<next, seen>>
            """,
            "",
            "{}");

    assertThat(Integer.parseInt(said.getFirst().replace("elements ", ""))).isLessThan(3000);
    assertThat(said)
        .contains("box Entry 5000: 0, overwrites 5000", "message Pong 77 → 99 new")
        .anyMatch(line -> line.startsWith("card node 77 wait → cs"));
  }

  @Test
  void names_that_only_resemble_a_network_or_a_crash_are_plain_variables() throws Exception {
    List<String> said =
        show(
            """
            VARIABLES caughtUp, rcvdMsgs, network, msgs
            N == {"n1", "n2"}
            M == [type |-> "Hi", from |-> "n1", to |-> "n2"]
            Init == /\\ caughtUp = [n \\in N |-> FALSE] /\\ rcvdMsgs = [n \\in N |-> {}]
                    /\\ network = {<<"n1", "n2">>} /\\ msgs = {M}
            Next == /\\ rcvdMsgs' = [rcvdMsgs EXCEPT !["n2"] = {M}] /\\ msgs' = {}
                    /\\ UNCHANGED <<caughtUp, network>>
            """,
            "",
            "{}");

    assertThat(said).noneMatch(line -> line.startsWith("dimmed"));
    assertThat(said)
        .filteredOn(line -> line.startsWith("message"))
        .containsExactly("message Hi n1 → n2 removed");
  }

  @Test
  void different_values_never_read_the_same_in_a_change_or_as_keys() throws Exception {
    List<String> said =
        show(
            """
            CONSTANTS None, Nil
            VARIABLES owner, n, text, f
            Long == "the first fifty characters of both strings are equal: "
            Init == /\\ owner = None /\\ n = 1 /\\ text = Long \\o "a"
                    /\\ f = ({"a, b"} :> 7 @@ {"a", "b"} :> 8)
            Next == owner' = Nil /\\ n' = "1" /\\ text' = Long \\o "b" /\\ UNCHANGED f
            """,
            "CONSTANTS None = None Nil = Nil",
            "{}");

    assertThat(String.join("\n", said))
        .contains("None → Nil", "1 → \"1\"", "equal: a\" → …", "equal: b\"", "f 8 7");
  }

  private List<String> show(String body, String constants, String hints) throws Exception {
    Files.writeString(
        directory.resolve("M.tla"),
        "---- MODULE M ----\nEXTENDS Naturals, Sequences, TLC\n" + body + "====");
    Files.writeString(directory.resolve("M.view.json"), hints);
    String run =
        firstStep(
            new SpecSource("M", List.of(directory), "M.cfg", "INIT Init NEXT Next " + constants));
    StringBuilder page = new StringBuilder("<!DOCTYPE html><meta charset='utf-8'><style>");
    for (String style : ViewSettings.STYLES) {
      page.append(PackedFile.text(ViewSettings.class, style));
    }
    page.append("</style><button id='theme'></button><script>");
    page.append(PackedFile.text(ViewSettings.class, "common.js"));
    for (String script : ViewSettings.SCRIPTS) {
      page.append(PackedFile.text(ViewSettings.class, script));
    }
    page.append("const run = ").append(run).append(";\n").append(SCRIPT).append("</script>");
    List<String> said = BrowserTest.said(directory, page.toString(), 800);
    assertThat(String.join("\n", said)).doesNotContain(":&gt;", "|-", "@@", "&lt;&lt;");
    return said;
  }

  private static String firstStep(SpecSource source) throws Exception {
    try (Spec spec = Spec.load(source, Engine.TLC)) {
      SpecState before = spec.initialStates().getFirst();
      ValueTable table = new ValueTable();
      List<List<Integer>> states =
          List.of(before, spec.successors(before).getFirst().target()).stream()
              .map(state -> state.values().values().stream().map(table::indexOf).toList())
              .toList();
      Object settings = ViewSettings.of(spec, source, Optional.empty(), before.values());
      return PageJson.of(
          json -> {
            json.writeStartObject();
            json.writePOJOField("settings", settings);
            json.writePOJOField("variables", before.values().keySet());
            json.writePOJOField("states", states);
            json.writeFieldName("values");
            table.write(json);
            json.writeEndObject();
          });
    }
  }
}
