package dev.lockstep.diagram.internal;

import dev.lockstep.value.TlaValue;
import dev.lockstep.value.TlaValue.FunctionOf;
import dev.lockstep.value.TlaValue.RecordOf;
import dev.lockstep.value.TlaValue.SequenceOf;
import dev.lockstep.value.TlaValue.SetOf;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The difference between two values, down to the smallest parts that differ. Texts, reports and
 * drawings all show the difference between two states by formatting these changes.
 *
 * @param parts the elements or entries that differ, in order. There are none if the values are
 *     equal, or if one replaces the other as a whole
 */
public record ValueChange(TlaValue before, TlaValue after, List<Part> parts) {

  /** The ways in which a part differs. */
  public enum Kind {
    ADDED,
    REMOVED,
    CHANGED
  }

  /**
   * An element or an entry that differs.
   *
   * @param index its position, counted from 0, once the preceding parts have been applied
   * @param change its change; an added or removed part has its value on both sides
   */
  public record Part(Kind kind, int index, TlaValue key, ValueChange change) {}

  /** Compares two values. */
  public static ValueChange of(TlaValue before, TlaValue after) {
    return of(before, after, Set.of());
  }

  /** Compares two values, in which a record with fields among {@code nodes} is a function. */
  public static ValueChange of(TlaValue before, TlaValue after, Set<String> nodes) {
    if (before.equals(after)) {
      return new ValueChange(before, after, List.of());
    }
    if (before instanceof SequenceOf(var old)
        && after instanceof SequenceOf(var now)
        && old.size() != now.size()) {
      return new ValueChange(before, after, splice(old, now));
    }
    boolean haveSameForm =
        (before instanceof RecordOf(var one) && after instanceof RecordOf(var other))
            ? one.keySet().equals(other.keySet())
            : before.getClass() == after.getClass();
    boolean hasParts = haveSameForm || (isFunction(before, nodes) && isFunction(after, nodes));
    return new ValueChange(before, after, hasParts ? merge(before, after, nodes) : List.of());
  }

  /** Returns whether a value is a function. The empty sequence is also the empty function. */
  public static boolean isFunction(TlaValue value, Set<String> nodes) {
    return value instanceof FunctionOf
        || (value instanceof SequenceOf(var elements) && elements.isEmpty())
        || (value instanceof RecordOf(var fields) && !Collections.disjoint(nodes, fields.keySet()));
  }

  /** Returns whether the new value replaces the old one as a whole. */
  public boolean isReplacement() {
    return parts.isEmpty() && !before.equals(after);
  }

  /** Returns whether a sequence changes its length. All parts are then at one place in it. */
  public boolean isSplice() {
    return before instanceof SequenceOf(var old)
        && after instanceof SequenceOf(var now)
        && old.size() != now.size();
  }

  /** Returns whether a splice reaches the end of the sequence. */
  public boolean isAtEnd() {
    return after instanceof SequenceOf(var now)
        && parts.getFirst().index() + values(Kind.ADDED).size() == now.size();
  }

  /** Returns the values of the parts of one kind. */
  public List<TlaValue> values(Kind kind) {
    return parts.stream().filter(part -> part.kind == kind).map(part -> part.change.after).toList();
  }

  /** Returns the TLA+ that selects a part, such as {@code .term} or {@code [s1]}. */
  public String selector(Part part) {
    return after instanceof RecordOf && part.key instanceof TlaValue.Str(var field)
        ? "." + field
        : "[" + part.key + "]";
  }

  private static List<Part> merge(TlaValue before, TlaValue after, Set<String> nodes) {
    List<Map.Entry<TlaValue, TlaValue>> old = entries(before);
    List<Map.Entry<TlaValue, TlaValue>> now = entries(after);
    List<Part> parts = new ArrayList<>();
    for (int i = 0, j = 0; i < old.size() || j < now.size(); ) {
      int order =
          i == old.size()
              ? 1
              : j == now.size()
                  ? -1
                  : TlaValue.ORDER.compare(old.get(i).getKey(), now.get(j).getKey());
      var left = order > 0 ? now.get(j) : old.get(i);
      var right = order < 0 ? left : now.get(j);
      if (order != 0 || !left.getValue().equals(right.getValue())) {
        Kind kind = order < 0 ? Kind.REMOVED : order > 0 ? Kind.ADDED : Kind.CHANGED;
        parts.add(new Part(kind, j, left.getKey(), of(left.getValue(), right.getValue(), nodes)));
      }
      i += order <= 0 ? 1 : 0;
      j += order >= 0 ? 1 : 0;
    }
    return parts;
  }

  /** Returns the keys and parts of a value. The elements of a set are their own keys. */
  static List<Map.Entry<TlaValue, TlaValue>> entries(TlaValue value) {
    List<Map.Entry<TlaValue, TlaValue>> all = new ArrayList<>();
    switch (value) {
      case SetOf(var set) -> set.forEach(element -> all.add(Map.entry(element, element)));
      case SequenceOf(var list) ->
          list.forEach(element -> all.add(Map.entry(TlaValue.of(all.size() + 1), element)));
      case RecordOf(var fields) ->
          fields.forEach((name, field) -> all.add(Map.entry(TlaValue.of(name), field)));
      case FunctionOf(var mappings) -> all.addAll(mappings.entrySet());
      default -> {}
    }
    return all;
  }

  private static List<Part> splice(List<TlaValue> old, List<TlaValue> now) {
    int suffix = commonPrefix(old.reversed(), now.reversed());
    // A queue of equal elements loses its first one, and not its last one.
    int start = suffix == now.size() ? 0 : commonPrefix(old, now);
    int kept = Math.min(suffix, Math.min(old.size(), now.size()) - start);
    List<Part> parts = new ArrayList<>();
    for (int i = start; i < old.size() - kept; i++) {
      parts.add(new Part(Kind.REMOVED, start, TlaValue.of(i + 1), of(old.get(i), old.get(i))));
    }
    for (int i = start; i < now.size() - kept; i++) {
      parts.add(new Part(Kind.ADDED, i, TlaValue.of(i + 1), of(now.get(i), now.get(i))));
    }
    return parts;
  }

  private static int commonPrefix(List<TlaValue> one, List<TlaValue> other) {
    int n = 0;
    while (n < Math.min(one.size(), other.size()) && one.get(n).equals(other.get(n))) {
      n++;
    }
    return n;
  }
}
