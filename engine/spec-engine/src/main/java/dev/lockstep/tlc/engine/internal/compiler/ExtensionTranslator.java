package dev.lockstep.tlc.engine.internal.compiler;

import dev.lockstep.evaluator.internal.search.ReplayPosition;
import dev.lockstep.evaluator.internal.search.SearchPosition;
import dev.lockstep.evaluator.internal.term.ForeignOperator;
import dev.lockstep.evaluator.internal.term.Purity;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.engine.internal.operators.ExtensionOperators;
import dev.lockstep.tlc.engine.internal.operators.RunningCheck;
import dev.lockstep.tlc.engine.internal.operators.TraceValues;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.OpDefNode;

/**
 * Translates the operators of {@link ExtensionOperators} that need more than the values of their
 * arguments.
 */
final class ExtensionTranslator {

  private ExtensionTranslator() {}

  /** Returns the term of a call, or null if the operator needs no special translation. */
  static @Nullable Term translate(
      TermCompiler translator, Method method, Term[] args, PrimeMode mode) {
    if (method.getDeclaringClass() != ExtensionOperators.class) {
      return null;
    }
    return switch (method.getName()) {
      case "defer" ->
          Optional.ofNullable(RunningCheck.current())
                  .filter(RunningCheck::defersEvaluations)
                  .isPresent()
              ? translator.terms.unsupported("TLCDefer in a simulation")
              : translator.terms.constant(Value.TRUE);
      case "canonical" ->
          translator.isForAssumptions
              ? translator.terms.unsupported("JSON or SVG text in an assumption")
              : args[0];
      case "trace" -> translator.terms.foreign(new Trace(translator.values()), args);
      case "valueOfDefinition" -> {
        Value name = args[0].constant();
        OpDefNode definition =
            name == null || name.kind() != Value.STRING
                ? null
                : ExtensionOperators.definition(translator.tool, name.text());
        yield definition == null
            ? translator.terms.unsupported("TLCEvalDefinition of a computed name")
            : translator.translate(definition.getBody(), NameScope.EMPTY, mode, false);
      }
      default -> null;
    };
  }

  /** The operator {@code Trace}, which asks the search for the run to the current state. */
  private record Trace(ValueConverter values) implements ForeignOperator {

    @Override
    public Value apply(Value[] arguments) {
      SearchPosition position = SearchPosition.current();
      if (position instanceof ReplayPosition replay) {
        return replay.recorded();
      }
      List<Value[]> run = position == null ? List.of() : position.trace();
      if (position == null || run.isEmpty()) {
        throw EvaluationException.unsupported("Trace without a current state");
      }
      Value trace = values.fromTlc(TraceValues.sequence(run.stream().map(values::toTlc).toList()));
      position.record(trace);
      return trace;
    }

    @Override
    public Purity purity() {
      return Purity.READS;
    }
  }
}
