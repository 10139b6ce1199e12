package dev.lockstep.common.internal.json;

import com.fasterxml.jackson.core.JsonProcessingException;

/** Thrown if JSON exceeds one of its {@link JsonLimits}. The exception has no location. */
public final class JsonLimitException extends JsonProcessingException {

  private static final long serialVersionUID = 1L;

  /** The quantities that are limited. */
  public enum Limit {
    DEPTH,
    DIGITS,
    TEXT_LENGTH,
    TOKENS
  }

  private final Limit limit;

  JsonLimitException(Limit limit, String message) {
    super(message);
    this.limit = limit;
  }

  /** Returns the limit that was exceeded. */
  public Limit limit() {
    return limit;
  }
}
