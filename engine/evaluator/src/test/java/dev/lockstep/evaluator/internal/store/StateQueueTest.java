package dev.lockstep.evaluator.internal.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.evaluator.internal.value.Sets;
import dev.lockstep.evaluator.internal.value.Value;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StateQueueTest {

  private static final long SEED = Long.getLong("seed", 1);
  private static final Value TEXT = Value.string("a", 1);
  private static final Value NAME = Value.modelValue("a", 1);

  private final Random random = new Random(SEED);

  @ParameterizedTest
  @ValueSource(longs = {1, 500_000, 1L << 40})
  void states_are_returned_in_order_with_their_numbers(long memoryBytes, @TempDir Path folder) {
    List<Value> added = new ArrayList<>();
    int taken = 0;
    try (PredecessorLog log = new PredecessorLog(memoryBytes / 100, folder);
        StateQueue queue = new StateQueue(3, 1, memoryBytes, folder, log)) {
      StateQueue.Handle handle = queue.newHandle();
      for (int size : List.of(2500, 1, 1500)) {
        for (int i = 0; i < size; i++) {
          int number = added.size();
          long origin =
              number == 0
                  ? PredecessorLog.initialOrigin(1L << 40)
                  : PredecessorLog.successorOrigin(number / 10, number);
          added.add(randomValue(3));
          handle.add(new Value[] {Value.TRUE, added.getLast(), TEXT, NAME}, 1, ~number, origin);
        }
        handle.flush();
        assertThat(queue.advance()).isTrue();
        for (StateBlock block; (block = handle.take(1 + random.nextInt(300))) != null; ) {
          for (int i = block.from(); i < block.to(); i++, taken++) {
            assertThat(block.values()[3 * i].hash())
                .as("seed %d", SEED)
                .isEqualTo(added.get(taken).hash());
            assertThat(block.values()[3 * i + 1]).isSameAs(TEXT);
            assertThat(block.values()[3 * i + 2]).isSameAs(NAME);
            assertThat(block.number(i)).isEqualTo(taken);
            assertThat(block.fingerprint(i)).isEqualTo(~taken);
          }
        }
        assertThat(taken).isEqualTo(added.size());
      }
      assertThat(queue.advance()).isFalse();
      assertThat(log.pathTo(3456)).containsExactly(1L << 40, 3L, 34L, 345L, 3456L);
    }
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void states_of_different_blocks_share_their_equal_values() throws IOException {
    BlockCodec codec = new BlockCodec(1, new AtomTable(), 1 << 20);
    Value pair = Value.sequence(TEXT, NAME);
    byte[] bytes =
        codec.encode(new StateBlock(new Value[] {pair}, new long[1], 0, 0, 1)).array().clone();

    Value first = codec.read(new DataInputStream(new ByteArrayInputStream(bytes))).values()[0];
    Value second = codec.read(new DataInputStream(new ByteArrayInputStream(bytes))).values()[0];

    assertThat(first.hash()).isEqualTo(pair.hash());
    assertThat(second).isSameAs(first);
  }

  @Test
  void spilled_value_keeps_its_shared_parts(@TempDir Path folder) {
    Value tree = TEXT;
    for (int i = 0; i < 100; i++) {
      tree = Value.sequence(tree, tree);
    }
    try (PredecessorLog log = new PredecessorLog(1, folder);
        StateQueue queue = new StateQueue(1, 1, 1, folder, log)) {
      StateQueue.Handle handle = queue.newHandle();
      handle.add(new Value[] {tree}, 0, 1, PredecessorLog.initialOrigin(0));
      handle.flush();
      queue.advance();
      Value read = Objects.requireNonNull(handle.take(1)).values()[0];

      assertThat(read.hash()).isEqualTo(tree.hash());
      assertThat(read != tree && read.items()[0] == read.items()[1]).isTrue();
    }
  }

  private Value randomValue(int depth) {
    return switch (random.nextInt(depth == 0 ? 5 : 9)) {
      case 0 -> Value.of(random.nextBoolean());
      case 1 -> Value.of(random.nextInt() >> random.nextInt(32));
      case 2 -> TEXT;
      case 3 -> Value.EMPTY_SEQUENCE;
      case 4 -> Sets.range(1, random.nextInt(4));
      case 5 -> Sets.of(NAME, randomValue(depth - 1));
      case 6 -> Value.sequence(randomValue(depth - 1), randomValue(depth - 1));
      default ->
          Value.function(Sets.of(randomValue(depth - 1)), new Value[] {randomValue(depth - 1)});
    };
  }
}
