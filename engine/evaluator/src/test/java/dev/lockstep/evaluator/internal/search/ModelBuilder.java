package dev.lockstep.evaluator.internal.search;

import dev.lockstep.evaluator.internal.term.ActionTerms;
import dev.lockstep.evaluator.internal.term.LazySets;
import dev.lockstep.evaluator.internal.term.Op;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.term.TermFactory;
import dev.lockstep.evaluator.internal.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Builds models with two variables from Java functions, which receive a state as a tuple. */
final class ModelBuilder {

  final TermFactory terms = new TermFactory(2);
  final Term state = terms.tuple(terms.slot(0), terms.slot(1));
  final Term step = terms.tuple(state, terms.tuple(terms.primed(2), terms.primed(3)));
  final List<Term> invariants = new ArrayList<>();
  final List<Term> impliedInits = new ArrayList<>();
  final List<Term> impliedActions = new ArrayList<>();
  final List<Term> stateConstraints = new ArrayList<>();
  final List<Term> actionConstraints = new ArrayList<>();
  final List<Value> permutations = new ArrayList<>();
  @Nullable Term view;
  boolean checksDeadlock;

  private final ActionTerms actions = new ActionTerms(terms, new LazySets(terms));

  static Value state(int x, int y) {
    return Value.sequence(Value.of(x), Value.of(y));
  }

  static int x(Value state) {
    return state.items()[0].asInteger();
  }

  static int y(Value state) {
    return state.items()[1].asInteger();
  }

  Term test(Term argument, Predicate<Value> predicate) {
    return terms.foreign(arguments -> Value.of(predicate.test(arguments[0])), argument);
  }

  SearchModel build(List<Value> initial, Function<Value, List<Value>> successors) {
    return new SearchModel(
        terms,
        2,
        oneOf(terms.constant(sequence(initial))),
        oneOf(terms.foreign(arguments -> sequence(successors.apply(arguments[0])), state)),
        invariants,
        impliedInits,
        impliedActions,
        stateConstraints,
        actionConstraints,
        view,
        permutations,
        checksDeadlock);
  }

  private static Value sequence(List<Value> states) {
    return Value.sequence(states.toArray(Value[]::new));
  }

  private Term oneOf(Term states) {
    int slot = terms.newSlot();
    List<Term> assignments = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      Term value = terms.apply(Op.APPLY, terms.slot(slot), terms.constant(i + 1));
      assignments.add(actions.assign(terms.primed(2 + i), value));
    }
    return actions.exists(slot, states, actions.and(assignments));
  }
}
