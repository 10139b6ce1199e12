package dev.lockstep.evaluator.internal.value;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A TLA+ value. Tuples, sequences and records are represented as functions. The elements of a set,
 * and therefore the keys of a function, are sorted by {@link ValueOrder}. Instances are immutable
 * and thread-safe.
 *
 * <p>Two values are considered equal if their hashes are equal. For two different values, this
 * gives the wrong answer with a probability of 1 in 2^64. This risk is negligible beside one that
 * the search already takes. The search in effect compares the fingerprint of each state with those
 * of all other states, so a collision between two fingerprints is far more likely.
 *
 * <p>The hash of a set or a function is a sum over its items. When one item changes, the new hash
 * can therefore be computed in constant time.
 *
 * <p>All kinds of values share one final class, so that accessors are not virtual calls and array
 * stores need no type check. Accessors throw {@link EvaluationException} if the value is of the
 * wrong kind.
 */
public final class Value {

  // The kinds of values, in the order in which TLC sorts fields of different kinds in records with
  // different domains.
  public static final byte MODEL_VALUE = 0;
  public static final byte BOOLEAN = 1;
  public static final byte INTEGER = 2;
  public static final byte STRING = 3;
  public static final byte SET = 4;
  public static final byte FUNCTION = 5;

  /** 2^64 divided by the golden ratio. Its multiples are spread evenly over the range of a long. */
  private static final long GAMMA = 0x9E3779B97F4A7C15L;

  /**
   * The hash of a missing value, which is that of an atom of an unused kind. It differs from 0,
   * which marks the empty entries of hash tables.
   */
  private static final long MISSING_HASH = mix((FUNCTION + 2L) << 40);

  private static final int MAX_WEIGHT = 1 << 28;
  private static final int HEADER_WEIGHT = 14;
  private static final char UNTYPED = 0;
  private static final Value[] NO_ITEMS = {};
  private static final int MIN_CACHED_INTEGER = -16;
  private static final Value[] INTEGERS = new Value[2048];

  public static final Value FALSE = atom(BOOLEAN, 0, "");
  public static final Value TRUE = atom(BOOLEAN, 1, "");
  public static final Value EMPTY_SET = sortedSet(NO_ITEMS).pinned();
  public static final Value EMPTY_SEQUENCE = sequence().pinned();

  final long hash;
  final byte kind;

  /**
   * The value of an integer, the rank of a string or a model value, or the weight of a set or a
   * function.
   */
  final int number;

  /** The elements of a set, or the values of a function in the order of its keys. */
  final Value[] items;

  /** The domain of a function that is not a sequence, and null for all other values. */
  final @Nullable Value keys;

  /** The type of a typed model value, such as {@code n} for {@code n_1}, and 0 for other values. */
  final char type;

  /** Whether this value is shared by all specs, and therefore ignores attachments. */
  private boolean isPinned;

  /**
   * The text of a string or a model value. For a set or a function, the object that was passed to
   * {@link #attach}.
   */
  private @Nullable Object attachment;

  Value(byte kind, long hash, int number, Value[] items, @Nullable Value keys) {
    this(kind, hash, number, items, keys, UNTYPED);
  }

  private Value(byte kind, long hash, int number, Value[] items, @Nullable Value keys, char type) {
    this.type = type;
    this.kind = kind;
    this.hash = hash;
    this.number = number;
    this.items = items;
    this.keys = keys;
  }

  private static Value atom(byte kind, int number, String text) {
    return atom(kind, number, text, UNTYPED);
  }

  private static Value atom(byte kind, int number, String text, char type) {
    // Another spec may give the same rank to a model value of another type, and all specs share
    // the OrderCache.
    long hash = mix(((long) type << 48) + ((kind + 1L) << 40) + number);
    Value atom = new Value(kind, hash, number, NO_ITEMS, null, type);
    atom.attachment = text;
    return atom;
  }

  Value pinned() {
    isPinned = true;
    return this;
  }

  public static Value of(boolean truth) {
    return truth ? TRUE : FALSE;
  }

  private static boolean isCached(int integer) {
    return integer >= MIN_CACHED_INTEGER && integer < MIN_CACHED_INTEGER + INTEGERS.length;
  }

  public static Value of(int integer) {
    int index = integer - MIN_CACHED_INTEGER;
    if (!isCached(integer)) {
      return atom(INTEGER, integer, "");
    }
    Value known = INTEGERS[index];
    if (known == null) {
      known = atom(INTEGER, integer, "");
      INTEGERS[index] = known;
    }
    return known;
  }

  /**
   * Returns a string value. Key lookups are fastest if each string is represented by a single
   * object.
   *
   * @param rank identifies the string within one spec, and is its position in the order of strings
   */
  public static Value string(String text, int rank) {
    return atom(STRING, rank, text);
  }

  /** Returns a model value. {@code rank} has the same meaning as in {@link #string}. */
  public static Value modelValue(String name, int rank) {
    return atom(MODEL_VALUE, rank, name);
  }

  /**
   * Returns a model value that can be compared only with model values that have the same type or
   * none. The type 0 means none.
   */
  public static Value modelValue(String name, int rank, char type) {
    return atom(MODEL_VALUE, rank, name, type);
  }

  /**
   * Returns the set of the given elements, which must be distinct and sorted. The array is not
   * copied.
   */
  public static Value sortedSet(Value[] elements) {
    long hash = GAMMA;
    long weight = HEADER_WEIGHT;
    for (Value element : elements) {
      hash += element.hashAsElement();
      weight += element.weight();
    }
    return new Value(SET, hash, capped(weight), elements, null);
  }

  /** Returns a tuple or a sequence. The array is not copied. */
  public static Value sequence(Value... values) {
    return withKeys(null, values);
  }

  /**
   * Returns the function that maps each element of {@code domain} to the value at the same index.
   * The array is not copied.
   */
  public static Value function(Value domain, Value[] values) {
    return withKeys(domain.isOneToN() ? null : domain, values);
  }

  private static Value withKeys(@Nullable Value keys, Value[] values) {
    long hash = hashOfKeys(keys);
    long weight = keys == null ? HEADER_WEIGHT : HEADER_WEIGHT + keys.number;
    for (int i = 0; i < values.length; i++) {
      hash += values[i].hashAt(i);
      weight += values[i].weight();
    }
    return new Value(FUNCTION, hash, capped(weight), values, keys);
  }

  /**
   * Returns the contribution of a domain to the hash of a function. Each of the function's values
   * adds its {@link #hashAt}.
   */
  public static long hashOfDomain(Value domain) {
    return hashOfKeys(domain.isOneToN() ? null : domain);
  }

  private static long hashOfKeys(@Nullable Value keys) {
    return mix(keys == null ? GAMMA : keys.hash - GAMMA);
  }

  private boolean isOneToN() {
    int size = items.length;
    return size == 0
        || (items[0].kind == INTEGER
            && items[0].number == 1
            && items[size - 1].kind == INTEGER
            && items[size - 1].number == size);
  }

  static int capped(long weight) {
    return (int) Math.max(HEADER_WEIGHT, Math.min(weight, MAX_WEIGHT));
  }

  /** Scrambles the bits of a long with the finalizer of SplitMix64, which is a bijection. */
  public static long mix(long bits) {
    long mixed = (bits ^ (bits >>> 30)) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
    return mixed ^ (mixed >>> 31);
  }

  /**
   * Returns the hash of this value. All its bits are well mixed. Hashes from different specs are
   * not comparable.
   */
  public long hash() {
    return hash;
  }

  /** Returns the hash of a value that may be missing. No value has the hash of a missing one. */
  public static long hashOf(@Nullable Value value) {
    return value == null ? MISSING_HASH : value.hash;
  }

  /**
   * Returns this value's contribution to the hash of a vector, such as a state, that holds it at
   * the given index.
   */
  public long hashAt(int index) {
    return mix(hash + (index + 2L) * GAMMA);
  }

  /** Returns this value's contribution to the hash of a set that contains it. */
  public long hashAsElement() {
    return mix(hash + GAMMA);
  }

  /**
   * Returns the approximate size of this value in four-byte words, assuming that it shares no
   * parts.
   */
  public int weight() {
    return kind >= SET ? number : (kind == INTEGER && !isCached(number)) ? HEADER_WEIGHT : 1;
  }

  /** Returns whether some item weighs more than a reference. The items are not read. */
  public boolean hasCompoundItems() {
    return weight() > HEADER_WEIGHT + items.length + (keys == null ? 0 : keys.number);
  }

  public byte kind() {
    return kind;
  }

  public boolean isAtom() {
    return kind < SET;
  }

  /** Returns whether this is a model value without a type, which can be compared with any value. */
  public boolean isUntypedModelValue() {
    return kind == MODEL_VALUE && type == UNTYPED;
  }

  public boolean isSequence() {
    return kind == FUNCTION && keys == null;
  }

  /**
   * Returns whether this value equals {@code other}. Unlike {@link ValueOrder#equal}, this method
   * accepts values of any two kinds.
   */
  public boolean is(Value other) {
    return hash == other.hash;
  }

  public boolean asBoolean() {
    if (kind != BOOLEAN) {
      throw wrongKind("boolean");
    }
    return number != 0;
  }

  public int asInteger() {
    if (kind != INTEGER) {
      throw wrongKind("integer");
    }
    return number;
  }

  /** Returns the text of a string, or the name of a model value. */
  public String text() {
    if (kind != STRING && kind != MODEL_VALUE) {
      throw wrongKind("string");
    }
    return String.valueOf(attachment);
  }

  /** Returns the rank of a string or a model value. */
  public int rank() {
    return number;
  }

  /**
   * Returns the elements of a set, the values of a function, or an empty array for an atom. The
   * caller must not modify the array.
   */
  public Value[] items() {
    return items;
  }

  /** Returns the {@link #items} of a set. */
  public Value[] elements() {
    if (kind != SET) {
      throw wrongKind("set");
    }
    return items;
  }

  /** Returns the {@link #items} of a function. */
  public Value[] values() {
    if (kind != FUNCTION) {
      throw wrongKind("function");
    }
    return items;
  }

  /** Returns the {@link #items} of a sequence. */
  public Value[] asSequence() {
    if (!isSequence()) {
      throw wrongKind("sequence");
    }
    return items;
  }

  /** Returns the domain of a function that is not a sequence, and null for any other value. */
  public @Nullable Value keys() {
    return keys;
  }

  /** Returns the domain of a function. For a long sequence, each call builds the domain again. */
  public Value domain() {
    return keys != null ? keys : Sets.range(1, values().length);
  }

  /**
   * Returns the object that was attached to this set or function, or null if there is none or it is
   * not yet visible to this thread.
   */
  public @Nullable Object attachment() {
    return isAtom() ? null : attachment;
  }

  /**
   * Caches another representation of this set or function. Access is not synchronized, so {@code
   * form} must be immutable and have only final fields. The attachment may be lost.
   */
  public void attach(Object form) {
    if (!isAtom() && !isPinned) {
      attachment = form;
    }
  }

  private EvaluationException wrongKind(String expected) {
    return EvaluationException.error("a value is not of type " + expected);
  }

  @Override
  public String toString() {
    if (isAtom()) {
      return switch (kind) {
        case BOOLEAN -> asBoolean() ? "TRUE" : "FALSE";
        case INTEGER -> Integer.toString(number);
        case STRING -> '"' + text() + '"';
        default -> text();
      };
    }
    List<String> parts = new ArrayList<>();
    for (int i = 0; i < items.length; i++) {
      parts.add(keys == null ? items[i].toString() : keys.items[i] + " :> " + items[i]);
    }
    String text = String.join(keys == null ? ", " : " @@ ", parts);
    return kind == SET ? "{" + text + "}" : keys == null ? "<<" + text + ">>" : "(" + text + ")";
  }
}
