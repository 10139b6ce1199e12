package dev.lockstep.tlc.internal.output;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.tlc.internal.spec.Conjunct;
import dev.lockstep.value.TlaValue;
import java.util.function.Function;

/** Converts a false guard to JSON. */
public final class ConjunctJson {

  private ConjunctJson() {}

  /** Returns the JSON of a conjunct, with its values as {@code valueFormatter} writes them. */
  public static ObjectNode of(Conjunct conjunct, Function<TlaValue, String> valueFormatter) {
    ObjectNode node =
        JsonNodeFactory.instance
            .objectNode()
            .put("module", conjunct.module())
            .put("line", conjunct.line())
            .put("column", conjunct.column())
            .put("text", conjunct.text())
            .put("held", conjunct.held());
    ObjectNode values = node.putObject("values");
    conjunct.values().forEach((name, value) -> values.put(name, valueFormatter.apply(value)));
    ArrayNode notes = node.putArray("notes");
    conjunct.notes().forEach(notes::add);
    if (!conjunct.causes().isEmpty()) {
      node.put("summary", conjunct.summary());
      ArrayNode causes = node.putArray("causes");
      conjunct.causes().forEach(cause -> causes.add(of(cause, valueFormatter)));
    }
    return node;
  }
}
