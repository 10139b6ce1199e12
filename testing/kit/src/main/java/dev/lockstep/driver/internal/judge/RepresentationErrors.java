package dev.lockstep.driver.internal.judge;

import dev.lockstep.driver.DriverException;
import dev.lockstep.driver.internal.code.CodeUnderTest;
import dev.lockstep.driver.internal.code.CodeUnderTest.Answer;
import dev.lockstep.mapping.internal.translation.SpecWords;
import dev.lockstep.observation.Difference;
import dev.lockstep.observation.Observations;
import dev.lockstep.observation.internal.SpecSample;
import dev.lockstep.observation.internal.TolerantComparison;
import dev.lockstep.observation.internal.TolerantComparison.Tolerance;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecState;
import dev.lockstep.trace.LoggedValue;
import dev.lockstep.trace.Place;
import dev.lockstep.trace.ValuePattern;
import dev.lockstep.value.TlaValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

  /** Throws if a typed driver's list repeats an element where the spec's set would hide that. */
  void rejectDuplicates(Answer answer, ModelState fitting) throws DriverException {
    if (code.typed().isEmpty()) {
      return;
    }
    Map<String, TlaValue> state = context.space().values(fitting);
    for (Map.Entry<Place, LoggedValue> shown : answer.state().entrySet()) {
      if (Duplicates.areHidden(shown.getValue(), state.get(shown.getKey().variable()))) {
        throw new DriverException(
            ("%s repeats an element in %s, where the spec has a set. If the code may keep"
                    + " duplicates, show a Set of the elements")
                .formatted(shown.getKey(), Observations.cut(shown.getValue())),
            "");
      }
    }
  }

  /**
   * Throws if a typed driver differs from an expected state only by omitting default entries, or by
   * the types of its values. Other drivers state their values themselves, so every difference
   * counts for them.
   */
  void rejectOtherRepresentation(Answer answer, List<ModelState> states)
      throws DriverException, SpecException {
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
