package dev.lockstep.harness.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.lockstep.conformance.Channels;
import dev.lockstep.conformance.MessageBag;
import dev.lockstep.conformance.MessageSet;
import dev.lockstep.conformance.Network;
import dev.lockstep.conformance.Transition;
import dev.lockstep.conformance.World;
import dev.lockstep.core.Composed;
import dev.lockstep.value.TlaValue;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Spliterator;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Hashes everything that code can read from a value: all its fields, and the order in which its
 * collections iterate. Unlike {@link StructuralHasher}, this class trusts no hand-written {@code
 * equals} outside the JDK. It does trust the content that a {@link Composed} value or a {@link
 * Network} declares. Locks, loggers and the private bookkeeping of collections are not content. The
 * hashes differ between JVMs.
 *
 * <p>Most values are <em>plain</em>: they have no content beyond what {@code equals} compares. They
 * consist of the JDK's values, records with a generated {@code equals}, lists, and sets and maps in
 * natural order. Recognising them is much cheaper than hashing them.
 *
 * <p>This class is thread-safe.
 */
final class ContentHasher {

  /** Objects that are nested more deeply are identified by reference, to spare the stack. */
  private static final int MAX_DEPTH = 200;

  /** The types of loggers, by name because their libraries are optional. */
  private static final Set<String> LOGGERS =
      Set.of(
          "java.lang.System$Logger",
          "java.util.logging.Logger",
          "org.apache.commons.logging.Log",
          "org.apache.logging.log4j.Logger",
          "org.slf4j.Logger");

  private static final ClassValue<Shape> SHAPES =
      new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
          return Shape.of(type);
        }
      };

  private enum Kind {
    ATOM,
    EMPTY,
    REFERENCE,
    LIST,
    SET,
    MAP,
    QUEUE,
    ARRAY,
    OPTIONAL,
    ENTRY,
    DECLARED,
    OBJECT
  }

  /**
   * The way to read the objects of a class.
   *
   * @param fields the getters of the fields, apart from those that the JDK declares
   * @param nested those of these getters whose values need not be plain
   * @param constants the static fields of type {@code Object} in the class and around it
   * @param isReadable whether the kind and the fields cover the whole content
   * @param hasExactEquals whether {@code equals} is known to compare all fields
   */
  private record Shape(
      Kind kind,
      List<MethodHandle> fields,
      List<MethodHandle> nested,
      List<Object> constants,
      boolean isReadable,
      boolean hasExactEquals) {

    static Shape of(Class<?> type) {
      Kind kind = kindOf(type);
      List<MethodHandle> fields = new ArrayList<>();
      List<MethodHandle> nested = new ArrayList<>();
      boolean isReadable = true;
      boolean hasFields = false;
      for (Class<?> at = type;
          at != null && kind != Kind.ATOM && kind != Kind.EMPTY && kind != Kind.DECLARED;
          at = at.getSuperclass()) {
        for (Field field : at.getDeclaredFields()) {
          if (Modifier.isStatic(field.getModifiers())) {
            continue;
          }
          if (isOfJdk(at) || !field.trySetAccessible()) {
            isReadable &= kind != Kind.OBJECT;
            continue;
          }
          hasFields = true;
          if ((Collection.class.isAssignableFrom(type) || kind == Kind.MAP) && !isExposed(field)) {
            continue;
          }
          Class<?> held = field.getType();
          fields.add(getter(field));
          if (!held.isPrimitive() && !held.isEnum() && held != String.class) {
            nested.add(fields.getLast());
          }
        }
      }
      boolean hasExactEquals =
          kind == Kind.OBJECT ? isReadable && hasGeneratedEquals(type) : !hasFields;
      List<Object> constants = fields.isEmpty() ? List.of() : constantsOf(type);
      return new Shape(kind, fields, nested, constants, isReadable, hasExactEquals);
    }
  }

  private final StructuralHasher structure;
  private final Map<Object, Integer> references =
      Collections.synchronizedMap(new IdentityHashMap<>());

  /** Creates a hasher without permutations. */
  ContentHasher() {
    this(new StructuralHasher(List.of(Map.of())));
  }

  /** Creates a hasher that has the permutations of {@code structure}. */
  ContentHasher(StructuralHasher structure) {
    this.structure = structure;
  }

  /**
   * Returns whether a value is plain.
   *
   * @param known a plain value or null. The components that both share are not inspected again
   */
  static boolean isPlain(@Nullable Object value, @Nullable Object known) {
    return isPlain(value, known, /* withOrder= */ true);
  }

  /** Returns whether the target of a step from a plain world is plain. */
  static <M> boolean isPlainStep(World<M> source, Transition<M> step) {
    World<M> target = step.target();
    for (int node = 0; node < source.nodes().size(); node++) {
      if (!isPlain(target.status(node).held(), source.status(node).held())) {
        return false;
      }
    }
    Network<M> network = target.network();
    if (network instanceof MessageSet
        || network instanceof MessageBag
        || network instanceof Channels) {
      return step.sent().isEmpty() || isPlain(step.sent(), null);
    }
    return isPlain(network, source.network());
  }

  /** Returns whether {@code equals} compares all components and elements in {@code value}. */
  static boolean hasExactEquals(@Nullable Object value) {
    return isPlain(value, null, /* withOrder= */ false);
  }

  @SuppressWarnings("ReferenceEquality") // a component that a step did not change is the same
  private static boolean isPlain(
      @Nullable Object value, @Nullable Object known, boolean withOrder) {
    if (value == known || value == null) {
      return true;
    }
    Shape shape = SHAPES.get(value.getClass());
    if (!shape.hasExactEquals() && (withOrder || shape.kind() == Kind.OBJECT)) {
      return false;
    }
    return switch (shape.kind()) {
      case ATOM, EMPTY -> true;
      case QUEUE, ARRAY, ENTRY, REFERENCE -> false;
      case OPTIONAL -> isPlain(((Optional<?>) value).orElse(null), null, withOrder);
      case DECLARED -> isPlain(declaredContent(value), null, withOrder);
      case LIST -> arePlain((List<?>) value, withOrder);
      case SET -> (!withOrder || hasNaturalOrder(value)) && arePlain((Set<?>) value, withOrder);
      case MAP -> {
        for (Map.Entry<?, ?> entry : ((Map<?, ?>) value).entrySet()) {
          if (!isPlain(entry.getKey(), null, withOrder)
              || !isPlain(entry.getValue(), null, withOrder)) {
            yield false;
          }
        }
        yield !withOrder || hasNaturalOrder(value);
      }
      case OBJECT -> {
        Object peer = known != null && known.getClass() == value.getClass() ? known : null;
        for (int i = 0; i < shape.nested().size(); i++) {
          MethodHandle field = shape.nested().get(i);
          Object before = peer == null ? null : StructuralHasher.get(field, peer);
          if (!isPlain(StructuralHasher.get(field, value), before, withOrder)) {
            yield false;
          }
        }
        yield true;
      }
    };
  }

  private static boolean arePlain(Collection<?> elements, boolean withOrder) {
    for (Object element : elements) {
      if (!isPlain(element, null, withOrder)) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether the elements of a set or the keys of a map determine its order. */
  private static boolean hasNaturalOrder(Object value) {
    if (value instanceof SortedSet || value instanceof SortedMap) {
      return comparator(value) == null;
    }
    Set<?> set = value instanceof Map<?, ?> map ? map.keySet() : (Set<?>) value;
    if (set.size() < 2 || value instanceof EnumSet || value instanceof EnumMap) {
      return true;
    }
    // An unmodifiable view hides the class of its collection, but not its spliterator.
    Spliterator<?> order = set.spliterator();
    return order.hasCharacteristics(Spliterator.SORTED) && order.getComparator() == null;
  }

  private static @Nullable Comparator<?> comparator(Object value) {
    return value instanceof SortedSet<?> set
        ? set.comparator()
        : value instanceof SortedMap<?, ?> map ? map.comparator() : null;
  }

  /** Returns the hash of the content of {@code value} under one permutation. */
  long hash(Object value, int renaming) {
    return new Walk(renaming).hash(value, 0);
  }

  /**
   * Returns the given steps, followed by variants of them. A set or a bag keeps only the first of
   * several equal messages. If a step sends one with other content, its variant keeps that one.
   */
  @SuppressWarnings("unchecked") // a network keeps its type
  <M> List<Transition<M>> withResentMessages(List<Transition<M>> steps) {
    List<Transition<M>> all = new ArrayList<>(steps);
    for (Transition<M> step : steps) {
      Network<M> network = step.target().network();
      for (M sent : step.sent()) {
        int kept = network.messages().indexOf(sent);
        if ((network instanceof MessageSet || network instanceof MessageBag)
            && kept >= 0
            && hash(network.messages().get(kept), 0) != hash(sent, 0)) {
          Network<?> other =
              network instanceof MessageSet<?> set
                  ? set.replacing(sent)
                  : ((MessageBag<?>) network).replacing(sent);
          World<M> target = step.target().with((Network<M>) other);
          all.add(new Transition<>(step.event(), step.action(), step.sent(), target));
        }
      }
    }
    return all;
  }

  /** One traversal of a value, whose objects may share components or form cycles. */
  private final class Walk {
    private final int renaming;

    /** The hash of each visited object, or the number of its visit until the hash is known. */
    private final IdentityHashMap<Object, Long> visited = new IdentityHashMap<>(4);

    /** The constants of the visited classes. Unlike a lock, a constant may stand for a value. */
    private final List<Object> constants = new ArrayList<>(0);

    Walk(int renaming) {
      this.renaming = renaming;
    }

    long hash(@Nullable Object value, int depth) {
      if (value == null || SHAPES.get(value.getClass()).kind() == Kind.ATOM) {
        return structure.hash(value, renaming);
      }
      Shape shape = SHAPES.get(value.getClass());
      if (!shape.isReadable()
          || depth > MAX_DEPTH
          || (shape.kind() == Kind.EMPTY && constants.contains(value))) {
        return HashMixer.of(references.computeIfAbsent(value, any -> references.size()), renaming);
      }
      if (shape.fields().isEmpty()) {
        return hashElements(value, shape.kind(), depth + 1);
      }
      Long known = visited.putIfAbsent(value, (long) visited.size());
      if (known != null) {
        return known;
      }
      constants.addAll(shape.constants());
      long hash = hashElements(value, shape.kind(), depth + 1);
      for (MethodHandle field : shape.fields()) {
        hash = HashMixer.of(hash, hash(StructuralHasher.get(field, value), depth + 1));
      }
      visited.put(value, hash);
      return hash;
    }

    private long hashElements(Object value, Kind kind, int depth) {
      long hash = 0;
      switch (kind) {
        case REFERENCE -> hash = hash(((AtomicReference<?>) value).get(), depth);
        case ATOM, EMPTY, OBJECT -> hash = StructuralHasher.nameOf(value.getClass());
        case DECLARED ->
            hash =
                HashMixer.of(
                    StructuralHasher.nameOf(value.getClass()), hash(declaredContent(value), depth));
        case OPTIONAL -> hash = HashMixer.of(hash, hash(((Optional<?>) value).orElse(null), depth));
        case ENTRY -> hash = hashEntry((Map.Entry<?, ?>) value, depth);
        case ARRAY -> {
          for (int i = 0; i < Array.getLength(value); i++) {
            hash = HashMixer.of(hash, hash(Array.get(value, i), depth));
          }
        }
        case LIST, QUEUE, SET, MAP -> {
          // A renaming does not preserve the natural order, so that order is left out.
          boolean isSum = (kind == Kind.SET || kind == Kind.MAP) && hasNaturalOrder(value);
          Comparator<?> order = comparator(value);
          hash += order == null ? 0 : StructuralHasher.nameOf(order.getClass());
          for (Object element :
              value instanceof Map<?, ?> map ? map.entrySet() : (Collection<?>) value) {
            long next =
                kind == Kind.MAP
                    ? hashEntry((Map.Entry<?, ?>) element, depth)
                    : hash(element, depth);
            hash = isSum ? hash + HashMixer.of(next) : HashMixer.of(hash, next);
          }
        }
      }
      return HashMixer.of(kind.hashCode(), hash);
    }

    private long hashEntry(Map.Entry<?, ?> entry, int depth) {
      return HashMixer.of(hash(entry.getKey(), depth), hash(entry.getValue(), depth));
    }
  }

  private static Object declaredContent(Object value) {
    return value instanceof Composed composed ? composed.content() : ((Network<?>) value).content();
  }

  private static Kind kindOf(Class<?> type) {
    if (Enum.class.isAssignableFrom(type) || TlaValue.class.isAssignableFrom(type)) {
      return Kind.ATOM;
    } else if (Composed.class.isAssignableFrom(type) || declaresContent(type)) {
      return Kind.DECLARED;
    } else if (Collection.class.isAssignableFrom(type)) {
      return List.class.isAssignableFrom(type)
          ? Kind.LIST
          : Set.class.isAssignableFrom(type) ? Kind.SET : Kind.QUEUE;
    } else if (Map.class.isAssignableFrom(type)) {
      return Kind.MAP;
    } else if (Map.Entry.class.isAssignableFrom(type)) {
      return Kind.ENTRY;
    } else if (type.isArray()) {
      return Kind.ARRAY;
    } else if (type == Object.class
        || type.getPackageName().equals(Lock.class.getPackageName())
        || isLogger(type)) {
      return Kind.EMPTY;
    } else if (type == AtomicReference.class) {
      return Kind.REFERENCE;
    }
    return type == Optional.class ? Kind.OPTIONAL : isOfJdk(type) ? Kind.ATOM : Kind.OBJECT;
  }

  private static boolean isLogger(@Nullable Class<?> type) {
    return type != null
        && (LOGGERS.contains(type.getName())
            || isLogger(type.getSuperclass())
            || Arrays.stream(type.getInterfaces()).anyMatch(ContentHasher::isLogger));
  }

  /** Returns whether other classes can read a field of a collection, directly or by its getter. */
  private static boolean isExposed(Field field) {
    String getter = "(?i)(get|is)?" + Pattern.quote(field.getName());
    return !Modifier.isPrivate(field.getModifiers())
        || Arrays.stream(field.getDeclaringClass().getDeclaredMethods())
            .anyMatch(method -> method.getName().matches(getter));
  }

  private static List<Object> constantsOf(Class<?> type) {
    List<Object> constants = new ArrayList<>();
    for (Class<?> at = type; at != null; at = at.getEnclosingClass()) {
      for (Field field : at.getDeclaredFields()) {
        if (Modifier.isStatic(field.getModifiers())
            && field.getType() == Object.class
            && field.trySetAccessible()) {
          try {
            constants.add(field.get(null));
          } catch (IllegalAccessException e) {
            throw new IllegalStateException("an accessible field cannot be read: " + field, e);
          }
        }
      }
    }
    return constants;
  }

  private static boolean declaresContent(Class<?> type) {
    try {
      return Network.class.isAssignableFrom(type)
          && type.getMethod("content").getDeclaringClass() != Network.class;
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException("every network has content", e);
    }
  }

  @SuppressWarnings("ReferenceEquality") // class loaders have no other equality
  private static boolean isOfJdk(Class<?> type) {
    ClassLoader loader = type.getClassLoader();
    return loader == null || loader == ClassLoader.getPlatformClassLoader();
  }

  private static MethodHandle getter(Field field) {
    try {
      return MethodHandles.lookup()
          .unreflectGetter(field)
          .asType(MethodType.methodType(Object.class, Object.class));
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("an accessible field cannot be read: " + field, e);
    }
  }

  /**
   * Returns whether a class is a record whose {@code equals} the compiler has generated. That
   * method is final, and its class file has the descriptor of the dynamic call that implements it.
   */
  private static boolean hasGeneratedEquals(Class<?> type) {
    if (!type.isRecord()) {
      return false;
    }
    String name = type.getName().replace('.', '/');
    try (InputStream file = type.getResourceAsStream("/" + name + ".class")) {
      return file != null
          && Modifier.isFinal(type.getMethod("equals", Object.class).getModifiers())
          && new String(file.readAllBytes(), ISO_8859_1)
              .contains("(L" + name + ";Ljava/lang/Object;)Z");
    } catch (IOException | NoSuchMethodException e) {
      // The record is then hashed by its fields, which is only slower.
      return false;
    }
  }
}
