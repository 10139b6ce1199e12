package dev.lockstep.value;

import dev.lockstep.value.internal.DeferredSet;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An immutable TLA+ value in canonical form: two values are equal in Java exactly when they are
 * equal in TLA+. A function whose domain is {@code 1..n} is always a {@link SequenceOf}, and a
 * function whose domain consists of strings is always a {@link RecordOf}. {@link #function} chooses
 * the right form.
 *
 * <p>{@code toString} returns TLA+ syntax. The elements of sets and the fields of records are in
 * the total order {@link #ORDER}, so equal values print the same on every machine.
 */
public sealed interface TlaValue extends Serializable {

  /** A total order over all values: by kind, then by content. It has no meaning in TLA+. */
  Comparator<TlaValue> ORDER = (Comparator<TlaValue> & Serializable) TlaOrder::compare;

  /** {@code TRUE} or {@code FALSE}. */
  record Bool(boolean value) implements TlaValue {
    @Override
    public String toString() {
      return value ? "TRUE" : "FALSE";
    }
  }

  /** An integer; TLC's integers have 32 bits. */
  record Int(int value) implements TlaValue {
    @Override
    public String toString() {
      return Integer.toString(value);
    }
  }

  /** A string. */
  record Str(String value) implements TlaValue {
    @Override
    public String toString() {
      return TlaStrings.literal(value);
    }
  }

  /** A model value: a constant of the configuration that equals nothing but itself. */
  record ModelValue(String name) implements TlaValue {
    @Override
    public String toString() {
      return name;
    }
  }

  /** A finite set. */
  record SetOf(SortedSet<TlaValue> elements) implements TlaValue {
    /** Copies the elements. */
    public SetOf {
      if (!(elements instanceof DeferredSet)) {
        SortedSet<TlaValue> copy = new TreeSet<>(ORDER);
        copy.addAll(elements);
        elements = Collections.unmodifiableSortedSet(copy);
      }
    }

    /** Compares the elements pairwise, which is enough because both sets are sorted. */
    @Override
    public boolean equals(@Nullable Object other) {
      return this == other
          || (other instanceof SetOf that
              && elements.size() == that.elements.size()
              && TlaOrder.compare(this, that) == 0);
    }

    @Override
    public int hashCode() {
      return elements.hashCode();
    }

    /** Computes the elements of a deferred set, which cannot be serialised. */
    private Object writeReplace() {
      return elements instanceof DeferredSet ? set(elements) : this;
    }

    @Override
    public String toString() {
      return elements.stream().map(TlaValue::toString).collect(Collectors.joining(", ", "{", "}"));
    }
  }

  /**
   * A sequence or tuple, which is a function whose domain is {@code 1..n}. The empty sequence is
   * the function with the empty domain.
   */
  record SequenceOf(List<TlaValue> elements) implements TlaValue {
    /** Copies the elements. */
    public SequenceOf {
      elements = List.copyOf(elements);
    }

    @Override
    public String toString() {
      return elements.stream()
          .map(TlaValue::toString)
          .collect(Collectors.joining(", ", "<<", ">>"));
    }
  }

  /** A record: a function whose domain is a non-empty set of strings. */
  record RecordOf(SortedMap<String, TlaValue> fields) implements TlaValue {
    /** Copies the fields. */
    public RecordOf {
      fields = Collections.unmodifiableSortedMap(new TreeMap<>(fields));
      if (fields.isEmpty()) {
        throw new IllegalArgumentException(
            "a record needs a field: the empty function is represented as the empty sequence");
      }
    }

    @Override
    public String toString() {
      return fields.entrySet().stream()
          .map(field -> TlaStrings.fieldName(field.getKey()) + " |-> " + field.getValue())
          .collect(Collectors.joining(", ", "[", "]"));
    }
  }

  /** A finite function that is neither a sequence nor a record. */
  record FunctionOf(SortedMap<TlaValue, TlaValue> mappings) implements TlaValue {
    /**
     * Copies the mappings. Use {@link TlaValue#function} unless the function is known to be neither
     * a sequence nor a record.
     */
    public FunctionOf {
      SortedMap<TlaValue, TlaValue> copy = new TreeMap<>(ORDER);
      copy.putAll(mappings);
      mappings = Collections.unmodifiableSortedMap(copy);
      if (TlaOrder.isSequenceDomain(mappings) || TlaOrder.isRecordDomain(mappings)) {
        throw new IllegalArgumentException(
            "a sequence or a record, not a plain function: " + mappings);
      }
    }

    @Override
    public String toString() {
      return mappings.entrySet().stream()
          .map(mapping -> mapping.getKey() + " :> " + mapping.getValue())
          .collect(Collectors.joining(" @@ ", "(", ")"));
    }
  }

  /**
   * Returns this value with the strings and model values in {@code atoms} replaced by their images.
   * This includes elements, keys of functions and names of fields.
   *
   * @param atoms an injective renaming. Strings and model values that it does not contain are
   *     unchanged
   */
  default TlaValue renamed(Map<TlaValue, TlaValue> atoms) {
    return ValueRenaming.renamed(this, atoms);
  }

  /**
   * Returns the distinct strings and model values in this value, in the order of their occurrence.
   * They are everything that {@link #renamed} could replace.
   */
  default SequencedSet<TlaValue> atoms() {
    SequencedSet<TlaValue> atoms = new LinkedHashSet<>();
    ValueRenaming.collect(this, atoms);
    return atoms;
  }

  /** Returns {@code TRUE} or {@code FALSE}. */
  static TlaValue of(boolean value) {
    return new Bool(value);
  }

  /** Returns an integer. */
  static TlaValue of(int value) {
    return new Int(value);
  }

  /** Returns a string. */
  static TlaValue of(String value) {
    return new Str(value);
  }

  /** Returns the set of {@code elements}. */
  static TlaValue set(Collection<? extends TlaValue> elements) {
    SortedSet<TlaValue> sorted = new TreeSet<>(ORDER);
    sorted.addAll(elements);
    return new SetOf(sorted);
  }

  /** Returns the sequence of {@code elements}. */
  static TlaValue sequence(List<? extends TlaValue> elements) {
    return new SequenceOf(List.copyOf(elements));
  }

  /** Returns the record with {@code fields}, or the empty function if there are none. */
  static TlaValue record(Map<String, ? extends TlaValue> fields) {
    return fields.isEmpty() ? new SequenceOf(List.of()) : new RecordOf(new TreeMap<>(fields));
  }

  /** Returns the function with {@code mappings}, in canonical form. */
  static TlaValue function(Map<? extends TlaValue, ? extends TlaValue> mappings) {
    SortedMap<TlaValue, TlaValue> sorted = new TreeMap<>(ORDER);
    sorted.putAll(mappings);
    if (TlaOrder.isSequenceDomain(sorted)) {
      return new SequenceOf(new ArrayList<>(sorted.values()));
    }
    if (TlaOrder.isRecordDomain(sorted)) {
      SortedMap<String, TlaValue> fields = new TreeMap<>();
      sorted.forEach((key, value) -> fields.put(((Str) key).value(), value));
      return new RecordOf(fields);
    }
    return new FunctionOf(sorted);
  }
}
