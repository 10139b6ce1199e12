package dev.lockstep.mapping;

import dev.lockstep.formats.internal.Json;
import dev.lockstep.trace.LoggedValue;
import dev.lockstep.trace.Origin;
import dev.lockstep.trace.TraceException;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * The fields of an event and some that the mapping adds: those of its request, or of an element.
 *
 * @param isAdded which paths are in the added value; their first key is its name
 */
record ExtendedFields(
    LoggedFields event, Predicate<FieldPath> isAdded, Added added, JsonValues values)
    implements LoggedFields {

  /** Gives the added value, or fails if there is none. It is asked only if the value is used. */
  @FunctionalInterface
  interface Added {
    Json get() throws TraceException;
  }

  @Override
  public Optional<LoggedValue> find(FieldPath path) throws TraceException {
    return isAdded.test(path) ? values.logged(inAdded(path), path) : event.find(path);
  }

  @Override
  public Optional<Json> written(Reference reference) throws TraceException {
    return reference instanceof Reference.Field(FieldPath path) && isAdded.test(path)
        ? inAdded(path)
        : event.written(reference);
  }

  private Optional<Json> inAdded(FieldPath path) throws TraceException {
    return added.get().at(path.keys().subList(1, path.keys().size()));
  }

  @Override
  public Origin origin() {
    return event.origin();
  }

  @Override
  public Optional<LoggedValue> node() throws TraceException {
    return event.node();
  }

  @Override
  public Optional<List<LoggedValue>> arguments(IntPredicate needed) throws TraceException {
    return event.arguments(needed);
  }

  @Override
  public Optional<LoggedValue> argument(String parameter) throws TraceException {
    return event.argument(parameter);
  }
}
