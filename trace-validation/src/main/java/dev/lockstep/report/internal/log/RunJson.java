package dev.lockstep.report.internal.log;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.evidence.internal.Causes;
import dev.lockstep.report.internal.CauseJson;
import dev.lockstep.report.internal.PageJson;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.trace.internal.Change;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Place;
import dev.lockstep.trace.internal.TraceEvent;
import dev.lockstep.validation.internal.reason.Advice;
import dev.lockstep.validation.internal.reason.Reason;
import dev.lockstep.validation.internal.reason.Stop;
import dev.lockstep.validation.internal.run.ValidatedRun;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Writes the details of one run as JSON for the report's script. To save space, the members of rows
 * have one-letter names, and repeated strings and values are written once and referred to by index.
 */
final class RunJson {

  private final RunTimeline drawing;
  private final ValidatedRun run;
  private final List<String> variables;
  private final ReportNotation notation;

  private RunJson(RunTimeline drawing, ValidatedRun run) {
    this.drawing = drawing;
    this.run = run;
    this.notation = new ReportNotation(drawing.diagram.values::hasModelValue, drawing.names);
    this.variables =
        drawing.start.map(state -> List.copyOf(state.values().keySet())).orElse(List.of());
  }

  /** Returns the JSON for a run. */
  static String of(
      RunTimeline drawing,
      ValidatedRun run,
      Optional<Causes> causes,
      boolean rolesAreDeclared,
      JsonNode view) {
    return PageJson.of(
        json -> new RunJson(drawing, run).write(json, causes, rolesAreDeclared, view));
  }

  private void write(
      JsonGenerator json, Optional<Causes> causes, boolean rolesAreDeclared, JsonNode view)
      throws IOException {
    json.writeStartObject();
    json.writeObjectField("view", view);
    json.writeObjectField("lanes", drawing.lanes);
    json.writeNumberField("leftOut", drawing.leftOut);
    json.writeNumberField("leftOutAfter", drawing.leftOutAfter);
    json.writeStringField(
        "arrows", drawing.loggedMessages ? "log" : rolesAreDeclared ? "catalog" : "guess");
    json.writeArrayFieldStart("rows");
    for (TimelineRow row : drawing.rows) {
      write(json, row);
    }
    json.writeEndArray();
    if (run.stopped().isPresent()) {
      write(json, run.stopped().get());
    }
    if (causes.isPresent()) {
      json.writeFieldName("causes");
      json.writeTree(CauseJson.of(causes.get(), drawing.diagram::name));
    }
    var start = drawing.start.map(SpecState::values).orElse(new TreeMap<>());
    drawing.diagram.finish(json, start, drawing::lane);
    json.writeEndObject();
  }

  private void write(JsonGenerator json, TimelineRow row) throws IOException {
    json.writeStartObject();
    json.writeNumberField("k", row.kind().number);
    json.writeNumberField("e", row.number());
    if (row.kind() == TimelineRow.Kind.LOSSES) {
      json.writeNumberField("x", row.parts());
    } else if (row.parts() > 1) {
      json.writeArrayFieldStart("p");
      json.writeNumber(row.part());
      json.writeNumber(row.parts());
      json.writeEndArray();
    }
    int lane = drawing.lane(row.lane().orElse(null));
    drawing.diagram.writeStep(json, row.call(), row.note(), lane, row.action(), row.edits());
    if (row.event().isPresent()) {
      write(json, row.event().get(), row);
    } else if (row.kind() == TimelineRow.Kind.START && drawing.leftOut == 0) {
      observed(json, run.header().state(), Map.of());
    }
    json.writeEndObject();
  }

  private void write(JsonGenerator json, TraceEvent event, TimelineRow row) throws IOException {
    if (event.line() > 0) {
      json.writeNumberField("l", event.line());
    }
    if (!event.origin().file().isEmpty()) {
      json.writeNumberField("f", text(event.origin().file()));
    }
    if (!row.loggedAs().isEmpty()) {
      json.writeNumberField("w", text(row.loggedAs()));
    }
    String order = order(event);
    if (!order.isEmpty()) {
      json.writeNumberField("t", text(order));
    }
    if (row.isLastPart()) {
      observed(json, event.state(), event.delta());
    }
  }

  private static String order(TraceEvent event) {
    List<String> parts = new ArrayList<>();
    event.clock().ifPresent(clock -> parts.add("clock " + clock));
    if (!event.causality().vector().isEmpty()) {
      parts.add(
          event.causality().vector().entrySet().stream()
              .map(entry -> entry.getKey() + " " + entry.getValue())
              .collect(Collectors.joining(", ", "vector clock (", ")")));
    }
    return String.join(", ", parts);
  }

  /** Writes the logged values and changes as a flat array of triples: variable, place and value. */
  private void observed(
      JsonGenerator json, SortedMap<Place, LoggedValue> state, Map<String, List<Change>> delta)
      throws IOException {
    if (state.isEmpty() && delta.isEmpty()) {
      return;
    }
    json.writeArrayFieldStart("s");
    for (Map.Entry<Place, LoggedValue> place : state.entrySet()) {
      json.writeNumber(variables.indexOf(place.getKey().variable()));
      json.writeNumber(text(place.getKey().toString()));
      json.writeNumber(text(notation.of(place.getValue())));
    }
    for (Map.Entry<String, List<Change>> changes : delta.entrySet()) {
      for (Change change : changes.getValue()) {
        json.writeNumber(variables.indexOf(changes.getKey()));
        json.writeNumber(text(changes.getKey()));
        json.writeNumber(text(notation.of(change)));
      }
    }
    json.writeEndArray();
  }

  private void write(JsonGenerator json, Stop stop) throws IOException {
    json.writeObjectFieldStart("stop");
    json.writeStringField("kind", stop.reason().kind().toLowerCase(Locale.ROOT));
    json.writeNumberField("number", stop.number());
    json.writeNumberField("line", stop.event().line());
    json.writeBooleanField("worded", Reason.isWorded(stop.reason()));
    json.writeFieldName("reason");
    ReasonWriter reasons =
        new ReasonWriter(
            drawing.names,
            ReportNotation::formatInFull,
            ReportNotation.forStop(stop, drawing.names)::shortened);
    json.writeTree(reasons.reason(stop.reason(), stop.event().steps()));
    json.writeStringField("advice", Advice.of(stop.reason()));
    json.writeObjectField("allowed", stop.allowed().stream().map(reasons::call).toList());
    json.writeBooleanField("moreAllowed", stop.moreAllowed());
    json.writeEndObject();
  }

  private int text(String text) {
    return drawing.diagram.text(text);
  }
}
