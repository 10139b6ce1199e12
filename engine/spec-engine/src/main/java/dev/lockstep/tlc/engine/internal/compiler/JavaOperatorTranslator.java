package dev.lockstep.tlc.engine.internal.compiler;

import dev.lockstep.evaluator.internal.term.LazySets;
import dev.lockstep.evaluator.internal.term.Op;
import dev.lockstep.evaluator.internal.term.Purity;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.term.TermFactory;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.engine.internal.TlcInternals;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tlc2.value.impl.OpRcdValue;
import tlc2.value.impl.OpValue;

/**
 * Translates the operators that TLC's standard modules and Lockstep's modules implement in Java.
 * Frequently used operators map to an {@link Op} of the evaluator. For the others, the evaluator
 * calls the Java implementation, and caches the results if the operator is pure.
 */
final class JavaOperatorTranslator {

  private static final String OPERATORS_PACKAGE = "dev.lockstep.tlc.engine.internal.operators.";

  private static final Set<String> CLASSES_WITH_SPECIAL_CASES =
      Set.of(
          "tlc2.module.Naturals",
          "tlc2.module.Integers",
          "tlc2.module.Sequences",
          "tlc2.module.FiniteSets",
          "tlc2.module.Bags",
          "tlc2.module.Strings",
          "tlc2.module.TLC",
          OPERATORS_PACKAGE + "SetOperators",
          OPERATORS_PACKAGE + "SequenceOperators");

  private final TermCompiler translator;
  private final TermFactory terms;
  private final TextTranslator texts;

  JavaOperatorTranslator(TermCompiler translator) {
    this.translator = translator;
    this.terms = translator.terms;
    this.texts = new TextTranslator(translator);
  }

  Term apply(OpValue value, Object[] arguments, NameScope scope, PrimeMode mode) {
    Method method = supportedMethod(value);
    String name = method == null ? "table" : method.getName();
    Purity purity = method == null ? Purity.PURE : JavaOperator.purityOf(method);
    // An operator of any other class is called as it is, even if it has the name of a special case.
    boolean mayBeSpecial =
        purity == Purity.PURE
            && method != null
            && CLASSES_WITH_SPECIAL_CASES.contains(method.getDeclaringClass().getName());
    for (Object argument : arguments) {
      if (argument instanceof OpValue
          || (argument instanceof SyntaxClosure closure && closure.isOperator())) {
        return mayBeSpecial
            ? new HigherOrderCall(translator, arguments, scope, mode).translate(name)
            : terms.unsupported("the operator " + name);
      }
    }
    Term[] args = translator.names.values(arguments, scope, mode);
    if (method != null && isUsers(method)) {
      return terms.foreign(UserOperator.of(value, method, translator.values()), args);
    }
    Term extension =
        method == null ? null : ExtensionTranslator.translate(translator, method, args, mode);
    if (extension != null) {
      return extension;
    }
    if (name.equals("TLCGet") && JavaOperator.isLevel(args[0].constant())) {
      purity = Purity.READS_LEVEL;
    }
    if (name.equals("TLCGet") && JavaOperator.isAllRegisters(args[0].constant())) {
      translator.readsAllRegisters = true;
    }
    if (purity == Purity.PURE) {
      JavaOperator operator =
          new JavaOperator(
              name, value, purity, /* isPrimed= */ false, List.of(), translator.values());
      if (mayBeSpecial && name.equals("ToString")) {
        return translator.effects.strictly(
            args, operands -> texts.toText(operator, arguments[0], operands[0], mode));
      }
      return mayBeSpecial
          ? translator.effects.strictly(args, operands -> firstOrder(operator, operands))
          : terms.foreign(operator, args);
    }
    if (purity == Purity.WRITES && name.startsWith("Print")) {
      args[0] = texts.printed(args[0]);
    }
    List<Term> leaves = new ArrayList<>();
    List<ArgumentShape> shapes = new ArrayList<>();
    for (Term argument : args) {
      shapes.add(ArgumentShape.of(argument, leaves, translator));
    }
    return terms.foreign(
        new JavaOperator(name, value, purity, mode.isPrimed(), shapes, translator.values()),
        leaves.toArray(new Term[0]));
  }

  /** Returns whether a method belongs neither to Lockstep's modules nor to TLC's standard ones. */
  static boolean isUsers(Method method) {
    String owner = method.getDeclaringClass().getName();
    return !JavaOperator.isOurs(method)
        && !CLASSES_WITH_SPECIAL_CASES.contains(owner)
        && !owner.equals("tlc2.module.Randomization");
  }

  /** Returns the method that implements an operator, or null for a table in the configuration. */
  private static @Nullable Method supportedMethod(OpValue operator) {
    if (operator instanceof OpRcdValue) {
      return null;
    }
    Method method = TlcInternals.javaMethod(operator);
    if (method == null) {
      throw EvaluationException.unsupported("an operator as a value");
    }
    return method;
  }

  private Term firstOrder(JavaOperator operator, Term[] args) {
    LazySets sets = translator.sets;
    return switch (operator.name()) {
      case "Nat" -> terms.infiniteSet(Op.IS_NATURAL);
      case "Int" -> terms.infiniteSet(Op.IS_INTEGER);
      case "STRING" -> terms.infiniteSet(Op.IS_STRING);
      case "Neg" -> terms.apply(Op.MINUS, terms.constant(0), args[0]);
      case "GT" -> terms.apply(Op.LESS, args[1], args[0]);
      case "GEQ" -> terms.apply(Op.AT_MOST, args[1], args[0]);
      case "IsFiniteSet" -> sets.isFinite(args[0]);
      case "Len" -> sets.length(args[0]);
      case "Assert" ->
          terms.and(texts.isDefined(args[1]), terms.or(args[0], terms.error("an Assert is false")));
      case "EmptyBag" -> terms.constant(Value.EMPTY_SEQUENCE);
      case "BagIn" -> terms.apply(Op.LESS, terms.constant(0), terms.apply(Op.BAG_COPIES, args));
      case "listed", "unordered" ->
          terms.apply(Op.FLATTEN, terms.tuple(terms.apply(Op.AS_SET, args[0])));
      // TLC compares the elements in the order in which they were written, so any two may be
      // compared, and all of them must be comparable.
      case "SqSubseteq" ->
          sets.requiring(
              sets.isDefined(terms.apply(Op.BAG_DIFFERENCE, args)), terms.foreign(operator, args));
      case "valuesAt" -> {
        int slot = translator.slots.acquire(operator.code());
        translator.slots.release(operator.code(), slot);
        Term keys = terms.apply(Op.AS_SEQUENCE, args[1]);
        Term values =
            terms.bind(Op.MAP, slot, keys, terms.apply(Op.APPLY, args[0], terms.slot(slot)));
        yield sets.requiring(sets.isDefined(terms.apply(Op.DOMAIN, args[0])), values);
      }
      case "Any" -> terms.infiniteSet(Op.IS_DEFINED);
      default -> {
        Op op = op(operator.name());
        yield op == null ? terms.foreign(operator, args) : terms.apply(op, args);
      }
    };
  }

  private static @Nullable Op op(String name) {
    return switch (name) {
      case "Plus" -> Op.PLUS;
      case "Minus" -> Op.MINUS;
      case "Times" -> Op.TIMES;
      case "Divide" -> Op.QUOTIENT;
      case "Mod" -> Op.REMAINDER;
      case "Expt" -> Op.POWER;
      case "LT" -> Op.LESS;
      case "LE" -> Op.AT_MOST;
      case "DotDot" -> Op.RANGE;
      case "Seq" -> Op.SEQUENCE_SET;
      case "subsets" -> Op.SUBSETS_OF_SIZE;
      case "Head" -> Op.HEAD;
      case "Tail" -> Op.TAIL;
      case "Append" -> Op.APPEND;
      case "Concat" -> Op.CONCAT;
      case "SubSeq" -> Op.SUB_SEQUENCE;
      case "Cardinality", "size" -> Op.CARDINALITY;
      case "MakeFcn" -> Op.SINGLETON;
      case "CombineFcn" -> Op.MERGE;
      case "TLCEval" -> Op.IDENTITY;
      case "IsABag" -> Op.IS_BAG;
      case "BagToSet" -> Op.DOMAIN;
      case "SetToBag" -> Op.SET_TO_BAG;
      case "CopiesIn" -> Op.BAG_COPIES;
      case "BagCardinality" -> Op.BAG_CARDINALITY;
      case "BagCup" -> Op.BAG_SUM;
      case "BagDiff" -> Op.BAG_DIFFERENCE;
      case "image" -> Op.IMAGE;
      case "greatest" -> Op.MAXIMUM;
      case "least" -> Op.MINIMUM;
      case "reversed" -> Op.REVERSE;
      case "isPrefix" -> Op.IS_PREFIX;
      default -> null;
    };
  }
}
