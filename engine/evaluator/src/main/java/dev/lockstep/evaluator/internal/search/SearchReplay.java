package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.code.Evaluator;
import dev.lockstep.evaluator.internal.search.ReplayPosition.Phase;
import dev.lockstep.evaluator.internal.search.SearchCheckpoints.MismatchException;
import dev.lockstep.evaluator.internal.store.FingerprintSet;
import dev.lockstep.evaluator.internal.store.LongLog;
import dev.lockstep.evaluator.internal.store.PredecessorLog;
import dev.lockstep.evaluator.internal.store.StateBlock;
import dev.lockstep.evaluator.internal.store.StateList;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Recomputes the fingerprints and the state graph of a checkpoint from the origins of its states,
 * one level at a time. It checks no property again, and has no side effects.
 *
 * <p>Origins depend only on the order of successors. If that order had changed, a replay would
 * compute other states. It therefore verifies that its states satisfy the constraints and are
 * distinct, and that the unexpanded ones equal the stored ones. Each state is then a successor of
 * an expanded state of the checkpoint, and so belongs to the checkpoint. Their number is the same,
 * so none is missing.
 */
final class SearchReplay {

  /** The number of blocks of a level that are cached. Each former worker needs about two. */
  private static final int CACHED_BLOCKS = 128;

  private final SearchModel model;
  private final SearchOptions options;
  private final FingerprintSet seen;
  private final SearchLogs logs;
  private final CompiledModel compiled;
  private final StateBatch batch;

  /** The ranges of the numbers of the unexpanded states, from the first number to the end. */
  private final NavigableMap<Long, Long> unexpanded = new TreeMap<>();

  /** The checksum of the stored unexpanded states, minus that of the recomputed ones. */
  private long difference;

  private @Nullable SearchObserver observer;

  /** The number of the next state, and its origin. The origin is null after the last state. */
  private long number;

  private @Nullable Long origin;

  SearchReplay(SplitModel split, SearchOptions options, FingerprintSet seen, SearchLogs logs) {
    this.model = split.model();
    this.options = options;
    this.seen = seen;
    this.logs = logs;
    this.compiled = new CompiledModel(split, options.workerBytes());
    this.batch = compiled.batch;
  }

  long fingerprint(Value[] values, int offset) {
    return compiled.fingerprint(Arrays.copyOfRange(values, offset, offset + model.variables()));
  }

  /** Notes stored states of the queue, which the replay must arrive at. */
  void expectUnexpanded(StateBlock block) {
    unexpanded.put(block.number(block.from()), block.number(block.to()));
    for (int i = block.from(); i < block.to(); i++) {
      difference += checksum(block.number(i), block.values(), i * model.variables());
    }
  }

  private long checksum(long stateNumber, Value[] values, int offset) {
    return Value.mix(stateNumber + StateBatch.hash(values, offset, model.variables()));
  }

  private boolean isUnexpanded(long stateNumber) {
    Map.Entry<Long, Long> range = unexpanded.floorEntry(stateNumber);
    return range != null && stateNumber < range.getValue();
  }

  /**
   * Fills the fingerprint set, the log of fingerprints and the observers.
   *
   * @throws MismatchException if the model does not lead to the states of the checkpoint
   */
  void run(SearchObserver.@Nullable Factory observers) {
    observer = observers == null ? null : observers.create(compiled.evaluator);
    LongLog.Reader origins = logs.origins().reader();
    advance(origins);
    StateList states = newList();
    try {
      addInitialStates(origins, states);
      long first = 0;
      for (int level = 1; first < number; level++) {
        long end = number;
        try (StateList previous = states) {
          states = newList();
          observeLevel(previous, first, end);
          addSuccessors(origins, previous, first, level, states);
        }
        first = end;
      }
    } finally {
      states.close();
    }
    if (origin != null || difference != 0) {
      throw new MismatchException();
    }
    if (observers != null) {
      observers.flush();
    }
  }

  private StateList newList() {
    return new StateList(model.variables(), CACHED_BLOCKS, options.folder());
  }

  private void advance(LongLog.Reader origins) {
    EvaluationException.throwIfInterrupted();
    origin = origins.hasNext() ? origins.next() : null;
  }

  private void addInitialStates(LongLog.Reader origins, StateList states) {
    StateEnumeration initial =
        new StateEnumeration() {
          @Override
          boolean visit(Value[] values, int offset, long ordinal) {
            if (origin != null && origin == PredecessorLog.initialOrigin(ordinal)) {
              batch.begin(null, 0, 0);
              batch.accept(values, offset);
              compiled.applyStateConstraints(0);
              compiled.reduce(0);
              add(0, states, origins);
              if (observer != null) {
                observer.initial(batch.values(), batch.offset(0), batch.fingerprint(0));
              }
            }
            return origin != null && origin < 0;
          }
        };
    Evaluator generator = new Evaluator(model.terms(), options.workerBytes() / 4);
    at(null, 0, () -> initial.run(generator.relation(model.init())));
  }

  /** Adds the states whose predecessors are in {@code level}, whose first number is given. */
  private void addSuccessors(
      LongLog.Reader origins, StateList level, long first, int depth, StateList next) {
    long end = number;
    while (origin != null && PredecessorLog.predecessorOf(origin) < end) {
      long predecessor = PredecessorLog.predecessorOf(origin);
      if (predecessor < first) {
        throw new MismatchException();
      }
      Value[] state = level.get(predecessor - first);
      at(state, depth, () -> addSuccessorsOf(state, predecessor, origins, next));
    }
  }

  private void addSuccessorsOf(
      Value[] state, long stateNumber, LongLog.Reader origins, StateList next) {
    compiled.generate(state, 0, compiled.fingerprint(state));
    while (origin != null && PredecessorLog.predecessorOf(origin) == stateNumber) {
      int ordinal = (int) PredecessorLog.ordinalOf(origin);
      if (ordinal >= batch.size()) {
        throw new MismatchException();
      }
      classify(state, ordinal);
      add(ordinal, next, origins);
    }
  }

  /** Adds a state of the batch under the next number. */
  private void add(int index, StateList states, LongLog.Reader origins) {
    long fingerprint = batch.fingerprint(index);
    if (fingerprint == StateBatch.OUTSIDE_MODEL || !seen.add(fingerprint)) {
      throw new MismatchException();
    }
    logs.fingerprints().append(new long[] {fingerprint}, 1);
    states.add(batch.copyOf(index));
    if (isUnexpanded(number)) {
      difference -= checksum(number, batch.values(), batch.offset(index));
    }
    number++;
    advance(origins);
  }

  private void observeLevel(StateList level, long first, long end) {
    for (long each = first; observer != null && each < end; each++) {
      EvaluationException.throwIfInterrupted();
      if (!isUnexpanded(each)) {
        Value[] state = level.get(each - first);
        long fingerprint = compiled.fingerprint(state);
        expand(state, fingerprint);
        observer.expanded(state, 0, fingerprint, batch.retainInModel());
      }
    }
  }

  /** Returns a state of the cross-check's sample, with today's checksum of its successors. */
  SampledState sample(Value[] state, int level) {
    at(state, level, () -> expand(state, compiled.fingerprint(state)));
    return SampledState.of(state, level, batch);
  }

  private void expand(Value[] state, long fingerprint) {
    compiled.generate(state, 0, fingerprint);
    for (int i = 0; i < batch.size(); i++) {
      classify(state, i);
    }
  }

  private void classify(Value[] state, int index) {
    compiled.applyStateConstraints(index);
    compiled.evaluator.setState(state, 0);
    compiled.applyActionConstraints(index);
    compiled.reduce(index);
  }

  /** Evaluates formulas as in the expansion of a state, or of the initial predicate for null. */
  private void at(Value @Nullable [] state, int level, Runnable work) {
    ReplayPosition position =
        new ReplayPosition(model.terms().journal(), state, level, Phase.GENERATION);
    compiled.position = position;
    position.during(
        () -> {
          work.run();
          return true;
        });
  }
}
