package dev.lockstep.tlc.engine.internal.operators;

import java.util.IllegalFormatException;
import java.util.Locale;
import java.util.stream.IntStream;
import tlc2.output.EC;
import tlc2.tool.EvalException;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;

/** Unpacks TLC values for the Java operators, and rejects values of the wrong kind. */
final class OperandValues {

  /**
   * The maximum number of elements in a result. Enumerating more would only exhaust the heap, after
   * a long time.
   */
  private static final int MAX_ELEMENTS = 10_000_000;

  private static final int MAX_SHOWN_LENGTH = 200;

  private OperandValues() {}

  /** Returns the elements of a set in TLC's order, in a new array. */
  static Value[] set(Value value) {
    if (!(value.toSetEnum() instanceof SetEnumValue set)) {
      throw expected("a finite set", value);
    }
    set.normalize();
    return set.elems.toArray();
  }

  /**
   * Returns the elements of a sequence that is not a string. The caller must not modify the array.
   */
  static Value[] sequence(Value value) {
    if (value instanceof TupleValue tuple) {
      return tuple.elems;
    }
    if (value.toFcnRcd() instanceof FcnRcdValue function) {
      if (function.values.length == 0) {
        return function.values;
      }
      if (function.toTuple() instanceof TupleValue tuple) {
        return tuple.elems;
      }
    }
    throw expected("a sequence", value);
  }

  /** Returns a function with its keys in TLC's order. */
  static FcnRcdValue function(Value value) {
    if (!(value.toFcnRcd() instanceof FcnRcdValue function)) {
      throw expected("a function", value);
    }
    function.normalize();
    return function;
  }

  /** Returns a function on strings as a record. An empty function counts as a record. */
  static RecordValue record(Value value) {
    if (value.toRcd() instanceof RecordValue record) {
      return record;
    }
    if (value.toFcnRcd() instanceof FcnRcdValue function && function.values.length == 0) {
      return RecordValue.EmptyRcd;
    }
    throw expected("a record", value);
  }

  static Value field(Value record, String name) {
    Value field = record(record).select(new StringValue(name));
    if (field == null) {
      throw expected("a record with the field " + name, record);
    }
    return field;
  }

  /** Returns whether the keys of a function are 1, 2, 3 and so on, in this order. */
  static boolean areIndices(Value[] keys) {
    return IntStream.range(0, keys.length)
        .allMatch(i -> keys[i] instanceof IntValue key && key.val == i + 1);
  }

  /** Fills a template, which is a format of Java, with strings. */
  @SuppressWarnings("AnnotateFormatMethod") // The template comes from the spec.
  static String format(Value template, Object[] texts) {
    try {
      return String.format(Locale.ROOT, string(template), texts);
    } catch (IllegalFormatException e) {
      throw expected("a format for %d strings".formatted(texts.length), template);
    }
  }

  static String string(Value value) {
    if (!(value instanceof StringValue string)) {
      throw expected("a string", value);
    }
    return string.val.toString();
  }

  static int integer(Value value) {
    if (!(value instanceof IntValue integer)) {
      throw expected("an integer", value);
    }
    return integer.val;
  }

  static boolean truth(Value value) {
    if (!(value instanceof BoolValue truth)) {
      throw expected("TRUE or FALSE from the operator", value);
    }
    return truth.val;
  }

  static Value of(boolean truth) {
    return truth ? BoolValue.ValTrue : BoolValue.ValFalse;
  }

  /** Returns {@code size}, or throws if a result of that size would be too large. */
  static int checkSize(long size, String description) {
    if (size > MAX_ELEMENTS) {
      throw error("there are more than 10,000,000 " + description);
    }
    return (int) size;
  }

  static EvalException expected(String description, Value found) {
    return error("expected %s, not %s".formatted(description, abbreviate(found)));
  }

  static String abbreviate(Value value) {
    String text = value.toString();
    return text.length() <= MAX_SHOWN_LENGTH ? text : text.substring(0, MAX_SHOWN_LENGTH) + "…";
  }

  /** Returns an exception of the one class that TLC passes on without wrapping it. */
  static EvalException error(String message) {
    return new EvalException(EC.GENERAL, message);
  }
}
