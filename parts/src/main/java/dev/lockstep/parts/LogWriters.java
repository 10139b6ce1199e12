package dev.lockstep.parts;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.OptionalLong;

/**
 * Finds the process that has a {@link LogFile} open, whether or not it still has the lock, and
 * whatever its version. It sees what Linux shows in {@code /proc}: not other containers, and
 * usually not other users. Against those that it misses, there is {@link LogTail}.
 */
final class LogWriters {

  private static final Path PROCESSES = Path.of("/proc");

  /** So many does a {@link ForcibleFile} have. A stream that somebody has left open has one. */
  private static final int DESCRIPTORS = 2;

  private LogWriters() {}

  /** Returns the id of a process of {@code java}, perhaps this one, that writes to the file. */
  static OptionalLong find(Path log) throws IOException {
    FileIdentity identity = FileIdentity.of(log);
    try (DirectoryStream<Path> processes = Files.newDirectoryStream(PROCESSES, "[0-9]*")) {
      for (Path process : processes) {
        if (writes(process, identity)) {
          return OptionalLong.of(Long.parseLong(process.getFileName().toString()));
        }
      }
      return OptionalLong.empty();
    } catch (IOException | DirectoryIteratorException notLinux) {
      return OptionalLong.empty();
    }
  }

  private static boolean writes(Path process, FileIdentity log) {
    try {
      // An update of the JDK adds " (deleted)" to the name.
      if (!Files.readSymbolicLink(process.resolve("exe")).toString().matches(".*/java( .*)?")) {
        return false;
      }
      int count = 0;
      try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(process.resolve("fd"))) {
        for (Path descriptor : descriptors) {
          count += isForWriting(descriptor, log) ? 1 : 0;
        }
      }
      return count >= DESCRIPTORS;
    } catch (IOException | DirectoryIteratorException endedOrHidden) {
      return false;
    }
  }

  private static boolean isForWriting(Path descriptor, FileIdentity log) {
    try {
      // The permissions of the link are the mode in which the file was opened.
      return Files.readSymbolicLink(descriptor).isAbsolute()
          && Files.getPosixFilePermissions(descriptor, LinkOption.NOFOLLOW_LINKS)
              .contains(PosixFilePermission.OWNER_WRITE)
          && log.isAt(descriptor);
    } catch (IOException closedMeanwhile) {
      return false;
    }
  }
}
