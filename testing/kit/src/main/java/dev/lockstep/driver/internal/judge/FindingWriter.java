package dev.lockstep.driver.internal.judge;

import dev.lockstep.driver.internal.code.CodeFailure;
import dev.lockstep.driver.internal.code.CodeUnderTest;
import dev.lockstep.driver.internal.contract.Finding;
import dev.lockstep.driver.internal.contract.Finding.Kind;
import dev.lockstep.observation.internal.Difference;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.explanation.FalseConjuncts;
import dev.lockstep.tlc.internal.sessions.CrossCheckedSpec;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.ActionFilter;
import dev.lockstep.tlc.internal.spec.Conjunct;
import dev.lockstep.tlc.internal.spec.TraceStep;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Place;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the run of one {@link TrialWalk}, and describes the difference with which it ends. */
final class FindingWriter {

  private static final int MAX_ASSUMED_LINES = 20;
  private static final int MAX_ASSUMED_STEPS = 12;

  private final TrialContext context;
  private final StateSpace space;
  private final CodeUnderTest code;
  private final List<ActionCall> calls = new ArrayList<>();
  private final BitSet refusals = new BitSet();

  /** The candidates at the start and after each call. */
  private final List<List<Candidate>> levels = new ArrayList<>();

  private @Nullable Candidate shown;

  FindingWriter(TrialContext context, CodeUnderTest code, List<Candidate> start) {
    this.context = context;
    this.space = context.space();
    this.code = code;
    levels.add(start);
  }

  void add(ActionCall call, boolean isRefused, List<Candidate> after) {
    shown = null;
    calls.add(call);
    levels.add(after);
    if (isRefused) {
      refusals.set(calls.size());
    }
  }

  private Set<Integer> refusals() {
    return Set.copyOf(refusals.stream().boxed().toList());
  }

  List<ActionCall> calls() {
    return calls;
  }

  /**
   * Shows the path to the candidate from which the spec comes nearest to an observation.
   *
   * @param ends candidates that fit the last answer, or follow from one that does
   * @return the candidate that is shown from now on
   */
  Candidate showOriginOfNearest(List<Candidate> ends, SortedMap<Place, LoggedValue> observed) {
    Set<Candidate> level = new HashSet<>(levels.getLast());
    Candidate at =
        Collections.min(
            ends,
            Comparator.comparingInt(
                end -> context.differences(observed, end.state.bounded()).size()));
    while (at != null && !level.contains(at)) {
      at = at.parent;
    }
    shown = at;
    return current();
  }

  /** Returns the candidate to show. A call usually runs to its end, so that is the farthest one. */
  private Candidate current() {
    if (shown != null) {
      return shown;
    }
    List<Candidate> all = space.hasInternalSteps() ? levels.getLast().reversed() : levels.getLast();
    return all.stream().filter(Candidate::isSound).findFirst().orElse(all.getFirst());
  }

  /**
   * Returns an initial state, and the state after each call, on one path that explains them all.
   */
  private List<Candidate> path() {
    List<Candidate> path = new ArrayList<>();
    Candidate at = current();
    for (int i = levels.size() - 1; i > 0; i--) {
      Set<Candidate> level = new HashSet<>(levels.get(i));
      while (!level.contains(at)) {
        at = Objects.requireNonNull(at.parent);
      }
      path.add(at);
    }
    while (at.parent != null) {
      at = at.parent;
    }
    path.add(at);
    return path.reversed();
  }

  private List<TraceStep> run() {
    List<TraceStep> run = new ArrayList<>();
    for (Candidate at : path()) {
      run.add(
          new TraceStep(
              run.isEmpty() ? Optional.empty() : Optional.of(calls.get(run.size() - 1)),
              space.values(at.state)));
    }
    return run;
  }

  /** Returns the lines that list the internal steps of the run, by the call that includes them. */
  private List<String> assumedSteps() {
    if (!space.hasInternalSteps()) {
      return List.of();
    }
    List<Candidate> path = path();
    List<String> lines = new ArrayList<>();
    for (int i = 1; i < path.size(); i++) {
      describeSteps(path.get(i - 1), path.get(i), "in step " + (i + 1)).ifPresent(lines::add);
    }
    describeSteps(path.getLast(), current(), "at the start").ifPresent(lines::add);
    if (lines.size() > MAX_ASSUMED_LINES) {
      lines.subList(0, lines.size() - MAX_ASSUMED_LINES).clear();
      lines.addFirst("  …");
    }
    if (!lines.isEmpty()) {
      lines.addFirst("The way there assumes the internal steps in brackets:");
    }
    return lines;
  }

  private static Optional<String> describeSteps(Candidate from, Candidate to, String where) {
    List<String> steps = new ArrayList<>();
    boolean hasInternal = false;
    for (Candidate at = to; !at.equals(from); at = Objects.requireNonNull(at.parent)) {
      steps.add(at.isInternal ? "[" + at.call() + "]" : at.call().toString());
      hasInternal |= at.isInternal;
    }
    String first =
        steps.reversed().stream().limit(MAX_ASSUMED_STEPS).collect(Collectors.joining(", "));
    return hasInternal
        ? Optional.of("  " + where + ": " + first + (steps.size() > MAX_ASSUMED_STEPS ? ", …" : ""))
        : Optional.empty();
  }

  Finding wrongStart(SortedMap<Place, LoggedValue> observed, String message) {
    return new Finding(
        Kind.INITIAL_STATE,
        run(),
        Optional.empty(),
        context.differences(observed, current().state.bounded()),
        Optional.of(space.values(current().state)),
        observed,
        Optional.empty(),
        List.of(),
        message,
        List.of(),
        true,
        List.of(space.values(current().state)),
        Map.of(),
        Set.of());
  }

  /**
   * Describes a failure of the code.
   *
   * @param allowed the calls that the spec allows
   */
  Finding failed(CodeFailure failure, Optional<ActionCall> call, Set<ActionCall> allowed)
      throws SpecException {
    boolean mayRefuse = call.isPresent() && !context.isAmong(call.get(), allowed);
    context.causes().compute(call, (step, earlier) -> failure.getCause());
    List<String> details = new ArrayList<>(failure.details());
    call.map(this::nameRemarks).ifPresent(details::addAll);
    if (failure.timedOut()) {
      details.add(
          code.typed().isPresent()
              ? "If the code is only slow, raise stepTimeout."
              : "If the code is only slow, raise --step-timeout, or stepTimeoutMillis in JUnit.");
    } else if ((mayRefuse || call.filter(context.endings()::hasAny).isPresent())
        && code.typed().isPresent()) {
      details.add(
          "If this exception refuses the step, list its class in refusedBy of @Action or @Query. A"
              + " class without annotations needs a driver that calls it from such methods, and"
              + " shows its state with @Variable.");
    }
    details.addAll(assumedSteps());
    return new Finding(
        failure.timedOut() ? Kind.TIMED_OUT : Kind.CODE_FAILED,
        run(),
        call,
        List.of(),
        Optional.empty(),
        new TreeMap<>(),
        mayRefuse ? falseConjunct(call.get()) : Optional.empty(),
        mayRefuse ? List.copyOf(allowed) : List.of(),
        String.valueOf(failure.getMessage()),
        details,
        false,
        List.of(),
        space.aliases().all(),
        refusals());
  }

  /**
   * Describes a difference in a step.
   *
   * @param wanted the states that the spec expects
   * @param allowed the calls that the spec allows
   */
  Finding difference(
      Kind kind,
      ActionCall call,
      List<ModelState> wanted,
      SortedMap<Place, LoggedValue> observed,
      Set<ActionCall> allowed)
      throws SpecException {
    if (context.model().unbounded() instanceof CrossCheckedSpec spec) {
      // TLC recomputes the steps on which the finding depends.
      for (Candidate candidate : levels.getLast()) {
        spec.checkingEveryAnswer().successors(candidate.state.unbounded);
      }
    }
    Map<ModelState, List<Difference>> differences = new LinkedHashMap<>();
    wanted.forEach(state -> differences.put(state, context.differences(observed, state.bounded())));
    List<Map.Entry<ModelState, List<Difference>>> nearestFirst =
        differences.entrySet().stream()
            .sorted(Comparator.comparingInt(entry -> entry.getValue().size()))
            .toList();
    List<Map<String, TlaValue>> outcomes =
        nearestFirst.stream()
            .limit(kind == Kind.CHANGED_BY_REFUSAL ? 1 : wanted.size())
            .map(entry -> space.values(entry.getKey()))
            .toList();
    boolean isDisabled =
        wanted.isEmpty()
            && (kind == Kind.FORBIDDEN || kind == Kind.OFFERED)
            && (kind != Kind.OFFERED || context.universe().contains(call));
    return new Finding(
        kind,
        run(),
        Optional.of(call),
        nearestFirst.isEmpty() ? List.of() : nearestFirst.getFirst().getValue(),
        outcomes.stream().findFirst(),
        observed,
        isDisabled ? falseConjunct(call) : Optional.empty(),
        List.copyOf(allowed),
        "",
        Stream.of(
                nameRemarks(call),
                assumedSteps(),
                kind == Kind.OTHER_STATE ? atRest(nearestFirst) : List.<String>of())
            .flatMap(List::stream)
            .toList(),
        false,
        outcomes,
        space.aliases().all(),
        refusals());
  }

  /** Returns a remark on the end of the call, if the nearest outcome is halfway through it. */
  private List<String> atRest(List<Map.Entry<ModelState, List<Difference>>> nearestFirst)
      throws SpecException {
    for (int i = 0; space.hasInternalSteps() && i < nearestFirst.size(); i++) {
      if (space.internalSteps(nearestFirst.get(i).getKey()).isEmpty()) {
        String values =
            nearestFirst.get(i).getValue().stream()
                .map(difference -> difference.place() + " = " + difference.spec())
                .collect(Collectors.joining(", "));
        return i == 0 || values.isEmpty()
            ? List.of()
            : List.of("When no internal step is left, the spec expects " + values + ".");
      }
    }
    return List.of();
  }

  /** Returns a remark if the step has no name of its own in the spec. */
  private List<String> nameRemarks(ActionCall call) {
    return space.aliases().isUnnamed(call)
        ? List.of(
            call.name()
                + " is the next-state relation: this step is a part of it that has no name in the"
                + " spec.")
        : List.of();
  }

  private Optional<Conjunct> falseConjunct(ActionCall call) throws SpecException {
    return FalseConjuncts.nearest(
        context.model().unbounded().explain(current().state.unbounded, ActionFilter.only(call)));
  }
}
