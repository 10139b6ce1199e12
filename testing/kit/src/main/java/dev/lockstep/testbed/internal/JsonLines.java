package dev.lockstep.testbed.internal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A log with one JSON object on each line, to which many threads append. */
public final class JsonLines implements Closeable {

  /** Holds the shared mapper, which is slow to load and of no use to a run on hosts. */
  private static final class Mapper {
    static final ObjectMapper JSON = new ObjectMapper();
  }

  /** Matches a text that needs no escapes in JSON. */
  private static final Pattern PLAIN = Pattern.compile("[ -~&&[^\"\\\\]]*+");

  private final Writer out;
  private int size;
  private boolean isClosed;
  private @Nullable IOException failure;
  private @Nullable ObjectMapper ownMapper;

  /** Creates an empty log. */
  public JsonLines(Path file) throws IOException {
    // A file channel would be closed if a writing thread is interrupted.
    out =
        new BufferedWriter(
            new OutputStreamWriter(new FileOutputStream(file.toFile()), StandardCharsets.UTF_8));
  }

  /** Returns a value as one line of JSON. */
  public static String text(Object value) {
    return text(Mapper.JSON, value);
  }

  private static String text(ObjectMapper mapper, Object value) {
    try {
      return mapper.writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(
          "cannot record a value; use strings, numbers, Booleans, lists, maps or records", e);
    }
  }

  /**
   * Returns the same as {@link #text}, for a run on hosts. Each such run resets Jackson's static
   * fields, so other than simple values need a mapper of this log.
   */
  public String flatText(Map<String, @Nullable Object> fields) {
    StringJoiner line = new StringJoiner(",", "{", "}");
    fields.forEach((name, value) -> line.add(valueText(name) + ":" + valueText(value)));
    return line.toString();
  }

  private String valueText(@Nullable Object value) {
    return switch (value) {
      case null -> "null";
      case String plain when PLAIN.matcher(plain).matches() -> '"' + plain + '"';
      case Integer number -> number.toString();
      case Long number -> number.toString();
      case Boolean flag -> flag.toString();
      case List<?> list ->
          list.stream().map(this::valueText).collect(Collectors.joining(",", "[", "]"));
      default -> {
        ownMapper = ownMapper == null ? new ObjectMapper() : ownMapper;
        yield text(ownMapper, value);
      }
    };
  }

  /** Creates the mapper now, and not on the thread of the first line. */
  public static void loadMapper() {
    Objects.requireNonNull(Mapper.JSON);
  }

  /** Appends lines, unless the log is closed. {@link #close} reports a failure to write them. */
  public synchronized void append(List<String> lines) {
    if (isClosed) {
      return;
    }
    try {
      for (String line : lines) {
        out.write(line + "\n");
        size++;
      }
    } catch (IOException e) {
      failure = e;
    }
  }

  /** Returns the number of lines. */
  public synchronized int size() {
    return size;
  }

  @Override
  public synchronized void close() throws IOException {
    isClosed = true;
    out.close();
    if (failure != null) {
      throw failure;
    }
  }
}
