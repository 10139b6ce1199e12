package dev.lockstep.validation.internal.representation;

import static dev.lockstep.observation.internal.TolerantComparison.Tolerance.ARRAYS_AS_MAPS;
import static dev.lockstep.observation.internal.TolerantComparison.Tolerance.NOTATIONS;
import static dev.lockstep.observation.internal.TolerantComparison.Tolerance.OTHER_TYPES;

import dev.lockstep.formats.internal.LogErrors;
import dev.lockstep.mapping.internal.translation.SpecWords;
import dev.lockstep.observation.internal.Difference;
import dev.lockstep.observation.internal.EventFilter;
import dev.lockstep.observation.internal.LooseComparison;
import dev.lockstep.observation.internal.Observations;
import dev.lockstep.observation.internal.OtherEncodings;
import dev.lockstep.observation.internal.Patterns;
import dev.lockstep.observation.internal.ShownValues;
import dev.lockstep.observation.internal.SpecSample;
import dev.lockstep.observation.internal.SpecWithLatitude;
import dev.lockstep.observation.internal.TolerantComparison;
import dev.lockstep.observation.internal.shape.SpecShapes;
import dev.lockstep.observation.internal.values.DeltaEvaluator;
import dev.lockstep.search.internal.Mentions;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.TimeLimit;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.ActionFilter;
import dev.lockstep.tlc.internal.spec.Sketch;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import dev.lockstep.trace.internal.Change;
import dev.lockstep.trace.internal.Claim;
import dev.lockstep.trace.internal.LoggedCall;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Place;
import dev.lockstep.trace.internal.Steps;
import dev.lockstep.trace.internal.TraceEvent;
import dev.lockstep.trace.internal.TraceException;
import dev.lockstep.trace.internal.ValuePattern;
import dev.lockstep.trace.internal.values.ValueParts;
import dev.lockstep.validation.internal.InstanceSampler;
import dev.lockstep.value.TlaValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tests whether the spec rejects an event only because of how its values are written. It takes the
 * event's steps again with a {@link LooseComparison}. If that succeeds, the log is bad input. If it
 * fails, the event is wrong however it is read, and the violation stands. An instance serves one
 * run, and is not thread-safe.
 */
public final class RepresentationCheck {

  private static final int MAX_READINGS = 256;

  /** The number of recent events that show which fields the system logs. */
  private static final int MAX_RECENT_EVENTS = 1000;

  /**
   * A difference between a logged value and the spec's that may be one of representation.
   *
   * @param isCertain whether the log shows the same value in another notation
   */
  record Mismatch(String text, boolean isCertain) {

    static Mismatch guess(String text) {
      return new Mismatch(text, false);
    }

    /** Returns the first guess, because it limits the conclusion, or else the first mismatch. */
    static Optional<Mismatch> weakest(Stream<Mismatch> all) {
      return all.min(Comparator.comparing(Mismatch::isCertain));
    }

    String sentences() {
      return text
          + ". "
          + (isCertain
              ? "Only the representation differs, so there is no verdict"
              : TolerantComparison.MAY_BE_A_FAULT);
    }
  }

  /** A state within an event, with a difference of representation on the way to it. */
  record Reached(SpecState state, Optional<Mismatch> difference) {}

  public final MissedRemovals removals;
  public final SparseStart start;
  private final SpecSample sample;
  private final Spec spec;
  private final Observations observations;
  private final TolerantComparison defaults;
  private final TolerantComparison otherTypes;

  /** For the results of changes, in which a map with the keys 1..n has become a sequence. */
  private final TolerantComparison ofResults;

  private final List<SpecState> initialStates;
  private @Nullable DeltaEvaluator deltas;
  private final Set<LoggedCall> tooWide = new HashSet<>();
  private final Map<LoggedCall, List<LoggedCall>> wideReadings = new HashMap<>();

  /** For each call of the event that resembles an instance, whether it matches one exactly. */
  private final Map<LoggedCall, Boolean> recognised = new HashMap<>();

  private final Deque<TraceEvent> recent = new ArrayDeque<>();
  private TraceEvent examined = TraceEvent.ANY;
  private @Nullable TraceException firstDifference;
  private Optional<String> doubt = Optional.empty();

  public RepresentationCheck(Spec spec, Observations observations, List<SpecState> initialStates) {
    this.spec = spec;
    this.sample = new SpecSample(spec, initialStates, () -> SpecWords.strings(spec));
    this.defaults = new TolerantComparison(sample, NOTATIONS);
    this.otherTypes = new TolerantComparison(sample, NOTATIONS, OTHER_TYPES);
    this.ofResults = new TolerantComparison(sample, NOTATIONS, OTHER_TYPES, ARRAYS_AS_MAPS);
    this.initialStates = initialStates;
    this.removals = new MissedRemovals(sample, otherTypes, this::deltas);
    this.start = new SparseStart(spec, sample);
    this.observations = observations;
  }

  /** Notes if only a difference of representation prevents {@code event} in one of the states. */
  public void examine(TraceEvent event, Collection<SpecState> states) {
    if (firstDifference != null) {
      return;
    }
    turnTo(event);
    recent.add(event);
    recent.forEach(shown -> sample.addLogged(Mentions.in(shown)));
    recent.clear();
    Optional<Mismatch> found =
        states.stream()
            .flatMap(before -> follow(event, before).stream())
            .flatMap(after -> after.difference().stream())
            .findFirst();
    if (found.isPresent()) {
      firstDifference =
          LogErrors.at(
              event.origin().file(),
              event.line(),
              otherEncoding(event)
                  + found.get().sentences()
                  + " (docs/reference/log-formats.md#types)");
    } else if (!recognised.keySet().containsAll(wideReadings.keySet())) {
      noteUntriedReadings(event);
    }
  }

  /** Returns a remark on a text that the event has in another encoding, or an empty string. */
  private String otherEncoding(TraceEvent event) {
    return Mentions.in(event).stream()
        .sorted()
        .flatMap(text -> OtherEncodings.describe(text, sample.strings()).stream())
        .findFirst()
        .map(cause -> cause + ". As it is, ")
        .orElse("");
  }

  /** Examines an event that agrees with a step from {@code state}. */
  public void examineTaken(TraceEvent event, SpecState state) {
    sample.addRecent(state);
    if (recent.size() == MAX_RECENT_EVENTS) {
      recent.removeFirst();
    }
    recent.addLast(event);
    removals.examine(event, state);
    start.examine(event, state, this);
  }

  /** Notes if another reading of an earlier range explains the events that follow it. */
  public void examine(RecentRanges ranges) {
    if (firstDifference == null && doubt.isEmpty()) {
      doubt = ranges.doubt(this);
    }
  }

  /** Returns the states to which an event leads in any reading. */
  List<Reached> follow(TraceEvent event, SpecState before) {
    List<Reached> reached = new ArrayList<>();
    for (Reached after : targets(event, before)) {
      List<Mismatch> differences = new ArrayList<>(after.difference().stream().toList());
      if (agrees(event, before, after.state(), differences)) {
        reached.add(new Reached(after.state(), Mismatch.weakest(differences.stream())));
      }
    }
    return reached;
  }

  private void turnTo(TraceEvent event) {
    examined = event;
    tooWide.clear();
    wideReadings.clear();
    recognised.clear();
  }

  /** Notes that {@code event} was not compared with all states or all instances of its action. */
  public void noteUntriedReadings(TraceEvent event) {
    if (doubt.isEmpty() && LooseComparison.hasPrintedValue(event, sample.strings())) {
      doubt =
          Optional.of(
              "the spec rejects the run, but line %d has a null or a text that may stand for another value, and not all readings could be tried; convert it with \"types\", \"values\", \"nil\" or \"timeOrigin\" in a mapping"
                  .formatted(event.line()));
    }
  }

  /** Throws if a difference was found, and otherwise returns why one cannot be ruled out. */
  public Optional<String> conclude() throws TraceException {
    if (firstDifference != null) {
      throw firstDifference;
    }
    return doubt.or(removals::doubt);
  }

  /** Returns the states to which the actions of an event lead, whatever values it logs. */
  Collection<Reached> targets(TraceEvent event, SpecState before) {
    TimeLimit.check();
    if (!event.equals(examined)) {
      turnTo(event);
    }
    Set<Reached> starts = new LinkedHashSet<>(List.of(new Reached(before, Optional.empty())));
    List<Reached> last = List.copyOf(starts);
    for (int step = 0; step < event.tied().max() && !last.isEmpty(); step++) {
      List<Reached> from = last;
      last =
          event.tied().calls().stream()
              .flatMap(call -> take(call, from).stream())
              .filter(starts::add)
              .toList();
    }
    if (event.steps().isNoStep()) {
      return starts;
    }
    Set<Reached> targets = new LinkedHashSet<>();
    if (event.steps().calls().isEmpty()) {
      for (Reached source : starts) {
        steps(source.state(), ActionFilter.ALL, null)
            .forEach(step -> targets.add(new Reached(step.target(), source.difference())));
      }
    } else {
      Collection<Reached> reached = starts;
      for (LoggedCall call : event.steps().calls()) {
        reached = take(call, reached);
      }
      targets.addAll(reached);
    }
    if (event.steps().stuttering() == Steps.Stuttering.MAYBE
        || (event.steps().isOptional() && targets.isEmpty())) {
      targets.addAll(starts);
    }
    return targets;
  }

  private Set<Reached> take(LoggedCall call, Collection<Reached> sources) {
    Set<Reached> targets = new LinkedHashSet<>();
    if (call.alternatives().size() > 1) {
      call.alternatives().forEach(one -> targets.addAll(take(one, sources)));
      return targets;
    }
    for (Reached source : sources) {
      take(call, call, source, targets);
      // An exact match shows that the arguments are written as in the spec, even if it is disabled.
      if (call.arguments().isPresent() && !recognised.getOrDefault(call, false)) {
        take(call, LoggedCall.of(call.action()), source, targets);
        if (!tooWide.isEmpty()) {
          wideReadings
              .computeIfAbsent(call, key -> readings(call, source.state()))
              .forEach(reading -> take(call, reading, source, targets));
        }
      }
    }
    return targets;
  }

  private void take(LoggedCall call, LoggedCall reading, Reached source, Set<Reached> targets) {
    LooseFilter filter = new LooseFilter(call, new EventFilter(reading), recognised, otherTypes);
    for (SpecStep step : steps(source.state(), filter, reading.equals(call) ? null : reading)) {
      Optional<Mismatch> difference =
          step.calls().stream()
              .filter(taken -> taken.name().equals(call.action()))
              .findFirst()
              .filter(taken -> !new EventFilter(call).wants(taken.name(), taken.arguments()))
              .map(taken -> describe(call, taken));
      targets.add(
          new Reached(
              step.target(),
              Mismatch.weakest(Stream.concat(source.difference().stream(), difference.stream()))));
    }
  }

  /** Returns other readings of the arguments, for parameters whose sets cannot be enumerated. */
  private List<LoggedCall> readings(LoggedCall call, SpecState state) {
    List<LoggedValue> logged = call.arguments().orElse(List.of());
    Set<List<LoggedValue>> all = new LinkedHashSet<>(List.of(logged));
    for (int index = 0; index < logged.size(); index++) {
      LoggedValue parsed = LooseComparison.reading(logged.get(index));
      LoggedValue quoted = quotings(logged.get(index)).getLast();
      for (List<LoggedValue> reading : all.stream().limit(MAX_READINGS).toList()) {
        all.add(with(reading, index, parsed));
        all.add(with(reading, index, quoted));
        if (parsed instanceof LoggedValue.Items items && items.values().size() == 1) {
          all.add(with(reading, index, items.values().getFirst()));
        } else if (!(parsed instanceof LoggedValue.Items
            || parsed instanceof LoggedValue.Nothing)) {
          all.add(with(reading, index, new LoggedValue.Items(List.of(parsed))));
        }
      }
    }
    all.addAll(quotings(logged));
    List<LoggedValue> likely = logged.stream().map(LooseComparison::reading).toList();
    for (int index = 0; index < logged.size(); index++) {
      all.add(with(logged, index, new LoggedValue.Nothing()));
      all.add(with(likely, index, new LoggedValue.Nothing()));
      if (logged.get(index) instanceof LoggedValue.Fields fields) {
        Set<String> names = SpecShapes.of(spec).argument(call.action(), index).fields().keySet();
        for (LoggedValue renamed : renamings(fields.values(), names)) {
          all.add(with(logged, index, renamed));
        }
      }
    }
    try {
      LooseFilter loose =
          new LooseFilter(
              call, new EventFilter(LoggedCall.of(call.action())), recognised, otherTypes);
      new InstanceSampler(spec)
          .near(state, new LoggedCall(call.action(), Optional.of(likely), call.like())).stream()
              .filter(near -> loose.wants(near.name(), near.arguments()))
              .forEach(near -> all.add(near.arguments().stream().map(LoggedValue::of).toList()));
    } catch (SpecException e) {
      // The other readings do not need the sample.
    }
    return all.stream()
        .flatMap(
            reading ->
                Stream.of(
                    LoggedCall.of(call.action(), reading),
                    new LoggedCall(call.action(), Optional.of(reading), call.like())))
        .distinct()
        .toList();
  }

  /** Returns readings of a record in which one unknown field has one of the spec's names. */
  private static List<LoggedValue> renamings(Map<String, LoggedValue> fields, Set<String> names) {
    List<LoggedValue> all = new ArrayList<>();
    for (String unknown : fields.keySet()) {
      for (String name : new TreeSet<>(names)) {
        if (!names.contains(unknown) && !fields.containsKey(name) && all.size() < MAX_READINGS) {
          var copy = new TreeMap<>(fields);
          copy.put(name, copy.remove(unknown));
          all.add(new LoggedValue.Fields(copy));
        }
      }
    }
    return all;
  }

  /**
   * Returns readings of a value in which numbers and booleans are strings. In the last, all are.
   */
  private static List<LoggedValue> quotings(LoggedValue logged) {
    List<LoggedValue> all = new ArrayList<>();
    if (logged instanceof LoggedValue.Fields fields) {
      for (List<LoggedValue> parts : quotings(List.copyOf(fields.values().values()))) {
        var next = parts.iterator();
        var copy = new TreeMap<>(fields.values());
        copy.replaceAll((name, value) -> next.next());
        all.add(new LoggedValue.Fields(copy));
      }
    } else if (logged instanceof LoggedValue.Items items) {
      quotings(items.values()).forEach(parts -> all.add(new LoggedValue.Items(parts)));
    } else {
      all.add(logged);
      if (logged instanceof LoggedValue.Whole || logged instanceof LoggedValue.Truth) {
        all.add(new LoggedValue.Text(logged.toString()));
      }
    }
    return all;
  }

  /** Combines the readings of parts. The elements of a long sequence are only read alike. */
  private static List<List<LoggedValue>> quotings(List<LoggedValue> parts) {
    List<List<LoggedValue>> choices = parts.stream().map(part -> quotings(part)).toList();
    SequencedSet<List<LoggedValue>> all = new LinkedHashSet<>(List.of(parts));
    for (int index = 0; index < parts.size() && all.size() < MAX_READINGS; index++) {
      for (List<LoggedValue> reading : List.copyOf(all)) {
        for (LoggedValue choice : choices.get(index)) {
          if (all.size() < MAX_READINGS) {
            all.add(with(reading, index, choice));
          }
        }
      }
    }
    IntStream.range(0, choices.stream().mapToInt(List::size).max().orElse(0))
        .mapToObj(n -> choices.stream().map(one -> one.get(Math.min(n, one.size() - 1))).toList())
        .forEach(all::addLast);
    return List.copyOf(all);
  }

  private static List<LoggedValue> with(List<LoggedValue> values, int index, LoggedValue value) {
    List<LoggedValue> copy = new ArrayList<>(values);
    copy.set(index, value);
    return copy;
  }

  /** Returns the steps of a filter, or none if its {@code reading} cannot be enumerated. */
  private List<SpecStep> steps(SpecState state, ActionFilter filter, @Nullable LoggedCall reading) {
    List<SpecStep> steps = new ArrayList<>();
    try {
      if (reading == null
          || !(tooWide.contains(reading)
              || new InstanceSampler(spec).exceedsSample(state, new EventFilter(reading)))) {
        steps.addAll(spec.successors(state, filter));
        if (spec instanceof SpecWithLatitude wider && wider.concerns(examined)) {
          TlaValue numbers = ShownValues.numbers(examined, state, LooseComparison::reading);
          steps.addAll(wider.widerSteps(state, filter, numbers, /* mayRevise= */ true));
        }
        return steps;
      }
    } catch (SpecException e) {
      // A reading for which the spec cannot be evaluated does not explain the event.
    }
    Optional.ofNullable(reading).ifPresent(tooWide::add);
    return steps;
  }

  private boolean agrees(
      TraceEvent event, SpecState before, SpecState after, List<Mismatch> differences) {
    List<Claim> claims = claims(event);
    Set<String> shifted = new HashSet<>();
    for (Place place : placesFromZero(event, claims, after)) {
      // The variable's other positions are then shifted too, so none of them can be compared.
      shifted.add(place.variable());
      differences.add(
          Mismatch.guess(
              place + " has the position 0, but the spec counts from 1; add 1 to the positions"));
    }
    claims.removeIf(claim -> shifted.contains(claim.place().variable()));
    for (Claim claim : claims) {
      if (agreesExactly(TraceEvent.ANY.withClaims(List.of(claim)), before, after)) {
        continue;
      }
      Optional<Mismatch> difference = difference(claim, before, after);
      if (difference.isEmpty()) {
        return false;
      }
      differences.add(difference.get());
    }
    for (Map.Entry<String, List<Change>> delta : event.delta().entrySet()) {
      if (!shifted.contains(delta.getKey())
          && !agreesExactly(delta.getKey(), delta.getValue(), before, after)) {
        if (!agreesLoosely(delta.getKey(), delta.getValue(), before, after)) {
          return false;
        }
        differences.add(
            Mismatch.guess(
                "a change of "
                    + delta.getKey()
                    + " does not write a value as the spec does; use the spec's types, log all keys"
                    + " and fields, and set a default value instead of removing a key"));
      }
    }
    return true;
  }

  /** Returns the places and the paths of changes that count the positions of a sequence from 0. */
  private List<Place> placesFromZero(TraceEvent event, List<Claim> claims, SpecState state) {
    List<Place> places = new ArrayList<>(claims.stream().map(Claim::place).toList());
    event
        .delta()
        .forEach(
            (variable, changes) ->
                changes.stream()
                    .map(change -> change.path().stream().<Place.Segment>map(Place.Key::new))
                    .forEach(path -> places.add(new Place(variable, path.toList()))));
    return places.stream().filter(place -> otherTypes.countsFromZero(place, state)).toList();
  }

  /** Returns the differences without the notes on kinds of values that the spec can have too. */
  public List<Difference> withoutFalseNotes(
      List<Difference> differences, TraceEvent event, SpecState state) {
    List<Claim> claims = claims(event);
    return differences.stream()
        .map(
            one ->
                one.isOtherKind()
                        && claims.stream()
                            .anyMatch(
                                claim ->
                                    one.isAbout(claim)
                                        && claim.pattern() instanceof ValuePattern.Is known
                                        && otherTypes.hasKindsOf(
                                            known.value(), claim.place(), state))
                    ? new Difference(
                        one.place(), one.logged(), one.expected(), one.spec(), List.of())
                    : one)
        .toList();
  }

  /** Returns the claims of an event, including one for each value that it shows. */
  private static List<Claim> claims(TraceEvent event) {
    List<Claim> claims = new ArrayList<>(event.claims());
    event
        .state()
        .forEach(
            (place, value) ->
                claims.add(new Claim(Claim.Kind.AFTER, place, new ValuePattern.Is(value))));
    return claims;
  }

  /** Describes the difference of representation that alone makes a claim false, if there is one. */
  private Optional<Mismatch> difference(Claim claim, SpecState before, SpecState after) {
    Place place = claim.place();
    TlaValue variable = (claim.kind() == Claim.Kind.BEFORE ? before : after).get(place.variable());
    Optional<TlaValue> old = LooseComparison.at(place, before.get(place.variable()));
    Optional<TlaValue> there = LooseComparison.at(place, variable);
    if (there.isPresent() && holds(claim, old, there.get())) {
      return Optional.of(
          new Mismatch(describe(place.toString(), claim.pattern(), there.get()), true));
    }
    if (holds(defaults, claim, before, after)) {
      return Optional.of(Mismatch.guess(describeOmission(place, claim.pattern(), there)));
    }
    if (holds(otherTypes, claim, before, after)) {
      return Optional.of(
              there
                  .map(value -> describe(place.toString(), claim.pattern(), value))
                  .orElseGet(
                      () ->
                          "%s has a key that the spec does not use in %s; log the spec's key, or convert it in a mapping"
                              .formatted(place, Observations.cut(LoggedValue.of(variable)))))
          .map(Mismatch::guess);
    }
    return LooseComparison.unsuitableProjection(place, variable).map(Mismatch::guess);
  }

  private DeltaEvaluator deltas() {
    deltas = deltas == null ? DeltaEvaluator.of(spec, initialStates) : deltas;
    return deltas;
  }

  private boolean agreesLoosely(
      String variable, List<Change> changes, SpecState before, SpecState after) {
    TlaValue both = TlaValue.sequence(List.of(after.get(variable), before.get(variable)));
    return Stream.of(
                reread(changes, LooseComparison::reading),
                reread(changes, value -> LooseComparison.asWrittenIn(both, value)),
                changes.stream().map(this::withEncodingOfSpec).toList())
            .anyMatch(read -> agreesExactly(variable, read, before, after))
        || new SparseChanges(deltas(), otherTypes, ofResults, variable, before, after)
            .agree(changes);
  }

  private Change withEncodingOfSpec(Change change) {
    return new Change(
        change.operator(),
        change.path().stream()
            .map(key -> OtherEncodings.find(key, sample.strings()).orElse(key))
            .toList(),
        change.arguments());
  }

  private static boolean holds(
      TolerantComparison comparison, Claim claim, SpecState before, SpecState after) {
    ValuePattern pattern = claim.pattern();
    if (claim.kind().counts()) {
      int number = claim.kind() == Claim.Kind.GAINS ? 1 : -1;
      return comparison.adds(number, pattern, claim.place(), before, after);
    }
    SpecState state = claim.kind() == Claim.Kind.BEFORE ? before : after;
    return comparison.matches(pattern, claim.place(), state)
        || (pattern instanceof ValuePattern.Is(LoggedValue logged)
            && comparison.matches(
                new ValuePattern.Is(LooseComparison.unpacked(logged)), claim.place(), state));
  }

  private static String describeOmission(
      Place place, ValuePattern logged, Optional<TlaValue> there) {
    String found = place + " is logged as " + Observations.cut(logged);
    return there.isEmpty()
        ? found + ", but the spec has no such key; observe the whole map, or its domain(...)"
        : found
            + ", which omits default values of the spec's "
            + Observations.cut(LoggedValue.of(there.get()))
            + " or a flag that marks an entry as present, or writes them differently; log them too,"
            + " as with getOrDefault, or add a definition to the spec that has the value as it is"
            + " logged, and name that definition in place of the variable, in the log or in a"
            + " mapping's \"variables\". Single values can also be observed, each as a place"
            + " VARIABLE/KEY or VARIABLE/KEY/FIELD";
  }

  private static List<Change> reread(List<Change> changes, UnaryOperator<LoggedValue> reading) {
    return changes.stream().map(change -> reread(change, reading)).toList();
  }

  private static Change reread(Change change, UnaryOperator<LoggedValue> reading) {
    return new Change(
        change.operator(),
        change.path().stream()
            .map(LoggedValue.Text::new)
            .map(reading)
            .map(ValueParts::keyText)
            .toList(),
        change.arguments().stream().map(reading).toList());
  }

  private static Mismatch describe(LoggedCall call, ActionCall taken) {
    List<LoggedValue> logged = call.arguments().orElseThrow();
    List<Mismatch> all = new ArrayList<>();
    for (int index = 0; index < logged.size(); index++) {
      ValuePattern pattern =
          logged.get(index) instanceof LoggedValue.Nothing
              ? call.like().getOrDefault(index, ValuePattern.any())
              : new ValuePattern.Is(logged.get(index));
      TlaValue value = taken.arguments().get(index);
      if (!Patterns.fits(pattern, value)) {
        String subject = "argument " + (index + 1) + " of " + call.action();
        all.add(
            new Mismatch(describe(subject, pattern, value), LooseComparison.fits(pattern, value)));
      }
    }
    return Mismatch.weakest(all.stream())
        .orElse(
            Mismatch.guess(
                "the log has " + Observations.cut(call) + " for " + Observations.cut(taken)));
  }

  private static String describe(String subject, ValuePattern pattern, TlaValue value) {
    String found = subject + " is logged as " + Observations.cut(pattern);
    LoggedValue logged = pattern instanceof ValuePattern.Is known ? known.value() : null;
    if (logged != null && LooseComparison.isBeyond32Bits(logged)) {
      return found
          + ", but the spec needs an integer of 32 bits; for a time, add \"timeOrigin\": N to the"
          + " mapping, or call timeOrigin(N) in the recorder";
    }
    String advice =
        switch (value) {
          case TlaValue ignored when logged instanceof LoggedValue.Nothing ->
              "set \"nil\" in the mapping, or call none(value) in the recorder";
          case TlaValue ignored
              when logged instanceof LoggedValue.Items && !ValueParts.isCompound(value) ->
              "map the element, as in FIELD.0";
          case TlaValue ignored
              when logged instanceof LoggedValue.Fields fields
                  && fields.values().size() < ValueParts.entries(value).size() ->
              "map the fields that are present with the pattern \"with\"";
          case TlaValue.SetOf ignored when logged instanceof LoggedValue.Whole ->
              "if the log shows the number of elements, compare it with the place size(...)";
          case TlaValue.SequenceOf ignored when logged instanceof LoggedValue.Whole ->
              "if the log shows the number of elements, compare it with the place length(...)";
          case TlaValue.Int ignored when LooseComparison.fits(pattern, value) ->
              "add \"types\": {\"FIELD\": \"integer\"} to the mapping's layout";
          case TlaValue.Bool ignored when LooseComparison.fits(pattern, value) ->
              "add \"types\": {\"FIELD\": \"boolean\"} to the mapping's layout";
          default ->
              "convert it in a mapping, with \"values\", a pattern, or \"types\" in the layout";
        };
    String form =
        LooseComparison.fits(pattern, value)
            ? "%s, but the spec's value is written %s; log it so, or %s"
            : "%s, but the spec has %s; if that is meant, log it so, or %s";
    return form.formatted(found, Observations.cut(LoggedValue.of(value)), advice);
  }

  private boolean agreesExactly(TraceEvent event, SpecState before, SpecState after) {
    return observations.compare(event, before).from(before).agrees(after);
  }

  private boolean agreesExactly(
      String variable, List<Change> changes, SpecState before, SpecState after) {
    return agreesExactly(
        TraceEvent.ANY.withDelta(new TreeMap<>(Map.of(variable, changes))), before, after);
  }

  private static boolean holds(Claim claim, Optional<TlaValue> old, TlaValue there) {
    if (!claim.kind().counts()) {
      return LooseComparison.fits(claim.pattern(), there);
    }
    return old.isPresent()
        && LooseComparison.count(claim.pattern(), there)
                - LooseComparison.count(claim.pattern(), old.get())
            == (claim.kind() == Claim.Kind.GAINS ? 1 : -1);
  }

  /** Selects those instances of a reading that resemble the call, and notes them. */
  private record LooseFilter(
      LoggedCall call,
      EventFilter reading,
      Map<LoggedCall, Boolean> recognised,
      TolerantComparison comparison)
      implements ActionFilter {

    @Override
    public boolean wantsName(String name) {
      return reading.wantsName(name);
    }

    @Override
    public List<Sketch> sketches(String name) {
      return reading.sketches(name);
    }

    @Override
    public boolean wants(String name, List<TlaValue> values) {
      boolean isExact = new EventFilter(call).wants(name, values);
      List<LoggedValue> logged = call.arguments().orElse(List.of());
      boolean resembles =
          isExact
              || (!recognised.getOrDefault(call, false)
                  && wantsName(name)
                  && logged.size() == values.size()
                  && IntStream.range(0, values.size())
                      .allMatch(
                          index ->
                              logged.get(index) instanceof LoggedValue.Nothing
                                  || comparison.matches(
                                      new ValuePattern.Is(logged.get(index)),
                                      name,
                                      index,
                                      values.get(index)))
                  && call.like().entrySet().stream()
                      .allMatch(
                          like ->
                              LooseComparison.fits(like.getValue(), values.get(like.getKey()))
                                  || comparison.matches(
                                      like.getValue(),
                                      name,
                                      like.getKey(),
                                      values.get(like.getKey()))));
      // A time resembles every integer, so one instance does not rule out the others.
      if (isExact || (resembles && logged.stream().noneMatch(LooseComparison::isTime))) {
        recognised.merge(call, isExact, Boolean::logicalOr);
      }
      return resembles;
    }
  }
}
