package dev.lockstep.tlc.engine.internal.distributed;

import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.engine.internal.interpreted.TlcValues;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import tlc2.tool.TLCState;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.IntervalValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;
import util.UniqueString;

/**
 * The codec for TLC's states. It recognises an earlier value by its identity. A state's fingerprint
 * must have been computed before the state is written.
 */
final class TlcStateCodec extends StateCodec<TLCState> {

  /**
   * Thrown if a state contains a value that cannot be enumerated. Such a value gets this far only
   * if a view hides it from the fingerprint.
   */
  static final class InfiniteValueException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private InfiniteValueException(Value value) {
      super("a state has a value that is not finite, and cannot go to another process: " + value);
    }
  }

  /** The variables, in the order in which both engines store their values. */
  private final UniqueString[] variables;

  private IdentityHashMap<Object, Integer> written = new IdentityHashMap<>();
  private int indexes;
  private final List<Object> known = new ArrayList<>();

  TlcStateCodec(LoadedSpec spec) {
    this.variables = spec.slots().clone();
    Arrays.sort(variables, Comparator.comparingInt(UniqueString::getVarLoc));
  }

  @Override
  void writeStates(List<TLCState> states) {
    written = new IdentityHashMap<>(2 * states.size());
    indexes = 0;
    for (TLCState state : states) {
      for (UniqueString variable : variables) {
        writeValue((Value) state.lookup(variable));
      }
    }
  }

  private void writeValue(Value value) {
    if (value instanceof IntValue integer) {
      writeHead(INTEGER, integer.val);
    } else if (value instanceof BoolValue truth) {
      writeHead(BOOLEAN, truth.val ? 1 : 0);
    } else if (value instanceof StringValue string) {
      writeName(string.val);
    } else if (!writeIfKnown(value)) {
      writeContent(value);
      written.put(value, indexes++);
    }
  }

  private boolean writeIfKnown(Object part) {
    Integer index = written.get(part);
    if (index != null) {
      writeHead(KNOWN, index);
    }
    return index != null;
  }

  private void writeName(UniqueString name) {
    if (!writeIfKnown(name)) {
      writeString(name.toString());
      written.put(name, indexes++);
    }
  }

  @SuppressWarnings("ReferenceEquality") // A value that cannot be enumerated is returned as it is.
  private void writeContent(Value value) {
    if (value instanceof RecordValue record) {
      writeRecord(record);
    } else if (value instanceof FcnRcdValue function) {
      writeFunction(function);
    } else if (value instanceof SetEnumValue set) {
      set.normalize();
      writeHead(SET, set.elems.size());
      for (int i = 0; i < set.elems.size(); i++) {
        writeValue(set.elems.elementAt(i));
      }
    } else if (value instanceof TupleValue tuple) {
      writeHead(TUPLE, tuple.elems.length);
      writeValues(tuple.elems);
    } else if (value instanceof ModelValue model) {
      writeHead(MODEL_VALUE, model.index);
    } else if (value instanceof IntervalValue interval) {
      writeHead(INTERVAL, interval.low);
      writeInt(interval.high);
    } else {
      Value listed = TlcValues.materialize(value);
      if (listed == value) {
        throw new InfiniteValueException(value);
      }
      writeContent(listed);
    }
  }

  private void writeRecord(RecordValue record) {
    record.normalize();
    writeHead(RECORD, record.values.length);
    if (!writeIfKnown(record.names)) {
      writeHead(KEYS, record.names.length);
      for (UniqueString name : record.names) {
        writeName(name);
      }
      written.put(record.names, indexes++);
    }
    writeValues(record.values);
  }

  private void writeFunction(FcnRcdValue function) {
    function.normalize();
    if (function.intv != null) {
      writeHead(FUNCTION_ON_INTERVAL, function.values.length);
      writeInt(function.intv.low);
    } else {
      writeHead(FUNCTION, function.values.length);
      if (!writeIfKnown(function.domain)) {
        writeHead(KEYS, function.domain.length);
        writeValues(function.domain);
        written.put(function.domain, indexes++);
      }
    }
    writeValues(function.values);
  }

  private void writeValues(Value[] values) {
    for (Value value : values) {
      writeValue(value);
    }
  }

  @Override
  void readStates(int count, List<TLCState> states) throws ProtocolException {
    known.clear();
    for (int i = 0; i < count; i++) {
      TLCState state = TLCState.Empty.createEmpty();
      for (UniqueString variable : variables) {
        state.bind(variable, readValue());
      }
      states.add(state);
    }
  }

  private Value readValue() throws ProtocolException {
    long head = readNumber();
    int argument = argument(head);
    return switch (tag(head)) {
      case KNOWN -> (Value) known.get(argument);
      case BOOLEAN -> argument == 0 ? BoolValue.ValFalse : BoolValue.ValTrue;
      case INTEGER -> IntValue.gen(argument);
      default -> remember(readContent(tag(head), argument));
    };
  }

  private <T> T remember(T part) {
    known.add(part);
    return part;
  }

  private Value readContent(int tag, int argument) throws ProtocolException {
    return switch (tag) {
      case STRING -> new StringValue(readString(argument));
      case MODEL_VALUE -> ModelValue.mvs[argument];
      case INTERVAL -> new IntervalValue(argument, (int) readNumber());
      case SET -> new SetEnumValue(readValues(argument), /* isNorm= */ true);
      case TUPLE -> new TupleValue(readValues(argument));
      case RECORD -> new RecordValue(readNames(), readValues(argument), /* isNorm= */ true);
      case FUNCTION -> new FcnRcdValue(readKeys(), readValues(argument), /* isNorm= */ true);
      case FUNCTION_ON_INTERVAL -> {
        int low = (int) readNumber();
        yield new FcnRcdValue(new IntervalValue(low, low + (argument - 1)), readValues(argument));
      }
      default -> throw PeerConnection.malformed();
    };
  }

  private Value[] readKeys() throws ProtocolException {
    long head = readNumber();
    return tag(head) == KNOWN
        ? (Value[]) known.get(argument(head))
        : remember(readValues(argument(head)));
  }

  private UniqueString[] readNames() throws ProtocolException {
    long head = readNumber();
    if (tag(head) == KNOWN) {
      return (UniqueString[]) known.get(argument(head));
    }
    UniqueString[] names = new UniqueString[checkedSize(argument(head))];
    for (int i = 0; i < names.length; i++) {
      names[i] = ((StringValue) readValue()).val;
    }
    return remember(names);
  }

  private Value[] readValues(int size) throws ProtocolException {
    Value[] values = new Value[checkedSize(size)];
    for (int i = 0; i < size; i++) {
      values[i] = readValue();
    }
    return values;
  }
}
