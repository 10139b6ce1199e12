package dev.lockstep.prover.internal.lemma;

import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.prover.internal.concrete.Code;
import dev.lockstep.prover.internal.concrete.FormulaCompiler;
import dev.lockstep.prover.internal.concrete.Frame;
import dev.lockstep.prover.internal.concrete.State;
import dev.lockstep.prover.internal.concrete.Symbols;
import dev.lockstep.prover.internal.formula.Formula;
import dev.lockstep.prover.internal.formula.FormulaPrinter;
import dev.lockstep.prover.internal.formula.Formulas;
import dev.lockstep.prover.internal.typing.Sample;
import dev.lockstep.prover.internal.typing.TypeGuesser;
import dev.lockstep.prover.internal.typing.ValueType;
import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Takes from the text of a spec the conditions and expressions that types do not suggest: uses of
 * definitions, quantified formulas and arithmetic.
 */
final class SpecPatterns {

  private static final int MAX_PATTERNS = 400;
  private static final int MAX_HOLES = 3;
  private static final int BASE_COST = 3;
  private static final int BINDER_COST = 5;
  private static final int FREE_BINDERS = 3;

  /** The identifier of the hole of a generalised pattern. No name of a spec or a lemma has it. */
  private static final int HOLE = 99;

  private static final Set<Operator> RELATIONS =
      Set.of(
          Operator.EQUAL,
          Operator.NOT_EQUAL,
          Operator.IN,
          Operator.NOT_IN,
          Operator.SUBSETEQ,
          Operator.LESS,
          Operator.AT_MOST,
          Operator.GREATER,
          Operator.AT_LEAST);

  /** A formula whose free names, the holes, may be replaced by expressions of their types. */
  record Pattern(Formula formula, ValueType type, List<TypedTerm> holes, int cost) {}

  private final Symbols symbols;
  private final TypeGuesser guesser;
  private final List<State> states;
  private final SplittableRandom random;
  private final Set<Formula> seen = new HashSet<>();
  private final List<Pattern> patterns = new ArrayList<>();

  /** Creates a collector that finds the types of patterns by evaluating them in these states. */
  SpecPatterns(Symbols symbols, TypeGuesser guesser, List<State> states, SplittableRandom random) {
    this.symbols = symbols;
    this.guesser = guesser;
    this.states = states;
    this.random = random;
  }

  List<Pattern> in(List<Formula> formulas) {
    formulas.forEach(formula -> visit(formula, List.of()));
    return List.copyOf(patterns);
  }

  private void visit(Formula formula, List<Formula.Binder> outer) {
    if (patterns.size() >= MAX_PATTERNS
        || formula.is(Operator.UNCHANGED)
        || formula.is(Operator.PRIME)
        || !seen.add(formula)) {
      return;
    }
    if (isInteresting(formula) && !formula.isAction() && FormulaPrinter.canPrint(formula)) {
      add(formula, outer);
      addGeneralisations(formula, outer);
    }
    if (formula instanceof Formula.Binder binder) {
      visit(binder.set(), outer);
      visit(binder.body(), Stream.concat(outer.stream(), Stream.of(binder)).toList());
    } else if (formula.is(Operator.STEP_OR_STUTTER)) {
      visit(formula.part(0), outer);
    } else {
      formula.parts().forEach(part -> visit(part, outer));
    }
  }

  /**
   * Adds copies of a condition on a set in which an item such as {@code term[n]} is a hole. A guard
   * may count the votes for the current term, while a lemma has to count those for an earlier one.
   */
  private void addGeneralisations(Formula formula, List<Formula.Binder> outer) {
    // A definition is printed by its name, so its body must stay as it is.
    if (binders(formula) == 0
        || formula.mentions(part -> part instanceof Formula.Named && !part.isConstant())) {
      return;
    }
    Set<Formula.Local> free = formula.freeLocals();
    for (Formula item : stateInRecords(formula).distinct().toList()) {
      if (free.containsAll(item.freeLocals())) {
        Formula.Local hole = new Formula.Local(HOLE, "x");
        Formula general = formula.replace(item, hole);
        Formula.Binder binder =
            new Formula.Binder(
                Term.Binder.Kind.EXISTS, hole, Formulas.of(Operator.SET, item), general);
        add(general, Stream.concat(outer.stream(), Stream.of(binder)).toList());
      }
    }
  }

  /** Returns the items of variables from which a formula builds records or tuples. */
  private static Stream<Formula> stateInRecords(Formula formula) {
    return formula.is(Operator.RECORD) || formula.is(Operator.TUPLE)
        ? formula.parts().stream().filter(part -> isPath(part) && !part.variables().isEmpty())
        : formula.parts().stream().flatMap(SpecPatterns::stateInRecords);
  }

  private static boolean isInteresting(Formula formula) {
    return switch (formula) {
      case Formula.Named named -> true;
      case Formula.Binder binder ->
          binder.kind() == Term.Binder.Kind.FORALL || binder.kind() == Term.Binder.Kind.EXISTS;
      case Formula.Operation(Operator operator, List<Formula> operands) ->
          operator == Operator.MOD
              || (RELATIONS.contains(operator)
                  && !operands.stream().allMatch(SpecPatterns::isPath));
      default -> false;
    };
  }

  private static boolean isPath(Formula formula) {
    return formula.parts().isEmpty()
        || ((formula.is(Operator.APPLY) || formula.is(Operator.TUPLE))
            && formula.parts().stream().allMatch(SpecPatterns::isPath));
  }

  private void add(Formula formula, List<Formula.Binder> outer) {
    List<Formula.Local> holes = List.copyOf(formula.freeLocals());
    Set<Formula.Local> used = new HashSet<>(holes);
    List<Formula.Binder> needed = new ArrayList<>();
    for (Formula.Binder binder : outer.reversed()) {
      if (used.contains(binder.local())) {
        used.addAll(binder.set().freeLocals());
        needed.addFirst(binder);
      }
    }
    List<ValueType> types =
        typesOf(Stream.concat(holes.stream(), Stream.of(formula)).toList(), needed);
    ValueType type = types.getLast();
    boolean isSet = type.alternatives().stream().anyMatch(ValueType.SetOf.class::isInstance);
    if (holes.size() > MAX_HOLES
        || type.alternatives().isEmpty()
        || (formula.isConstant() && (isSet || type.isListed()))) {
      return;
    }
    List<TypedTerm> typed =
        IntStream.range(0, holes.size())
            .mapToObj(i -> TypedTerm.closed(holes.get(i), types.get(i)))
            .toList();
    patterns.add(new Pattern(formula, type, typed, cost(formula)));
    // A guard about a chosen set, such as a quorum, leaves behind that some such set exists.
    for (Formula.Binder binder : needed) {
      int hole = holes.indexOf(binder.local());
      if (type.isBoolean()
          && hole >= 0
          && types.get(hole).alternatives().stream().anyMatch(ValueType.SetOf.class::isInstance)
          && needed.stream().noneMatch(one -> one.set().freeLocals().contains(binder.local()))
          && !binder.set().isAction()
          && FormulaPrinter.canPrint(binder.set())) {
        add(Formulas.exists(binder.local(), binder.set(), formula), outer);
      }
    }
  }

  /** Returns the cost of a pattern. One with many quantifiers is hard to read and to prove. */
  private static int cost(Formula formula) {
    return BASE_COST + BINDER_COST * Math.max(0, binders(formula) - FREE_BINDERS);
  }

  private static int binders(Formula formula) {
    return formula instanceof Formula.Named
        ? 0
        : formula.parts().stream().mapToInt(SpecPatterns::binders).sum()
            + (formula instanceof Formula.Binder ? 1 : 0);
  }

  /** Returns the types of formulas, for random values of the names that the binders bind. */
  private List<ValueType> typesOf(List<Formula> formulas, List<Formula.Binder> binders) {
    FormulaCompiler compiler = new FormulaCompiler(symbols);
    List<Code> sets = binders.stream().map(binder -> compiler.compile(binder.set())).toList();
    int[] places = binders.stream().mapToInt(binder -> compiler.slot(binder.local())).toArray();
    List<Code> codes = formulas.stream().map(compiler::compile).toList();
    List<Set<Sample>> samples =
        Stream.<Set<Sample>>generate(LinkedHashSet::new).limit(codes.size()).toList();
    Frame frame = compiler.frame();
    boolean evaluable = binders.stream().noneMatch(binder -> binder.set().isAction());
    for (State state : evaluable ? states : List.<State>of()) {
      try {
        frame.in(state);
        for (int i = 0; i < places.length; i++) {
          frame.bind(places[i], any(sets.get(i).value(frame).elements()));
        }
        List<Value> values = codes.stream().map(code -> code.value(frame)).toList();
        for (int i = 0; i < values.size(); i++) {
          samples.get(i).add(new Sample(state.instance(), values.get(i)));
        }
      } catch (EvaluationException undefined) {
        // The other states give the types.
      }
    }
    return samples.stream().map(guesser::typeOf).toList();
  }

  private Value any(Value[] elements) {
    if (elements.length == 0) {
      throw EvaluationException.error("the set is empty");
    }
    return elements[random.nextInt(elements.length)];
  }
}
