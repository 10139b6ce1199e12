package dev.lockstep.trace.internal;

import com.fasterxml.jackson.core.JsonEncoding;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.lockstep.trace.internal.syntax.OptionalSteps;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.Flushable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * Writes trace format v1. The output is deterministic: fields are in the order of the format, the
 * names inside them are sorted, there is no optional whitespace, and each line ends with {@code
 * \n}. Each line is passed to the stream in a single write. This class is not thread-safe.
 */
public final class TraceWriter implements Closeable, Flushable {

  private static final JsonFactory FACTORY = new JsonFactory();

  private final OutputStream output;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();

  /** Creates a writer to {@code output}. Closing the writer closes the stream. */
  public TraceWriter(OutputStream output) {
    this.output = output;
  }

  /** Writes a header, which starts a run. */
  public void header(TraceHeader header) throws IOException {
    try (JsonGenerator json = start()) {
      json.writeStartObject();
      json.writeNumberField(HeaderLineParser.VERSION_FIELD, 1);
      json.writeStringField("spec", header.spec().orElse(""));
      if (header.protocol().isPresent()) {
        json.writeStringField("protocol", header.protocol().get());
      }
      json.writeFieldName("constants");
      object(json, header.constants());
      if (header.seed().isPresent()) {
        json.writeNumberField("seed", header.seed().get());
      }
      if (header.run().isPresent()) {
        json.writeNumberField("run", header.run().get());
      }
      state(json, header.state());
      if (!header.start().isEmpty()) {
        PatternJson.write(json, "start", header.start());
      }
      json.writeEndObject();
    }
    finish();
  }

  /** Writes an event of the current run. */
  public void event(TraceEvent event) throws IOException {
    try (JsonGenerator json = start()) {
      json.writeStartObject();
      if (event.node().isPresent()) {
        json.writeStringField("node", event.node().get());
      }
      order(json, event.causality());
      steps(json, event.steps());
      state(json, event.state());
      if (!event.delta().isEmpty()) {
        json.writeObjectFieldStart("delta");
        for (Map.Entry<String, List<Change>> changes : event.delta().entrySet()) {
          json.writeArrayFieldStart(changes.getKey());
          for (Change change : changes.getValue()) {
            change(json, change);
          }
          json.writeEndArray();
        }
        json.writeEndObject();
      }
      if (!event.claims().isEmpty()) {
        json.writeArrayFieldStart("claims");
        for (Claim claim : event.claims()) {
          PatternJson.write(json, claim);
        }
        json.writeEndArray();
      }
      if (!event.tied().isNone()) {
        json.writeObjectFieldStart("hidden");
        calls(json, event.tied().calls());
        json.writeNumberField("max", event.tied().max());
        json.writeEndObject();
      }
      json.writeEndObject();
    }
    finish();
  }

  @Override
  public void flush() throws IOException {
    output.flush();
  }

  @Override
  public void close() throws IOException {
    output.close();
  }

  private static void order(JsonGenerator json, Causality causality) throws IOException {
    if (causality.clock().isPresent()) {
      json.writeNumberField("clock", causality.clock().get());
    }
    if (!causality.vector().isEmpty()) {
      json.writeObjectFieldStart("vector");
      for (Map.Entry<String, Long> counter : causality.vector().entrySet()) {
        json.writeNumberField(counter.getKey(), counter.getValue());
      }
      json.writeEndObject();
    }
    texts(json, "sent", causality.sent());
    texts(json, "received", causality.received());
  }

  private static void texts(JsonGenerator json, String name, List<String> texts)
      throws IOException {
    if (texts.isEmpty()) {
      return;
    }
    json.writeArrayFieldStart(name);
    for (String text : texts) {
      json.writeString(text);
    }
    json.writeEndArray();
  }

  private static void steps(JsonGenerator json, Steps steps) throws IOException {
    if (steps.isRefused()) {
      call(json, steps.calls().getFirst());
      if (steps.stuttering() == Steps.Stuttering.DISABLED) {
        json.writeStringField("refused", "disabled");
      } else {
        json.writeBooleanField("refused", true);
      }
    } else if (steps.composed() || steps.isNoStep()) {
      calls(json, steps.calls());
    } else if (!steps.calls().isEmpty()) {
      call(json, steps.calls().getFirst());
    }
    if (steps.stuttering() == Steps.Stuttering.MAYBE) {
      json.writeBooleanField("optional", true);
    } else if (steps.isOptional()) {
      json.writeStringField("optional", OptionalSteps.IF_IMPOSSIBLE);
    }
  }

  private static void calls(JsonGenerator json, List<LoggedCall> calls) throws IOException {
    json.writeArrayFieldStart("steps");
    for (LoggedCall call : calls) {
      json.writeStartObject();
      call(json, call);
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void call(JsonGenerator json, LoggedCall call) throws IOException {
    json.writeStringField("action", call.action());
    if (call.arguments().isPresent()) {
      json.writeFieldName("args");
      values(json, call.arguments().get());
    }
    if (!call.like().isEmpty()) {
      json.writeArrayFieldStart("like");
      for (int index = 0; index < call.arguments().orElseThrow().size(); index++) {
        ValuePattern pattern = call.like().get(index);
        if (pattern == null) {
          json.writeNull();
        } else {
          PatternJson.write(json, pattern);
        }
      }
      json.writeEndArray();
    }
  }

  private static void state(JsonGenerator json, SortedMap<Place, LoggedValue> state)
      throws IOException {
    if (!state.isEmpty()) {
      json.writeFieldName("state");
      object(json, state);
    }
  }

  private static void change(JsonGenerator json, Change change) throws IOException {
    json.writeStartObject();
    json.writeStringField("op", change.operator().word());
    texts(json, "path", change.path());
    if (!change.arguments().isEmpty()) {
      json.writeFieldName("args");
      values(json, change.arguments());
    }
    json.writeEndObject();
  }

  private static void values(JsonGenerator json, List<LoggedValue> values) throws IOException {
    json.writeStartArray();
    for (LoggedValue value : values) {
      value(json, value);
    }
    json.writeEndArray();
  }

  static void value(JsonGenerator json, LoggedValue value) throws IOException {
    switch (value) {
      case LoggedValue.Text text -> json.writeString(text.value());
      case LoggedValue.Whole whole -> json.writeNumber(whole.value());
      case LoggedValue.Truth truth -> json.writeBoolean(truth.value());
      case LoggedValue.Nothing ignored -> json.writeNull();
      case LoggedValue.Items items -> values(json, items.values());
      case LoggedValue.Fields fields -> object(json, fields.values());
    }
  }

  private static void object(JsonGenerator json, Map<?, LoggedValue> fields) throws IOException {
    json.writeStartObject();
    for (Map.Entry<?, LoggedValue> field : fields.entrySet()) {
      json.writeFieldName(field.getKey().toString());
      value(json, field.getValue());
    }
    json.writeEndObject();
  }

  private JsonGenerator start() throws IOException {
    line.reset();
    return FACTORY.createGenerator(line, JsonEncoding.UTF8);
  }

  private void finish() throws IOException {
    line.write('\n');
    line.writeTo(output);
  }
}
