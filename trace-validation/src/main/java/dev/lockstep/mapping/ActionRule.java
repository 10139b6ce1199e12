package dev.lockstep.mapping;

import dev.lockstep.trace.Claim;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What an event of some name is in the spec, if some conditions hold.
 *
 * @param when the conditions
 * @param target what the event is
 * @param claims what it says about places, besides its values
 * @param tied the steps that may come before its own
 * @param shows which state its values are of
 */
record ActionRule(
    List<Condition> when, Target target, List<Claimed> claims, Tied tied, Shows shows) {

  /** Which state the values of an event are of. */
  enum Shows {
    AFTER,
    BEFORE,
    NEITHER
  }

  /** A claim whose place and pattern depend on the event. */
  record Claimed(Claim.Kind kind, Template.At at) {}

  /** Hidden steps whose arguments depend on the event. */
  record Tied(List<Call> calls, int max) {
    static final Tied NONE = new Tied(List.of(), 0);
  }

  /** Returns the rule that says nothing but what the event is. */
  static ActionRule of(Target target) {
    return new ActionRule(List.of(), target, List.of(), Tied.NONE, Shows.AFTER);
  }

  ActionRule {
    when = List.copyOf(when);
  }

  /** What an event is in the spec. */
  sealed interface Target {}

  /** Nothing that the spec models. */
  record NotModelled() implements Target {}

  /** Something after which the run cannot be judged. */
  record Inconclusive(String reason) implements Target {}

  /** No step; its values say how things are. */
  record Observation() implements Target {}

  /**
   * Steps of the spec.
   *
   * @param calls the actions, one after the other
   * @param optional whether it may also be no step
   */
  record Actions(List<Call> calls, boolean optional) implements Target {
    Actions {
      calls = List.copyOf(calls);
    }
  }

  /**
   * An action and where its arguments are.
   *
   * @param action its name
   * @param listed for each logged argument the parameter that it gives, or nothing for one that is
   *     no parameter
   * @param named by parameter where its value is
   */
  record Call(
      Word action,
      Optional<List<Optional<Word>>> listed,
      Optional<SortedMap<String, Argument>> named) {

    static Call of(Word action) {
      return new Call(action, Optional.empty(), Optional.empty());
    }
  }

  /** Where the value of a parameter is. */
  record Argument(Word parameter, Template value) {}
}
