package dev.lockstep.tlc.engine.internal.distributed;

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

  /** The number of parts of the current message that have been given an index. */
  private int count;

  /** A linear-probing table that maps the hash of a written part to its index plus 1. */
  private long[] hashes = new long[0];

  private int[] indexes = new int[0];

  /** The parts that have been read, by index. Keys are represented by their set. */
  private Value[] known = new Value[0];

  CompiledStateCodec(int variables, ValueConverter values) {
    this.variables = variables;
    this.values = values;
  }

  @Override
  void writeStates(List<Value[]> states) {
    count = 0;
    hashes = new long[Math.max(MIN_CAPACITY, 4 * Integer.highestOneBit(states.size()))];
    indexes = new int[hashes.length];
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
        remember(item.hash());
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
        remember(keys);
      }
      writeValues(items);
    }
  }

  private boolean writeIfKnown(long hash) {
    int index = indexes[slotOf(hash)];
    if (index != 0) {
      writeHead(KNOWN, index - 1);
    }
    return index != 0;
  }

  private int slotOf(long hash) {
    int mask = hashes.length - 1;
    int slot = (int) hash & mask;
    while (indexes[slot] != 0 && hashes[slot] != hash) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  private void remember(long hash) {
    put(hash, ++count);
    if (2 * count > hashes.length) {
      long[] oldHashes = hashes;
      int[] oldIndexes = indexes;
      hashes = new long[2 * oldHashes.length];
      indexes = new int[hashes.length];
      for (int i = 0; i < oldHashes.length; i++) {
        if (oldIndexes[i] != 0) {
          put(oldHashes[i], oldIndexes[i]);
        }
      }
    }
  }

  private void put(long hash, int index) {
    int slot = slotOf(hash);
    hashes[slot] = hash;
    indexes[slot] = index;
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
