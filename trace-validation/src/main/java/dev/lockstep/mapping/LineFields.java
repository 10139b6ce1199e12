package dev.lockstep.mapping;

import dev.lockstep.formats.internal.Json;
import dev.lockstep.trace.LoggedValue;
import dev.lockstep.trace.Origin;
import dev.lockstep.trace.Place;
import dev.lockstep.trace.TraceException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/** A line of a foreign log as the fields of an event, by a layout. */
final class LineFields implements LoggedFields {

  private final Origin origin;
  private final JsonValues values;
  private final Json.Fields line;
  private final Layout layout;
  private final Translator translator;

  LineFields(
      Origin origin, Json.Fields line, Layout layout, Translator translator, JsonValues values) {
    this.values = values;
    this.origin = origin;
    this.line = line;
    this.layout = layout;
    this.translator = translator;
  }

  Json.Fields line() {
    return line;
  }

  @Override
  public Origin origin() {
    return origin;
  }

  /** The same line, with all paths as those of the line itself. */
  LoggedFields raw() {
    return new RawFields(origin, line, Optional.ofNullable(layout.at().get("node")), values);
  }

  @Override
  public Optional<LoggedValue> node() throws TraceException {
    return logged("node");
  }

  @Override
  public Optional<LoggedValue> find(FieldPath path) throws TraceException {
    return values.logged(written(path), path);
  }

  @Override
  public Optional<Json> written(Reference reference) throws TraceException {
    return switch (reference) {
      case Reference.Node ignored -> part("node");
      case Reference.Field field -> written(field.path());
      case Reference.Constant constant -> LoggedFields.super.written(constant);
    };
  }

  private Optional<Json> written(FieldPath path) {
    FieldPath resolved = layout.resolve(path);
    Optional<Json> value = line.at(resolved.keys());
    if (value.isPresent() && !resolved.equals(path)) {
      translator.found(resolved);
    }
    return value;
  }

  /** Says whether it has a value in the field that the mapping calls {@code path}. */
  boolean has(FieldPath path) {
    return line.at(layout.resolve(path).keys())
        .filter(value -> !values.isAbsent(value))
        .isPresent();
  }

  /** Says whether it has one of the layout's parts. */
  boolean hasPart(String name) {
    FieldPath path = layout.at().get(name);
    return path != null
        && line.at(path.keys()).filter(value -> !JsonValues.isNothing(value)).isPresent();
  }

  @Override
  public Optional<List<LoggedValue>> arguments(IntPredicate needed) throws TraceException {
    Optional<Json> all = part("args");
    if (all.isEmpty() || all.get() instanceof Json.Fields) {
      return Optional.empty();
    }
    List<LoggedValue> arguments = new ArrayList<>();
    for (Json one : all.get() instanceof Json.Items items ? items.values() : List.of(all.get())) {
      arguments.add(
          needed.test(arguments.size())
              ? values.logged(one, pathOf("args"))
              : new LoggedValue.Nothing());
    }
    return Optional.of(arguments);
  }

  @Override
  public Optional<LoggedValue> argument(String parameter) throws TraceException {
    FieldPath named = layout.arguments().get(parameter);
    if (named != null) {
      Optional<LoggedValue> value = find(named, named);
      if (value.isEmpty() && !layout.preset()) {
        translator.anyValue(
            "\"" + named + "\", the argument " + parameter + ", is missing", origin);
      }
      return value;
    }
    FieldPath all = layout.at().get("args");
    return all == null ? Optional.empty() : find(all.then(List.of(parameter)), all);
  }

  private Optional<LoggedValue> find(FieldPath path, FieldPath asked) throws TraceException {
    return values.logged(at(path, asked), path);
  }

  /** Returns what is at {@code path}, and keeps in mind whether the log ever had it. */
  private Optional<Json> at(FieldPath path, FieldPath asked) {
    Optional<Json> value = line.at(path.keys()).filter(found -> !values.isAbsent(found));
    if (!layout.preset()) {
      translator.asked(asked);
      if (value.isPresent()) {
        translator.found(asked);
      }
    }
    return value;
  }

  /** Returns one of the layout's parts, unless it is absent or null. */
  private Optional<Json> part(String name) {
    FieldPath path = layout.at().get(name);
    return path == null
        ? Optional.empty()
        : at(path, path).filter(value -> !JsonValues.isNothing(value));
  }

  private String pathOf(String part) {
    return String.valueOf(layout.at().get(part));
  }

  private Optional<LoggedValue> logged(String name) throws TraceException {
    Optional<Json> value = part(name);
    return value.isEmpty()
        ? Optional.empty()
        : Optional.of(values.logged(value.get(), pathOf(name)));
  }

  Optional<String> text(String name) throws TraceException {
    Optional<Json> value = part(name);
    return value.isEmpty() ? Optional.empty() : Optional.of(values.text(value.get(), name));
  }

  Optional<Long> counter(String name) throws TraceException {
    Optional<Json> value = part(name);
    return value.isEmpty() ? Optional.empty() : Optional.of(values.counter(value.get(), name));
  }

  SortedMap<String, Long> vector() throws TraceException {
    SortedMap<String, Long> vector = new TreeMap<>();
    Optional<Json> value = part("vector");
    if (value.isEmpty()) {
      return vector;
    }
    if (!(value.get() instanceof Json.Fields counters)) {
      throw values.mustBe(value.get(), "the vector clock must be an object: a number a node");
    }
    for (Map.Entry<String, Json> counter : counters.values().entrySet()) {
      long count = values.counter(counter.getValue(), counter.getKey());
      if (count < 0) {
        throw values.mustBe(counter.getValue(), "a vector clock counts events");
      }
      vector.put(values.checked(counter.getKey(), counter.getValue()), count);
    }
    return vector;
  }

  /** Returns the names of messages: one, or an array of them. */
  List<String> texts(String name) throws TraceException {
    Optional<Json> value = part(name);
    if (value.isEmpty()) {
      return List.of();
    }
    if (!(value.get() instanceof Json.Items items)) {
      return List.of(values.text(value.get(), name));
    }
    List<String> texts = new ArrayList<>();
    for (Json item : items.values()) {
      texts.add(values.text(item, name));
    }
    return texts;
  }

  /** Says whether it shows any value of the spec; before that is known, whether it may. */
  boolean observes() {
    Map<String, Json> shown = new LinkedHashMap<>();
    layout.state().forEach((name, path) -> line.at(path.keys()).ifPresent(v -> shown.put(name, v)));
    if (hasPart("state")) {
      if (!(part("state").orElseThrow() instanceof Json.Fields fields)) {
        return true;
      }
      shown.putAll(fields.values());
    }
    shown.values().removeIf(values::isAbsent);
    Observed observed = new Observed(translator, this);
    return shown.keySet().stream()
        .anyMatch(name -> !translator.hasSpec() || !observed.leavesOut(name));
  }

  /** Adds the values that this line shows. */
  void observe(Observed observed) throws TraceException {
    Optional<Json> all = part("state");
    if (all.isPresent()) {
      if (!(all.get() instanceof Json.Fields fields)) {
        throw values.mustBe(all.get(), "the state must be an object: a value a field");
      }
      for (Map.Entry<String, Json> field : fields.values().entrySet()) {
        if (!values.isAbsent(field.getValue())) {
          String name = field.getKey();
          observe(name, pathOf("state") + "." + name, field.getValue(), observed);
        }
      }
    }
    for (Map.Entry<String, FieldPath> field : layout.state().entrySet()) {
      Optional<Json> value = at(field.getValue(), field.getValue());
      if (value.isPresent()) {
        observe(field.getKey(), field.getKey(), value.get(), observed);
      }
    }
  }

  private void observe(String name, String path, Json value, Observed observed)
      throws TraceException {
    if (observed.leavesOut(name)) {
      translator.unused(name);
      return;
    }
    Optional<RuleTree> rules = translator.rules().inner(name);
    Json wanted = rules.isPresent() ? wanted(value, rules.get(), false, name) : value;
    observed.add(Place.of(name), values.logged(wanted, path), true);
  }

  /** Drops what is not mapped to any place, which may be anything. */
  private Json wanted(Json value, RuleTree rules, boolean outerIsWanted, String name) {
    if (!rules.hasInner() || !(value instanceof Json.Fields fields)) {
      return value;
    }
    boolean isWanted = rules.rule().map(rule -> rule.target().isPresent()).orElse(outerIsWanted);
    Map<String, Json> kept = new LinkedHashMap<>();
    for (Map.Entry<String, Json> field : fields.values().entrySet()) {
      Optional<RuleTree> inner = rules.inner(field.getKey());
      String path = name + "/" + field.getKey();
      if (inner.isPresent() && !inner.get().leavesOut()) {
        kept.put(field.getKey(), wanted(field.getValue(), inner.get(), isWanted, path));
      } else if (inner.isEmpty() && isWanted) {
        kept.put(field.getKey(), field.getValue());
      } else {
        inner.flatMap(RuleTree::rule).ifPresent(rule -> translator.found(rule.field()));
        translator.unused(path);
      }
    }
    return new Json.Fields(kept, fields.position());
  }
}
