package dev.lockstep.durable.jdbc.internal.value;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Detects an answer that is read as a related class, such as its superclass. The writer of an
 * answer does not know the declared type. It therefore tries each supertype, and notes each pair of
 * the written class and the class that a reader would get instead. The second class of a pair is
 * {@code Object} if a place of that type would not keep the value. The classes of keys have a
 * prefix.
 */
public final class RecordedSubtypes {

  private static final String OBJECT = Object.class.getName();

  private static final String KEY = "key:";

  private RecordedSubtypes() {}

  /**
   * Returns the pairs for an object, as words that each end with a space.
   *
   * @param readAs reads the object's JSON as a type, and returns null if that fails
   */
  public static String pairsOf(Object part, Function<Class<?>, @Nullable Object> readAs) {
    StringBuilder pairs = new StringBuilder();
    Object untyped = readAs.apply(Object.class);
    // RecordedNumbers keeps the classes of numbers. A user's object is converted to a map.
    boolean isKept =
        untyped instanceof Map || (part instanceof Number && untyped instanceof Number);
    if (!isKept && !(part instanceof JsonNode)) {
      pairs.append(classOf(part).getName()).append(' ').append(OBJECT).append(' ');
    }
    for (Class<?> wider : ClassUtil.findRawSuperTypes(part.getClass(), Object.class, false)) {
      Object read = ValueFields.isJdkClass(wider) ? null : readAs.apply(wider);
      if (read != null && read.getClass() != part.getClass()) {
        pairs.append(nameOf(part)).append(' ').append(nameOf(read)).append(' ');
      }
    }
    return pairs.toString();
  }

  /** Returns the pairs for the keys of a map, which stay strings unless their type is declared. */
  public static List<String> pairsOfKeys(Map<?, ?> map) {
    return map.keySet().stream()
        .filter(key -> key != null && !(key instanceof String))
        .map(key -> KEY + classOf(key).getName() + ' ' + KEY + OBJECT + ' ')
        .toList();
  }

  /** Returns the class of a value, which for a constant with a body is its enum. */
  public static Class<?> classOf(Object part) {
    return part instanceof Enum<?> constant ? constant.getDeclaringClass() : part.getClass();
  }

  /**
   * Returns a pair whose second class has replaced the first among the parts of a value.
   *
   * @param declared the reader's type, or null if its places of type {@code Object} take anything
   */
  public static @Nullable Difference find(
      String pairs, List<Object> parts, @Nullable JavaType declared) {
    Set<String> classes = parts.stream().map(RecordedSubtypes::nameOf).collect(Collectors.toSet());
    Set<String> arguments = new HashSet<>();
    addClasses(declared, arguments);
    String[] words = pairs.split(" ", -1);
    for (int i = 0; i + 1 < words.length; i += 2) {
      boolean isUntyped = words[i + 1].equals(OBJECT) || words[i + 1].equals(KEY + OBJECT);
      Set<String> names = isUntyped ? arguments : classes;
      if (!names.contains(words[i]) && names.contains(words[i + 1])) {
        return Difference.of(
            words[i],
            isUntyped ? "a string, a number or a list" : words[i + 1],
            ValueComparison.DECLARE);
      }
    }
    return null;
  }

  /** Adds the classes of a type and of its arguments, which are those that a writer cannot know. */
  private static void addClasses(@Nullable JavaType type, Set<String> names) {
    if (type != null) {
      names.add(type.getRawClass().getName());
      addClasses(type.getContentType(), names);
      if (type.isTypeOrSubTypeOf(Map.class) && type.getKeyType() != null) {
        names.add(KEY + type.getKeyType().getRawClass().getName());
        return;
      }
      for (int i = 0; i < type.getRawClass().getTypeParameters().length; i++) {
        addClasses(type.containedTypeOrUnknown(i), names);
      }
    }
  }

  private static String nameOf(Object part) {
    return classOf(part).getName() + (part instanceof Enum<?> e ? "." + e.name() : "");
  }
}
