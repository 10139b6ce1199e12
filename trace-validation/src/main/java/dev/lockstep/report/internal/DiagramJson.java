package dev.lockstep.report.internal;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.lockstep.diagram.internal.Exchange;
import dev.lockstep.diagram.internal.MessageFlight;
import dev.lockstep.diagram.internal.ParameterNames;
import dev.lockstep.diagram.internal.Roles;
import dev.lockstep.diagram.internal.SequenceModel;
import dev.lockstep.diagram.internal.ShortName;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.trace.internal.Change;
import dev.lockstep.trace.internal.TraceEvent;
import dev.lockstep.value.TlaValue;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;

/**
 * Passes the steps of a run to a {@link SequenceModel}, and writes the data that the diagrams of
 * logs and of counterexamples have in common. Texts and values are written once, and referred to by
 * index.
 */
public final class DiagramJson {

  // The flags of an arrow, as the page's script numbers them.
  private static final int AGAIN = 1;
  private static final int OVERTAKEN = 2;
  private static final int RESENT = 4;

  public final SequenceModel model;
  public final ValueTable values = new ValueTable();
  private final Map<String, Integer> texts = new LinkedHashMap<>();
  private final ParameterNames names;

  /** Begins with the messages in {@code state}. */
  public DiagramJson(Roles roles, ParameterNames names, Map<String, TlaValue> state) {
    this.names = names;
    this.model = new SequenceModel(roles, state);
  }

  /** Records a step, with the messages that its event adds to a set that already has them. */
  public void step(int row, Exchange exchange, Optional<TraceEvent> event) {
    model.step(row, exchange);
    Set<TlaValue> after = exchange.inFlight().keySet();
    String lane = exchange.actor().orElse(null);
    event.stream()
        .flatMap(logged -> logged.delta().values().stream().flatMap(List::stream))
        .filter(change -> change.operator() == Change.Operator.ADD_ELEMENT)
        .flatMap(add -> after.stream().filter(add.arguments().get(0)::matches).limit(1))
        .filter(
            message -> !exchange.sent().contains(message) && !exchange.copied().contains(message))
        .forEach(message -> model.resend(row, lane, (TlaValue.RecordOf) message));
  }

  /** Returns the index of a text. */
  public int text(String text) {
    return texts.computeIfAbsent(text, added -> texts.size());
  }

  /** Returns the text of a step. */
  public String name(ActionCall call) {
    return names.call(call, ShortName::of);
  }

  /** Writes the members of a row that show its step. An unknown lane is -1. */
  public void writeStep(
      JsonGenerator json,
      String text,
      String note,
      int lane,
      Optional<ActionCall> action,
      Optional<ArrayNode> edits)
      throws IOException {
    json.writeNumberField("c", text(text));
    if (!note.isEmpty()) {
      json.writeNumberField("y", text(note));
    }
    if (lane >= 0) {
      json.writeNumberField("n", lane);
    }
    if (action.isPresent() && !names.call(action.get(), TlaValue::toString).equals(text)) {
      json.writeObjectField("a", action.get().arguments().stream().map(values::indexOf).toList());
    }
    if (edits.isPresent() && !edits.get().isEmpty()) {
      json.writeObjectField("d", edits.get());
    }
  }

  /** Writes the first state, the arrows and the tables. The rows must have been written. */
  @SuppressWarnings("EnumOrdinal") // The script is in the same page, and has the same order.
  public void finish(JsonGenerator json, Map<String, TlaValue> start, ToIntFunction<String> lanes)
      throws IOException {
    json.writeObjectField("variables", start.keySet());
    json.writeObjectField("start", start.values().stream().map(values::indexOf).toList());
    json.writeArrayFieldStart("messages");
    for (MessageFlight flight : model.flights()) {
      json.writeStartArray();
      json.writeNumber(text(flight.label()));
      json.writeNumber(flight.from() == null ? -1 : lanes.applyAsInt(flight.from()));
      json.writeNumber(flight.to() == null ? -1 : lanes.applyAsInt(flight.to()));
      json.writeNumber(flight.sentRow());
      json.writeNumber(flight.endRow());
      json.writeNumber(flight.fate().ordinal());
      json.writeNumber(
          (flight.isDuplicate() ? AGAIN : 0)
              + (flight.isOvertaken() ? OVERTAKEN : 0)
              + (flight.resentRow() >= 0 ? RESENT : 0));
      if (flight.message().isPresent()) {
        json.writeNumber(values.indexOf(flight.message().get()));
      }
      json.writeEndArray();
    }
    json.writeEndArray();
    json.writeFieldName("values");
    values.write(json);
    json.writeObjectField("texts", texts.keySet());
  }
}
