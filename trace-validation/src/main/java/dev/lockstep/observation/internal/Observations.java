package dev.lockstep.observation.internal;

import dev.lockstep.observation.internal.values.DeltaEvaluator;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.internal.MessageText;
import dev.lockstep.tlc.internal.definitions.Application;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.trace.internal.Change;
import dev.lockstep.trace.internal.Claim;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Place;
import dev.lockstep.trace.internal.TraceEvent;
import dev.lockstep.trace.internal.TraceHeader;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Compares the values in a log with the states and steps of a spec. This class is thread-safe. */
public final class Observations {

  private static final int COMPARISONS_PER_ESTIMATE = 256;
  private static final int MAX_TEXT_LENGTH = 400;

  private final DeltaEvaluator deltas;
  private final StartStateBuilder start;
  private final Map<String, Integer> estimatedSizes = new ConcurrentHashMap<>();
  private final AtomicInteger comparisons = new AtomicInteger();

  private record Match(LoggedValue logged, TlaValue value) {}

  /** The latest match for each place, by its hash. A race can only lose an entry. */
  private final @Nullable Match[] latestMatches = new Match[128];

  private final Consumer<String> onUndefined;

  private Observations(
      StartStateBuilder start, DeltaEvaluator deltas, Consumer<String> onUndefined) {
    this.start = start;
    this.deltas = deltas;
    this.onUndefined = onUndefined;
  }

  /** Returns an instance that compares logged values with the states and steps of {@code spec}. */
  public static Observations of(Spec spec, List<SpecState> initialStates) {
    DeltaEvaluator deltas = DeltaEvaluator.of(spec, initialStates);
    return new Observations(new StartStateBuilder(spec, deltas), deltas, why -> {});
  }

  /**
   * Returns an instance that tells {@code listener} whenever a state is rejected only because a
   * definition cannot be evaluated in it. Such a rejection is no evidence of a violation.
   *
   * @param listener receives a sentence that names the definition and the error
   */
  public Observations reportingUndefined(Consumer<String> listener) {
    return new Observations(start, deltas, listener);
  }

  private static Optional<String> whyUndefined(String name, TlaValue value) {
    return Application.whyUndefined(value)
        .map(why -> name + " has no value in a state that the spec may be in (" + why + ")");
  }

  /**
   * Returns the distinct states that result from writing the header's start values into {@code
   * initialStates}. A state that lacks a place for one of the values is omitted, and {@link
   * #whyNoStart} names that place.
   */
  public List<SpecState> started(TraceHeader header, List<SpecState> initialStates) {
    return header.start().isEmpty() ? initialStates : start.states(initialStates, header.start());
  }

  /**
   * Returns why the header's start values cannot be written into {@code state}, or an empty result
   * if they can.
   */
  public Optional<String> whyNoStart(TraceHeader header, SpecState state) {
    return start.problem(state, header.start());
  }

  /** Returns the states in which the run with this header may begin. */
  public List<SpecState> starts(TraceHeader header, List<SpecState> initialStates) {
    List<SpecState> started = started(header, initialStates);
    return header.state().isEmpty()
        ? started
        : started.stream().filter(state -> agree(header.state(), state)).toList();
  }

  /** The values and changes that an event logs for one variable. */
  private record VariableObservation(
      String name, List<Map.Entry<Place, LoggedValue>> places, List<Change> changes, int size) {}

  /**
   * Groups an event's values and changes by variable, with the smallest variables first. Small
   * variables suffice to rule out most steps, and converting a large value is slow.
   */
  private List<VariableObservation> byVariable(TraceEvent event, SpecState sample) {
    if (event.state().isEmpty() && event.delta().isEmpty()) {
      return List.of();
    }
    if (comparisons.incrementAndGet() % COMPARISONS_PER_ESTIMATE == 0) {
      estimatedSizes.clear();
    }
    List<VariableObservation> variables = new ArrayList<>();
    VariableObservation last = null;
    // The places are sorted by their variables.
    for (Map.Entry<Place, LoggedValue> observed : event.state().entrySet()) {
      String name = observed.getKey().variable();
      if (last == null || !last.name().equals(name)) {
        List<Change> changes = event.delta().getOrDefault(name, List.of());
        last = new VariableObservation(name, new ArrayList<>(1), changes, size(name, sample));
        insert(variables, last);
      }
      last.places().add(observed);
    }
    for (Map.Entry<String, List<Change>> delta : event.delta().entrySet()) {
      String name = delta.getKey();
      if (!contains(variables, name)) {
        insert(
            variables,
            new VariableObservation(name, List.of(), delta.getValue(), size(name, sample)));
      }
    }
    return variables;
  }

  private static boolean contains(List<VariableObservation> variables, String name) {
    for (VariableObservation variable : variables) {
      if (variable.name().equals(name)) {
        return true;
      }
    }
    return false;
  }

  private static void insert(List<VariableObservation> sorted, VariableObservation variable) {
    int index = sorted.size();
    while (index > 0 && sorted.get(index - 1).size() > variable.size()) {
      index--;
    }
    sorted.add(index, variable);
  }

  /**
   * Returns the estimated size of a variable. An estimate is reused for many events, because it
   * decides only the order of the comparisons.
   */
  private int size(String variable, SpecState sample) {
    Integer size = estimatedSizes.get(variable);
    if (size == null) {
      size = estimateSize(sample.get(variable));
      estimatedSizes.put(variable, size);
    }
    return size;
  }

  /**
   * Estimates the number of nested values, assuming that all elements of a collection are as large
   * as the first.
   */
  private static int estimateSize(TlaValue value) {
    return switch (value) {
      case TlaValue.SetOf set -> estimateSize(set.elements());
      case TlaValue.SequenceOf sequence -> estimateSize(sequence.elements());
      case TlaValue.RecordOf record ->
          1 + record.fields().values().stream().mapToInt(Observations::estimateSize).sum();
      case TlaValue.FunctionOf function -> estimateSize(function.mappings().values());
      default -> 1;
    };
  }

  private static int estimateSize(Collection<TlaValue> values) {
    return values.isEmpty() ? 1 : 1 + values.size() * estimateSize(values.iterator().next());
  }

  /** A comparison of one event with steps, which can be reused for many source states. */
  public final class Comparison {
    private final List<VariableObservation> variables;

    private final List<Claim> claims;

    private Comparison(List<VariableObservation> variables, List<Claim> claims) {
      this.claims = claims;
      this.variables = variables;
    }

    /** Returns the comparison for the steps that start in {@code state}. */
    public Before from(SpecState state) {
      return new Before(state, variables, claims);
    }
  }

  /**
   * Prepares the comparison of steps with {@code event}. The state {@code sample} is used to
   * estimate the sizes of the variables.
   */
  public Comparison compare(TraceEvent event, SpecState sample) {
    return new Comparison(byVariable(event, sample), event.claims());
  }

  /** Wraps the state before a step, for use with {@link #differences}. */
  public Before before(SpecState state) {
    return new Before(state, List.of(), List.of());
  }

  /**
   * The state before a step. Each of its values is converted only once, however many steps are
   * compared.
   */
  public final class Before {
    private final SpecState state;
    private final List<VariableObservation> variables;
    private final Map<String, TlaValue> values = new HashMap<>();
    private final Map<String, Optional<TlaValue>> expected = new HashMap<>();

    private final List<Claim> claims;
    private @Nullable Boolean admits;

    private Before(SpecState state, List<VariableObservation> variables, List<Claim> claims) {
      this.claims = claims;
      this.state = state;
      this.variables = variables;
    }

    TlaValue get(String variable) {
      return values.computeIfAbsent(variable, state::get);
    }

    /** Returns whether this state satisfies the event's claims about the state before the event. */
    public boolean admits() {
      if (claims.isEmpty()) {
        return true;
      }
      if (admits == null) {
        admits =
            claims.stream()
                .allMatch(claim -> claim.kind() != Claim.Kind.BEFORE || holds(claim, state));
      }
      return admits;
    }

    private boolean holds(Claim claim, SpecState target) {
      String variable = claim.place().variable();
      TlaValue old = claim.kind() == Claim.Kind.AFTER ? target.get(variable) : get(variable);
      TlaValue now = claim.kind().counts() ? target.get(variable) : old;
      Optional<String> undefined =
          whyUndefined(variable, old).or(() -> whyUndefined(variable, now));
      undefined.ifPresent(onUndefined);
      return undefined.isEmpty() && ClaimChecker.holds(claim, old, now);
    }

    /** Returns whether the step to {@code target} agrees with the event. */
    public boolean agrees(SpecState target) {
      Optional<String> undefined = Optional.empty();
      for (VariableObservation variable : variables) {
        if (variable.places().size() == 1 && variable.changes().isEmpty()) {
          Map.Entry<Place, LoggedValue> only = variable.places().getFirst();
          TlaValue there = PlaceLookup.entryAt(only.getKey(), target);
          if (there != null) {
            if (!matches(only, there)) {
              return false;
            }
            continue;
          }
        }
        TlaValue value = target.get(variable.name());
        Optional<String> why = whyUndefined(variable.name(), value);
        if (why.isPresent()) {
          undefined = why;
          continue;
        }
        for (Map.Entry<Place, LoggedValue> observed : variable.places()) {
          TlaValue there = PlaceLookup.valueAt(observed.getKey(), value);
          if (there == null || !matches(observed, there)) {
            return false;
          }
        }
        if (!variable.changes().isEmpty() && !changesLeadTo(variable, value)) {
          return false;
        }
      }
      for (Claim claim : claims) {
        if (claim.kind() != Claim.Kind.BEFORE && !holds(claim, target)) {
          return false;
        }
      }
      if (!admits()) {
        return false;
      }
      undefined.ifPresent(onUndefined);
      return undefined.isEmpty();
    }

    private boolean changesLeadTo(VariableObservation variable, TlaValue value) {
      String name = variable.name();
      Optional<TlaValue> known = expected.get(name);
      if (known == null) {
        known = deltas.applyIfUnambiguous(name, variable.changes(), get(name));
        expected.put(name, known);
      }
      if (known.isPresent()) {
        return known.get().equals(value);
      }
      try {
        return deltas.apply(name, variable.changes(), get(name), value).equals(value);
      } catch (DeltaEvaluator.InapplicableChangeException e) {
        return false;
      }
    }
  }

  /**
   * Compares an observed value with the value at its place. The reader and the spec both return the
   * same objects for what has not changed, and these need not be compared again.
   */
  @SuppressWarnings("ReferenceEquality")
  private boolean matches(Map.Entry<Place, LoggedValue> observed, TlaValue value) {
    LoggedValue logged = observed.getValue();
    if (!(logged instanceof LoggedValue.Items || logged instanceof LoggedValue.Fields)) {
      return logged.matches(value);
    }
    Place place = observed.getKey();
    int hash = place.path().isEmpty() ? place.variable().hashCode() : place.hashCode();
    int slot = hash & (latestMatches.length - 1);
    Match latest = latestMatches[slot];
    if (latest != null && latest.logged() == logged && latest.value() == value) {
      return true;
    }
    boolean matches = logged.matches(value);
    if (matches) {
      latestMatches[slot] = new Match(logged, value);
    }
    return matches;
  }

  /** Returns whether {@code state} has the observed value at each of the given places. */
  public boolean agree(SortedMap<Place, LoggedValue> observed, SpecState state) {
    return new Before(state, byVariable(TraceEvent.ANY.withState(observed), state), List.of())
        .agrees(state);
  }

  /**
   * Returns the differences between {@code state} and the event's claims about the state before the
   * event.
   */
  public List<Difference> differencesBefore(TraceEvent event, SpecState state) {
    return ClaimChecker.differences(
        event.claims().stream().filter(claim -> claim.kind() == Claim.Kind.BEFORE).toList(),
        state,
        state);
  }

  /**
   * Returns the differences between {@code event} and the step from {@code old} to {@code target}.
   */
  public List<Difference> differences(TraceEvent event, Before old, SpecState target) {
    List<Difference> differences = new ArrayList<>(differences(event.state(), target));
    differences.addAll(ClaimChecker.differences(event.claims(), old.state, target));
    for (Map.Entry<String, List<Change>> changes : event.delta().entrySet()) {
      String variable = changes.getKey();
      TlaValue value = target.get(variable);
      String logged =
          changes.getValue().stream().map(Change::toString).collect(Collectors.joining(", then "));
      try {
        TlaValue expected = deltas.apply(variable, changes.getValue(), old.get(variable), value);
        if (!expected.equals(value)) {
          differences.add(
              new Difference(variable, logged, cut(expected), cut(value), notes(expected, value)));
        }
      } catch (DeltaEvaluator.InapplicableChangeException e) {
        differences.add(
            new Difference(
                variable,
                logged,
                "not possible: " + e.getMessage(),
                cut(value),
                List.of("before the event it is " + cut(old.get(variable)))));
      }
    }
    return differences;
  }

  /** Returns the differences between {@code state} and the observed values. */
  public List<Difference> differences(SortedMap<Place, LoggedValue> observed, SpecState state) {
    List<Difference> differences = new ArrayList<>();
    observed.forEach(
        (place, logged) -> {
          PlaceLookup reading = PlaceLookup.of(place, state.get(place.variable()));
          if (reading.value().isEmpty()) {
            differences.add(
                new Difference(
                    place.toString(),
                    cut(logged),
                    cut(logged),
                    reading.problem(),
                    List.of(place.variable() + " is " + cut(state.get(place.variable())))));
          } else if (!logged.matches(reading.value().get())) {
            differences.add(
                new Difference(
                    place.toString(),
                    cut(logged),
                    cut(logged),
                    cut(reading.value().get()),
                    TypeMismatches.notes(logged, reading.value().get())));
          }
        });
    return differences;
  }

  /** Returns a note if the type of {@code logged} does not fit the value {@code spec}. */
  public static Optional<String> otherKind(LoggedValue logged, TlaValue spec) {
    return TypeMismatches.notes(logged, spec).stream().findFirst();
  }

  private static List<String> notes(TlaValue expected, TlaValue value) {
    if (expected instanceof TlaValue.SetOf logged && value instanceof TlaValue.SetOf spec) {
      List<String> notes = new ArrayList<>();
      addDifference(notes, "only in the log: ", logged.elements(), spec.elements());
      addDifference(notes, "only in the spec: ", spec.elements(), logged.elements());
      return notes;
    }
    return TypeMismatches.firstDifference(LoggedValue.of(expected), value).stream().toList();
  }

  private static void addDifference(
      List<String> notes, String prefix, SortedSet<TlaValue> left, SortedSet<TlaValue> right) {
    SortedSet<TlaValue> rest = new TreeSet<>(TlaValue.ORDER);
    rest.addAll(left);
    rest.removeAll(right);
    if (!rest.isEmpty()) {
      notes.add(
          prefix + cut(rest.stream().map(TlaValue::toString).collect(Collectors.joining(", "))));
    }
  }

  /** Returns the text of {@code value}, truncated to a length that suits a report. */
  public static String cut(Object value) {
    return MessageText.truncate(value, MAX_TEXT_LENGTH);
  }
}
