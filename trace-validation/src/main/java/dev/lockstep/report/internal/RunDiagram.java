package dev.lockstep.report.internal;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.lockstep.diagram.internal.Exchange;
import dev.lockstep.diagram.internal.Roles;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.value.TlaValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The sequence diagram of a run whose states are all known, such as a counterexample. The caller
 * adds the rows in order. Nothing is evaluated, so the diagram shows exactly the given states. This
 * class is not thread-safe.
 */
public final class RunDiagram {

  /** The value of a variable that a state lacks, because its evaluation has failed. */
  private static final TlaValue UNDEFINED = new TlaValue.ModelValue("(no value)");

  // The kinds of rows, as the page's script numbers them.
  private static final int START = 0;
  private static final int STEP = 1;
  private static final int BLOCKED = 4;
  private static final int BROKEN = 5;
  private static final int COMMENT = 7;
  private static final int REFUSED = 8;
  private static final int MISTAKE = 10;
  private static final int REACHED = 11;

  private record Row(
      int kind,
      long number,
      String text,
      Optional<ActionCall> action,
      Optional<String> lane,
      Optional<ArrayNode> edits,
      String note,
      List<Mark> marks) {}

  private final Roles roles;
  private final JsonNode view;
  private final DiagramJson diagram;
  private final List<Row> rows = new ArrayList<>();
  private final SortedMap<String, TlaValue> start;
  private SortedMap<String, TlaValue> state;
  private long number;
  private final Map<Integer, String> placeOfRow = new TreeMap<>();
  private final Map<String, List<String>> sources = new TreeMap<>();

  /**
   * Begins a diagram.
   *
   * @param text the text of the first row
   * @param number the number of the first row; the steps get the following numbers
   */
  public RunDiagram(SpecLayout layout, String text, long number, Map<String, TlaValue> start) {
    this.roles = layout.roles();
    this.view = layout.view();
    this.diagram = new DiagramJson(roles, layout.names(), start);
    this.start = new TreeMap<>(start);
    this.state = this.start;
    this.number = number;
    add(START, text, Optional.empty(), "");
  }

  /** Adds a step, with its action if that is known. */
  public void step(Optional<ActionCall> action, Map<String, TlaValue> target) {
    Optional<Exchange> exchange =
        action.map(call -> Exchange.of(roles, call, Optional.empty(), state, target));
    advance(action, exchange.flatMap(Exchange::actor), target, "");
    exchange.ifPresent(each -> diagram.step(rows.size() - 1, each, Optional.empty()));
  }

  /** Adds a step that was tried without effect, with a few words that say so. */
  public void attempt(ActionCall action, Map<String, TlaValue> target, String note) {
    advance(Optional.of(action), roles.lane(action), target, note);
  }

  private void advance(
      Optional<ActionCall> action,
      Optional<String> lane,
      Map<String, TlaValue> target,
      String note) {
    SortedMap<String, TlaValue> after = new TreeMap<>();
    start.keySet().forEach(name -> after.put(name, target.getOrDefault(name, UNDEFINED)));
    ArrayNode edits = EditJson.between(state.values(), after.values(), diagram.values);
    state = after;
    number++;
    String text = action.map(diagram::name).orElse("a step");
    rows.add(
        new Row(STEP, number, text, action, lane, Optional.of(edits), note, new ArrayList<>()));
  }

  /** Adds a step for which there is no next state. */
  public void blocked(ActionCall action) {
    number++;
    add(BLOCKED, diagram.name(action), Optional.of(action), "");
  }

  /** Adds a step that is not taken and gets no number, with the reason. */
  public void refused(ActionCall action, String why) {
    add(REFUSED, diagram.name(action), Optional.of(action), why);
  }

  /** Adds a comment between two steps. */
  public void comment(String text) {
    add(COMMENT, text, Optional.empty(), "");
  }

  /** Gives the latest row the place of its action in the spec, and the lines there. */
  public void source(String place, Supplier<List<String>> lines) {
    placeOfRow.put(rows.size() - 1, place);
    sources.computeIfAbsent(place, _ -> lines.get());
  }

  /** Marks the latest row. The page opens at the mistake, or else at the first mark. */
  public void mark(Mark mark) {
    rows.getLast().marks().add(mark);
  }

  private void add(int kind, String text, Optional<ActionCall> action, String note) {
    Optional<String> lane =
        action.flatMap(call -> Exchange.of(roles, call, Optional.empty(), state, state).actor());
    rows.add(new Row(kind, number, text, action, lane, Optional.empty(), note, new ArrayList<>()));
  }

  private List<String> lanes() {
    Set<String> acting = new HashSet<>(diagram.model.lanes());
    rows.forEach(row -> row.lane().ifPresent(acting::add));
    return roles.ordered(roles.withIdle(acting));
  }

  /** Writes the diagram in the form that the page's script reads for every run. */
  void write(JsonGenerator json) throws IOException {
    List<String> lanes = lanes();
    json.writeStartObject();
    json.writeObjectField("view", view);
    json.writeObjectField("lanes", lanes);
    json.writeStringField("arrows", roles.areKnown() ? "catalog" : "guess");
    json.writeArrayFieldStart("rows");
    for (Row row : rows) {
      write(json, row, lanes);
    }
    json.writeEndArray();
    json.writeObjectField("placeOfRow", placeOfRow);
    json.writeObjectField("sources", sources);
    json.writeArrayFieldStart("marks");
    for (int index = 0; index < rows.size(); index++) {
      for (Mark mark : rows.get(index).marks()) {
        json.writeTree(mark.json(index));
      }
    }
    json.writeEndArray();
    diagram.finish(json, start, lanes::indexOf);
    json.writeEndObject();
  }

  private void write(JsonGenerator json, Row row, List<String> lanes) throws IOException {
    json.writeStartObject();
    json.writeNumberField("k", kind(row));
    json.writeNumberField("e", row.number());
    String note =
        row.note().isEmpty()
            ? row.marks().stream().map(Mark::note).collect(Collectors.joining(" · "))
            : row.note();
    int lane = row.lane().map(lanes::indexOf).orElse(-1);
    diagram.writeStep(json, row.text(), note, lane, row.action(), row.edits());
    json.writeEndObject();
  }

  private static int kind(Row row) {
    if (row.marks().isEmpty() || (row.kind() != START && row.kind() != STEP)) {
      return row.kind();
    }
    return switch (row.marks().getLast().kind()) {
      case VIOLATION -> BROKEN;
      case MISTAKE -> MISTAKE;
      case REACHED -> REACHED;
    };
  }
}
