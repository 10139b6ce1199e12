package dev.lockstep.evidence.internal;

import dev.lockstep.observation.internal.Difference;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.Conjunct;
import dev.lockstep.validation.internal.reason.Reason;
import dev.lockstep.validation.internal.reason.Stop;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A rule that decides whether a shortened log is rejected for the same reason as the whole log. The
 * caller has already ensured that both logs are rejected at the same event.
 */
@FunctionalInterface
public interface SameReason {

  /**
   * Requires the same kind of reason. A false guard must be the same guard, and a violated
   * invariant must be the same invariant. If values differ, they must differ in some of the same
   * places and in no others.
   */
  SameReason CAUSE =
      (whole, shorter) ->
          whole.reason().kind().equals(shorter.reason().kind())
              && switch (shorter.reason()) {
                case Reason.NotEnabled now ->
                    Objects.equals(place(guard(whole.reason())), place(guard(now)));
                case Reason.ValuesDiffer now ->
                    places(whole.reason()).containsAll(places(now))
                        && places(now).isEmpty() == places(whole.reason()).isEmpty();
                case Reason.InitialStateImpossible now ->
                    places(whole.reason()).containsAll(places(now))
                        && places(now).isEmpty() == places(whole.reason()).isEmpty();
                case Reason.InvariantBroken now ->
                    whole.reason() instanceof Reason.InvariantBroken before
                        && before.invariant().equals(now.invariant());
                case Reason.UnknownAction ignored -> true;
                case Reason.UnknownArgument _, Reason.WrongRefusal _ -> true;
                case Reason.OrderImpossible ignored -> true;
              };

  /**
   * Like {@link #CAUSE}, but also requires that the guard is false with the same values, or that
   * the same values differ. Shrinking therefore keeps the events that produce these values.
   */
  SameReason VALUES =
      (whole, shorter) ->
          CAUSE.same(whole, shorter)
              && guard(whole.reason())
                  .map(Conjunct::values)
                  .equals(guard(shorter.reason()).map(Conjunct::values))
              && differences(whole.reason()).containsAll(differences(shorter.reason()));

  /**
   * Returns a rule that keeps the shortened log about the same nodes, terms and messages. In
   * addition to {@link #CAUSE}, it requires the same values in the parts of the state that the
   * false guard or the invariant reads. If values differ, they must differ in the same step and in
   * the same way.
   *
   * @throws SpecException if the spec's initial states cannot be computed
   */
  static SameReason story(Spec spec) throws SpecException {
    return new SameFactsRule(spec);
  }

  /**
   * Returns whether the rejection {@code shorter} has the same reason as the rejection {@code
   * whole}.
   */
  boolean same(Stop whole, Stop shorter);

  private static Optional<Conjunct> guard(Reason reason) {
    return reason instanceof Reason.NotEnabled notEnabled
        ? notEnabled.conjuncts().stream().findFirst().map(Reason.FalseConjunct::conjunct)
        : Optional.empty();
  }

  private static Optional<List<Object>> place(Optional<Conjunct> guard) {
    return guard.map(
        conjunct ->
            List.of(conjunct.module(), conjunct.line(), conjunct.column(), conjunct.text()));
  }

  private static List<String> places(Reason reason) {
    return differences(reason).stream().map(Difference::place).toList();
  }

  private static List<Difference> differences(Reason reason) {
    return switch (reason) {
      case Reason.ValuesDiffer differ -> differ.differences();
      case Reason.InitialStateImpossible initial -> initial.differences();
      default -> List.of();
    };
  }
}
