package dev.lockstep.tlc.engine.internal.interpreted;

import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.definitions.Application;
import dev.lockstep.value.TlaValue;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpDefNode;
import tlc2.tool.TLCState;
import tlc2.util.Context;
import tlc2.value.impl.OpValue;
import tlc2.value.impl.Value;

/**
 * Evaluates the definitions of a spec that depend on one state at most. This class is thread-safe.
 */
public final class StateFunctions {

  private final LoadedSpec spec;
  private final Map<String, Optional<OpDefNode>> known = new ConcurrentHashMap<>();

  StateFunctions(LoadedSpec spec) {
    this.spec = spec;
  }

  /** Returns why a definition has no value in a single state. */
  public Optional<String> whyNot(OpDefNode definition) {
    Object meaning = spec.tool().lookup(definition, Context.Empty, false);
    OpDefNode used = meaning instanceof OpDefNode replacement ? replacement : definition;
    if (used.getLevel() > LevelConstants.VariableLevel) {
      return Optional.of(
          used.getLevel() == LevelConstants.ActionLevel
              ? "it is an action"
              : "it is a temporal formula");
    }
    if (meaning instanceof OpValue) {
      return Optional.of("Java code or a table of the configuration replaces it");
    }
    return Stream.of(used.getParams()).anyMatch(parameter -> parameter.getArity() > 0)
        ? Optional.of("it takes an operator as an argument")
        : Optional.empty();
  }

  /**
   * Returns the value of an {@link Application}, which may be {@linkplain Application#undefined
   * undefined}. The result is empty if the text does not apply a state function.
   */
  Optional<TlaValue> evaluate(String text, TLCState state) {
    Application application = Application.parse(text);
    return known
        .computeIfAbsent(application.definition(), this::find)
        .filter(definition -> definition.getArity() == application.arguments().size())
        .map(definition -> evaluate(definition, application, state));
  }

  private Optional<OpDefNode> find(String name) {
    return Stream.of(spec.tool().getSpecProcessor().getRootModule().getOpDefs())
        .filter(definition -> definition.getName().toString().equals(name))
        .filter(definition -> whyNot(definition).isEmpty())
        .findFirst();
  }

  private TlaValue evaluate(OpDefNode definition, Application application, TLCState state) {
    Object meaning = spec.tool().lookup(definition, Context.Empty, false);
    try {
      return spec.evaluate(
          application::toString,
          tlc -> {
            if (!(meaning instanceof OpDefNode operator)) {
              return spec.values().fromTlc((Value) meaning);
            }
            Context context = Context.Empty;
            for (int index = 0; index < operator.getArity(); index++) {
              Value argument = spec.values().toTlc(application.arguments().get(index));
              context = context.cons(operator.getParams()[index], argument);
            }
            return spec.values()
                .fromTlc(
                    TlcValues.materialize((Value) tlc.eval(operator.getBody(), context, state)));
          });
    } catch (SpecException e) {
      return Application.undefined(String.valueOf(e.getMessage()).strip().replaceAll("\\s+", " "));
    }
  }
}
