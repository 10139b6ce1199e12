package dev.lockstep.durable.jdbc;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.ser.DefaultSerializerProvider;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.io.IOException;
import java.io.StringWriter;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Values of programs as JSON text. */
final class Json {

  private final ObjectMapper mapper;

  /** Writes values whose declared type nobody knows here. */
  private final ObjectMapper untyped;

  Json(ObjectMapper mapper) {
    this.mapper = mapper.copy().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    allowLongTexts(this.mapper);
    this.untyped = SubtypeNames.addedTo(this.mapper.copy());
  }

  /** Lifts Jackson's default limits on texts, which it has for reading but not for writing. */
  static void allowLongTexts(ObjectMapper mapper) {
    StreamReadConstraints limits = mapper.getFactory().streamReadConstraints();
    StreamReadConstraints.Builder lifted = limits.rebuild();
    if (limits.getMaxStringLength() == StreamReadConstraints.DEFAULT_MAX_STRING_LEN) {
      lifted.maxStringLength(Integer.MAX_VALUE);
    }
    if (limits.getMaxNameLength() == StreamReadConstraints.DEFAULT_MAX_NAME_LEN) {
      lifted.maxNameLength(Integer.MAX_VALUE);
    }
    mapper.getFactory().setStreamReadConstraints(lifted.build());
  }

  /**
   * Returns the text of a value whose type only its reader knows.
   *
   * @param what it is, for the message
   * @throws ValueException if it cannot be written, or would come back as something else to a
   *     reader that declares its class or a supertype
   */
  String write(String what, @Nullable Object value) {
    String text = text(what, value, Object.class);
    Set<Class<?>> tried = new HashSet<>();
    for (Object part : Census.undeclared(mapper, value, text.length())) {
      String own = text(what, part, Object.class);
      Class<?> type = part.getClass();
      refuseChange(what, part, readOrNull(own, type), own, type);
      if (tried.add(type)) {
        for (Class<?> supertype : Census.supertypes(type)) {
          Object back = readOrNull(own, supertype);
          // A mapper that skips unknown fields reads anything as its base class.
          if (back != null
              && (back.getClass() != supertype || own.equals(text(what, back, Object.class)))) {
            refuseChange(what, part, back, own, supertype);
          }
        }
      }
    }
    return text;
  }

  private @Nullable Object readOrNull(String text, Type type) {
    try {
      return read("", text, type);
    } catch (ValueException unreadable) {
      // A reader of that type hears of it.
      return null;
    }
  }

  /**
   * Returns the text of a value, after it has read it back.
   *
   * @param what it is, for the message
   * @throws ValueException if it cannot be written, cannot be read as that type, or would come back
   *     as something else
   */
  String write(String what, @Nullable Object value, Type type) {
    String text = text(what, value, type);
    refuseChange(what, value, read(what, text, type), text, type);
    return text;
  }

  /**
   * Checks a text that is read as another type than it was written as.
   *
   * @param back what was read of it as {@code type}
   * @throws ValueException if an object in it has come back as a relative
   */
  void checkRead(String what, String text, Type written, Type type, @Nullable Object back) {
    if (!written.equals(type)) {
      refuseChange(what, readOrNull(text, written), back, text, type);
    }
  }

  private void refuseChange(
      String what, @Nullable Object value, @Nullable Object back, String text, Type type) {
    String change = Census.change(mapper, value, back, text.length());
    if (change != null) {
      throw new ValueException(
          ("%s: %s, since the JSON %s does not tell them apart as %s. Give their supertype"
                  + " @JsonTypeInfo(use = Id.NAME) and @JsonSubTypes, or declare the exact type")
              .formatted(what, change, shortened(text), type.getTypeName()),
          null);
    }
  }

  private String text(String what, @Nullable Object value, Type type) {
    try {
      return storable(text(value, type, UnaryOperator.identity()));
    } catch (IOException | RuntimeException | LinkageError | StackOverflowError e) {
      throw new ValueException(
          "%s: a value of %s cannot be written as JSON: %s. Use a record, a collection or a simple"
                  .formatted(what, value == null ? "null" : value.getClass().getName(), why(e))
              + " type, or give the builder an ObjectMapper that can",
          e);
    }
  }

  private String text(@Nullable Object value, Type type, UnaryOperator<JsonGenerator> through)
      throws IOException {
    JavaType declared = mapper.constructType(type);
    Class<?> raw = declared.getRawClass();
    Class<?> boxed = raw.isPrimitive() && raw != void.class ? ClassUtil.wrapperType(raw) : raw;
    if (value != null && raw != Object.class && boxed.isInstance(value)) {
      StringWriter text = new StringWriter();
      try (JsonGenerator out = through.apply(mapper.createGenerator(text))) {
        writeAs(declared, value, out);
        out.flush();
        return text.toString();
      } catch (JsonProcessingException | ClassCastException | IllegalArgumentException e) {
        // No compiler checks an input: a list of maps may be meant as a list of records.
        if (!declared.hasGenericTypes()) {
          throw e;
        }
      }
    }
    StringWriter text = new StringWriter();
    try (JsonGenerator out = through.apply(untyped.createGenerator(text))) {
      untyped.writeValue(out, value);
    }
    return text.toString();
  }

  /**
   * Writes a value as Jackson writes a field of that type. {@code writerFor(type)} would leave out
   * the fields that only the class of the value has.
   */
  private void writeAs(JavaType declared, Object value, JsonGenerator out) throws IOException {
    var provider = (DefaultSerializerProvider) mapper.getSerializerProviderInstance();
    JavaType actual =
        declared.hasGenericTypes()
            ? provider.constructSpecializedType(declared, value.getClass())
            : mapper.constructType(value.getClass());
    TypeSerializer names = provider.findTypeSerializer(declared);
    if (names == null) {
      provider.serializeValue(out, value, actual);
    } else {
      provider.serializePolymorphic(
          out, value, actual, provider.findValueSerializer(actual, null), names);
    }
  }

  /**
   * Returns the same JSON without what databases do not take: halves of surrogate pairs. They can
   * only be in strings, where JSON has another way to write them.
   */
  static String storable(String text) {
    StringBuilder escaped = null;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (Names.isHalf(text, i)) {
        escaped = escaped == null ? new StringBuilder(text.substring(0, i)) : escaped;
        escaped.append("\\u%04x".formatted((int) c));
      } else if (escaped != null) {
        escaped.append(c);
      }
    }
    return escaped == null ? text : escaped.toString();
  }

  /**
   * Reads a value.
   *
   * @param what it is, for the message
   */
  // Whoever asks says the type twice: to the compiler, and to Jackson.
  @SuppressWarnings("TypeParameterUnusedInFormals")
  <T> @Nullable T read(String what, String text, Type type) {
    try {
      return type == Void.class || type == void.class
          ? null
          : mapper.readValue(text, mapper.constructType(type));
    } catch (IOException | RuntimeException | LinkageError | StackOverflowError e) {
      throw new ValueException(
          "%s: %s cannot be read as %s: %s. Give the type that wrote it, or give the builder an"
                  .formatted(what, shortened(text), type.getTypeName(), why(e))
              + " ObjectMapper that can",
          e);
    }
  }

  private static String why(Throwable problem) {
    return problem instanceof JsonProcessingException said
        ? said.getOriginalMessage()
        : problem.toString();
  }

  /**
   * Says whether an input is the one that is stored, whatever the order of fields and in sets. The
   * {@code equals} of a value is not asked: it may see too little, or only identity.
   *
   * @param value of which {@code text} was written; null if there is only the text
   */
  boolean isSame(String stored, String text, @Nullable Object value, Type type) {
    if (stored.equals(text)) {
      return true;
    }
    try {
      Set<String> sets = new HashSet<>(setsIn(value, type));
      sets.addAll(setsIn(read("an input", text, type), type));
      String given = CanonicalJson.of(text, sets);
      // The type may have got a field since the input was stored.
      return given.equals(CanonicalJson.of(stored, sets))
          || given.equals(
              CanonicalJson.of(text("an input", read("an input", stored, type), type), sets));
    } catch (IOException | ValueException e) {
      return false;
    }
  }

  private Set<String> setsIn(@Nullable Object value, Type type) throws IOException {
    CanonicalJson.SetFinder finder = new CanonicalJson.SetFinder();
    String unused = text(value, type, finder::watching);
    return finder.paths();
  }

  static String shortened(String text) {
    return text.length() <= 120 ? text : text.substring(0, 120) + "…";
  }
}
