package dev.lockstep.tlc.engine.internal.compiler;

import dev.lockstep.evaluator.internal.term.Op;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.term.TermFactory;

/**
 * Translates one call of a Java operator (see {@link JavaOperatorTranslator}) that takes another
 * operator as an argument, such as {@code SelectSeq}.
 */
final class HigherOrderCall {

  /** The greatest length of a sequence for which our module sorts in the same way as TLC's. */
  private static final int MAX_SORTED_LENGTH = 100;

  private final TermCompiler translator;
  private final TermFactory terms;
  private final Object[] arguments;
  private final NameScope scope;
  private final PrimeMode mode;

  HigherOrderCall(TermCompiler translator, Object[] arguments, NameScope scope, PrimeMode mode) {
    this.translator = translator;
    this.terms = translator.terms;
    this.arguments = arguments;
    this.scope = scope;
    this.mode = mode;
  }

  /** Translates the call, given the name of the Java method that implements the operator. */
  Term translate(String name) {
    int slot = translator.slots.acquire(name);
    Term item = terms.slot(slot);
    Term other = terms.slot(slot + 1);
    Term term =
        switch (name) {
          case "SelectSeq" -> terms.bind(Op.FILTER, slot, sequence(0), call(1, item));
          case "SortSeq" ->
              terms.bind(
                  Op.SORT,
                  slot,
                  sequence(0),
                  terms.constant(Integer.MAX_VALUE),
                  call(1, item, other));
          case "sorted" ->
              terms.bind(
                  Op.SORT,
                  slot,
                  sequence(1),
                  terms.constant(MAX_SORTED_LENGTH),
                  call(0, item, other));
          case "fold" -> terms.bind(Op.FOLD, slot, sequence(2), value(1), call(0, other, item));
          case "firstIndex" -> index(item, other, true);
          case "lastIndex" -> index(item, other, false);
          case "picked" -> picked(item, other);
          case "BagOfAll" -> bagOfAll(item, other);
          default -> terms.unsupported("the operator " + name);
        };
    translator.slots.release(name, slot);
    return term;
  }

  private Term value(int argument) {
    return translator.names.value(arguments[argument], scope, mode);
  }

  private Term sequence(int argument) {
    return terms.apply(Op.AS_SEQUENCE, value(argument));
  }

  private Term call(int argument, Object... operands) {
    return translator.names.apply(arguments[argument], operands, scope, mode, false);
  }

  private Term index(Term index, Term found, boolean isFirst) {
    Term sequence = sequence(1);
    Term zero = terms.constant(0);
    Term indices = terms.apply(Op.FLATTEN, terms.tuple(terms.apply(Op.RANGE, value(2), value(3))));
    Term passes = call(0, terms.apply(Op.APPLY, sequence, index));
    Term step = terms.ifThenElse(terms.and(terms.equal(found, zero), passes), index, found);
    Term isInside =
        translator.sets.isDefined(terms.apply(Op.SUB_SEQUENCE, sequence, value(2), value(3)));
    Term order = isFirst ? indices : terms.apply(Op.REVERSE, indices);
    return translator.sets.requiring(
        isInside, terms.bind(Op.FOLD, index.slot(), order, zero, step));
  }

  private Term picked(Term item, Term taken) {
    Term set = terms.apply(Op.AS_SET, value(1));
    Term left = terms.apply(Op.DIFFERENCE, set, terms.apply(Op.IMAGE, taken));
    Term chosen = call(0, left);
    Term step =
        translator.sets.requiring(
            terms.apply(Op.IN, chosen, left), terms.apply(Op.APPEND, taken, chosen));
    return terms.apply(Op.REVERSE, terms.bind(Op.FOLD, item.slot(), set, terms.tuple(), step));
  }

  private Term bagOfAll(Term element, Term result) {
    Term copies =
        terms.apply(Op.SINGLETON, call(0, element), terms.apply(Op.APPLY, value(1), element));
    Term step = terms.apply(Op.BAG_SUM, result, copies);
    return terms.bind(
        Op.FOLD, element.slot(), terms.apply(Op.DOMAIN, value(1)), terms.tuple(), step);
  }
}
