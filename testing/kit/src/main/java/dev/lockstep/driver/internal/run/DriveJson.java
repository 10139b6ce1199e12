package dev.lockstep.driver.internal.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.driver.Finding;
import dev.lockstep.driver.TrialReport;
import dev.lockstep.tlc.internal.output.ValueJson;
import dev.lockstep.trace.LoggedValue;
import dev.lockstep.trace.Scenario;
import java.util.Optional;

/** Converts the results of {@code drive} to JSON. */
public final class DriveJson {

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private DriveJson() {}

  /** Adds the results of a test to {@code document}, and returns it. */
  static ObjectNode document(ObjectNode document, TrialReport report) {
    document
        .put("model", report.model())
        .put("states", report.states())
        .put("allStates", report.allStates())
        .put("edges", report.edges())
        .put("allEdges", report.allEdges())
        .put("notSupportedEdges", report.notSupported())
        .put("refusedEdges", report.notTaken().refused())
        .put("behindRefusedEdges", report.notTaken().behind())
        .put("notChosenEdges", report.notTaken().notChosen())
        .put("paths", report.paths())
        .put("steps", report.steps())
        .put("seconds", report.elapsed().toMillis() / 1000.0)
        .put("stepsPerSecond", report.stepsPerSecond());
    ObjectNode actions = document.putObject("actions");
    report
        .actions()
        .forEach(
            (action, coverage) ->
                actions
                    .putObject(action)
                    .put("taken", coverage.taken())
                    .put("all", coverage.all()));
    document
        .putObject("forbidden")
        .put("tried", report.forbiddenTried())
        .put("states", report.forbiddenStates())
        .put("withoutEffect", report.withoutEffect())
        .put("notApplicable", report.notApplicable());
    document.put("beyondBounds", report.beyondTried()).put("enabledAsked", report.enabledAsked());
    document
        .putObject("otherWays")
        .put("ways", report.otherWays().ways())
        .put("steps", report.otherWays().steps())
        .put("seed", report.otherWays().seed());
    report.observed().forEach(document.putArray("observed")::add);
    report.neverObserved().forEach(document.putArray("neverObserved")::add);
    report.unsupported().forEach(document.putObject("unsupported")::put);
    report.freedom().mayRefuse().forEach(document.putObject("mayRefuse")::put);
    report.freedom().mayAccept().forEach(document.putObject("mayAccept")::put);
    document.put("cutByBudget", report.cut());
    report.exhausted().ifPresent(reason -> document.put("reason", reason));
    report.finding().ifPresent(found -> document.set("divergence", finding(found)));
    ArrayNode more = document.putArray("moreDivergences");
    report.more().forEach(found -> more.add(finding(found)));
    return document;
  }

  /** Adds the results of a replay to {@code document}, and returns it. */
  static ObjectNode replay(ObjectNode document, Scenario run, Optional<Finding> finding) {
    document.put("scenario", run.name()).put("steps", run.events().size());
    finding.ifPresent(found -> document.set("divergence", finding(found)));
    return document;
  }

  /** Returns a difference between code and spec. */
  public static ObjectNode finding(Finding found) {
    ObjectNode node =
        NODES
            .objectNode()
            .put("kind", found.kind().word())
            .put("sentence", found.kind().sentence())
            .put("length", found.length())
            .put("shortest", found.shortest());
    found.action().ifPresent(action -> ValueJson.addAction(node, action));
    found
        .action()
        .map(found.aliases()::get)
        .ifPresent(alias -> node.put("alias", alias.toString()));
    if (!found.message().isEmpty()) {
      node.put("message", found.message());
    }
    found.details().forEach(node.putArray("details")::add);
    found.falseConjunct().ifPresent(guard -> node.set("falseConjunct", ValueJson.guard(guard)));
    ArrayNode differences = node.putArray("differences");
    found
        .differences()
        .forEach(
            difference ->
                differences
                    .addObject()
                    .put("place", difference.place())
                    .put("expected", difference.spec())
                    .put("observed", difference.logged()));
    ArrayNode run = node.putArray("run");
    ValueJson.addSteps(run, found.run());
    found.refusals().forEach(index -> ((ObjectNode) run.get(index)).put("refused", true));
    found.expected().ifPresent(values -> node.set("expected", ValueJson.toJson(values)));
    ArrayNode outcomes = node.putArray("outcomes");
    found.outcomes().forEach(values -> outcomes.add(ValueJson.toJson(values)));
    ObjectNode observed = node.putObject("observed");
    found.observed().forEach((place, value) -> observed.set(place.toString(), json(value)));
    found.allowed().forEach(call -> node.withArray("allowed").add(call.toString()));
    return node;
  }

  /** Returns a value in the form that it has in a log. */
  private static JsonNode json(LoggedValue value) {
    return switch (value) {
      case LoggedValue.Text text -> NODES.textNode(text.value());
      case LoggedValue.Whole whole -> NODES.numberNode(whole.value());
      case LoggedValue.Truth truth -> NODES.booleanNode(truth.value());
      case LoggedValue.Nothing ignored -> NODES.nullNode();
      case LoggedValue.Items items -> {
        ArrayNode array = NODES.arrayNode();
        items.values().forEach(item -> array.add(json(item)));
        yield array;
      }
      case LoggedValue.Fields fields -> {
        ObjectNode object = NODES.objectNode();
        fields.values().forEach((name, field) -> object.set(name, json(field)));
        yield object;
      }
    };
  }
}
