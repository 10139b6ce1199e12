package dev.lockstep.tlc.engine.internal.reads;

import dev.lockstep.tlc.engine.internal.TlcNodes;
import dev.lockstep.tlc.engine.internal.interpreted.TlcValues;
import dev.lockstep.tlc.engine.internal.syntax.SpecDefinitions;
import dev.lockstep.tlc.internal.spec.Read;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.EvalControl;
import tlc2.tool.IContextEnumerator;
import tlc2.tool.TLCState;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.Value;

/**
 * Holds the context for finding out which variables a formula reads: the state or step in which the
 * formula is evaluated, and the reads recorded so far.
 */
public final class ReadScope {

  private static final int MAX_BINDINGS = 200_000;

  /** An expression, and the context that binds its names. */
  public record BoundExpression(SemanticNode node, Context context) {}

  private final FastTool tool;
  private final TlcValues values;
  private final TLCState from;
  private final TLCState to;
  private final List<Read> reads = new ArrayList<>();

  public ReadScope(FastTool tool, TlcValues values, TLCState from, TLCState to) {
    this.tool = tool;
    this.values = values;
    this.from = from;
    this.to = to;
  }

  /** Returns the recorded reads, including duplicates. */
  List<Read> reads() {
    return reads;
  }

  /** Returns the parts of the state that determine the value of a formula. */
  public List<Read> trace(BoundExpression formula) {
    new ReadTracer(this).visit(formula.node(), formula.context());
    return reads.stream().distinct().toList();
  }

  /** Records every variable that occurs in {@code node} as read in full. */
  void readWhole(SemanticNode node, Context context) {
    new WholeVariableReads(tool, name -> reads.add(Read.of(name, List.of()))).visit(node, context);
  }

  Value evaluated(SemanticNode expression, Context context) {
    return (Value) tool.eval(expression, context, from, to, EvalControl.Clear);
  }

  TlaValue value(SemanticNode expression, Context context) {
    return values.fromTlc(evaluated(expression, context));
  }

  Value toTlc(TlaValue value) {
    return values.toTlc(value);
  }

  /** Returns the domain of a function. */
  List<TlaValue> keys(SemanticNode function, Context context) {
    return switch (value(function, context)) {
      case TlaValue.FunctionOf plain -> List.copyOf(plain.mappings().keySet());
      case TlaValue.RecordOf record -> record.fields().keySet().stream().map(TlaValue::of).toList();
      case TlaValue.SequenceOf sequence ->
          IntStream.rangeClosed(1, sequence.elements().size()).mapToObj(TlaValue::of).toList();
      default -> List.of();
    };
  }

  /** Returns the value of a name that a quantifier binds. */
  TlaValue valueOf(SymbolNode name, Context binding) {
    return values.fromTlc((Value) binding.lookup(name));
  }

  /**
   * Returns whether {@code formula} has the given truth value. Returns false if the formula cannot
   * be evaluated.
   */
  boolean evaluatesTo(boolean truth, SemanticNode formula, Context context) {
    try {
      return evaluated(formula, context) instanceof BoolValue value && value.val == truth;
    } catch (RuntimeException | StackOverflowError e) {
      return false;
    }
  }

  public boolean dependsOnNextState(SemanticNode formula, Context context) {
    return dependsOnNextState(tool, formula, context);
  }

  public static boolean dependsOnNextState(FastTool tool, SemanticNode formula, Context context) {
    // Check both levels: getLevelBound resolves parameters, but does not look inside a LAMBDA.
    return tool.getLevelBound(formula, context, tool.getId()) > LevelConstants.VariableLevel
        || (formula instanceof LevelNode node && isParsedAsAction(node, context));
  }

  /**
   * Returns whether the parser's level of a formula, or of an argument in it, is that of an action.
   */
  private static boolean isParsedAsAction(LevelNode formula, Context context) {
    if (formula.getLevel() > LevelConstants.VariableLevel) {
      return true;
    }
    for (SymbolNode parameter : formula.getLevelParams()) {
      Object given = context.lookup(parameter);
      if (given instanceof LazyValue lazy
          ? lazy.expr instanceof LevelNode argument && isParsedAsAction(argument, lazy.con)
          : given instanceof OpDefNode operator
              && operator.getLevel() > LevelConstants.VariableLevel) {
        return true;
      }
    }
    return false;
  }

  List<Context> bindings(OpApplNode quantifier, Context context) {
    List<Context> all = new ArrayList<>();
    IContextEnumerator each = tool.contexts(quantifier, context, from, to, EvalControl.Clear);
    for (Context binding = each.nextElement(); binding != null; binding = each.nextElement()) {
      if (all.size() == MAX_BINDINGS) {
        throw new IllegalStateException("too many bindings to say what each of them reads");
      }
      all.add(binding);
    }
    return all;
  }

  Context bind(Context inner, SymbolNode name, ExprOrOpArgNode meaning, Context outer) {
    return inner.cons(name, tool.getVal(meaning, outer, false));
  }

  Context substituted(List<Subst> substitutions, Context context) {
    return TlcNodes.substituted(tool, substitutions, context);
  }

  /**
   * Expands a label, {@code LET}, instance, parameter or defined operator to the expression that it
   * stands for. Returns null for any other node.
   */
  public @Nullable BoundExpression expand(SemanticNode node, Context context) {
    return switch (node) {
      case LabelNode label -> new BoundExpression(label.getBody(), context);
      case LetInNode let -> new BoundExpression(let.getBody(), context);
      case SubstInNode instance ->
          new BoundExpression(
              instance.getBody(), substituted(List.of(instance.getSubsts()), context));
      case OpApplNode application when TlcNodes.opcode(application) == 0 -> {
        Object meaning = tool.lookup(application.getOperator(), context, false);
        if (meaning instanceof LazyValue lazy) {
          yield new BoundExpression(lazy.expr, lazy.con);
        }
        yield meaning instanceof OpDefNode definition && SpecDefinitions.isExpandable(definition)
            ? new BoundExpression(
                definition.getBody(),
                tool.getOpContext(definition, application.getArgs(), context, true))
            : null;
      }
      default -> null;
    };
  }

  /** Expands {@code node} repeatedly, as far as possible. */
  BoundExpression innermost(SemanticNode node, Context context) {
    BoundExpression inner = expand(node, context);
    return inner == null
        ? new BoundExpression(node, context)
        : innermost(inner.node(), inner.context());
  }

  /** Returns the name of the variable that {@code node} stands for, or null. */
  @Nullable String variable(SemanticNode node, Context context) {
    return innermost(node, context).node() instanceof OpApplNode name
            && name.getOperator().getKind() == ASTConstants.VariableDeclKind
        ? name.getOperator().getName().toString()
        : null;
  }
}
