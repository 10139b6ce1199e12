package dev.lockstep.raft.internal.storage;

import dev.lockstep.raft.internal.io.DamagedDataException;
import java.io.IOException;

/** Signals that a node's folder is corrupt: it is in a state that no crash can explain. */
final class CorruptStorageException extends DamagedDataException {

  private static final long serialVersionUID = 1L;

  CorruptStorageException(FolderReader folder, String name, String problem) {
    super(folder.describe(name) + " " + problem);
  }

  static CorruptStorageException at(FolderReader folder, String name, long offset) {
    return new CorruptStorageException(folder, name, "is damaged or cut short at offset " + offset);
  }

  static CorruptStorageException unreadable(
      FolderReader folder, String name, long offset, IOException cause) {
    return new CorruptStorageException(
        folder, name, "cannot be read at offset %s (%s)".formatted(offset, cause.getMessage()));
  }

  static CorruptStorageException missing(FolderReader folder, String name) {
    return new CorruptStorageException(folder, name, "is missing");
  }

  static CorruptStorageException foreign(FolderReader folder, String name) {
    return new CorruptStorageException(
        folder, name, "was written by another node or under another name");
  }
}
