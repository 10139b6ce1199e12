package dev.lockstep.durable.jdbc;

import static dev.lockstep.durable.jdbc.DurableFixture.TIMEOUT;
import static dev.lockstep.durable.jdbc.DurableFixture.assertFails;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests data that the second release wrote with these programs, in tables of version 4. */
@OnEachDatabase.On({Database.H2, Database.SQLITE, Database.POSTGRESQL})
class Version4Test extends OnEachDatabase {

  private static final Duration CENTURY = Duration.ofDays(36_500);

  /** The time at which the data was written, since 1970. */
  private static final Duration WRITTEN_AT = Duration.ofSeconds(1_798_445_000);

  record Receipt(String item, int cents) {}

  /** Registers the programs, whose steps return results that contain {@code word}. */
  static DurableBuilder programs(DurableBuilder builder, String word) {
    return builder
        .program(
            "pack",
            String.class,
            String.class,
            (c, item) -> c.call("ship", CENTURY, String.class).await())
        .program("order", String.class, String.class, (c, item) -> order(c, item, word))
        .program("echo", String.class, String.class, (c, item) -> item + " " + word)
        .queue("packing", 1, "pack");
  }

  private static String order(Context context, String item, String word) {
    String result =
        context.run("charge", Receipt.class, () -> new Receipt(item + " " + word, 5)).item();
    try {
      context.run(
          "mail",
          String.class,
          () -> {
            throw new IOException("bounced " + word);
          });
    } catch (StepFailedException e) {
      result += ", " + e.type() + " " + e.reason();
    }
    context.sleep("nap", Duration.ofMillis(1));
    result += ", " + context.startChild("pack", "pack", item, CENTURY, String.class).await();
    return result + ", " + context.call("review", CENTURY, String.class).await();
  }

  @Test
  void results_failures_children_and_early_answers_are_all_there()
      throws IOException, InterruptedException {
    fixture.executeScript("version-4.sql");
    DurableFixture.ManualClock clock = fixture.new ManualClock();
    clock.move(WRITTEN_AT);
    Durable durable = fixture.start(programs(clock.of(fixture.builder()), "now"));
    durable.resolve("waits/pack", "ship", "parcel 2");

    assertThat(durable.<String>handle("ended").get(TIMEOUT))
        .isEqualTo("cup then, java.io.IOException bounced then, parcel 1, good");
    assertThat(durable.<String>handle("waits").get(TIMEOUT))
        .isEqualTo("book then, java.io.IOException bounced then, parcel 2, early");
    assertThat(durable.<String>handle("new").get(TIMEOUT)).isEqualTo("pen now");
    assertFails(durable.handle("failed")).withMessageContaining("sold out");
    assertThatExceptionOfType(ExecutionCanceledException.class)
        .isThrownBy(() -> durable.handle("canceled").get(TIMEOUT));
    assertThat(fixture.problems).isEmpty();
  }
}
