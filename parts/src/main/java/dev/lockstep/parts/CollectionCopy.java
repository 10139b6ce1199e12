package dev.lockstep.parts;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedCollection;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Makes a collection again, from the copies of its items: with the same class, comparator, order
 * and mutability, or not at all. So it knows no wrappers and views, which hide what is behind them.
 */
@SuppressWarnings("JdkObsolete") // copies have the classes of their originals
final class CollectionCopy {

  private static final Class<?> ARRAY_AS_LIST = Arrays.asList(1, 2).getClass();
  private static final Class<?> SINGLETON_LIST = Collections.singletonList(1).getClass();
  private static final Class<?> SINGLETON_SET = Collections.singleton(1).getClass();
  private static final Class<?> SINGLETON_MAP = Collections.singletonMap(1, 1).getClass();

  private static final Set<Class<?>> MUTABLE =
      Set.of(
          ARRAY_AS_LIST,
          ArrayList.class,
          LinkedList.class,
          HashSet.class,
          LinkedHashSet.class,
          TreeSet.class,
          HashMap.class,
          LinkedHashMap.class,
          TreeMap.class);

  private static final Set<Class<?>> IMMUTABLE =
      Set.copyOf(
          List.of(
              SINGLETON_LIST,
              SINGLETON_SET,
              SINGLETON_MAP,
              List.of().getClass(),
              List.of(1).getClass(),
              Set.of().getClass(),
              Set.of(1).getClass(),
              Map.of().getClass(),
              Map.of(1, 1).getClass()));

  /** A hash table is tried with room for so many items, however few it has. */
  private static final int ROOM = 4096;

  private CollectionCopy() {}

  static boolean knows(Class<?> type) {
    return MUTABLE.contains(type) || isImmutable(type);
  }

  static boolean isImmutable(Class<?> type) {
    return IMMUTABLE.contains(type);
  }

  /** Returns a collection like the original with these items, or else the original. */
  static Collection<?> of(Collection<?> original, List<@Nullable Object> items) {
    Collection<?> copy =
        switch (original) {
          case ArrayList<?> list -> items;
          case LinkedList<?> list -> new LinkedList<>(items);
          case List<?> list -> list(list, items);
          case TreeSet<?> set -> fill(new TreeSet<>(order(set.comparator())), items);
          case LinkedHashSet<?> set -> new LinkedHashSet<>(items);
          case HashSet<?> set ->
              CollectionCopy.<Set<?>>hashed(
                      set, items, room -> fill(HashSet.newHashSet(room), items), keys -> keys)
                  .orElse(set);
          default ->
              SINGLETON_SET.isInstance(original)
                  ? Collections.singleton(items.getFirst())
                  : Set.of(items.toArray());
        };
    boolean isFaithful =
        copy.getClass() == original.getClass()
            && copy.size() == items.size()
            && (!(copy instanceof SequencedCollection) || hasOrder(copy, items));
    return isFaithful ? copy : original;
  }

  /** Returns a map like the original with these keys and their items, or else the original. */
  static Map<?, ?> of(
      Map<?, ?> original, List<@Nullable Object> keys, List<@Nullable Object> items) {
    Map<?, ?> copy =
        switch (original) {
          case TreeMap<?, ?> map -> fill(new TreeMap<>(order(map.comparator())), keys, items);
          case LinkedHashMap<?, ?> map -> fill(emptyLike(map), keys, items);
          case HashMap<?, ?> map ->
              CollectionCopy.<Map<?, ?>>hashed(
                      map.keySet(),
                      keys,
                      room -> fill(HashMap.newHashMap(room), keys, items),
                      Map::keySet)
                  .orElse(map);
          default ->
              SINGLETON_MAP.isInstance(original)
                  ? Collections.singletonMap(keys.getFirst(), items.getFirst())
                  : Map.copyOf(fill(new HashMap<>(), keys, items));
        };
    boolean isFaithful =
        copy.getClass() == original.getClass()
            && copy.size() == keys.size()
            && (!(copy instanceof TreeMap) || hasOrder(copy.keySet(), keys));
    return isFaithful ? copy : original;
  }

  private static List<?> list(List<?> original, List<@Nullable Object> items) {
    if (ARRAY_AS_LIST.isInstance(original)) {
      return Arrays.asList(items.toArray());
    }
    if (SINGLETON_LIST.isInstance(original)) {
      return Collections.singletonList(items.getFirst());
    }
    return toleratesNull(original) ? items.stream().toList() : List.copyOf(items);
  }

  /** Only this tells the list of a stream from one of {@link List#of}. */
  @SuppressWarnings({"ReturnValueIgnored", "CatchingUnchecked"})
  private static boolean toleratesNull(List<?> list) {
    try {
      list.contains(null);
      return true;
    } catch (NullPointerException e) {
      return false;
    }
  }

  /**
   * The order of a hash table depends on its capacity, which it does not tell. So several are
   * tried, unless the order is by chance anyway: that of keys whose hash is their identity.
   */
  private static <T> Optional<T> hashed(
      Set<?> original,
      List<@Nullable Object> keys,
      IntFunction<T> withRoom,
      Function<T, Set<?>> keysOf) {
    long most = Math.min(1 << 28, Math.max(ROOM, 16L * keys.size()));
    for (int room = Math.max(1, keys.size()); room <= most; room *= 2) {
      T copy = withRoom.apply(room);
      if (hasOrder(keysOf.apply(copy), keys) || !hasSameHashes(original, keys)) {
        return Optional.of(copy);
      }
    }
    return Optional.empty();
  }

  private static boolean hasOrder(Collection<?> copy, List<@Nullable Object> items) {
    Iterator<?> next = copy.iterator();
    return items.stream().allMatch(item -> next.hasNext() && Values.isIdentical(item, next.next()));
  }

  private static boolean hasSameHashes(Set<?> original, List<@Nullable Object> keys) {
    Iterator<?> next = original.iterator();
    return keys.stream().allMatch(key -> Objects.hashCode(key) == Objects.hashCode(next.next()));
  }

  /** Only a clone knows whether the order is that of insertion or that of access. */
  @SuppressWarnings({"unchecked", "NonApiType"}) // it is empty, and Map has no clone
  private static Map<@Nullable Object, @Nullable Object> emptyLike(LinkedHashMap<?, ?> map) {
    var empty = (Map<@Nullable Object, @Nullable Object>) map.clone();
    empty.clear();
    return empty;
  }

  private static Set<?> fill(Set<@Nullable Object> set, List<@Nullable Object> items) {
    set.addAll(items);
    return set;
  }

  private static Map<?, ?> fill(
      Map<@Nullable Object, @Nullable Object> map,
      List<@Nullable Object> keys,
      List<@Nullable Object> items) {
    for (int n = 0; n < keys.size(); n++) {
      map.put(keys.get(n), items.get(n));
    }
    return map;
  }

  @SuppressWarnings("unchecked") // it gets copies of what it has compared
  private static @Nullable Comparator<Object> order(@Nullable Comparator<?> order) {
    return (Comparator<Object>) order;
  }
}
