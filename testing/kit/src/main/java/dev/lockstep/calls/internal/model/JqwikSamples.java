package dev.lockstep.calls.internal.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.sessions.JqwikSession;

/** Draws values from jqwik. No other class may name that library, because it is optional. */
final class JqwikSamples {
  private static final int MAX_VALUES = 8;
  private static final int DRAWS = 100;

  private JqwikSamples() {}

  static boolean isArbitrary(Object domain) {
    return domain instanceof Arbitrary<?>;
  }

  /** Returns a few distinct values of an arbitrary, which depend only on the seed. */
  static List<?> of(Object arbitrary, long seed) {
    List<Object> values = new ArrayList<>();
    Runnable draw =
        () ->
            ((Arbitrary<?>) arbitrary)
                .generator(DRAWS, /* withEdgeCases= */ true).stream(new Random(seed))
                    .limit(DRAWS)
                    .map(Shrinkable::value)
                    .distinct()
                    .limit(MAX_VALUES)
                    .forEach(values::add);
    // Generators work only in a session, and a property of jqwik already has one.
    if (JqwikSession.isActive()) {
      draw.run();
    } else {
      JqwikSession.run(draw::run);
    }
    return values;
  }
}
