package dev.lockstep.tlc.engine.internal.operators;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tlc2.overrides.TLAPlusOperator;
import tlc2.tool.EvalException;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;
import util.UniqueString;

/** Java implementations of the operators of the module {@code LockstepFiles}. */
public final class FileOperators {

  /** The name of the module. */
  public static final String MODULE = "LockstepFiles";

  private FileOperators() {}

  @Impure(isAlwaysTrue = true)
  @TLAPlusOperator(identifier = "javaWriteValue", module = MODULE, warn = false)
  public static Value writeValue(Value value, Value file, Value isCompressed) {
    return DataFiles.writeOrFail(
        DataFiles.path(file), SerializedValues.bytes(value, OperandValues.truth(isCompressed)));
  }

  @Impure
  @TLAPlusOperator(identifier = "javaReadValue", module = MODULE, warn = false)
  public static Value readValue(Value file, Value isCompressed) {
    return SerializedValues.read(DataFiles.source(file), OperandValues.truth(isCompressed));
  }

  /** Writes a text file. For the format "TXT", a failure is a result and not an error. */
  @Impure
  @TLAPlusOperator(identifier = "javaSerialize", module = MODULE, warn = false)
  public static Value serialize(Value value, Value file, Value options) {
    String format = OperandValues.string(OperandValues.field(options, "format"));
    if (format.equals("NDJSON")) {
      try {
        write(JsonValueWriter.lines(value), file, options);
      } catch (IOException | IllegalArgumentException | UnsupportedOperationException e) {
        throw OperandValues.error("cannot write %s: %s".formatted(DataFiles.path(file), e));
      }
      return BoolValue.ValTrue;
    }
    requireText(format, "\"TXT\" or \"NDJSON\"");
    try {
      write(OperandValues.string(value), file, options);
      return ProgramOperators.result(0, "Finish writing to the file with success!", "");
    } catch (EvalException e) {
      return failed("Serialize error invalid parameters: " + e.getMessage());
    } catch (IOException | IllegalArgumentException | UnsupportedOperationException e) {
      return failed("Serialize error writing to the file: " + e);
    }
  }

  private static void write(String text, Value file, Value options) throws IOException {
    OpenOption[] modes =
        Arrays.stream(OperandValues.sequence(OperandValues.field(options, "openOptions")))
            .map(mode -> StandardOpenOption.valueOf(OperandValues.string(mode)))
            .toArray(OpenOption[]::new);
    ByteBuffer encoded = charset(options).newEncoder().encode(CharBuffer.wrap(text));
    byte[] bytes = new byte[encoded.remaining()];
    encoded.get(bytes);
    DataFiles.write(DataFiles.path(file), bytes, modes);
  }

  @Impure
  @TLAPlusOperator(identifier = "javaDeserialize", module = MODULE, warn = false)
  public static Value deserialize(Value file, Value options) {
    requireText(OperandValues.string(OperandValues.field(options, "format")), "\"TXT\"");
    try {
      return ProgramOperators.result(
          0, Files.readString(DataFiles.source(file), charset(options)), "");
    } catch (EvalException e) {
      return failed("Deserialize error invalid parameters: " + e.getMessage());
    } catch (IOException | IllegalArgumentException e) {
      return failed("Deserialize error reading from the file: " + e);
    }
  }

  private static void requireText(String format, String known) {
    if (!format.equals("TXT")) {
      throw OperandValues.error("expected the format %s, not \"%s\"".formatted(known, format));
    }
  }

  private static Charset charset(Value options) {
    return Charset.forName(OperandValues.string(OperandValues.field(options, "charset")));
  }

  private static Value failed(String message) {
    return ProgramOperators.result(1, "", message);
  }

  @Impure(isAlwaysTrue = true)
  @TLAPlusOperator(identifier = "javaAppendLine", module = MODULE, warn = false)
  public static Value appendLine(Value template, Value values, Value file) {
    values.deepNormalize();
    Object[] texts = Arrays.stream(OperandValues.sequence(values)).map(Value::toString).toArray();
    return append(file, OperandValues.format(template, texts) + System.lineSeparator());
  }

  @Impure(isAlwaysTrue = true)
  @TLAPlusOperator(identifier = "javaAppendRecord", module = MODULE, warn = false)
  public static Value appendRecord(Value fields, Value delimiter, Value withNames, Value file) {
    RecordValue record = OperandValues.record(fields);
    // Sorting puts each field into the same column in every call.
    record.deepNormalize();
    String names = OperandValues.truth(withNames) ? line(record.names, delimiter) : "";
    return append(file, names + line(record.values, delimiter));
  }

  private static String line(Object[] cells, Value delimiter) {
    return Arrays.stream(cells)
        .map(Object::toString)
        .collect(Collectors.joining(OperandValues.string(delimiter), "", System.lineSeparator()));
  }

  private static Value append(Value file, String text) {
    return DataFiles.writeOrFail(
        DataFiles.path(file),
        text.getBytes(StandardCharsets.UTF_8),
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  /** Reads a table. The record of a line with too few cells lacks the last columns. */
  @Impure
  @TLAPlusOperator(identifier = "javaReadRecords", module = MODULE, warn = false)
  public static Value readRecords(Value columns, Value delimiter, Value file) {
    UniqueString[] names =
        Arrays.stream(OperandValues.sequence(columns))
            .map(name -> UniqueString.uniqueStringOf(OperandValues.string(name)))
            .toArray(UniqueString[]::new);
    Pattern between;
    try {
      between = Pattern.compile(OperandValues.string(delimiter));
    } catch (PatternSyntaxException e) {
      throw OperandValues.expected("a regular expression as the delimiter", delimiter);
    }
    return new TupleValue(
        lines(file)
            .map(
                line -> {
                  Value[] cells =
                      Arrays.stream(between.split(line, -1))
                          .limit(names.length)
                          .map(StringValue::new)
                          .toArray(Value[]::new);
                  return new RecordValue(Arrays.copyOf(names, cells.length), cells, false);
                })
            .toArray(Value[]::new));
  }

  @Impure
  @TLAPlusOperator(identifier = "javaCountLines", module = MODULE, warn = false)
  public static Value countLines(Value file) {
    return IntValue.gen(Math.toIntExact(lines(file).count()));
  }

  private static Stream<String> lines(Value file) {
    Path path = DataFiles.source(file);
    return Files.exists(path) ? DataFiles.readText(path).lines() : Stream.empty();
  }
}
