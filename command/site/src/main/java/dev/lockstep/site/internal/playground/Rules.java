package dev.lockstep.site.internal.playground;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.common.collect.Iterables;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.value.TlaValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Evaluates the member {@code play} of a {@code page.json}, which says which steps Play takes and
 * what the page announces. Its TLA+ expressions become one definition of a generated module. The
 * script {@code announcements.js} puts the values into the sentences.
 */
record Rules(JsonNode json) {

  static final Rules NONE = new Rules(JsonNodeFactory.instance.objectNode());

  private static final String MODULE = "PlayRules";
  private static final Pattern EXPRESSION = Pattern.compile("`([^`]*)`");

  /**
   * The steps that Play may take from a state, by their ids and in the order of preference.
   *
   * @param urgent the steps that Play takes at once
   * @param background the steps that it takes if no step is urgent, such as timeouts
   * @param requests the steps that it takes when the reader asks for a request
   * @param facts for each rule, the set of its instances that hold
   */
  record Plan(List<String> urgent, List<String> background, List<String> requests, TlaValue facts) {

    boolean has(Step step) {
      return Stream.of(urgent, background, requests).anyMatch(ids -> ids.contains(step.id()));
    }

    TlaValue value(TlaValue stages) {
      return TlaValue.sequence(
          List.of(value(urgent), value(background), value(requests), facts, stages));
    }

    private static TlaValue value(List<String> ids) {
      return TlaValue.sequence(ids.stream().map(TlaValue::of).toList());
    }
  }

  /**
   * Returns a source that also has the rules. Their module extends only the protocol's spec, so
   * that their bound variables cannot clash with the names of a model.
   *
   * @param goal the stages of the playground's goal, each of which becomes a definition too
   */
  SpecSource addedTo(SpecSource source, SpecFiles files, JsonNode goal) throws IOException {
    StringJoiner sets = new StringJoiner(",\n  ", "PlayFacts == <<\n  ", ">>\n");
    json.path("rules").forEach(rule -> sets.add(instances(rule)));
    StringBuilder definitions = new StringBuilder(sets.toString());
    for (int stage = 0; stage < goal.size(); stage++) {
      definitions.append("%s == %s\n".formatted(stageName(stage), condition(goal.get(stage))));
    }
    Path folder = Files.createTempDirectory(files.directory(), "play");
    String root = source.module() + "WithRules";
    String module = "---- MODULE %s ----\nEXTENDS %s, %s\n%s====\n";
    Files.writeString(
        folder.resolve(MODULE + ".tla"),
        module.formatted(MODULE, files.protocol().spec(), "Naturals", definitions));
    Files.writeString(
        folder.resolve(root + ".tla"), module.formatted(root, source.module(), MODULE, ""));
    List<Path> path = Stream.concat(source.directories().stream(), Stream.of(folder)).toList();
    return new SpecSource(root, path, source.configName(), source.config());
  }

  /** Returns the name of the definition that holds where a run passes a stage of the goal. */
  static String stageName(int index) {
    return "PlayStage" + index;
  }

  /** Returns the formula of a stage: its condition holds, and the page shows its headline. */
  private String condition(JsonNode stage) {
    StringJoiner shown =
        new StringJoiner(" \\/ ").setEmptyValue(stage.has("shows") ? "FALSE" : "TRUE");
    for (JsonNode rule : json.path("rules")) {
      if (!rule.has("cut")
          && rule.path("say").asText().startsWith(stage.path("shows").asText() + ":")) {
        shown.add("(%s) # {}".formatted(instances(rule)));
      }
    }
    return "(%s) # {} /\\ (%s)".formatted(instances(stage), shown);
  }

  /**
   * Returns a formula for a set of tuples: a step's arguments, a text's values, a version, and the
   * ends of a link.
   */
  private String instances(JsonNode rule) {
    List<String> values =
        EXPRESSION.matcher(rule.path("say").asText()).results().map(each -> each.group(1)).toList();
    String set =
        "IF %s THEN {<< <<%s>>, <<%s>>, <<%s>>, <<%s>> >>} ELSE {}"
            .formatted(
                rule.path("if").asText("TRUE"),
                rule.path("step").asText().replaceAll("^[\\w|]+\\(?|\\)$", ""),
                String.join(", ", values),
                rule.path("version").asText(),
                rule.path("cut").asText());
    for (var bound : List.copyOf(json.path("for").properties()).reversed()) {
      if (Pattern.compile("(?<![\\w.'])" + Pattern.quote(bound.getKey()) + "\\b")
          .matcher(set)
          .find()) {
        set = "UNION {%s : %s \\in %s}".formatted(set, bound.getKey(), bound.getValue().asText());
      }
    }
    return set.replace('\'', '"');
  }

  /**
   * Orders the steps from a state. The order depends only on the state, so that a stored graph can
   * contain the runs of Play. The script {@code scheduler.js} departs from it to be fair.
   */
  Plan plan(Spec spec, SpecState state, List<Choices.Edge> edges) throws SpecException {
    TlaValue facts =
        json.has("rules") ? spec.evaluate("PlayFacts", state) : TlaValue.sequence(List.of());
    Plan plan = new Plan(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), facts);
    Comparator<Step> receiptsLast = Comparator.comparing(step -> step.call().message().isPresent());
    for (Step step : edges.stream().map(Choices.Edge::step).sorted(receiptsLast).toList()) {
      Call call = step.call();
      String name = call.action().name();
      if (step.isIdle() || lists("manual", name) || !allows(call.action(), facts)) {
        continue;
      }
      if (lists("requests", name)) {
        plan.requests.add(step.id());
      } else if (!call.isFault() && !call.isRepair()) {
        boolean waits = json.isEmpty() ? call.message().isEmpty() : lists("background", name);
        (waits ? plan.background : plan.urgent).add(step.id());
      }
    }
    Random random = new Random(new TreeMap<>(state.values()).toString().hashCode());
    Collections.shuffle(plan.background, random);
    Collections.shuffle(plan.requests, random);
    return plan;
  }

  private boolean lists(String member, String action) {
    return Iterables.any(json.path(member), name -> name.asText().equals(action));
  }

  /** Returns whether each guard of an action has an instance with which its arguments begin. */
  private boolean allows(ActionCall action, TlaValue facts) {
    for (int index = 0; index < parts(facts).size(); index++) {
      JsonNode rule = json.path("rules").path(index);
      if (!rule.has("as")
          && names(rule, action)
          && ((TlaValue.SetOf) parts(facts).get(index))
              .elements().stream()
                  .map(instance -> parts(parts(instance).getFirst()))
                  .noneMatch(first -> Collections.indexOfSubList(action.arguments(), first) == 0)) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether a rule lets Play take the action of a step if some link is cut. */
  boolean mayTimeOut(Step step, Plan plan) {
    for (int index = 0; index < parts(plan.facts()).size(); index++) {
      JsonNode rule = json.path("rules").path(index);
      if (rule.path("as").asText().equals("timeout")
          && names(rule, step.call().action())
          && !((TlaValue.SetOf) parts(plan.facts()).get(index)).elements().isEmpty()) {
        return true;
      }
    }
    return false;
  }

  private static boolean names(JsonNode rule, ActionCall action) {
    String names = "|" + rule.path("step").asText().replace('(', '|') + "|";
    return names.contains("|" + action.name() + "|");
  }

  private static List<TlaValue> parts(TlaValue tuple) {
    return ((TlaValue.SequenceOf) tuple).elements();
  }
}
