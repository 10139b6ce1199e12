package dev.lockstep.tlc.engine.internal.operators;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.zip.GZIPOutputStream;
import tlc2.value.ValueConstants;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.IntervalValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;
import util.UniqueString;

/** Writes a value in the format that {@link BinaryValueReader} and TLC 1.8 read. */
public final class BinaryValueWriter {

  private static final int UNSORTED_FUNCTION = 2;

  private final DataOutputStream out;

  private BinaryValueWriter(OutputStream out) {
    this.out = new DataOutputStream(out);
  }

  /** Returns the content of a file that holds a finite value, optionally compressed with gzip. */
  public static byte[] bytes(Value value, boolean isCompressed) {
    ByteArrayOutputStream plain = new ByteArrayOutputStream();
    try {
      new BinaryValueWriter(plain).write(value);
      if (!isCompressed) {
        return plain.toByteArray();
      }
      ByteArrayOutputStream compressed = new ByteArrayOutputStream();
      try (OutputStream zip = new GZIPOutputStream(compressed)) {
        plain.writeTo(zip);
      }
      return compressed.toByteArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes a value. A negative size tells the reader to sort the value in its own order. */
  private void write(Value value) throws IOException {
    switch (value) {
      case BoolValue truth -> {
        out.writeByte(ValueConstants.BOOLVALUE);
        out.writeBoolean(truth.val);
      }
      case IntValue number -> {
        out.writeByte(ValueConstants.INTVALUE);
        out.writeInt(number.val);
      }
      case StringValue string -> string(string.val);
      case ModelValue named -> {
        out.writeByte(ValueConstants.MODELVALUE);
        out.writeShort(named.index);
      }
      case IntervalValue interval -> {
        out.writeByte(ValueConstants.INTERVALVALUE);
        out.writeInt(interval.low);
        out.writeInt(interval.high);
      }
      case TupleValue tuple -> {
        out.writeByte(ValueConstants.TUPLEVALUE);
        natural(tuple.elems.length);
        writeAll(tuple.elems);
      }
      case RecordValue record -> {
        out.writeByte(ValueConstants.RECORDVALUE);
        out.writeInt(-record.names.length);
        for (int i = 0; i < record.names.length; i++) {
          string(record.names[i]);
          write(record.values[i]);
        }
      }
      case Enumerable set -> {
        Value[] elements = OperandValues.set(value);
        out.writeByte(ValueConstants.SETENUMVALUE);
        out.writeInt(-elements.length);
        writeAll(elements);
      }
      default -> function(OperandValues.function(value));
    }
  }

  private void function(FcnRcdValue function) throws IOException {
    Value[] keys = function.getDomainAsValues();
    out.writeByte(ValueConstants.FCNRCDVALUE);
    natural(keys.length);
    out.writeByte(UNSORTED_FUNCTION);
    for (int i = 0; i < keys.length; i++) {
      write(keys[i]);
      write(function.values[i]);
    }
  }

  private void writeAll(Value[] values) throws IOException {
    for (Value value : values) {
      write(value);
    }
  }

  private void string(UniqueString string) throws IOException {
    byte[] bytes = string.toString().getBytes(StandardCharsets.UTF_8);
    out.writeByte(ValueConstants.STRINGVALUE);
    out.writeInt(string.getTok());
    out.writeInt(string.getVarLoc());
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  private void natural(int number) throws IOException {
    if (number > Short.MAX_VALUE) {
      out.writeInt(-number);
    } else {
      out.writeShort(number);
    }
  }
}
