package dev.lockstep.driver.internal.judge;

import dev.lockstep.driver.internal.ActionRules;
import dev.lockstep.driver.internal.ShownValue;
import dev.lockstep.driver.internal.TypedSteps;
import dev.lockstep.driver.internal.code.CodeUnderTest;
import dev.lockstep.driver.internal.contract.DriverException;
import dev.lockstep.driver.internal.judge.LossyComparison.Loss;
import dev.lockstep.observation.internal.Observations;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.trace.internal.Place;
import dev.lockstep.trace.internal.values.ValueParts;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Applies {@link LossyComparison} to the latest variables and results of the code. If a verdict
 * would rest on a conversion, the driver gets an error instead.
 */
final class ConversionCheck {

  /** A variable or a result, with the spec's value for it. */
  private record Pair(Object name, ShownValue shown, TlaValue spec) {}

  private final CodeUnderTest code;
  private final List<Pair> pairs = new ArrayList<>();

  private ConversionCheck(CodeUnderTest code) {
    this.code = code;
  }

  /** Returns the check of the variables against a state of the spec. */
  static ConversionCheck ofVariables(CodeUnderTest code, TrialContext context, ModelState model) {
    Map<String, TlaValue> state = context.space().values(model);
    ConversionCheck check = new ConversionCheck(code);
    code.shown()
        .forEach(
            (place, shown) ->
                (state.containsKey(place.variable())
                        ? at(place, state)
                        : context.places().valueFor(place, shown.logged(), model.bounded()))
                    .ifPresent(spec -> check.pairs.add(new Pair(place, shown, spec))));
    return check;
  }

  /** Returns the check of the results against a step of the spec. */
  static ConversionCheck ofResults(CodeUnderTest code, ActionCall step, ActionRules rules) {
    ConversionCheck check = new ConversionCheck(code);
    List<ShownValue> results = code.typed().map(TypedSteps::results).orElse(List.of());
    for (int i = 0; i < Math.min(results.size(), rules.outputs().size()); i++) {
      TlaValue spec = step.arguments().get(rules.outputs().get(i));
      check.pairs.add(new Pair("the result of " + step.name(), results.get(i), spec));
    }
    return check;
  }

  /** Returns the value at a place, unless the state lacks it or the place has a projection. */
  static Optional<TlaValue> at(Place place, Map<String, TlaValue> state) {
    Optional<TlaValue> part = Optional.ofNullable(state.get(place.variable()));
    for (Place.Segment segment : place.path()) {
      // A projection is a number or a set, so it has no order that could be invented.
      part =
          part.flatMap(
              outer ->
                  segment instanceof Place.Key key
                      ? ValueParts.at(outer, List.of(key.text()))
                      : Optional.empty());
    }
    return part;
  }

  /** Throws if the values, which match those of the spec, do so only because of a conversion. */
  void requireExactMatch(CheckedPairs exact) throws DriverException {
    for (Pair pair : pairs) {
      if (!ValueParts.isCompound(pair.shown.value()) || exact.contains(pair.shown, pair.spec)) {
        continue;
      }
      Loss loss = LossyComparison.ofMatch(pair.shown, pair.spec);
      // The contract of an untyped driver says that a list matches the set of its elements.
      if (loss != null && (loss != Loss.REPETITION || code.typed().isPresent())) {
        throw error(pair, loss);
      }
      exact.add(pair.shown, pair.spec);
    }
  }

  /** Throws if all differences from the spec's values lie in an order that has no meaning. */
  void requireRealDifference() throws DriverException {
    List<Pair> different =
        pairs.stream().filter(pair -> !pair.shown.logged().matches(pair.spec)).toList();
    if (!different.isEmpty()
        && different.stream()
            .allMatch(pair -> LossyComparison.explainsMismatch(pair.shown, pair.spec))) {
      throw error(different.getFirst(), Loss.ORDER);
    }
  }

  private static DriverException error(Pair pair, Loss loss) {
    return new DriverException(loss.describe(pair.name, Observations.cut(pair.shown.logged())), "");
  }
}
