package dev.lockstep.tlc.engine.internal.compiler;

import dev.lockstep.evaluator.internal.term.ForeignOperator;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.engine.internal.ReachabilityWalk;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.TLCState;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;

/**
 * A call of {@code TLCEval} or {@code TLCCache} that caches an impure expression, such as the
 * content of a file. TLC evaluates the call, so both engines share one cache (see the patch {@code
 * CachedExpression}). The result never changes afterwards, so the call counts as pure.
 */
public final class CachedCall implements ForeignOperator {

  /** The operators that cache their first argument. */
  public enum Kind {
    /** {@code TLCEval} keeps one value, provided that no names are bound around the call. */
    EVAL,
    /** {@code TLCCache} keeps a value for each value of its second argument. */
    CACHE
  }

  private final Tool tool;
  private final ValueConverter values;
  private final OpApplNode call;

  /** The bound names that the call uses. Their values are the arguments of this operator. */
  private final List<SymbolNode> names;

  /** The result of a call that uses no bound names, once it is known. */
  private volatile @Nullable Value constant;

  private CachedCall(TermCompiler translator, OpApplNode call, List<SymbolNode> names) {
    this.tool = translator.tool;
    this.values = translator.values();
    this.call = call;
    this.names = names;
  }

  /** Returns the kind of a call that caches a constant expression, and null for any other call. */
  public static @Nullable Kind kindOf(OpApplNode call) {
    if (!(call.getOperator() instanceof OpDefNode operator)) {
      return null;
    }
    OpDefNode source = operator.getSource();
    Kind kind =
        switch (source.getName().toString()) {
          case "TLCEval" -> "TLC".equals(source.getLocation().source()) ? Kind.EVAL : null;
          case "TLCCache" -> "TLCExt".equals(source.getLocation().source()) ? Kind.CACHE : null;
          default -> null;
        };
    return kind != null && call.getArgs()[0].getLevel() == LevelConstants.ConstantLevel
        ? kind
        : null;
  }

  /**
   * Returns whether the expression of a call is still constant under the replacements of the
   * configuration. {@code TLCGet} counts as a variable in {@code TLCEval}, but not in {@code
   * TLCCache}, whose second argument says on what the value depends.
   */
  public static boolean staysConstant(OpApplNode call, Tool tool) {
    if (kindOf(call) == Kind.EVAL) {
      return tool.getLevelBound(call.getArgs()[0], Context.Empty, tool.getId())
          == LevelConstants.ConstantLevel;
    }
    List<OpDefNode> used = new ArrayList<>();
    ReachabilityWalk walk = new ReachabilityWalk();
    walk.add(call.getArgs()[0]);
    walk.run(
        (name, use) -> {
          if (tool.lookup(name, Context.Empty, false) instanceof OpDefNode meant
              && meant.getBody() != null) {
            used.add(meant);
            walk.add(meant.getBody());
          }
        });
    return used.stream().allMatch(meant -> meant.getLevel() == LevelConstants.ConstantLevel);
  }

  /**
   * Returns the term for a call, given its translation without a cache. A pure expression needs no
   * cache, because the evaluator memoizes it.
   */
  static Term translate(
      TermCompiler translator, OpApplNode call, NameScope scope, PrimeMode mode, Term uncached) {
    Kind kind = translator.terms.purity().hasEffects() ? kindOf(call) : null;
    if (kind == null
        || !uncached.hasEffects()
        || !scope.boundary().equals(NameScope.EMPTY)
        || (kind == Kind.EVAL && !scope.isEmptyInTlc())
        || !staysConstant(call, translator.tool)) {
      return uncached;
    }
    Map<SymbolNode, Term> bound = new LinkedHashMap<>();
    if (!scope.isEmptyInTlc()) {
      ReachabilityWalk walk = new ReachabilityWalk();
      walk.add(call);
      walk.run(
          (name, use) -> {
            if (name instanceof OpDefNode definition) {
              walk.add(definition.getBody());
            } else if (scope.find(name) != null) {
              bound.put(name, valueOf(translator, name, scope, mode));
            }
          });
    }
    return translator.terms.foreign(
        new CachedCall(translator, call, List.copyOf(bound.keySet())),
        bound.values().toArray(new Term[0]));
  }

  private static Term valueOf(
      TermCompiler translator, SymbolNode name, NameScope scope, PrimeMode mode) {
    Term value =
        name.getArity() > 0
            ? null
            : translator.names.value(translator.names.meaning(name, scope, mode), scope, mode);
    return value == null || value.hasEffects()
        ? translator.terms.unsupported("TLCCache of an expression with an impure parameter")
        : value;
  }

  @Override
  public Value apply(Value[] arguments) {
    Value result = constant;
    if (result == null) {
      Context context = Context.Empty;
      for (int i = 0; i < arguments.length; i++) {
        context = context.cons(names.get(i), values.toTlc(arguments[i]));
      }
      try {
        result = values.fromTlc(tool.eval(call, context, TLCState.Empty));
      } catch (EvaluationException e) {
        throw e;
      } catch (RuntimeException e) {
        throw EvaluationException.error("a cached expression cannot be evaluated");
      }
      if (arguments.length == 0) {
        constant = result;
      }
    }
    return result;
  }
}
