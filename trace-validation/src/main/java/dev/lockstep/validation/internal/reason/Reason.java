package dev.lockstep.validation.internal.reason;

import dev.lockstep.observation.internal.Difference;
import dev.lockstep.tlc.internal.explanation.GuardReason;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.Conjunct;
import dev.lockstep.trace.internal.TraceEvent;
import java.util.List;
import java.util.Optional;

/** The reason why no behaviour of the spec agrees with the log. */
public sealed interface Reason {

  /** Returns a machine-readable identifier for the kind of reason, in lower case with hyphens. */
  String kind();

  /** Returns a human-readable description in one sentence. */
  String sentence();

  /**
   * The spec has no action of that name.
   *
   * @param name the name in the log
   * @param nearest the action that was probably meant; the name itself if the spec defines it, but
   *     its next-state relation does not use it
   * @param known all actions of the spec
   */
  record UnknownAction(String name, Optional<String> nearest, List<String> known)
      implements Reason {
    /** Copies the names. */
    public UnknownAction {
      known = List.copyOf(known);
    }

    @Override
    public String kind() {
      return "unknown-action";
    }

    @Override
    public String sentence() {
      return isUnused()
          ? name + " is defined, but Next does not use it"
          : "the spec has no action " + name;
    }

    /** Returns whether the spec defines the action, but its next-state relation does not use it. */
    public boolean isUnused() {
      return nearest.equals(Optional.of(name));
    }
  }

  /**
   * The action exists, but it cannot have these arguments in any state.
   *
   * @param call the action as logged
   * @param problem a description of the problem with its arguments
   */
  record UnknownArgument(String call, String problem) implements Reason {
    @Override
    public String kind() {
      return "unknown-argument";
    }

    @Override
    public String sentence() {
      return call + ": " + problem;
    }
  }

  /**
   * The code has refused a call that the spec allows.
   *
   * @param call the action as logged
   */
  record WrongRefusal(String call) implements Reason {
    @Override
    public String kind() {
      return "wrong-refusal";
    }

    @Override
    public String sentence() {
      return call + " was refused, although it is enabled";
    }
  }

  /**
   * No instance of the action is enabled.
   *
   * @param call the action as logged
   * @param conjuncts the false guards, the most frequent first
   * @param note an additional remark; may be empty
   */
  record NotEnabled(String call, List<FalseConjunct> conjuncts, String note) implements Reason {
    /** Copies the conjuncts. */
    public NotEnabled {
      conjuncts = List.copyOf(conjuncts);
    }

    @Override
    public String kind() {
      return "not-enabled";
    }

    @Override
    public String sentence() {
      return wording().map(GuardReason::sentence).orElseGet(() -> call + " is not enabled");
    }

    /** Returns the message that the spec defines for the first false guard, if any. */
    Optional<GuardReason> wording() {
      return conjuncts.stream().findFirst().flatMap(guard -> GuardReason.of(guard.conjunct()));
    }
  }

  /**
   * The action is enabled, but none of its steps leads to the logged values.
   *
   * @param call the action as logged
   * @param nearest the step with the fewest differences
   * @param differences the differences between that step and the log
   * @param steps the number of steps that were compared
   */
  record ValuesDiffer(
      String call, Optional<ActionCall> nearest, List<Difference> differences, long steps)
      implements Reason {
    /** Copies the differences. */
    public ValuesDiffer {
      differences = List.copyOf(differences);
    }

    @Override
    public String kind() {
      return "values-differ";
    }

    @Override
    public String sentence() {
      if (nearest.isEmpty() && steps == 1) {
        return "the state has other values than logged";
      }
      return (steps == 1 ? "the only step" : "each of the " + steps + " steps")
          + " that the spec allows as "
          + call
          + " leads to other values than logged";
    }
  }

  /**
   * No initial state has the values that the header gives.
   *
   * @param differences the differences between the header and the closest initial state
   */
  record InitialStateImpossible(List<Difference> differences) implements Reason {
    /** Copies the differences. */
    public InitialStateImpossible {
      differences = List.copyOf(differences);
    }

    @Override
    public String kind() {
      return "initial-state-impossible";
    }

    @Override
    public String sentence() {
      return differences.isEmpty()
          ? "the spec has no initial state"
          : "no initial state of the spec has the values that the header gives";
    }
  }

  /** Returns whether the spec explains a rejection in words, which replace its guard and state. */
  static boolean isWorded(Reason reason) {
    return reason instanceof NotEnabled step
        && !step.conjuncts().isEmpty()
        && GuardReason.of(step.conjuncts().getFirst().conjunct()).isPresent();
  }

  /**
   * Every behaviour that agrees with the log violates an invariant or a safety property.
   *
   * @param call the action as logged, or empty if the initial state is at fault
   * @param isProperty whether a safety property is violated, and not an invariant
   * @param invariant the name of the invariant or property in the configuration
   * @param falsePart its false conjunct, if the last state alone shows one
   */
  record InvariantBroken(
      Optional<String> call, boolean isProperty, String invariant, Optional<Conjunct> falsePart)
      implements Reason {

    @Override
    public String kind() {
      return "invariant-broken";
    }

    @Override
    public String sentence() {
      String violation =
          call.map(
                  step ->
                      (isProperty
                              ? "after the step %s the property %s is broken"
                              : "after %s the invariant %s is broken")
                          .formatted(step, invariant))
              .orElse("the initial state breaks " + invariant);
      return violation + ", in every behaviour that agrees with the whole log";
    }
  }

  /**
   * The logs of several nodes agree with the spec up to some point, but no order of the following
   * events does.
   *
   * @param blocked the events that the logs allow next, each with the reason why the spec rejects
   *     it
   */
  record OrderImpossible(List<Blocked> blocked) implements Reason {
    /** Copies the events. */
    public OrderImpossible {
      blocked = List.copyOf(blocked);
    }

    @Override
    public String kind() {
      return "order-impossible";
    }

    @Override
    public String sentence() {
      return "each of the " + blocked.size() + " events that could come next is impossible";
    }
  }

  /**
   * An event that the order of the logs allows next, but that the spec rejects.
   *
   * @param event the event
   * @param reason why the spec rejects it
   */
  record Blocked(TraceEvent event, Reason reason) {}

  /**
   * A guard that is false. A <em>candidate</em> is a pair of a state and an instance of the action.
   *
   * @param conjunct the guard, with its values in one of the candidates
   * @param falseIn the number of candidates in which this is the first false guard
   * @param candidates the total number of candidates
   * @param instance the action instance of the candidate whose values are shown
   */
  record FalseConjunct(Conjunct conjunct, long falseIn, long candidates, ActionCall instance) {}
}
