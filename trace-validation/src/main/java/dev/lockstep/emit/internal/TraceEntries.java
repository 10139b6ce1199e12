package dev.lockstep.emit.internal;

import dev.lockstep.observation.internal.values.DefinedPlaces;
import dev.lockstep.tlc.internal.definitions.Application;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.trace.internal.Change;
import dev.lockstep.trace.internal.Claim;
import dev.lockstep.trace.internal.LoggedCall;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Place;
import dev.lockstep.trace.internal.Steps.Stuttering;
import dev.lockstep.trace.internal.TraceEvent;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Converts events into the entries of the trace in a generated TLA+ module. An entry is a TLA+
 * record that describes one step, so an event with several steps has several entries. This class
 * also notes which features the entries use, so that the generated module needs to define only
 * those features.
 */
final class TraceEntries {

  /** The action name of an entry that matches any step. */
  static final String ANY = "";

  private static final int MIN_SHARED_VALUE_LENGTH = 24;

  private final FreshNames names;
  private final Emitter.Values form;
  private final PlainValues plain;
  private final TlaText text;
  private final DefinedPlaces defined;
  private final Map<String, String> definitionFields = new HashMap<>();
  private final List<SpecState> initialStates;
  private final List<Line> lines = new ArrayList<>();
  private final List<Emission.Entries> runs = new ArrayList<>();
  private final Set<String> actions = new LinkedHashSet<>();
  private final Map<String, String> shared = new LinkedHashMap<>();
  private final Map<String, List<TlaValue>> hints = new TreeMap<>();

  /** The observed variables, grouped by the form of the observation. */
  final SortedSet<String> withPlainValues = new TreeSet<>();

  final SortedSet<String> withObservations = new TreeSet<>();
  final SortedSet<String> withChanges = new TreeSet<>();

  /**
   * The TLA+ text of each observed definition, by the field of an entry that has its observations.
   */
  final Map<String, String> definitions = new LinkedHashMap<>();

  boolean plainArguments;
  boolean loggedArguments;
  boolean mayStutter;
  boolean maySkipSeveral;
  boolean changesBySeveralSteps;

  /** The largest number of arguments that an event gives, by action. */
  final Map<String, Integer> mostArguments = new TreeMap<>();

  TraceEntries(
      FreshNames names,
      Emitter.Values form,
      PlainValues plain,
      TlaText text,
      DefinedPlaces defined,
      List<SpecState> initialStates) {
    this.defined = defined;
    this.names = names;
    this.form = form;
    this.plain = plain;
    this.text = text;
    this.initialStates = initialStates;
  }

  /** An entry, with a comment that names the event that it comes from. */
  record Line(String entry, String comment) {}

  List<Line> lines() {
    return lines;
  }

  List<Emission.Entries> runs() {
    return runs;
  }

  /** Returns the actions that the events name, including {@link #ANY} if some event names none. */
  Set<String> actions() {
    return actions;
  }

  void add(Emitter.Run run) throws CannotEmitException {
    if (!run.header().start().isEmpty()) {
      throw unsupported("a \"start\" state in the log's header");
    }
    if (!runs.isEmpty()) {
      // A separator entry keeps the end of one run distinct from the start of the next.
      String comment = "here starts run " + (runs.size() + 1);
      lines.add(new Line("[action |-> \"none\"]", comment));
    }
    int start = lines.size();
    List<Integer> ends = new ArrayList<>();
    for (TraceEvent event : run.events()) {
      try {
        add(event, ends.size() + 1);
      } catch (CannotEmitException e) {
        throw e.atEvent(ends.size() + 1, event.line());
      }
      ends.add(lines.size());
    }
    runs.add(new Emission.Entries(start, ends));
  }

  private void add(TraceEvent event, int number) throws CannotEmitException {
    List<LoggedCall> calls = event.steps().calls();
    if (!event.claims().isEmpty()) {
      Claim claim = event.claims().getFirst();
      throw unsupported("\"" + claim.kind().word() + "\" (here of " + claim.place() + ")");
    }
    if (!event.tied().isNone()) {
      throw unsupported("hidden steps that are tied to an event");
    }
    if (event.steps().stuttering() == Stuttering.IF_IMPOSSIBLE) {
      throw unsupported("an event that is no step if its step is impossible");
    }
    if (event.steps().stuttering() == Stuttering.DISABLED) {
      throw unsupported("a refusal that needs a disabled action");
    }
    if (calls.stream().anyMatch(call -> call.alternatives().size() > 1)) {
      throw unsupported("an event that is one of several actions");
    }
    if (calls.stream().anyMatch(call -> !call.like().isEmpty())) {
      throw unsupported("an argument that is described by a pattern");
    }
    boolean none = event.steps().stuttering() == Stuttering.ALWAYS;
    int count = none ? 1 : Math.max(1, calls.size());
    boolean stays = event.steps().stuttering() != Stuttering.NEVER;
    mayStutter |= stays;
    maySkipSeveral |= stays && count > 1;
    changesBySeveralSteps |= count > 1 && !event.delta().isEmpty();
    for (int step = 0; step < count; step++) {
      Map<String, String> fields = new LinkedHashMap<>();
      if (!none) {
        step(calls.isEmpty() ? Optional.empty() : Optional.of(calls.get(step)), fields);
      }
      if (stays) {
        String how = none ? "always" : count == 1 ? "maybe" : step == 0 ? "begin" : "go on";
        fields.put("stays", TlaText.string(how));
      }
      if (count > 1 && !event.delta().isEmpty()) {
        fields.put("part", TlaText.string(step == 0 ? "first" : "further"));
      }
      if (step == count - 1) {
        observations(event, fields);
      }
      lines.add(line(event, fields, number));
    }
  }

  /**
   * Returns the exception for a feature that cannot be emitted. Ignoring the feature would let TLC
   * accept runs that the validator rejects.
   */
  static CannotEmitException unsupported(String feature) {
    return new CannotEmitException(
        "a module for TLC cannot express "
            + feature
            + "; validate it without --engine tlc and --emit");
  }

  private static Line line(TraceEvent event, Map<String, String> fields, int number) {
    String entry =
        fields.entrySet().stream()
            .map(field -> field.getKey() + " |-> " + field.getValue())
            .collect(Collectors.joining(", ", "[", "]"));
    String place = event.line() == 0 ? "" : ", line " + event.line();
    return new Line(entry, "event " + number + place);
  }

  private void step(Optional<LoggedCall> call, Map<String, String> fields)
      throws CannotEmitException {
    String action = call.map(LoggedCall::action).orElse(ANY);
    actions.add(action);
    fields.put("action", TlaText.string(action));
    if (call.isPresent() && call.get().arguments().isPresent()) {
      arguments(call.get().arguments().get(), fields);
      mostArguments.merge(action, call.get().arguments().get().size(), Math::max);
    }
  }

  private void arguments(List<LoggedValue> arguments, Map<String, String> fields)
      throws CannotEmitException {
    List<String> values = new ArrayList<>();
    for (LoggedValue argument : arguments) {
      Optional<String> value = plain(argument, List.of());
      value.ifPresent(values::add);
    }
    if (values.size() == arguments.size()) {
      plainArguments = true;
      fields.put("args", LoggedValueEncoder.tuple(values));
    } else {
      loggedArguments = true;
      fields.put("argsLike", LoggedValueEncoder.arguments(arguments));
    }
  }

  private Optional<String> plain(LoggedValue logged, List<TlaValue> similar)
      throws CannotEmitException {
    if (form != Emitter.Values.PLAIN) {
      return Optional.empty();
    }
    Optional<TlaValue> value = plain.of(logged, similar);
    return value.isPresent() ? Optional.of(text.of(value.get())) : Optional.empty();
  }

  private void observations(TraceEvent event, Map<String, String> fields)
      throws CannotEmitException {
    List<String> whole = new ArrayList<>();
    Map<String, List<String>> computed = new LinkedHashMap<>();
    SortedMap<String, List<String>> places = new TreeMap<>();
    for (Map.Entry<Place, LoggedValue> observed : event.state().entrySet()) {
      String variable = observed.getKey().variable();
      if (defined.isDefinition(variable)) {
        String field =
            definitionFields.computeIfAbsent(
                variable, added -> "definition" + (definitionFields.size() + 1));
        definitions.put(field, expression(variable));
        computed.computeIfAbsent(field, added -> new ArrayList<>()).add(observation(observed));
        continue;
      }
      Optional<String> value =
          observed.getKey().path().isEmpty()
              ? plain(observed.getValue(), hints(variable))
              : Optional.empty();
      if (value.isPresent()) {
        withPlainValues.add(variable);
        whole.add(variable + " |-> " + shared(variable, value.get()));
      } else {
        withObservations.add(variable);
        places.computeIfAbsent(variable, added -> new ArrayList<>()).add(observation(observed));
      }
    }
    computed.forEach((field, list) -> fields.put(field, LoggedValueEncoder.tuple(list)));
    if (!whole.isEmpty()) {
      fields.put("is", "[" + String.join(", ", whole) + "]");
    }
    if (!places.isEmpty()) {
      List<String> texts = new ArrayList<>();
      places.forEach((name, list) -> texts.add(name + " |-> " + LoggedValueEncoder.tuple(list)));
      fields.put("isLike", "[" + String.join(", ", texts) + "]");
    }
    if (!event.delta().isEmpty()) {
      fields.put("changes", changes(event.delta()));
    }
  }

  /** Returns the TLA+ text of a variable, or of a definition with its arguments. */
  String expression(String name) throws CannotEmitException {
    Application application = Application.parse(name);
    if (application.arguments().isEmpty()) {
      return name;
    }
    if (defined.hasInstanceParameters(application.definition())) {
      throw unsupported("a definition of an instance with parameters (here " + name + ")");
    }
    List<String> arguments = new ArrayList<>();
    for (TlaValue argument : application.arguments()) {
      arguments.add(text.of(argument));
    }
    return application.definition() + "(" + String.join(", ", arguments) + ")";
  }

  static String observation(Map.Entry<Place, LoggedValue> observed) throws CannotEmitException {
    return "[at |-> "
        + LoggedValueEncoder.encodePlacePath(observed.getKey().path())
        + ", is |-> "
        + LoggedValueEncoder.of(observed.getValue())
        + "]";
  }

  private String changes(SortedMap<String, List<Change>> delta) throws CannotEmitException {
    List<String> texts = new ArrayList<>();
    for (Map.Entry<String, List<Change>> changes : delta.entrySet()) {
      withChanges.add(changes.getKey());
      List<TlaValue> initial = hints(changes.getKey());
      Optional<TlaValue> only =
          initial.size() == 1 ? Optional.of(initial.getFirst()) : Optional.empty();
      texts.add(
          changes.getKey() + " |-> " + LoggedValueEncoder.changes(changes.getValue(), only, text));
    }
    return "[" + String.join(", ", texts) + "]";
  }

  /**
   * Returns the name of a definition for a long value, or a short value itself. TLC spends most of
   * its time parsing values, and many of them occur repeatedly.
   */
  private String shared(String variable, String value) {
    return value.length() < MIN_SHARED_VALUE_LENGTH
        ? value
        : shared.computeIfAbsent(
            value, added -> names.of("value " + added, variable + "_" + (shared.size() + 1)));
  }

  /** Returns the names of the shared values, by value, in the order of their first use. */
  Map<String, String> shared() {
    return shared;
  }

  /** Returns the distinct initial values of a variable. */
  private List<TlaValue> hints(String variable) {
    return hints.computeIfAbsent(
        variable,
        added -> initialStates.stream().map(state -> state.get(added)).distinct().toList());
  }
}
