package dev.lockstep.evaluator.internal.value;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests that values of one shape can be compared. */
final class ValueShapeTest {

  private static final long SEED = Long.getLong("lockstep.shape.seed", 1);
  private static final int TRIES = Integer.getInteger("lockstep.shape.tries", 3000);

  private static final Value A = Value.string("a", 0);
  private static final Value B = Value.string("b", 1);
  private static final Value NIL = Value.modelValue("nil", 2);
  private static final List<Value> ATOMS =
      List.of(
          Value.of(0),
          Value.of(1),
          Value.of(2),
          A,
          B,
          NIL,
          Value.modelValue("m_1", 3, 'm'),
          Value.modelValue("n_1", 4, 'n'),
          Value.TRUE);

  @Test
  void values_that_fit_one_shape_are_comparable() {
    int pairs = 0;
    for (long seed = SEED; seed < SEED + TRIES; seed++) {
      List<Value> values = fittingValues(new Random(Value.mix(seed)));
      for (int i = 0; i < values.size(); i++) {
        for (Value other : values.subList(0, i)) {
          try {
            pairs += ValueOrder.equal(values.get(i), other) ? 0 : 1;
          } catch (EvaluationException e) {
            throw new AssertionError("-Dlockstep.shape.seed=%d: %s".formatted(seed, values), e);
          }
        }
      }
    }
    assertThat(pairs).isGreaterThan(TRIES / 2);
  }

  @Test
  void fields_and_positions_have_their_own_shapes() {
    ValueShape shape = new ValueShape();

    assertThat(shape.add(record(Value.of(1), Value.sequence(A, Value.TRUE)), null)).isTrue();
    assertThat(shape.add(record(NIL, Value.EMPTY_SEQUENCE), null)).isTrue();
    assertThat(shape.add(record(Value.of(2), Value.sequence(B)), null)).isTrue();
    assertThat(shape.add(record(A, Value.EMPTY_SEQUENCE), null)).isFalse();
  }

  private static Value record(Value a, Value b) {
    return Functions.of(new Value[] {A, B}, new Value[] {a, b});
  }

  /** Returns random values up to the first one that does not fit. */
  private static List<Value> fittingValues(Random random) {
    ValueShape shape = new ValueShape();
    List<Value> values = new ArrayList<>();
    long structure = random.nextLong();
    for (int i = 0; i < 6; i++) {
      Value value;
      try {
        value = randomValue(random, structure, 3);
      } catch (EvaluationException e) {
        // The elements of a set were not comparable.
        continue;
      }
      if (!shape.add(value, values.isEmpty() ? null : values.getLast())) {
        break;
      }
      values.add(value);
    }
    return values;
  }

  /** Returns a value whose structure is usually determined by {@code structure}. */
  private static Value randomValue(Random random, long structure, int depth) {
    long choice = Value.mix(random.nextInt(8) == 0 ? random.nextLong() : structure);
    int kind = depth == 0 ? 0 : Math.floorMod(choice, 4);
    if (kind == 0) {
      return ATOMS.get(Math.floorMod((choice >> 8) + random.nextInt(2), ATOMS.size()));
    }
    Value[] items = new Value[random.nextInt(3)];
    Arrays.setAll(items, i -> randomValue(random, choice, depth - 1));
    if (kind < 3) {
      return kind == 1 ? Sets.of(items) : Value.sequence(items);
    }
    Value[] keys = new Value[items.length];
    Arrays.setAll(keys, i -> randomValue(random, ~choice, depth / 3));
    Value[] distinct = Sets.of(keys).items();
    return Functions.of(distinct.clone(), Arrays.copyOf(items, distinct.length));
  }
}
