package dev.lockstep.tlc.engine.internal.simulation;

import dev.lockstep.tlc.ActionCall;
import dev.lockstep.tlc.ActionFilter;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.engine.internal.TlcInternals;
import dev.lockstep.tlc.engine.internal.checking.ActionCoverage;
import dev.lockstep.tlc.engine.internal.checking.StepChecker;
import dev.lockstep.tlc.engine.internal.evaluation.LoadedSpec;
import dev.lockstep.tlc.engine.internal.evaluation.NextRelation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.random.RandomGenerator;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.util.Context;
import tlc2.util.IdThread;

/** A random behaviour, which grows step by step. Not safe for use by several threads. */
final class RandomBehaviour {

  /** An action with its arguments. */
  private record Choice(NextRelation.Leaf leaf, Context context, NextRelation.Path path) {}

  private final LoadedSpec spec;
  private final StepChecker steps;
  private final ActionCoverage coverage;
  private final RandomGenerator random;
  private final List<TLCState> states = new ArrayList<>();

  /** For each state, the step from it that was taken, or that was looked at last. */
  private final List<Choice> taken = new ArrayList<>();

  private final Method follow = TlcInternals.follow();

  RandomBehaviour(
      LoadedSpec spec,
      StepChecker steps,
      ActionCoverage coverage,
      RandomGenerator random,
      TLCState initial) {
    this.spec = spec;
    this.steps = steps;
    this.coverage = coverage;
    this.random = random;
    states.add(initial);
  }

  List<TLCState> states() {
    return states;
  }

  /** Returns the action that led to the state with that index. */
  ActionCall action(int index) {
    return taken.get(index - 1).path().action();
  }

  /**
   * Takes one more step. Each action that can take one, with each choice of its arguments, is as
   * likely as any other; all steps of those that are tried are checked.
   *
   * @param generated counts these steps
   * @return false if there is no step within the constraints
   * @throws StepChecker.Finding if something is false
   */
  boolean grow(LongAdder generated) throws SpecException {
    TLCState from = states.getLast();
    IdThread.setCurrentState(from);
    List<Choice> choices = new ArrayList<>();
    spec.next()
        .walk(
            from,
            ActionFilter.ALL,
            (leaf, context, path) -> choices.add(new Choice(leaf, context, path)));
    boolean any = false;
    while (!choices.isEmpty()) {
      Collections.swap(choices, random.nextInt(choices.size()), choices.size() - 1);
      Choice choice = choices.removeLast();
      StateVec found = coverage.evaluate(choice.leaf(), choice.context(), from);
      if (found.size() > 0) {
        any = true;
        generated.add(found.size());
        taken.add(choice);
        List<TLCState> inside = inside(choice, from, found);
        if (!inside.isEmpty()) {
          states.add(spec.settled(inside.get(random.nextInt(inside.size()))).state());
          return true;
        }
        taken.removeLast();
      }
    }
    if (!any) {
      steps.noStep();
    }
    return false;
  }

  private List<TLCState> inside(Choice choice, TLCState from, StateVec found) {
    List<TLCState> inside = new ArrayList<>();
    for (int i = 0; i < found.size(); i++) {
      TLCState to = found.elementAt(i);
      TlcInternals.call(follow, to, from);
      if (steps.step(from, to, /* invariants= */ true)) {
        inside.add(to);
      } else {
        coverage.outside(choice.leaf());
      }
    }
    return inside;
  }
}
