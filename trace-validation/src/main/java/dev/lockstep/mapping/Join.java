package dev.lockstep.mapping;

import dev.lockstep.catalog.Nearest;
import dev.lockstep.formats.internal.Json;
import dev.lockstep.trace.LoggedValue;
import dev.lockstep.trace.TraceException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;

/** Joins the answers of one name to their requests, in one run of one log. */
final class Join {

  /** Says what an answer is in the spec, given its fields and those of one request. */
  @FunctionalInterface
  interface Translation {
    Optional<Meaning> of(LoggedFields joined) throws TraceException;
  }

  private final JoinRule rule;
  private final Translator translator;
  private final Requests requests = new Requests();
  private final Map<String, Integer> restarts = new HashMap<>();

  Join(JoinRule rule, Translator translator) {
    this.rule = rule;
    this.translator = translator;
  }

  /** Keeps the event {@code name} if it is a request or a restart. */
  void remember(String name, LoggedFields event) throws TraceException {
    Optional<JoinRule.Restart> restart = rule.restart();
    if (restart.isPresent() && name.equals(restart.get().event())) {
      key(restart.get().key().values(), event)
          .ifPresent(sender -> restarts.merge(sender, 1, Integer::sum));
    }
    Optional<String> key =
        name.equals(rule.request()) ? key(rule.key().keySet(), event) : Optional.empty();
    if (key.isEmpty()) {
      return;
    }
    List<LoggedValue> values = new ArrayList<>();
    for (Map.Entry<String, Template> field : rule.fields().entrySet()) {
      // Untranslated, like the fields of the answer with which conditions compare them.
      Filling filling =
          new Filling(translator, event, "the field request." + field.getKey(), Values.UNCHANGED);
      values.add(filling.value(field.getValue()).orElseGet(LoggedValue.Nothing::new));
    }
    String sender = restart.isEmpty() ? "" : key(restart.get().key().keySet(), event).orElse("");
    requests.add(
        key.get(),
        new Requests.Request(List.copyOf(values), sender, restarts.getOrDefault(sender, 0)));
  }

  /** Returns what {@code answer} is in the spec, whichever of its possible requests it answers. */
  Optional<Meaning> meaning(LoggedFields answer, Translation translation) throws TraceException {
    Optional<String> key = key(rule.key().values(), answer);
    List<Requests.Request> possible = key.map(requests::withKey).orElse(List.of());
    if (possible.isEmpty()) {
      return translation.of(
          joined(
              answer,
              status(key.filter(requests::isForgotten).isPresent(), false),
              () -> {
                throw answer.inconclusive(whyNoRequest(key));
              }));
    }
    Set<Optional<Meaning>> meanings = new LinkedHashSet<>();
    for (LoggedFields joined : preferred(answer, possible)) {
      meanings.add(translation.of(joined));
    }
    if (meanings.size() == 1) {
      return meanings.iterator().next();
    }
    List<Meaning> modelled = meanings.stream().flatMap(Optional::stream).toList();
    if (modelled.size() == 1
        && !modelled.getFirst().withState()
        && !modelled.getFirst().saysMore()) {
      return Optional.of(modelled.getFirst().asOptional());
    }
    throw answer.inconclusive(
        "several events "
            + described(key.orElseThrow())
            + " came before, and it matters which of them this line answers");
  }

  private List<LoggedFields> preferred(LoggedFields answer, List<Requests.Request> possible)
      throws TraceException {
    List<LoggedFields> all = new ArrayList<>();
    List<LoggedFields> preferred = new ArrayList<>();
    for (Requests.Request request : possible) {
      Json fields = fields(request);
      boolean restarted = restarts.getOrDefault(request.sender(), 0) > request.restarts();
      LoggedFields joined = joined(answer, status(true, restarted), () -> fields);
      all.add(joined);
      if (translator.applies(rule.prefer(), joined)) {
        preferred.add(joined);
      }
    }
    return preferred.isEmpty() ? all : preferred;
  }

  private Json fields(Requests.Request request) {
    SortedMap<String, LoggedValue> fields = new TreeMap<>();
    for (String name : rule.fields().keySet()) {
      fields.put(name, request.values().get(fields.size()));
    }
    fields.values().removeIf(LoggedValue.Nothing.class::isInstance);
    return JsonValues.json(new LoggedValue.Fields(fields));
  }

  private static ExtendedFields.Added status(boolean found, boolean restarted) {
    return () ->
        JsonValues.json(
            new LoggedValue.Fields(
                new TreeMap<>(
                    Map.of(
                        JoinRule.FOUND,
                        new LoggedValue.Truth(found),
                        JoinRule.RESTARTED,
                        new LoggedValue.Truth(restarted)))));
  }

  private LoggedFields joined(
      LoggedFields answer, ExtendedFields.Added status, ExtendedFields.Added request) {
    JsonValues values = new JsonValues(answer.origin().file(), translator);
    return new ExtendedFields(
        new ExtendedFields(answer, JoinRule::isStatus, status, values),
        rule::gives,
        request,
        values);
  }

  private String whyNoRequest(Optional<String> key) {
    if (key.isEmpty()) {
      return "this answer lacks one of the fields "
          + rule.key().values()
          + ", by which the mapping finds its request";
    }
    return requests.isForgotten(key.get())
        ? "this line answers "
            + described(key.get())
            + ", and there were too many requests to keep all with this key"
        : "this line answers "
            + described(key.get())
            + ", but no such event came before it in this log";
  }

  private String described(String key) {
    return rule.request() + " with " + rule.key().keySet() + " = " + Nearest.shortened(key);
  }

  private static Optional<String> key(Collection<FieldPath> paths, LoggedFields event)
      throws TraceException {
    StringJoiner key = new StringJoiner(", ", "[", "]");
    for (FieldPath path : paths) {
      Json value = event.written(new Reference.Field(path)).orElse(LoggedFields.NULL);
      if (JsonValues.isNothing(value)) {
        return Optional.empty();
      }
      key.add(CanonicalJson.text(value, event.origin().file()));
    }
    return Optional.of(key.toString());
  }
}
