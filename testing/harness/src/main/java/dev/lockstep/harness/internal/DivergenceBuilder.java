package dev.lockstep.harness.internal;

import dev.lockstep.conformance.Difference;
import dev.lockstep.conformance.Divergence;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.Conjunct;
import dev.lockstep.tlc.internal.spec.TraceStep;
import dev.lockstep.value.TlaValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds a {@link Divergence}. The kind of divergence determines which of its parts are set. */
final class DivergenceBuilder {

  private final Divergence.Kind kind;
  private final List<TraceStep> run;
  private Optional<ActionCall> action = Optional.empty();
  private Optional<Map<String, TlaValue>> expected = Optional.empty();
  private Optional<Map<String, TlaValue>> observed = Optional.empty();
  private Optional<Conjunct> falseConjunct = Optional.empty();
  private String message = "";

  DivergenceBuilder(Divergence.Kind kind, List<TraceStep> run) {
    this.kind = kind;
    this.run = run;
  }

  DivergenceBuilder action(ActionCall call) {
    this.action = Optional.of(call);
    return this;
  }

  DivergenceBuilder expected(Optional<Map<String, TlaValue>> values) {
    this.expected = values;
    return this;
  }

  DivergenceBuilder observed(Map<String, TlaValue> values) {
    this.observed = Optional.of(values);
    return this;
  }

  DivergenceBuilder falseConjunct(Optional<Conjunct> conjunct) {
    this.falseConjunct = conjunct;
    return this;
  }

  DivergenceBuilder message(String text) {
    this.message = text;
    return this;
  }

  Divergence build() {
    List<Difference> differences =
        expected.isPresent() && observed.isPresent()
            ? Difference.between(expected.get(), observed.get())
            : List.of();
    return new Divergence(
        kind, run, action, differences, expected, observed, falseConjunct, message);
  }
}
