package dev.lockstep.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.tlc.Verdict;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests drives in which the spec may be in another state than the code is known to be in. */
@Tag("ci")
@SuppressWarnings("unused") // The driver finds the members by reflection.
class UncertainStateTest {
  private static final Design OVEN = Design.of("unseen/Oven.tla");

  /** Never gets hot, and relies on not being asked to bake. */
  private static class Oven {
    @Variable boolean hot;
    @Variable int loaves;

    @Action(onlyIfAllowed = true)
    void bake() {
      loaves++;
    }

    @Action(onlyIfAllowed = true)
    void open() {
      loaves--;
    }

    @Action
    void cool() {
      hot = false;
    }
  }

  private static class Heated extends Oven {
    @Action
    void heat() {
      hot = true;
    }
  }

  private static void assertExcused(Drive drive, String call) {
    for (Result result : List.of(drive.run(), drive.steps(300).walk())) {
      assertThat(result.verdict()).as("%s", result).isEqualTo(Verdict.INCONCLUSIVE);
      assertThat(result.toString()).contains(call, "onlyIfAllowed");
    }
  }

  @Test
  void code_is_not_blamed_for_a_call_that_needs_an_internal_step_which_it_has_not_taken() {
    class Cold extends Oven {
      @Action(onlyIfAllowed = true)
      @Override
      void bake() {
        loaves = 2;
      }
    }
    assertExcused(OVEN.driver(Cold::new).internal("Heat"), "Bake");
  }

  @Test
  void code_is_not_blamed_for_a_call_that_an_unobserved_variable_may_forbid() {
    class Stuck extends Heated {
      @Action(onlyIfAllowed = true)
      @Override
      void open() {
        throw new IllegalStateException("the door is stuck");
      }
    }
    assertExcused(OVEN.driver(Stuck::new), "the door is stuck");
  }

  @Test
  void a_certain_violation_on_another_path_wins() {
    class Leaking extends Oven {
      private int coolings;

      @Action(onlyIfAllowed = true)
      @Override
      void bake() {
        loaves = 2;
      }

      @Action
      @Override
      void cool() {
        loaves = ++coolings == 2 ? 5 : loaves;
      }
    }
    OVEN.driver(Leaking::new).internal("Heat").run().assertViolated();
    OVEN.driver(Leaking::new).internal("Heat").steps(300).walk().assertViolated();
  }

  @Test
  void an_action_that_is_both_called_and_internal_causes_a_warning() {
    Drive drive = OVEN.driver(Heated::new).internal("Heat").steps(300);

    for (Result result : List.of(drive.run(), drive.walk())) {
      assertThat(result.warnings().toString()).contains("Heat are both called and internal");
    }
  }

  @Test
  void a_failure_does_not_advise_making_a_called_action_internal() {
    class Eager extends Heated {
      @Action
      @Override
      void heat() {
        hot = true;
        loaves = 1;
      }
    }
    Result result = OVEN.drive(Eager::new);

    result.assertViolated();
    assertThat(result.toString()).doesNotContain(".internal(");
  }

  @Test
  void the_way_to_a_failure_begins_in_an_initial_state_and_marks_the_internal_steps() {
    class Preheated {
      @Variable int loaves;

      @Action
      boolean bake() {
        return loaves == 0 && ++loaves == 1;
      }

      @Action
      boolean open() {
        loaves *= 3;
        return false;
      }
    }
    Result result = OVEN.driver(Preheated::new).internal("Heat", "Cool").run();

    result.assertViolated();
    assertThat(result.toString())
        .contains("in step 2: [Heat], Bake")
        .containsPattern("\\(start\\).*hot = FALSE")
        .containsPattern("Then the spec:\\s+changes nothing");
  }

  @Test
  void a_view_does_not_excuse_refusing_a_step_that_changes_a_shown_variable() {
    class Lamp {
      boolean lit;
      int uses;

      boolean flip() {
        return false;
      }

      void use() {
        uses = 1;
      }
    }
    Design.of("unseen/Lamp.tla").drive(Lamp::new).assertViolated();
  }
}
