package dev.lockstep.durable.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CronScheduleTest {

  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          * * * * *           | 2027-01-31T23:59:59.999Z | 2027-02-01T00:00:00Z
          * * * * *           | 2027-01-31T23:59:00Z     | 2027-02-01T00:00:00Z
          30 3 * * *          | 2027-01-31T03:29:00Z     | 2027-01-31T03:30:00Z
          30 3 * * *          | 2027-01-31T03:30:00Z     | 2027-02-01T03:30:00Z
          */20 8-10 * * *     | 2027-01-31T08:41:00Z     | 2027-01-31T09:00:00Z
          5/20 * * * *        | 2027-01-31T08:26:00Z     | 2027-01-31T08:45:00Z
          0 9 * * MON-fri     | 2027-01-29T09:00:00Z     | 2027-02-01T09:00:00Z
          0 0 29 feb *        | 2027-01-31T00:00:00Z     | 2028-02-29T00:00:00Z
          0 0 13 * FRI        | 2027-01-31T00:00:00Z     | 2027-02-05T00:00:00Z
          0 0 13 * FRI        | 2027-02-12T00:00:00Z     | 2027-02-13T00:00:00Z
          0 0 * * 7           | 2027-01-30T00:00:00Z     | 2027-01-31T00:00:00Z
          0 9 * * SAT-SUN     | 2027-01-30T09:00:00Z     | 2027-01-31T09:00:00Z
          0 9 * * SAT-SUN     | 2027-01-31T09:00:00Z     | 2027-02-06T09:00:00Z
          0 9 * * 5-0/2       | 2027-01-29T09:00:00Z     | 2027-01-31T09:00:00Z
          0 9 * * 7-TUE       | 2027-01-27T09:00:00Z     | 2027-01-31T09:00:00Z
          0 9 * * SUN-SUN     | 2027-01-31T09:00:00Z     | 2027-02-07T09:00:00Z
          0 0 1,15 1,7 *      | 2027-01-15T00:00:00Z     | 2027-07-01T00:00:00Z
          """)
  void the_next_time_is_the_first_that_matches(String expression, Instant after, Instant next) {
    assertThat(Schedule.cron(expression, ZoneOffset.UTC).next(after)).isEqualTo(next);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          30 2 * * *     | 2027-03-27T12:00:00Z | 2027-03-28T01:00:00Z
          30 2 * * *     | 2027-03-28T01:00:00Z | 2027-03-29T00:30:00Z
          0,30 2,3 * * * | 2027-03-28T01:00:00Z | 2027-03-28T01:30:00Z
          30 2 * * *     | 2027-10-30T12:00:00Z | 2027-10-31T00:30:00Z
          30 2 * * *     | 2027-10-31T00:30:00Z | 2027-11-01T01:30:00Z
          30 2 * * *     | 2027-10-31T01:10:00Z | 2027-11-01T01:30:00Z
          0 * * * *      | 2027-03-28T00:00:00Z | 2027-03-28T01:00:00Z
          0 * * * *      | 2027-10-31T00:00:00Z | 2027-10-31T01:00:00Z
          */30 2 * * *   | 2027-03-27T12:00:00Z | 2027-03-29T00:00:00Z
          */30 2 * * *   | 2027-10-31T00:30:00Z | 2027-10-31T01:00:00Z
          """)
  void schedules_handle_the_skipped_and_the_repeated_hour_of_summer_time(
      String expression, Instant after, Instant next) {
    assertThat(Schedule.cron(expression, BERLIN).next(after)).isEqualTo(next);
  }

  /** The clocks of these zones change at 2:00, at midnight, by half an hour and by two hours. */
  @ParameterizedTest
  @ValueSource(
      strings = {"America/New_York", "America/Santiago", "Australia/Lord_Howe", "Antarctica/Troll"})
  @Tag("ci")
  void a_fixed_time_comes_once_on_each_day_of_a_year(ZoneId zone) {
    LocalDate first = LocalDate.of(2024, 1, 1);
    for (int hour : new int[] {0, 1, 2, 23}) {
      Schedule daily = Schedule.cron("15 " + hour + " * * *", zone);
      Instant time = first.atStartOfDay(zone).toInstant();
      for (LocalDate day : first.datesUntil(first.plusYears(1)).toList()) {
        time = daily.next(time);
        assertThat(LocalDate.ofInstant(time, zone)).as("at %s:15", hour).isEqualTo(day);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "* * * *",
        "* * * * * *",
        "60 * * * *",
        "* 24 * * *",
        "* * 0 * *",
        "* * * 13 *",
        "* * * * 8",
        "5-1 * * * *",
        "* * * * FRI-MON",
        "5-0 * * * *",
        "1-2-3 * * * *",
        "*/0 * * * *",
        "*/2/2 * * * *",
        ", * * * *",
        "x * * * *",
        "* * * * MONDAY",
        "-1 * * * *",
        "0 0 31 2 *"
      })
  void an_invalid_expression_is_rejected(String expression) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Schedule.cron(expression, ZoneOffset.UTC))
        .withMessageContaining("the schedule \"" + expression + "\" ")
        .withMessageContaining("for example \"30 3 * * MON-FRI\"");
  }

  @Test
  void a_fixed_rate_is_counted_from_1970() {
    Schedule hourly = Schedule.every(Duration.ofHours(1));
    assertThat(hourly.next(Instant.parse("2027-01-31T03:00:00Z")))
        .isEqualTo("2027-01-31T04:00:00Z");
    assertThat(hourly.next(Instant.parse("2027-01-31T02:59:59.999Z")))
        .isEqualTo("2027-01-31T03:00:00Z");
    assertThatIllegalArgumentException().isThrownBy(() -> Schedule.every(Duration.ZERO));
  }
}
