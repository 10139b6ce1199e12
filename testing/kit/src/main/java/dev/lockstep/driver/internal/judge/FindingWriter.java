package dev.lockstep.driver.internal.judge;

import dev.lockstep.driver.Finding;
import dev.lockstep.driver.Finding.Kind;
import dev.lockstep.driver.internal.code.CodeFailure;
import dev.lockstep.driver.internal.code.CodeUnderTest;
import dev.lockstep.observation.Difference;
import dev.lockstep.paths.Replay;
import dev.lockstep.tlc.ActionCall;
import dev.lockstep.tlc.Conjunct;
import dev.lockstep.tlc.ModelChecker.TraceStep;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.explanation.FalseConjuncts;
import dev.lockstep.tlc.internal.sessions.CrossCheckedSpec;
import dev.lockstep.trace.LoggedValue;
import dev.lockstep.trace.Place;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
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

/** Keeps the run of one {@link TrialWalk}, and describes the difference with which it ends. */
final class FindingWriter {

  private final TrialContext context;
  private final StateSpace space;
  private final CodeUnderTest code;
  private final List<ActionCall> calls = new ArrayList<>();
  private final Set<Integer> refusals = new HashSet<>();

  /** The candidates at the start and after each call. */
  private final List<List<Candidate>> levels = new ArrayList<>();

  FindingWriter(TrialContext context, CodeUnderTest code, List<Candidate> start) {
    this.context = context;
    this.space = context.space();
    this.code = code;
    levels.add(start);
  }

  void add(ActionCall call, boolean isRefused, List<Candidate> after) {
    calls.add(call);
    levels.add(after);
    if (isRefused) {
      refusals.add(calls.size());
    }
  }

  List<ActionCall> calls() {
    return calls;
  }

  /** Returns the calls so far, each with its state on one path that explains all of them. */
  private List<TraceStep> run() {
    List<TraceStep> run = new ArrayList<>();
    Candidate at = current();
    for (int i = levels.size() - 1; i >= 0; i--) {
      Set<Candidate> level = new HashSet<>(levels.get(i));
      while (!level.contains(at)) {
        at = Objects.requireNonNull(at.parent);
      }
      run.add(
          new TraceStep(
              i == 0 ? Optional.empty() : Optional.of(calls.get(i - 1)), space.values(at.state)));
    }
    return run.reversed();
  }

  /** Returns the candidate to show. A call usually runs to its end, so that is the farthest one. */
  private Candidate current() {
    List<Candidate> all = space.hasInternalSteps() ? levels.getLast().reversed() : levels.getLast();
    return all.stream().filter(Candidate::isSound).findFirst().orElse(all.getFirst());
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
        true);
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
        refusals);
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
        nameRemarks(call),
        false,
        outcomes,
        space.aliases().all(),
        refusals);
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
        context.model().unbounded().explain(current().state.unbounded, Replay.only(call)));
  }
}
