package dev.lockstep.cli.internal.tlc;

import dev.lockstep.value.TlaValue;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Writes and reads values in TLC's compressed binary format. Each value begins with a tag. A model
 * value is stored as its number, so a file belongs to one configuration.
 */
final class BinaryValues {

  private static final int BOOLEAN = 0;
  private static final int INTEGER = 1;
  private static final int STRING = 3;
  private static final int RECORD = 4;
  private static final int SET = 5;
  private static final int TUPLE = 7;
  private static final int FUNCTION = 9;
  private static final int MODEL_VALUE = 21;
  private static final int INTERVAL = 23;

  /** The tag of a reference to an earlier string or composite value, by its position. */
  private static final int REFERENCE = 26;

  private static final int DOMAIN_INTERVAL = 0;
  private static final int DOMAIN_UNSORTED = 2;

  private BinaryValues() {}

  /** Writes a value, and closes {@code output}. */
  static void write(TlaValue value, List<String> modelValues, OutputStream output)
      throws IOException {
    try (DataOutputStream data =
        new DataOutputStream(new BufferedOutputStream(new GZIPOutputStream(output)))) {
      new Writer(data, modelValues).write(value);
    }
  }

  /** Reads a value, and closes {@code input}. */
  static TlaValue read(InputStream input, List<String> modelValues) throws IOException {
    try (DataInputStream data =
        new DataInputStream(new BufferedInputStream(new GZIPInputStream(input)))) {
      return new Reader(data, modelValues, new ArrayList<>()).read();
    } catch (IndexOutOfBoundsException e) {
      throw new IOException("it is damaged, or belongs to another configuration", e);
    }
  }

  /** Marks all collections as unsorted, because TLC orders values differently from Lockstep. */
  private record Writer(DataOutputStream data, List<String> modelValues) {

    void write(TlaValue value) throws IOException {
      switch (value) {
        case TlaValue.Bool truth -> {
          data.writeByte(BOOLEAN);
          data.writeBoolean(truth.value());
        }
        case TlaValue.Int number -> {
          data.writeByte(INTEGER);
          data.writeInt(number.value());
        }
        case TlaValue.Str string -> writeString(string.value());
        case TlaValue.ModelValue model -> {
          if (modelValues.contains(model.name())) {
            data.writeByte(MODEL_VALUE);
            data.writeShort(modelValues.indexOf(model.name()));
          } else {
            throw new IOException(
                "the model value " + model.name() + " is not in the configuration");
          }
        }
        case TlaValue.SetOf set -> {
          data.writeByte(SET);
          data.writeInt(-set.elements().size());
          writeAll(set.elements());
        }
        case TlaValue.SequenceOf sequence -> {
          data.writeByte(TUPLE);
          writeNatural(sequence.elements().size());
          writeAll(sequence.elements());
        }
        case TlaValue.RecordOf record -> {
          data.writeByte(RECORD);
          data.writeInt(-record.fields().size());
          for (Map.Entry<String, TlaValue> field : record.fields().entrySet()) {
            writeString(field.getKey());
            write(field.getValue());
          }
        }
        case TlaValue.FunctionOf function -> {
          data.writeByte(FUNCTION);
          writeNatural(function.mappings().size());
          data.writeByte(DOMAIN_UNSORTED);
          for (Map.Entry<TlaValue, TlaValue> mapping : function.mappings().entrySet()) {
            writeAll(List.of(mapping.getKey(), mapping.getValue()));
          }
        }
      }
    }

    private void writeAll(Collection<TlaValue> values) throws IOException {
      for (TlaValue value : values) {
        write(value);
      }
    }

    private void writeString(String text) throws IOException {
      data.writeByte(STRING);
      // These are the string's number and its slot as a variable, which a reader does not use.
      data.writeInt(-1);
      data.writeInt(-1);
      data.writeInt(text.length());
      data.writeBytes(text);
    }

    private void writeNatural(int number) throws IOException {
      if (number > Short.MAX_VALUE) {
        data.writeInt(-number);
      } else {
        data.writeShort(number);
      }
    }
  }

  /** Keeps the strings and composite values in the order in which they begin, for references. */
  private record Reader(DataInputStream data, List<String> modelValues, List<TlaValue> earlier) {

    TlaValue read() throws IOException {
      int tag = data.readByte();
      return switch (tag) {
        case BOOLEAN -> TlaValue.of(data.readBoolean());
        case INTEGER -> TlaValue.of(data.readInt());
        case MODEL_VALUE -> new TlaValue.ModelValue(modelValues.get(data.readShort()));
        case INTERVAL -> TlaValue.set(readInterval());
        case REFERENCE -> earlier.get(readNatural());
        default -> {
          int position = earlier.size();
          earlier.add(TlaValue.of(false));
          earlier.set(position, readShareable(tag));
          yield earlier.get(position);
        }
      };
    }

    private TlaValue readShareable(int tag) throws IOException {
      return switch (tag) {
        case STRING -> {
          data.skipNBytes(2 * Integer.BYTES);
          yield TlaValue.of(
              new String(
                  data.readNBytes(Math.max(0, data.readInt())), StandardCharsets.ISO_8859_1));
        }
        case SET -> TlaValue.set(readAll(Math.abs(data.readInt())));
        case TUPLE -> TlaValue.sequence(readAll(readNatural()));
        case RECORD -> readPairs(Math.abs(data.readInt()));
        case FUNCTION -> {
          int size = readNatural();
          if (data.readByte() != DOMAIN_INTERVAL) {
            yield readPairs(size);
          }
          Map<TlaValue, TlaValue> mappings = new HashMap<>();
          for (TlaValue argument : readInterval()) {
            mappings.put(argument, read());
          }
          yield TlaValue.function(mappings);
        }
        default -> throw new IOException("it contains a value with the unknown tag " + tag);
      };
    }

    private List<TlaValue> readInterval() throws IOException {
      return IntStream.rangeClosed(data.readInt(), data.readInt()).mapToObj(TlaValue::of).toList();
    }

    private List<TlaValue> readAll(int count) throws IOException {
      List<TlaValue> values = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        values.add(read());
      }
      return values;
    }

    private TlaValue readPairs(int count) throws IOException {
      Map<TlaValue, TlaValue> mappings = new HashMap<>();
      for (int i = 0; i < count; i++) {
        mappings.put(read(), read());
      }
      return TlaValue.function(mappings);
    }

    private int readNatural() throws IOException {
      short high = data.readShort();
      return high >= 0 ? high : -((high << Short.SIZE) | data.readUnsignedShort());
    }
  }
}
