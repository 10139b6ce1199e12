package dev.lockstep.tlc.engine.internal;

import java.text.DecimalFormat;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.TimeZone;

/**
 * Replaces the formats of times and numbers in TLC's messages. TLC creates the JDK's formats before
 * it parses a spec. They load the data of all locales, which takes a tenth of the time of a small
 * check.
 */
public final class MessageFormats {

  private MessageFormats() {}

  /** Replaces {@link java.text.SimpleDateFormat} for the one pattern that TLC uses. */
  public static final class Times {

    /** Creates the format. The pattern must be {@code yyyy-MM-dd HH:mm:ss}. */
    public Times(String pattern) {
      if (!pattern.equals("yyyy-MM-dd HH:mm:ss")) {
        throw new IllegalArgumentException("TLC has an unknown pattern for times: " + pattern);
      }
    }

    /** Returns a time in the default time zone. */
    @SuppressWarnings("JavaUtilDate") // TLC passes this type.
    public String format(Date date) {
      long millis = date.getTime() + TimeZone.getDefault().getOffset(date.getTime());
      LocalDateTime time =
          LocalDateTime.ofEpochSecond(Math.floorDiv(millis, 1000), 0, ZoneOffset.UTC);
      // The JDK omits the seconds if they are zero.
      return time.toLocalDate() + " " + time.toLocalTime() + (time.getSecond() == 0 ? ":00" : "");
    }
  }

  /** Replaces {@link DecimalFormat}, and creates one only to format a number. */
  public static final class Numbers {
    private final String pattern;

    /** Creates the format. */
    public Numbers(String pattern) {
      this.pattern = pattern;
    }

    /** Returns a number in the default locale. */
    public String format(long number) {
      return new DecimalFormat(pattern).format(number);
    }
  }
}
