package dev.lockstep.value;

import dev.lockstep.value.TlaValue.Bool;
import dev.lockstep.value.TlaValue.FunctionOf;
import dev.lockstep.value.TlaValue.Int;
import dev.lockstep.value.TlaValue.ModelValue;
import dev.lockstep.value.TlaValue.RecordOf;
import dev.lockstep.value.TlaValue.SequenceOf;
import dev.lockstep.value.TlaValue.SetOf;
import dev.lockstep.value.TlaValue.Str;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.SortedMap;

/**
 * Defines the total order of values. This class also decides, from the domain of a function,
 * whether the canonical form of the function is a sequence or a record.
 */
final class TlaOrder {

  private TlaOrder() {}

  @SuppressWarnings("ReferenceEquality") // Sets of different states share most of their elements.
  static int compare(TlaValue left, TlaValue right) {
    if (left == right) {
      return 0;
    }
    int byKind = Integer.compare(rank(left), rank(right));
    if (byKind != 0) {
      return byKind;
    }
    return switch (left) {
      case Bool bool -> Boolean.compare(bool.value(), ((Bool) right).value());
      case Int integer -> Integer.compare(integer.value(), ((Int) right).value());
      case Str string -> string.value().compareTo(((Str) right).value());
      case ModelValue model -> model.name().compareTo(((ModelValue) right).name());
      case SetOf set ->
          compareAll(set.elements().iterator(), ((SetOf) right).elements().iterator());
      case SequenceOf sequence ->
          compareAll(sequence.elements().iterator(), ((SequenceOf) right).elements().iterator());
      case RecordOf record ->
          compareEntries(record.fields(), ((RecordOf) right).fields(), String::compareTo);
      case FunctionOf function ->
          compareEntries(function.mappings(), ((FunctionOf) right).mappings(), TlaOrder::compare);
    };
  }

  static boolean isSequenceDomain(SortedMap<TlaValue, TlaValue> mappings) {
    int expected = 1;
    for (TlaValue key : mappings.keySet()) {
      if (!(key instanceof Int index) || index.value() != expected) {
        return false;
      }
      expected++;
    }
    return true;
  }

  static boolean isRecordDomain(SortedMap<TlaValue, TlaValue> mappings) {
    // The order keeps the values of one kind together.
    return !mappings.isEmpty()
        && mappings.firstKey() instanceof Str
        && mappings.lastKey() instanceof Str;
  }

  private static int rank(TlaValue value) {
    return switch (value) {
      case Bool ignored -> 0;
      case Int ignored -> 1;
      case Str ignored -> 2;
      case ModelValue ignored -> 3;
      case SetOf ignored -> 4;
      case SequenceOf ignored -> 5;
      case RecordOf ignored -> 6;
      case FunctionOf ignored -> 7;
    };
  }

  private static int compareAll(Iterator<TlaValue> left, Iterator<TlaValue> right) {
    while (left.hasNext() && right.hasNext()) {
      int result = compare(left.next(), right.next());
      if (result != 0) {
        return result;
      }
    }
    return Boolean.compare(left.hasNext(), right.hasNext());
  }

  private static <K> int compareEntries(
      Map<K, TlaValue> left, Map<K, TlaValue> right, Comparator<K> keyOrder) {
    Iterator<Map.Entry<K, TlaValue>> others = right.entrySet().iterator();
    for (Map.Entry<K, TlaValue> entry : left.entrySet()) {
      if (!others.hasNext()) {
        return 1;
      }
      Map.Entry<K, TlaValue> other = others.next();
      int byKey = keyOrder.compare(entry.getKey(), other.getKey());
      int result = byKey != 0 ? byKey : compare(entry.getValue(), other.getValue());
      if (result != 0) {
        return result;
      }
    }
    return others.hasNext() ? -1 : 0;
  }
}
