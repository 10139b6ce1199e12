package dev.lockstep.evaluator.internal.code;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.evaluator.internal.term.Op;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.term.TermFactory;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Sets;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/**
 * Compares an evaluator that has run long enough to skip work with new evaluators, which skip
 * nothing. Some states are ill-typed, so that both must also fail in the same states.
 */
final class SkippingTest {
  private static final long SEED = Long.getLong("seed", 1);
  private static final int VARIABLES = 2;

  private final Random random = new Random(SEED);
  private final TermFactory terms = new TermFactory(VARIABLES);

  @Test
  void conjuncts_that_read_no_change_are_skipped_without_changing_the_result() {
    for (int round = 0; round < 20; round++) {
      Term shared = conjunction(1);
      List<Term> predicates = List.of(terms.and(conjunction(1), shared), conjunction(2), shared);
      Evaluator evaluator = new Evaluator(terms, 1 << 20);
      CompiledConjuncts conjuncts = evaluator.conjuncts(predicates);
      Value[] base = null;
      for (int step = 0; step < 400; step++) {
        Value[] state = base == null ? new Value[] {table(), table()} : changed(base);
        evaluator.setState(state, 0);
        if (base == null) {
          conjuncts.begin(/* skipsPredicates= */ false);
        } else {
          conjuncts.beginAfter(base, 0);
        }

        String found =
            outcome(() -> conjuncts.holds(0) && conjuncts.holds(1) && conjuncts.holds(2));

        assertThat(found).as("seed %d", SEED).isEqualTo(plainOutcome(terms.and(predicates), state));
        base = found.equals("true") ? state : base;
      }
    }
  }

  @Test
  void repeated_conjunct_is_evaluated_if_its_first_predicate_was_skipped() {
    Term isZero = terms.equal(terms.slot(0), terms.constant(0));
    Term isDefined = terms.apply(Op.IS_DEFINED, terms.slot(1));
    Evaluator evaluator = new Evaluator(terms, 1 << 20);
    CompiledConjuncts conjuncts =
        evaluator.conjuncts(List.of(isZero, terms.and(isDefined, isZero)));
    evaluator.setState(new Value[] {Value.of(1), Value.of(1)}, 0);

    conjuncts.begin(/* skipsPredicates= */ true);

    assertThat(conjuncts.holds(1)).isFalse();
  }

  @Test
  void indexed_membership_test_fails_for_the_same_incomparable_values() {
    Term member = terms.apply(Op.IN, terms.tuple(terms.slot(0), terms.constant(1)), terms.slot(1));
    Evaluator evaluator = new Evaluator(terms, 0);
    CompiledFormula formula = evaluator.formula(member);
    for (int round = 0; round < 200; round++) {
      Value set = Sets.of(pair(), pair(), pair());
      for (int probe = 0; probe < 8; probe++) {
        boolean isIllTyped = round > 150 && random.nextInt(8) == 0;
        Value[] state = {isIllTyped ? Value.TRUE : Value.of(random.nextInt(40)), set};
        evaluator.setState(state, 0);

        assertThat(outcome(formula::holds))
            .as("seed %d", SEED)
            .isEqualTo(plainOutcome(member, state));
      }
    }
  }

  private Value pair() {
    return Value.sequence(Value.of(random.nextInt(40)), Value.of(random.nextInt(2)));
  }

  private Term conjunction(int depth) {
    List<Term> conjuncts = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      conjuncts.add(
          switch (depth == 0 ? random.nextInt(3) : random.nextInt(5)) {
            case 0 -> terms.ifThenElse(comparison(), terms.not(comparison()), terms.constant(true));
            case 1 -> terms.or(terms.not(comparison()), terms.not(comparison()), comparison());
            case 2 -> terms.not(terms.and(comparison(), comparison()));
            default -> conjunction(depth - 1);
          });
    }
    return terms.and(conjuncts);
  }

  /** Returns a comparison that is seldom true. It fails if its row is too short. */
  private Term comparison() {
    Term row = terms.apply(Op.APPLY, terms.slot(random.nextInt(VARIABLES)), key());
    Term number =
        random.nextInt(5) == 0 ? terms.apply(Op.LENGTH, row) : terms.apply(Op.APPLY, row, key());
    return terms.apply(Op.LESS, terms.constant(2), number);
  }

  private Term key() {
    return terms.constant(1 + random.nextInt(2));
  }

  private Value table() {
    return Value.sequence(row(), row());
  }

  private Value row() {
    Value[] items = new Value[random.nextInt(8) == 0 ? random.nextInt(4) : 2];
    for (int i = 0; i < items.length; i++) {
      items[i] = random.nextInt(30) == 0 ? Value.TRUE : Value.of(random.nextInt(4));
    }
    return Value.sequence(items);
  }

  private Value[] changed(Value[] base) {
    Value[] state = base.clone();
    int variable = random.nextInt(VARIABLES);
    Value[] rows = state[variable].items().clone();
    rows[random.nextInt(rows.length)] = row();
    state[variable] = random.nextInt(20) == 0 ? Value.sequence(rows[0]) : Value.sequence(rows);
    state[variable] = random.nextInt(20) == 0 ? table() : state[variable];
    return state;
  }

  private String plainOutcome(Term term, Value[] state) {
    Evaluator evaluator = new Evaluator(terms, 0);
    evaluator.setState(state, 0);
    return outcome(evaluator.formula(term)::holds);
  }

  private static String outcome(BooleanSupplier evaluation) {
    try {
      return String.valueOf(evaluation.getAsBoolean());
    } catch (EvaluationException e) {
      return "error";
    }
  }
}
