package dev.lockstep.durable.jdbc;

import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.PropertyWriter;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Counts the classes and enum constants in a value and in what was read back of it, to find one
 * that has turned into a relative. Counts need neither the {@code equals} of the values nor an
 * order in their sets. What is declared as {@code Object} comes back as a map, which is no
 * relative.
 */
final class Census {

  /** A class, or one constant of an enum. */
  private record Kind(Class<?> type, @Nullable String constant) {

    static Kind of(Object value) {
      if (value instanceof Enum<?> constant) {
        return new Kind(constant.getDeclaringClass(), constant.name());
      }
      Class<?> type = value.getClass();
      // What Spring or Hibernate have generated stands for the class that it extends.
      boolean isProxy = type.getName().contains("$$") || type.getName().contains("$HibernateProxy");
      return new Kind(isProxy && !type.isHidden() ? type.getSuperclass() : type, null);
    }

    boolean isRelativeOf(Kind other) {
      return other.type.isAssignableFrom(type)
          || ClassUtil.findRawSuperTypes(type, Object.class, true).stream()
              .anyMatch(shared -> !isOfJava(shared) && shared.isAssignableFrom(other.type));
    }

    @Override
    public String toString() {
      return type.getName() + (constant == null ? "" : "." + constant);
    }
  }

  private final SerializerProvider provider;

  /** How many more of each there are in the value than in what was read back. */
  private final Map<Kind, Integer> surplus = new LinkedHashMap<>();

  private Census(SerializerProvider provider) {
    this.provider = provider;
  }

  /**
   * Says in words what has come back as what; null if nothing has changed so.
   *
   * @param length of its JSON, which has no more objects than characters
   */
  static @Nullable String change(
      ObjectMapper mapper, @Nullable Object value, @Nullable Object back, int length) {
    if (isSimple(value)) {
      return null;
    }
    Census census = new Census(mapper.getSerializerProviderInstance());
    census.count(value, 1, length);
    census.count(back, -1, length);
    List<Kind> gained = census.withSign(-1);
    for (Kind lost : census.withSign(1)) {
      for (Kind other : gained) {
        if (!isOfJava(lost.type()) && lost.isRelativeOf(other)) {
          return lost + " would come back as " + other;
        }
      }
    }
    return null;
  }

  /**
   * Returns the objects in a value whose declared types only its reader knows: the value itself, or
   * what is in its containers and generic classes.
   *
   * @param length of its JSON
   */
  static List<Object> undeclared(ObjectMapper mapper, @Nullable Object value, int length) {
    Census census = new Census(mapper.getSerializerProviderInstance());
    List<Object> found = new ArrayList<>();
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Deque<Object> open = new ArrayDeque<>();
    if (value != null) {
      open.add(value);
    }
    while (!open.isEmpty() && seen.size() <= length) {
      Object one = open.remove();
      if (isSimple(one) || one instanceof Enum || !seen.add(one)) {
        continue;
      }
      Collection<?> parts = contents(one);
      if (parts == null && !isOfJava(one.getClass())) {
        found.add(one);
        parts = one.getClass().getTypeParameters().length > 0 ? census.properties(one) : null;
      }
      if (parts != null) {
        parts.stream().filter(Objects::nonNull).forEach(open::add);
      }
    }
    return found;
  }

  /** Returns the supertypes of a class that are not those of Java. */
  static List<Class<?>> supertypes(Class<?> type) {
    return ClassUtil.findRawSuperTypes(type, Object.class, false).stream()
        .filter(one -> !isOfJava(one))
        .toList();
  }

  private List<Kind> withSign(int sign) {
    return surplus.entrySet().stream()
        .filter(entry -> Integer.signum(entry.getValue()) == sign)
        .map(Map.Entry::getKey)
        .toList();
  }

  private void count(@Nullable Object root, int each, int most) {
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Deque<Object> open = new ArrayDeque<>();
    if (root != null) {
      open.add(root);
    }
    while (!open.isEmpty() && seen.size() <= most) {
      Object value = open.remove();
      Collection<?> contents = contents(value);
      if (contents == null) {
        surplus.merge(Kind.of(value), each, Integer::sum);
      }
      if (seen.add(value)) {
        for (Object part : contents == null ? properties(value) : contents) {
          if (!isSimple(part)) {
            open.add(part);
          }
        }
      }
    }
  }

  private static boolean isSimple(@Nullable Object value) {
    return value == null
        || value instanceof String
        || value instanceof Boolean
        || value instanceof JsonNode
        || (value instanceof Number && isOfJava(value.getClass()));
  }

  private static boolean isOfJava(Class<?> type) {
    return type.getName().startsWith("java.") || type.getName().startsWith("sun.");
  }

  /** Returns what is in a container, whose own class does not matter; null if it is none. */
  private static @Nullable Collection<?> contents(Object value) {
    return switch (value) {
      case Collection<?> elements -> elements;
      case Map<?, ?> map -> List.of(map.keySet(), map.values());
      case Object[] array -> Arrays.asList(array);
      case Optional<?> optional -> optional.stream().toList();
      case AtomicReference<?> reference -> Collections.singleton(reference.get());
      case Map.Entry<?, ?> entry -> Arrays.asList(entry.getKey(), entry.getValue());
      default -> null;
    };
  }

  /** Returns the values of the properties that Jackson writes. */
  private List<@Nullable Object> properties(Object bean) {
    List<@Nullable Object> values = new ArrayList<>();
    try {
      Iterator<PropertyWriter> all = provider.findValueSerializer(bean.getClass()).properties();
      while (all.hasNext()) {
        if (all.next() instanceof BeanPropertyWriter property) {
          values.add(valueOf(property, bean));
        }
      }
    } catch (JsonMappingException e) {
      // The property that has this value names a serializer of its own.
    }
    return values;
  }

  private static @Nullable Object valueOf(BeanPropertyWriter property, Object bean) {
    try {
      return property.get(bean);
    } catch (Exception e) {
      // The value was written, so a filter or a view leaves this property out.
      return null;
    }
  }
}
