package dev.lockstep.raft.internal.storage;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** The operations on a node's folder that change nothing. */
public interface FolderReader {

  /**
   * Returns the names of the files, sorted. A file that a repair has set aside has a name of the
   * form {@code subfolder/file}.
   */
  List<String> list() throws IOException;

  /** Returns the size of a file in bytes. */
  long size(String name) throws IOException;

  /**
   * Opens a file for reading, at an offset that must be within the file. The stream reports a read
   * error, such as that of a bad sector, as a {@link CorruptStorageException}.
   */
  InputStream read(String name, long offset) throws IOException;

  /**
   * Returns the name of a file for use in messages. The empty name stands for the folder itself.
   */
  String describe(String name);
}
