package dev.lockstep.tlc.engine.internal.simulation;

import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.ActionFilter;
import dev.lockstep.tlc.engine.internal.evaluation.EngineState;
import dev.lockstep.tlc.engine.internal.evaluation.LoadedSpec;
import dev.lockstep.tlc.engine.internal.evaluation.NextRelation;
import dev.lockstep.tlc.engine.internal.questions.Binding;
import dev.lockstep.tlc.engine.internal.questions.DualState;
import dev.lockstep.tlc.engine.internal.questions.Program;
import dev.lockstep.tlc.engine.internal.questions.States;
import dev.lockstep.tlc.engine.internal.questions.StepTree;
import dev.lockstep.tlc.engine.internal.questions.StepWalk;
import dev.lockstep.tlc.internal.TimeLimit;
import dev.lockstep.tlc.internal.evaluation.LazyTerm;
import dev.lockstep.tlc.internal.evaluation.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import tlc2.tool.TLCState;

/**
 * Random behaviours by Lockstep's evaluator. It draws the same numbers for the same choices as
 * {@link RandomBehaviour}, so TLC can repeat a behaviour from its generator alone. It does so to
 * explain whatever is found here. Safe for use by several threads.
 */
final class CompiledBehaviours {

  /**
   * How a behaviour has ended.
   *
   * @param generated how many steps were checked
   * @param isViolated whether a step from the last state, or the lack of one, is a violation
   */
  record Outcome(DualState last, int length, long generated, boolean isViolated) {}

  private record Choice(StepTree.Leaf leaf, @Nullable Binding binding) {}

  private final LoadedSpec spec;
  private final Program program;
  private final LazyTerm invariants;
  private final LazyTerm properties;

  CompiledBehaviours(LoadedSpec spec) {
    this.spec = spec;
    this.program = new Program(new States(spec));
    this.invariants = program.all(List.of(spec.tool().getInvariants()));
    this.properties = program.all(List.of(spec.tool().getImpliedActions()));
  }

  DualState state(TLCState state) {
    return program.states().of(new EngineState(spec, state));
  }

  /**
   * Follows one behaviour, and counts its steps as it goes.
   *
   * @return nothing if it takes longer than {@code limit}; then nothing is counted
   * @throws EvaluationException if TLC has to; then nothing is counted
   */
  Optional<Outcome> follow(
      TLCState initial,
      RandomGenerator random,
      int depth,
      Duration limit,
      LongAdder generated,
      BooleanSupplier isOver) {
    try (Session session = program.open()) {
      Behaviour behaviour = new Behaviour(session, random, generated, state(initial));
      try {
        Optional<Outcome> outcome =
            TimeLimit.attempt(
                limit, () -> !program.isTranslating(), () -> behaviour.follow(depth, isOver));
        if (outcome.isEmpty()) {
          generated.add(-behaviour.generated);
        }
        return outcome;
      } catch (EvaluationException | StackOverflowError e) {
        generated.add(-behaviour.generated);
        throw e;
      }
    }
  }

  private final class Behaviour {
    private final Session session;
    private final RandomGenerator random;
    private final LongAdder total;
    private final NextRelation.Selection all = spec.next().select(ActionFilter.ALL);
    private final List<Choice> choices = new ArrayList<>();
    private DualState last;
    private long generated;
    private boolean isViolated;

    Behaviour(Session session, RandomGenerator random, LongAdder total, DualState initial) {
      this.session = session;
      this.random = random;
      this.total = total;
      this.last = initial;
    }

    Outcome follow(int depth, BooleanSupplier isOver) {
      int length = 1;
      while (length < depth && !isOver.getAsBoolean() && grow()) {
        length++;
      }
      return new Outcome(last, length, generated, isViolated);
    }

    private boolean grow() {
      choices.clear();
      new StepWalk(program, session, last, all) {
        @Override
        protected void visit(StepTree.Leaf leaf, @Nullable Binding binding, @Nullable Path path) {
          choices.add(new Choice(leaf, binding));
        }
      }.walk();
      long before = generated;
      while (!choices.isEmpty() && !isViolated) {
        Collections.swap(choices, random.nextInt(choices.size()), choices.size() - 1);
        Choice choice = choices.removeLast();
        Binding.restore(choice.binding(), session);
        List<Value[]> targets = session.targets(choice.leaf().action());
        if (!targets.isEmpty() && takeOneOf(targets)) {
          return true;
        }
      }
      isViolated |= generated == before && spec.tool().getModelConfig().getCheckDeadlock();
      return false;
    }

    private boolean takeOneOf(List<Value[]> targets) {
      generated += targets.size();
      total.add(targets.size());
      List<Value[]> inside = new ArrayList<>(targets.size());
      for (Value[] target : targets) {
        if (program.isWithinConstraints(session, last.vector(), target)) {
          inside.add(target);
        }
        if (!isAllowed(target)) {
          isViolated = true;
          return false;
        }
      }
      if (!inside.isEmpty()) {
        last = program.states().of(inside.get(random.nextInt(inside.size())));
      }
      return !inside.isEmpty();
    }

    /** If it is, the session is in the last state again. */
    private boolean isAllowed(Value[] target) {
      session.setState(target);
      if (!session.holds(invariants)) {
        return false;
      }
      session.setState(last.vector());
      session.setNext(target);
      return session.holds(properties);
    }
  }
}
