package dev.lockstep.cli.internal.conform;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.catalog.internal.Model;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.cli.internal.error.InputException;
import dev.lockstep.cli.internal.option.StrictOption;
import dev.lockstep.cli.internal.output.CommandOutput;
import dev.lockstep.cli.internal.output.StepPrompt;
import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.common.internal.text.WarningPrinter;
import dev.lockstep.conformance.Binding;
import dev.lockstep.conformance.Cluster;
import dev.lockstep.harness.internal.LoadedModel;
import dev.lockstep.harness.internal.Replay;
import dev.lockstep.harness.internal.Replay.Stage;
import dev.lockstep.harness.internal.ReplayText;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.output.ValueJson;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Scenario;
import dev.lockstep.trace.internal.TraceException;
import dev.lockstep.value.TlaValue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Implements {@code conform --replay}, which takes the steps of a scenario in both code and spec.
 */
final class ScenarioReplay {

  private ScenarioReplay() {}

  /** Reads a scenario of {@code protocol}. */
  static Scenario read(Path file, Protocol protocol)
      throws InputException, TraceException, IOException {
    Scenario scenario = Scenario.read(file);
    Optional<String> scenarioProtocol = scenario.header().protocol();
    if (scenarioProtocol.isPresent() && !scenarioProtocol.get().equals(protocol.name())) {
      throw InputException.at(
          file.toString(),
          scenario.header().line(),
          0,
          "this is a scenario of " + scenarioProtocol.get() + ", not of " + protocol.name());
    }
    return scenario;
  }

  /** Loads the first of {@code models} that has the constants of the scenario. */
  static <M> LoadedModel<M> model(
      Scenario scenario, Path file, SpecFiles files, List<Model> models, Binding<M> binding)
      throws InputException, SpecException {
    for (Model model : models) {
      LoadedModel<M> loaded = LoadedModel.load(files, model, binding);
      if (hasConstants(loaded, scenario)) {
        return loaded;
      }
      loaded.close();
    }
    throw InputException.at(
            file.toString(),
            scenario.header().line(),
            0,
            "no model has these constants: " + scenario.header().constants())
        .hint("Models: " + String.join(", ", models.stream().map(Model::name).toList()) + ".");
  }

  private static boolean hasConstants(LoadedModel<?> loaded, Scenario scenario) {
    for (Map.Entry<String, LoggedValue> constant : scenario.header().constants().entrySet()) {
      TlaValue value = loaded.constants().values().get(constant.getKey());
      if (value == null || !constant.getValue().matches(value)) {
        return false;
      }
    }
    return true;
  }

  /** Replays a scenario, shows each step, and returns the exit code. */
  static <M> int replay(
      LoadedModel<M> loaded,
      Cluster<M> cluster,
      Scenario scenario,
      CommandOutput output,
      boolean step,
      StrictOption strictness)
      throws SpecException {
    Replay<M> replay = loaded.replay(cluster, scenario);
    ObjectNode document = output.document(Verdict.HOLDS);
    document.put("protocol", loaded.binding().protocol()).put("model", loaded.model().name());
    ArrayNode steps = document.putArray("steps");
    StepPrompt pause = new StepPrompt(output, step);
    int last = 0;
    for (Optional<Stage> stage = replay.next(); stage.isPresent(); stage = replay.next()) {
      last = stage.get().number();
      if (output.isJson()) {
        steps.add(json(stage.get()));
        continue;
      }
      ReplayText.lines(stage.get()).forEach(output::line);
      pause.awaitEnter();
    }
    Assessment assessment =
        Assessment.of(
                replay.verdict(),
                replay.verdict() == Verdict.HOLDS ? notReplayed(scenario, last) : List.of())
            .withEffects(strictness.get());
    Verdict verdict = assessment.verdict();
    if (output.isJson()) {
      output.print(assessment.addTo(document));
    } else {
      output.line("");
      output.line(
          assessment.toText(output.style())
              + switch (verdict) {
                case HOLDS -> ": code and spec take the same steps";
                case VIOLATED -> ": code and spec differ";
                case INCONCLUSIVE -> assessment.reasonTag();
              });
      WarningPrinter.print(output, "", assessment.taggedWarnings());
    }
    return verdict.exitCode();
  }

  /** Returns a warning if the replay ended early, at a step that the code does not take. */
  private static List<Diagnostic> notReplayed(Scenario scenario, int last) {
    int remaining = scenario.events().size() - last;
    return remaining <= 0
        ? List.of()
        : List.of(
            ResultCode.INCOMPLETE_REPLAY.with(
                "%s of the scenario could not be replayed, because the code does not take step %d"
                    .formatted(TextFormats.count(remaining, "later step"), last)));
  }

  private static ObjectNode json(Stage stage) {
    ObjectNode node = JsonNodeFactory.instance.objectNode().put("number", stage.number());
    if (!stage.action().isEmpty()) {
      node.put("action", stage.action());
    }
    node.put("same", stage.same());
    stage.code().ifPresent(values -> node.set("code", ValueJson.toJson(values)));
    stage.spec().ifPresent(values -> node.set("spec", ValueJson.toJson(values)));
    stage
        .falseConjunct()
        .ifPresent(conjunct -> node.set("falseConjunct", ValueJson.guard(conjunct)));
    if (!stage.message().isEmpty()) {
      node.put("message", stage.message());
    }
    return node;
  }
}
