package dev.lockstep.cli.internal.tlc;

import java.io.PrintWriter;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.TimeZone;

/**
 * Prints messages in TLC's plain format or, with {@code -tool}, between the markers that editors
 * parse. This class is thread-safe.
 */
final class Messages {

  /** The class of a message. TLC's number of each class is part of the format of {@code -tool}. */
  private enum Level {
    INFORMATION(0, ""),
    ERROR(1, "Error: "),
    WARNING(3, "Warning: "),
    STATE(4, "State ");

    final int number;
    final String prefix;

    Level(int number, String prefix) {
      this.number = number;
      this.prefix = prefix;
    }
  }

  private static final String MARK = "@!@!@";

  private final PrintWriter out;
  private final TlcOptions options;
  private boolean hasWarned;

  Messages(PrintWriter out, TlcOptions options) {
    this.out = out;
    this.options = options;
  }

  boolean isForTool() {
    return options.tool;
  }

  void information(int code, String text) {
    print(Level.INFORMATION, code, text);
  }

  void state(int code, String text) {
    print(Level.STATE, code, text);
  }

  /** Prints an error, and returns the exit code that belongs to it. */
  int error(int code, String text) {
    print(Level.ERROR, code, text);
    return ExitStatus.of(code);
  }

  synchronized void warning(int code, String text) {
    if (options.warnings && !options.suppressedCodes.contains(code)) {
      String hint =
          hasWarned || options.tool ? "" : "\n(Use the -nowarning option to disable this warning.)";
      hasWarned = true;
      print(Level.WARNING, code, text + hint);
    }
  }

  /** Prints text that is not a message, such as the output of the parser or of the spec. */
  synchronized void line(String text) {
    out.println(text);
    out.flush();
  }

  /** Returns whether everything so far could be written to the output. */
  boolean areAllWritten() {
    return !out.checkError();
  }

  private void print(Level level, int code, String text) {
    if (level != Level.ERROR && options.suppressedCodes.contains(code)) {
      return;
    }
    line(
        options.tool
            ? MARK
                + "STARTMSG "
                + code
                + ":"
                + level.number
                + " "
                + MARK
                + "\n"
                + text
                + "\n"
                + MARK
                + "ENDMSG "
                + code
                + " "
                + MARK
            : level.prefix + text);
  }

  /** Returns the current time as TLC prints it. */
  String now() {
    if (!options.timestamps) {
      return "NOW";
    }
    // TLC's messages use TimeZone too. ZoneId would read the rules of all zones a second time.
    int offsetMillis = TimeZone.getDefault().getOffset(System.currentTimeMillis());
    LocalDateTime now = LocalDateTime.now(ZoneOffset.ofTotalSeconds(offsetMillis / 1000));
    return now.toLocalDate()
        + " "
        + twoDigits(now.getHour())
        + ":"
        + twoDigits(now.getMinute())
        + ":"
        + twoDigits(now.getSecond());
  }

  /** Returns a duration in its two largest units. */
  static String duration(Duration time) {
    if (time.toDays() > 0) {
      return time.toDays() + "d " + twoDigits(time.toHoursPart()) + "h";
    }
    if (time.toHours() > 0) {
      return twoDigits(time.toHoursPart()) + "h " + twoDigits(time.toMinutesPart()) + "min";
    }
    String seconds = twoDigits(time.toSecondsPart()) + "s";
    return time.toMinutes() > 0 ? twoDigits(time.toMinutesPart()) + "min " + seconds : seconds;
  }

  private static String twoDigits(int number) {
    return number < 10 ? "0" + number : String.valueOf(number);
  }
}
