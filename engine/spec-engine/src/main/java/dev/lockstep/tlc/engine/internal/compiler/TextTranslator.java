package dev.lockstep.tlc.engine.internal.compiler;

import dev.lockstep.evaluator.internal.term.ForeignOperator;
import dev.lockstep.evaluator.internal.term.Op;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.term.TermFactory;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.engine.internal.TlcNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.StringNode;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.FastTool;

/**
 * Translates {@code ToString}, and the messages in which it occurs. TLC's text of a value depends
 * on how the value was built. For example, {@code 1..2} is printed differently from {@code {1, 2}},
 * and the fields of a new record are printed in the order in which they were written. The
 * translation is therefore unsupported for such a value, unless the text is only a message.
 */
final class TextTranslator {

  private final TermCompiler translator;
  private final TermFactory terms;

  TextTranslator(TermCompiler translator) {
    this.translator = translator;
    this.terms = translator.terms;
  }

  /**
   * Returns {@code ToString(value)}, given TLC's implementation of the operator.
   *
   * @param argument the meaning of the argument whose translation is {@code value}
   */
  Term toText(JavaOperator toString, Object argument, Term value, PrimeMode mode) {
    TextLayout layout =
        argument instanceof SyntaxClosure written && !value.hasEffects()
            ? layout(written.node, written.definingScope(), mode)
            : layout(value);
    return terms.foreign(new ExactText(toString, layout), value);
  }

  /**
   * Returns the layout of an expression. TLC sorts a record in place when it compares it, so only a
   * record that no name refers to is certain to have the written order.
   */
  private TextLayout layout(SemanticNode node, NameScope scope, PrimeMode mode) {
    if (node instanceof OpApplNode call) {
      int opcode = TlcNodes.opcode(call);
      List<SemanticNode> operands = List.of(call.getArgs());
      if (opcode == ToolGlobals.OPCODE_tup) {
        return new TextLayout.Tuple(
            operands.stream().map(part -> layout(part, scope, mode)).toList());
      } else if (opcode == ToolGlobals.OPCODE_rc) {
        List<String> names = new ArrayList<>();
        List<TextLayout> fields = new ArrayList<>();
        for (SemanticNode field : operands) {
          SemanticNode[] pair = ((OpApplNode) field).getArgs();
          names.add(((StringNode) pair[0]).getRep().toString());
          fields.add(layout(pair[1], scope, mode));
        }
        return new TextLayout.Fields(names, fields);
      } else if (opcode == ToolGlobals.OPCODE_se) {
        return new TextLayout.Other(/* isListed= */ true, /* isSorted= */ false);
      } else if (opcode == 0) {
        Object meaning = translator.names.meaning(call.getOperator(), scope, mode);
        if (meaning instanceof OpDefNode definition
            && definition.getBody() != null
            && !definition.getInRecursive()) {
          Object[] arguments =
              operands.stream().map(each -> NameTranslator.argument(each, scope)).toArray();
          NameScope inner = OperatorCallTranslator.bind(definition.getParams(), arguments, scope);
          return layout(definition.getBody(), inner, mode);
        }
      }
    }
    return layout(translator.translate(node, scope, mode, false));
  }

  private TextLayout layout(Term value) {
    Op op = value.op();
    boolean isListed = op == Op.SET_OF || op == Op.SET_MAP || (op == Op.FILTER && !value.isLazy());
    if (op == Op.RANGE) {
      return new TextLayout.Range();
    }
    boolean isSorted = isSortedByTlc(value);
    translator.contextualTexts += isSorted ? 1 : 0;
    return new TextLayout.Other(isListed, isSorted);
  }

  /**
   * Returns whether a term is a part of the current state that TLC has fingerprinted, which sorts
   * the keys of its functions. TLC does not fingerprint what a view hides. It does not fingerprint
   * a state that a constraint excludes either, but it takes no steps from such a state.
   */
  private boolean isSortedByTlc(Term term) {
    Op op = term.op();
    if (op == Op.APPLY || op == Op.HEAD || op == Op.AS_SET || op == Op.FILTER || op == Op.CHOOSE) {
      return isSortedByTlc(term.operand(0));
    } else if (op != Op.SLOT) {
      return false;
    } else if (term.slot() >= terms.variables()) {
      Term set = translator.boundSets.get(term.slot());
      return set != null && isSortedByTlc(set);
    }
    FastTool tool = translator.tool;
    return !translator.hasComposition
        && tool.getViewSpec() == null
        && (translator.isInRelation || !tool.hasStateOrActionConstraints());
  }

  /**
   * Returns a term that is true unless the evaluation of the message of an {@code Assert} fails.
   */
  Term isDefined(Term message) {
    // Any string will do. TLC already knows this one, so it does not change the order of strings.
    Term text = terms.constant(translator.values().string("ToString"));
    return translator.sets.isDefined(
        replaceTexts(
            message,
            call -> translator.sets.requiring(translator.sets.isDefined(call.operand(0)), text),
            // Joining would create a string that TLC never has, and Spark refuses new strings.
            (first, second) ->
                translator.sets.requiring(
                    terms.and(terms.apply(Op.IS_STRING, first), terms.apply(Op.IS_STRING, second)),
                    text)));
  }

  /** Returns the term for a message that is only printed, so that any value can occur in it. */
  Term printed(Term message) {
    return replaceTexts(
        message,
        call -> terms.foreign(((ExactText) call.detail()).operator(), call.operands()),
        (first, second) -> terms.apply(Op.CONCAT, first, second));
  }

  /**
   * Replaces the calls of {@code ToString} whose results only become a part of a message.
   *
   * @param join the replacement of each concatenation that has such a result in an operand
   */
  private Term replaceTexts(
      Term message, UnaryOperator<Term> replacement, BinaryOperator<Term> join) {
    if (!message.hasCall()) {
      return message;
    }
    Term[] parts = message.operands().clone();
    Op op = message.op();
    if (op == Op.FOREIGN) {
      return message.detail() instanceof ExactText ? replacement.apply(message) : message;
    } else if (op == Op.LET || op == Op.ARGUMENT) {
      return terms.bind(op, message.slot(), parts[0], replaceTexts(parts[1], replacement, join));
    } else if (op != Op.CONCAT && op != Op.FUNCTION_OF && op != Op.IF) {
      return message;
    }
    for (int i = op == Op.IF ? 1 : 0; i < parts.length; i++) {
      parts[i] = replaceTexts(parts[i], replacement, join);
    }
    return switch (op) {
      case IF -> terms.ifThenElse(parts[0], parts[1], parts[2]);
      case FUNCTION_OF -> terms.record(((Value) message.detail()).items(), parts);
      default -> hasText(message) ? join.apply(parts[0], parts[1]) : terms.apply(op, parts);
    };
  }

  /** Returns whether a term is a call of {@code ToString}, or a concatenation with one. */
  private static boolean hasText(Term term) {
    return switch (term.op()) {
      case FOREIGN -> term.detail() instanceof ExactText;
      case LET, ARGUMENT -> hasText(term.operand(1));
      case CONCAT -> hasText(term.operand(0)) || hasText(term.operand(1));
      default -> false;
    };
  }

  /** {@code ToString} for the values whose text is certain. */
  private record ExactText(JavaOperator operator, TextLayout layout) implements ForeignOperator {

    @Override
    public Value apply(Value[] arguments) {
      return operator.call(layout.represent(arguments[0], operator.values()));
    }
  }
}
