package dev.lockstep.diagram.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.MissingNode;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the nodes, the actors and the fates of messages in specs that declare no diagram. */
final class GuessedRolesTest {

  private static final String POST =
      """
      VARIABLES wire, got, faults
      Peer == {"a", "b"}
      Ping(p) == [type |-> "ping", from |-> "hub", to |-> p]
      Init == wire = <<>> /\\ got = 0 /\\ faults = 0
      Ask(p) == wire' = Append(wire, Ping(p)) /\\ UNCHANGED <<got, faults>>
      Pop == wire # <<>> /\\ wire' = Tail(wire)
      Take == Pop /\\ got' = got + 1 /\\ UNCHANGED faults
      Glitch == Pop /\\ UNCHANGED <<got, faults>>
      ReceiveOld == Pop /\\ UNCHANGED <<got, faults>>
      Lose == Pop /\\ faults' = faults + 1 /\\ UNCHANGED got
      Next == Take \\/ Glitch \\/ ReceiveOld \\/ Lose \\/ \\E p \\in Peer : Ask(p)
      """;

  @TempDir private Path directory;

  @SuppressWarnings("NullAway.Init") // Each test loads its own spec.
  private Spec spec;

  @AfterEach
  void close() {
    spec.close();
  }

  @Test
  void a_message_is_lost_only_if_its_step_changes_nothing_else() throws Exception {
    load(POST, "");

    assertThat(play("Ask(\"a\")", "Take")).containsExactly("hub", "a RECEIVED from 0");
    assertThat(play("Ask(\"b\")", "ReceiveOld")).endsWith("b RECEIVED from 0");
    assertThat(play("Ask(\"a\")", "Glitch")).endsWith("nobody LOST from 0");
    assertThat(play("Ask(\"a\")", "Lose")).endsWith("nobody REMOVED from 0");

    Files.writeString(directory.resolve("M.view.json"), "{\"actions\": {\"Lose\": \"loss\"}}");
    assertThat(play("Ask(\"a\")", "Lose")).endsWith("nobody LOST from 0");
    assertThat(play("Ask(\"a\")", "Glitch")).endsWith("a RECEIVED from 0");
  }

  @Test
  @Tag("ci")
  void equal_messages_in_different_channels_keep_their_senders() throws Exception {
    load(
        """
        VARIABLES chan, n
        Proc == 1..2
        Init == chan = [p \\in Proc |-> [q \\in Proc |-> <<>>]] /\\ n = 0
        Say(p, q) == chan' = [chan EXCEPT ![p][q] = <<[type |-> "hi"]>>] /\\ UNCHANGED n
        Hear(q, p) == chan[p][q] # <<>> /\\ chan' = [chan EXCEPT ![p][q] = <<>>] /\\ n' = n + 1
        Next == \\E p, q \\in Proc : Say(p, q) \\/ Hear(q, p)
        """,
        "");

    assertThat(play("Say(1, 2)", "Say(2, 1)", "Hear(1, 2)", "Hear(2, 1)"))
        .containsExactly("1", "2", "1 RECEIVED from 1", "2 RECEIVED from 0");
  }

  @Test
  @Tag("ci")
  void a_key_is_no_node_and_a_string_of_a_definition_can_be_one() throws Exception {
    load(
        """
        CONSTANT Doc
        VARIABLES copy, owner
        Office == {"rome", "oslo"}
        Init == copy = [o \\in Office |-> {}] /\\ owner = [k \\in Doc |-> "none"]
        Fetch(k, o) == copy' = [copy EXCEPT ![o] = {k}] /\\ owner' = [owner EXCEPT ![k] = o]
        Expire(k) == owner' = [owner EXCEPT ![k] = "gone"] /\\ UNCHANGED copy
        Next == \\E k \\in Doc : Expire(k) \\/ \\E o \\in Office : Fetch(k, o)
        """,
        "CONSTANT Doc = {d1, d2}");

    assertThat(nodes().families())
        .containsExactly(new Nodes.Family("Office", List.of("oslo", "rome")));
    assertThat(play("Fetch(d1, \"rome\")", "Expire(d1)")).containsExactly("rome", "nobody");
  }

  @Test
  @Tag("ci")
  void a_number_that_only_equals_a_node_takes_no_step() throws Exception {
    load(
        """
        VARIABLES seen, price
        Worker == 1..2
        Lot == 1..2
        Init == seen = [w \\in Worker |-> 0] /\\ price = [l \\in Lot |-> 0]
        Look(l, w) == seen' = [seen EXCEPT ![w] = l] /\\ UNCHANGED price
        Raise(l) == price' = [price EXCEPT ![l] = 1] /\\ UNCHANGED seen
        Next == \\E l \\in Lot : Raise(l) \\/ \\E w \\in Worker : Look(l, w)
        """,
        "");

    assertThat(nodes().variables()).containsExactly("seen");
    assertThat(play("Look(1, 2)", "Raise(1)")).containsExactly("2", "nobody");
  }

  @Test
  @Tag("ci")
  void each_process_of_an_algorithm_has_a_lane_and_only_its_own_variables() throws Exception {
    load(
        """
        (* --algorithm M {
          variables stack3 = <<7, 8, 9>>, slots = [i \\in 0..2 |-> 0];
          process (Main = 0) { start: slots[1] := 1; }
          process (T \\in 1..2) variables mine = 0; { take: mine := Head(stack3); }
        } *)
        """,
        "");

    assertThat(nodes().variables()).containsExactlyInAnyOrder("pc", "mine");
    assertThat(play("start", "take(2)")).containsExactly("0", "2");

    // A step that fails an assertion leaves the state as it is.
    var state = spec.initialStates().getFirst().values();
    Roles roles = Roles.of(Optional.empty(), spec, state);
    assertThat(
            Exchange.of(roles, new ActionCall("start", List.of()), Optional.empty(), state, state)
                .actor())
        .contains("0");
  }

  private void load(String body, String constants) throws Exception {
    Files.writeString(
        directory.resolve("M.tla"),
        "---- MODULE M ----\nEXTENDS Naturals, Sequences\n" + body + "====\n");
    spec =
        Spec.load(
            new SpecSource("M", List.of(directory), "M.cfg", "INIT Init NEXT Next " + constants));
  }

  private Nodes nodes() throws Exception {
    return new Nodes(spec, MissingNode.getInstance(), spec.initialStates().getFirst().values());
  }

  /** Returns the actor of each step, and the fate and the sending step of each ended message. */
  private List<String> play(String... calls) throws Exception {
    SpecState state = spec.initialStates().getFirst();
    Roles roles = Roles.of(Optional.empty(), spec, state.values());
    SequenceModel model = new SequenceModel(roles, state.values());
    List<String> rows = new ArrayList<>();
    for (String call : calls) {
      SpecStep step =
          spec.successors(state).stream()
              .filter(each -> each.action().toString().equals(call))
              .findFirst()
              .orElseThrow();
      Exchange exchange =
          Exchange.of(
              roles, step.action(), Optional.empty(), state.values(), step.target().values());
      model.step(rows.size(), exchange);
      StringBuilder row = new StringBuilder(exchange.actor().orElse("nobody"));
      model.flights().stream()
          .filter(flight -> flight.endRow() == rows.size())
          .forEach(flight -> row.append(" " + flight.fate() + " from " + flight.sentRow()));
      rows.add(row.toString());
      state = step.target();
    }
    return rows;
  }
}
