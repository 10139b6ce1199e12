package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.term.ReadJournal;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The position of a thread that repeats a part of a search, in order to rebuild a run or to check
 * it. At such a position, operators have no side effects, and those whose results cannot be
 * recomputed return what the {@link ReadJournal} has recorded.
 */
public final class ReplayPosition extends SearchPosition {

  /** The level of a state whose level only the journal can tell. */
  public static final int UNKNOWN_LEVEL = -1;

  /** The kind of formula that is evaluated. */
  public enum Phase {
    /** The initial predicate or the next-state relation. Only their reads are in the journal. */
    GENERATION,

    /** A predicate on the expanded state, or on a step from it. */
    STEP,

    /** A predicate on a state that was generated. */
    SUCCESSOR
  }

  private final ReadJournal journal;
  private final Value @Nullable [] state;
  private final Phase phase;
  private final int levelIfUnrecorded;
  private @Nullable List<Value> reads;
  private int nextRead;
  private boolean hasMissed;

  /**
   * Creates a position in the expansion of a state, or in the initial predicate if {@code state} is
   * null. A level in the journal takes precedence over the given one.
   */
  public ReplayPosition(ReadJournal journal, Value @Nullable [] state, int level, Phase phase) {
    this.journal = journal;
    this.state = state;
    this.levelIfUnrecorded = state == null ? 0 : level;
    this.phase = phase;
    this.successor = phase == Phase.SUCCESSOR ? 0 : NO_SUCCESSOR;
  }

  /** Evaluates formulas at this position, and then restores the position of the thread. */
  public <T> T during(Supplier<T> work) {
    SearchPosition outer = current();
    setCurrent(this);
    try {
      return work.get();
    } finally {
      setCurrent(outer);
    }
  }

  /**
   * Runs a cross-check at this position, and returns empty if its outcome means nothing. This is so
   * if it needed a result that is not in the journal. It is also so if it failed after it had used
   * the journal, because another evaluator may ask for the results in another order.
   */
  public <T> Optional<T> attempt(Supplier<T> work) {
    try {
      T result = during(work);
      return hasMissed ? Optional.empty() : Optional.of(result);
    } catch (RuntimeException e) {
      if (hasMissed || hasUsedJournal()) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /**
   * Returns the next result that the search has recorded for this state.
   *
   * @throws EvaluationException if there is none
   */
  public Value recorded() {
    if (reads == null) {
      reads = phase == Phase.GENERATION ? journal.reads(state, expandedLevel()) : List.of();
    }
    if (nextRead == reads.size()) {
      throw miss();
    }
    return reads.get(nextRead++);
  }

  /** Returns whether a recorded result was used at this position. */
  public boolean hasUsedJournal() {
    return nextRead > 0;
  }

  @Override
  public int worker() {
    throw miss();
  }

  @Override
  public int level() {
    return levelFrom(expandedLevel());
  }

  private int expandedLevel() {
    int level = journal.level(state, levelIfUnrecorded);
    if (level == UNKNOWN_LEVEL) {
      throw miss();
    }
    return level;
  }

  @Override
  public List<Value[]> trace() {
    throw miss();
  }

  private EvaluationException miss() {
    hasMissed = true;
    return EvaluationException.unsupported("repeating a formula that reads more than the state");
  }
}
