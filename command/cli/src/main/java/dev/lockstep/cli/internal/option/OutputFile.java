package dev.lockstep.cli.internal.option;

import dev.lockstep.cli.internal.error.InputException;
import dev.lockstep.cli.internal.output.StandardOutput;
import dev.lockstep.common.internal.OutputKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Checks that an output file can be written, before a verb starts any long work. From then on, a
 * reader such as {@code head} cannot end the verb before it has written the file.
 */
public final class OutputFile {

  private OutputFile() {}

  /** Throws if {@code file} cannot be written. The caller must itself refuse a file that exists. */
  public static void check(Path file) throws InputException {
    Path directory = file.toAbsolutePath().getParent();
    if (directory == null || !Files.isDirectory(directory)) {
      throw InputException.in(file, "the directory of this file does not exist");
    }
    if (Files.isDirectory(file)) {
      throw InputException.in(file, "should be a file, but is a directory");
    }
    // A regular file is replaced through its directory, whereas a device or pipe is written
    // directly.
    boolean isDevice = Files.exists(file) && !Files.isRegularFile(file);
    if (!Files.isWritable(isDevice ? file : directory)) {
      throw InputException.in(file, "there is no permission to write it");
    }
    StandardOutput.outliveClosedPipe();
  }

  /** Also throws if the file has other content than an earlier output of this kind. */
  public static void check(Optional<Path> file, OutputKind kind) throws InputException {
    if (file.isPresent()) {
      check(file.get());
      try {
        kind.target(file.get());
      } catch (IOException e) {
        throw InputException.ofFile(file.get(), e);
      }
    }
  }
}
