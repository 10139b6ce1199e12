package dev.lockstep.prover.internal.translation;

import static dev.lockstep.prover.internal.smt.Arithmetic.ZERO;
import static dev.lockstep.prover.internal.smt.Arithmetic.atMost;
import static dev.lockstep.prover.internal.smt.Arithmetic.less;
import static dev.lockstep.prover.internal.smt.Logic.TRUE;
import static dev.lockstep.prover.internal.smt.Logic.and;

import dev.lockstep.prover.internal.smt.Expr;
import dev.lockstep.prover.internal.smt.Quantifiers;
import dev.lockstep.prover.internal.smt.Sort;
import dev.lockstep.prover.internal.symbolic.EvaluationScope;
import dev.lockstep.prover.internal.symbolic.EvaluationScope.Requirement;
import dev.lockstep.prover.internal.symbolic.SetValue;
import dev.lockstep.prover.internal.symbolic.Shape;
import dev.lockstep.prover.internal.symbolic.ShapeInference;
import dev.lockstep.prover.internal.symbolic.SymbolicChoose;
import dev.lockstep.prover.internal.symbolic.SymbolicSets;
import dev.lockstep.prover.internal.symbolic.SymbolicValue;
import dev.lockstep.prover.internal.symbolic.SymbolicValues;
import dev.lockstep.prover.internal.symbolic.UnknownValues;
import dev.lockstep.tlc.internal.term.Definition;
import dev.lockstep.tlc.internal.term.ModuleTree;
import dev.lockstep.tlc.internal.term.Term;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Evaluates the calls of operators that have a {@link Contract}. A call only has to satisfy the
 * contract's condition, and its value is the closed form. In return, the {@link #checks} show that
 * the body is defined and equals the closed form, for all arguments that satisfy the condition and
 * have the shapes that occurred in calls. For a recursive operator, this is an induction on its
 * measure. This class is not thread-safe.
 */
public final class Contracts {
  private static final int MAX_WIDENINGS = 10;

  /**
   * Requirements of the operator {@code subject} that must follow from two lists of hypotheses.
   *
   * @param near the condition of the contract, and the type invariants that it uses
   * @param hinted the other invariants that the contract uses
   */
  public record Check(
      String subject, List<Expr> near, List<Expr> hinted, List<Requirement> requirements) {}

  private final Map<Definition, Contract> contracts = new LinkedHashMap<>();

  /** The contracts on which each contract depends, directly or indirectly, including itself. */
  private final Map<Definition, Set<Contract>> dependencies = new HashMap<>();

  private final List<Calls> calls = new ArrayList<>();
  private final IdentityHashMap<Map<String, SymbolicValue>, Map<Term, Expr>> predicates =
      new IdentityHashMap<>();

  /** The formulas that hold throughout the check that is in progress. */
  private final Set<Expr> known = new HashSet<>();

  /** The calls of one operator in one state. */
  private static final class Calls {
    final Contract contract;
    final SymbolicEvaluator state;
    List<Shape> shapes;
    List<Shape> checkedShapes = List.of();
    List<Check> checks = List.of();
    int widenings;

    Calls(Contract contract, SymbolicEvaluator state) {
      this.contract = contract;
      this.state = state;
      this.shapes = Collections.nCopies(contract.definition().parameters().size(), Shape.NONE);
    }
  }

  private Contracts() {}

  public static Contracts none() {
    return new Contracts();
  }

  /** Returns whether a module has a definition that is named like a part of a contract. */
  public static boolean areDeclaredIn(ModuleTree module) {
    return module.definitions().values().stream()
        .anyMatch(definition -> Contract.isDeclared(module, definition));
  }

  /** Reads the contracts of a module. Throws {@code TranslationException} if one is malformed. */
  public static Contracts of(ModuleTree module) {
    Contracts all = new Contracts();
    for (Definition definition : module.definitions().values()) {
      Contract.of(module, definition).ifPresent(one -> all.contracts.put(definition, one));
    }
    all.contracts.values().forEach(one -> all.addDependencies(one, new HashSet<>()));
    return all;
  }

  Optional<Contract> of(Term term) {
    return term instanceof Term.Call call
        ? Optional.ofNullable(contracts.get(call.definition()))
        : Optional.empty();
  }

  private void addDependencies(Contract contract, Set<Definition> path) {
    if (dependencies.containsKey(contract.definition())) {
      return;
    }
    if (!path.add(contract.definition())) {
      throw contract.refusal("depends on " + contract.definition().name() + " itself");
    }
    Set<Contract> direct = new LinkedHashSet<>();
    contract
        .terms()
        .forEach(
            term ->
                TermSyntax.mentions(
                    term,
                    part -> {
                      of(part).ifPresent(direct::add);
                      return false;
                    }));
    Set<Contract> all = new LinkedHashSet<>(List.of(contract));
    for (Contract other : direct) {
      addDependencies(other, path);
      all.addAll(dependenciesOf(other));
    }
    dependencies.put(contract.definition(), all);
  }

  private Set<Contract> dependenciesOf(Contract contract) {
    return Objects.requireNonNull(dependencies.get(contract.definition()));
  }

  /** Returns the value of a call of an operator that is not an action. */
  SymbolicValue value(Contract contract, SymbolicEvaluator caller, TermClosure call) {
    List<SymbolicValue> arguments = call.operands().stream().map(caller::value).toList();
    TermClosure body =
        caller.scope().at(call.term().place(), () -> body(contract, caller, arguments));
    return result(contract, caller, body, arguments);
  }

  /** Evaluates the term that stands for a call. If it is a range, the result is any element. */
  private static SymbolicValue result(
      Contract contract, SymbolicEvaluator caller, TermClosure form, List<SymbolicValue> inputs) {
    EvaluationScope scope = caller.scope();
    return scope.unchecked(
        () -> {
          if (contract.range().isEmpty()) {
            return caller.value(form);
          }
          SetValue range = caller.set(form);
          SymbolicValue any =
              UnknownValues.resultOf(scope, ShapeInference.ofElements(scope, range), inputs);
          // The true result is one value of `any`, so the other branch only has to be in the range.
          SymbolicValue other = SymbolicChoose.any(scope, range, x -> TRUE);
          if (any instanceof SetValue) {
            // The solver cannot make up a set to show that the CHOOSE finds one.
            SetValue empty = SymbolicSets.of(scope, List.of());
            other = SymbolicValues.select(scope, range.contains(empty), empty, other);
          }
          return SymbolicValues.select(scope, range.contains(any), any, other);
        });
  }

  /** Requires the condition of a call, and returns a term that is then defined and equal to it. */
  TermClosure body(Contract contract, SymbolicEvaluator caller, TermClosure call) {
    List<SymbolicValue> arguments = call.operands().stream().map(caller::value).toList();
    return caller.scope().at(call.term().place(), () -> body(contract, caller, arguments));
  }

  private TermClosure body(
      Contract contract, SymbolicEvaluator caller, List<SymbolicValue> arguments) {
    EvaluationScope scope = caller.scope();
    if (scope.isChecking()) {
      Calls all = callsIn(caller, contract);
      List<Shape> old = all.shapes;
      all.shapes =
          scope.unchecked(
              () ->
                  IntStream.range(0, old.size())
                      .mapToObj(
                          i ->
                              ShapeInference.join(
                                  old.get(i), ShapeInference.of(scope, arguments.get(i))))
                      .toList());
      allUses(contract)
          .map(use -> predicate(all.state, use))
          .filter(formula -> !known.contains(formula))
          .forEach(formula -> scope.requireAlways("the invariants that it uses hold", formula));
      scope.require(
          "the arguments satisfy " + contract.requires().name(),
          () ->
              and(
                  all
                      .state
                      .formula(applied(contract.requires(), caller, arguments))
                      .split(Expr.Op.AND)
                      .stream()
                      .filter(conjunct -> !known.contains(conjunct))
                      .toList()));
    }
    return applied(
        contract.closedForm().or(contract::range).orElse(contract.definition()),
        caller,
        IntStream.range(0, arguments.size())
            .mapToObj(i -> contract.narrowed(i, arguments.get(i)))
            .toList());
  }

  @SuppressWarnings("ReferenceEquality") // Symbolic states can only be compared by identity.
  private Calls callsIn(SymbolicEvaluator caller, Contract contract) {
    for (Calls one : calls) {
      if (one.contract == contract && one.state.state() == caller.state()) {
        return one;
      }
    }
    calls.add(new Calls(contract, caller.inState(caller.state())));
    return calls.getLast();
  }

  private Stream<Term> allUses(Contract contract) {
    return dependenciesOf(contract).stream().flatMap(one -> one.uses().stream());
  }

  /** Translates an entry of a hint once, so that a call proves the formula that a check assumes. */
  private Expr predicate(SymbolicEvaluator state, Term use) {
    Map<Term, Expr> formulas = predicates.computeIfAbsent(state.state(), key -> new HashMap<>());
    return formulas.computeIfAbsent(
        TermSyntax.unfold(use), term -> state.scope().unchecked(() -> state.formula(term)));
  }

  private static TermClosure applied(
      Definition definition, SymbolicEvaluator state, List<SymbolicValue> arguments) {
    return new TermClosure(
        definition.body(), NameBindings.ofContract(state, definition, arguments));
  }

  /** Returns the checks that justify all calls whose definedness has been required so far. */
  public List<Check> checks() {
    while (true) {
      // A caller comes before its callees, because its check adds to their shapes.
      Optional<Calls> waiting =
          calls.stream()
              .filter(one -> !one.shapes.equals(one.checkedShapes))
              .max(Comparator.comparingInt(one -> dependenciesOf(one.contract).size()));
      if (waiting.isEmpty()) {
        return calls.stream().flatMap(one -> one.checks.stream()).toList();
      }
      Calls next = waiting.get();
      if (next.widenings++ == MAX_WIDENINGS) {
        throw next.contract.refusal("has arguments that are nested deeper and deeper");
      }
      next.checkedShapes = next.shapes;
      next.checks =
          next.state.scope().at(next.contract.definition().body().place(), () -> check(next));
    }
  }

  private List<Check> check(Calls all) {
    Contract contract = all.contract;
    SymbolicEvaluator state = all.state;
    EvaluationScope scope = state.scope();
    List<SymbolicValue> arguments = new ArrayList<>();
    for (Term.Parameter parameter : contract.definition().parameters()) {
      arguments.add(
          UnknownValues.of(scope, all.shapes.get(arguments.size()), parameter.name(), false));
    }
    List<Expr> types = new ArrayList<>();
    List<Expr> others = new ArrayList<>();
    for (Term use : contract.uses()) {
      boolean isType = use instanceof Term.Call call && call.definition().name().contains("Type");
      (isType ? types : others).add(predicate(state, use));
    }
    allUses(contract).forEach(use -> known.add(predicate(state, use)));
    List<Requirement> ofCondition = new ArrayList<>();
    Expr condition =
        scope.checking(
            ofCondition, () -> state.formula(applied(contract.requires(), state, arguments)));
    known.addAll(condition.split(Expr.Op.AND));
    List<Requirement> ofBody = new ArrayList<>();
    // After a step, the hypotheses hold only for its parameters, so these must stay free.
    List<Expr> free = List.copyOf(and(and(types), and(others), condition).free());
    Supplier<SymbolicValue> body = () -> checkBody(contract, state, arguments);
    var _ = scope.within(free, TRUE, () -> scope.checking(ofBody, body));
    known.clear();
    String name = contract.definition().name();
    return List.of(
        new Check(contract.requires().name(), types, others, ofCondition),
        new Check(
            name,
            Stream.concat(types.stream(), Stream.of(condition)).toList(),
            others,
            withoutImplied(ofBody)));
  }

  /**
   * Drops each requirement that only adds guards to an earlier one. A {@code LET} definition causes
   * such a requirement at each of its uses.
   */
  private static List<Requirement> withoutImplied(List<Requirement> requirements) {
    Map<List<Sort>, List<Expr>> variables = new HashMap<>();
    List<Set<Expr>> earlier = new ArrayList<>();
    List<Requirement> kept = new ArrayList<>();
    for (Requirement requirement : requirements) {
      Expr clause = requirement.formula();
      if (clause.op() == Expr.Op.FORALL) {
        clause =
            Quantifiers.instantiate(
                clause, variables.computeIfAbsent(Expr.sorts(clause.bound()), Expr::variables));
      }
      Set<Expr> disjuncts = Set.copyOf(clause.split(Expr.Op.OR));
      if (earlier.stream().noneMatch(disjuncts::containsAll)) {
        earlier.add(disjuncts);
        kept.add(requirement);
      }
    }
    return kept;
  }

  private SymbolicValue checkBody(
      Contract contract, SymbolicEvaluator state, List<SymbolicValue> arguments) {
    EvaluationScope scope = state.scope();
    TermClosure body = applied(contract.definition(), state, arguments);
    if (contract.isAction()) {
      return SymbolicValue.of(TransitionSplitter.enabled(state, body));
    }
    SymbolicValue value =
        state.value(
            Contract.recursion(contract.definition())
                .map(
                    recursion ->
                        new TermClosure(
                            recursion.body(),
                            body.bindings()
                                .withRecursion(
                                    recursion.parameters().getFirst(),
                                    inductionHypothesis(contract, state, arguments))))
                .orElse(body));
    contract
        .closedForm()
        .ifPresent(
            form -> {
              SymbolicValue claimed = state.value(applied(form, state, arguments));
              scope.require(
                  "it equals " + form.name(), () -> SymbolicValues.equal(scope, value, claimed));
            });
    contract
        .range()
        .ifPresent(
            range -> {
              SetValue claimed = state.set(applied(range, state, arguments));
              scope.require("it is in " + range.name(), () -> claimed.contains(value));
            });
    return value;
  }

  /** Returns the closed form for a recursive call, and requires that its measure is smaller. */
  private NameBindings.RecursiveCall inductionHypothesis(
      Contract contract, SymbolicEvaluator state, List<SymbolicValue> outer) {
    EvaluationScope scope = state.scope();
    Definition measure = contract.measure().orElseThrow();
    Expr limit = SymbolicValues.integer(scope, state.value(applied(measure, state, outer)));
    return (caller, inner) -> {
      TermClosure form = body(contract, caller, inner);
      scope.require(
          measure.name() + " is a smaller natural number in the recursive call",
          () -> {
            Expr size = SymbolicValues.integer(scope, state.value(applied(measure, state, inner)));
            return and(atMost(ZERO, size), less(size, limit));
          });
      return result(contract, caller, form, inner);
    };
  }
}
