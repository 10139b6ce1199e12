package dev.lockstep.evaluator.internal.code;

import dev.lockstep.evaluator.internal.term.Op;
import dev.lockstep.evaluator.internal.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which action with an {@link Op#MARK} an evaluator is running. If marked actions are
 * nested, the outermost one counts. This class is not thread-safe.
 */
public final class ActionTracker {

  /** The number that stands for no marked action. */
  public static final int NONE = -1;

  /** Receives the duration of each evaluation of a marked action. */
  public interface Timer {
    void add(int action, long nanos);
  }

  private int current = NONE;
  private @Nullable Timer timer;

  ActionTracker() {}

  /** Returns the number of the action that is running, or {@link #NONE}. */
  public int current() {
    return current;
  }

  /** Starts to measure the marked actions, or stops if {@code timer} is null. */
  public void setTimer(@Nullable Timer timer) {
    this.timer = timer;
  }

  /** Returns a step that runs {@code body} as the action with the given number. */
  ActionStep mark(int action, ActionStep body) {
    return new ActionStep() {
      @Override
      boolean execute(Value[] frame, int unassigned) {
        if (current != NONE) {
          return body.run(frame, unassigned);
        }
        Timer measuring = timer;
        long start = measuring == null ? 0 : System.nanoTime();
        current = action;
        try {
          return body.run(frame, unassigned);
        } finally {
          current = NONE;
          if (measuring != null) {
            measuring.add(action, System.nanoTime() - start);
          }
        }
      }
    };
  }
}
