package dev.lockstep.harness.internal;

import dev.lockstep.conformance.Binding;
import dev.lockstep.conformance.Cluster;
import dev.lockstep.conformance.Comparison;
import dev.lockstep.conformance.Latitude;
import dev.lockstep.conformance.Transition;
import dev.lockstep.conformance.World;
import dev.lockstep.harness.internal.WorldExpansion.Mismatch;
import dev.lockstep.harness.internal.WorldExpansion.Source;
import dev.lockstep.kit.internal.LoggedCalls;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.EngineErrors;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.Conjunct;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import dev.lockstep.trace.internal.LoggedCall;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Place;
import dev.lockstep.trace.internal.Scenario;
import dev.lockstep.trace.internal.Steps;
import dev.lockstep.trace.internal.TraceEvent;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * Replays a scenario step by step on both the code and the spec, and stops at the first step in
 * which they differ. If they agree on the whole scenario, all steps that either side can take in
 * the final state are compared too. As in a {@link Comparison}, the code may omit the steps for
 * which its binding declares {@link Latitude}.
 *
 * <p>This class is not thread-safe.
 *
 * @param <M> the message type
 */
public final class Replay<M> {

  private final Spec spec;
  private final Cluster<M> cluster;
  private final WorldEncoder<M> encoding;
  private final StepMatcher<M> matcher;
  private final DivergenceExplainer<M> finder;
  private final List<TraceEvent> events;
  private final List<SpecState> initial;
  private final Set<String> actionsWithLatitude;
  private World<M> world;
  private int taken = -1;
  private boolean finished;
  private Verdict verdict = Verdict.HOLDS;

  /**
   * The result of one step on both sides.
   *
   * @param number the number of the step, counted from 1; 0 stands for the initial state, and the
   *     number after the last event for the comparison of all steps that are possible in the final
   *     state
   * @param action the step, as the scenario writes it
   * @param before the variables before the step
   * @param code the variables of the code after the step; empty if the code does not take it
   * @param spec the variables of the spec after the step; empty if the spec does not allow it
   * @param same whether both sides reach the same state, neither takes the step, or the code omits
   *     it within its latitude
   * @param falseConjunct the guard that forbids the step in the spec, if there is a single one
   * @param message further details; may be empty
   */
  public record Stage(
      int number,
      String action,
      Map<String, TlaValue> before,
      Optional<Map<String, TlaValue>> code,
      Optional<Map<String, TlaValue>> spec,
      boolean same,
      Optional<Conjunct> falseConjunct,
      String message) {}

  /** Creates a replay that has taken no step. */
  public Replay(Spec spec, Binding<M> binding, Cluster<M> cluster, Scenario scenario)
      throws SpecException {
    WorldIndex worlds = new WorldIndex(/* sampleRate= */ 0);
    worlds.addRoot();
    this.spec = spec;
    this.cluster = cluster;
    this.encoding = new WorldEncoder<>(spec, binding);
    this.matcher =
        new StepMatcher<>(
            spec,
            cluster,
            encoding,
            new WorldFingerprinter<>(cluster.nodes(), List.of()),
            worlds,
            /* symmetric= */ false,
            /* byContent= */ false);
    this.finder = new DivergenceExplainer<>(spec, cluster, encoding, worlds);
    this.events = scenario.events();
    this.initial = spec.initialStates();
    this.actionsWithLatitude =
        binding.latitude().stream().map(Latitude::action).collect(Collectors.toSet());
    this.world = cluster.initial();
  }

  /** Returns the verdict so far, which is violated as soon as a step has differed. */
  public Verdict verdict() {
    return verdict;
  }

  /**
   * Takes the next step on both sides. Returns empty if no step is left, or if an earlier step
   * differed.
   */
  public Optional<Stage> next() throws SpecException {
    if (finished) {
      return Optional.empty();
    }
    taken++;
    Stage stage =
        taken == 0
            ? start()
            : taken <= events.size() ? steps(events.get(taken - 1)) : compareFinalSteps();
    if (!stage.same()) {
      verdict = Verdict.VIOLATED;
    }
    finished |= !stage.same() || taken > events.size();
    return Optional.of(stage);
  }

  private Stage start() {
    Map<String, TlaValue> values = encoding.values(world);
    Optional<Map<String, TlaValue>> wanted = initial.stream().findFirst().map(finder::values);
    boolean same = initial.equals(List.of(encoding.state(world)));
    return new Stage(0, "", values, Optional.of(values), wanted, same, Optional.empty(), "");
  }

  /** Takes the steps of an event, and describes the one that ends the replay or else all. */
  private Stage steps(TraceEvent event) throws SpecException {
    Stage first = step(event);
    if (!event.steps().composed() || !first.same() || finished) {
      return first;
    }
    Stage rest = steps(withoutFirstStep(event));
    return !rest.same() || finished
        ? rest
        : new Stage(
            taken,
            first.action() + ", then " + rest.action(),
            first.before(),
            rest.code(),
            rest.spec(),
            true,
            Optional.empty(),
            "");
  }

  private static TraceEvent withoutFirstStep(TraceEvent event) {
    List<LoggedCall> calls = event.steps().calls();
    return event.with(new Steps(calls.subList(1, calls.size()), event.steps().stuttering()));
  }

  /** Takes the first step of an event. */
  private Stage step(TraceEvent event) throws SpecException {
    Map<String, TlaValue> before = encoding.values(world);
    String action =
        event.steps().composed() ? Scenario.call(event).toString() : event.steps().toString();
    List<Transition<M>> transitions;
    try {
      transitions = cluster.transitions(world);
    } catch (EngineErrors.Disagreement notOfTheCode) {
      throw notOfTheCode;
    } catch (RuntimeException e) {
      return failed(action, before, "the code fails: " + e);
    }
    List<Transition<M>> codeSteps = new ArrayList<>();
    for (Transition<M> transition : transitions) {
      ActionCall call = encoding.call(transition.action());
      if (isCall(event, call)) {
        action = call.toString();
        codeSteps.add(transition);
      }
    }
    List<Map<String, TlaValue>> code = new ArrayList<>();
    try {
      codeSteps.forEach(step -> code.add(encoding.values(step.target())));
    } catch (IllegalArgumentException e) {
      return failed(
          action, before, "the spec cannot express the state of the code: " + e.getMessage());
    }
    List<Map<String, TlaValue>> allowed = new ArrayList<>();
    for (SpecStep step : spec.successors(encoding.state(world))) {
      if (isCall(event, step.action())) {
        action = step.action().toString();
        allowed.add(finder.values(step.target()));
      }
    }
    return step(event, action, before, codeSteps, code, allowed);
  }

  private Stage step(
      TraceEvent event,
      String action,
      Map<String, TlaValue> before,
      List<Transition<M>> codeSteps,
      List<Map<String, TlaValue>> code,
      List<Map<String, TlaValue>> allowed)
      throws SpecException {
    int chosen =
        event.steps().composed() && codeSteps.size() > 1
            ? indexOfContinuing(codeSteps, withoutFirstStep(event))
            : indexOfLogged(code, event.state());
    Optional<Map<String, TlaValue>> inCode =
        chosen < 0 ? Optional.empty() : Optional.of(code.get(chosen));
    int wanted = inCode.map(allowed::indexOf).orElse(-1);
    boolean neither = code.isEmpty() && allowed.isEmpty();
    boolean omitted =
        code.isEmpty()
            && event.steps().calls().stream()
                .limit(1)
                .anyMatch(call -> actionsWithLatitude.contains(call.action()));
    boolean same = wanted >= 0 || neither || omitted;
    int nearest = wanted >= 0 ? wanted : indexOfLogged(allowed, event.state());
    Optional<Conjunct> reason =
        allowed.isEmpty() && chosen >= 0
            ? finder.falseConjunct(world, encoding.call(codeSteps.get(chosen).action()))
            : Optional.empty();
    if (wanted >= 0) {
      world = codeSteps.get(chosen).target();
    }
    finished = neither || omitted;
    return new Stage(
        taken,
        action,
        before,
        inCode,
        nearest < 0 ? Optional.empty() : Optional.of(allowed.get(nearest)),
        same,
        reason,
        neither
            ? "neither the code nor the spec takes this step"
            : omitted ? "the code omits this step, which its latitude allows" : "");
  }

  private Stage failed(String action, Map<String, TlaValue> before, String message) {
    return new Stage(
        taken,
        action,
        before,
        Optional.empty(),
        Optional.empty(),
        false,
        Optional.empty(),
        message);
  }

  /** Compares all steps that either side can take in the final state. */
  private Stage compareFinalSteps() throws SpecException {
    Map<String, TlaValue> before = encoding.values(world);
    Source<M> last = new Source<>(0, world, taken, null, true, Source.FIRST);
    List<Mismatch<M>> all = matcher.expandCodeAndSpec(last).mismatches();
    List<Mismatch<M>> mismatches = all.stream().filter(one -> !isWithinLatitude(one)).toList();
    if (mismatches.isEmpty()) {
      return new Stage(
          taken,
          "",
          before,
          Optional.of(before),
          Optional.of(before),
          true,
          Optional.empty(),
          "and all steps that are possible now are the same"
              + (all.isEmpty() ? "" : ", except those that the code may omit"));
    }
    return switch (mismatches.getFirst()) {
      case Mismatch.CodeOnly<M>(WorldExpansion.CodeStep<M> step) ->
          new Stage(
              taken,
              step.call().toString(),
              before,
              Optional.of(encoding.values(step.transition().target())),
              Optional.empty(),
              false,
              finder.falseConjunct(world, step.call()),
              "");
      case Mismatch.SpecOnly<M>(SpecStep step) ->
          new Stage(
              taken,
              step.action().toString(),
              before,
              Optional.empty(),
              Optional.of(finder.values(step.target())),
              false,
              Optional.empty(),
              "");
      case Mismatch.NoSuchState<M>(var action, String message) ->
          failed(
              action.toString(),
              before,
              "the spec cannot express the state of the code: " + message);
      case Mismatch.CodeFailed<M>(RuntimeException failure) ->
          failed("", before, "the code fails: " + failure);
      case Mismatch.NotAFunction<M> ignored ->
          failed("", before, "the code takes different steps when asked twice");
    };
  }

  private boolean isWithinLatitude(Mismatch<M> mismatch) {
    return mismatch instanceof Mismatch.SpecOnly<M>(SpecStep step)
        && actionsWithLatitude.contains(step.action().name());
  }

  private static boolean isCall(TraceEvent event, ActionCall call) {
    List<LoggedCall> calls = event.steps().calls();
    return !calls.isEmpty() && LoggedCalls.matches(calls.getFirst(), call);
  }

  /**
   * Returns the index of a step after which the code can take the rest of an event. A step that
   * leads to the logged values is preferred, and the result is 0 if no step fits.
   */
  private int indexOfContinuing(List<Transition<M>> steps, TraceEvent rest) {
    for (TraceEvent wanted : List.of(rest, TraceEvent.ANY.with(rest.steps()))) {
      for (int i = 0; i < steps.size(); i++) {
        if (canTake(steps.get(i).target(), wanted)) {
          return i;
        }
      }
    }
    return 0;
  }

  private boolean canTake(World<M> from, TraceEvent event) {
    try {
      return cluster.transitions(from).stream()
          .filter(step -> isCall(event, encoding.call(step.action())))
          .anyMatch(
              step ->
                  event.steps().composed()
                      ? canTake(step.target(), withoutFirstStep(event))
                      : agrees(encoding.values(step.target()), event.state()));
    } catch (RuntimeException e) {
      // The replay follows this step, and so reports the failure.
      return true;
    }
  }

  /**
   * Returns the index of the first state that agrees with the logged values, 0 if none agrees, or
   * -1 if there are no states.
   */
  private static int indexOfLogged(
      List<Map<String, TlaValue>> states, SortedMap<Place, LoggedValue> logged) {
    for (int i = 0; i < states.size(); i++) {
      if (agrees(states.get(i), logged)) {
        return i;
      }
    }
    return states.isEmpty() ? -1 : 0;
  }

  private static boolean agrees(Map<String, TlaValue> state, SortedMap<Place, LoggedValue> logged) {
    for (Map.Entry<Place, LoggedValue> seen : logged.entrySet()) {
      TlaValue value = state.get(seen.getKey().variable());
      if (seen.getKey().path().isEmpty() && (value == null || !seen.getValue().matches(value))) {
        return false;
      }
    }
    return true;
  }
}
