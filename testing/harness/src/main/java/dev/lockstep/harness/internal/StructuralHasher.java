package dev.lockstep.harness.internal;

import dev.lockstep.conformance.MessageSet;
import dev.lockstep.conformance.Network;
import dev.lockstep.core.Composed;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Computes structural 64-bit hashes of plain Java values. A record is hashed by its class name and
 * components, a list by its elements in order, and a set or map by its elements in any order. Enum
 * constants, strings and numbers are hashed by their value. Equal values have the same hash in
 * every JVM. A {@link Network} or a {@link Composed} value is hashed by its content.
 *
 * <p>Any other object is stored and given a number when it is first seen. A later object gets the
 * same number if it {@code equals} the stored object. This numbering has three drawbacks: it costs
 * memory, the hash differs between JVMs, and names inside the object cannot be permuted.
 *
 * <p>A value can be hashed under a permutation of names. Each name in the value is then replaced by
 * the name to which the permutation maps it, so the result equals the hash of the renamed value.
 *
 * <p>This class is thread-safe.
 */
final class StructuralHasher {

  private static final long NULL = HashMixer.of("null");
  private static final long LIST = HashMixer.of("list");
  private static final long SET = HashMixer.of("set");
  private static final long MESSAGE_SET = HashMixer.of(MessageSet.class.getName());
  private static final long MAP = HashMixer.of("map");
  private static final long ARRAY = HashMixer.of("array");
  private static final long OPTIONAL = HashMixer.of("optional");

  private static final ClassValue<Shape> SHAPES =
      new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
          return Shape.of(type);
        }
      };

  private final List<Map<String, String>> renamings;
  private final ConcurrentMap<Object, Long> numbers = new ConcurrentHashMap<>();
  private final AtomicLong lastNumber = new AtomicLong();

  /**
   * The information that is needed to hash the objects of a class.
   *
   * @param name a hash of the class name
   * @param components the accessors of the components, if the class is an accessible record
   */
  private record Shape(long name, Optional<List<MethodHandle>> components) {

    private static final MethodType GET = MethodType.methodType(Object.class, Object.class);

    static Shape of(Class<?> type) {
      long name = HashMixer.of(storedName(type));
      if (!type.isRecord()) {
        return new Shape(name, Optional.empty());
      }
      List<MethodHandle> components = new ArrayList<>();
      try {
        for (RecordComponent component : type.getRecordComponents()) {
          Method accessor = component.getAccessor();
          accessor.setAccessible(true);
          components.add(MethodHandles.lookup().unreflect(accessor).asType(GET));
        }
        return new Shape(name, Optional.of(components));
      } catch (IllegalAccessException | InaccessibleObjectException e) {
        // A record in a module that is not open is treated like any other object.
        return new Shape(name, Optional.empty());
      }
    }

    /**
     * Returns the name on which checkpoints depend. The hashes choose the members of a symmetry
     * class that are compared, and a resumed comparison must choose the same ones. Stored
     * checkpoints name the packages of the catalog's bindings without {@code internal}.
     */
    private static String storedName(Class<?> type) {
      return type.getName()
          .replace("dev.lockstep.conformance.internal.", "dev.lockstep.conformance.");
    }
  }

  /**
   * Creates a hasher.
   *
   * @param renamings the permutations of names, which are selected by index; the first is usually
   *     the identity (an empty map)
   */
  StructuralHasher(List<Map<String, String>> renamings) {
    this.renamings = List.copyOf(renamings);
  }

  /** Returns the number of permutations. */
  int renamings() {
    return renamings.size();
  }

  /** Returns a hash of the name of a class. */
  static long nameOf(Class<?> type) {
    return SHAPES.get(type).name();
  }

  /** Returns the hashes of {@code value} under every permutation. */
  long[] hashes(Object value) {
    long[] hashes = new long[renamings.size()];
    for (int renaming = 0; renaming < hashes.length; renaming++) {
      hashes[renaming] = hash(value, renaming);
    }
    return hashes;
  }

  /** Returns the hash of {@code value} under one permutation. */
  @SuppressWarnings("ReferenceEquality") // a network without separate content returns itself
  long hash(@Nullable Object value, int renaming) {
    return switch (value) {
      case null -> NULL;
      case String text -> HashMixer.of(renamings.get(renaming).getOrDefault(text, text));
      case Enum<?> constant ->
          HashMixer.of(
              SHAPES.get(constant.getDeclaringClass()).name(), HashMixer.of(constant.name()));
      case Integer number -> HashMixer.of(1, number);
      case Long number -> HashMixer.of(2, number);
      case Boolean truth -> HashMixer.of(3, truth ? 1 : 0);
      case Character letter -> HashMixer.of(4, letter);
      case Short number -> HashMixer.of(5, number);
      case Byte number -> HashMixer.of(6, number);
      case Double number -> HashMixer.of(7, Double.doubleToLongBits(number));
      case Float number -> HashMixer.of(8, Float.floatToIntBits(number));
      case List<?> list -> hashSequence(LIST, list, renaming);
      case Set<?> set -> HashMixer.of(SET ^ set.size(), hashUnordered(set, renaming));
      case Map<?, ?> map -> hashMap(map, renaming);
      case Optional<?> optional -> HashMixer.of(OPTIONAL, hash(optional.orElse(null), renaming));
      case Object[] array -> hashSequence(ARRAY, Arrays.asList(array), renaming);
      case Network<?> network when network.content() != network ->
          HashMixer.of(SHAPES.get(network.getClass()).name(), hash(network.content(), renaming));
      case Composed composed ->
          HashMixer.of(SHAPES.get(composed.getClass()).name(), hash(composed.content(), renaming));
      default -> hashObject(value, renaming);
    };
  }

  /**
   * Returns the hash of a {@link MessageSet}.
   *
   * @param sum the sum of {@link HashMixer#of(long)} over the hashes of its messages
   */
  static long hashOfMessageSet(int size, long sum) {
    return HashMixer.of(MESSAGE_SET, HashMixer.of(SET ^ size, sum));
  }

  private long hashObject(Object value, int renaming) {
    Shape shape = SHAPES.get(value.getClass());
    if (shape.components().isEmpty()) {
      // The object cannot be renamed, so it gets a different hash under each permutation.
      return HashMixer.of(HashMixer.of(shape.name(), number(value)), renaming);
    }
    long hash = shape.name();
    for (MethodHandle component : shape.components().get()) {
      hash = HashMixer.of(hash, hash(get(component, value), renaming));
    }
    return hash;
  }

  /** Reads a component or a field. */
  static @Nullable Object get(MethodHandle component, Object value) {
    try {
      return component.invokeExact(value);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException("a component of a record cannot be read: " + value, e);
    }
  }

  private long number(Object value) {
    return numbers.computeIfAbsent(value, added -> lastNumber.incrementAndGet());
  }

  private long hashSequence(long kind, List<?> list, int renaming) {
    long hash = kind ^ list.size();
    for (Object element : list) {
      hash = HashMixer.of(hash, hash(element, renaming));
    }
    return hash;
  }

  /** Sums the mixed hashes of the elements, so that their order does not matter. */
  private long hashUnordered(Set<?> set, int renaming) {
    long sum = 0;
    for (Object element : set) {
      sum += HashMixer.of(hash(element, renaming));
    }
    return sum;
  }

  private long hashMap(Map<?, ?> map, int renaming) {
    long sum = 0;
    for (Map.Entry<?, ?> entry : map.entrySet()) {
      sum += HashMixer.of(hash(entry.getKey(), renaming), hash(entry.getValue(), renaming));
    }
    return HashMixer.of(MAP ^ map.size(), sum);
  }
}
