package dev.lockstep.driver.internal.judge;

import dev.lockstep.driver.internal.code.CodeUnderTest;
import dev.lockstep.driver.internal.code.CodeUnderTest.Answer;
import dev.lockstep.driver.internal.contract.DriverException;
import dev.lockstep.mapping.internal.translation.SpecWords;
import dev.lockstep.observation.internal.Difference;
import dev.lockstep.observation.internal.SpecSample;
import dev.lockstep.observation.internal.TolerantComparison;
import dev.lockstep.observation.internal.TolerantComparison.Tolerance;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.trace.internal.ValuePattern;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the differences that come from how a typed driver shows its values, and not from the code.
 */
final class RepresentationErrors {

  /** The number of initial states from which default values are inferred. */
  private static final int MAX_STARTS = 64;

  private final TrialContext context;
  private final CodeUnderTest code;

  RepresentationErrors(TrialContext context, CodeUnderTest code) {
    this.context = context;
    this.code = code;
  }

  /** Throws if the driver could not show one of the states even for correct code. */
  void rejectUnobservable(List<ModelState> states) throws DriverException {
    for (ModelState state : states) {
      Optional<String> mistake =
          code.typed().flatMap(driver -> driver.whyUnobservable(state.unbounded.values()));
      if (mistake.isPresent()) {
        throw new DriverException(mistake.get(), "");
      }
    }
  }

  /** Throws if the variables fit a state only because of a conversion. */
  void rejectLossyMatch(ModelState fitting) throws DriverException {
    ConversionCheck.ofVariables(code, context, fitting).requireExactMatch(context.exactMatches());
  }

  /** Throws if the results fit a step only because of a conversion. */
  void rejectLossyResults(Exchange exchange, Set<ActionCall> allowed) throws DriverException {
    if (allowed.contains(exchange.call())) {
      ConversionCheck.ofResults(code, exchange.call(), exchange.rules())
          .requireExactMatch(context.exactMatches());
    }
  }

  /** Throws if the results differ from those of a step only in an order that has no meaning. */
  void rejectResultsInOtherOrder(Exchange exchange, Set<ActionCall> allowed)
      throws DriverException {
    for (ActionCall step : allowed) {
      if (exchange.rules().haveSameInputs(exchange.call(), step)) {
        ConversionCheck.ofResults(code, step, exchange.rules()).requireRealDifference();
      }
    }
  }

  /**
   * Throws if a typed driver differs from an expected state only by omitting default entries, or by
   * the types of its values. Other drivers state their values themselves, so every difference
   * counts for them, except for one in the order of a collection that has none.
   */
  void rejectOtherRepresentation(Answer answer, List<ModelState> states)
      throws DriverException, SpecException {
    for (ModelState state : states) {
      ConversionCheck.ofVariables(code, context, state).requireRealDifference();
    }
    if (code.typed().isEmpty()) {
      return;
    }
    Spec spec = context.model().unbounded();
    List<SpecState> starts =
        context.space().starts().stream().limit(MAX_STARTS).map(state -> state.unbounded).toList();
    List<SpecState> expected = states.stream().map(state -> state.unbounded).toList();
    SpecSample sample = new SpecSample(spec, starts, () -> SpecWords.strings(spec));
    rejectIfTolerated(
        answer,
        expected,
        new TolerantComparison(sample, Tolerance.ARRAYS_AS_MAPS),
        "%s is shown as %s, which omits default values of the spec's %s, or writes them"
            + " differently. Show them as the spec does, or name the value of a missing key with"
            + " @Variable(absent = ...)");
    rejectIfTolerated(
        answer,
        expected,
        new TolerantComparison(sample, Tolerance.values()),
        "%s is shown as %s, which has other types or fields than the spec's %s. Convert it in a"
            + " method with @Variable");
  }

  /**
   * Throws {@code message}, with a place and its two values, if a comparison accepts the answer.
   */
  private void rejectIfTolerated(
      Answer answer, List<SpecState> expected, TolerantComparison comparison, String message)
      throws DriverException {
    for (SpecState state : expected) {
      List<Difference> differences = context.differences(answer.state(), state);
      if (!differences.isEmpty()
          && answer.state().entrySet().stream()
              .allMatch(
                  shown ->
                      context.differences(new TreeMap<>(Map.ofEntries(shown)), state).isEmpty()
                          || comparison.matches(
                              new ValuePattern.Is(shown.getValue()), shown.getKey(), state))) {
        Difference first = differences.getFirst();
        throw new DriverException(
            message.formatted(first.place(), first.logged(), first.spec())
                + ". "
                + TolerantComparison.MAY_BE_A_FAULT,
            "");
      }
    }
  }
}
