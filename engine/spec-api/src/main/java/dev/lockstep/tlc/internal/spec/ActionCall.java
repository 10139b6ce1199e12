package dev.lockstep.tlc.internal.spec;

import dev.lockstep.value.TlaValue;
import java.io.Serializable;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An action of a spec applied to values, for example {@code TMRcvPrepared(rm1)}.
 *
 * @param name the name of the operator
 * @param arguments the values of its parameters, in order
 */
public record ActionCall(String name, List<TlaValue> arguments) implements Serializable {

  /** Copies the arguments. */
  public ActionCall {
    arguments = List.copyOf(arguments);
  }

  // Drives compare calls millions of times, and the generated methods are slow until compiled.
  @Override
  public boolean equals(@Nullable Object other) {
    return this == other
        || (other instanceof ActionCall call
            && name.equals(call.name)
            && arguments.equals(call.arguments));
  }

  @Override
  public int hashCode() {
    return 31 * name.hashCode() + arguments.hashCode();
  }

  @Override
  public String toString() {
    return arguments.isEmpty()
        ? name
        : arguments.stream()
            .map(TlaValue::toString)
            .collect(Collectors.joining(", ", name + "(", ")"));
  }
}
