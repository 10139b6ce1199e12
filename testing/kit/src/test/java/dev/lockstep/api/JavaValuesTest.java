package dev.lockstep.api;

import static java.util.concurrent.CompletableFuture.delayedExecutor;
import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.lockstep.calls.internal.CallSpec;
import dev.lockstep.calls.internal.Outcome;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.value.TlaValue;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the values, places and names that a driver may use, and that a log may use the same. */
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
    @SuppressWarnings("ReferenceEquality") // Only identity shows that this call has added the key.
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

  /** A disk of two blocks that leaves the old content in a trimmed block. */
  static class Disk {
    @Variable final int[] blocks = new int[2];

    @Action
    void write(int block, int value) {
      blocks[block - 1] = value;
    }

    @Action
    void trim(int block) {}

    @Query
    int read(int block) {
      return blocks[block - 1];
    }
  }

  static class TrimsBoth extends Disk {
    @Action
    @Override
    void trim(int block) {
      Arrays.fill(blocks, 0);
    }
  }

  @Test
  void a_token_of_the_spec_stands_for_any_value_of_the_code() {
    Design disk = Design.of("typed/Trimmed.tla");
    Drive right = disk.strict().driver(Disk::new).anyValue("garbage").steps(200);
    Result wrong = disk.driver(TrimsBoth::new).anyValue("garbage").run();

    right.run().assertHolds();
    right.walk().assertHolds();
    wrong.assertViolated();
    assertThat(wrong.report()).isPresent();
    try (CallSpec<?> spec = right.callSpec(Disk.class)) {
      assertThat(acceptsSeven(spec, 1)).containsExactly(true, true);
      assertThat(acceptsSeven(spec, 2)).containsExactly(false, false);
    }
  }

  /**
   * Returns whether a block may have 7 as a result and in the variable, once block 1 is trimmed.
   */
  private static <S> List<Boolean> acceptsSeven(CallSpec<S> spec, int block) {
    ActionCall trim = new ActionCall("Trim", List.of(TlaValue.of(1)));
    ActionCall read = new ActionCall("Read", List.of(TlaValue.of(block)));
    S state = spec.steps(spec.initialStates().getFirst(), trim).getFirst().target();
    return List.of(
        !spec.after(state, read, Outcome.of(TlaValue.of(7))).isEmpty(),
        spec.shows(state, Map.of("blocks/" + block, TlaValue.of(7))));
  }

  /** A queue whose worker takes all items as soon as two are waiting. */
  static class Batches {
    @Variable int waiting;
    @Variable int done;

    @Action
    boolean add() {
      if (waiting + done == 2) {
        return false;
      } else if (++waiting == 2) {
        flush();
      }
      return true;
    }

    void flush() {
      done += waiting;
      waiting = 0;
    }
  }

  @Test
  void an_option_may_omit_the_instance_of_an_action() {
    Drive batches = Design.of("typed/OneBatch.tla").driver(Batches::new);

    batches.internal("Work").run().assertHolds();
    assertThat(batches.unsupported("Work", "a test").replay("b!Add").toString()).contains("holds");
  }

  @Test
  void a_difference_from_a_state_inside_a_call_also_shows_the_end_of_the_call() {
    Result result =
        Design.of("typed/OneBatch.tla")
            .driver(
                () ->
                    new Batches() {
                      @Override
                      void flush() {
                        done = 5;
                      }
                    })
            .internal("Work")
            .run();

    assertThat(result.toString())
        .contains(
            "violated", "When no internal step is left, the spec expects done = 2, waiting = 0.");
  }
}
