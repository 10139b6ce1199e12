package dev.lockstep.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.history.model.Model;
import dev.lockstep.recorder.Call;
import dev.lockstep.recorder.TraceLog;
import dev.lockstep.tlc.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the logs and histories that are recorded from Java. */
final class RecordedRunTest {
  private static final Design OWNERS =
      Design.of("design/Owners.tla").with("Node", "x", "y").with("Spare", 1);

  @Test
  void parallel_runs_get_their_own_verdicts_and_reports() throws Exception {
    List<Future<Result>> results = new ArrayList<>();
    try (ExecutorService pool = Executors.newFixedThreadPool(4)) {
      for (String second : List.of("x", "y", "x", "y")) {
        results.add(pool.submit(() -> OWNERS.record(log -> claim(log, "x", second))));
      }
    }

    results.get(0).get().assertHolds();
    results.get(1).get().assertViolated("OneOwner");
    assertThat(results.get(2).get().warnings()).isEmpty();
    assertThat(results.get(3).get().report())
        .isPresent()
        .isNotEqualTo(results.get(1).get().report());
  }

  @Test
  void a_log_without_a_step_or_with_a_lost_event_is_inconclusive() {
    List<Workload<TraceLog>> workloads =
        List.of(
            log -> {},
            log -> log.begin("Claim", "x").gaveUp(),
            log -> log.begin("Claim", "x").unknown(),
            log -> {
              claim(log, "x");
              assertThatThrownBy(() -> claim(log, new Object()))
                  .isInstanceOf(IllegalArgumentException.class);
            });

    assertThat(workloads)
        .map(OWNERS::record)
        .allMatch(result -> result.verdict() == Verdict.INCONCLUSIVE);
  }

  @Test
  void a_refusal_needs_a_moment_at_which_its_action_is_disabled() {
    Design jar = Design.of("design/Jar.tla").strict();
    Result wrong = jar.record(log -> overlap(log, "Add", "Add"));

    wrong.assertViolated();
    assertThat(wrong.toString()).contains("Add was refused, although it is enabled", "gaveUp()");
    // The moment may come before or after a call that overlaps.
    jar.record(log -> overlap(log, "Take", "Add")).assertHolds();
    jar.record(log -> overlap(log, "Add", "Add", "Add")).assertHolds();
    // An update that changes nothing may be refused, but a read may not, whatever its result is.
    jar.record(log -> overlap(log, "Clear", "Add")).assertHolds();
    jar.record(log -> overlap(log, "Count", "Add")).assertViolated();
  }

  /** Records a refused call, during which the other calls take effect. */
  private static void overlap(TraceLog log, String refused, String... others) {
    Call call = log.begin(refused);
    List.of(others).forEach(other -> log.begin(other).end());
    call.endIf(false);
  }

  @Test
  void an_event_that_was_never_recorded_makes_the_log_incomplete() {
    Result result =
        OWNERS.record(
            log -> {
              claim(log, "x");
              log.event("Claim", "y");
            });

    assertThat(result.reasonCode()).contains("incomplete-log");
    assertThat(result.toString()).contains("an event of Claim", "record()");
  }

  @Test
  void a_call_that_was_never_ended_holds_only_if_that_is_accepted_or_declared() {
    Function<Consumer<Call>, Workload<TraceLog>> endedBy =
        end ->
            log -> {
              claim(log, "x");
              end.accept(log.begin("Claim", "x"));
            };
    Workload<TraceLog> unended = endedBy.apply(call -> {});

    Result result = OWNERS.record(unended);
    assertThat(result.reasonCode()).contains("unended-call");
    assertThat(result.toString()).contains("a call of Claim", "unknown()");
    OWNERS.strict("unended-call", "unknown-outcome").record(unended).assertHolds();
    OWNERS.record(endedBy.apply(Call::unknown)).assertHolds();
    OWNERS.record(endedBy.apply(Call::refused)).assertHolds();
  }

  @Test
  void a_blocked_operation_holds_only_if_that_is_accepted() {
    List<Thread> blocked = new ArrayList<>();
    Workload<ClientHistory> workload =
        history -> {
          history.run("write", 1, () -> {});
          history.call("read", null, () -> 1);
          var hasBegun = new CountDownLatch(1);
          Runnable waitForever =
              () -> {
                hasBegun.countDown();
                assertThatThrownBy(new CountDownLatch(1)::await)
                    .isInstanceOf(InterruptedException.class);
                throw new CancellationException();
              };
          blocked.add(
              Thread.startVirtualThread(
                  new FutureTask<>(() -> history.run("write", 2, waitForever), null)));
          hasBegun.await();
        };
    HistoryCheck register = HistoryCheck.of(Model.REGISTER);

    try {
      assertThat(register.record(workload).reasonCode()).contains("unended-call");
      register.strict("unended-call", "unknown-outcome").record(workload).assertHolds();
    } finally {
      blocked.forEach(Thread::interrupt);
    }
  }

  @Test
  void a_stack_is_not_a_queue() {
    Function<Queue<Integer>, Result> check =
        queue ->
            HistoryCheck.of(Model.QUEUE)
                .record(
                    history -> {
                      history.run("enqueue", 1, () -> queue.add(1));
                      history.run("enqueue", 2, () -> queue.add(2));
                      history.call("dequeue", null, queue::poll);
                    });

    check.apply(new ArrayDeque<>()).assertHolds();
    Result result = check.apply(Collections.asLifoQueue(new ArrayDeque<>()));
    result.assertViolated();
    assertThat(result.report()).isPresent();
  }

  @Test
  void an_operation_that_throws_may_take_effect_and_a_lost_one_never_holds() {
    HistoryCheck store = HistoryCheck.of(Model.KEY_VALUE).mayThrow(IllegalStateException.class);
    Workload<ClientHistory> timeout =
        history ->
            assertThatThrownBy(
                    () ->
                        history.run(
                            "put",
                            "k",
                            1,
                            () -> {
                              throw new IllegalStateException("late");
                            }))
                .hasMessage("late");

    assertThat(store.record(timeout).verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    store
        .record(
            history -> {
              timeout.run(history);
              history.call("get", "k", null, Optional::empty);
              history.call("get", "k", null, () -> 1L);
            })
        .assertHolds();
    Result lost =
        store.record(
            history -> {
              history.run("put", "k", 1, () -> {});
              assertThatThrownBy(() -> history.call("get", "k", null, Object::new))
                  .hasMessageContaining("not recorded");
            });
    assertThat(lost.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
  }

  @Test
  @Tag("ci")
  void a_spec_checks_many_histories_and_learns_new_operations(@TempDir Path folder)
      throws IOException {
    HistoryCheck counter =
        Design.ofFile(
                Files.writeString(
                    folder.resolve("Counter.tla"),
                    """
                    ---- MODULE Counter ----
                    EXTENDS Naturals
                    VARIABLES n, result
                    Init == n = 0 /\\ result = 0
                    Add(op) == n' = n + op.value /\\ result' = n'
                    Read(op) == n' = n /\\ result' = n
                    ====
                    """))
            .histories();

    assertThat(IntStream.range(0, 200))
        .map(i -> counter.record(history -> history.call("add", i, () -> i)).verdict())
        .containsOnly(Verdict.HOLDS);
    counter.record(history -> history.call("read", null, () -> 0)).assertHolds();
    counter.record(history -> history.call("add", 1, () -> 2)).assertViolated();
  }

  private enum Phase {
    IN_REVIEW,
    DONE
  }

  @Test
  @Tag("ci")
  void a_history_spells_enums_as_the_spec_does(@TempDir Path folder) throws IOException {
    String module =
        """
        ---- MODULE Phases ----
        VARIABLES phase, result
        Init == phase = "inReview" /\\ result = 0
        Move(op) == phase' = op.value[phase] /\\ result' = <<phase, phase' = "done">>
        ====
        """;
    HistoryCheck phases =
        Design.ofFile(Files.writeString(folder.resolve("Phases.tla"), module)).histories();
    Function<Phase, Result> answer =
        old ->
            phases.record(
                history ->
                    history.call(
                        "move", Map.of(Phase.IN_REVIEW, Phase.DONE), () -> List.of(old, true)));

    answer.apply(Phase.IN_REVIEW).assertHolds();
    answer.apply(Phase.DONE).assertViolated();
  }

  @Test
  void an_operation_after_the_check_is_rejected() {
    List<ClientHistory> leaked = new ArrayList<>();
    assertThat(HistoryCheck.of(Model.REGISTER).record(leaked::add).reasonCode())
        .contains("nothing-observed");

    assertThatThrownBy(() -> leaked.getFirst().call("read", null, () -> 1))
        .hasMessageContaining("read came too late");
  }

  private static void claim(TraceLog log, Object... nodes) {
    Set<Object> owners = new HashSet<>();
    for (Object node : nodes) {
      owners.add(node);
      log.node("test").event("Claim").arg(node).observe("owners", owners).record();
    }
  }
}
