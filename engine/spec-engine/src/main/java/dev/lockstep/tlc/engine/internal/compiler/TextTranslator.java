package dev.lockstep.tlc.engine.internal.compiler;

import dev.lockstep.evaluator.internal.term.ForeignOperator;
import dev.lockstep.evaluator.internal.term.Op;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.term.TermFactory;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Sets;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.evaluator.internal.value.ValueOrder;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import tlc2.tool.impl.FastTool;

/**
 * Translates {@code ToString}, and the messages in which it occurs. TLC's text of a value depends
 * on how the value was built. For example, {@code 1..2} is printed differently from {@code {1, 2}},
 * and the fields of a new record are printed in the order in which they were written. The
 * translation is therefore unsupported for such a value, unless the text is only a message.
 */
final class TextTranslator {

  /** The size up to which TLC prints the elements of a set, even if the set is lazy. */
  private static final int MAX_PRINTED_SET = 64;

  private static final Pattern FIELD_NAME = Pattern.compile("(?![WS]F_)[a-zA-Z]\\w*");

  private final TermCompiler translator;
  private final TermFactory terms;

  TextTranslator(TermCompiler translator) {
    this.translator = translator;
    this.terms = translator.terms;
  }

  /** Returns {@code ToString(value)}, given TLC's implementation of the operator. */
  Term toText(ForeignOperator toString, Term value) {
    boolean isListed = value.op() == Op.SET_OF || value.op() == Op.SET_MAP;
    return terms.foreign(new ExactText(toString, isListed, isSortedByTlc(value)), value);
  }

  /**
   * Returns whether a term is a part of the current state that TLC has fingerprinted, which sorts
   * the keys of its functions. TLC does not fingerprint what a view hides or a constraint excludes.
   */
  private boolean isSortedByTlc(Term term) {
    if (term.op() == Op.APPLY) {
      return isSortedByTlc(term.operand(0));
    }
    FastTool tool = translator.tool;
    return term.op() == Op.SLOT
        && term.slot() < terms.variables()
        && !translator.hasComposition
        && tool.getViewSpec() == null
        && !tool.hasStateOrActionConstraints();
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
            call -> translator.sets.requiring(translator.sets.isDefined(call.operand(0)), text)));
  }

  /** Returns the term for a message that is only printed, so that any value can occur in it. */
  Term printed(Term message) {
    return replaceTexts(
        message, call -> terms.foreign(((ExactText) call.detail()).operator(), call.operands()));
  }

  /** Replaces the calls of {@code ToString} whose results only become a part of a message. */
  private Term replaceTexts(Term message, UnaryOperator<Term> replacement) {
    if (!message.hasCall()) {
      return message;
    }
    Term[] parts = message.operands().clone();
    Op op = message.op();
    if (op == Op.FOREIGN) {
      return message.detail() instanceof ExactText ? replacement.apply(message) : message;
    } else if (op == Op.LET || op == Op.ARGUMENT) {
      return terms.bind(op, message.slot(), parts[0], replaceTexts(parts[1], replacement));
    } else if (op != Op.CONCAT && op != Op.FUNCTION_OF && op != Op.IF) {
      return message;
    }
    for (int i = op == Op.IF ? 1 : 0; i < parts.length; i++) {
      parts[i] = replaceTexts(parts[i], replacement);
    }
    return switch (op) {
      case IF -> terms.ifThenElse(parts[0], parts[1], parts[2]);
      case FUNCTION_OF -> terms.record(((Value) message.detail()).items(), parts);
      default -> terms.apply(op, parts);
    };
  }

  /**
   * {@code ToString} for the values whose text is certain.
   *
   * @param isListed whether the argument is a set that TLC lists
   * @param isSorted whether TLC has sorted the keys of all functions in the argument
   */
  private record ExactText(ForeignOperator operator, boolean isListed, boolean isSorted)
      implements ForeignOperator {

    @Override
    public Value apply(Value[] arguments) {
      if (!(isListed ? areCertain(arguments[0].items()) : isCertain(arguments[0]))) {
        throw EvaluationException.unsupported(
            "ToString of a value whose text depends on how it was built");
      }
      return operator.apply(arguments);
    }

    private boolean isCertain(Value value) {
      int size = value.items().length;
      if (value.kind() == Value.SET) {
        return size <= MAX_PRINTED_SET && !Sets.isRange(value) && areCertain(value.items());
      } else if (value.isAtom() || value.isSequence()) {
        return areCertain(value.items());
      }
      for (Value key : value.domain().items()) {
        if (key.kind() == Value.STRING
            ? !ValueOrder.isRecord(value) || !FIELD_NAME.matcher(key.text()).matches()
            : !isCertain(key)) {
          return false;
        }
      }
      return (isSorted || size == 1) && areCertain(value.items());
    }

    private boolean areCertain(Value[] values) {
      for (Value value : values) {
        if (!isCertain(value)) {
          return false;
        }
      }
      return true;
    }
  }
}
