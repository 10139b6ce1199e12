package dev.lockstep.report.internal;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.diagram.internal.ShortName;
import dev.lockstep.tlc.internal.output.ConjunctJson;
import dev.lockstep.tlc.internal.spec.Conjunct;
import java.util.List;
import java.util.Locale;

/**
 * An explanation that is attached to one row of a {@link RunDiagram}. The page highlights the row,
 * links to it from the top, and shows the explanation above the state.
 */
public final class Mark {

  /** The meaning of a mark, which determines its colour. */
  public enum Kind {
    /** The row violates a property, or the code differs from the spec in it. */
    VIOLATION,
    /** The row shows the mistake of a deliberately wrong spec. */
    MISTAKE,
    /** The row reaches a state that was looked for. */
    REACHED
  }

  private final Kind kind;
  private final String note;
  private final ObjectNode json = JsonNodeFactory.instance.objectNode();
  private final ArrayNode parts = json.putArray("parts");

  /**
   * Creates a mark.
   *
   * @param note a few words for the row in the diagram
   * @param title the explanation in one sentence
   */
  public Mark(Kind kind, String note, String title) {
    this.kind = kind;
    this.note = note;
    json.put("kind", kind.name().toLowerCase(Locale.ROOT)).put("title", title);
  }

  /** Appends a paragraph, unless it is empty. */
  public Mark text(String paragraph) {
    if (!paragraph.isEmpty()) {
      parts.addObject().put("text", paragraph);
    }
    return this;
  }

  /** Appends text whose lines and spaces are kept, unless it is empty. */
  public Mark listing(String lines) {
    if (!lines.isEmpty()) {
      parts.addObject().put("listing", lines);
    }
    return this;
  }

  /** Appends a false guard with the values that it reads. */
  public Mark guard(Conjunct guard) {
    parts
        .addObject()
        .set(
            "guard",
            ConjunctJson.of(guard, value -> ShortName.ofMessage(value).orElseGet(value::toString)));
    return this;
  }

  /**
   * Appends a table of differences, unless there are none.
   *
   * @param expected the heading of the expected values
   * @param actual the heading of the actual values
   */
  public Mark differences(String expected, String actual, List<ValueDifference> differences) {
    if (!differences.isEmpty()) {
      ArrayNode table = parts.addObject().putArray("table");
      table.addArray().add("place").add(expected).add(actual);
      differences.forEach(
          each -> table.addArray().add(each.place()).add(each.expected()).add(each.actual()));
    }
    return this;
  }

  /** Appends a list of steps after an introduction, unless there are none. */
  public Mark steps(String introduction, List<String> steps) {
    if (!steps.isEmpty()) {
      ArrayNode names = parts.addObject().put("text", introduction).putArray("steps");
      steps.forEach(names::add);
    }
    return this;
  }

  Kind kind() {
    return kind;
  }

  String note() {
    return note;
  }

  ObjectNode json(int row) {
    return json.deepCopy().put("row", row);
  }
}
