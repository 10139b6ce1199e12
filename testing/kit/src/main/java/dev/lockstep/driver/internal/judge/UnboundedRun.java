package dev.lockstep.driver.internal.judge;

import dev.lockstep.driver.internal.ActionRules;
import dev.lockstep.driver.internal.code.CodeUnderTest.Answer;
import dev.lockstep.driver.internal.code.CodeUnderTest.Reply;
import dev.lockstep.paths.Replay;
import dev.lockstep.tlc.ActionCall;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecState;
import dev.lockstep.tlc.SpecStep;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;

/**
 * Confirms a difference between code and spec before the difference is blamed on the code. To do
 * so, this class repeats the steps of the test run in the spec, without the model's bounds. The
 * confirmation is needed if the adapter does not report all variables, because the code may then
 * have exceeded the bounds unnoticed some steps earlier. Once the bounds have been exceeded, even
 * correct code need not match any state of the bounded model.
 */
final class UnboundedRun {

  /**
   * One step of a walk.
   *
   * @param before the states of the model that the spec could be in before the step
   */
  private record Attempt(SortedSet<Integer> before, ActionCall call, Answer answer) {}

  /** The maximum number of states outside the bounds that are tracked at the same time. */
  static final int MAX_STATES = 10_000;

  private final TrialContext context;
  private final List<Attempt> attempts = new ArrayList<>();
  private boolean wasCut;

  UnboundedRun(TrialContext context) {
    this.context = context;
  }

  /** Records a step; {@code before} must not change afterwards. */
  void add(SortedSet<Integer> before, ActionCall call, Answer answer) {
    attempts.add(new Attempt(before, call, answer));
  }

  /**
   * Returns whether a run that leaves the bounds of the model explains all recorded responses.
   *
   * @param inside the states of the model that match the last response
   */
  boolean explainsAnswers(Set<Integer> inside) throws SpecException {
    List<Map<String, TlaValue>> outside = List.of();
    wasCut = false;
    for (int index = 0; index < attempts.size(); index++) {
      Attempt attempt = attempts.get(index);
      Set<Map<String, TlaValue>> next = new LinkedHashSet<>();
      for (Map<String, TlaValue> state : outside) {
        next.addAll(after(state, attempt));
      }
      if (attempt.answer().reply() == Reply.TAKEN) {
        next.addAll(fitting(context.targets(attempt.call(), attempt.before()), attempt));
      }
      for (int state : index + 1 < attempts.size() ? attempts.get(index + 1).before() : inside) {
        next.remove(context.values(state));
      }
      wasCut |= next.size() > MAX_STATES;
      outside = next.stream().limit(MAX_STATES).toList();
    }
    return !outside.isEmpty();
  }

  /** Returns whether the last search dropped states because of {@link #MAX_STATES}. */
  boolean wasCut() {
    return wasCut;
  }

  private List<Map<String, TlaValue>> after(Map<String, TlaValue> values, Attempt attempt)
      throws SpecException {
    Spec spec = context.model().unbounded();
    SpecState state = spec.state(values);
    List<SpecState> targets =
        spec.successors(state, Replay.only(attempt.call())).stream()
            .filter(step -> step.action().equals(attempt.call()))
            .map(SpecStep::target)
            .toList();
    ActionRules rules = context.rules(attempt.call());
    if (attempt.answer().reply() == Reply.TAKEN && rules.acceptsExactly()) {
      return fitting(targets, attempt);
    }
    if (attempt.answer().reply() != Reply.TAKEN
        && rules.refusesExactly()
        && spec.successors(state).stream()
            .anyMatch(step -> rules.haveSameInputs(step.action(), attempt.call()))) {
      return List.of();
    }
    if (targets.isEmpty()) {
      return fitting(List.of(state), attempt);
    }
    List<Map<String, TlaValue>> fitting = fitting(targets, attempt);
    return attempt.answer().reply() == Reply.TAKEN
        ? fitting
        : fitting.stream().filter(values::equals).toList();
  }

  private List<Map<String, TlaValue>> fitting(List<SpecState> states, Attempt attempt) {
    return states.stream()
        .filter(state -> context.differences(attempt.answer().state(), state).isEmpty())
        .map(context::values)
        .toList();
  }
}
