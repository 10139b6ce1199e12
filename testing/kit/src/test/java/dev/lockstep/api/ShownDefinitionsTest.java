package dev.lockstep.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Drives code that shows definitions of the spec instead of its variables. */
@Tag("ci")
final class ShownDefinitionsTest {

  private static final Design BINS = Design.of("defined/Bins.tla");

  static class Bins {
    final Map<String, Integer> counts = new HashMap<>(Map.of("left", 0, "right", 0));

    @Action
    boolean drop(String bin) {
      boolean hasRoom = counts.getOrDefault(bin, 0) < 2;
      counts.merge(bin, hasRoom ? 1 : 0, Integer::sum);
      return hasRoom;
    }

    @Action
    void empty() {
      counts.replaceAll((bin, count) -> 0);
    }

    @Variable
    int total() {
      return counts.values().stream().mapToInt(Integer::intValue).sum();
    }
  }

  static final class WithLimit extends Bins {
    private final int limit;

    WithLimit(int limit) {
      this.limit = limit;
    }

    @Variable("IsFull")
    Map<String, Boolean> full() {
      Map<String, Boolean> full = new HashMap<>();
      counts.forEach((bin, count) -> full.put(bin, count >= limit));
      return full;
    }
  }

  static final class WithFullest extends Bins {
    @Variable final String fullest = "left";
  }

  @Test
  void a_member_is_compared_with_a_definition() {
    Result right = BINS.drive(() -> new WithLimit(2));
    Result wrong = BINS.drive(() -> new WithLimit(1));

    right.assertHolds();
    assertThat(right.warnings())
        .containsExactly(
            "observed only through definitions, which may not show the whole value: bins (IsFull,"
                + " Total)");
    wrong.assertViolated();
    assertThat(wrong.toString()).contains("IsFull[");
    assertThat(wrong.report()).isPresent();
  }

  @Test
  void a_definition_without_a_value_is_no_violation() {
    assertThatThrownBy(() -> BINS.drive(WithFullest::new))
        .hasMessageContaining("Fullest has no value in a state");
  }
}
