package dev.lockstep.api;

import static dev.lockstep.api.TokensDriver.replayOf;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the steps that the next-state relation offers, but that no state allows. */
@Tag("ci")
@SuppressWarnings("unused") // The driver finds the members by reflection.
class OfferedStepsTest {
  private static final Design STOCK = Design.of("binding/Stock.tla").strict();

  /** Has the bug that a move to the same shelf creates items. */
  private static class Stock {
    final Map<String, Integer> items = new HashMap<>(Map.of("top", 1, "low", 1));

    boolean move(String from, String to, int n) {
      int source = items.getOrDefault(from, 0);
      int target = items.getOrDefault(to, 0);
      if (n == 0 || source < n) {
        return false;
      }
      items.put(from, source - n);
      items.put(to, target + n);
      return true;
    }
  }

  @Test
  void a_run_and_a_walk_try_a_step_that_no_state_allows() {
    Result result = STOCK.drive(Stock::new);

    result.assertViolated();
    assertThat(replayOf(result)).containsExactly("Move('top', 'top', 1)");
    STOCK.driver(Stock::new).steps(1_000).walk().assertViolated();
  }

  @Test
  void the_usual_exemptions_apply() {
    class Careful {
      final Stock stock = new Stock();
      @Variable final Map<String, Integer> items = stock.items;

      @Action(onlyIfAllowed = true)
      void move(String from, String to, int n) {
        stock.move(from, to, n);
      }
    }
    class Assuming extends Stock {
      @Override
      boolean move(String from, String to, int n) {
        Drive.assume(!from.equals(to));
        return super.move(from, to, n);
      }
    }
    STOCK.drive(Careful::new).assertHolds();
    STOCK.drive(Assuming::new).assertHolds();
    STOCK.driver(Stock::new).mayAccept("Move", "callers check").run().assertHolds();
    STOCK.driver(Stock::new).withoutForbiddenSteps().run().assertHolds();
  }

  @Test
  void code_may_reject_such_arguments_with_an_exception_if_it_changes_nothing() {
    class Checking extends Stock {
      @Override
      boolean move(String from, String to, int n) {
        if (from.equals(to)) {
          throw new IllegalArgumentException("the shelves must differ");
        }
        return super.move(from, to, n);
      }
    }
    class CheckingLate extends Stock {
      @Override
      boolean move(String from, String to, int n) {
        boolean moved = super.move(from, to, n);
        if (from.equals(to)) {
          throw new IllegalArgumentException("the shelves must differ");
        }
        return moved;
      }
    }
    STOCK.drive(Checking::new).assertHolds();
    STOCK.driver(Checking::new).steps(1_000).walk().assertHolds();
    STOCK.drive(CheckingLate::new).assertViolated();

    String step = "Move('top', 'top', 1)";
    STOCK.driver(Checking::new).replay(step).assertHolds();
    assertThat(STOCK.driver(CheckingLate::new).replay(step).toString())
        .contains("violated")
        .doesNotContain("the shelves must differ");
  }

  @Test
  void in_a_replay_too_an_exception_does_not_refuse_a_step_that_another_state_allows() {
    class Throwing extends Stock {
      @Override
      boolean move(String from, String to, int n) {
        if (from.equals(to) || !super.move(from, to, n)) {
          throw new IllegalArgumentException("impossible");
        }
        return true;
      }
    }
    Result result = STOCK.drive(Throwing::new);

    result.assertViolated();
    STOCK.driver(Throwing::new).replay(replayOf(result)).assertViolated();
  }

  @Test
  void code_is_not_blamed_for_other_types_for_values_that_next_omits_or_for_bounds() {
    class Dimmer {
      int level;

      void set(int n) {
        level = n == 7 ? level : n;
      }

      void force(int n) {
        level = n;
      }

      void raise(int n) {
        level += n;
      }
    }
    Design design = Design.of("binding/Dimmer.tla").strict();

    design.drive(Dimmer::new).assertHolds();
    design.driver(Dimmer::new).steps(500).walk().assertHolds();
    design.driver(Dimmer::new).withinBounds().steps(500).walk().assertHolds();
  }

  @Test
  void a_huge_domain_is_sampled_with_a_warning() {
    class Safe {
      boolean open;

      boolean dial(int code) {
        open |= code == 7;
        return code == 7;
      }
    }
    Result result = Design.of("binding/Safe.tla").driver(Safe::new).steps(0).run();

    assertThat(result.warnings()).singleElement().asString().contains("Dial", "not all");
  }
}
