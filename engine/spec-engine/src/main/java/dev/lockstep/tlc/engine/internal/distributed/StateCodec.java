package dev.lockstep.tlc.engine.internal.distributed;

import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Encodes and decodes the states that one message on a {@link PeerConnection} carries. There is one
 * subclass for TLC's values and one for those of Lockstep's evaluator. Both use the same format, so
 * no value is ever converted from one representation to the other. This class is not thread-safe.
 *
 * <p>Each value begins with a variable-length number, whose low bits are one of the tags of this
 * class. The other bits are the value's argument. The states of a message share most of their
 * parts, so each value other than a Boolean or an integer gets an index when it is complete. Later
 * occurrences can be written as {@link #KNOWN}. The same applies to the keys of a function.
 *
 * <p>The encoding preserves the order of the elements of sets and functions. The sender's order is
 * also valid for the receiver, because both assign the same numbers to their strings.
 *
 * @param <S> the type of the states
 */
abstract class StateCodec<S> {

  /** The argument is the index of an earlier value, or of earlier keys. */
  static final int KNOWN = 0;

  /** The argument is 0 or 1. */
  static final int BOOLEAN = 1;

  /** The argument is the integer. */
  static final int INTEGER = 2;

  /** The argument is the number of characters, which follow. */
  static final int STRING = 3;

  /** The argument is TLC's index of the model value. */
  static final int MODEL_VALUE = 4;

  /** The argument is the lower bound, and the upper bound follows. */
  static final int INTERVAL = 5;

  /** The argument is the number of elements, which follow. */
  static final int SET = 6;

  /** The argument is the number of components, which follow. */
  static final int TUPLE = 7;

  /** The argument is the number of fields. The keys follow, and then the values. */
  static final int RECORD = 8;

  /** The argument is the size of the domain. The keys follow, and then the values. */
  static final int FUNCTION = 9;

  /** The argument is the size of the domain. Its lower bound follows, and then the values. */
  static final int FUNCTION_ON_INTERVAL = 10;

  /** The argument is the number of keys, which follow. */
  static final int KEYS = 11;

  private static final int TAG_BITS = 4;
  private static final int MAX_NUMBER_BYTES = 10;
  private static final int INITIAL_CAPACITY = 1024;

  private byte[] bytes = new byte[INITIAL_CAPACITY];
  private int position;
  private int limit;

  /** Writes the states of a message. */
  abstract void writeStates(List<S> states);

  /** Reads the given number of states of a message, and adds them to a list. */
  abstract void readStates(int count, List<S> states) throws ProtocolException;

  final void write(List<S> states, DataOutput out) throws IOException {
    position = 0;
    writeStates(states);
    out.writeInt(states.size());
    out.writeInt(position);
    out.write(bytes, 0, position);
  }

  final List<S> read(DataInputStream in) throws IOException {
    int count = in.readInt();
    limit = PeerConnection.readCount(in);
    if (limit > bytes.length) {
      bytes = new byte[limit];
    }
    in.readFully(bytes, 0, limit);
    position = 0;
    List<S> states = new ArrayList<>();
    try {
      readStates(count, states);
    } catch (IndexOutOfBoundsException | ClassCastException e) {
      throw PeerConnection.malformed();
    }
    if (position != limit) {
      throw PeerConnection.malformed();
    }
    return states;
  }

  final void writeHead(int tag, int argument) {
    writeNumber((Integer.toUnsignedLong(argument) << TAG_BITS) | tag);
  }

  final void writeInt(int number) {
    writeNumber(Integer.toUnsignedLong(number));
  }

  final void writeString(String text) {
    writeHead(STRING, text.length());
    for (int i = 0; i < text.length(); i++) {
      writeNumber(text.charAt(i));
    }
  }

  /** Writes seven bits to a byte, with the low bits first. The high bit says that more follow. */
  private void writeNumber(long number) {
    if (position + MAX_NUMBER_BYTES > bytes.length) {
      bytes = Arrays.copyOf(bytes, 2 * bytes.length);
    }
    long rest = number;
    for (; (rest >>> 7) != 0; rest >>>= 7) {
      bytes[position++] = (byte) (rest | 0x80);
    }
    bytes[position++] = (byte) rest;
  }

  final long readNumber() {
    long number = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = bytes[position++];
      number |= (next & 0x7FL) << shift;
      if (next >= 0) {
        return number;
      }
    }
  }

  static int tag(long head) {
    return (int) head & ((1 << TAG_BITS) - 1);
  }

  static int argument(long head) {
    return (int) (head >>> TAG_BITS);
  }

  /** Returns a number of items, after checking that the rest of the message can hold them. */
  final int checkedSize(int size) throws ProtocolException {
    if (size < 0 || size > limit - position) {
      throw PeerConnection.malformed();
    }
    return size;
  }

  final String readString(int length) throws ProtocolException {
    char[] characters = new char[checkedSize(length)];
    for (int i = 0; i < length; i++) {
      characters[i] = (char) readNumber();
    }
    return new String(characters);
  }
}
