package dev.lockstep.tlc.internal.sessions;

import dev.lockstep.evaluator.internal.code.CompiledFormula;
import dev.lockstep.evaluator.internal.code.CompiledRelation;
import dev.lockstep.evaluator.internal.code.Evaluator;
import dev.lockstep.evaluator.internal.code.StateSink;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An evaluator, together with the compiled code of the terms that it has evaluated so far. This
 * class is not thread-safe: one thread at a time borrows an instance. If this evaluator cannot
 * answer a query, it throws {@link EvaluationException}, and TLC must answer the query instead.
 */
public final class EvaluatorSession implements AutoCloseable {

  private final EvaluatorPool owner;
  private final Evaluator evaluator;
  private final Collector collector;
  private @Nullable CompiledFormula[] formulas = new CompiledFormula[0];
  private @Nullable CompiledRelation[] relations = new CompiledRelation[0];

  EvaluatorSession(EvaluatorPool owner, Evaluator evaluator, int variables) {
    this.owner = owner;
    this.evaluator = evaluator;
    this.collector = new Collector(variables);
  }

  public void setState(Value[] state) {
    evaluator.setState(state, 0);
  }

  public void setNext(Value[] state) {
    evaluator.setNext(state, 0);
  }

  public void bind(int slot, Value value) {
    evaluator.bind(slot, value);
  }

  public Value value(LazyTerm term) {
    return formula(term).value();
  }

  public boolean holds(LazyTerm predicate) {
    return formula(predicate).holds();
  }

  /**
   * Returns the successor states of an action, with duplicates wherever TLC would generate them.
   */
  public List<Value[]> targets(LazyTerm action) {
    if (action.number >= relations.length) {
      relations = Arrays.copyOf(relations, 2 * action.number + 1);
    }
    CompiledRelation relation = relations[action.number];
    if (relation == null) {
      synchronized (owner) {
        relation = evaluator.relation(action.get());
      }
      relations[action.number] = relation;
    }
    collector.states = List.of();
    relation.forEach(collector);
    return collector.states;
  }

  /** Returns whether TLC would have warned about something since the last call. */
  public boolean takeWarning() {
    return evaluator.takeWarning();
  }

  private CompiledFormula formula(LazyTerm term) {
    if (term.number >= formulas.length) {
      formulas = Arrays.copyOf(formulas, 2 * term.number + 1);
    }
    CompiledFormula formula = formulas[term.number];
    if (formula == null) {
      synchronized (owner) {
        formula = evaluator.formula(term.get());
      }
      formulas[term.number] = formula;
    }
    return formula;
  }

  @Override
  public void close() {
    owner.giveBack(this);
  }

  private static final class Collector implements StateSink {
    private final int variables;
    private List<Value[]> states = List.of();

    Collector(int variables) {
      this.variables = variables;
    }

    @Override
    public void accept(Value[] values, int offset) {
      Value[] state = new Value[variables];
      System.arraycopy(values, offset, state, 0, variables);
      if (states.isEmpty()) {
        states = Collections.singletonList(state);
      } else {
        states = states.size() == 1 ? new ArrayList<>(states) : states;
        states.add(state);
      }
    }
  }
}
