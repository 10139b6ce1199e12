package dev.lockstep.api;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests an action that changes only a variable outside the view. */
@Tag("ci")
@SuppressWarnings("unused") // The driver finds the members by reflection.
class HiddenWritesTest {
  private static final Design SEEN = Design.of("binding/Seen.tla");

  private static class Counter {
    int count;
    boolean marked;

    boolean add() {
      return count < 2 && ++count > 0;
    }

    boolean mark() {
      boolean isNew = !marked;
      marked = true;
      return isNew;
    }
  }

  @Test
  void the_code_may_refuse_it_only_where_it_changes_nothing() {
    class Refusing extends Counter {
      @Override
      boolean mark() {
        return false;
      }
    }
    SEEN.driver(Counter::new).run().assertHolds();
    SEEN.driver(Refusing::new).run().assertViolated();
  }
}
