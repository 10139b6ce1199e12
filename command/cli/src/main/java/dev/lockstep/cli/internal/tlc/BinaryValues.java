package dev.lockstep.cli.internal.tlc;

import dev.lockstep.tlc.internal.binary.BinaryReader;
import dev.lockstep.tlc.internal.binary.BinaryWriter;
import dev.lockstep.value.TlaValue;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Converts between {@link TlaValue}s and TLC's compressed binary files. A model value is stored as
 * its number, so a file belongs to one configuration.
 */
final class BinaryValues implements BinaryReader.Factory<TlaValue> {

  private final List<String> modelValues;

  private BinaryValues(List<String> modelValues) {
    this.modelValues = modelValues;
  }

  /** Reads a value, and closes {@code input}. */
  static TlaValue read(InputStream input, List<String> modelValues) throws IOException {
    return BinaryReader.read(input, /* isCompressed= */ true, new BinaryValues(modelValues));
  }

  /** Writes a value, and closes {@code output}. */
  static void write(TlaValue value, List<String> modelValues, OutputStream output)
      throws IOException {
    try (BinaryWriter out = new BinaryWriter(output, /* isCompressed= */ true)) {
      new BinaryValues(modelValues).write(value, out);
    }
  }

  private void write(TlaValue value, BinaryWriter out) throws IOException {
    switch (value) {
      case TlaValue.Bool truth -> out.bool(truth.value());
      case TlaValue.Int number -> out.integer(number.value());
      case TlaValue.Str string -> out.string(string.value());
      case TlaValue.ModelValue model -> {
        if (!modelValues.contains(model.name())) {
          throw new IOException("the model value " + model.name() + " is not in the configuration");
        }
        out.modelValue(modelValues.indexOf(model.name()));
      }
      case TlaValue.SetOf set -> {
        out.beginSet(set.elements().size());
        writeAll(set.elements(), out);
      }
      case TlaValue.SequenceOf sequence -> {
        out.beginTuple(sequence.elements().size());
        writeAll(sequence.elements(), out);
      }
      case TlaValue.RecordOf record -> {
        out.beginRecord(record.fields().size());
        for (Map.Entry<String, TlaValue> field : record.fields().entrySet()) {
          out.string(field.getKey());
          write(field.getValue(), out);
        }
      }
      case TlaValue.FunctionOf function -> {
        out.beginFunction(function.mappings().size());
        for (Map.Entry<TlaValue, TlaValue> mapping : function.mappings().entrySet()) {
          writeAll(List.of(mapping.getKey(), mapping.getValue()), out);
        }
      }
    }
  }

  private void writeAll(Collection<TlaValue> values, BinaryWriter out) throws IOException {
    for (TlaValue value : values) {
      write(value, out);
    }
  }

  @Override
  public TlaValue bool(boolean value) {
    return TlaValue.of(value);
  }

  @Override
  public TlaValue integer(int value) {
    return TlaValue.of(value);
  }

  @Override
  public TlaValue string(String text) {
    return TlaValue.of(text);
  }

  @Override
  public TlaValue modelValue(int index) {
    return new TlaValue.ModelValue(modelValues.get(index));
  }

  @Override
  public TlaValue interval(int low, int high) {
    return TlaValue.set(integers(low, high));
  }

  @Override
  public TlaValue set(List<TlaValue> elements) {
    return TlaValue.set(elements);
  }

  @Override
  public TlaValue tuple(List<TlaValue> elements) {
    return TlaValue.sequence(elements);
  }

  @Override
  public TlaValue record(List<TlaValue> names, List<TlaValue> values) {
    return function(names, values);
  }

  @Override
  public TlaValue functionFrom(int low, List<TlaValue> values) {
    return function(integers(low, low + values.size() - 1), values);
  }

  @Override
  public TlaValue function(List<TlaValue> keys, List<TlaValue> values) {
    Map<TlaValue, TlaValue> mappings = new HashMap<>();
    for (int i = 0; i < keys.size(); i++) {
      mappings.put(keys.get(i), values.get(i));
    }
    return TlaValue.function(mappings);
  }

  private static List<TlaValue> integers(int low, int high) {
    return IntStream.rangeClosed(low, high).mapToObj(TlaValue::of).toList();
  }
}
