package dev.lockstep.mapping;

import dev.lockstep.catalog.Nearest;
import dev.lockstep.formats.internal.Json;
import dev.lockstep.formats.internal.Notes;
import dev.lockstep.trace.Claim;
import dev.lockstep.trace.LoggedValue;
import dev.lockstep.trace.Origin;
import dev.lockstep.trace.Place;
import dev.lockstep.trace.Steps;
import dev.lockstep.trace.TiedSteps;
import dev.lockstep.trace.TraceException;
import dev.lockstep.trace.TraceHeader;
import dev.lockstep.trace.ValuePattern;
import dev.lockstep.trace.internal.guess.Doubt;
import dev.lockstep.trace.internal.omission.ReportsOmissions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Translates the events of one log by a mapping, and counts what has no part in it. */
final class Translator {

  private final Mapping.Parts parts;
  private final Supplier<SpecNames> spec;
  private final RuleTree rules;
  private final Values values;
  private final Tally unused = new Tally();
  private final Tally notModelled = new Tally();
  private final Set<FieldPath> asked = new HashSet<>();
  private final Set<FieldPath> found = new HashSet<>();
  private final SortedMap<FieldPath, String> lacking = new TreeMap<>();
  private final SortedSet<String> unmapped = new TreeSet<>();
  private final Map<String, Long> missingArguments = new HashMap<>();
  private long anyValues;
  private final Notes notes = new Notes();
  private final SortedMap<String, Join> joins = new TreeMap<>();
  private long missingFieldCount;
  private boolean hadStep;
  private boolean lacksNode;
  private boolean lacksArguments;

  Translator(Mapping.Parts parts, Supplier<SpecNames> spec) {
    this.parts = parts;
    this.spec = spec;
    this.rules = RuleTree.of(parts.variables);
    this.values = new Values(parts.values, new TreeMap<>(), parts.nil);
    parts.variables.forEach(rule -> asked.add(rule.field()));
  }

  RuleTree rules() {
    return rules;
  }

  Values values() {
    return values;
  }

  SpecNames spec() {
    return spec.get();
  }

  /** Says whether the spec is known; it is loaded with what the first lines say. */
  boolean hasSpec() {
    return !spec().variables().isEmpty();
  }

  Notes notes() {
    return notes;
  }

  SortedSet<String> unusedFields() {
    return unused.names();
  }

  SortedMap<String, Long> notModelled() {
    return notModelled.counts();
  }

  /** The fields that were asked for and never found. */
  SortedSet<String> missingFields() {
    SortedSet<String> missing = new TreeSet<>();
    asked.stream()
        .filter(path -> !parts.ready && !found.contains(path))
        .forEach(path -> missing.add(path.toString()));
    return Collections.unmodifiableSortedSet(missing);
  }

  void unused(String field) {
    unused.add(field);
  }

  void asked(FieldPath path) {
    asked.add(path);
  }

  void found(FieldPath path) {
    found.add(path);
  }

  boolean wasFound(FieldPath path) {
    return found.contains(path);
  }

  boolean wasAsked(FieldPath path) {
    return asked.contains(path);
  }

  /** Says whether an argument was to be {@code $node}, and the event had no node. */
  boolean lacksNode() {
    return lacksNode;
  }

  /** Says whether an action with parameters had none of the arguments that are logged together. */
  boolean lacksArguments() {
    return lacksArguments;
  }

  /** Says whether the mapping says what events are by their names. */
  boolean hasActions() {
    return !parts.actions.isEmpty();
  }

  /** Says whether an event of this name is not one of the others, which are left out. */
  boolean knows(String name) {
    return !parts.othersNotModelled || isMentioned(name);
  }

  /** Says whether the mapping or the spec has an event of this name. */
  boolean isMentioned(String name) {
    return parts.actions.containsKey(name) || spec().actions().containsKey(name);
  }

  /** Says whether the mapping or the spec says what an event of this name is. */
  boolean isAction(String name) {
    return spec().actions().containsKey(name)
        || parts.actions.getOrDefault(name, List.of()).stream()
            .anyMatch(rule -> !(rule.target() instanceof ActionRule.NotModelled));
  }

  /** Says whether the mapping makes steps of some events of this name. */
  boolean mayBeStep(String name) {
    return parts.actions.getOrDefault(name, List.of()).stream()
        .anyMatch(rule -> rule.target() instanceof ActionRule.Actions);
  }

  /** Says whether events of this name have a constant; before the first step, they are none. */
  boolean givesConstant(String name) {
    return parts.constants.values().stream().anyMatch(rule -> rule.event().equals(name));
  }

  /** Says whether a run ends at an event that the mapping does not describe. */
  boolean othersInconclusive() {
    return parts.othersInconclusive;
  }

  /** Returns the fields from which a first event of any name gives the state before it. */
  List<FieldPath> startFields() {
    return parts.start.filter(rule -> rule.events().isEmpty()).isPresent()
        ? parts.usedByStart
        : List.of();
  }

  /** Returns which field an argument was to be taken from that no event had. */
  Optional<String> whyWithoutArgument() {
    return lacking.entrySet().stream()
        .filter(argument -> !found.contains(argument.getKey()))
        .findFirst()
        .map(
            argument ->
                "no event has the field \""
                    + argument.getKey()
                    + "\", from which the mapping takes "
                    + argument.getValue());
  }

  /** Returns the fields that the mapping refers to. */
  List<FieldPath> references() {
    List<Reference> references = new ArrayList<>();
    List<FieldPath> paths = new ArrayList<>(parts.used);
    for (List<ActionRule> alternatives : parts.actions.values()) {
      for (ActionRule rule : alternatives) {
        rule.when().forEach(condition -> paths.add(condition.path()));
        rule.when().forEach(condition -> references.addAll(condition.oneOf()));
      }
    }
    parts.variables.stream()
        .flatMap(rule -> rule.target().stream())
        .flatMap(target -> target.parts().stream())
        .forEach(
            part -> {
              if (part instanceof VariableRule.FromEvent from) {
                references.add(from.reference());
              }
            });
    for (Reference reference : references) {
      if (reference instanceof Reference.Field field) {
        paths.add(field.path());
      }
    }
    for (JoinRule join : parts.joins.values()) {
      paths.removeIf(path -> join.gives(path) || JoinRule.isStatus(path));
      join.restart()
          .ifPresent(
              restart -> {
                paths.addAll(restart.key().keySet());
                paths.addAll(restart.key().values());
              });
      paths.addAll(join.key().keySet());
      paths.addAll(join.key().values());
    }
    return paths;
  }

  /** Counts an event that the spec does not model. */
  void leftOut(String name) {
    notModelled.add(name);
  }

  Optional<LoggedValue> find(Reference reference, LoggedFields fields) throws TraceException {
    return noted(reference, fields.find(reference));
  }

  Optional<Json> written(Reference reference, LoggedFields fields) throws TraceException {
    return noted(reference, fields.written(reference));
  }

  private <T> Optional<T> noted(Reference reference, Optional<T> value) {
    if (reference instanceof Reference.Field field) {
      asked(field.path());
      if (value.isPresent()) {
        found(field.path());
      }
    }
    return value;
  }

  boolean applies(List<Condition> when, LoggedFields fields) throws TraceException {
    for (Condition condition : when) {
      // A request is needed only if no other condition decides.
      if (!(fields instanceof ExtendedFields extended
          && extended.isAdded().test(condition.path()))) {
        written(new Reference.Field(condition.path()), fields);
      }
    }
    return Condition.all(when, fields);
  }

  /** Keeps in mind that an event did not have what the mapping takes {@code what} from. */
  void lacks(Reference reference, String what) {
    countMissingField();
    if (reference instanceof Reference.Field field) {
      lacking.putIfAbsent(field.path(), what);
    } else {
      lacksNode = true;
    }
  }

  /**
   * Keeps in mind that an action with parameters had none of the arguments that are logged
   * together.
   */
  void lackedArguments() {
    lacksArguments = true;
  }

  /** Counts a field that an event needed for an argument or a pattern, and did not have. */
  void countMissingField() {
    missingFieldCount++;
  }

  long missingFieldCount() {
    return missingFieldCount;
  }

  /** Returns the texts that a value or the name of an event is known to be. */
  Stream<String> knownTexts() {
    return Stream.of(
            spec().words().orElse(Set.of()),
            spec().actions().keySet(),
            parts.actions.keySet(),
            parts.values.keySet(),
            parts.variables.stream().flatMap(rule -> rule.values().keySet().stream()).toList())
        .flatMap(Collection::stream);
  }

  /**
   * Returns the first answer of this run that may belong to another request than it was joined to.
   */
  Optional<Doubt> uncertainJoin() {
    return joins.values().stream()
        .flatMap(join -> Stream.concat(join.doubt().stream(), join.suspectAnswer().stream()))
        .min(Comparator.comparingInt(doubt -> doubt.origin().line()));
  }

  /** Ends the run for the reason {@code lack}, if the mapping accepts no missing field. */
  void checkMissing(String lack, Origin origin) throws TraceException {
    if (parts.missingInconclusive) {
      throw TraceException.inconclusive(origin, lack);
    }
  }

  /** Takes note that an argument is unknown, for the reason {@code lack}. */
  void anyValue(String lack, Origin origin) throws TraceException {
    checkMissing(lack, origin);
    notes.add(lack + ", so any value is accepted", origin.line());
    anyValues++;
  }

  /** Returns how often {@link #anyValue} has added a warning. */
  long anyValues() {
    return anyValues;
  }

  /** Counts an event for which a warning says that this argument is missing. */
  void warnedAbout(String parameter, String action) {
    missingArguments.merge(ReportsOmissions.argument(parameter, action), 1L, Long::sum);
  }

  /** Returns the number of events for which a warning says that this argument is missing. */
  long missingArguments(String name) {
    return missingArguments.getOrDefault(name, 0L);
  }

  /** Takes note that nothing in the layout gives the argument for {@code parameter}. */
  void unmapped(String parameter, Origin origin) throws TraceException {
    unmapped.add(parameter);
    anyValue("no field is mapped to the argument " + parameter, origin);
  }

  /** Returns the parameters for which the layout gave no argument. */
  SortedSet<String> unmapped() {
    return unmapped;
  }

  Template pattern(String name) {
    return Objects.requireNonNull(parts.patterns.get(name), name);
  }

  /** Begins a run, whose answers do not belong to the requests of the one before. */
  void beginRun() {
    hadStep = false;
    parts.joins.forEach((answer, rule) -> joins.put(answer, new Join(rule, this)));
  }

  /** Ends a run. It is inconclusive if the request of an answer has remained uncertain. */
  void endRun() throws TraceException {
    Optional<Doubt> doubt =
        joins.values().stream()
            .flatMap(join -> join.doubt().stream())
            .min(Comparator.comparingInt(first -> first.origin().line()));
    if (doubt.isPresent()) {
      throw TraceException.inconclusive(doubt.get().origin(), doubt.get().reason());
    }
  }

  /** Returns what reads the constants that {@code header} lacks. */
  LoggedConstants constants(TraceHeader header) {
    return new LoggedConstants(parts.constants, header, this);
  }

  /** Returns what reads the first events of a run, if the mapping says how. */
  Optional<Prologue> prologue() {
    return parts.start.map(rule -> new Prologue(rule, this));
  }

  /** Returns what the event {@code name} is in the spec, or nothing if the spec has no such. */
  Optional<Meaning> meaning(String name, LoggedFields fields) throws TraceException {
    if (!hadStep && givesConstant(name)) {
      return Optional.empty();
    }
    Join answered = joins.get(name);
    Optional<Meaning> meaning =
        answered == null
            ? byRules(name, fields)
            : answered.meaning(fields, joined -> byRules(name, joined));
    for (Join join : joins.values()) {
      join.remember(name, fields);
    }
    hadStep |= meaning.isPresent();
    return meaning;
  }

  private Optional<Meaning> byRules(String name, LoggedFields fields) throws TraceException {
    Calls calls = new Calls(this, name, fields);
    List<ActionRule> alternatives = parts.actions.get(name);
    if (alternatives == null) {
      if (parts.othersInconclusive) {
        throw fields.inconclusive(
            "the mapping does not know the event " + new LoggedValue.Text(Nearest.shortened(name)));
      }
      return parts.othersNotModelled && !spec().actions().containsKey(name)
          ? Optional.empty()
          : Optional.of(Meaning.of(Steps.of(calls.asLogged(name))));
    }
    for (ActionRule rule : alternatives) {
      if (applies(rule.when(), fields)) {
        if (rule.target() instanceof ActionRule.Inconclusive end) {
          throw fields.inconclusive(end.reason());
        }
        return rule.target() instanceof ActionRule.NotModelled
            ? Optional.empty()
            : Optional.of(meaning(rule, calls, fields));
      }
    }
    if (parts.othersInconclusive) {
      throw fields.inconclusive(
          "none of the mapping's alternatives for " + Nearest.shortened(name) + " fits this line");
    }
    if (parts.othersNotModelled) {
      return Optional.empty();
    }
    throw fields.fail(
        "the mapping has alternatives for the event "
            + Nearest.shortened(name)
            + ", but none fits this line; add one without \"when\", or"
            + " \"others\":\"not-modelled\"");
  }

  private Meaning meaning(ActionRule rule, Calls calls, LoggedFields fields) throws TraceException {
    Steps steps = Steps.NONE;
    if (rule.target() instanceof ActionRule.Actions actions) {
      steps =
          new Steps(
              calls.of(actions.calls()),
              actions.optional() ? Steps.Stuttering.MAYBE : Steps.Stuttering.NEVER);
    }
    List<Claim> claims = new ArrayList<>();
    for (ActionRule.Claimed claimed : rule.claims()) {
      Place place = new Observed(this, fields).place(claimed.at().place(), List.of());
      String what = "\"" + claimed.kind().word() + "\" of " + place.variable();
      Filling filling = new Filling(this, fields, what);
      ValuePattern pattern = filling.of(claimed.at().value());
      if (claimed.kind().counts() && filling.lacking().isPresent()) {
        // A wider pattern is not a weaker claim here: it may also fit what the step takes away.
        throw fields.fail(
            "this event lacks the field \""
                + filling.lacking().get()
                + "\", without which "
                + what
                + " would count other elements; if it may be absent, tell such events apart with"
                + " \"cases\"");
      }
      filling.noteLacking();
      claims.add(new Claim(claimed.kind(), place, pattern));
    }
    TiedSteps tied = new TiedSteps(calls.of(rule.tied().calls()), rule.tied().max());
    return new Meaning(steps, rule.shows(), claims, tied);
  }
}
