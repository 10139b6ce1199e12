package dev.lockstep.tlc.engine.internal.simulation;

import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.engine.internal.checking.LiveExpressions;
import dev.lockstep.tlc.engine.internal.checking.LiveExpressions.Kind;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.engine.internal.syntax.ContextualFormula;
import dev.lockstep.tlc.internal.spec.Search;
import java.util.Optional;
import java.util.stream.Stream;
import tlc2.tool.liveness.LiveExprNode;

/**
 * Decides which behaviours get a {@link SampledGraph}, and of what size.
 *
 * <p>A graph costs far more than a behaviour, so only some behaviours get one. The behaviours are
 * dealt to lanes by their numbers. A lane pays for each graph with the steps of its later
 * behaviours, and gets the next graph when it has no debt. The graphs thus cost about as much as
 * the walk, and the choice depends on neither the clock nor the number of workers.
 *
 * <p>This class is thread-safe if each behaviour waits for its turn.
 */
final class LoopBudget {

  /**
   * The permission to explore the graph around one behaviour.
   *
   * @param random determines the start and the order of the search, and whether it takes only the
   *     steps of fair actions. These usually exclude the faults, so that the system settles
   * @param steps the number of steps after which the search ends
   */
  record Grant(long random, long steps) {}

  /**
   * The number of behaviours up to which graphs have their full size from the start. A longer
   * search may be ended by a time limit, so its graphs grow with the steps that their lanes earn.
   */
  static final int FEW_BEHAVIOURS = 10_000;

  private static final int LANES = 64;

  /** The number of lanes that get graphs. Their steps count for those of all lanes. */
  private static final int SEARCHING_LANES = 16;

  /** The size of the first graphs of a longer search. */
  private static final int FIRST_STEPS = 256;

  private final long seed;
  private final boolean givesCredit;

  /** The factor by which the temporal formula makes a step of a graph more expensive. */
  private final long stepCost;

  // Each element is used by one behaviour at a time, in the order that awaitTurn enforces.
  private final long[] debts = new long[SEARCHING_LANES];
  private final long[] earnings = new long[SEARCHING_LANES];
  private final long[] lastEnded = new long[LANES];

  LoopBudget(LoadedSpec spec, Search.Simulation plan) {
    this.seed = plan.seed();
    this.givesCredit = plan.behaviours().orElse(Long.MAX_VALUE) <= FEW_BEHAVIOURS;
    long conjuncts =
        Stream.of(spec.tool().getTemporals())
            .map(each -> new ContextualFormula(each.pred, each.con).normalForm(spec.tool()))
            .mapToLong(LoopBudget::tableauConjuncts)
            .sum();
    this.stepCost = Math.max(1, conjuncts * conjuncts / 16);
  }

  /**
   * Counts the conjuncts such as {@code P ~> Q}. Unlike fairness conditions, they enlarge both the
   * tableau and the work for each of its transitions.
   */
  private static long tableauConjuncts(LiveExprNode formula) {
    return switch (LiveExpressions.kind(formula)) {
      case AND ->
          LiveExpressions.operands(formula, Kind.AND).stream()
              .mapToLong(LoopBudget::tableauConjuncts)
              .sum();
      case ALWAYS -> LiveExpressions.kind(LiveExpressions.body(formula)) == Kind.OR ? 1 : 0;
      default -> 0;
    };
  }

  private static int lane(long number) {
    return (int) ((number - 1) % LANES);
  }

  /** Waits until the previous behaviour in the same lane has ended. */
  synchronized void awaitTurn(long number) throws InterruptedException {
    while (lastEnded[lane(number)] < number - LANES) {
      wait();
    }
  }

  /** Records that a behaviour has ended in any way, or will not be run. */
  synchronized void endTurn(long number) {
    lastEnded[lane(number)] = Math.max(lastEnded[lane(number)], number);
    notifyAll();
  }

  /** Credits the states of a behaviour to its lane, and returns whether it gets a graph. */
  Optional<Grant> earn(long number, int states) {
    int lane = lane(number);
    // Without credit, the walk goes first, and one more lane joins in each round, the last first.
    boolean hasJoined = givesCredit || number / LANES + lane >= SEARCHING_LANES - 1;
    if (lane >= SEARCHING_LANES || !hasJoined) {
      return Optional.empty();
    }
    long earned = (long) states * LANES / SEARCHING_LANES;
    earnings[lane] += earned;
    debts[lane] -= earned;
    if (debts[lane] > 0) {
      return Optional.empty();
    }
    long random = Value.mix(Value.mix(seed) + number);
    // Each size gets about the same share of the time.
    long size = (long) SampledGraph.USUAL_STEPS << Math.min(6, Long.numberOfTrailingZeros(random));
    long affordable = givesCredit ? size : Math.max(FIRST_STEPS, earnings[lane]);
    return Optional.of(new Grant(random, Math.ceilDiv(Math.min(size, affordable), stepCost)));
  }

  /** Charges the {@link SampledGraph#cost} of a behaviour's graph to its lane. */
  void pay(long number, long cost) {
    debts[lane(number)] += cost * stepCost;
  }
}
