package dev.lockstep.common.internal.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import dev.lockstep.common.internal.json.JsonLimitException.Limit;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import org.jspecify.annotations.Nullable;

/**
 * Limits on the size of JSON. Jackson has none before 2.15, and later releases added theirs one by
 * one. This class therefore enforces the limits itself, so that an input gets the same verdict with
 * every release. Instances are immutable and thread-safe.
 *
 * @param maxDepth the maximum nesting depth of arrays and objects
 * @param maxDigits the maximum number of digits in a number
 * @param maxTextLength the maximum length of a name, and of a string that is not skipped
 * @param maxTokens the maximum number of tokens
 */
public record JsonLimits(int maxDepth, int maxDigits, int maxTextLength, long maxTokens) {

  /** Keeps Jackson's default limits from applying to a factory's parsers, and returns it. */
  public JsonFactory configure(JsonFactory factory) {
    try {
      NewerJackson.configure(factory, maxTextLength);
    } catch (LinkageError olderJackson) {
      // A release without the setting also lacks the default limit that the setting overrides.
    }
    return factory;
  }

  /**
   * Returns a parser whose methods {@code nextToken}, {@code skipChildren} and {@code getText}
   * throw a {@link JsonLimitException} if the input exceeds a limit.
   *
   * @param parser a parser of a {@linkplain #configure configured} factory
   */
  public JsonParser enforceOn(JsonParser parser) {
    return new LimitedParser(parser, this);
  }

  /** The only class that may refer to API that Jackson 2.13 lacks. */
  private static final class NewerJackson {

    /** Jackson gets the limit on texts, because it can stop before a huge one fills the memory. */
    static void configure(JsonFactory factory, int maxTextLength) {
      StreamReadConstraints.Builder limits =
          StreamReadConstraints.builder()
              .maxNestingDepth(Integer.MAX_VALUE)
              .maxNumberLength(Integer.MAX_VALUE)
              .maxStringLength(maxTextLength);
      factory.setStreamReadConstraints(limits.build());
      // This setting came one release after the others.
      factory.setStreamReadConstraints(limits.maxNameLength(maxTextLength).build());
    }
  }

  private static final class LimitedParser extends JsonParserDelegate {
    private final JsonLimits limits;
    private int depth;
    private long tokens;

    LimitedParser(JsonParser parser, JsonLimits limits) {
      super(parser);
      this.limits = limits;
    }

    @Override
    public @Nullable JsonToken nextToken() throws IOException {
      JsonToken token;
      try {
        token = delegate.nextToken();
      } catch (JsonProcessingException e) {
        throw translate(e);
      }
      if (token == null) {
        return null;
      }
      if (token.isStructStart()) {
        check(Limit.DEPTH, "Document nesting depth", ++depth, limits.maxDepth);
      } else if (token.isStructEnd()) {
        depth--;
      } else if (token.isNumeric() && delegate.getTextLength() > limits.maxDigits) {
        long digits = delegate.getText().chars().filter(Character::isDigit).count();
        check(Limit.DIGITS, "Number value length", digits, limits.maxDigits);
      } else if (token == JsonToken.FIELD_NAME) {
        checkLength(delegate.currentName());
      }
      check(Limit.TOKENS, "Token count", ++tokens, limits.maxTokens);
      return token;
    }

    @Override
    public JsonParser skipChildren() throws IOException {
      if (isExpectedStartArrayToken() || isExpectedStartObjectToken()) {
        int outside = depth - 1;
        while (depth > outside && nextToken() != null) {
          // The skipped tokens count towards the limits too.
        }
      }
      return this;
    }

    @Override
    public @Nullable String getText() throws IOException {
      try {
        String text = delegate.getText();
        checkLength(text);
        return text;
      } catch (JsonProcessingException e) {
        throw translate(e);
      }
    }

    @Override
    public int releaseBuffered(OutputStream out) throws IOException {
      return delegate.releaseBuffered(out);
    }

    @Override
    public int releaseBuffered(Writer out) throws IOException {
      return delegate.releaseBuffered(out);
    }

    private void checkLength(@Nullable String text) throws JsonLimitException {
      if (text != null && text.length() > limits.maxTextLength) {
        throw textTooLong();
      }
    }

    /** Converts Jackson's exception for the one limit that it was given. */
    private JsonProcessingException translate(JsonProcessingException e) {
      return e.getClass().getSimpleName().equals("StreamConstraintsException") ? textTooLong() : e;
    }

    private JsonLimitException textTooLong() {
      return new JsonLimitException(
          Limit.TEXT_LENGTH, "A string has more than " + limits.maxTextLength + " characters");
    }

    private static void check(Limit limit, String quantity, long actual, long max)
        throws JsonLimitException {
      if (actual > max) {
        throw new JsonLimitException(
            limit, quantity + " (" + actual + ") exceeds the maximum allowed (" + max + ")");
      }
    }
  }
}
