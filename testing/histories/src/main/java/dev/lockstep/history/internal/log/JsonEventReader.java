package dev.lockstep.history.internal.log;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import dev.lockstep.history.Value;
import dev.lockstep.history.internal.input.HistoryException;
import dev.lockstep.history.internal.log.HistoryLimits.LimitExceededException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads events from JSON: either a series of objects, or one array of objects. */
final class JsonEventReader {

  private static final JsonFactory JSON =
      JsonFactory.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .disable(JsonFactory.Feature.CHARSET_DETECTION)
          .streamReadConstraints(new Limits())
          .build();

  /** Tells which limit was exceeded, since the parser's own exception is the same for all. */
  private static final class Limits extends StreamReadConstraints {
    private static final long serialVersionUID = 1L;

    Limits() {
      super(
          HistoryLimits.MAX_NESTING_DEPTH,
          DEFAULT_MAX_DOC_LEN,
          HistoryLimits.MAX_NUMBER_LENGTH,
          HistoryLimits.MAX_STRING_LENGTH,
          HistoryLimits.MAX_STRING_LENGTH,
          DEFAULT_MAX_TOKEN_COUNT);
    }

    @Override
    public void validateNestingDepth(int depth) {
      if (depth > getMaxNestingDepth()) {
        throw new LimitExceededException(HistoryLimits.TOO_DEEP);
      }
    }

    @Override
    public void validateIntegerLength(int length) {
      if (length > getMaxNumberLength()) {
        throw new LimitExceededException(HistoryLimits.NUMBER_TOO_LONG);
      }
    }

    @Override
    public void validateFPLength(int length) {
      validateIntegerLength(length);
    }
  }

  /** The prefixes of the parser's error messages that indicate a truncated line. */
  private static final List<String> TRUNCATION_MESSAGES =
      List.of(
          "Unexpected end-of-input",
          "Illegal unquoted character ((CTRL-CHAR, code 10))",
          "Illegal unquoted character ((CTRL-CHAR, code 13))");

  private static final Pattern TRUNCATED_LITERAL =
      Pattern.compile("Unrecognized token '(?:t|tr|tru|f|fa|fal|fals|n|nu|nul)'");

  /** Matches the parser's advice to enable one of its features, which is of no use to our users. */
  private static final Pattern PARSER_ADVICE = Pattern.compile(": enable [`J].*");

  private static final String HINT =
      "A log has one JSON object per line; docs/reference/histories.md describes it.";

  private final String file;
  private final JsonParser parser;
  private final HistoryBuilder builder;

  /** The line on which the most recent event began. */
  private int eventLine = 1;

  private boolean isInArray;

  private JsonEventReader(String file, JsonParser parser, HistoryBuilder builder) {
    this.file = file;
    this.parser = parser;
    this.builder = builder;
  }

  static void read(String file, LogInput input, HistoryBuilder builder)
      throws HistoryException, IOException {
    try (JsonParser parser = JSON.createParser(input)) {
      read(file, parser, input, builder);
    }
  }

  private static void read(String file, JsonParser parser, LogInput input, HistoryBuilder builder)
      throws HistoryException, IOException {
    JsonEventReader events = new JsonEventReader(file, parser, builder);
    try {
      events.readEvents();
    } catch (LimitExceededException e) {
      throw new HistoryException(
          file, events.eventLine, String.valueOf(e.getMessage()), HistoryLimits.HINT);
    } catch (StreamConstraintsException e) {
      // Only the limits on strings and names are left to the parser.
      throw new HistoryException(
          file, events.eventLine, HistoryLimits.TEXT_TOO_LONG, HistoryLimits.HINT);
    } catch (NumberFormatException e) {
      throw events.numberTooLarge();
    } catch (JsonProcessingException e) {
      HistoryException incomplete =
          new HistoryException(
              file,
              events.eventLine,
              "the line ends inside a JSON object; if the log was cut off while it was written,"
                  + " remove this line",
              HINT);
      if (!parser.getParsingContext().inRoot()
          && (input.hasEndedInsideLine() || (input.hasEnded() && events.isInArray))) {
        builder.cutOff(incomplete);
        return;
      }
      if (isTruncation(e) || isTruncatedLiteral(e, parser)) {
        throw incomplete;
      }
      throw new HistoryException(
          file,
          e.getLocation() == null ? 0 : e.getLocation().getLineNr(),
          e.getLocation() == null ? 0 : e.getLocation().getColumnNr(),
          e.getOriginalMessage().startsWith("Invalid UTF-8")
              ? "this is not text in UTF-8"
              : "this is not JSON: "
                  + PARSER_ADVICE.matcher(e.getOriginalMessage()).replaceFirst(""),
          HINT);
    }
  }

  /**
   * Returns whether the error is an unexpected end of the file, or a line break inside a string,
   * which JSON forbids. The parser has no exception type for these cases, so the message is
   * examined.
   */
  private static boolean isTruncation(JsonProcessingException e) {
    return TRUNCATION_MESSAGES.stream().anyMatch(e.getOriginalMessage()::startsWith);
  }

  /** Returns whether the file ends in the middle of {@code true}, {@code false} or {@code null}. */
  private static boolean isTruncatedLiteral(JsonProcessingException e, JsonParser parser)
      throws IOException {
    return TRUNCATED_LITERAL.matcher(e.getOriginalMessage()).lookingAt()
        && parser.releaseBuffered(OutputStream.nullOutputStream()) <= 0;
  }

  private void readEvents() throws IOException, HistoryException {
    JsonToken token = parser.nextToken();
    boolean array = token == JsonToken.START_ARRAY && builder.isEmpty();
    isInArray = array;
    if (array) {
      token = parser.nextToken();
    }
    while (token != null && token != JsonToken.END_ARRAY) {
      if (token != JsonToken.START_OBJECT) {
        throw problem("an event must be a JSON object");
      }
      builder.add(readEvent());
      token = parser.nextToken();
    }
    if (array && (token == null || parser.nextToken() != null)) {
      throw problem("the file does not end with the array of events");
    }
  }

  private HistoryEvent readEvent() throws IOException, HistoryException {
    eventLine = line();
    @Nullable Value[] fields = new Value[HistoryEvent.FIELDS.size()];
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      String name = parser.currentName();
      parser.nextToken();
      int field = HistoryEvent.FIELDS.indexOf(name);
      if (field >= 0) {
        fields[field] = readValue();
      } else {
        builder.addIgnoredField(name);
        parser.skipChildren();
      }
    }
    return HistoryEvent.of(eventLine, fields);
  }

  private Value readValue() throws IOException, HistoryException {
    JsonToken token = parser.currentToken();
    if (token == null) {
      throw problem("the file ends within a value");
    }
    return switch (token) {
      case VALUE_NULL -> Value.Nil.NIL;
      case VALUE_TRUE -> new Value.Bool(true);
      case VALUE_FALSE -> new Value.Bool(false);
      case VALUE_STRING -> new Value.Text(parser.getText());
      case VALUE_NUMBER_INT ->
          parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
              ? Value.number(parser.getDecimalValue())
              : new Value.Int(parser.getLongValue());
      case VALUE_NUMBER_FLOAT -> Value.number(parser.getDecimalValue());
      case START_ARRAY -> readArray();
      case START_OBJECT -> readObject();
      default -> throw problem("a value was expected");
    };
  }

  private Value readArray() throws IOException, HistoryException {
    List<Value> elements = new ArrayList<>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      elements.add(readValue());
    }
    return new Value.Sequence(elements);
  }

  /**
   * Reads an object as a single {@link Value.Word}, in the format that {@link PrintedMapParser}
   * reads.
   */
  private Value readObject() throws IOException, HistoryException {
    List<String> members = new ArrayList<>();
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      String name = parser.currentName();
      parser.nextToken();
      members.add(new Value.Text(name) + " " + readValue());
    }
    members.sort(null);
    return new Value.Word("{" + String.join(", ", members) + "}");
  }

  private HistoryException numberTooLarge() {
    return new HistoryException(
        file, eventLine, "a number is too large to be read", HistoryLimits.HINT);
  }

  private HistoryException problem(String problem) {
    return new HistoryException(file, line(), problem, HINT);
  }

  private int line() {
    var location = parser.currentTokenLocation();
    return location == null ? 0 : location.getLineNr();
  }
}
