package dev.lockstep.durable.jdbc.internal.value;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Detects an answer that is read as a related class, such as its superclass. The writer of an
 * answer does not know the declared type. It therefore tries each supertype, and notes each pair of
 * the written class and the class that a reader would get instead. The second class of a pair is
 * {@code Object} if a place of that type would turn the value into a string or a number.
 */
public final class RecordedSubtypes {

  private RecordedSubtypes() {}

  /**
   * Returns the pairs for an object, as words that each end with a space.
   *
   * @param readAs reads the object's JSON as a type, and returns null if that fails
   */
  public static String pairsOf(Object part, Function<Class<?>, @Nullable Object> readAs) {
    StringBuilder pairs = new StringBuilder();
    Object untyped = readAs.apply(Object.class);
    // RecordedNumbers keeps the classes of all numbers that are written as numbers.
    if (untyped instanceof String
        || (untyped != null && ValueFields.isSimple(untyped) && !(part instanceof Number))) {
      pairs.append(nameOf(part)).append(' ').append(Object.class.getName()).append(' ');
    }
    for (Class<?> wider : ClassUtil.findRawSuperTypes(part.getClass(), Object.class, false)) {
      Object read = ValueFields.isJdkClass(wider) ? null : readAs.apply(wider);
      if (read != null && read.getClass() != part.getClass()) {
        pairs.append(nameOf(part)).append(' ').append(nameOf(read)).append(' ');
      }
    }
    return pairs.toString();
  }

  /**
   * Returns a pair whose second class has replaced the first among the parts of a value.
   *
   * @param declared the reader's type, or null if its places of type {@code Object} take anything
   */
  public static @Nullable Difference find(
      String pairs, List<Object> parts, @Nullable JavaType declared) {
    Set<String> names = new HashSet<>(parts.stream().map(RecordedSubtypes::nameOf).toList());
    addJdkClasses(declared, names);
    String[] words = pairs.split(" ", -1);
    for (int i = 0; i + 1 < words.length; i += 2) {
      if (!names.contains(words[i]) && names.contains(words[i + 1])) {
        boolean isUntyped = words[i + 1].equals(Object.class.getName());
        return Difference.of(
            words[i], isUntyped ? "a string or a number" : words[i + 1], ValueComparison.DECLARE);
      }
    }
    return null;
  }

  private static void addJdkClasses(@Nullable JavaType type, Set<String> names) {
    if (type == null) {
      return;
    }
    if (ValueFields.isJdkClass(type.getRawClass())) {
      names.add(type.getRawClass().getName());
    }
    addJdkClasses(type.getContentType(), names);
    type.getBindings().getTypeParameters().forEach(argument -> addJdkClasses(argument, names));
  }

  private static String nameOf(Object part) {
    return part instanceof Enum<?> constant
        ? constant.getDeclaringClass().getName() + "." + constant.name()
        : part.getClass().getName();
  }
}
