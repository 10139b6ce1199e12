package dev.lockstep.prover.internal.translation;

import static dev.lockstep.prover.internal.smt.Arithmetic.number;
import static dev.lockstep.prover.internal.smt.Logic.FALSE;
import static dev.lockstep.prover.internal.smt.Logic.TRUE;
import static dev.lockstep.prover.internal.smt.Logic.and;
import static dev.lockstep.prover.internal.smt.Logic.implies;
import static dev.lockstep.prover.internal.smt.Logic.not;
import static dev.lockstep.prover.internal.smt.Logic.or;
import static dev.lockstep.prover.internal.symbolic.SymbolicValue.Undefined.UNDEFINED;

import dev.lockstep.prover.internal.smt.Expr;
import dev.lockstep.prover.internal.smt.Logic;
import dev.lockstep.prover.internal.symbolic.Cardinalities;
import dev.lockstep.prover.internal.symbolic.EvaluationScope;
import dev.lockstep.prover.internal.symbolic.NamedNumbers;
import dev.lockstep.prover.internal.symbolic.NamedPredicates;
import dev.lockstep.prover.internal.symbolic.SetValue;
import dev.lockstep.prover.internal.symbolic.SymbolicChoose;
import dev.lockstep.prover.internal.symbolic.SymbolicFunctions;
import dev.lockstep.prover.internal.symbolic.SymbolicValue;
import dev.lockstep.prover.internal.symbolic.SymbolicValues;
import dev.lockstep.prover.internal.symbolic.TranslationException;
import dev.lockstep.tlc.internal.term.Definition;
import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import dev.lockstep.tlc.internal.term.Term.Parameter;
import dev.lockstep.tlc.internal.term.Term.Place;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates terms symbolically in one state or one step. TLC evaluates a term from left to right,
 * and every subexpression that TLC would reach must be well defined. The {@link EvaluationScope}
 * collects the conditions under which these subexpressions are well defined. If the conditions
 * hold, the symbolic result has the same meaning as the term. This class is not thread-safe.
 */
public final class SymbolicEvaluator {
  private static final int MAX_DIRECTLY_COUNTED = 2;

  private final EvaluationScope scope;
  private final Function<String, SymbolicValue> constants;
  private final Map<Definition, SymbolicValue> modelValues;
  private final Contracts contracts;
  private final Map<String, SymbolicValue> state;
  private final @Nullable SymbolicEvaluator next;
  private final IdentityHashMap<TermClosure, SymbolicValue> arguments = new IdentityHashMap<>();

  /**
   * The {@code @} parameter of each {@code EXCEPT} that this evaluator has evaluated. It is used to
   * detect a primed {@code @}, whose {@code EXCEPT} belongs to the previous state.
   */
  private final Set<Parameter> updates = new HashSet<>();

  /** Whether a disjunct is reached even after a true one, as in a recursive guard of an action. */
  boolean triesAllDisjuncts;

  /** Creates an evaluator for constant terms. */
  public SymbolicEvaluator(EvaluationScope scope, Function<String, SymbolicValue> constants) {
    this(scope, constants, new HashMap<>(), Contracts.none(), Map.of(), null);
  }

  private SymbolicEvaluator(
      EvaluationScope scope,
      Function<String, SymbolicValue> constants,
      Map<Definition, SymbolicValue> modelValues,
      Contracts contracts,
      Map<String, SymbolicValue> state,
      @Nullable SymbolicEvaluator next) {
    this.scope = scope;
    this.constants = constants;
    this.modelValues = modelValues;
    this.contracts = contracts;
    this.state = state;
    this.next = next;
  }

  /** Returns an evaluator for the same state that uses contracts, which the caller must check. */
  public SymbolicEvaluator using(Contracts given) {
    return new SymbolicEvaluator(scope, constants, modelValues, given, state, null);
  }

  Contracts contracts() {
    return contracts;
  }

  /** Returns an evaluator for the given state. */
  public SymbolicEvaluator inState(Map<String, SymbolicValue> variables) {
    return new SymbolicEvaluator(scope, constants, modelValues, contracts, variables, null);
  }

  /** Returns an evaluator for the step from this evaluator's state to the given state. */
  public SymbolicEvaluator inStepTo(Map<String, SymbolicValue> variables) {
    return new SymbolicEvaluator(
        scope, constants, modelValues, contracts, state, inState(variables));
  }

  /**
   * Returns the values of the definitions of the form {@code None == CHOOSE x : x \notin S} that
   * have been evaluated so far.
   */
  Map<Definition, SymbolicValue> modelValues() {
    return Map.copyOf(modelValues);
  }

  public EvaluationScope scope() {
    return scope;
  }

  public Map<String, SymbolicValue> state() {
    return state;
  }

  /**
   * Translates a formula that has no free names.
   *
   * @throws TranslationException if the formula cannot be translated
   */
  public Expr formula(Term term) {
    return formula(TermClosure.of(term));
  }

  Expr formula(TermClosure closure) {
    return scope.at(closure.term().place(), () -> SymbolicValues.bool(scope, value(closure)));
  }

  SetValue set(TermClosure closure) {
    return scope.at(closure.term().place(), () -> SymbolicValues.set(scope, value(closure)));
  }

  /**
   * Returns the value of a term that has no free names.
   *
   * @throws TranslationException if the term cannot be translated
   */
  public SymbolicValue value(Term term) {
    return value(TermClosure.of(term));
  }

  /**
   * Evaluates a term, and throws {@link ComparedWithNameException} if it compares a guessed set
   * with a string or a model value. This applies only to constant terms, because a variable may
   * legitimately hold a name in one state and a constant set in another.
   */
  SymbolicValue value(TermClosure closure) {
    List<SymbolicValue> compared = scope.setsComparedWithNames();
    int before = compared.size();
    SymbolicValue value = evaluate(closure);
    if (compared.size() > before
        && (state.isEmpty() || ComparedWithNameException.isClosed(closure))) {
      throw new ComparedWithNameException(compared.getLast(), closure);
    }
    return value;
  }

  private SymbolicValue evaluate(TermClosure closure) {
    return switch (closure.term()) {
      case Term.Numeral numeral -> SymbolicValue.of(number(numeral.value()));
      case Term.Text text -> SymbolicValue.of(Expr.atom(text.value()));
      case Term.Constant constant -> constants.apply(constant.name());
      case Term.Variable(String name, Place place) ->
          Optional.ofNullable(state.get(name))
              .orElseThrow(
                  () ->
                      new TranslationException(
                          place,
                          name
                              + " is used where it has no value yet. Give it one first, with = or"
                              + " \\in."));
      case Term.Local local
          when local.parameter().name().equals("@") && !updates.contains(local.parameter()) ->
          throw new TranslationException(
              local.place(), "a primed @ is not supported. Write out what it stands for.");
      case Term.Local local when closure.bindings().recursion(local.parameter()).isPresent() ->
          scope.at(
              local.place(),
              () ->
                  closure
                      .bindings()
                      .recursion(local.parameter())
                      .orElseThrow()
                      .value(this, closure.operands().stream().map(this::value).toList()));
      case Term.Local local ->
          closure
              .expand()
              .map(this::argument)
              .orElseGet(() -> closure.bindings().value(local.parameter(), this));
      case Term.Call call
          when call.definition().body() instanceof Term.Operation body
              && body.operator() == Operator.CHOOSE_OUTSIDE ->
          modelValue(call.definition());
      case Term.Call call -> call(call, closure);
      case Term.Operation operation ->
          scope.at(operation.place(), () -> operation(operation.operator(), closure));
      case Term.Except except ->
          scope.at(
              except.place(), () -> except(value(closure.with(except.base())), except, 0, closure));
      case Term.Binder binder ->
          scope.at(
              binder.place(), () -> new BinderEvaluation(this, binder, closure.bindings()).value());
      case Term.Lambda lambda ->
          throw new TranslationException(lambda.place(), "an operator is used as a value.");
      case Term.Unsupported(String construct, Place place, boolean lacksDefinition)
          when lacksDefinition ->
          throw new TranslationException(
              place,
              construct
                  + " needs a definition. Replace it with <- in a configuration, and name that"
                  + " file with --config.");
      case Term.Unsupported(String construct, Place place, boolean ignored) ->
          throw new TranslationException(
              place,
              construct
                  + " is not supported in proofs; docs/reference/proofs.md lists the supported"
                  + " constructs.");
    };
  }

  private SymbolicValue call(Term.Call call, TermClosure closure) {
    SymbolicValue value =
        contracts
            .of(call)
            .filter(contract -> !contract.isAction())
            .filter(contract -> !triesAllDisjuncts || !closure.uses(Operator.ASSERT))
            .map(contract -> contracts.value(contract, this, closure))
            .orElseGet(() -> value(closure.expand().orElseThrow()));
    // Name a set such as "the values that have a quorum", because its formula is too large to
    // repeat.
    return value instanceof SetValue set
            && call.arguments().isEmpty()
            && TermSyntax.uses(call, Set.of(Operator.CARDINALITY))
            && !TermSyntax.isConstant(call)
            && !TermSyntax.mentions(call, part -> contracts.of(part).isPresent())
        ? NamedPredicates.name(scope, call.definition().name(), set)
        : NamedNumbers.name(scope, call.definition().name(), value);
  }

  private SymbolicValue argument(TermClosure argument) {
    // Bypass the cache while checking definedness, because an argument's requirements depend on the
    // guards at each use.
    SymbolicValue value = scope.isChecking() ? null : arguments.get(argument);
    if (value == null) {
      value = value(argument);
      arguments.put(argument, value);
    }
    return value;
  }

  private SymbolicValue modelValue(Definition definition) {
    Term set = TermSyntax.operand(definition.body(), 0);
    if (!TermSyntax.isConstant(set) || TermSyntax.hasFreeNames(set)) {
      throw unboundedChoice(set.place());
    }
    SetValue excluded = set(TermClosure.of(set));
    SymbolicValue known = modelValues.get(definition);
    if (known == null) {
      known = scope.at(set.place(), () -> SymbolicChoose.outside(scope, excluded));
      modelValues.put(definition, known);
    }
    return known;
  }

  private static TranslationException unboundedChoice(Place place) {
    return new TranslationException(
        place,
        "CHOOSE without a set is supported only as None == CHOOSE x : x \\n"
            + "otin S, with a constant S.");
  }

  private SymbolicValue except(
      SymbolicValue base, Term.Except except, int depth, TermClosure where) {
    updates.add(except.old());
    return depth == except.path().size()
        ? value(new TermClosure(except.value(), where.bindings().withValue(except.old(), base)))
        : SymbolicFunctions.except(
            scope,
            base,
            value(where.with(except.path().get(depth))),
            old -> except(old, except, depth + 1, where));
  }

  /**
   * Evaluates an operation. This method handles the operators that do not simply evaluate all their
   * operands first, and delegates the others.
   */
  private SymbolicValue operation(Operator operator, TermClosure term) {
    List<TermClosure> operands = term.operands();
    if (triesAllDisjuncts && operator == Operator.OR && term.anyTerm(TermSyntax::mayAssert)) {
      return SymbolicValue.of(or(operands.stream().map(this::formula).toList()));
    } else if (operator == Operator.STEP_OR_STUTTER && term.uses(Operator.ASSERT)) {
      // TLC evaluates the action first, so it reaches the assertion in a stuttering step too.
      return SymbolicValue.of(or(formula(operands.get(0)), unchanged(operands.get(1))));
    }
    return switch (operator) {
      case AND -> SymbolicValue.of(all(operands, same -> same));
      case OR -> SymbolicValue.of(not(all(operands, Logic::not)));
      case IMPLIES ->
          SymbolicValue.of(
              not(scope.andThen(formula(operands.get(0)), () -> not(formula(operands.get(1))))));
      case IF, CASE -> conditional(arms(operands));
      case ENABLED -> SymbolicValue.of(TransitionSplitter.enabled(inState(state), operands.get(0)));
      case RECURSION ->
          throw new TranslationException(
              scope.place(), "this recursive operator cannot be used here.");
      case RECURSIVE_CALL ->
          new RecursionEvaluation(this, operands.getFirst())
              .unfold(operands.stream().skip(1).map(this::value).toList());
      case PRIME -> primed(operands.get(0));
      case UNCHANGED -> SymbolicValue.of(unchanged(operands.get(0)));
      case STEP_OR_STUTTER ->
          SymbolicValue.of(
              not(
                  scope.andThen(
                      not(unchanged(operands.get(1))), () -> not(formula(operands.get(0))))));
      case STEP_AND_CHANGE ->
          SymbolicValue.of(
              scope.andThen(formula(operands.get(0)), () -> not(unchanged(operands.get(1)))));
      case EQUAL, NOT_EQUAL, LESS, AT_MOST, GREATER, AT_LEAST ->
          StrictOperators.apply(
              scope,
              operator,
              List.of(
                  compared(operands.get(0), operands.get(1)),
                  compared(operands.get(1), operands.get(0))));
      case FOLD_LEFT, FOLD_RIGHT -> new FoldEvaluation(this, operands).fold();
      case FOLD_SEQUENCE -> new FoldEvaluation(this, operands).foldSequence();
      case SELECT_SEQ -> new FoldEvaluation(this, operands).selectSeq();
      case CHOOSE_OUTSIDE -> throw unboundedChoice(scope.place());
      case ALWAYS, EVENTUALLY, LEADS_TO, WEAK_FAIRNESS, STRONG_FAIRNESS, MAPPED_FAIRNESS ->
          throw new TranslationException(
              scope.place(),
              "a temporal formula is used where a state predicate or an action is needed.");
      default ->
          StrictOperators.apply(scope, operator, operands.stream().map(this::value).toList());
    };
  }

  private Expr all(List<TermClosure> operands, UnaryOperator<Expr> sign) {
    Expr all = TRUE;
    for (TermClosure operand : operands) {
      all = scope.andThen(all, () -> sign.apply(formula(operand)));
    }
    return all;
  }

  /**
   * Evaluates an operand of a comparison. If a cardinality is compared with a small number n, the
   * set only needs to be counted up to n + 1.
   */
  private SymbolicValue compared(TermClosure operand, TermClosure other) {
    if (other.term() instanceof Term.Numeral limit
        && limit.value().compareTo(BigInteger.valueOf(MAX_DIRECTLY_COUNTED)) <= 0
        && operand.is(Operator.CARDINALITY)) {
      return SymbolicValue.of(
          Cardinalities.sizeUpTo(scope, set(operand.operand(0)), limit.value().intValue() + 1));
    }
    return value(operand);
  }

  /** A branch of an {@code IF} or a {@code CASE}. */
  record Arm(Expr guard, TermClosure body) {}

  /** Returns the branches whose guards may be true, and requires that one of them applies. */
  List<Arm> arms(List<TermClosure> operands) {
    List<Arm> arms = new ArrayList<>();
    for (int i = 0; i + 1 < operands.size(); i += 2) {
      arms.add(new Arm(formula(operands.get(i)), operands.get(i + 1)));
    }
    Expr any = or(arms.stream().map(Arm::guard).toList());
    if (operands.size() % 2 == 1) {
      arms.add(new Arm(not(any), operands.getLast()));
    } else {
      scope.require("an arm of the CASE applies", () -> any);
    }
    arms.removeIf(arm -> arm.guard().isFalse());
    return arms;
  }

  private SymbolicValue conditional(List<Arm> arms) {
    SymbolicValue result = UNDEFINED;
    Expr later = FALSE;
    for (Arm arm : arms.reversed()) {
      SymbolicValue value = scope.within(List.of(), arm.guard(), () -> value(arm.body()));
      SymbolicValue other = result;
      Expr both = and(arm.guard(), later);
      // TLC takes the first arm that applies, but TLA+ allows any of them.
      scope.require(
          "the arms of the CASE that apply agree",
          () -> both.isFalse() ? TRUE : implies(both, SymbolicValues.equal(scope, value, other)));
      result = SymbolicValues.select(scope, arm.guard(), value, result);
      later = or(arm.guard(), later);
    }
    return result;
  }

  private SymbolicValue primed(TermClosure operand) {
    if (next == null) {
      throw new TranslationException(
          scope.place(),
          "a prime is used where there is no next state. Write an action property as [][A]_vars.");
    }
    return next.value(operand);
  }

  Expr unchanged(TermClosure operand) {
    return SymbolicValues.equal(scope, value(operand), primed(operand));
  }
}
