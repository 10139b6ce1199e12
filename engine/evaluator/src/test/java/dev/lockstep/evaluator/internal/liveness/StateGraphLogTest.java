package dev.lockstep.evaluator.internal.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.evaluator.internal.store.LongLog;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StateGraphLogTest {

  private static final long SEED = Long.getLong("seed", 1);

  private final Random random = new Random(SEED);

  @Test
  void each_resumption_restores_all_keys_and_rows_of_any_width(@TempDir Path folder) {
    List<Object> written = new ArrayList<>();
    long[][] keys = {{}, {}};
    for (int run = 0; run < 4; run++) {
      KeyNumbering states = new KeyNumbering(1);
      KeyNumbering labels = new KeyNumbering(2);
      try (LongLog file = LongLog.at(folder.resolve("graph"))) {
        if (run > 0) {
          file.load();
        }
        StateGraphLog log = new StateGraphLog(file, states, labels);
        List<Object> restored = new ArrayList<>();
        log.restore(restored::add, restored::add);

        assertThat(restored).as("seed %d", SEED).containsExactlyElementsOf(written);
        assertThat(states.keysFrom(0)).as("seed %d", SEED).isEqualTo(keys[0]);
        assertThat(labels.keysFrom(0)).as("seed %d", SEED).isEqualTo(keys[1]);

        for (int record = 0; record < 500; record++) {
          states.addAll(random.longs(random.nextInt(9)).toArray());
          labels.addAll(random.longs(2L * random.nextInt(2)).toArray());
          log.appendInitial(record);
          written.add(record);
          written.add(appendRandomRows(log));
        }
        file.flush();
        keys = new long[][] {states.keysFrom(0), labels.keysFrom(0)};
      }
    }
  }

  private int[] appendRandomRows(StateGraphLog log) {
    int stateBound = Integer.MAX_VALUE >> random.nextInt(32);
    int labelBound = Integer.MAX_VALUE >> random.nextInt(32);
    IntStream.Builder items = IntStream.builder();
    for (int row = random.nextInt(8); row > 0; row--) {
      int degree = 1 + random.nextInt(20);
      items.add(degree);
      for (int edge = 0; edge < degree; edge++) {
        items.add(random.nextInt() & stateBound).add(random.nextInt() & labelBound);
      }
    }
    int[] rows = items.build().toArray();
    log.appendRows(rows, rows.length, stateBound, labelBound);
    return rows;
  }
}
