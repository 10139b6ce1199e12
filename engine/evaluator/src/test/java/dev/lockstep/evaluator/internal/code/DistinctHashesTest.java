package dev.lockstep.evaluator.internal.code;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.evaluator.internal.symmetry.OrbitHasher;
import dev.lockstep.evaluator.internal.symmetry.PermutationGroup;
import dev.lockstep.evaluator.internal.term.TermFactory;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.evaluator.internal.value.ValueOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests that the structure of small values causes no collisions. The evaluator takes equal hashes
 * for equal values, 0 for an empty entry of a table, and the lowest bit of some keys for other
 * data.
 */
final class DistinctHashesTest {

  private static final List<Value> LEAVES =
      List.of(
          Value.modelValue("m", 0),
          Value.FALSE,
          Value.TRUE,
          Value.of(-1),
          Value.of(0),
          Value.of(1),
          Value.of(2),
          Value.string("a", 0),
          Value.string("b", 2),
          Value.EMPTY_SET,
          Value.EMPTY_SEQUENCE);

  private static final List<Value> SMALL = grow(LEAVES);

  /** Returns the given values, and the small sets, tuples and functions that consist of them. */
  private static List<Value> grow(List<Value> parts) {
    Map<String, Value> byText = new LinkedHashMap<>();
    Consumer<Value> add = value -> byText.put(value.toString(), value);
    for (Value one : parts) {
      Value singleton = Value.sortedSet(new Value[] {one});
      List.of(one, singleton, Value.sequence(one)).forEach(add);
      for (Value leaf : LEAVES) {
        add.accept(Value.sequence(one, leaf));
        add.accept(Value.sequence(leaf, one));
        add.accept(Value.function(singleton, new Value[] {leaf}));
        if (ValueOrder.compareAnyKinds(leaf, one) < 0) {
          Value pair = Value.sortedSet(new Value[] {leaf, one});
          add.accept(pair);
          add.accept(Value.function(pair, new Value[] {one, leaf}));
        }
      }
    }
    return List.copyOf(byText.values());
  }

  private static Stream<Value[]> tuples(List<Value> values, int length, boolean withMissing) {
    int base = values.size() + (withMissing ? 1 : 0);
    return IntStream.range(0, (int) Math.pow(base, length))
        .mapToObj(
            number -> {
              Value[] tuple = new Value[length];
              for (int i = 0, rest = number; i < length; i++, rest /= base) {
                if (rest % base < values.size()) {
                  tuple[i] = values.get(rest % base);
                }
              }
              return tuple;
            });
  }

  /** Returns as many values as the tuples of a length can have in a quick test. */
  private static List<Value> valuesFor(int length) {
    return length == 1 ? grow(SMALL) : length == 2 ? SMALL : LEAVES;
  }

  private static void assertDistinct(Stream<Value[]> tuples, ToLongFunction<Value[]> hash) {
    Map<Long, Value[]> seen = new HashMap<>(Map.of(0L, new Value[0]));
    List<String> collisions = new ArrayList<>();
    tuples.forEach(
        tuple -> {
          Value[] other = seen.put(hash.applyAsLong(tuple) & ~1L, tuple);
          if (other != null) {
            collisions.add(Arrays.toString(other) + " and " + Arrays.toString(tuple));
          }
        });
    assertThat(collisions).isEmpty();
  }

  @Test
  void values_and_the_missing_value_have_distinct_hashes() {
    assertDistinct(tuples(valuesFor(1), 1, true), one -> Value.hashOf(one[0]));
  }

  @Test
  void a_domain_of_mixed_kinds_is_not_that_of_a_sequence() {
    Value[] keys = {Value.of(1), Value.string("b", 2)};

    assertThat(Value.function(Value.sortedSet(keys), keys).is(Value.sequence(keys))).isFalse();
  }

  @Test
  void frames_with_empty_slots_have_distinct_memo_keys() {
    ExpressionCompiler compiler = new ExpressionCompiler(new TermFactory(1), new MemoBudget(1));
    for (int length = 1; length <= 4; length++) {
      Memo memo =
          new Memo(
              new ExpressionNode.Leaf(0, null),
              IntStream.range(0, length).toArray(),
              1,
              null,
              compiler);

      assertDistinct(tuples(valuesFor(length), length, true), memo::key);
    }
  }

  @Test
  void states_have_distinct_fingerprints_with_and_without_a_symmetry() {
    for (int length = 1; length <= 4; length++) {
      OrbitHasher orbits = new OrbitHasher(new PermutationGroup(List.of()), length, 1 << 16);

      // The hash of a tuple differs from the fingerprint of a state only by a constant.
      assertDistinct(
          tuples(valuesFor(length), length, false), state -> Value.sequence(state).hash());
      assertDistinct(tuples(valuesFor(length), length, false), state -> orbits.of(state, 0));
    }
  }
}
