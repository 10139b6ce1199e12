package dev.lockstep.tlc.internal.spec;

import dev.lockstep.value.TlaValue;
import java.io.Serializable;
import java.util.List;
import java.util.Objects;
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

  // Drives compare calls millions of times, and the generated methods would create iterators.
  @Override
  public boolean equals(@Nullable Object other) {
    if (this == other) {
      return true;
    }
    if (!(other instanceof ActionCall call)
        || !name.equals(call.name)
        || arguments.size() != call.arguments.size()) {
      return false;
    }
    for (int i = 0; i < arguments.size(); i++) {
      if (!Objects.equals(arguments.get(i), call.arguments.get(i))) {
        return false;
      }
    }
    return true;
  }

  @Override
  public int hashCode() {
    int hash = 1;
    for (int i = 0; i < arguments.size(); i++) {
      hash = 31 * hash + arguments.get(i).hashCode();
    }
    return 31 * name.hashCode() + hash;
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
