package dev.lockstep.scheduler.internal.jdk;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.Nullable;

/** Reads a private field of the JDK several times faster than reflection. It is thread-safe. */
public final class FieldReader {
  private static final Offsets OFFSETS = ObjectHeader.bind(Offsets.class);
  private static final StaticOffsets STATIC_OFFSETS = ObjectHeader.bind(StaticOffsets.class);
  private static final Ints INTS = ObjectHeader.bind(Ints.class);
  private static final Longs LONGS = ObjectHeader.bind(Longs.class);
  private static final References REFERENCES = ObjectHeader.bind(References.class);

  private final long offset;
  private final boolean isLong;

  interface Offsets {
    long objectFieldOffset(Field field);
  }

  interface StaticOffsets {
    long staticFieldOffset(Field field);
  }

  interface Ints {
    int getInt(Object object, long offset);
  }

  interface Longs {
    long getLong(Object object, long offset);
  }

  interface References {
    @Nullable Object getReference(Object object, long offset);
  }

  /**
   * Creates a reader. Nothing checks that an object has this field. In HotSpot, the object that has
   * a static field is its class.
   */
  public FieldReader(Field field) {
    offset =
        Modifier.isStatic(field.getModifiers())
            ? STATIC_OFFSETS.staticFieldOffset(field)
            : OFFSETS.objectFieldOffset(field);
    isLong = field.getType() == long.class;
  }

  /** Returns the value of an {@code int} or a {@code long}. */
  public long number(Object object) {
    return isLong ? LONGS.getLong(object, offset) : INTS.getInt(object, offset);
  }

  public @Nullable Object reference(Object object) {
    return REFERENCES.getReference(object, offset);
  }
}
