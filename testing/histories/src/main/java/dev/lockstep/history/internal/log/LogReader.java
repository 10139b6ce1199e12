package dev.lockstep.history.internal.log;

import dev.lockstep.common.internal.text.TextInput;
import dev.lockstep.history.Keys;
import dev.lockstep.history.internal.input.History;
import dev.lockstep.history.internal.input.HistoryException;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.zip.ZipException;

/** Detects the format of a log, and reads it. */
public final class LogReader {

  /**
   * The number of bytes examined to detect the format: enough to skip leading blank lines and
   * comments.
   */
  private static final int LOOK_AHEAD = 1 << 16;

  /** Matches the start of a console line with a colour code or a thread name. */
  private static final Pattern CONSOLE_PREFIX = Pattern.compile("\\e|\\[\\w");

  private static final String ENCODINGS =
      "A log must be UTF-8 or have a byte-order mark, and may be compressed with gzip.";

  private LogReader() {}

  /** Reads a log from a file. */
  public static History read(Path file, Keys keys) throws HistoryException, IOException {
    if (Files.isDirectory(file)) {
      throw new HistoryException(
          file.toString(),
          0,
          "is a directory",
          "A file is expected, with one JSON object per line or EDN as Jepsen writes it. Name a"
              + " file in this directory.");
    }
    try (InputStream input = Files.newInputStream(file)) {
      return read(file.toString(), input, keys);
    }
  }

  /** Reads a log from a stream. Error messages refer to the log as {@code name}. */
  public static History read(String name, InputStream input, Keys keys)
      throws HistoryException, IOException {
    HistoryBuilder builder = new HistoryBuilder(name, keys);
    try {
      readUnpacked(name, input, builder);
    } catch (TextInput.UnsupportedFormException e) {
      throw new HistoryException(name, 0, String.valueOf(e.getMessage()), ENCODINGS);
    } catch (ZipException e) {
      throw new HistoryException(
          name, 0, "this cannot be unpacked: " + e.getMessage(), "Compress the log again.");
    } catch (CharacterCodingException e) {
      throw notText(name);
    }
    return builder.build();
  }

  private static HistoryException notText(String name) {
    return new HistoryException(name, 0, "this is not text in UTF-8", ENCODINGS);
  }

  private static void readUnpacked(String name, InputStream input, HistoryBuilder builder)
      throws HistoryException, IOException {
    LogInput utf8;
    try {
      utf8 = new LogInput(TextInput.toUtf8(input, /* allowsGaps= */ false));
    } catch (EOFException e) {
      throw cutOff(name);
    }
    try {
      read(name, new BufferedInputStream(TextInput.withoutMarks(utf8), LOOK_AHEAD), builder);
    } catch (HistoryException e) {
      if (!utf8.isTruncated() || !builder.isEmpty()) {
        throw e;
      }
    }
    if (utf8.isTruncated()) {
      builder.cutOff(cutOff(name));
    }
  }

  private static HistoryException cutOff(String name) {
    return new HistoryException(
        name,
        0,
        "the file ends too early: it was cut off",
        "Copy or compress the log again after it is completely written.");
  }

  private static void read(String name, BufferedInputStream input, HistoryBuilder builder)
      throws HistoryException, IOException {
    String start = new String(peekBytes(input, LOOK_AHEAD - 1), StandardCharsets.UTF_8);
    if (start.startsWith("\0\0")) {
      throw new HistoryException(
          name,
          0,
          "this file is UTF-32 without a byte-order mark, or begins with zero bytes as after a"
              + " truncation",
          ENCODINGS);
    }
    if (isJson(start)) {
      JsonEventReader.read(name, new LogInput(new PlainJsonLines(input, builder).read()), builder);
      return;
    }
    LogInput bytes = new LogInput(input);
    try (BufferedReader text = new BufferedReader(bytes.decode())) {
      if (isJepsenText(start)) {
        JepsenTextReader.read(name, text, builder);
      } else {
        EdnEventReader.read(name, text, bytes, builder);
      }
    }
    if (bytes.isTruncated()) {
      builder.cutOff(notText(name));
    }
  }

  private static byte[] peekBytes(BufferedInputStream input, int length) throws IOException {
    input.mark(LOOK_AHEAD);
    byte[] start = input.readNBytes(length);
    input.reset();
    return start;
  }

  /**
   * Returns whether the log is JSON, in which a quote follows the opening brackets. A keyword,
   * comment, tag or bare word in that position indicates another format.
   */
  private static boolean isJson(String start) {
    for (int i = 0; i < start.length(); i++) {
      char c = start.charAt(i);
      if (c == '"') {
        return true;
      }
      if (c == ';' || c == '#' || c == ':' || c == '(' || Character.isLetterOrDigit(c)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether the log has Jepsen's text lines, which begin with a process or a log prefix.
   */
  private static boolean isJepsenText(String start) {
    String text = start.stripLeading();
    return !text.isEmpty()
        && (text.charAt(0) == ':'
            || Character.isLetterOrDigit(text.charAt(0))
            || (CONSOLE_PREFIX.matcher(text).lookingAt() && JepsenTextReader.hasEvent(text)));
  }
}
