package dev.lockstep.validation.internal;

import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.search.Schedule;
import dev.lockstep.trace.TraceSource;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The order of a run's events, for a caller that also needs the codes of the result. The released
 * record {@code Validation} has only texts. A validator that is given this order therefore passes
 * the same verdict, reason and warnings to {@code receiver}, with their codes.
 */
public record AssessedOrder(
    Function<List<TraceSource>, Schedule> order, Consumer<Assessment> receiver)
    implements Function<List<TraceSource>, Schedule> {

  @Override
  public Schedule apply(List<TraceSource> logs) {
    return order.apply(logs);
  }
}
