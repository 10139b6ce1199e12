package dev.lockstep.durable.jdbc;

import java.lang.reflect.Type;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Spliterator;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Watches one run of a program for sets and maps that have lost their {@link RecordedOrder}, for
 * example through {@code Set.copyOf} in a record's constructor. Such a value cannot be refused,
 * because most programs never loop over it.
 *
 * <p>So the result of a step gets a note of the elements that its action has captured, and a replay
 * that comes to the step with another element is halted. An action may also depend on an element
 * without capturing it, which is why the lost order is reported, too.
 */
final class OrderGuard {

  private static final String KEY = "elements";

  static final String ADVICE =
      "Set.copyOf, Map.copyOf, and a HashSet or HashMap of enums have another order in each"
          + " process; copy with new LinkedHashSet<>(…) or new LinkedHashMap<>(…), or use a List";

  private final Json json;
  private final DurableBuilder settings;
  private final String program;

  /** The elements of unordered containers, by class, so that no other object is hashed. */
  private final Map<Class<?>, Set<Object>> watched = new HashMap<>();

  OrderGuard(DurableBuilder settings, String program) {
    this.json = settings.values;
    this.settings = settings;
    this.program = program;
  }

  /** Forgets what was read, since the program begins again. */
  void clear() {
    watched.clear();
  }

  /** Looks at a value that the program is about to get, and that was read from {@code text}. */
  void read(String where, String text, @Nullable Object value, Type type) {
    boolean varies = false;
    for (Object container : json.setsAndMaps(text, value)) {
      Collection<?> keys =
          container instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) container;
      if (container instanceof EnumSet
          || container instanceof EnumMap
          || keys.spliterator().hasCharacteristics(Spliterator.ORDERED)) {
        continue;
      }
      keys.forEach(this::watch);
      if (container instanceof Map<?, ?> map) {
        map.values().forEach(this::watch);
      }
      varies |= varies(container, keys);
    }
    if (varies) {
      warn(where, type, !json.isWrittenAs(text, value, type));
    }
  }

  private static boolean varies(Object container, Collection<?> keys) {
    if (container instanceof IdentityHashMap
        || container.getClass().getName().startsWith("java.util.ImmutableCollections")) {
      return true;
    }
    return Hashes.vary(keys) && !isLikeEnumSet(container, keys);
  }

  /** An unmodifiable view does not show whether it wraps an {@code EnumSet}. */
  @SuppressWarnings("EnumOrdinal") // That is the order of an EnumSet.
  private static boolean isLikeEnumSet(Object container, Collection<?> keys) {
    int last = -1;
    for (Object key : keys) {
      if (!(key instanceof Enum<?> constant) || constant.ordinal() < last) {
        return false;
      }
      last = constant.ordinal();
    }
    return container.getClass().getEnclosingClass() == Collections.class;
  }

  private void watch(@Nullable Object element) {
    if (element != null) {
      watched.computeIfAbsent(element.getClass(), type -> new HashSet<>()).add(element);
    }
  }

  /** Warns once in a process. The listener hears of it only when an order has really changed. */
  private void warn(String where, Type type, boolean hasChanged) {
    if (!json.isFirstWarning(List.of(program, type, hasChanged))) {
      return;
    }
    String message =
        ("%s: a set or a map in %s does not keep the recorded order. If the program loops over it,"
                + " a replay can repeat some steps and skip others. %s")
            .formatted(where, type.getTypeName(), ADVICE);
    if (hasChanged) {
      settings.report(new ValueException(message, null));
    } else {
      Log.warn(message);
    }
  }

  /** Returns the text of a step's result, with a note of the elements that its action captures. */
  String noted(String text, Object action) {
    Set<String> captured = captured(action);
    return captured.isEmpty() ? text : Blanks.withPair(text, KEY, String.join(",", captured));
  }

  /** Returns whether a recorded step was done for another element than {@code action} is for. */
  boolean isForAnotherElement(String text, Object action) {
    String note = watched.isEmpty() ? null : Blanks.valueOf(text, KEY);
    if (note == null) {
      return false;
    }
    Set<String> recorded = Set.of(note.split(",", -1));
    Set<String> captured = captured(action);
    if (captured.containsAll(recorded) || recorded.containsAll(captured)) {
      return false;
    }
    // If the elements have got a new field meanwhile, all digests differ, and that proves nothing.
    return watched.values().stream()
        .flatMap(Set::stream)
        .map(json::digest)
        .anyMatch(digest -> recorded.contains(digest) && !captured.contains(digest));
  }

  private Set<String> captured(Object action) {
    if (watched.isEmpty()) {
      return Set.of();
    }
    return Hashes.fields(action).stream()
        .map(value -> value instanceof Map.Entry<?, ?> entry ? entry.getKey() : value)
        .filter(
            value ->
                value != null && watched.getOrDefault(value.getClass(), Set.of()).contains(value))
        .map(json::digest)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
