package dev.lockstep.durable.jdbc.internal.value;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import java.io.IOException;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import org.jspecify.annotations.Nullable;

/**
 * Connects Jackson's serializers and deserializers of dates to {@link RecordedZones}. The JSON
 * itself does not change. A zone that the user has chosen for the mapper or for a property takes
 * precedence, and the user's own serializers and deserializers are left alone.
 */
public final class ZoneModule {

  private ZoneModule() {}

  /** Installs this behaviour in a mapper, and returns the mapper. */
  public static ObjectMapper install(ObjectMapper mapper) {
    return mapper.registerModule(
        new SimpleModule(ZoneModule.class.getName())
            .setSerializerModifier(new SerializerModifier())
            .setDeserializerModifier(new DeserializerModifier()));
  }

  private static boolean applies(MapperConfig<?> config, JavaType type, Object handler) {
    return (type.hasRawClass(ZonedDateTime.class) || type.hasRawClass(OffsetDateTime.class))
        && handler.getClass().getName().startsWith("com.fasterxml.jackson.")
        && !config.hasExplicitTimeZone();
  }

  private static boolean hasOwnZone(MapperConfig<?> config, @Nullable BeanProperty property) {
    return property != null
        && property.findPropertyFormat(config, property.getType().getRawClass()).hasTimeZone();
  }

  private static final class SerializerModifier extends BeanSerializerModifier {

    @Override
    public JsonSerializer<?> modifySerializer(
        SerializationConfig config, BeanDescription bean, JsonSerializer<?> plain) {
      return applies(config, bean.getType(), plain) ? new Recorder(plain, false) : plain;
    }

    @Override
    public JsonSerializer<?> modifyKeySerializer(
        SerializationConfig config, JavaType type, BeanDescription bean, JsonSerializer<?> plain) {
      return applies(config, type, plain) ? new Recorder(plain, true) : plain;
    }
  }

  /** A serializer that records the zone of each date that it writes. */
  private static final class Recorder extends JsonSerializer<Object>
      implements ContextualSerializer {

    private final JsonSerializer<Object> plain;
    private final boolean isKey;

    @SuppressWarnings("unchecked") // Jackson passes a serializer only the values that it handles.
    Recorder(JsonSerializer<?> plain, boolean isKey) {
      this.plain = (JsonSerializer<Object>) plain;
      this.isKey = isKey;
    }

    @Override
    public void serialize(Object date, JsonGenerator out, SerializerProvider provider)
        throws IOException {
      plain.serialize(date, out, provider);
      RecordedZones.record(provider, date, out.getOutputContext(), isKey);
    }

    @Override
    public void serializeWithType(
        Object date, JsonGenerator out, SerializerProvider provider, TypeSerializer names)
        throws IOException {
      plain.serializeWithType(date, out, provider, names);
      RecordedZones.record(provider, date, out.getOutputContext(), isKey);
    }

    @Override
    public JsonSerializer<?> createContextual(
        SerializerProvider provider, @Nullable BeanProperty property) throws JsonMappingException {
      return new Recorder(provider.handleSecondaryContextualization(plain, property), isKey);
    }
  }

  private static final class DeserializerModifier extends BeanDeserializerModifier {

    @Override
    public JsonDeserializer<?> modifyDeserializer(
        DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> plain) {
      return applies(config, bean.getType(), plain) ? new Restorer(plain) : plain;
    }

    @Override
    public KeyDeserializer modifyKeyDeserializer(
        DeserializationConfig config, JavaType type, KeyDeserializer plain) {
      if (!applies(config, type, plain)) {
        return plain;
      }
      return new KeyDeserializer() {
        @Override
        public @Nullable Object deserializeKey(String key, DeserializationContext context)
            throws IOException {
          Object date = plain.deserializeKey(key, context);
          return RecordedZones.restore(
              context, date, context.getParser().getParsingContext(), /* isKey= */ true);
        }
      };
    }
  }

  /** A deserializer that moves each date back to its recorded zone. */
  private static final class Restorer extends DelegatingDeserializer {

    Restorer(JsonDeserializer<?> plain) {
      super(plain);
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
      return new Restorer(plain);
    }

    @Override
    public JsonDeserializer<?> createContextual(
        DeserializationContext context, @Nullable BeanProperty property)
        throws JsonMappingException {
      JsonDeserializer<?> plain =
          context.handleSecondaryContextualization(
              getDelegatee(), property, context.constructType(handledType()));
      return hasOwnZone(context.getConfig(), property) ? plain : new Restorer(plain);
    }

    @Override
    public @Nullable Object deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      Object date = super.deserialize(parser, context);
      return RecordedZones.restore(context, date, parser.getParsingContext(), /* isKey= */ false);
    }
  }
}
