package dev.lockstep.driver.internal.contract;

import dev.lockstep.observation.internal.Difference;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.Conjunct;
import dev.lockstep.tlc.internal.spec.TraceStep;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Place;
import dev.lockstep.value.TlaValue;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A difference between an implementation and its spec, with the run that leads to it.
 *
 * @param kind the kind of difference
 * @param run the run from the initial state to the state in which implementation and spec diverge,
 *     in terms of the spec
 * @param action the step that differs; empty if the difference is in a state and not in a step
 * @param differences the differences between the observed state and the state that the spec
 *     expects. If the spec allows several states, the one that is nearest to the observed state is
 *     used
 * @param expected the variables that the spec expects after the step, if it allows the step
 * @param observed the values that were observed after the step
 * @param falseConjunct for a step that the spec forbids, the first guard that is false
 * @param allowed the steps that the spec allows in the state in which implementation and spec
 *     diverge
 * @param message a further explanation; may be empty
 * @param details further lines, such as the end of the command's standard error
 * @param shortest true if a shorter run was sought and not found. That is, the shortest paths to
 *     the spec's states were tried, and none of them showed a difference in fewer steps than {@code
 *     run}
 * @param outcomes all states that the spec allows after the step, starting with the one that is
 *     nearest to the observed state
 * @param aliases maps a step to its alias, which is the name that the next-state relation uses for
 *     the step. For example, given {@code Reject(c) == Fail(c)}, the step {@code Fail(c)} has the
 *     alias {@code Reject(c)}
 * @param refusals the indexes in {@code run} of the steps that were attempted but that the code
 *     refused
 */
public record Finding(
    Kind kind,
    List<TraceStep> run,
    Optional<ActionCall> action,
    List<Difference> differences,
    Optional<Map<String, TlaValue>> expected,
    SortedMap<Place, LoggedValue> observed,
    Optional<Conjunct> falseConjunct,
    List<ActionCall> allowed,
    String message,
    List<String> details,
    boolean shortest,
    List<Map<String, TlaValue>> outcomes,
    Map<ActionCall, ActionCall> aliases,
    Set<Integer> refusals) {

  /** The ways in which an implementation and its spec can diverge. */
  public enum Kind {
    /** The first observation matches no initial state. */
    INITIAL_STATE("the code does not start as the spec does"),
    /** The spec allows the step, but the code does not take it. */
    REFUSED("the code refuses a step that the spec allows"),
    /** Code and spec both take the step, but reach different states. */
    OTHER_STATE("the code takes the step to another state than the spec"),
    /** The spec forbids the step, but the code takes it. */
    FORBIDDEN("the code takes a step that the spec forbids"),
    /** The code refused a step, but its observed state changed. */
    CHANGED_BY_REFUSAL("the code refuses the step, but what is observed changes"),
    /** The code says that it would take a step that the spec forbids. */
    OFFERED("the code would accept a step that the spec forbids"),
    /** The spec allows a step that the code says it would not take. */
    NOT_OFFERED("the code would not accept a step that the spec allows"),
    /** The code threw an exception, reported an error or exited. */
    CODE_FAILED("the code fails"),
    /** The code did not respond within the timeout. */
    TIMED_OUT("the code does not answer in time"),
    /** The code is not deterministic: the difference did not recur when the steps were repeated. */
    NOT_A_FUNCTION("the code does something else when the same steps are taken again"),
    /** The code is at rest although a fair internal action is enabled, as after a lost wake-up. */
    STALLED("the code stops while a fair internal action is enabled");

    private final String sentence;

    Kind(String sentence) {
      this.sentence = sentence;
    }

    /** Returns a machine-readable name of the kind, in lower case with hyphens. */
    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the kind as a sentence, in lower case and without a full stop. */
    public String sentence() {
      return sentence;
    }
  }

  /** Copies the collections. */
  public Finding {
    run = List.copyOf(run);
    differences = List.copyOf(differences);
    observed = Collections.unmodifiableSortedMap(new TreeMap<>(observed));
    allowed = List.copyOf(allowed);
    details = List.copyOf(details);
    outcomes = List.copyOf(outcomes);
    aliases = Map.copyOf(aliases);
    refusals = Set.copyOf(refusals);
  }

  /** Returns whether the difference is in the list of steps that the code would accept. */
  public boolean isAboutOffers() {
    return kind == Kind.OFFERED || kind == Kind.NOT_OFFERED;
  }

  /** Returns the calls that the code was asked to make, including the one that differs. */
  public List<ActionCall> calls() {
    return Stream.concat(
            run.stream().flatMap(step -> step.action().stream()),
            action.filter(_ -> !isAboutOffers()).stream())
        .toList();
  }

  /** Returns the number of steps to the difference, the step that differs included. */
  public int length() {
    return Math.max(0, run.size() - 1) + (action.isPresent() ? 1 : 0);
  }
}
