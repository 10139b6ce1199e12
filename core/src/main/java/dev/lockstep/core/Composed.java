package dev.lockstep.core;

/**
 * A value that exposes its content so that tools can inspect it. This interface is for value
 * classes other than records, collections and numbers, and for any class with a field that cannot
 * influence its behaviour. Tools ignore what the content leaves out.
 *
 * <p>Two instances of the same class must be equal if and only if their contents are equal.
 * Renaming servers must also commute with {@link #content}. That is, the content of a renamed
 * instance must equal the renamed content of the original instance.
 */
public interface Composed {

  /**
   * Returns the content of this value, built from records, collections, numbers and other plain
   * values.
   */
  Object content();
}
