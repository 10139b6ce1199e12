package dev.lockstep.mapping;

import dev.lockstep.formats.internal.Json;
import dev.lockstep.formats.internal.Position;
import dev.lockstep.trace.LoggedValue;
import dev.lockstep.trace.Origin;
import dev.lockstep.trace.TraceException;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/** The fields of one event, in the words of the log. */
interface LoggedFields {

  /** What a field that is absent is compared as. */
  Json NULL = new Json.Atom(new LoggedValue.Nothing(), new Position(0, 0));

  Origin origin();

  /** Returns the node of the event. */
  Optional<LoggedValue> node() throws TraceException;

  /** Returns what stands at {@code path}. */
  Optional<LoggedValue> find(FieldPath path) throws TraceException;

  /**
   * Returns the arguments of the action, if they are a list.
   *
   * @param needed which of them have to be read, by their index; the others may be null
   */
  Optional<List<LoggedValue>> arguments(IntPredicate needed) throws TraceException;

  /** Returns the argument that the log gives under the name of a parameter. */
  Optional<LoggedValue> argument(String parameter) throws TraceException;

  /** Returns what {@code reference} stands for. */
  default Optional<LoggedValue> find(Reference reference) throws TraceException {
    return switch (reference) {
      case Reference.Node ignored -> node();
      case Reference.Field field -> find(field.path());
      case Reference.Constant constant -> Optional.of(constant.value());
    };
  }

  /** Returns what {@code reference} stands for as the log has it, which TLC may not have. */
  default Optional<Json> written(Reference reference) throws TraceException {
    return find(reference).map(JsonValues::json);
  }

  /** Returns that the run cannot be judged from this event on. */
  default TraceException inconclusive(String reason) {
    return TraceException.inconclusive(origin(), reason);
  }

  /** Returns an error in the line of this event. */
  default TraceException fail(String message) {
    return new TraceException(origin().file(), origin().line(), 0, message, null);
  }
}
