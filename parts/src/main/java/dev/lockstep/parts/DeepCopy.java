package dev.lockstep.parts;

import java.lang.reflect.Array;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Makes one copy of a value: of its arrays, {@link ByteBuffer}s, {@link BitSet}s, {@link Date}s and
 * the usual lists, sets and maps of {@code java.util}, also inside each other, a record or an
 * {@link Optional}. An object of any other class is taken to be immutable, and is shared. So is a
 * value that contains itself, and a record that cannot be made again from its components.
 */
// Copies have the classes of their originals, and identity tells that nothing had to be copied.
@SuppressWarnings({"JdkObsolete", "JavaUtilDate", "ReferenceEquality"})
final class DeepCopy {

  /** What lies deeper is shared: a long chain of records must not overflow the stack. */
  static final int MAX_DEPTH = 200;

  private static final Set<Class<?>> COLLECTIONS =
      Set.of(
          ArrayList.class,
          LinkedList.class,
          HashSet.class,
          LinkedHashSet.class,
          TreeSet.class,
          HashMap.class,
          LinkedHashMap.class,
          TreeMap.class);

  private static final ClassValue<Boolean> IS_KNOWN =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          // Nobody can declare a class that is not public, so another one can take its place.
          boolean isView =
              type.getPackageName().equals("java.util")
                  && !Modifier.isPublic(type.getModifiers())
                  && !EnumSet.class.isAssignableFrom(type)
                  && isAny(type, List.class, Set.class, Map.class);
          return type.isArray()
              || (type.isRecord() && !hasOnlyConstants(type))
              || isView
              || COLLECTIONS.contains(type)
              || isAny(type, Optional.class, ByteBuffer.class, BitSet.class, Date.class);
        }
      };

  /** Stands in {@link #copies} for a copy that is being made. */
  private static final Object UNFINISHED = new Object();

  /** So that what a value has twice is copied once, and a cycle comes to an end. */
  private final IdentityHashMap<Object, Object> copies = new IdentityHashMap<>(2);

  private int depth;
  private boolean hasCycle;

  private DeepCopy() {}

  /** Spares the most common records, of numbers and strings, to be taken apart. */
  private static boolean hasOnlyConstants(Class<?> record) {
    return Arrays.stream(record.getRecordComponents())
        .map(RecordComponent::getType)
        .allMatch(type -> type.isPrimitive() || type.isEnum() || type == String.class);
  }

  private static boolean isAny(Class<?> type, Class<?>... kinds) {
    return Arrays.stream(kinds).anyMatch(kind -> kind.isAssignableFrom(type));
  }

  /** Says whether a value is of a class that is copied, or that may have such a part. */
  static boolean isNeeded(@Nullable Object value) {
    return value != null && IS_KNOWN.get(value.getClass());
  }

  /** Returns the copy of a value for which one {@linkplain #isNeeded is needed}. */
  static Object of(Object value) {
    DeepCopy copier = new DeepCopy();
    Object copy = copier.copy(value);
    return copier.hasCycle ? value : copy;
  }

  private Object copy(Object value) {
    Object known = copies.putIfAbsent(value, UNFINISHED);
    hasCycle |= known == UNFINISHED;
    if (hasCycle) {
      return value;
    }
    if (known != null) {
      return known;
    }
    depth++;
    Object copy =
        switch (value) {
          case Record record -> record(record);
          case Optional<?> optional -> optional(optional);
          case ByteBuffer buffer -> buffer(buffer);
          case BitSet bits -> bits.clone();
          case Date date -> date.clone();
          case Collection<?> collection -> collection(collection);
          case Map<?, ?> map -> map(map);
          default -> array(value);
        };
    depth--;
    copies.put(value, copy);
    return copy;
  }

  private @Nullable Object part(@Nullable Object part) {
    return part != null && depth < MAX_DEPTH && isNeeded(part) ? copy(part) : part;
  }

  /** Replaces each part by its copy, and says whether any of them is another object. */
  private boolean replace(List<@Nullable Object> parts) {
    boolean any = false;
    for (int n = 0; n < parts.size(); n++) {
      Object copy = part(parts.get(n));
      any |= parts.set(n, copy) != copy;
    }
    return any;
  }

  private Object record(Record record) {
    RecordType type = RecordType.of(record);
    List<@Nullable Object> components = type.components(record);
    return replace(components) ? type.create(components).orElse(record) : record;
  }

  private Object optional(Optional<?> optional) {
    Object item = optional.orElse(null);
    Object copy = part(item);
    return copy == item ? optional : Optional.ofNullable(copy);
  }

  private static ByteBuffer buffer(ByteBuffer buffer) {
    ByteBuffer copy = ByteBuffer.allocate(buffer.limit()).put(0, buffer, 0, buffer.limit());
    return copy.position(buffer.position()).order(buffer.order());
  }

  private Object array(Object array) {
    int length = Array.getLength(array);
    Object copy = Array.newInstance(array.getClass().getComponentType(), length);
    System.arraycopy(array, 0, copy, 0, length);
    if (copy instanceof Object[] items) {
      for (int n = 0; n < length; n++) {
        Array.set(items, n, part(items[n]));
      }
    }
    return copy;
  }

  private Object collection(Collection<?> collection) {
    List<@Nullable Object> items = new ArrayList<>(collection);
    if (!replace(items) && isImmutable(collection)) {
      return collection;
    }
    return switch (collection) {
      case SortedSet<?> sorted -> {
        Set<@Nullable Object> copy = new TreeSet<>(order(sorted.comparator()));
        copy.addAll(items);
        yield copy;
      }
      case Set<?> set -> new LinkedHashSet<>(items);
      case LinkedList<?> linked -> new LinkedList<>(items);
      default -> items;
    };
  }

  private Object map(Map<?, ?> map) {
    List<@Nullable Object> keys = new ArrayList<>(map.keySet());
    List<@Nullable Object> items = new ArrayList<>(map.values());
    boolean hasNewKey = replace(keys);
    if (!replace(items) && !hasNewKey && isImmutable(map)) {
      return map;
    }
    Map<@Nullable Object, @Nullable Object> copy =
        map instanceof SortedMap<?, ?> sorted
            ? new TreeMap<>(order(sorted.comparator()))
            : new LinkedHashMap<>();
    for (int n = 0; n < keys.size(); n++) {
      copy.put(keys.get(n), items.get(n));
    }
    return copy;
  }

  /** Says whether it comes from {@link List#of} or the like. An unmodifiable view can change. */
  private static boolean isImmutable(Object collection) {
    return collection.getClass().getName().startsWith("java.util.ImmutableCollections$");
  }

  @SuppressWarnings("unchecked") // it gets copies of what it has compared
  private static @Nullable Comparator<Object> order(@Nullable Comparator<?> order) {
    return (Comparator<Object>) order;
  }
}
