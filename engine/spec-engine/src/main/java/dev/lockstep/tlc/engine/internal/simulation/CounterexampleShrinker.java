package dev.lockstep.tlc.engine.internal.simulation;

import dev.lockstep.common.internal.DeltaDebugging;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Shrinks a counterexample, which is given as a list of moves. A move holds the choices that
 * identify one step. The shrinker repeatedly removes some moves, along with the moves that then
 * become impossible, as long as the remaining run still ends in a violation. Its budget is a number
 * of steps rather than a time, so the result does not depend on the evaluator or the machine. This
 * class is not thread-safe.
 */
final class CounterexampleShrinker {

  private static final int MAX_STEPS = 30_000;

  private final WeightedActions actions;
  private final Supplier<StepCursor> start;
  private final BooleanSupplier isOver;
  private final boolean throwsErrors;
  private long steps;

  /**
   * Creates a shrinker.
   *
   * @param start supplies a new cursor at the initial state
   * @param throwsErrors whether an evaluation error ends the shrinking, so that TLC can take over
   */
  CounterexampleShrinker(
      WeightedActions actions,
      Supplier<StepCursor> start,
      BooleanSupplier isOver,
      boolean throwsErrors) {
    this.actions = actions;
    this.start = start;
    this.isOver = isOver;
    this.throwsErrors = throwsErrors;
  }

  List<SwarmMove> shorten(List<SwarmMove> moves) {
    // The blocks are removed from the end, because later moves depend on earlier ones.
    return new DeltaDebugging(2, () -> steps >= MAX_STEPS || isOver.getAsBoolean())
        .minimal(
            moves.reversed(),
            (fewer, _) -> {
              steps += fewer.size();
              return replayToViolation(fewer.reversed(), start.get()).map(List::reversed);
            })
        .reversed();
  }

  /**
   * Replays those moves that are still possible, and returns them if the resulting run ends in a
   * violation.
   */
  Optional<List<SwarmMove>> replayToViolation(List<SwarmMove> moves, StepCursor cursor) {
    try {
      Optional<List<SwarmMove>> made = replayPossibleMoves(moves, cursor);
      boolean isError = cursor.run().filter(TlcRun::hasError).isPresent();
      return isError ? Optional.empty() : made;
    } catch (RuntimeException | StackOverflowError e) {
      if (throwsErrors) {
        throw e;
      }
      // An evaluation error on a different path must not replace the original violation.
      return Optional.empty();
    }
  }

  private Optional<List<SwarmMove>> replayPossibleMoves(List<SwarmMove> moves, StepCursor cursor) {
    List<SwarmMove> made = new ArrayList<>();
    for (SwarmMove move : moves) {
      int target = move.replay(cursor, null);
      StepStatus status = target < 0 ? StepStatus.OUTSIDE : cursor.check(move.disjunct(), target);
      if (status != StepStatus.OUTSIDE) {
        made.add(move);
        if (status == StepStatus.VIOLATED) {
          return Optional.of(made);
        }
        cursor.take(move.disjunct(), target);
      }
    }
    for (int action = 0; action < actions.size(); action++) {
      if (actions.isEnabled(action, cursor)) {
        return Optional.empty();
      }
    }
    return cursor.recordDeadlock() ? Optional.of(made) : Optional.empty();
  }
}
