package dev.lockstep.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests drives that forget states and meet them again. */
@Tag("ci")
@SuppressWarnings("unused") // The driver finds the members by reflection.
class LargeDriveTest {
  private static final Design GRID = Design.of("binding/Grid.tla");

  private static class Position {
    final Map<String, Integer> at = new HashMap<>(Map.of("x", 0, "y", 0));

    boolean up(String axis) {
      return at.getOrDefault(axis, 0) < 69 && at.merge(axis, 1, Integer::sum) > 0;
    }

    boolean down(String axis) {
      return at.getOrDefault(axis, 0) > 0 && at.merge(axis, -1, Integer::sum) >= 0;
    }
  }

  @Test
  void every_step_is_taken() {
    Result result = GRID.driver(Position::new).steps(0).run();
    result.assertHolds();
    assertThat(result.toString()).contains("4,900 of 4,900 states and 19,320 of 19,320 steps");
  }

  @Test
  void a_wrong_step_is_found_although_its_target_has_fitted_before() {
    class Slipping extends Position {
      @Override
      boolean down(String axis) {
        boolean slips = axis.equals("y") && at.equals(Map.of("x", 60, "y", 9));
        return super.down(axis) && (!slips || super.down("x"));
      }
    }
    Result result = GRID.driver(Slipping::new).steps(0).run();
    result.assertViolated();
    assertThat(result.toString()).contains("Down(\"y\")");
  }

  @Test
  void an_invariant_is_checked_in_the_farthest_state() {
    Result result = GRID.withInvariants("AvoidsFarCorner").driver(Position::new).steps(0).run();
    result.assertViolated();
    assertThat(result.toString()).contains("violates the invariant AvoidsFarCorner");
  }
}
