package dev.lockstep.search;

import dev.lockstep.tlc.SpecException;
import dev.lockstep.trace.TraceException;
import java.util.OptionalInt;

/**
 * Finds out whether more hidden steps get a search past the event at which it failed. It doubles
 * the number of further steps until the event is passed, hidden steps lead to no new state, or it
 * has compared as many steps as the search may keep states.
 */
final class LargerBounds {

  /**
   * The result of trying larger bounds.
   *
   * @param extra the number of further hidden steps with which the event is passed
   * @param isExhaustive whether no number of hidden steps passes the event
   */
  record Result(OptionalInt extra, boolean isExhaustive) {}

  /** Creates an expander that allows further hidden steps. */
  @FunctionalInterface
  interface Expanders {
    Expander with(int extra, Meter meter);
  }

  private static final int MAX_EXTRA = 1 << 20;

  /** The run need not pass through the states in which the spec has an error. */
  private static final int MAX_ERRORS = 100;

  private LargerBounds() {}

  /** Searches from the level {@code from} up to the event with the number {@code target}. */
  static Result search(Schedule schedule, Level from, long target, Expanders expanders, Meter meter)
      throws TraceException {
    try {
      for (int extra = 1; extra <= MAX_EXTRA; extra *= 2) {
        Expander expander = expanders.with(extra, meter);
        expander.tolerateErrors(MAX_ERRORS);
        Sweep sweep = new Sweep(schedule, expander, meter);
        Level level = from;
        while (level.number() < target && level.hasSoundNode()) {
          level = sweep.advance(level, Quotient.NONE);
        }
        if (level.hasSoundNode()) {
          return new Result(OptionalInt.of(extra), false);
        }
        if (!expander.wasCutOff()) {
          return new Result(OptionalInt.empty(), !expander.hasSkippedErrors());
        }
      }
    } catch (OutOfBudgetException | SpecException e) {
      // The states beyond the user's bound are too many or cannot be evaluated. The violation
      // stands within the bound, and its warning names the bound.
    }
    return new Result(OptionalInt.empty(), false);
  }
}
