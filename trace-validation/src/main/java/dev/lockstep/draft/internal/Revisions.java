package dev.lockstep.draft.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.common.internal.json.JsonNodes;
import dev.lockstep.trace.LoggedValue;
import dev.lockstep.trace.internal.values.ValueParts;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Proposes changes of a draft that may let the spec accept an event which it rejects. */
final class Revisions {

  /** The kinds of changes, from the one that checks the most to the one that checks the least. */
  enum Loss {
    NONE,
    VARIABLE,
    ARGUMENT,
    HIDDEN_STEP,
    STATE,
    STEP,
    EVENT
  }

  /** A change of the JSON of a draft. */
  record Revision(Loss loss, String event, String description, Consumer<ObjectNode> change) {}

  private static final int MAX_HIDDEN_STEPS = 2;

  private final LogShape log;
  private final SpecShape spec;
  private final ObjectNode draft;
  private final String event;
  private final Trial trial;
  private final List<Revision> found = new ArrayList<>();

  Revisions(LogShape log, SpecShape spec, ObjectNode draft, String event, Trial trial) {
    this.log = log;
    this.spec = spec;
    this.draft = draft;
    this.event = event;
    this.trial = trial;
  }

  /** Returns the changes. A rule with alternatives or with a join is left as it is. */
  List<Revision> all() {
    JsonNode rule = draft.path("actions").path(event);
    if (!rule.isObject() || rule.path("action").isNull() || draft.path("joins").has(event)) {
      return List.of();
    }
    boolean comparesState = draft.path("layout").has("state") && !rule.path("state").isBoolean();
    if (comparesState && (trial.stop().isEmpty() || !trial.differences().isEmpty())) {
      if (rule.has("action")) {
        add(
            Loss.NONE,
            event + " shows the state before its step",
            json -> json.put("state", "before"));
      }
      variables();
      if (rule.has("action")) {
        add(
            Loss.STATE,
            "the state of " + event + " is not compared",
            json -> json.put("state", false));
      }
    }
    for (SpecShape.Action action : spec.actions()) {
      if (action.name().equals(rule.path("action").asText())) {
        arguments(action, rule.path("args"));
      } else if (!draft.path("actions").has(action.name())) {
        otherAction(action, rule);
      }
    }
    if (Words.of(event).equals(Words.of(rule.path("action").asText()))) {
      // The name leaves no doubt that the event is this step.
      return found;
    }
    if (comparesState && rule.has("action")) {
      add(
          Loss.STEP,
          event + " is no step, and only its state is compared",
          json -> json.retain(Draft.GUESS).put("observe", true));
    }
    add(Loss.EVENT, event + " is skipped", json -> json.retain(Draft.GUESS).putNull("action"));
    return found;
  }

  private void add(Loss loss, String description, Consumer<ObjectNode> ofRule) {
    found.add(
        new Revision(
            loss,
            event,
            description,
            mapping ->
                ofRule.accept(
                    JsonNodes.withObject(JsonNodes.withObject(mapping, "actions"), event))));
  }

  private void variables() {
    for (Map.Entry<String, JsonNode> field : JsonNodes.properties(draft.path("variables"))) {
      String name = field.getKey();
      String place = field.getValue().path("place").asText(field.getValue().asText());
      String start = place.replaceFirst("\\$node.*", "");
      if (field.getValue().isNull()
          || (trial.stop().isPresent()
              && trial.differences().stream().noneMatch(one -> one.place().startsWith(start)))) {
        continue;
      }
      found.add(
          new Revision(
              Loss.VARIABLE,
              event,
              name + " is never compared with " + place,
              mapping -> JsonNodes.withObject(mapping, "variables").putNull(name)));
    }
  }

  private void arguments(SpecShape.Action action, JsonNode given) {
    List<Source> sources = Source.of(log.lines(event), "", false);
    for (SpecShape.Parameter parameter : action.parameters()) {
      String name = parameter.name();
      String subject = "the argument " + name + " of " + event;
      JsonNode old = given.get(name);
      if (old == null) {
        continue;
      }
      for (Source source : sources) {
        if (!source.path().equals(old.asText()) && isLike(source, old.asText(), parameter)) {
          Optional<String> owner =
              JsonNodes.properties(given).stream()
                  .filter(other -> other.getValue().asText().equals(source.path()))
                  .map(Map.Entry::getKey)
                  .findFirst();
          add(
              Loss.NONE,
              subject
                  + " is "
                  + source.path()
                  + owner.map(other -> ", and " + other + " is " + old.asText()).orElse(""),
              json -> {
                ObjectNode args = JsonNodes.withObject(json, "args").put(name, source.path());
                owner.ifPresent(other -> args.set(other, old));
              });
        }
      }
      trial.allowed().stream()
          .filter(call -> call.name().equals(action.name()))
          .map(
              call ->
                  parts(call.arguments().get(action.parameters().indexOf(parameter)), old.asText()))
          .filter(parts -> !parts.isEmpty())
          .distinct()
          .forEach(
              parts ->
                  add(
                      Loss.NONE,
                      subject
                          + " is compared only in "
                          + JsonNodes.properties(parts).stream().map(Map.Entry::getKey).toList(),
                      json ->
                          JsonNodes.withObject(json, "args").putObject(name).set("with", parts)));
      add(
          Loss.ARGUMENT,
          subject + " is not compared",
          json -> JsonNodes.withObject(json, "args").remove(name));
    }
  }

  /** Returns whether a field may replace another, because the two have a value in common. */
  private boolean isLike(Source source, String other, SpecShape.Parameter parameter) {
    return ArgumentMatcher.fitsType(parameter, source)
        && !source.isSometimesAbsent()
        && (!Collections.disjoint(log.sample.texts(source.path()), log.sample.texts(other))
            || (parameter.type() == SpecShape.ValueType.MEMBER
                && parameter.values().stream()
                    .map(LoggedValue::keyText)
                    .toList()
                    .containsAll(source.texts())));
  }

  /** Pairs the fields of a record of the spec with those of a logged object, by their names. */
  private ObjectNode parts(TlaValue example, String object) {
    ObjectNode parts = Sample.JSON.objectNode();
    Sample lines = log.lines(event);
    List<String> paths =
        lines.paths().stream()
            .filter(path -> path.startsWith(object + ".") && lines.share(path) == 1)
            .toList();
    if (example instanceof TlaValue.RecordOf record) {
      // Many specs begin each field of a message with m.
      boolean hasPrefix =
          record.fields().keySet().stream().allMatch(field -> field.startsWith("m"));
      record
          .fields()
          .forEach(
              (field, value) ->
                  paths.stream()
                      .filter(
                          path ->
                              !ValueParts.isCompound(value)
                                  && isSynonym(
                                      field.substring(hasPrefix ? 1 : 0), Sample.leaf(path)))
                      .filter(
                          path ->
                              lines.all(
                                  path,
                                  logged ->
                                      !logged.isTextual()
                                          || spec.valueNames().contains(logged.asText())
                                          || draft.path("values").has(logged.asText())))
                      .findFirst()
                      .ifPresent(path -> parts.put(field, path)));
    }
    return parts;
  }

  private static boolean isSynonym(String one, String other) {
    return Words.of(one).equals(Words.of(other))
        || Stream.of("sender", "receiver")
            .anyMatch(role -> Words.role(role).containsAll(List.of(one, other)));
  }

  /** Returns the actions that an earlier event, which the draft skips, may stand for. */
  List<Revision> ofSkippedEvent() {
    if (draft.path("actions").path(event).path("action").isNull()) {
      spec.actions().stream().filter(this::isAllowedAndUnused).forEach(this::replaceAction);
    }
    return found;
  }

  private boolean isAllowedAndUnused(SpecShape.Action action) {
    return trial.allowed().stream().anyMatch(call -> call.name().equals(action.name()))
        && !draft.path("actions").findValuesAsText("action").contains(action.name());
  }

  private void replaceAction(SpecShape.Action action) {
    if (log.showsSteps()
        && ActionMatcher.isReceipt(event) != ActionMatcher.isReceipt(action.name())) {
      return;
    }
    ObjectNode args = Sample.JSON.objectNode();
    ArgumentMatcher.Call call = new ArgumentMatcher(log, event).match(action, false);
    call.arguments().forEach((parameter, source) -> args.put(parameter.name(), source.path()));
    add(
        call.missing().isEmpty() ? Loss.NONE : Loss.ARGUMENT,
        event
            + " is "
            + action.name()
            + (call.missing().isEmpty()
                ? ""
                : " with any "
                    + call.missing().stream()
                        .map(SpecShape.Parameter::name)
                        .collect(Collectors.joining(" and "))),
        json ->
            json.retain(Draft.GUESS, "state")
                .put("action", action.name())
                .set("args", args.deepCopy()));
  }

  private void otherAction(SpecShape.Action action, JsonNode rule) {
    Set<String> words = Words.of(event);
    if (!words.equals(Words.of(rule.path("action").asText()))
        && ((isAllowedAndUnused(action) && !isSimilar(rule.path("action").asText()))
            || isSimilar(action.name()))) {
      replaceAction(action);
    }
    if (isAllowedAndUnused(action)) {
      found.add(
          new Revision(
              Loss.HIDDEN_STEP,
              event,
              action.name() + " may happen without an event",
              mapping ->
                  JsonNodes.withArray(
                          JsonNodes.withObject(mapping, "hidden").put("max", MAX_HIDDEN_STEPS),
                          "actions")
                      .add(action.name())));
    }
  }

  private boolean isSimilar(String action) {
    return Words.similarity(Words.of(event), Words.of(action)) >= 0.4;
  }
}
