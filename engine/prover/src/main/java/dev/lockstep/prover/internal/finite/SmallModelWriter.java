package dev.lockstep.prover.internal.finite;

import static dev.lockstep.prover.internal.smt.Logic.FALSE;

import dev.lockstep.prover.internal.symbolic.TranslationException;
import dev.lockstep.prover.internal.translation.TermSyntax;
import dev.lockstep.tlc.internal.term.Definition;
import dev.lockstep.tlc.internal.term.ModuleTree;
import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import dev.lockstep.tlc.internal.term.Term.Parameter;
import dev.lockstep.tlc.internal.term.Term.Place;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Generates a TLA+ module that extends a proof and defines names for terms, because TLC can
 * evaluate only named definitions. The generated text refers to the proof's own definitions
 * wherever they are accessible by name.
 */
final class SmallModelWriter {
  static final String NAME = "LockstepSmallModel";

  private final ModuleTree module;
  private final StringBuilder definitions = new StringBuilder();
  private final Set<String> taken;
  private final String integers;
  private final String sequences;
  private final String finiteSets;
  private final String tlc;
  private int names;

  SmallModelWriter(ModuleTree module) {
    this.module = module;
    this.taken = TermSyntax.declaredNames(module);
    this.integers = unusedName("Small_I");
    this.sequences = unusedName("Small_S");
    this.finiteSets = unusedName("Small_F");
    this.tlc = unusedName("Small_T");
  }

  /** Appends underscores to a name until the proof uses it neither alone nor after {@code MC}. */
  String unusedName(String wanted) {
    return taken.contains(wanted) || taken.contains("MC" + wanted)
        ? unusedName(wanted + "_")
        : wanted;
  }

  /** Adds a definition with a fresh name, and returns that name. */
  String define(String body) {
    return define(freshName(), body);
  }

  String define(String name, String body) {
    definitions.append(name).append(" == ").append(body).append('\n');
    return name;
  }

  String moduleText() {
    // Use named instances, because a proof that does not extend these modules may define the same
    // names.
    return """
    ---- MODULE %s ----
    EXTENDS %s
    %s == INSTANCE Integers
    %s == INSTANCE Sequences
    %s == INSTANCE FiniteSets
    %s == INSTANCE TLC
    %s====
    """
        .formatted(NAME, module.name(), integers, sequences, finiteSets, tlc, definitions);
  }

  String format(Term term) {
    List<String> parts = TermSyntax.parts(term).stream().map(this::format).toList();
    return switch (term) {
      case Term.Numeral numeral -> numeral.value().toString();
      case Term.Text text -> TlaValue.of(text.value()).toString();
      case Term.Variable variable -> variable.name();
      case Term.Constant constant -> constant.name();
      case Term.Local local -> applied(name(local.parameter()), parts);
      case Term.Call call -> call(call, parts);
      case Term.Lambda lambda -> "LAMBDA " + names(lambda.parameters()) + " : " + parts.getFirst();
      case Term.Operation operation -> "(" + operation(operation, parts) + ")";
      case Term.Except except ->
          "[%s EXCEPT ![%s] = LET %s == @ IN %s]"
              .formatted(
                  parts.get(parts.size() - 2),
                  String.join("][", parts.subList(0, parts.size() - 2)),
                  name(except.old()),
                  parts.getLast());
      case Term.Binder binder -> binder(binder, parts);
      case Term.Unsupported(String construct, Place place, boolean ignored) ->
          throw new TranslationException(place, construct + " is not supported in proofs.");
    };
  }

  private String call(Term.Call call, List<String> arguments) {
    Definition definition = call.definition();
    String name = definition.name();
    if (definition.equals(module.definitions().get(name))
        && name.matches(arguments.isEmpty() ? "[\\w!]+" : "\\w+")) {
      return applied(name, arguments);
    }
    List<String> parameters = new ArrayList<>();
    for (Parameter parameter : definition.parameters()) {
      int arity =
          call.arguments().get(parameters.size()) instanceof Term.Lambda lambda
              ? lambda.parameters().size()
              : 0;
      parameters.add(applied(name(parameter), Collections.nCopies(arity, "_")));
    }
    if (definition.body() instanceof Term.Operation body && body.operator() == Operator.RECURSION) {
      return recursion((Term.Lambda) body.operands().getFirst(), parameters, arguments);
    }
    if (name.matches("\\w+" + InfiniteSetNarrowing.SUFFIX)) {
      String copy = unusedName(name + names++);
      define(applied(copy, parameters), format(definition.body()));
      return applied(copy, arguments);
    }
    String local = freshName();
    return "(LET %s == %s IN %s)"
        .formatted(
            applied(local, parameters), format(definition.body()), applied(local, arguments));
  }

  private String recursion(Term.Lambda lambda, List<String> parameters, List<String> arguments) {
    String self = name(lambda.parameters().getFirst());
    return "(LET RECURSIVE %s %s == %s IN %s)"
        .formatted(
            applied(self, Collections.nCopies(parameters.size(), "_")),
            applied(self, parameters),
            format(lambda.body()),
            applied(self, arguments));
  }

  private String binder(Term.Binder binder, List<String> parts) {
    List<String> each = new ArrayList<>();
    for (Term.Bound bound : binder.bounds()) {
      String names = names(bound.names());
      each.add((bound.tuple() ? "<<" + names + ">>" : names) + " \\in " + parts.get(each.size()));
    }
    String bounds = String.join(", ", each);
    String body = parts.getLast();
    return switch (binder.kind()) {
      case FORALL -> "(\\A " + bounds + " : " + body + ")";
      case EXISTS -> "(\\E " + bounds + " : " + body + ")";
      case CHOOSE -> "(CHOOSE " + bounds + " : " + body + ")";
      case FILTER -> "{" + bounds + " : " + body + "}";
      case MAP -> "{" + body + " : " + bounds + "}";
      case FUNCTION -> "[" + bounds + " |-> " + body + "]";
    };
  }

  private String operation(Term.Operation operation, List<String> x) {
    return switch (operation.operator()) {
      case TRUE, FALSE, BOOLEAN, STRING, UNION, DOMAIN, UNCHANGED, ENABLED ->
          applied(operation.operator().name(), x);
      case NOT -> applied("~", x);
      case AND -> String.join(" /\\ ", x);
      case OR -> String.join(" \\/ ", x);
      case IMPLIES -> String.join(" => ", x);
      case EQUIVALENT -> String.join(" <=> ", x);
      case EQUAL -> String.join(" = ", x);
      case NOT_EQUAL -> String.join(" # ", x);
      case IF -> "IF " + x.get(0) + " THEN " + x.get(1) + " ELSE " + x.get(2);
      case CASE ->
          "CASE "
              + pairs(x, key -> key + " -> ", " [] ")
              + (x.size() % 2 == 1 ? " [] OTHER -> " + x.getLast() : "");
      case ASSERT -> "CASE " + x.getFirst() + " -> TRUE";
      case POWER -> applied(integers + "!^", x);
      case PLUS -> applied(integers + "!+", x);
      case MINUS -> applied(integers + "!-", x);
      case NEGATE -> applied(integers + "!-", List.of("0", x.getFirst()));
      case TIMES -> applied(integers + "!*", x);
      case DIV -> applied(integers + "!\\div", x);
      case MOD -> applied(integers + "!%", x);
      case LESS -> applied(integers + "!<", x);
      case AT_MOST -> applied(integers + "!\\leq", x);
      case GREATER -> applied(integers + "!>", x);
      case AT_LEAST -> applied(integers + "!\\geq", x);
      case RANGE -> applied(integers + "!..", x);
      case NAT -> integers + "!Nat";
      case INT -> integers + "!Int";
      case SET -> "{" + String.join(", ", x) + "}";
      case IN -> String.join(" \\in ", x);
      case NOT_IN -> String.join(" \\notin ", x);
      case SUBSETEQ -> String.join(" \\subseteq ", x);
      case CUP -> String.join(" \\cup ", x);
      case CAP -> String.join(" \\cap ", x);
      case SET_MINUS -> String.join(" \\ ", x);
      case POWER_SET -> applied("SUBSET", x);
      case PRODUCT -> String.join(" \\X ", x);
      case CARDINALITY -> applied(finiteSets + "!Cardinality", x);
      case IS_FINITE_SET -> applied(finiteSets + "!IsFiniteSet", x);
      case CHOOSE_OUTSIDE -> "CHOOSE %1$s : %1$s \\notin %2$s".formatted(freshName(), x.getFirst());
      case APPLY -> x.get(0) + "[" + x.get(1) + "]";
      case FUNCTION_SET -> "[" + String.join(" -> ", x) + "]";
      case RECORD -> "[" + pairs(x, key -> key.replace("\"", "") + " |-> ", ", ") + "]";
      case RECORD_SET -> "[" + pairs(x, key -> key.replace("\"", "") + " : ", ", ") + "]";
      case TUPLE -> "<<" + String.join(", ", x) + ">>";
      case SEQ -> applied(sequences + "!Seq", x);
      case LEN -> applied(sequences + "!Len", x);
      case APPEND -> applied(sequences + "!Append", x);
      case CONCAT -> applied(sequences + "!\\o", x);
      case HEAD -> applied(sequences + "!Head", x);
      case TAIL -> applied(sequences + "!Tail", x);
      case SUB_SEQ -> applied(sequences + "!SubSeq", x);
      case TO_STRING -> applied(tlc + "!ToString", x);
      case SELECT_SEQ -> applied(sequences + "!SelectSeq", x);
      case FOLD_LEFT, FOLD_RIGHT -> fold(operation, x.get(1), x.get(3));
      case FOLD_SEQUENCE -> sequenceFold((Term.Lambda) operation.operands().getFirst(), x);
      case RECURSION -> throw new IllegalArgumentException("a recursion is written by its call");
      case RECURSIVE_CALL -> {
        Term.Lambda lambda = (Term.Lambda) operation.operands().getFirst();
        yield recursion(
            lambda,
            lambda.parameters().stream().skip(1).map(this::name).toList(),
            x.subList(1, x.size()));
      }
      case ALL_VALUES ->
          throw new TranslationException(operation.place(), "TLC needs a set for this name.");
      case PRIME -> x.getFirst() + "'";
      case STEP_OR_STUTTER -> "[" + x.get(0) + "]_(" + x.get(1) + ")";
      case STEP_AND_CHANGE -> "<<" + x.get(0) + ">>_(" + x.get(1) + ")";
      case ALWAYS -> "[]" + temporalOperand(operation, x.getFirst());
      case EVENTUALLY -> "<>" + temporalOperand(operation, x.getFirst());
      case LEADS_TO -> String.join(" ~> ", x);
      case WEAK_FAIRNESS -> "WF_(" + x.get(0) + ")(" + x.get(1) + ")";
      case STRONG_FAIRNESS -> "SF_(" + x.get(0) + ")(" + x.get(1) + ")";
      case MAPPED_FAIRNESS ->
          throw new TranslationException(
              operation.place(), "fairness under a refinement mapping needs a name.");
    };
  }

  /** The parser allows no parentheses in {@code [][A]_v} and {@code <><<A>>_v}. */
  private static String temporalOperand(Term.Operation operation, String operand) {
    return operation.operands().getFirst() instanceof Term.Operation inner
            && TermSyntax.isAction(inner)
            && !TermSyntax.isTemporal(inner)
        ? operand.substring(1, operand.length() - 1)
        : operand;
  }

  private String fold(Term.Operation fold, String base, String set) {
    Term.Lambda step = (Term.Lambda) fold.operands().getFirst();
    Term.Lambda pick = (Term.Lambda) fold.operands().get(2);
    String template =
        fold.operator() == Operator.FOLD_LEFT
            ? "LET RECURSIVE %1$s(_, _) %1$s(%2$s, %4$s) == IF %2$s = {} THEN %4$s"
                + " ELSE LET %3$s == %5$s IN %1$s(%2$s \\ {%3$s}, %6$s) IN %1$s(%8$s, %7$s)"
            : "LET RECURSIVE %1$s(_) %1$s(%2$s) == IF %2$s = {} THEN %7$s"
                + " ELSE LET %3$s == %5$s %4$s == %1$s(%2$s \\ {%3$s}) IN %6$s IN %1$s(%8$s)";
    return template.formatted(
        freshName(),
        name(pick.parameters().getFirst()),
        name(step.parameters().getFirst()),
        name(step.parameters().getLast()),
        format(pick.body()),
        format(step.body()),
        base,
        set);
  }

  private String sequenceFold(Term.Lambda step, List<String> operands) {
    return ("LET RECURSIVE %1$s(_, _) %1$s(%2$s, %4$s) == IF %2$s = <<>> THEN %4$s"
            + " ELSE LET %3$s == %8$s!Head(%2$s) IN %1$s(%8$s!Tail(%2$s), %5$s)"
            + " IN %1$s(%7$s, %6$s)")
        .formatted(
            freshName(),
            freshName(),
            name(step.parameters().getFirst()),
            name(step.parameters().getLast()),
            format(step.body()),
            operands.get(1),
            operands.getLast(),
            sequences);
  }

  private static String pairs(List<String> parts, UnaryOperator<String> key, String separator) {
    return IntStream.range(0, parts.size() / 2)
        .mapToObj(i -> key.apply(parts.get(2 * i)) + parts.get(2 * i + 1))
        .collect(Collectors.joining(separator));
  }

  private static String applied(String operator, List<String> arguments) {
    return arguments.isEmpty() ? operator : operator + "(" + String.join(", ", arguments) + ")";
  }

  private String freshName() {
    return unusedName("Small_" + names++);
  }

  private String names(List<Parameter> parameters) {
    return parameters.stream().map(this::name).collect(Collectors.joining(", "));
  }

  private String name(Parameter parameter) {
    return unusedName("small_" + parameter.id());
  }
}
