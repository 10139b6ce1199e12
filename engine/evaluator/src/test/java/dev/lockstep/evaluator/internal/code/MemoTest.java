package dev.lockstep.evaluator.internal.code;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.evaluator.internal.term.TermFactory;
import dev.lockstep.evaluator.internal.value.Sets;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class MemoTest {
  private static final long SEED = Long.getLong("seed", 1);

  private int evaluations;

  private Memo rangeBetweenSlots(long bytes, int work) {
    ExpressionCompiler compiler = new ExpressionCompiler(new TermFactory(1), new MemoBudget(bytes));
    ExpressionNode range =
        new ExpressionNode() {
          @Override
          Value evaluate(Value[] frame) {
            evaluations++;
            compiler.meter.work += work;
            return Sets.range(frame[0].asInteger(), frame[1].asInteger());
          }
        };
    return new Memo(range, new int[] {0, 1}, 3, null, compiler);
  }

  private static void evaluateRandomRanges(Memo memo, int times) {
    Random random = new Random(SEED);
    for (int i = 0; i < times; i++) {
      int low = random.nextInt(20);
      int high = random.nextInt(20);
      Value range = memo.value(new Value[] {Value.of(low), Value.of(high)});
      assertThat(range.is(Sets.range(low, high))).as("seed %d", SEED).isTrue();
    }
  }

  @Test
  void table_grows_until_most_results_are_cached() {
    evaluateRandomRanges(rangeBetweenSlots(1 << 24, 50), 100_000);

    assertThat(evaluations).isLessThan(20_000);
  }

  @Test
  void cheap_node_gets_no_large_table() {
    evaluateRandomRanges(rangeBetweenSlots(1 << 24, 0), 100_000);

    assertThat(evaluations).isGreaterThan(40_000);
  }

  @Test
  void memo_with_a_tiny_budget_caches_little_but_stays_correct() {
    evaluateRandomRanges(rangeBetweenSlots(2_000, 50), 100_000);

    assertThat(evaluations).isGreaterThan(90_000);
  }
}
