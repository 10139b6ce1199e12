package dev.lockstep.calls.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.api.Action;
import dev.lockstep.api.Design;
import dev.lockstep.api.Query;
import dev.lockstep.api.Variable;
import dev.lockstep.calls.internal.CallHistory.Entry;
import dev.lockstep.scheduler.internal.run.Serialization;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.value.TlaValue;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class CallJudgeTest {
  private static final CallSpec<?> SPEC = CallSpecs.open(Design.of("race/Buffer.tla"), Queue.class);
  private static final ActionCall OFFER = call("Offer", 1);
  private static final ActionCall POLL = call("Poll");
  private static final ActionCall TAKE = call("Take");
  private static final Outcome ONE = Outcome.of(TlaValue.of(1));

  static final class Queue {
    @Variable final Deque<Integer> items = new ArrayDeque<>();

    @Action
    boolean offer(int item) {
      return items.size() < 2 && items.add(item);
    }

    @Action
    Integer poll() {
      return items.poll();
    }

    @Action(blocks = true)
    int take() {
      return items.remove();
    }

    @Query
    int size() {
      return items.size();
    }
  }

  @AfterAll
  static void close() {
    SPEC.close();
  }

  @Test
  void the_calls_have_only_their_inputs_and_include_disabled_ones() {
    assertThat(firstCalls(SPEC))
        .containsExactlyInAnyOrder(OFFER, call("Offer", 2), POLL, TAKE, call("Size"));
  }

  @Test
  void a_copy_of_the_caller_makes_calls_and_reads_variables() throws Exception {
    var caller =
        (Caller) Serialization.read(Serialization.write(caller(SPEC)), getClass().getClassLoader());
    var queue = new Queue();

    assertThat(caller.call(queue, POLL)).isEqualTo(Outcome.REFUSED);
    assertThat(caller.call(queue, OFFER)).isEqualTo(Outcome.DONE);
    assertThat(caller.call(queue, call("Size"))).isEqualTo(ONE);
    assertThat(caller.observe(queue)).isEqualTo(items(1));
  }

  @Test
  void a_refusal_needs_a_moment_at_which_the_action_is_disabled() throws Exception {
    Entry offer = new Entry(1, OFFER, Outcome.DONE, 1, 3);

    assertThat(verdict(Map.of(), offer, new Entry(2, POLL, Outcome.REFUSED, 2, 4)))
        .isEqualTo(Verdict.HOLDS);
    assertThat(verdict(Map.of(), offer, new Entry(2, POLL, Outcome.REFUSED, 4, 5)))
        .isEqualTo(Verdict.VIOLATED);
  }

  @Test
  void a_blocked_call_must_be_disabled_at_the_end() throws Exception {
    Entry take = new Entry(1, TAKE, Outcome.BLOCKED, 1, 0);
    Entry offer = new Entry(2, OFFER, Outcome.DONE, 2, 3);

    assertThat(verdict(Map.of(), take, offer)).isEqualTo(Verdict.VIOLATED);
    assertThat(verdict(Map.of(), take, offer, new Entry(2, POLL, ONE, 4, 5)))
        .isEqualTo(Verdict.HOLDS);
  }

  @Test
  void a_call_with_an_unknown_outcome_takes_effect_at_most_once() throws Exception {
    Entry offer = new Entry(1, OFFER, Outcome.UNKNOWN, 1, 0);

    assertThat(verdict(items(), offer)).isEqualTo(Verdict.HOLDS);
    assertThat(verdict(items(1), offer)).isEqualTo(Verdict.HOLDS);
    assertThat(verdict(items(1, 1), offer)).isEqualTo(Verdict.VIOLATED);
  }

  @Test
  void the_final_variables_must_fit_the_order_of_the_results() throws Exception {
    Entry first = new Entry(1, OFFER, Outcome.DONE, 1, 4);
    Entry second = new Entry(2, call("Offer", 2), Outcome.DONE, 2, 3);
    Entry poll = new Entry(1, POLL, ONE, 5, 6);

    assertThat(verdict(items(2), first, second, poll)).isEqualTo(Verdict.HOLDS);
    assertThat(verdict(items(1), first, second, poll)).isEqualTo(Verdict.VIOLATED);
  }

  private static Verdict verdict(Map<String, TlaValue> variables, Entry... entries)
      throws Exception {
    return judge(SPEC).check(new CallHistory(List.of(entries), variables)).verdict();
  }

  private static <S> CallJudge<S> judge(CallSpec<S> spec) {
    return new CallJudge<>(spec, spec.initialStates());
  }

  private static <S> Caller caller(CallSpec<S> spec) {
    return spec.caller(spec.initialStates().getFirst());
  }

  private static <S> List<ActionCall> firstCalls(CallSpec<S> spec) {
    return spec.calls(spec.initialStates().getFirst());
  }

  private static Map<String, TlaValue> items(int... items) {
    return Map.of("items", TlaValue.sequence(numbers(items)));
  }

  private static ActionCall call(String name, int... arguments) {
    return new ActionCall(name, numbers(arguments));
  }

  private static List<TlaValue> numbers(int... numbers) {
    return IntStream.of(numbers).mapToObj(TlaValue::of).toList();
  }
}
