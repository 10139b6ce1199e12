package dev.lockstep.api;

import static dev.lockstep.api.TokensDriver.TOKENS;
import static dev.lockstep.api.TokensDriver.replayOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.driver.Setup;
import dev.lockstep.junit.Calls;
import dev.lockstep.tlc.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the verdicts on annotated drivers. */
@Tag("ci")
class TypedDriverTest {
  private static final Design LOADER = Design.of("typed/Loader.tla");

  private static void assertFound(Design design, Supplier<?> driver, String... texts) {
    Result result = design.drive(driver);
    result.assertViolated();
    assertThat(result.toString()).contains(texts);
    design.driver(driver).replay(replayOf(result)).assertViolated();
  }

  @Test
  void each_path_has_its_own_driver_on_the_callers_thread() {
    Set<Thread> threads = new HashSet<>();
    StringBuilder life = new StringBuilder();
    class Closing extends TokensDriver implements AutoCloseable {
      Closing() {
        life.append("<");
      }

      @Override
      long newest() {
        threads.add(Thread.currentThread());
        return super.newest();
      }

      @Override
      public void close() {
        life.append(">");
      }
    }
    TOKENS.strict().drive(Closing::new).assertHolds();
    assertThat(threads).containsExactly(Thread.currentThread());
    assertThat(life).matches("(<>){2,}");
  }

  @Test
  @SuppressWarnings("unused") // The driver finds these members by reflection.
  void the_advice_for_a_class_without_annotations_that_refuses_by_throwing_works() {
    class Latch {
      boolean closed;

      void shut() {
        if (closed) {
          throw new IllegalStateException();
        }
        closed = true;
      }
    }
    class LatchDriver {
      final Latch latch = new Latch();

      @Action(refusedBy = IllegalStateException.class)
      void shut() {
        latch.shut();
      }

      @Variable
      boolean closed() {
        return latch.closed;
      }
    }
    Design design = Design.of("typed/Latch.tla");

    assertFound(design, Latch::new, "refusedBy", "A class without annotations needs a driver");
    design.drive(LatchDriver::new).assertHolds();
  }

  @Test
  void a_wrong_read_is_a_violation() {
    assertFound(
        TOKENS,
        () ->
            new TokensDriver() {
              @Override
              long newest() {
                return token.get() == 1 ? 99 : token.get();
              }
            },
        "It returned 99, but the spec allows 1.",
        "by the shortest way");
  }

  @Test
  void an_allowed_result_must_fit_the_new_state() {
    assertFound(
        TOKENS,
        () ->
            new TokensDriver() {
              @Override
              OptionalLong acquire(String client) {
                return super.acquire(client).stream().map(given -> given + 1).findAny();
              }
            },
        "another state than the spec: Acquire(a, 2)");
  }

  @Test
  void claiming_a_forbidden_step_is_a_violation_even_without_an_effect() {
    assertFound(
        TOKENS,
        () ->
            new TokensDriver() {
              @Override
              boolean release(String client, Long given) {
                super.release(client, given);
                return true;
              }
            },
        "takes a step that the spec forbids: Release");
  }

  @Test
  void a_failure_has_its_cause() {
    RuntimeException thrown = new RuntimeException("outer", new ArithmeticException("inner"));
    Result result =
        TOKENS.drive(
            () ->
                new TokensDriver() {
                  @Override
                  long newest() {
                    throw thrown;
                  }
                });
    assertThatThrownBy(result::assertHolds).hasMessageContaining("inner").cause().isSameAs(thrown);
  }

  @Test
  void a_step_that_hangs_fails_with_its_stack() {
    Result result =
        TOKENS
            .driver(
                () ->
                    new TokensDriver() {
                      @Override
                      long newest() {
                        return new Gate<Long>().call();
                      }
                    })
            .stepTimeout(Duration.ofSeconds(1))
            .replay("Newest(0)");
    assertThat(result.toString()).contains("does not answer in time", "Gate.call", ".newest(");
    assertThat(Thread.interrupted()).isFalse();
  }

  @Test
  void all_mistakes_of_a_driver_are_listed_before_the_first_step() {
    assertThatThrownBy(() -> TOKENS.drive(Misfit::new))
        .hasMessageContainingAll(
            "did you mean token?",
            "no method takes the action Reset()",
            "mayEndAs(thatAction, \"Reset\")",
            "it has 1 parameter, but",
            "would not be compared",
            "becomes a java.lang.Thread");
  }

  static class Misfit {
    @Variable int tokn;

    @Action
    void release(String client) {}

    @Action
    void acquire(Thread client, int token) {}

    @Action
    int lower() {
      return 0;
    }
  }

  static class Partial {
    @Variable int token;

    @Action
    void reset() {}

    @Action(onlyIfAllowed = true)
    void lower() {
      token--;
    }

    @Query
    boolean newest(int seen) {
      return seen == token;
    }
  }

  @Test
  void whatever_is_left_out_has_a_warning() {
    Drive drive =
        TOKENS
            .strict()
            .driver(Partial::new)
            .unsupported("Acquire", "later")
            .unsupported("Release", "later")
            .steps(100);
    for (Result result : List.of(drive.run(), drive.walk())) {
      assertThat(result.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
      assertThat(result.warnings().toString())
          .contains("anything goes for: holders", "does not support Acquire");
    }
  }

  static class Loader {
    final Calls calls = new Calls();
    final Gate<Long> database = new Gate<>();

    @Variable(absent = "0")
    final Map<String, Long> rows = new ConcurrentHashMap<>();

    final Future<?> expiry =
        calls.scheduler().scheduleAtFixedRate(rows::clear, 1, 1, TimeUnit.HOURS);

    @Action(onlyIfAllowed = true)
    void miss(String key) {
      calls.executor().execute(() -> store(key, database.call(key)));
    }

    @Action
    void fill(String key, long value) {
      database.waiting(key).complete(value);
    }

    @Action
    void expire() {
      calls.advance(Duration.ofHours(1));
    }

    @Query
    Optional<Long> hit(String key) {
      return Optional.ofNullable(rows.get(key));
    }

    @Variable
    boolean loading(String key) {
      return database.isWaiting(key);
    }

    void store(String key, long value) {
      rows.put(key, value);
    }
  }

  @Test
  void code_that_waits_follows_its_spec() {
    LOADER.strict().driver(Loader::new).steps(100).run().assertHolds();
  }

  @Test
  void a_read_must_answer_exactly_where_the_spec_does() {
    assertFound(
        LOADER,
        () ->
            new Loader() {
              @Override
              Optional<Long> hit(String key) {
                return Optional.empty();
              }
            },
        "refuses a step that the spec allows: Hit");
    assertFound(
        LOADER,
        () ->
            new Loader() {
              @Override
              Optional<Long> hit(String key) {
                return Optional.of(rows.getOrDefault(key, 1L));
              }
            },
        "allows no result here");
  }

  @Test
  void the_failure_of_a_background_task_is_reported() {
    assertFound(
        LOADER,
        () ->
            new Loader() {
              @Override
              void store(String key, long value) {
                throw new ArithmeticException("full");
              }
            },
        "The code fails: Fill",
        "full");
  }

  enum Phase {
    ON_HOLD
  }

  sealed interface Message {}

  record Ping() implements Message {}

  record Put(
      UUID id,
      long serial,
      Phase phase,
      Optional<String> owner,
      Instant at,
      Set<String> tags,
      Map<UUID, List<Short>> counts)
      implements Message {}

  static class Mailbox<M> {
    @Variable(absent = "Nobody")
    List<M> last = List.of();

    @Variable final Optional<Object> limit;

    Mailbox(Setup setup) {
      limit = Optional.ofNullable(setup.state().get("limit"));
    }

    @Action(absent = "Nobody")
    void send(M message) {
      last = List.of(message);
    }
  }

  @Test
  void values_of_every_kind_reach_the_code_and_return_unchanged() {
    Design design = Design.of("typed/Mailbox.tla").strict();
    Drive right = design.driver(setup -> new Mailbox<Message>(setup) {}).steps(0);
    Drive wrong =
        design.driver(
            setup ->
                new Mailbox<Message>(setup) {
                  @Override
                  @Action(absent = "Nobody")
                  void send(Message message) {
                    if (!(message instanceof Put put
                        && put.owner().isPresent()
                        && limit.equals(Optional.of(2)))) {
                      super.send(message);
                    }
                  }
                });
    right.run().assertHolds();
    String[] steps = replayOf(wrong.run());
    assertThat(steps).hasSize(2).startsWith("#2");
    wrong.replay(steps).assertViolated();
    right.replay(steps).assertHolds();
    assertThatThrownBy(() -> design.drive(setup -> new Mailbox<Integer>(setup) {}))
        .hasMessageContainingAll("parameter 1 of Mailbox.send", "is not a number");
  }

  @Test
  void a_malformed_replay_has_no_verdict() {
    for (String step :
        List.of("Acquire(a", "Acquire(a)", "Acquire(z, 1)", "Nothing", "#2", "0 * Reset")) {
      assertThatThrownBy(() -> TOKENS.driver(TokensDriver::new).replay(step), "%s", step)
          .isInstanceOf(IllegalArgumentException.class);
    }
  }
}
