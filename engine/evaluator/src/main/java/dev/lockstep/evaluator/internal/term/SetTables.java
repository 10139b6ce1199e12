package dev.lockstep.evaluator.internal.term;

import dev.lockstep.evaluator.internal.value.Value;

/**
 * A factory for the terms of operations on <em>tables</em>, which are functions, records and tuples
 * that hold lazy or infinite sets. An example is {@code [count |-> Nat, name |-> STRING]}. No value
 * can represent such a table, so an application becomes a choice among the terms of its entries.
 */
final class SetTables {

  /**
   * The maximum number of entries among which a key is searched one by one, unless the table cannot
   * be listed.
   */
  private static final int MAX_SEARCHED = 64;

  private final TermFactory terms;
  private final LazySets sets;

  SetTables(TermFactory terms, LazySets sets) {
    this.terms = terms;
    this.sets = sets;
  }

  static boolean isTable(Op op, Term[] operands) {
    return switch (op) {
      case FUNCTION_OF -> {
        boolean holds = false;
        for (Term operand : operands) {
          holds |= operand.hasUnlistedSet();
        }
        yield holds;
      }
      case FUNCTION, SINGLETON -> operands[1].hasUnlistedSet();
      case MERGE -> operands[0].isTable || operands[1].isTable;
      case IF -> operands[1].isTable || operands[2].isTable;
      case LET -> operands[1].isTable;
      default -> false;
    };
  }

  /** Implements {@link LazySets#isDefined} for a table. */
  Term isDefined(Term table) {
    Term[] operands = table.operands;
    return switch (table.op) {
      case FUNCTION ->
          operands[0].isLazy && operands[0].op != Op.PRODUCT
              ? sets.isDefined(operands[0])
              : terms.bind(
                  Op.FOR_ALL,
                  table.slot,
                  sets.enumeration(operands[0]),
                  sets.isDefined(operands[1]));
      case MERGE ->
          sets.isDefined(
              terms.apply(Op.UNION, listedDomain(operands[0]), listedDomain(operands[1])));
      default -> sets.areDefined(operands);
    };
  }

  private Term listedDomain(Term function) {
    return terms.apply(Op.AS_SET, sets.domain(function));
  }

  /** Returns {@code DOMAIN table}. */
  Term domain(Term table) {
    Term[] operands = table.operands;
    return switch (table.op) {
      case IF -> terms.ifThenElse(operands[0], sets.domain(operands[1]), sets.domain(operands[2]));
      case LET -> terms.bind(Op.LET, table.slot, operands[0], sets.domain(operands[1]));
      case MERGE -> terms.apply(Op.UNION, listedDomain(operands[0]), listedDomain(operands[1]));
      case FUNCTION -> sets.requiring(isDefined(table), terms.apply(Op.AS_SET, operands[0]));
      case SINGLETON -> sets.requiring(isDefined(table), terms.setOf(operands[0]));
      default -> sets.requiring(isDefined(table), terms.constant((Value) table.detail()));
    };
  }

  /** Returns {@code table[key]}, for a table that is not a function constructor. */
  private Term application(Term table, Term key) {
    Term[] operands = table.operands;
    if (key.hasEffects() || (operands.length > MAX_SEARCHED && !hasInfiniteSet(table))) {
      return terms.apply(Op.APPLY, table, key);
    }
    return switch (table.op) {
      case IF -> terms.ifThenElse(operands[0], entry(operands[1], key), entry(operands[2], key));
      case LET -> {
        // The key is evaluated outside of the LET, which might otherwise capture one of its names.
        int slot = sets.elementSlot(table);
        Term entry = entry(operands[1], terms.slot(slot));
        yield terms.bind(Op.LET, slot, key, terms.bind(Op.LET, table.slot, operands[0], entry));
      }
      case MERGE -> {
        Term isInFirst = terms.apply(Op.IN, key, listedDomain(operands[0]));
        yield sets.requiring(
            isDefined(table),
            terms.ifThenElse(isInFirst, entry(operands[0], key), entry(operands[1], key)));
      }
      case SINGLETON -> sets.requiring(terms.equal(key, operands[0]), operands[1]);
      default -> {
        Value[] keys = ((Value) table.detail()).items();
        Term entry = terms.error("a function is applied outside of its domain");
        for (int i = keys.length - 1; i >= 0; i--) {
          entry = terms.ifThenElse(terms.equal(key, terms.constant(keys[i])), operands[i], entry);
        }
        yield sets.requiring(isDefined(table), entry);
      }
    };
  }

  /** Applies a function that TLC has built completely before it knows the key. */
  Term entry(Term function, Term key) {
    if (function.op == Op.FAIL) {
      return function;
    } else if (!function.isTable) {
      return terms.apply(Op.APPLY, function, key);
    }
    return function.op == Op.FUNCTION
        ? sets.requiring(isDefined(function), sets.application(function, key))
        : application(function, key);
  }

  private static boolean hasInfiniteSet(Term term) {
    boolean has = term.op == Op.INFINITE_SET || term.op == Op.SEQUENCE_SET;
    for (int i = 0; !has && term.hasUnlistedSet() && i < term.operands.length; i++) {
      has = hasInfiniteSet(term.operands[i]);
    }
    return has;
  }
}
