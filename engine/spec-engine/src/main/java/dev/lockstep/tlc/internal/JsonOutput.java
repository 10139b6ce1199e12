package dev.lockstep.tlc.internal;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonpCharacterEscapes;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import java.io.IOException;
import java.io.Writer;

/**
 * Creates JSON generators that escape strings as TLC 1.8 does. This class is outside TLC's class
 * loaders, which initialise all their classes with static fields in advance. Jackson is therefore
 * loaded only if a spec writes JSON. This class is thread-safe.
 */
public final class JsonOutput {

  private static final JsonFactory FACTORY =
      new JsonFactoryBuilder()
          .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
          .characterEscapes(JsonpCharacterEscapes.instance())
          .build();

  private JsonOutput() {}

  /** Returns a generator that writes to {@code text}. */
  public static JsonGenerator to(Writer text) throws IOException {
    return FACTORY.createGenerator(text);
  }
}
