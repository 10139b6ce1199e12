package dev.lockstep.tlc.engine.internal.operators;

import dev.lockstep.tlc.internal.binary.BinaryReader;
import dev.lockstep.tlc.internal.binary.BinaryWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.IntervalValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;

/** Converts between TLC's values and the files of {@code IOSerialize}. */
final class SerializedValues implements BinaryReader.Factory<Value> {

  private SerializedValues() {}

  /** Reads the value in a file, which may be compressed with gzip. */
  static Value read(Path file, boolean isCompressed) {
    try {
      return BinaryReader.read(
          new ByteArrayInputStream(DataFiles.read(file)), isCompressed, new SerializedValues());
    } catch (IOException e) {
      throw OperandValues.error(
          "%s is not a complete %s file of IOSerialize for this model"
              .formatted(file, isCompressed ? "compressed" : "uncompressed"));
    }
  }

  /** Returns the content of a file that holds a finite value, optionally compressed with gzip. */
  static byte[] bytes(Value value, boolean isCompressed) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (BinaryWriter out = new BinaryWriter(bytes, isCompressed)) {
      write(value, out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private static void write(Value value, BinaryWriter out) throws IOException {
    switch (value) {
      case BoolValue truth -> out.bool(truth.val);
      case IntValue number -> out.integer(number.val);
      case StringValue string -> out.string(string.val.toString());
      case ModelValue named -> out.modelValue(named.index);
      case IntervalValue interval -> out.interval(interval.low, interval.high);
      case TupleValue tuple -> {
        out.beginTuple(tuple.elems.length);
        writeAll(out, tuple.elems);
      }
      case RecordValue record -> {
        out.beginRecord(record.names.length);
        for (int i = 0; i < record.names.length; i++) {
          out.string(record.names[i].toString());
          write(record.values[i], out);
        }
      }
      case Enumerable set -> {
        Value[] elements = OperandValues.set(value);
        out.beginSet(elements.length);
        writeAll(out, elements);
      }
      default -> {
        FcnRcdValue function = OperandValues.function(value);
        Value[] keys = function.getDomainAsValues();
        out.beginFunction(keys.length);
        for (int i = 0; i < keys.length; i++) {
          writeAll(out, keys[i], function.values[i]);
        }
      }
    }
  }

  private static void writeAll(BinaryWriter out, Value... values) throws IOException {
    for (Value value : values) {
      write(value, out);
    }
  }

  @Override
  public Value bool(boolean value) {
    return OperandValues.of(value);
  }

  @Override
  public Value integer(int value) {
    return IntValue.gen(value);
  }

  @Override
  public Value string(String text) {
    return new StringValue(text);
  }

  @Override
  public Value modelValue(int index) {
    return Objects.requireNonNullElse(ModelValue.mvs, new ModelValue[0])[index];
  }

  @Override
  public Value interval(int low, int high) {
    return new IntervalValue(low, high);
  }

  @Override
  public Value set(List<Value> elements) {
    return new SetEnumValue(elements.toArray(Value[]::new), false);
  }

  @Override
  public Value tuple(List<Value> elements) {
    return new TupleValue(elements.toArray(Value[]::new));
  }

  @Override
  public Value record(List<Value> names, List<Value> values) {
    Value function = function(names, values);
    return Objects.requireNonNullElse(function.toRcd(), function);
  }

  @Override
  public Value function(List<Value> keys, List<Value> values) {
    return new FcnRcdValue(keys.toArray(Value[]::new), values.toArray(Value[]::new), false);
  }

  @Override
  public Value functionFrom(int low, List<Value> values) {
    return new FcnRcdValue(
        new IntervalValue(low, low + values.size() - 1), values.toArray(Value[]::new));
  }
}
