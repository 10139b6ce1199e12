package dev.lockstep.tlc.engine.internal.compiler;

import dev.lockstep.evaluator.internal.term.Op;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.term.TermFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Makes an expression with side effects run as often as it does in TLC. The translation of a pure
 * expression is free to copy it or to move it. An expression with effects is therefore bound to a
 * slot, and the translation copies only the slot.
 */
final class EffectOrder {

  private record Binding(int slot, Term value) {}

  private final TermCompiler translator;
  private final TermFactory terms;

  EffectOrder(TermCompiler translator) {
    this.translator = translator;
    this.terms = translator.terms;
  }

  /** Builds an operation whose operands TLC evaluates once each, from left to right. */
  Term strictly(Term[] operands, Function<Term[], Term> operation) {
    if (!terms.purity().hasEffects()) {
      return operation.apply(operands);
    }
    List<Binding> bindings = new ArrayList<>();
    Term term = operation.apply(extractAll(operands, bindings));
    if (!bindings.isEmpty() && term.isUnlisted()) {
      // A binder would list the set. The operation that uses the set extracts the effects instead.
      return operation.apply(operands);
    }
    for (Binding binding : bindings.reversed()) {
      term = bind(binding.slot(), binding.value(), term);
    }
    return term;
  }

  private Term[] extractAll(Term[] operands, List<Binding> bindings) {
    Term[] extracted = new Term[operands.length];
    for (int i = 0; i < operands.length; i++) {
      extracted[i] = extract(operands[i], bindings);
    }
    return extracted;
  }

  private Term extract(Term term, List<Binding> bindings) {
    if (!term.hasEffects()) {
      return term;
    } else if (!term.isUnlisted()) {
      bindings.add(new Binding(terms.newSlot(), term));
      return terms.slot(bindings.getLast().slot());
    } else if (term.op() == Op.PRODUCT) {
      Term factors = term.operand(0);
      return terms.withOperands(
          term, terms.withOperands(factors, extractAll(factors.operands(), bindings)));
    } else if (term.op().form() == Op.Form.STRICT) {
      return terms.withOperands(term, extractAll(term.operands(), bindings));
    }
    // TLC, too, evaluates the body of a lazy set or function each time that it is needed.
    Term[] operands = term.operands().clone();
    operands[0] = extract(operands[0], bindings);
    return terms.withOperands(term, operands);
  }

  /**
   * Returns a term that gives the arguments or {@code LET} definitions of {@code body} empty caches
   * each time that it is evaluated.
   */
  Term withCaches(List<SyntaxClosure> closures, Term body) {
    Term term = body;
    for (SyntaxClosure closure : closures) {
      for (int slot : closure.cacheSlots()) {
        term = bind(slot, terms.constant(false), term);
      }
    }
    return term;
  }

  private Term bind(int slot, Term value, Term body) {
    return body.assigns() || body.op() == Op.GUARD
        ? translator.actions.exists(slot, terms.tuple(value), body)
        : terms.bind(Op.LET, slot, value, body);
  }
}
