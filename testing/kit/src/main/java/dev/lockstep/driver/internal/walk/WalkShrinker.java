package dev.lockstep.driver.internal.walk;

import dev.lockstep.common.internal.DeltaDebugging;
import dev.lockstep.driver.internal.code.CodeUnderTest;
import dev.lockstep.driver.internal.contract.DriverException;
import dev.lockstep.driver.internal.contract.Finding;
import dev.lockstep.driver.internal.judge.FindingException;
import dev.lockstep.driver.internal.judge.Findings;
import dev.lockstep.driver.internal.judge.ModelState;
import dev.lockstep.driver.internal.judge.TrialContext;
import dev.lockstep.driver.internal.judge.TrialWalk;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.value.TlaValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Removes steps from a walk as long as the same action shows the same kind of difference.
 *
 * <p>The arguments of later steps often depend on the removed ones, as the version in a message
 * does. A step that the spec no longer allows is therefore replaced by one that differs only in its
 * numbers, or else is left out.
 */
public final class WalkShrinker {
  private static final Duration MAX_TIME = Duration.ofSeconds(10);
  private static final int MAX_SLIDING_BLOCK = 4;

  private final TrialContext context;
  private final CodeUnderTest code;
  private final int start;

  /** Whether the code has failed while it was closed, so that each attempt must close it. */
  private final boolean endsWalks;

  private final long startNanos = System.nanoTime();
  private Finding best;
  private List<Attempt> attempts = List.of();

  /** A step of the walk, with whether the spec allowed it and whether it changed the state. */
  private record Attempt(ActionCall call, boolean wasAllowed, boolean hadEffect) {}

  /** Prepares the search for a walk that has ended with a finding. */
  public WalkShrinker(TrialContext context, CodeUnderTest code, TrialWalk walk, Finding found) {
    this.context = context;
    this.code = code;
    this.start = walk.firstState();
    this.endsWalks = walk.hasEnded();
    this.best = found;
  }

  /** Returns the finding with the shortest run that was found. */
  public Finding shrink() throws DriverException {
    if (best.kind() == Finding.Kind.TIMED_OUT || (best.action().isEmpty() && !endsWalks)) {
      return best;
    }
    if (!reproduces(best.calls().stream().map(call -> new Attempt(call, false, true)).toList())) {
      return Findings.notRepeated(best);
    }
    int before;
    do {
      before = attempts.size();
      removeAll(attempt -> !attempt.hadEffect());
      for (String name :
          attempts.stream().map(attempt -> attempt.call().name()).distinct().toList()) {
        removeAll(attempt -> attempt.call().name().equals(name));
      }
      for (List<Object> shape :
          attempts.stream().map(attempt -> shape(attempt.call())).distinct().toList()) {
        removeAll(attempt -> shape(attempt.call()).equals(shape));
        removeRepetitions(shape);
      }
      removeBlocks();
    } while (attempts.size() < before && hasTime());
    return best;
  }

  private void removeAll(Predicate<Attempt> unwanted) throws DriverException {
    List<Attempt> fewer = new ArrayList<>(attempts);
    if (hasTime() && fewer.subList(0, removable().size()).removeIf(unwanted)) {
      reproduces(fewer);
    }
  }

  /** Keeps only the last of consecutive steps with this shape. */
  private void removeRepetitions(List<Object> shape) throws DriverException {
    List<Attempt> fewer = new ArrayList<>();
    boolean previousHasShape = false;
    for (Attempt attempt : attempts) {
      boolean hasShape = shape(attempt.call()).equals(shape);
      if (hasShape && previousHasShape) {
        fewer.removeLast();
      }
      fewer.add(attempt);
      previousHasShape = hasShape;
    }
    if (fewer.size() < attempts.size() && hasTime()) {
      reproduces(fewer);
    }
  }

  private void removeBlocks() throws DriverException {
    Set<List<Attempt>> tried = new HashSet<>();
    new DeltaDebugging(MAX_SLIDING_BLOCK, () -> !hasTime())
        .<Attempt, DriverException, DriverException>minimal(
            removable(),
            (fewer, _) -> {
              List<Attempt> candidate = new ArrayList<>(fewer);
              candidate.addAll(attempts.subList(removable().size(), attempts.size()));
              return tried.add(candidate) && reproduces(candidate)
                  ? Optional.of(removable())
                  : Optional.empty();
            });
  }

  /** Returns the steps without the last one, if the difference is in that step. */
  private List<Attempt> removable() {
    return attempts.subList(0, attempts.size() - (endsWalks || best.isAboutOffers() ? 0 : 1));
  }

  /** Takes the steps, and keeps them if they show the difference. */
  private boolean reproduces(List<Attempt> candidate) throws DriverException {
    TrialWalk walk = new TrialWalk(context, code, start);
    List<Attempt> taken = new ArrayList<>();
    try {
      walk.start();
      for (Attempt attempt : candidate) {
        if (walk.isLeftOpen() || context.hasTooManyStates(walk)) {
          return false;
        }
        Set<ActionCall> allowed = walk.possibleCalls();
        Optional<ActionCall> call =
            !attempt.wasAllowed() || context.isAmong(attempt.call(), allowed)
                ? Optional.of(attempt.call())
                : allowed.stream()
                    .filter(other -> shape(other).equals(shape(attempt.call())))
                    .findFirst();
        if (call.isPresent()) {
          List<ModelState> before = walk.states();
          boolean isAllowed = context.isAmong(call.get(), allowed);
          taken.add(new Attempt(call.get(), isAllowed, true));
          walk.take(call.get());
          taken.set(
              taken.size() - 1, new Attempt(call.get(), isAllowed, !before.equals(walk.states())));
        }
      }
      if (best.isAboutOffers() && !walk.isLeftOpen()) {
        walk.askEnabled();
      }
      if (endsWalks) {
        walk.end();
      }
      return false;
    } catch (FindingException e) {
      Finding found = e.finding();
      boolean isSame =
          found.kind() == best.kind()
              && found.action().map(ActionCall::name).equals(best.action().map(ActionCall::name));
      if (isSame) {
        best = found;
        attempts = taken;
      }
      return isSame;
    } catch (SpecException e) {
      // The spec cannot be evaluated along these steps, which must not hide the known difference.
      return false;
    }
  }

  /** Returns the name of a call and the strings and model values in its arguments. */
  private static List<Object> shape(ActionCall call) {
    return List.of(call.name(), List.copyOf(TlaValue.sequence(call.arguments()).atoms()));
  }

  private boolean hasTime() {
    return System.nanoTime() - startNanos < MAX_TIME.toNanos();
  }
}
