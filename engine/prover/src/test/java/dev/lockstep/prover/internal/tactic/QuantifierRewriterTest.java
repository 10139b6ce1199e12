package dev.lockstep.prover.internal.tactic;

import static dev.lockstep.prover.internal.smt.Logic.and;
import static dev.lockstep.prover.internal.smt.Logic.or;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.prover.internal.smt.Expr;
import dev.lockstep.prover.internal.smt.Expr.Op;
import dev.lockstep.prover.internal.smt.Quantifiers;
import dev.lockstep.prover.internal.smt.Sort;
import dev.lockstep.prover.internal.smt.Symbol;
import java.util.List;
import org.junit.jupiter.api.Test;

class QuantifierRewriterTest {
  private final Symbol related =
      new Symbol("related", List.of(Sort.INT, Sort.INT), Sort.BOOL, false);
  private int rewritten;

  @Test
  void shared_subformulas_are_rewritten_and_compared_once() {
    Expr x = Expr.variable(Sort.INT);
    Expr formula = Quantifiers.forall(List.of(x), related.of(x, x));
    for (int i = 0; i < 60; i++) {
      formula = and(or(Expr.variable(Sort.BOOL), formula), or(Expr.variable(Sort.BOOL), formula));
    }

    // The formula is too long to print, so the assertion must not get it.
    boolean unchanged = rebuild(formula).equals(formula);

    assertThat(unchanged).isTrue();
    assertThat(rewritten).isEqualTo(1);
  }

  @Test
  void nested_quantifiers_keep_their_variables_apart() {
    Expr x = Expr.variable(Sort.INT);
    Expr y = Expr.variable(Sort.INT);
    Expr formula = Quantifiers.forall(List.of(x), Quantifiers.exists(List.of(y), related.of(x, y)));

    assertThat(rebuild(formula)).isEqualTo(formula);
    assertThat(rewritten).isEqualTo(2);
  }

  private Expr rebuild(Expr formula) {
    return QuantifierRewriter.rewrite(
        formula,
        (op, variables, body, nested) -> {
          rewritten++;
          return op == Op.FORALL
              ? Quantifiers.forall(variables, nested.apply(body))
              : Quantifiers.exists(variables, nested.apply(body));
        });
  }
}
