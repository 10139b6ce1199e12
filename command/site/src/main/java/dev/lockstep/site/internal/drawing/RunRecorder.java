package dev.lockstep.site.internal.drawing;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.catalog.internal.Model;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.check.internal.CheckSubject;
import dev.lockstep.check.internal.ModelChecks;
import dev.lockstep.check.internal.PinnedComparison;
import dev.lockstep.diagram.internal.ParameterNames;
import dev.lockstep.diagram.internal.Roles;
import dev.lockstep.diagram.internal.ViewHints;
import dev.lockstep.harness.internal.Bindings;
import dev.lockstep.scenario.internal.Audience;
import dev.lockstep.scenario.internal.DetailedAudience;
import dev.lockstep.scenario.internal.Player;
import dev.lockstep.scenario.internal.Scenario;
import dev.lockstep.scenario.internal.ScenarioException;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.settings.CheckOptions;
import dev.lockstep.tlc.internal.settings.CheckRequest;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.ExtendedModules;
import dev.lockstep.tlc.internal.spec.TraceStep;
import dev.lockstep.value.TlaValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Plays a scenario or checks a model, and records the resulting {@link Run}. */
final class RunRecorder implements Audience, DetailedAudience {

  private final List<Run.Entry> entries = new ArrayList<>();
  private Map<String, TlaValue> initial = Map.of();
  private Map<String, TlaValue> current = Map.of();
  private @Nullable SpecSource source;

  private RunRecorder() {}

  /** Plays the scenario that has the given name and text. */
  static Run ofScenario(SpecFiles files, String name, String text)
      throws DrawingException, SpecException {
    if (Bindings.of(files.protocol().name()).isEmpty()) {
      throw new DrawingException(
          "the protocol has no Java code that could play the scenario "
              + name
              + "; draw the counterexample of a probe with \"model\" instead");
    }
    Scenario scenario = Scenario.parse(text);
    RunRecorder recorder = new RunRecorder();
    try {
      Player.play(files, scenario, recorder);
    } catch (ScenarioException e) {
      throw new DrawingException(
          "scenarios/%s.txt, line %d: %s".formatted(name, e.line(), e.getMessage()));
    }
    return recorder.run(files, name, scenario.about());
  }

  /** Checks a model, and returns its counterexample. */
  static Run ofModel(SpecFiles files, Model model)
      throws DrawingException, SpecException, InterruptedException {
    PinnedComparison check =
        ModelChecks.run(
                CheckSubject.of(files, model),
                CheckRequest.builder().options(CheckOptions.deterministic()).build())
            .comparison()
            .orElseThrow();
    List<TraceStep> trace = check.result().trace();
    if (!check.isExpected() || trace.isEmpty()) {
      throw new DrawingException(
          "the model "
              + model.name()
              + " has no counterexample, or not the result that models.json expects; name a probe");
    }
    RunRecorder recorder = new RunRecorder();
    recorder.begins(files.model(model), trace.getFirst().state());
    for (TraceStep step : trace.subList(1, trace.size())) {
      recorder.takes(step.action().orElse(new ActionCall("Next", List.of())), step.state());
    }
    return recorder.run(files, model.name(), model.about());
  }

  private Run run(SpecFiles files, String name, String about)
      throws DrawingException, SpecException {
    if (source == null || entries.stream().noneMatch(Run.Step.class::isInstance)) {
      throw new DrawingException("the run " + name + " has no step to draw");
    }
    String title = files.protocol().title() + ": " + name;
    try {
      var texts = ExtendedModules.of(source.module(), source.directories()).values();
      JsonNode hints = ViewHints.withAnyNames(source);
      return new Run(
          title,
          about,
          Roles.of(files.protocol().diagram(), source, initial),
          ParameterNames.in(texts),
          initial,
          entries,
          hints,
          faulty(hints, source));
    } catch (IOException e) {
      throw new DrawingException("cannot read the spec: " + e.getMessage());
    }
  }

  private static Set<String> faulty(JsonNode hints, SpecSource source) throws SpecException {
    if (!hints.has("faulty")) {
      return Set.of();
    }
    try (Spec spec = Spec.load(source)) {
      return spec.constants().get(hints.path("faulty").asText()) instanceof TlaValue.SetOf nodes
          ? nodes.elements().stream().map(Roles::word).collect(Collectors.toSet())
          : Set.of();
    }
  }

  @Override
  public void begins(SpecSource spec, Map<String, TlaValue> state) {
    source = spec;
    initial = new LinkedHashMap<>(state);
    current = initial;
  }

  @Override
  public void takes(ActionCall action, Map<String, TlaValue> state) {
    Map<String, TlaValue> after = new LinkedHashMap<>(state);
    entries.add(new Run.Step(action, current, after, List.of(), /* isForbidden= */ false));
    current = after;
  }

  @Override
  public void sends(List<TlaValue> messages) {
    Run.Step last = (Run.Step) entries.removeLast();
    entries.add(
        new Run.Step(last.action(), last.before(), last.after(), messages, last.isForbidden()));
  }

  @Override
  public void forbids() {
    Run.Step last = (Run.Step) entries.removeLast();
    entries.add(
        new Run.Step(
            last.action(), last.before(), last.after(), last.sent(), /* isForbidden= */ true));
  }

  @Override
  public void isImpossible(ActionCall action, Optional<String> falseGuard) {
    entries.add(new Run.Refusal(action, falseGuard));
  }

  @Override
  public void says(String comment) {
    entries.add(new Run.Caption(comment));
  }
}
