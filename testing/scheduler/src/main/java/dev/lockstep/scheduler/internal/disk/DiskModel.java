package dev.lockstep.scheduler.internal.disk;

import java.util.Locale;

/** The rules for what a power failure may lose. No model loses anything that has been synced. */
public enum DiskModel {
  /**
   * Linux's ext4 with its default options, which are {@code data=ordered}, {@code commit=5}, {@code
   * delalloc} and {@code auto_da_alloc}, on a device that writes a block of 4 KiB atomically.
   */
  EXT4,

  /** Only the promises of POSIX: any change may be lost, torn or reordered until it is synced. */
  POSIX,

  /**
   * The meaning of ext4 in a stored schedule that names no model. Each file keeps a prefix of its
   * writes, each sync covers a whole file and all folders, and listings are sorted.
   */
  EXT4_PREFIX,

  /** The meaning of posix in a stored schedule that names no model. Listings are sorted. */
  POSIX_SORTED;

  /** Returns the model with the given label, or throws an {@link IllegalArgumentException}. */
  public static DiskModel named(String label) {
    for (DiskModel model : values()) {
      if (model.label().equals(label)) {
        return model;
      }
    }
    throw new IllegalArgumentException("There is no disk model " + label + ". Use ext4 or posix.");
  }

  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the rules that this model's label has in a stored schedule that names no model. */
  public DiskModel ofFirstRelease() {
    return hasJournal() ? EXT4_PREFIX : POSIX_SORTED;
  }

  /** Returns whether changes of folders are stored in order, and time stores changes. */
  boolean hasJournal() {
    return this == EXT4 || this == EXT4_PREFIX;
  }

  /** Returns whether this model serves stored schedules, whose runs must stay as they were. */
  public boolean isOfFirstRelease() {
    return this == ofFirstRelease();
  }
}
