package dev.lockstep.turns;

import dev.lockstep.catalog.Model;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/**
 * Which models a test looks at: all of a protocol that changed, and a few of one that is only in
 * turn. A {@link ProtocolTest} gets it as its second argument.
 *
 * @param first where the few begin, counted round and round; empty for all models
 */
public record Sample(OptionalInt first) {

  static final Sample ALL = new Sample(OptionalInt.empty());

  /** States that TLC generates in all models of a sample, unless the first has more. */
  static final long MOST_STATES = 40_000;

  /** Loading a model takes about as long as so many states. */
  private static final long STATES_TO_LOAD = 2_000;

  /** Returns the models to look at; at least one, if there are any. */
  public List<Model> of(List<Model> models) {
    if (first.isEmpty()) {
      return models;
    }
    List<Model> few = new ArrayList<>();
    long states = 0;
    for (int i = 0; i < models.size(); i++) {
      Model model = models.get((first.getAsInt() + i) % models.size());
      states += STATES_TO_LOAD + model.total().orElse(0);
      if (i > 0 && states > MOST_STATES) {
        break;
      }
      few.add(model);
    }
    return few;
  }
}
