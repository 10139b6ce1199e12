package dev.lockstep.driver.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ValueSnapshotTest {

  private record Name(String name) {}

  private record Entry(long term, Name owner, List<Boolean> votes) {}

  private final ObservedValues values = new ObservedValues(Set.of("a"));

  @Test
  void a_snapshot_is_converted_like_its_value() {
    TlaValue pair = TlaValue.sequence(List.of(TlaValue.of(1), TlaValue.of("a")));
    for (Object value :
        List.of(
            7L,
            Set.of(1, 2),
            new TreeSet<>(Set.of(1, 2)),
            new PriorityQueue<>(List.of(3, 1, 2)),
            Map.of(pair, List.of(pair, Map.of())),
            new Entry(3, new Name("a"), List.of(true)))) {
      for (int visit = 0; visit < 2; visit++) {
        ShownValue shown = values.show(value);
        assertThat(shown.snapshot()).isNotNull();
        assertThat(shown.value()).isEqualTo(values.encodeExactly(value));
      }
    }
  }

  @Test
  void a_late_conversion_ignores_changes_of_the_value() {
    List<Integer> list = new ArrayList<>(List.of(1));
    TlaValue first = values.show(list).value();
    ShownValue again = values.show(list);
    list.add(2);
    assertThat(again.value()).isEqualTo(first);
  }

  @Test
  void a_value_without_a_counterpart_fails_whenever_it_is_shown() {
    assertThat(values.show(0L).value()).isEqualTo(TlaValue.of(0));
    for (int visit = 0; visit < 2; visit++) {
      // This number has the hash code of 0.
      assertThatIllegalArgumentException().isThrownBy(() -> values.show((1L << 32) + 1));
    }
  }
}
