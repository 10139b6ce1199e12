package dev.lockstep.tlc.engine.internal.recording;

import dev.lockstep.evaluator.internal.code.ActionTracker;
import dev.lockstep.evaluator.internal.code.CompiledFormula;
import dev.lockstep.evaluator.internal.code.Evaluator;
import dev.lockstep.evaluator.internal.search.StepObserver;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.engine.internal.checking.ActionCoverage;
import dev.lockstep.tlc.engine.internal.compiler.ActionMarks;
import dev.lockstep.tlc.engine.internal.compiler.TermCompiler;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.engine.internal.interpreted.NextRelation;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.SemanticNode;

/**
 * Collects the {@link ActionCoverage} of a search by Lockstep's engine. Each step is counted when
 * the search generates it, so nothing is evaluated twice. This class is thread-safe.
 */
final class CompiledCoverage implements StepObserver.Factory {

  /**
   * A worker measures the time in its first states, and afterwards in one of this many states.
   * Reading the clock can take longer than evaluating an action.
   */
  private static final int TIMING_INTERVAL = 64;

  private final ActionCoverage coverage;
  private final BindingTree bindings;

  CompiledCoverage(LoadedSpec spec, ActionCoverage coverage, TermCompiler translator) {
    this.coverage = coverage;
    this.bindings = BindingTree.of(spec.next(), coverage, translator);
  }

  /** Returns the marks that label each step with its row of {@code coverage}. */
  static ActionMarks marks(NextRelation next, ActionCoverage coverage) {
    // The same formula has several rows if its module is instantiated several times.
    IdentityHashMap<SemanticNode, TreeMap<String, Integer>> rows = new IdentityHashMap<>();
    next.forEachLeaf(
        (label, leaf) ->
            rows.computeIfAbsent(leaf.formula(), formula -> new TreeMap<>())
                .put(label, coverage.rowOf(leaf)));
    return (formula, operator) -> {
      TreeMap<String, Integer> byLabel = rows.get(formula);
      if (byLabel == null) {
        return ActionTracker.NONE;
      }
      return byLabel.size() == 1
          ? byLabel.firstEntry().getValue()
          : byLabel.getOrDefault(operator, ActionTracker.NONE);
    };
  }

  @Override
  public StepObserver create(Evaluator generator, ToLongFunction<Value[]> fingerprints) {
    return new Observer(generator, coverage.newTally(), bindings);
  }

  /**
   * The observer of one worker. As with TLC, a state counts only if all its successors have passed
   * the checks.
   */
  private static final class Observer implements StepObserver {
    private final Evaluator generator;
    private final ActionCoverage.Tally tally;
    private final AttemptCounter attempts;
    private final ActionTracker.Timer exact;
    private final ActionTracker.Timer sampled;
    private long states;
    private Value[] source = {};
    private int sourceOffset;

    /** The rows of the steps from the source. A step outside the model has the row's complement. */
    private int[] steps = new int[16];

    private int size;

    Observer(Evaluator generator, ActionCoverage.Tally tally, BindingTree bindings) {
      this.generator = generator;
      this.tally = tally;
      this.attempts = new AttemptCounter(bindings, generator, tally);
      this.exact = tally::addNanos;
      this.sampled = (row, nanos) -> tally.addNanos(row, nanos * TIMING_INTERVAL);
    }

    @Override
    public void expanding(Value[] values, int offset, long fingerprint) {
      source = values;
      sourceOffset = offset;
      size = 0;
      states++;
      ActionTracker.Timer timer = states % TIMING_INTERVAL == 0 ? sampled : null;
      generator.actions().setTimer(states < TIMING_INTERVAL ? exact : timer);
    }

    @Override
    public void generated(int action, Value[] values, int offset, long fingerprint, Fate fate) {
      if (action == ActionTracker.NONE) {
        throw EvaluationException.unsupported("coverage of a step that several actions share");
      }
      if (size == steps.length) {
        steps = Arrays.copyOf(steps, 2 * size);
      }
      steps[size++] = fate == Fate.OUTSIDE ? ~action : action;
    }

    @Override
    public void expanded() {
      for (int i = 0; i < size; i++) {
        tally.addStep(Math.max(steps[i], ~steps[i]), steps[i] >= 0);
      }
      generator.setState(source, sourceOffset);
      attempts.count(1);
    }
  }

  /** A node of the {@link BindingTree}, compiled for one worker. */
  private static final class AttemptCounter {
    private final BindingTree tree;
    private final Evaluator evaluator;
    private final ActionCoverage.Tally tally;
    private final @Nullable CompiledFormula items;
    private final int[] rows;
    private final long[] attempts;
    private final AttemptCounter[] nested;

    AttemptCounter(BindingTree tree, Evaluator evaluator, ActionCoverage.Tally tally) {
      this.tree = tree;
      this.evaluator = evaluator;
      this.tally = tally;
      this.items = tree.items == null ? null : evaluator.formula(tree.items);
      this.rows = tree.attempts.keySet().stream().mapToInt(Integer::intValue).toArray();
      this.attempts = tree.attempts.values().stream().mapToLong(Long::longValue).toArray();
      this.nested =
          tree.nested.stream()
              .map(inner -> new AttemptCounter(inner, evaluator, tally))
              .toArray(AttemptCounter[]::new);
    }

    /** Counts the attempts below this node, which is reached {@code times} times. */
    void count(long times) {
      if (items == null) {
        countBody(times);
        return;
      }
      Value[] values;
      try {
        values = items.value().items();
      } catch (EvaluationException e) {
        if (e.isUnsupported()) {
          throw e;
        }
        // Either an earlier conjunct guards the quantifier, or the search reports this error.
        return;
      }
      if (tree.isNameUsed) {
        for (Value value : values) {
          evaluator.bind(tree.slot, value);
          countBody(times);
        }
      } else if (values.length > 0) {
        countBody(times * values.length);
      }
    }

    private void countBody(long times) {
      for (int i = 0; i < rows.length; i++) {
        tally.addAttempts(rows[i], times * attempts[i]);
      }
      for (AttemptCounter inner : nested) {
        inner.count(times);
      }
    }
  }
}
