package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.term.ReadJournal;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** The position of a {@link SearchWorker}. It also collects the worker's entries of the journal. */
final class WorkerPosition extends SearchPosition {

  private final int worker;
  private final StateBatch batch;
  private final ReadJournal journal;
  private final LongFunction<List<Value[]>> runs;
  private final List<Value> reads = new ArrayList<>();

  private long number = SearchFinding.NO_STATE;
  private int level;
  private boolean isSeeded = true;

  /** Whether the initial predicate or the next-state relation is being evaluated. */
  boolean isGenerating;

  /**
   * Creates the position for the initial predicate.
   *
   * @param runs returns the run that leads to the state with a given number
   */
  WorkerPosition(
      int worker, StateBatch batch, ReadJournal journal, LongFunction<List<Value[]>> runs) {
    this.worker = worker;
    this.batch = batch;
    this.journal = journal;
    this.runs = runs;
  }

  /** Moves to the state that is expanded next. */
  void begin(long stateNumber, int stateLevel) {
    number = stateNumber;
    level = stateLevel;
    successor = NO_SUCCESSOR;
    isSeeded = false;
  }

  /**
   * Writes what was read since {@link #begin} to the journal.
   *
   * @param keepsLevel whether to write the level of the state as well
   */
  void finish(boolean keepsLevel) {
    if (keepsLevel || !reads.isEmpty()) {
      Value[] state = number == SearchFinding.NO_STATE ? null : batch.copyOfBase();
      if (keepsLevel) {
        journal.putLevel(state, level);
      }
      if (!reads.isEmpty()) {
        journal.putReads(state, level, reads);
        reads.clear();
      }
    }
  }

  @Override
  public int worker() {
    return worker;
  }

  @Override
  public int level() {
    return levelFrom(level);
  }

  @Override
  public List<Value[]> trace() {
    List<Value[]> run = new ArrayList<>();
    if (number != SearchFinding.NO_STATE) {
      run.addAll(runs.apply(number));
    }
    if (successor != NO_SUCCESSOR) {
      run.add(batch.copyOf(successor));
    }
    return run;
  }

  @Override
  public void record(Value result) {
    if (isGenerating) {
      reads.add(result);
    }
  }

  @Override
  public Value @Nullable [] takeUnseededState() {
    Value[] state = isSeeded ? null : batch.copyOfBase();
    isSeeded = true;
    return state;
  }
}
