package dev.lockstep.tlc.engine.internal.operators;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.lockstep.tlc.internal.JsonOutput;
import java.io.IOException;
import java.io.StringWriter;
import java.util.Arrays;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;

/** Converts TLC values to the JSON text that TLC 1.8 writes for them. */
final class JsonValueWriter {

  private final JsonGenerator out;

  private JsonValueWriter(JsonGenerator out) {
    this.out = out;
  }

  static String text(Value value) {
    StringWriter text = new StringWriter();
    try (JsonGenerator out = JsonOutput.to(text)) {
      new JsonValueWriter(out).write(value);
    } catch (IOException e) {
      throw OperandValues.error("cannot write JSON: " + e.getMessage());
    }
    return text.toString();
  }

  /** Returns the elements of a sequence, each on a line of its own. */
  static String lines(Value sequence) {
    StringBuilder lines = new StringBuilder();
    for (Value element : OperandValues.sequence(sequence)) {
      lines.append(text(element)).append('\n');
    }
    return lines.toString();
  }

  private void write(Value value) throws IOException {
    switch (value) {
      case IntValue number -> out.writeNumber(number.val);
      case BoolValue truth -> out.writeBoolean(truth.val);
      case StringValue string -> out.writeString(string.val.toString());
      case ModelValue named -> out.writeString(named.val.toString());
      case TupleValue tuple -> array(tuple.elems);
      case RecordValue record -> object(record.names, record.values);
      case Enumerable set -> array(OperandValues.set(value));
      default -> function(value);
    }
  }

  private void function(Value value) throws IOException {
    if (!(value.toFcnRcd() instanceof FcnRcdValue function)) {
      throw OperandValues.expected("a finite value that can be written as JSON", value);
    }
    if (Arrays.stream(function.getDomainAsValues()).allMatch(IntValue.class::isInstance)) {
      function.normalize();
    }
    Value[] keys = function.getDomainAsValues();
    if (OperandValues.areIndices(keys)) {
      array(function.values);
    } else {
      object(keys, function.values);
    }
  }

  private void array(Value[] elements) throws IOException {
    out.writeStartArray();
    for (Value element : elements) {
      write(element);
    }
    out.writeEndArray();
  }

  private void object(Object[] keys, Value[] values) throws IOException {
    out.writeStartObject();
    for (int i = 0; i < keys.length; i++) {
      out.writeFieldName((keys[i] instanceof StringValue name ? name.val : keys[i]).toString());
      write(values[i]);
    }
    out.writeEndObject();
  }
}
