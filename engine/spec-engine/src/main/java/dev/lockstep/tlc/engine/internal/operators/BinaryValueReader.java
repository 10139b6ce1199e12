package dev.lockstep.tlc.engine.internal.operators;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import tlc2.value.ValueConstants;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.IntervalValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;

/**
 * Reads a value in the binary format of TLC 1.8. Strings are interned anew, and sets and functions
 * are sorted anew, because the process that wrote the file may have ordered its strings otherwise.
 */
public final class BinaryValueReader {

  private final DataInputStream in;

  /** The strings and composite values read so far. Later values may refer to them by position. */
  private final List<@Nullable Value> earlier = new ArrayList<>();

  private BinaryValueReader(InputStream in) {
    this.in = new DataInputStream(new BufferedInputStream(in));
  }

  /** Reads the value in a file, which may be compressed with gzip. */
  public static Value read(Path file, boolean isCompressed) {
    InputStream bytes = new ByteArrayInputStream(DataFiles.read(file));
    try (InputStream in = isCompressed ? new GZIPInputStream(bytes) : bytes) {
      return new BinaryValueReader(in).value();
    } catch (IOException | IndexOutOfBoundsException e) {
      throw OperandValues.error(
          "%s is not a complete %s file of IOSerialize for this model"
              .formatted(file, isCompressed ? "compressed" : "uncompressed"));
    }
  }

  private Value value() throws IOException {
    byte kind = in.readByte();
    return switch (kind) {
      case ValueConstants.BOOLVALUE -> OperandValues.of(in.readBoolean());
      case ValueConstants.INTVALUE -> IntValue.gen(in.readInt());
      case ValueConstants.INTERVALVALUE -> new IntervalValue(in.readInt(), in.readInt());
      case ValueConstants.MODELVALUE -> modelValue(in.readShort());
      case ValueConstants.DUMMYVALUE -> {
        Value value = earlier.get(natural());
        if (value == null) {
          throw new IOException("a value contains itself");
        }
        yield value;
      }
      default -> {
        int position = earlier.size();
        earlier.add(null);
        Value value = shareable(kind);
        earlier.set(position, value);
        yield value;
      }
    };
  }

  private Value shareable(byte kind) throws IOException {
    return switch (kind) {
      case ValueConstants.STRINGVALUE -> string();
      case ValueConstants.TUPLEVALUE -> new TupleValue(values(natural()));
      // The sign of a size says whether the value was normalised.
      case ValueConstants.SETENUMVALUE -> new SetEnumValue(values(Math.abs(in.readInt())), false);
      case ValueConstants.RECORDVALUE -> {
        if (!(pairs(Math.abs(in.readInt())).toRcd() instanceof RecordValue record)) {
          throw new IOException("the name of a field is not a string");
        }
        yield record;
      }
      case ValueConstants.FCNRCDVALUE -> {
        int size = natural();
        boolean isOnInterval = in.readByte() == 0;
        yield isOnInterval
            ? new FcnRcdValue(new IntervalValue(in.readInt(), in.readInt()), values(size))
            : pairs(size);
      }
      default -> throw new IOException("unknown kind of value");
    };
  }

  private static Value modelValue(int index) throws IOException {
    if (ModelValue.mvs == null) {
      throw new IOException("the model has no model values");
    }
    return ModelValue.mvs[index];
  }

  private Value string() throws IOException {
    // The first two numbers have a meaning only in the process that wrote them.
    in.skipNBytes(2L * Integer.BYTES);
    int length = in.readInt();
    byte[] bytes = in.readNBytes(Math.max(0, length));
    if (bytes.length != length) {
      throw new EOFException();
    }
    // TLC writes the lowest byte of each character, and Lockstep writes UTF-8.
    String text = new String(bytes, StandardCharsets.UTF_8);
    return new StringValue(
        Arrays.equals(bytes, text.getBytes(StandardCharsets.UTF_8))
            ? text
            : new String(bytes, StandardCharsets.ISO_8859_1));
  }

  private Value pairs(int size) throws IOException {
    List<Value> keys = new ArrayList<>();
    List<Value> values = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      keys.add(value());
      values.add(value());
    }
    return new FcnRcdValue(keys.toArray(Value[]::new), values.toArray(Value[]::new), false);
  }

  /** Reads values into a growing list, because a damaged file may claim any size. */
  private Value[] values(int size) throws IOException {
    List<Value> values = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      values.add(value());
    }
    return values.toArray(Value[]::new);
  }

  /** Reads a number that is written as a short, or as a negated int if it is larger. */
  private int natural() throws IOException {
    int high = in.readShort();
    return high >= 0 ? high : -((high << Short.SIZE) | in.readUnsignedShort());
  }
}
