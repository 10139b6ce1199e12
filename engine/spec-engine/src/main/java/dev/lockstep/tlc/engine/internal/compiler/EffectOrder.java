package dev.lockstep.tlc.engine.internal.compiler;

import dev.lockstep.evaluator.internal.term.Op;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.term.TermFactory;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Makes an expression with side effects run as often as it does in TLC. The translation of a pure
 * expression is free to copy it or to move it. An expression with effects is therefore bound to a
 * slot, and the translation copies only the slot.
 */
final class EffectOrder {

  private record Binding(int slot, Term value) {}

  private final TermCompiler translator;
  private final TermFactory terms;

  /** The slots that {@link #withCaches} has bound. Each belongs to a single expression. */
  private final Set<Integer> cacheSlots = new HashSet<>();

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
    Extraction extraction =
        new Extraction(
            part -> {
              bindings.add(new Binding(terms.newSlot(), part));
              return terms.slot(bindings.getLast().slot());
            },
            slot -> bindings.add(new Binding(slot, terms.constant(false))));
    Term term = operation.apply(extraction.of(operands));
    if (!bindings.isEmpty() && term.isUnlisted()) {
      // The operation that uses the set may copy it, so that operation extracts the effects.
      return operation.apply(operands);
    }
    for (Binding binding : bindings.reversed()) {
      term = bind(binding.slot(), binding.value(), term);
    }
    return term;
  }

  /**
   * Returns a term whose effects occur only at its first evaluation. The slots of its caches are
   * appended to {@code slots}, and the caller must bind them with {@link #withCaches}.
   */
  Term cached(Term term, List<Integer> slots) {
    UnaryOperator<Term> once =
        part -> {
          slots.add(terms.newSlot());
          return terms.bind(Op.ONCE, slots.getLast(), part);
        };
    return term.op() == Op.FUNCTION && !term.operand(0).isLazy()
        ? once.apply(term)
        : new Extraction(once, slots::add).of(term);
  }

  /** Replaces the parts of a term that have effects, and keeps the structure of a lazy set. */
  private final class Extraction {

    private final UnaryOperator<Term> replacement;

    /** Receives the slot of each cache whose binder is removed, and must bind that slot. */
    private final IntConsumer caches;

    Extraction(UnaryOperator<Term> replacement, IntConsumer caches) {
      this.replacement = replacement;
      this.caches = caches;
    }

    Term[] of(Term[] operands) {
      Term[] extracted = new Term[operands.length];
      for (int i = 0; i < operands.length; i++) {
        extracted[i] = of(operands[i]);
      }
      return extracted;
    }

    Term of(Term term) {
      Op op = term.op();
      if (!term.hasEffects()) {
        return term;
      } else if (!term.isUnlisted()) {
        return replacement.apply(term);
      } else if (op == Op.LET && cacheSlots.contains(term.slot())) {
        caches.accept(term.slot());
        return of(term.body());
      } else if (op == Op.PRODUCT) {
        Term factors = term.operand(0);
        return terms.withOperands(term, terms.withOperands(factors, of(factors.operands())));
      } else if (op.form() == Op.Form.STRICT || op == Op.FUNCTION_OF) {
        return terms.withOperands(term, of(term.operands()));
      }
      Term[] operands = term.operands().clone();
      // TLC, too, evaluates the body of a lazy set or function each time that it is needed.
      if (op.form() != Op.Form.LOOP && Stream.of(operands).skip(1).anyMatch(Term::hasEffects)) {
        return replacement.apply(term);
      }
      operands[0] = of(operands[0]);
      return terms.withOperands(term, operands);
    }
  }

  /**
   * Returns a term that gives the arguments or {@code LET} definitions of {@code body} empty caches
   * each time that it is evaluated.
   */
  Term withCaches(List<SyntaxClosure> closures, Term body) {
    Term term = body;
    for (SyntaxClosure closure : closures) {
      for (int slot : closure.cacheSlots()) {
        cacheSlots.add(slot);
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
