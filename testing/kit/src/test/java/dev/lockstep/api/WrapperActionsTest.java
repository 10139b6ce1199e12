package dev.lockstep.api;

import static dev.lockstep.api.TokensDriver.replayOf;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests actions that only apply another action, which the next-state relation lists too. */
@Tag("ci")
@SuppressWarnings("unused") // The driver finds the members by reflection.
class WrapperActionsTest {
  private static final Design DIAL = Design.of("binding/Dial.tla").strict();

  private static class Plain {
    int at;

    void set(int k) {
      at = k;
    }
  }

  @Test
  void a_wrapper_needs_no_method() {
    DIAL.drive(Plain::new).assertHolds();
  }

  @Test
  void a_method_with_the_name_of_a_wrapper_is_called() {
    class Stuck extends Plain {
      void reset() {
        at = 1;
      }
    }
    Result result = DIAL.drive(Stuck::new);

    result.assertViolated();
    assertThat(replayOf(result)).containsExactly("Reset");
    DIAL.driver(Stuck::new).replay("Set(2); Reset").assertViolated();
  }

  @Test
  void each_annotated_method_takes_the_steps_of_its_own_disjunct() {
    class Dial {
      @Variable int at;

      @Action
      void set(int k) {
        assertThat(k).isPositive();
        at = k;
      }

      @Action
      void reset() {
        at = 0;
      }

      @Action
      void spin(int k) {
        at = k;
      }
    }
    class Slipping extends Dial {
      @Override
      void spin(int k) {
        at = 1;
      }
    }
    DIAL.drive(Dial::new).assertHolds();
    assertThat(replayOf(DIAL.drive(Slipping::new))).containsExactly("Spin(2)");
  }

  @Test
  void an_action_with_a_branch_of_its_own_also_takes_the_steps_of_the_action_that_it_applies() {
    class Parking {
      int at;

      boolean set(int k) {
        boolean isNew = at != k;
        at = k;
        return isNew;
      }

      boolean park() {
        return set(0);
      }
    }
    class Overshooting extends Parking {
      @Override
      boolean park() {
        return set(at == 2 ? 1 : 0);
      }
    }
    class Refusing extends Parking {
      @Override
      boolean park() {
        return at == 1 && set(0);
      }
    }
    Design design = Design.of("binding/Park.tla");

    design.drive(Refusing::new).assertViolated();
    design.driver(Parking::new).replay("Set(2); Park; Set(1)").assertHolds();
    design.drive(Parking::new).assertHolds();
    design.drive(Overshooting::new).assertViolated();
  }

  @Test
  void an_action_may_take_a_step_that_only_an_action_inside_it_is_asked_for() {
    class Parking {
      @Variable int at;

      @Action
      boolean set(int k) {
        boolean isNew = at != k;
        at = k;
        return isNew;
      }

      @Action
      boolean park() {
        return set(0);
      }

      @Action
      boolean leave() {
        return at == 0 && set(2);
      }
    }
    Design.of("binding/Park.tla").withConfig("ParkInside.cfg").drive(Parking::new).assertHolds();
  }

  @Test
  void a_method_that_does_not_fit_its_wrapper_is_named_as_uncalled() {
    class Other extends Plain {
      void reset(boolean hard) {}
    }
    Result result = DIAL.drive(Other::new);

    result.assertHolds();
    assertThat(result.toString()).contains("did not call these methods", "Other.reset");
  }
}
