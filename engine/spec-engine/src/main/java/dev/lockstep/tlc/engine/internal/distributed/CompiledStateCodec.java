package dev.lockstep.tlc.engine.internal.distributed;

import dev.lockstep.evaluator.internal.store.HashIndex;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Sets;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.evaluator.internal.value.ValueOrder;
import dev.lockstep.tlc.engine.internal.compiler.ValueConverter;
import java.net.ProtocolException;
import java.util.List;
import tlc2.value.impl.ModelValue;

/**
 * The codec for the states of Lockstep's evaluator. It recognises an earlier value by its hash.
 * Reading throws {@link EvaluationException} for an interval that is too large to be listed.
 */
final class CompiledStateCodec extends StateCodec<Value[]> {

  /** The size from which a set of consecutive integers is written as its bounds. */
  private static final int MIN_INTERVAL_SIZE = 64;

  private static final int MIN_CAPACITY = 256;

  private final int variables;
  private final ValueConverter values;

  /** The hashes of the parts of the current message that have been written. */
  private HashIndex written = new HashIndex(MIN_CAPACITY);

  /** The number of parts of the current message that have been read. */
  private int count;

  /** The parts that have been read, by index. Keys are represented by their set. */
  private Value[] known = new Value[0];

  CompiledStateCodec(int variables, ValueConverter values) {
    this.variables = variables;
    this.values = values;
  }

  @Override
  void writeStates(List<Value[]> states) {
    written = new HashIndex(Math.max(MIN_CAPACITY, 4 * Integer.highestOneBit(states.size())));
    for (Value[] state : states) {
      writeValues(state);
    }
  }

  private void writeValues(Value[] items) {
    for (Value item : items) {
      if (item.kind() == Value.INTEGER) {
        writeHead(INTEGER, item.asInteger());
      } else if (item.kind() == Value.BOOLEAN) {
        writeHead(BOOLEAN, item.asBoolean() ? 1 : 0);
      } else if (!writeIfKnown(item.hash())) {
        writeContent(item);
        written.add(item.hash());
      }
    }
  }

  private void writeContent(Value value) {
    Value[] items = value.items();
    if (value.kind() == Value.STRING) {
      writeString(value.text());
    } else if (value.kind() == Value.MODEL_VALUE) {
      writeHead(MODEL_VALUE, ((ModelValue) values.toTlc(value)).index);
    } else if (items.length >= MIN_INTERVAL_SIZE && Sets.isRange(value)) {
      writeHead(INTERVAL, items[0].asInteger());
      writeInt(items[items.length - 1].asInteger());
    } else if (value.kind() == Value.SET || value.isSequence()) {
      writeHead(value.kind() == Value.SET ? SET : TUPLE, items.length);
      writeValues(items);
    } else {
      writeHead(ValueOrder.isRecord(value) ? RECORD : FUNCTION, items.length);
      // TLC does not represent keys as a set, so they must not be confused with one.
      long keys = ~value.domain().hash();
      if (!writeIfKnown(keys)) {
        writeHead(KEYS, items.length);
        writeValues(value.domain().items());
        written.add(keys);
      }
      writeValues(items);
    }
  }

  private boolean writeIfKnown(long hash) {
    int index = written.indexOf(hash);
    if (index != HashIndex.ABSENT) {
      writeHead(KNOWN, index);
    }
    return index != HashIndex.ABSENT;
  }

  @Override
  void readStates(int size, List<Value[]> states) throws ProtocolException {
    count = 0;
    known = new Value[MIN_CAPACITY];
    for (int i = 0; i < size; i++) {
      states.add(readValues(variables));
    }
  }

  private Value[] readValues(int size) throws ProtocolException {
    Value[] items = new Value[checkedSize(size)];
    for (int i = 0; i < size; i++) {
      items[i] = readValue();
    }
    return items;
  }

  private Value readValue() throws ProtocolException {
    long head = readNumber();
    int argument = argument(head);
    return switch (tag(head)) {
      case KNOWN -> {
        if (argument >= count) {
          throw PeerConnection.malformed();
        }
        yield known[argument];
      }
      case BOOLEAN -> Value.of(argument != 0);
      case INTEGER -> Value.of(argument);
      default -> {
        Value value = readContent(tag(head), argument);
        if (count == known.length) {
          known = Sets.copy(known, 2 * count);
        }
        known[count++] = value;
        yield value;
      }
    };
  }

  private Value readContent(int tag, int argument) throws ProtocolException {
    return switch (tag) {
      case STRING -> values.string(readString(argument));
      case MODEL_VALUE -> values.fromTlc(ModelValue.mvs[argument]);
      case INTERVAL -> Sets.range(argument, (int) readNumber());
      case SET, KEYS -> Sets.ofSorted(readValues(argument), argument);
      case TUPLE -> Value.sequence(readValues(argument));
      case RECORD, FUNCTION -> Value.function(readValue(), readValues(argument));
      case FUNCTION_ON_INTERVAL -> {
        int low = (int) readNumber();
        yield Value.function(Sets.range(low, low + (argument - 1)), readValues(argument));
      }
      default -> throw PeerConnection.malformed();
    };
  }
}
