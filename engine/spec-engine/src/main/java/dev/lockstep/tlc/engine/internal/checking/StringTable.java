package dev.lockstep.tlc.engine.internal.checking;

import dev.lockstep.tlc.engine.internal.TlcInternals;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import util.InternTable;
import util.UniqueString;

/**
 * Saves and restores TLC's table of interned strings. TLC numbers strings in the order in which it
 * first sees them, and sorts sets and records by these numbers. A state therefore has the same
 * fingerprint in two processes only if both number their strings alike.
 */
public final class StringTable {

  /** Bound while the current thread must not add a string. */
  private static final ScopedValue<Boolean> FROZEN = ScopedValue.newInstance();

  private StringTable() {}

  /** Runs work that fails with an {@link IllegalStateException} if it creates a new string. */
  public static <T, X extends Exception> T withoutAdditions(ScopedValue.CallableOp<T, X> work)
      throws X {
    return ScopedValue.where(FROZEN, true).call(work);
  }

  /** Throws an exception if the current thread must not add a string. TLC calls this method. */
  public static void checkAddition() {
    if (FROZEN.isBound()) {
      throw new IllegalStateException("this thread must not create a string");
    }
  }

  /** Returns all strings that TLC has interned, in the order of their numbers. */
  @SuppressWarnings("LockOnNonEnclosingClassLiteral")
  public // TLC adds strings under this lock.
  static List<String> all() {
    synchronized (InternTable.class) {
      return UniqueString.internTbl.toMap().values().stream()
          .sorted(Comparator.comparingInt(UniqueString::getTok))
          .map(UniqueString::toString)
          .toList();
    }
  }

  /** Returns the number of strings that TLC has interned. */
  @SuppressWarnings("LockOnNonEnclosingClassLiteral") // TLC adds strings under this lock.
  public static int size() {
    synchronized (InternTable.class) {
      return (Integer) TlcInternals.get(InternTable.class, "count", UniqueString.internTbl);
    }
  }

  /**
   * Interns the strings of another process in the same order as that process. This must happen
   * before the spec is loaded, because TLC interns the names of Java operators in an order that
   * differs between JVMs.
   *
   * @return whether the strings have the same numbers in this process
   */
  public static boolean internInOrder(List<String> others) {
    others.forEach(UniqueString::uniqueStringOf);
    return all().stream().limit(others.size()).toList().equals(others);
  }

  public static void write(List<String> strings, DataOutput out) throws IOException {
    out.writeInt(strings.size());
    for (String string : strings) {
      write(string, out);
    }
  }

  /** Writes a string of any length as its length followed by its characters. */
  public static void write(String string, DataOutput out) throws IOException {
    out.writeInt(string.length());
    out.writeChars(string);
  }

  public static List<String> readAll(DataInput in) throws IOException {
    List<String> strings = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      strings.add(read(in));
    }
    return strings;
  }

  public static String read(DataInput in) throws IOException {
    StringBuilder string = new StringBuilder();
    for (int left = in.readInt(); left > 0; left--) {
      string.append(in.readChar());
    }
    return string.toString();
  }
}
