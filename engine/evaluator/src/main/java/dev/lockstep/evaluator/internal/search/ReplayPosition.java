package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.term.ReadJournal;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.List;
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

  private final ReadJournal journal;
  private Value @Nullable [] state;
  private int level;
  private int nextRead;
  private boolean isExact = true;

  /** Creates the position for the initial predicate. */
  public ReplayPosition(ReadJournal journal) {
    this.journal = journal;
  }

  /**
   * Moves to the start of the expansion of a state, or of the initial predicate if {@code expanded}
   * is null. A level in the journal takes precedence over the given one.
   */
  public void moveTo(Value @Nullable [] expanded, int levelIfUnrecorded) {
    state = expanded;
    level = levelIfUnrecorded;
    successor = NO_SUCCESSOR;
    nextRead = 0;
  }

  /** Evaluates formulas at this position, and then restores the position of the thread. */
  public <T extends @Nullable Object> T during(Supplier<T> work) {
    SearchPosition outer = current();
    setCurrent(this);
    try {
      return work.get();
    } finally {
      setCurrent(outer);
    }
  }

  /** Evaluates formulas whose unprimed variables refer to a successor, such as invariants. */
  public <T> T atSuccessor(Supplier<T> work) {
    int outer = successor;
    successor = 0;
    try {
      return work.get();
    } finally {
      successor = outer;
    }
  }

  /**
   * Returns the next result that the search has recorded for this state.
   *
   * @throws EvaluationException if there is none
   */
  public Value recorded() {
    isExact = false;
    ReadJournal.Entry entry = journal.get(state);
    if (entry == null || successor != NO_SUCCESSOR || nextRead == entry.reads().size()) {
      throw unrepeatable();
    }
    return entry.reads().get(nextRead++);
  }

  /**
   * Returns whether everything that was evaluated at this position could be recomputed. Otherwise,
   * two evaluators may get different results although both are right.
   */
  public boolean isExact() {
    return isExact;
  }

  @Override
  public int worker() {
    isExact = false;
    return 0;
  }

  @Override
  public int level() {
    ReadJournal.Entry entry = journal.get(state);
    if (entry == null && level == UNKNOWN_LEVEL) {
      throw unrepeatable();
    }
    return levelFrom(entry == null ? level : entry.level());
  }

  @Override
  public List<Value[]> trace() {
    throw unrepeatable();
  }

  private EvaluationException unrepeatable() {
    isExact = false;
    return EvaluationException.unsupported("repeating a formula that reads more than the state");
  }
}
