package dev.lockstep.tlc.engine.internal.compiled;

import dev.lockstep.evaluator.internal.value.Functions;
import dev.lockstep.evaluator.internal.value.Sets;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.engine.internal.compiler.ValueConverter;
import dev.lockstep.tlc.internal.sessions.ValueRepresentations;
import java.util.IdentityHashMap;
import tla2sany.semantic.OpDeclNode;
import tlc2.tool.TLCState;
import tlc2.value.IValue;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.TupleValue;

/**
 * Converts a state that TLC has computed from one of Lockstep's states. TLC takes most parts of the
 * source state over as they are. This class recognizes these parts by their identity, so that the
 * cost of a conversion depends on the change and not on the size of the state. It is thread-safe.
 */
final class SuccessorConverter {

  private final ValueConverter converter;

  SuccessorConverter(ValueConverter converter) {
    this.converter = converter;
  }

  /** Returns the same values as {@link ValueConverter#fromTlc(TLCState)}. */
  Value[] fromTlc(TLCState successor, Value[] source) {
    Value[] values = new Value[source.length];
    for (OpDeclNode variable : successor.getVars()) {
      int index = variable.getName().getVarLoc();
      values[index] = convert(successor.lookup(variable.getName()), source[index]);
    }
    return values;
  }

  /** Converts a value. Any value may be given as {@code old}, but only a similar one saves time. */
  @SuppressWarnings("ReferenceEquality") // comparing would cost as much as converting
  private Value convert(IValue value, Value old) {
    Object oldForm = ValueRepresentations.of(old).tlc();
    if (oldForm == null) {
      return converter.fromTlc(value);
    } else if (oldForm == value) {
      return old;
    } else if (value instanceof TupleValue tuple) {
      return Value.sequence(parts(tuple.elems, old));
    } else if (value instanceof SetEnumValue set) {
      return Sets.of(parts(set.elems.toArray(), old));
    } else if (value instanceof RecordValue record) {
      return Functions.of(converter.strings(record.names), parts(record.values, old));
    } else if (value instanceof FcnRcdValue function) {
      IValue[] keys = function.getDomainAsValues();
      Value oldKeys = old.kind() == Value.FUNCTION && !old.isSequence() ? old.domain() : old;
      return Functions.of(parts(keys, oldKeys), parts(function.values, old));
    }
    return converter.fromTlc(value);
  }

  private Value[] parts(IValue[] parts, Value old) {
    Value[] items = old.items();
    IdentityHashMap<Object, Value> unchanged = new IdentityHashMap<>(items.length);
    for (Value item : items) {
      Object form = ValueRepresentations.of(item).tlc();
      if (form != null) {
        unchanged.put(form, item);
      }
    }
    Value[] converted = new Value[parts.length];
    for (int i = 0; i < parts.length; i++) {
      Value known = unchanged.get(parts[i]);
      if (known == null) {
        known = i < items.length ? convert(parts[i], items[i]) : converter.fromTlc(parts[i]);
      }
      converted[i] = known;
    }
    return converted;
  }
}
