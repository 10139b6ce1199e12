package dev.lockstep.api;

import static java.util.concurrent.CompletableFuture.delayedExecutor;
import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that drivers and logs accept the same values and places, and that futures are awaited. */
@Tag("ci")
final class JavaValuesTest {
  private static final Design RACK = Design.of("typed/Rack.tla");

  record Key(String label) {}

  static class Rack {
    final List<Key> items = new ArrayList<>();

    boolean add(Key key) {
      return items.size() < 2 && items.add(key);
    }
  }

  static class Plain extends Rack {
    @Action
    boolean put(Key key) {
      return add(key);
    }

    @Action
    void clear() {
      items.clear();
    }

    @Query
    Object count() {
      return items.size();
    }
  }

  private static Result drive(Supplier<?> drivers) {
    return RACK.driver(drivers).steps(0).run();
  }

  @Test
  void a_driver_and_a_log_accept_whole_numbers_of_any_type() {
    for (Number zero : List.<Number>of(new BigDecimal("0.00"), BigInteger.ZERO, 0.0, 0f)) {
      RACK.record(log -> log.begin("Count").returned(zero)).assertHolds();
      RACK.driver(
              () ->
                  new Plain() {
                    @Query
                    @Override
                    Object count() {
                      return zero;
                    }
                  })
          .replay("Count(0)")
          .assertHolds();
    }
    RACK.record(log -> log.begin("Count").returned(BigDecimal.ONE)).assertViolated();
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> RACK.record(log -> log.begin("Count").returned(new BigDecimal("0.5"))).verdict())
        .withMessageContaining("BigDecimal has no counterpart");
  }

  @Test
  void a_log_accepts_characters_arrays_and_records_with_one_string() {
    for (Object shown : List.of(new char[] {'a'}, new Key[] {new Key("a")})) {
      RACK.record(log -> log.event("Put", new Key("a")).observe("rack/items", shown).record())
          .assertHolds();
      RACK.record(log -> log.event("Put", 'b').observe("rack/items", shown).record())
          .assertViolated();
    }
  }

  static class WithPlaces extends Plain {
    @Variable("rack/items")
    List<Key> shown() {
      return items;
    }

    @Variable("length(rack/items)")
    int length() {
      return items.size();
    }
  }

  @Test
  void a_member_shows_a_part_of_a_variable() {
    drive(WithPlaces::new).assertHolds();
    Result reversed =
        drive(
            () ->
                new WithPlaces() {
                  @Variable("rack/items")
                  @Override
                  List<Key> shown() {
                    return items.reversed();
                  }
                });
    Result tooShort =
        drive(
            () ->
                new WithPlaces() {
                  @Variable("length(rack/items)")
                  @Override
                  int length() {
                    return Math.min(1, items.size());
                  }
                });

    reversed.assertViolated();
    tooShort.assertViolated();
    assertThat(tooShort.toString()).contains("length(rack/items)");
  }

  static class Later extends Rack {
    <T> CompletableFuture<T> later(Supplier<T> work) {
      return CompletableFuture.supplyAsync(work, delayedExecutor(100, MICROSECONDS));
    }

    @Action(refusedBy = IllegalStateException.class)
    Future<Boolean> put(Key key) {
      return later(
          () -> {
            if (!add(key) && key.label().equals("a")) {
              throw new IllegalStateException("full");
            }
            return items.getLast() == key;
          });
    }

    @Action
    CompletableFuture<Void> clear() {
      return later(() -> 0).thenRun(items::clear);
    }

    @Query
    CompletionStage<Integer> count() {
      return later(items::size).minimalCompletionStage();
    }
  }

  private static Later counting(Supplier<CompletionStage<Integer>> count) {
    return new Later() {
      @Query
      @Override
      CompletionStage<Integer> count() {
        return count.get();
      }
    };
  }

  @Test
  void a_step_waits_for_its_future() {
    drive(Later::new).assertHolds();
    drive(() -> counting(() -> CompletableFuture.completedFuture(0))).assertViolated();
    Result pending =
        RACK.driver(() -> counting(CompletableFuture::new))
            .stepTimeout(Duration.ofMillis(300))
            .replay("Count(0)");

    pending.assertViolated();
    assertThat(pending.toString()).contains("did not return within 300 ms");
  }
}
