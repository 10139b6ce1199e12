package dev.lockstep.driver.internal.judge;

import dev.lockstep.trace.LoggedValue;
import dev.lockstep.trace.internal.values.ValueParts;
import dev.lockstep.value.TlaValue;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds repeated elements in the lists of a driver, which match a set of the spec nevertheless. It
 * runs after every step, so the usual case avoids streams and copies. This class is thread-safe.
 */
final class Duplicates {

  private Duplicates() {}

  /** Returns whether a list in {@code shown} is longer than the set that it matches in a value. */
  static boolean areHidden(LoggedValue shown, @Nullable TlaValue value) {
    if (shown instanceof LoggedValue.Fields fields && value != null && hasRepetition(shown)) {
      return fields.values().entrySet().stream()
          .filter(Duplicates::hasRepetition)
          .anyMatch(field -> areHiddenInEntry(field, value));
    }
    if (!(shown instanceof LoggedValue.Items(List<LoggedValue> items))) {
      return false;
    }
    Collection<TlaValue> elements = ValueParts.elements(value);
    if (value instanceof TlaValue.SetOf) {
      return items.size() > elements.size()
          || (anyHasRepetition(items)
              && items.stream()
                  .filter(Duplicates::hasRepetition)
                  .anyMatch(
                      item ->
                          elements.stream().anyMatch(e -> item.matches(e) && areHidden(item, e))));
    }
    Iterator<TlaValue> others = elements.iterator();
    for (LoggedValue item : items) {
      if (others.hasNext() && areHidden(item, others.next())) {
        return true;
      }
    }
    return false;
  }

  private static boolean areHiddenInEntry(Map.Entry<String, LoggedValue> field, TlaValue function) {
    // A variant can be shown under its tag, while the spec has it in the field "value".
    return ValueParts.entry(function, field.getKey())
        .or(() -> ValueParts.entry(function, "value"))
        .filter(
            entry ->
                areHidden(field.getValue(), entry.getValue())
                    || ValueParts.compoundKey(field.getKey())
                        .filter(key -> areHidden(key, entry.getKey()))
                        .isPresent())
        .isPresent();
  }

  /** Returns whether some list in {@code shown} may have two items that stand for one element. */
  private static boolean hasRepetition(LoggedValue shown) {
    if (shown instanceof LoggedValue.Items(List<LoggedValue> items)) {
      return (items.size() > 1 && hashes(items).size() < items.size()) || anyHasRepetition(items);
    }
    if (shown instanceof LoggedValue.Fields fields) {
      for (Map.Entry<String, LoggedValue> field : fields.values().entrySet()) {
        if (hasRepetition(field)) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean hasRepetition(Map.Entry<String, LoggedValue> field) {
    return hasRepetition(field.getValue())
        || ValueParts.compoundKey(field.getKey()).filter(Duplicates::hasRepetition).isPresent();
  }

  /** Returns hashes that ignore the order and the repetitions within each value. */
  private static Set<Integer> hashes(Collection<LoggedValue> values) {
    Set<Integer> hashes = new HashSet<>();
    for (LoggedValue value : values) {
      hashes.add(
          switch (value) {
            case LoggedValue.Items items -> 31 * hashes(items.values()).hashCode() + 1;
            case LoggedValue.Fields fields -> hash(fields);
            default -> value.hashCode();
          });
    }
    return hashes;
  }

  private static int hash(LoggedValue.Fields fields) {
    int hash = 0;
    for (Map.Entry<String, LoggedValue> field : fields.values().entrySet()) {
      int key = LoggedValue.isCompoundKey(field.getKey()) ? 0 : field.getKey().hashCode();
      hash += (2 * key + 1) * hashes(List.of(field.getValue())).hashCode();
    }
    return hash;
  }

  private static boolean anyHasRepetition(Collection<LoggedValue> parts) {
    for (LoggedValue part : parts) {
      if (hasRepetition(part)) {
        return true;
      }
    }
    return false;
  }
}
