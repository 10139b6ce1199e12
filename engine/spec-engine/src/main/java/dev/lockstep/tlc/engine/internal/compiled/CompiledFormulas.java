package dev.lockstep.tlc.engine.internal.compiled;

import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.engine.internal.checking.SafetyParts;
import dev.lockstep.tlc.engine.internal.compiler.NameScope;
import dev.lockstep.tlc.engine.internal.compiler.TermCompiler;
import dev.lockstep.tlc.engine.internal.interpreted.ActionProperty;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.engine.internal.interpreted.NextRelation;
import dev.lockstep.tlc.internal.sessions.EvaluatorPool;
import dev.lockstep.tlc.internal.sessions.EvaluatorSession;
import dev.lockstep.tlc.internal.sessions.LazyTerm;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.Action;

/**
 * The formulas of a spec as terms for Lockstep's evaluator. Each formula is translated when it is
 * first evaluated. This class is thread-safe.
 */
public final class CompiledFormulas {

  final DualStateFactory states;
  final LoadedSpec spec;
  final EvaluatorPool sessions;

  /** Guarded by the monitor of {@link #sessions}. */
  final TermCompiler translator;

  private final LazyTerm stateConstraints;
  private final LazyTerm actionConstraints;
  final @Nullable StepTree root;

  /**
   * Prepares the translation.
   *
   * @throws EvaluationException if nothing of the spec can be translated
   */
  public CompiledFormulas(DualStateFactory states) {
    this.states = states;
    this.spec = states.spec;
    this.translator = new TermCompiler(spec.tool(), states.converter);
    this.sessions = new EvaluatorPool(translator.terms(), states.indices.length);
    this.stateConstraints =
        conjunction(List.of(spec.tool().getModelConstraints()), NameScope.EMPTY);
    this.actionConstraints =
        conjunction(List.of(spec.tool().getActionConstraints()), NameScope.EMPTY);
    NextRelation.Node next = spec.next().root();
    this.root =
        next == null
            ? null
            : StepTree.of(this, null, next, translator.scope(spec.next().rootContext()));
  }

  public DualStateFactory states() {
    return states;
  }

  /**
   * Returns whether the current thread is translating a formula. It must not be aborted then,
   * because that would leave shared terms incomplete.
   */
  public boolean isTranslating() {
    return Thread.holdsLock(sessions);
  }

  public EvaluatorSession openSession() {
    return sessions.open();
  }

  /** Runs a translation that needs more than a single formula. */
  public <T> T translate(BiFunction<TermCompiler, EvaluatorPool, T> translation) {
    synchronized (sessions) {
      return translation.apply(translator, sessions);
    }
  }

  LazyTerm expression(SemanticNode expression, NameScope scope) {
    return sessions.lazily(() -> translator.expression(expression, scope));
  }

  LazyTerm conjunction(List<? extends SemanticNode> conjuncts, NameScope scope) {
    return sessions.lazily(() -> translator.terms().and(translator.expressions(conjuncts, scope)));
  }

  /** Returns the conjunction of invariants or action properties, given as TLC's {@code Action}s. */
  public LazyTerm conjunction(List<Action> conjuncts) {
    return sessions.lazily(
        () -> translator.terms().and(conjuncts.stream().map(translator::formula).toList()));
  }

  /** Returns one of TLC's actions as a term that generates successors. */
  public LazyTerm action(Action action) {
    return sessions.lazily(() -> translator.action(action.pred, translator.scope(action.con)));
  }

  LazyTerm part(SafetyParts.Part part) {
    return sessions.lazily(
        () -> {
          List<Term> terms = new ArrayList<>();
          for (SafetyParts.Conjunct conjunct : part.conjuncts()) {
            Term term = translator.formula(conjunct.formula());
            terms.add(conjunct.isNegated() ? translator.terms().not(term) : term);
          }
          return translator.terms().and(terms);
        });
  }

  LazyTerm property(ActionProperty property) {
    return sessions.lazily(
        () -> {
          Term stutters = translator.unchanged(property.subscript(), NameScope.EMPTY);
          Term action = translator.expression(property.action(), NameScope.EMPTY);
          return translator.terms().or(List.of(stutters, action));
        });
  }

  /** Returns whether a state satisfies the constraints, and makes it the session's state. */
  public boolean isWithinConstraints(EvaluatorSession session, Value[] state) {
    session.setState(state);
    return session.holds(stateConstraints);
  }

  /**
   * Returns whether a step and its target satisfy the constraints. This changes the session's
   * state.
   */
  public boolean isWithinConstraints(EvaluatorSession session, Value[] from, Value[] to) {
    return isWithinConstraints(session, to) && satisfiesActionConstraints(session, from, to);
  }

  /** Returns whether a step satisfies the action constraints, and makes it the session's step. */
  public boolean satisfiesActionConstraints(EvaluatorSession session, Value[] from, Value[] to) {
    session.setState(from);
    session.setNext(to);
    return session.holds(actionConstraints);
  }
}
