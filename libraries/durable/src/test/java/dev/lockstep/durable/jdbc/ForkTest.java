package dev.lockstep.durable.jdbc;

import static dev.lockstep.durable.jdbc.DurableFixture.LONG;
import static dev.lockstep.durable.jdbc.DurableFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests forks, which begin with the first steps of another execution. */
class ForkTest extends OnEachDatabase {

  private final List<String> done = new CopyOnWriteArrayList<>();

  private String step(Context context, String name, String result) {
    return context.run(
        name,
        String.class,
        () -> {
          done.add(context.id() + " " + name);
          return result;
        });
  }

  private DurableBuilder program(String last) {
    return fixture.running(
        (context, input) -> {
          String paid = step(context, "charge", "paid");
          Call<String> shipped = context.call("ship", LONG, String.class);
          Call<String> never = context.call("never", Duration.ofMillis(1), String.class);
          context.sleep("nap", Duration.ofMillis(2));
          String parcel = shipped.await();
          try {
            return never.await();
          } catch (StepTimedOutException late) {
            return paid + ", " + parcel + ", " + step(context, "thank", last);
          }
        });
  }

  @Test
  @Tag("ci")
  void a_fork_continues_from_a_step_with_the_earlier_results() throws InterruptedException {
    try (Durable old = program("a typo").start()) {
      old.resolve(old.run("e", "p", "", LONG).id(), "ship", "parcel 1");
      assertThat(old.<String>handle("e").get(TIMEOUT)).isEqualTo("paid, parcel 1, a typo");
    }
    Durable repaired = fixture.start(program("thanks").recording());

    assertThat(repaired.<String>fork("e", 5, "f", LONG).get(TIMEOUT))
        .isEqualTo("paid, parcel 1, thanks");
    assertThat(done).containsExactly("e charge", "e thank", "f thank");
    assertThat(repaired.<String>fork("e", 5, "f", LONG).get(TIMEOUT))
        .isEqualTo("paid, parcel 1, thanks");
    SpecRuns.assertIsRun(repaired, "f");

    Handle<String> again = repaired.fork("e", 2, "g", LONG);
    repaired.resolve("g", "ship", "parcel 2");
    assertThat(again.get(TIMEOUT)).isEqualTo("paid, parcel 2, thanks");
    assertThat(done).hasSize(4);
    for (String taken : List.of("e", "f")) {
      assertThatExceptionOfType(ConflictException.class)
          .isThrownBy(() -> repaired.fork("e", 1, taken, LONG))
          .withMessageContaining("\"" + taken + "\" before, which is not this fork");
    }
    assertThat(fixture.problems).isEmpty();
  }

  @Test
  void a_fork_cannot_copy_a_step_that_is_not_settled() throws InterruptedException {
    Durable durable = fixture.start(program("thanks"));
    durable.run("e", "p", "", LONG);
    DurableFixture.until(() -> durable.status("e").steps().size() == 4);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> durable.fork("e", 3, "f", LONG))
        .withMessageContaining("cannot be forked from step 3, only from steps 1 to 2");
    assertThatIllegalArgumentException().isThrownBy(() -> durable.fork("e", 0, "f", LONG));
    assertThatExceptionOfType(UnknownExecutionException.class)
        .isThrownBy(() -> durable.fork("nobody", 1, "f", LONG));
    assertThatExceptionOfType(UnknownExecutionException.class)
        .isThrownBy(() -> durable.status("f"));
  }
}
