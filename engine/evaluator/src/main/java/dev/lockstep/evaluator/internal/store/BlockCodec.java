package dev.lockstep.evaluator.internal.store;

import dev.lockstep.evaluator.internal.value.Sets;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.evaluator.internal.value.ValueInterner;
import java.io.DataInput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Serializes and deserializes blocks of states. Each distinct value is written once for each block,
 * and is then referred to by its index. Strings and model values are written as their indexes in an
 * {@link AtomTable}. Checkpoints contain these blocks, so the encoding must not change. This class
 * is not thread-safe.
 */
public final class BlockCodec {

  /**
   * The size of a block's header, which consists of two ints: the block's length in bytes, and its
   * number of states.
   */
  private static final int HEADER_BYTES = 2 * Integer.BYTES;

  // The tags of values. Each encoded value begins with a number. An even number is twice the index
  // of an earlier value. An odd number has one of these tags in its low bits.
  private static final int INTEGER = 1;
  private static final int ATOM = 3;
  private static final int SET = 5;
  private static final int SEQUENCE = 7;
  private static final int FUNCTION = 9;
  private static final int RANGE = 11;
  private static final int BOOLEAN = 13;
  private static final int TAG_BITS = 4;

  /** The size from which a set of consecutive integers is written as its bounds. */
  private static final int MIN_RANGE_SIZE = 64;

  private static final int MAX_NUMBER_BYTES = 10;
  private static final int INITIAL_CAPACITY = 256;

  private final int variables;
  private final AtomTable atoms;
  private byte[] bytes = new byte[INITIAL_CAPACITY];
  private int position;

  /** The hashes of the values in the current block that have been written. */
  private final HashIndex written = new HashIndex(INITIAL_CAPACITY);

  /** The number of values in the current block that have been read. */
  private int count;

  /** The values that have been read so far, by index. Used for reading. */
  private Value[] known = new Value[INITIAL_CAPACITY];

  /** Lets the states of different blocks share their equal parts. */
  private final ValueInterner interner;

  public BlockCodec(int variables, AtomTable atoms) {
    this(variables, atoms, 0);
  }

  /** Creates a codec that keeps about {@code sharedBytes} bytes of values for later blocks. */
  BlockCodec(int variables, AtomTable atoms, long sharedBytes) {
    this.interner = new ValueInterner(sharedBytes);
    this.variables = variables;
    this.atoms = atoms;
  }

  /** Returns the bytes of a block, which are valid until the next use of this codec. */
  public ByteBuffer encode(StateBlock block) {
    position = HEADER_BYTES + (1 + block.size()) * Long.BYTES;
    written.clear();
    reserve(position);
    Value[] values = block.values();
    for (int i = block.from() * variables; i < block.to() * variables; i++) {
      writeValue(values[i]);
    }
    ByteBuffer buffer = ByteBuffer.wrap(bytes, 0, position);
    buffer.putInt(position).putInt(block.size()).putLong(block.number(block.from()));
    for (int i = block.from(); i < block.to(); i++) {
      buffer.putLong(block.fingerprint(i));
    }
    return buffer.rewind();
  }

  private void writeValue(Value value) {
    int index = written.indexOf(value.hash());
    if (index != HashIndex.ABSENT) {
      writeNumber(2L * index);
    } else {
      writeContent(value);
      written.add(value.hash());
    }
  }

  private void writeContent(Value value) {
    if (value.kind() == Value.INTEGER) {
      writeNumber((Integer.toUnsignedLong(value.asInteger()) << TAG_BITS) | INTEGER);
    } else if (value.kind() == Value.BOOLEAN) {
      writeNumber(((value.asBoolean() ? 1L : 0L) << TAG_BITS) | BOOLEAN);
    } else if (value.isAtom()) {
      writeNumber(((long) atoms.indexOf(value) << TAG_BITS) | ATOM);
    } else if (value.items().length >= MIN_RANGE_SIZE && Sets.isRange(value)) {
      writeNumber(((long) value.items().length << TAG_BITS) | RANGE);
      writeNumber(Integer.toUnsignedLong(value.items()[0].asInteger()));
    } else {
      int tag = value.kind() == Value.SET ? SET : value.isSequence() ? SEQUENCE : FUNCTION;
      writeNumber(((long) value.items().length << TAG_BITS) | tag);
      for (Value item : value.items()) {
        writeValue(item);
      }
      if (tag == FUNCTION) {
        writeValue(value.domain());
      }
    }
  }

  /**
   * Writes a variable-length integer, seven bits to a byte, with the low bits first. The high bit
   * of a byte is set if more bytes follow.
   */
  private void writeNumber(long number) {
    reserve(position + MAX_NUMBER_BYTES);
    long rest = number;
    for (; (rest >>> 7) != 0; rest >>>= 7) {
      bytes[position++] = (byte) (rest | 0x80);
    }
    bytes[position++] = (byte) rest;
  }

  private void reserve(int length) {
    if (length > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(length, 2 * bytes.length));
    }
  }

  /** Returns a buffer for {@link #decode}, which is valid until the next use of this codec. */
  ByteBuffer buffer(int length) {
    reserve(length);
    return ByteBuffer.wrap(bytes, 0, length);
  }

  /** Reads the next block from a stream of the results of {@link #encode}. */
  public StateBlock read(DataInput in) throws IOException {
    int length = in.readInt();
    ByteBuffer buffer = buffer(length);
    in.readFully(bytes, Integer.BYTES, length - Integer.BYTES);
    return decode(buffer);
  }

  /** Decodes the block in a buffer that {@link #buffer} has returned. */
  StateBlock decode(ByteBuffer buffer) {
    int size = buffer.position(Integer.BYTES).getInt();
    long firstNumber = buffer.getLong();
    long[] fingerprints = new long[size];
    buffer.asLongBuffer().get(fingerprints);
    position = buffer.position() + size * Long.BYTES;
    count = 0;
    Value[] values = readValues(size * variables);
    Arrays.fill(known, 0, count, null);
    return new StateBlock(values, fingerprints, firstNumber, 0, size);
  }

  private Value[] readValues(int length) {
    Value[] values = new Value[length];
    for (int i = 0; i < length; i++) {
      values[i] = readValue();
    }
    return values;
  }

  private Value readValue() {
    long head = readNumber();
    if ((head & 1) == 0) {
      return known[(int) (head >>> 1)];
    }
    int tag = (int) head & ((1 << TAG_BITS) - 1);
    Value value = interner.intern(readContent(tag, (int) (head >>> TAG_BITS)));
    if (count == known.length) {
      known = Sets.copy(known, 2 * count);
    }
    known[count++] = value;
    return value;
  }

  private Value readContent(int tag, int number) {
    return switch (tag) {
      case INTEGER -> Value.of(number);
      case BOOLEAN -> Value.of(number != 0);
      case ATOM -> atoms.get(number);
      case SET -> Sets.ofSorted(readValues(number), number);
      case RANGE -> {
        int low = (int) readNumber();
        yield Sets.range(low, low + (number - 1));
      }
      case SEQUENCE -> Value.sequence(readValues(number));
      case FUNCTION -> {
        Value[] values = readValues(number);
        yield Value.function(readValue(), values);
      }
      default -> throw new IllegalStateException("a queued value has the tag " + tag);
    };
  }

  private long readNumber() {
    long number = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = bytes[position++];
      number |= (next & 0x7FL) << shift;
      if (next >= 0) {
        return number;
      }
    }
  }
}
