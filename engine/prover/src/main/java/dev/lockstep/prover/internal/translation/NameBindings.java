package dev.lockstep.prover.internal.translation;

import dev.lockstep.prover.internal.symbolic.SymbolicValue;
import dev.lockstep.prover.internal.symbolic.TranslationException;
import dev.lockstep.tlc.internal.term.Definition;
import dev.lockstep.tlc.internal.term.Term;
import dev.lockstep.tlc.internal.term.Term.Parameter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * An environment that maps the parameters and bound variables in scope to their arguments or
 * values.
 */
final class NameBindings {
  static final NameBindings NONE = new NameBindings(Map.of());

  private final Map<Parameter, Object> meanings;

  private NameBindings(Map<Parameter, Object> meanings) {
    this.meanings = meanings;
  }

  NameBindings withValue(Parameter name, SymbolicValue value) {
    return with(List.of(name), List.of(value));
  }

  /**
   * Binds parameters to arguments by name, as TLA+ does, because an operator may prime an argument
   * or never use it.
   */
  NameBindings withArguments(
      List<Parameter> parameters, List<Term> arguments, NameBindings caller) {
    return parameters.isEmpty()
        ? this
        : with(
            parameters,
            arguments.stream().map(argument -> new TermClosure(argument, caller)).toList());
  }

  private NameBindings with(List<Parameter> names, List<?> values) {
    Map<Parameter, Object> more = new HashMap<>(meanings);
    for (int i = 0; i < names.size(); i++) {
      more.put(names.get(i), values.get(i));
    }
    return new NameBindings(more);
  }

  Optional<TermClosure> argument(Parameter name) {
    return meanings.get(name) instanceof TermClosure argument
        ? Optional.of(argument)
        : Optional.empty();
  }

  /**
   * Binds a parameter of an operator to the value that its argument has in one state. In TLA+, the
   * argument is an expression that may have another value when it is primed.
   */
  NameBindings withValueIn(SymbolicEvaluator state, Parameter name, SymbolicValue value) {
    return with(List.of(name), List.of(new InState(state, value)));
  }

  private record InState(SymbolicEvaluator state, SymbolicValue value) {}

  /** Binds the parameters of a definition with a contract to the values of their arguments. */
  static NameBindings ofContract(
      SymbolicEvaluator state, Definition definition, List<SymbolicValue> arguments) {
    return NONE.with(
        definition.parameters(),
        arguments.stream().map(value -> new Passed(state.state(), value)).toList());
  }

  private record Passed(Map<String, SymbolicValue> state, SymbolicValue value) {}

  /** Binds the name that stands for a recursive definition in its own body. */
  NameBindings withRecursion(Parameter self, RecursiveCall call) {
    return with(List.of(self), List.of(call));
  }

  /** Gives the value of a recursive call. */
  interface RecursiveCall {
    SymbolicValue value(SymbolicEvaluator caller, List<SymbolicValue> arguments);
  }

  Optional<RecursiveCall> recursion(Parameter name) {
    return meanings.get(name) instanceof RecursiveCall call ? Optional.of(call) : Optional.empty();
  }

  @SuppressWarnings("ReferenceEquality") // Symbolic states can only be compared by identity.
  SymbolicValue value(Parameter name, SymbolicEvaluator state) {
    if (meanings.get(name) instanceof Passed passed) {
      if (passed.state() != state.state()) {
        throw new TranslationException(
            state.scope().place(),
            "a definition with a contract may not prime its parameter " + name.name() + ".");
      }
      return passed.value();
    }
    if (meanings.get(name) instanceof InState bound) {
      if (!bound.state().equals(state)) {
        throw new TranslationException(
            state.scope().place(),
            "a prime on an element inside a fold or SelectSeq is not supported. Write f'[x] instead"
                + " of f[x]'.");
      }
      return bound.value();
    }
    return (SymbolicValue) Objects.requireNonNull(meanings.get(name), name::name);
  }
}
