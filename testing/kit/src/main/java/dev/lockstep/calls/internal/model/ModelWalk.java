package dev.lockstep.calls.internal.model;

import dev.lockstep.calls.internal.CallSpec.Step;
import dev.lockstep.calls.internal.Caller;
import dev.lockstep.calls.internal.Outcome;
import dev.lockstep.calls.internal.model.ModelCalls.Operation;
import dev.lockstep.calls.internal.model.ModelSpec.State;
import dev.lockstep.common.internal.DeltaDebugging;
import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.common.internal.text.TextStyle;
import dev.lockstep.common.internal.text.TextTable;
import dev.lockstep.driver.internal.AdapterException;
import dev.lockstep.driver.internal.CodeThread;
import dev.lockstep.driver.internal.StepScript;
import dev.lockstep.driver.internal.StepTimeoutException;
import dev.lockstep.driver.internal.UnreadFailures;
import dev.lockstep.kit.internal.Budget;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.spec.ActionCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes one call at a time on a driver, and compares each outcome with that of a model. A call that
 * would block is not made. An instance serves one test, and is not thread-safe.
 */
public final class ModelWalk {
  /** The calls after which the search of all states starts no further level. */
  private static final int MAX_SEARCH_CALLS = 200_000;

  private static final int MAX_SHOWN_CALLS = 30;
  private static final Duration MAX_SHRINK_TIME = Duration.ofSeconds(10);

  /**
   * The result of a test.
   *
   * @param details the lines that follow the verdict and the warnings
   * @param cause the exception of the code at the difference, if any
   */
  public record Report(Assessment assessment, String details, @Nullable Throwable cause) {}

  /** The way in which the code is called. */
  public record Code(
      Supplier<?> drivers, CodeThread thread, Duration timeout, UnreadFailures unread) {}

  /** A difference at the end of some calls. The place is the last call, or else new or close. */
  private record Difference(
      List<ActionCall> calls,
      String place,
      String actual,
      String expected,
      @Nullable Throwable cause) {}

  private final ModelSpec spec;
  private final State start;
  private final Caller caller;
  private final Code code;
  private final Budget budget;
  private final long startNanos = System.nanoTime();
  private final List<String> lines = new ArrayList<>();
  private final Set<String> called = new HashSet<>();
  private Optional<Difference> found = Optional.empty();
  private Optional<Diagnostic> reason = Optional.empty();
  private long callCount;
  private boolean hasResult;

  /** Prepares a test. The caller closes the spec and the thread. */
  public ModelWalk(ModelSpec spec, Code code, Budget budget) {
    this.spec = spec;
    this.start = spec.initialStates().getFirst();
    this.caller = spec.caller(start);
    this.code = code;
    this.budget = budget;
  }

  /** Makes every call in every state, or in as many levels of states as a test can afford. */
  public void cover() {
    Set<State> seen = new HashSet<>(Set.of(start));
    Map<State, List<ActionCall>> level = Map.of(start, List.of());
    int depth = 0;
    long covered = 0;
    do {
      Map<State, List<ActionCall>> next = new LinkedHashMap<>();
      for (Map.Entry<State, List<ActionCall>> source : level.entrySet()) {
        for (ActionCall call : spec.calls(source.getKey())) {
          for (Step<State> step : spec.steps(source.getKey(), call)) {
            List<ActionCall> path = new ArrayList<>(source.getValue());
            path.add(call);
            if (!test(path, covered)) {
              return;
            } else if (seen.add(step.target())) {
              next.put(step.target(), path);
            }
          }
        }
        covered++;
      }
      level = next;
      depth++;
    } while (!level.isEmpty()
        && callCount + (long) level.size() * spec.calls(start).size() * (depth + 1)
            <= MAX_SEARCH_CALLS);
    lines.add(
        level.isEmpty()
            ? "every call made in all " + TextFormats.count(covered, "state") + " of the model"
            : "every call made in the %s within %s of the start; the model has more"
                .formatted(
                    TextFormats.count(covered, "state"), TextFormats.count(depth - 1, "call")));
  }

  /** Makes this number of calls on random walks of up to {@code maxLength}. */
  public void walk(long seed, long calls, int maxLength) {
    Random random = new Random(seed);
    long end = callCount + calls;
    int walks = 0;
    while (callCount < end && found.isEmpty() && reason.isEmpty()) {
      // Lengths of all magnitudes test both the start and large states.
      long length = Math.round(Math.pow(maxLength, 1 - Math.pow(random.nextDouble(), 1.5)));
      List<ActionCall> path = randomPath(random, Math.min(length, end - callCount));
      walks++;
      if (path.isEmpty() || !test(path, 0)) {
        break;
      }
    }
    if (walks > 0) {
      lines.add(
          "%s on %s (seed %d)"
              .formatted(
                  TextFormats.count(calls - (end - callCount), "call"),
                  TextFormats.count(walks, "random walk"),
                  seed));
    }
  }

  /**
   * Draws a walk that favours some methods, so that a collection also gets large or stays small.
   */
  private List<ActionCall> randomPath(Random random, long length) {
    List<Operation> weighted = new ArrayList<>();
    for (Operation operation : spec.operations()) {
      weighted.addAll(Collections.nCopies(1 << (2 * random.nextInt(3)), operation));
    }
    List<ActionCall> path = new ArrayList<>();
    State state = start;
    while (path.size() < length) {
      ActionCall call = any(any(weighted, random).calls(), random);
      if (spec.steps(state, call).isEmpty()) {
        State here = state;
        List<ActionCall> enabled =
            spec.calls(here).stream().filter(other -> !spec.steps(here, other).isEmpty()).toList();
        if (enabled.isEmpty()) {
          break;
        }
        call = any(enabled, random);
      }
      path.add(call);
      state = spec.steps(state, call).getFirst().target();
    }
    return path;
  }

  private static <T> T any(List<T> choices, Random random) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** Makes the calls of a {@link StepScript}. */
  public void replay(List<String> script) {
    List<ActionCall> calls = StepScript.parse(script, spec.modelValues()).calls();
    int enabled = expectedOutcomes(calls).size();
    found = run(calls.subList(0, enabled));
    if (enabled < calls.size()) {
      reason =
          Optional.of(
              ResultCode.INCOMPLETE_REPLAY.with(
                  "the model blocks at call %d, %s".formatted(enabled + 1, calls.get(enabled))));
    }
    lines.add(TextFormats.count(callCount, "call") + " replayed");
    spec.operations().forEach(operation -> called.add(operation.signature()));
  }

  /** Tests a path, shrinks it if it fails, and returns whether the test goes on. */
  private boolean test(List<ActionCall> path, long states) {
    reason = budget.reasonToStop(states, Duration.ofNanos(System.nanoTime() - startNanos));
    if (reason.isEmpty()) {
      found = run(path);
    }
    if (found.isPresent() && !(found.get().cause instanceof StepTimeoutException)) {
      long before = callCount;
      long deadline = System.nanoTime() + MAX_SHRINK_TIME.toNanos();
      new DeltaDebugging(/* maxGroup= */ 2, () -> System.nanoTime() - deadline > 0)
          .minimal(found.get().calls, (shorter, from) -> reproduce(shorter));
      callCount = before;
    }
    return found.isEmpty() && reason.isEmpty();
  }

  private Optional<List<ActionCall>> reproduce(List<ActionCall> calls) {
    Optional<Difference> shorter = run(calls.subList(0, expectedOutcomes(calls).size()));
    found = shorter.or(() -> found);
    return shorter.map(Difference::calls);
  }

  /** Returns the model's outcomes for some calls, up to the first call that blocks. */
  private List<Outcome> expectedOutcomes(List<ActionCall> calls) {
    List<Outcome> outcomes = new ArrayList<>();
    State state = start;
    for (ActionCall call : calls) {
      List<Step<State>> steps = spec.steps(state, call);
      if (steps.isEmpty()) {
        break;
      }
      outcomes.add(steps.getFirst().outcome());
      state = steps.getFirst().target();
    }
    return outcomes;
  }

  /** Makes enabled calls on a new driver, and returns the first difference. */
  private Optional<Difference> run(List<ActionCall> calls) {
    List<Outcome> expected = expectedOutcomes(calls);
    Object[] driver = new Object[1];
    Optional<Difference> difference =
        compare(
            List.of(),
            "the constructor",
            Outcome.DONE,
            () -> {
              driver[0] = code.drivers.get();
              return Outcome.DONE;
            });
    for (int i = 0; i < calls.size() && difference.isEmpty(); i++) {
      ActionCall call = calls.get(i);
      callCount++;
      hasResult |= !expected.get(i).equals(Outcome.DONE);
      called.add(spec.operation(call).signature());
      difference =
          compare(calls.subList(0, i + 1), "", expected.get(i), () -> caller.call(driver[0], call));
    }
    Optional<Difference> atClose =
        compare(
            calls,
            "close",
            Outcome.DONE,
            () -> {
              if (driver[0] instanceof AutoCloseable resource) {
                resource.close();
              }
              code.unread.throwFailedAssertion();
              return Outcome.DONE;
            });
    code.unread.endPath(() -> new StepScript(0, calls).toJava());
    return difference.or(() -> atClose);
  }

  private Optional<Difference> compare(
      List<ActionCall> calls, String place, Outcome expected, Callable<Outcome> action) {
    Outcome outcome;
    Throwable cause = null;
    try {
      outcome =
          code.thread.call(
              () -> code.unread.during(action), code.timeout, new StepScript(0, calls)::toJava);
    } catch (StepTimeoutException e) {
      String late = "no answer within " + TextFormats.duration(code.timeout);
      return Optional.of(new Difference(calls, place, late, expected.toString(), e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the test's thread was interrupted", e);
    } catch (ExecutionException e) {
      cause = Objects.requireNonNull(e.getCause());
      if (cause instanceof AdapterException misfit) {
        throw new IllegalArgumentException(misfit.getMessage(), misfit.getCause());
      } else if (cause instanceof OutOfMemoryError exhausted) {
        throw exhausted;
      }
      outcome = Outcome.threw(cause);
    }
    return outcome.fits(expected)
        ? Optional.empty()
        : Optional.of(new Difference(calls, place, outcome.toString(), expected.toString(), cause));
  }

  /** Returns the result of the calls so far, before the effects of its warnings are applied. */
  public Report report() {
    if (found.isPresent()) {
      return new Report(
          Assessment.of(Verdict.VIOLATED, List.of()), describe(found.get()), found.get().cause);
    }
    List<Diagnostic> warnings = new ArrayList<>(spec.warnings());
    code.unread.warning().ifPresent(warnings::add);
    if (!hasResult && reason.isEmpty()) {
      warnings.add(
          ResultCode.NOTHING_OBSERVED.with(
              "no call has returned a value; call a method that shows the state too"));
    }
    List<String> uncalled =
        spec.operations().stream()
            .map(Operation::signature)
            .filter(each -> !called.contains(each))
            .toList();
    if (!uncalled.isEmpty() && reason.isEmpty()) {
      warnings.add(ResultCode.UNTAKEN_ACTION.with("never called: " + String.join(", ", uncalled)));
    }
    lines.add("code and model agree on these calls; other runs were not tested");
    return new Report(
        new Assessment(reason.isPresent() ? Verdict.INCONCLUSIVE : Verdict.HOLDS, reason, warnings),
        String.join("\n", lines).indent(2),
        null);
  }

  private String describe(Difference difference) {
    List<ActionCall> calls = difference.calls;
    List<Outcome> expected = expectedOutcomes(calls);
    int agreeing = calls.size() - (difference.place.isEmpty() ? 1 : 0);
    TextTable table = new TextTable("step", "call", "code", "model");
    for (int i = Math.max(0, agreeing - MAX_SHOWN_CALLS); i < agreeing; i++) {
      table.row(i + 1, calls.get(i), expected.get(i), "");
    }
    Object last = difference.place.isEmpty() ? calls.getLast() : difference.place;
    table.row(agreeing + 1, last, difference.actual, difference.expected);
    return (lines.isEmpty() ? "" : String.join("\n", lines).indent(2))
        + "\n  The code differs from the model at %s\n\n".formatted(last)
        + table.render(2, TextStyle.PLAIN)
        + "To repeat these steps, add this to driver(...):\n  .replay(%s).assertHolds();"
            .formatted(new StepScript(0, calls).toJava());
  }
}
