package dev.lockstep.tlc.engine.internal.operators;

import dev.lockstep.common.internal.text.TextInput;
import dev.lockstep.tlc.engine.internal.CheckSession;
import dev.lockstep.tlc.internal.UserProcess;
import dev.lockstep.tlc.internal.settings.FileOverlay;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.Optional;
import tlc2.tool.EvalException;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.Value;

/** Reads and writes the files that a spec names, and turns failures into evaluation errors. */
final class DataFiles {

  private DataFiles() {}

  static Path path(Value file) {
    try {
      return Path.of(UserProcess.fileName(OperandValues.string(file)));
    } catch (InvalidPathException e) {
      throw OperandValues.expected("the name of a file", file);
    }
  }

  /** Returns the path from which a file is read, which may be that of a temporary copy. */
  static Path source(Value file) {
    Path path = path(file);
    return CheckSession.request().overlay().map(files -> files.resolve(path)).orElse(path);
  }

  static byte[] read(Path file) {
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw failure("read", file, e);
    }
  }

  /** Returns the text of a file in any of the usual encodings, without byte-order marks. */
  static String readText(Path file) {
    byte[] bytes = read(file);
    if (bytes.length >= 2 && bytes[0] == 0x1f && bytes[1] == (byte) 0x8b) {
      throw OperandValues.error("%s is compressed with gzip: unpack it first".formatted(file));
    }
    // Each part of a file that was joined from several files may begin with a byte-order mark.
    String text = decode(file, bytes).replace("\n\uFEFF", "\n");
    int zero = text.indexOf(0);
    if (zero >= 0) {
      throw OperandValues.error(
          "%s:%d: the line contains a zero byte: the file is binary, is damaged, or mixes encodings"
              .formatted(file, lineOf(text, zero)));
    }
    return text;
  }

  private static String decode(Path file, byte[] bytes) {
    try {
      TextInput.Decoded decoded = TextInput.decodeWithErrors(bytes);
      int invalid = decoded.invalid().nextSetBit(0);
      if (invalid >= 0) {
        throw OperandValues.error(
            "%s:%d: the line is not in %s: save the file as UTF-8"
                .formatted(file, lineOf(decoded.text(), invalid), TextInput.charsetOf(bytes)));
      }
      return decoded.text();
    } catch (TextInput.UnsupportedFormException e) {
      throw OperandValues.error(file + ": " + e.getMessage());
    }
  }

  private static long lineOf(String text, int index) {
    return text.substring(0, index + 1).lines().count();
  }

  /** Creates the folder of a file, unless the spec writes only to temporary copies. */
  static void createFolderOf(Path file) {
    Path folder = file.getParent();
    if (folder == null
        || Files.isDirectory(folder)
        || CheckSession.request().overlay().isPresent()) {
      return;
    }
    try {
      Files.createDirectories(folder);
    } catch (IOException e) {
      throw failure("write", file, e);
    }
  }

  /** Writes a file. Workers take turns, so that their lines are not mixed. */
  static synchronized void write(Path file, byte[] content, OpenOption... options)
      throws IOException {
    Optional<FileOverlay> overlay = CheckSession.request().overlay();
    try {
      if (overlay.isPresent()) {
        overlay.get().write(file, content, options);
      } else {
        Files.write(file, content, options);
      }
    } finally {
      JsonFileCache.clear();
    }
  }

  /** Writes a file like {@link #write}, and returns {@code TRUE}. */
  static Value writeOrFail(Path file, byte[] content, OpenOption... options) {
    try {
      write(file, content, options);
    } catch (IOException e) {
      throw failure("write", file, e);
    }
    return BoolValue.ValTrue;
  }

  static EvalException failure(String verb, Path file, IOException cause) {
    String reason =
        switch (cause) {
          case NoSuchFileException missing -> "there is no such file or directory";
          case AccessDeniedException denied -> "permission is denied";
          case FileSystemException other when other.getReason() != null -> other.getReason();
          default -> String.valueOf(cause.getMessage());
        };
    return OperandValues.error("cannot %s %s: %s".formatted(verb, file.toAbsolutePath(), reason));
  }
}
