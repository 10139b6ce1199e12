package dev.lockstep.prover.internal.typing;

import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Sets;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.prover.internal.concrete.ConcreteSpec;
import dev.lockstep.prover.internal.concrete.Expression;
import dev.lockstep.prover.internal.concrete.State;
import dev.lockstep.prover.internal.formula.Formula;
import dev.lockstep.prover.internal.formula.Formulas;
import dev.lockstep.tlc.internal.term.Operator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The types of a spec's variables. They include all values that were seen, and grow until no step
 * from a state of these types is seen to leave them. This class is not thread-safe.
 */
public final class StateTypes {

  private static final int MAX_ROUNDS = 6;
  private static final int TRIALS = 150;
  private static final int FIRST_LOCAL = 100;

  private final ConcreteSpec spec;
  private final SpecConstants constants;
  private final TypeGuesser guesser;
  private final SplittableRandom random;
  private final List<Set<Sample>> samples = new ArrayList<>();
  private final List<ValueType> types = new ArrayList<>();
  private final List<Expression> conditions = new ArrayList<>();

  /** Infers the types from reachable states, of which there must be at least one. */
  public StateTypes(
      ConcreteSpec spec, SpecConstants constants, List<State> reachable, SplittableRandom random) {
    this.spec = spec;
    this.constants = constants;
    this.guesser = new TypeGuesser(constants);
    this.random = random;
    for (Formula.Variable variable : spec.variables()) {
      samples.add(new LinkedHashSet<>());
      types.add(new ValueType(List.of()));
      conditions.add(spec.compile(TypeFormulas.membership(variable, types.getLast(), FIRST_LOCAL)));
    }
    widen(reachable);
    int round = 0;
    while (round < MAX_ROUNDS && widen(successorsOfRandomStates(reachable))) {
      round++;
    }
  }

  private List<State> successorsOfRandomStates(List<State> reachable) {
    List<State> found = new ArrayList<>();
    for (int i = 0; i < TRIALS; i++) {
      State state = scramble(reachable.get(random.nextInt(reachable.size())));
      spec.actions().forEach(action -> action.successors(state).ifPresent(found::addAll));
    }
    return found;
  }

  /** Widens the types until they include these states, and returns whether any type has changed. */
  public boolean widen(List<State> states) {
    boolean changed = false;
    for (Formula.Variable variable : spec.variables()) {
      int index = variable.index();
      Set<Sample> known = samples.get(index);
      boolean fits = true;
      for (State state : states) {
        if (!conditions.get(index).holdsIn(state)) {
          known.add(new Sample(state.instance(), state.get(index)));
          fits = false;
        }
      }
      if (!fits) {
        ValueType wider = guesser.typeOf(known);
        changed |= !wider.equals(types.set(index, wider));
        conditions.set(index, spec.compile(TypeFormulas.membership(variable, wider, FIRST_LOCAL)));
      }
    }
    return changed;
  }

  public ValueType typeOf(Formula.Variable variable) {
    return types.get(variable.index());
  }

  public SpecConstants constants() {
    return constants;
  }

  public TypeGuesser guesser() {
    return guesser;
  }

  /** Returns the conjuncts of the type invariant. */
  public List<Formula> invariant() {
    return conditions.stream()
        .map(Expression::formula)
        .flatMap(one -> one.is(Operator.AND) ? one.parts().stream() : Stream.of(one))
        .filter(one -> !one.equals(Formulas.TRUE))
        .toList();
  }

  /** Returns whether a state satisfies the type invariant. */
  public boolean include(State state) {
    for (Expression condition : conditions) {
      if (!condition.holdsIn(state)) {
        return false;
      }
    }
    return true;
  }

  /** Returns a state in which one variable may differ in one place, within its type. */
  public State change(State state, int variable) {
    return replace(
        state, variable, values -> values.change(state.get(variable), types.get(variable)));
  }

  /**
   * Returns a state in which all numbers from some threshold on are larger or smaller by one. Equal
   * numbers stay equal, which changes of single values rarely achieve. The result may lie outside
   * the types.
   */
  public State shiftNumbers(State state) {
    int threshold = random.nextInt(RandomValues.LARGEST_NUMBER + 1);
    int shift = threshold == 0 || random.nextBoolean() ? 1 : -1;
    Value[] values = new Value[state.size()];
    Arrays.setAll(values, i -> shifted(state.get(i), threshold, shift));
    return new State(state.instance(), values);
  }

  private static Value shifted(Value value, int threshold, int shift) {
    if (value.kind() == Value.INTEGER) {
      return value.asInteger() < threshold ? value : Value.of(value.asInteger() + shift);
    }
    if (value.items().length == 0) {
      return value;
    }
    Value[] items =
        Stream.of(value.items()).map(one -> shifted(one, threshold, shift)).toArray(Value[]::new);
    return value.kind() == Value.SET ? Sets.of(items) : Value.function(value.domain(), items);
  }

  /** Returns a state of the same instance, in which most variables have random values. */
  public State scramble(State state) {
    State result = state;
    for (int variable = 0; variable < types.size(); variable++) {
      ValueType type = types.get(variable);
      if (random.nextInt(4) > 0) {
        result = replace(result, variable, values -> values.draw(type));
      }
    }
    return result;
  }

  private State replace(State state, int variable, Function<RandomValues, Value> value) {
    try {
      RandomValues values = new RandomValues(constants, spec.symbols(), state.instance(), random);
      State changed = state.with(variable, value.apply(values));
      return conditions.get(variable).holdsIn(changed) ? changed : state;
    } catch (EvaluationException noValue) {
      return state;
    }
  }
}
