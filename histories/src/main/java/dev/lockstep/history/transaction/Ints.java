package dev.lockstep.history.transaction;

import java.util.Arrays;

/** A list of numbers that grows and shrinks at its end, without an object for each. */
final class Ints {

  private static final int[] NONE = {};

  private int[] elements = NONE;
  private int size;

  int size() {
    return size;
  }

  boolean isEmpty() {
    return size == 0;
  }

  int get(int index) {
    return elements[index];
  }

  void set(int index, int element) {
    elements[index] = element;
  }

  void add(int element) {
    if (size == elements.length) {
      elements = Arrays.copyOf(elements, size + size / 2 + 4);
    }
    elements[size++] = element;
  }

  int removeLast() {
    return elements[--size];
  }

  void truncate(int length) {
    size = length;
  }

  int[] toArray() {
    return Arrays.copyOf(elements, size);
  }
}
