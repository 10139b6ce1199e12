package dev.lockstep.tlc.engine.internal.checking;

import tla2sany.semantic.OpDeclNode;
import tlc2.tool.TLCState;
import tlc2.value.IValue;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.TupleValue;

/** Estimates the size of a state, for searches whose states may grow without limit. */
public final class StateSize {

  private StateSize() {}

  /** Returns the number of values in a state, including the nested ones. */
  public static long of(TLCState state) {
    long size = 0;
    for (OpDeclNode variable : state.getVars()) {
      size += size(state.lookup(variable.getName()));
    }
    return size;
  }

  private static long size(IValue value) {
    IValue[] parts =
        switch (value) {
          case TupleValue tuple -> tuple.elems;
          case RecordValue record -> record.values;
          case FcnRcdValue function -> function.values;
          case SetEnumValue set -> set.elems.toArray();
          default -> new IValue[0];
        };
    long size = 1;
    for (IValue part : parts) {
      size += size(part);
    }
    return size;
  }
}
