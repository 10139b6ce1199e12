package dev.lockstep.durable.jdbc.internal.value;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.databind.ser.ResolvableSerializer;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A serializer that writes the name of a value's subtype even if the declared type is lost to type
 * erasure. This happens, for example, for the elements of a list that is submitted as the result of
 * a call. Jackson would omit the subtype's name in such a case. A reader that knows the declared
 * type expects that name, and would fail or choose the default subtype.
 */
public final class SubtypeNameSerializer extends JsonSerializer<Object>
    implements ContextualSerializer, ResolvableSerializer {

  private final JsonSerializer<Object> plain;

  @SuppressWarnings("unchecked") // Jackson passes a serializer only the values that it handles.
  private SubtypeNameSerializer(JsonSerializer<?> plain) {
    this.plain = (JsonSerializer<Object>) plain;
  }

  /** Installs this serializer in a mapper, and returns the mapper. */
  public static ObjectMapper install(ObjectMapper mapper) {
    return mapper.setSerializerFactory(
        mapper.getSerializerFactory().withSerializerModifier(new Modifier()));
  }

  private static final class Modifier extends BeanSerializerModifier {

    @Override
    public JsonSerializer<?> modifySerializer(
        SerializationConfig config, BeanDescription bean, JsonSerializer<?> plain) {
      boolean isSubtype =
          config
                  .getAnnotationIntrospector()
                  .findTypeResolver(config, bean.getClassInfo(), bean.getType())
              != null;
      return isSubtype ? new SubtypeNameSerializer(plain) : plain;
    }
  }

  @Override
  public void serialize(Object value, JsonGenerator out, SerializerProvider provider)
      throws IOException {
    TypeSerializer names = provider.findTypeSerializer(provider.constructType(value.getClass()));
    if (names == null) {
      plain.serialize(value, out, provider);
    } else {
      plain.serializeWithType(value, out, provider, names);
    }
  }

  @Override
  public void serializeWithType(
      Object value, JsonGenerator out, SerializerProvider provider, TypeSerializer names)
      throws IOException {
    plain.serializeWithType(value, out, provider, names);
  }

  @Override
  public JsonSerializer<?> createContextual(
      SerializerProvider provider, @Nullable BeanProperty property) throws JsonMappingException {
    JsonSerializer<?> contextual = provider.handleSecondaryContextualization(plain, property);
    return property == null || isErased(property.getType())
        ? new SubtypeNameSerializer(contextual)
        : contextual;
  }

  private static boolean isErased(JavaType type) {
    return type.getContentType() == null
        ? type.isJavaLangObject()
        : isErased(type.getContentType());
  }

  @Override
  public void resolve(SerializerProvider provider) throws JsonMappingException {
    if (plain instanceof ResolvableSerializer resolvable) {
      resolvable.resolve(provider);
    }
  }
}
