package dev.lockstep.tlc.engine.internal.simulation;

import dev.lockstep.common.internal.DeltaDebugging;
import dev.lockstep.evaluator.internal.liveness.LabeledGraph;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Shrinks a counterexample to a temporal property, as {@link CounterexampleShrinker} does for the
 * others. It removes moves as long as the steps of the remaining run still contain a lasso. This
 * class is not thread-safe.
 *
 * @param <S> the evaluator's type of states
 */
final class LassoShrinker<S> {

  /** This budget is lower than that for other runs, because each step needs a label. */
  private static final int MAX_STEPS = 10_000;

  private final WeightedActions actions;
  private final Supplier<StepCursor> start;
  private final Function<StepCursor, S> stateOf;
  private long steps;

  /**
   * Creates a shrinker.
   *
   * @param start supplies a new cursor at the initial state
   */
  LassoShrinker(
      WeightedActions actions, Supplier<StepCursor> start, Function<StepCursor, S> stateOf) {
    this.actions = actions;
    this.start = start;
    this.stateOf = stateOf;
  }

  /** Returns the graph of a shorter run, or the given graph if the lasso cannot be replayed. */
  SampledGraph<S> shorten(SampledGraph<S> graph, LabeledGraph.Run lasso, BooleanSupplier isOver) {
    // The blocks are removed from the end, because later moves depend on earlier ones.
    DeltaDebugging removal =
        new DeltaDebugging(2, () -> steps >= MAX_STEPS || isOver.getAsBoolean());
    return unlessFailing(() -> movesOf(lasso))
        .map(
            moves ->
                removal.minimal(
                    moves.reversed(),
                    (fewer, _) -> replay(fewer.reversed(), graph).map(run -> run.moves.reversed())))
        .flatMap(moves -> replay(moves.reversed(), graph))
        .map(Replayed::graph)
        .orElse(graph);
  }

  private Optional<List<SwarmMove>> movesOf(LabeledGraph.Run lasso) {
    StepCursor cursor = start.get();
    List<SwarmMove> moves = new ArrayList<>();
    for (long key : SampledGraph.closed(lasso)) {
      if (key != StepCursor.hash(cursor.state())) {
        Optional<SwarmMove> move = actions.moveTo(key, cursor).filter(found -> take(found, cursor));
        if (move.isEmpty()) {
          return Optional.empty();
        }
        moves.add(move.get());
      }
    }
    return Optional.of(moves);
  }

  private record Replayed<S>(List<SwarmMove> moves, SampledGraph<S> graph) {}

  /** Replays those moves that are still possible, and returns them if they contain a lasso. */
  private Optional<Replayed<S>> replay(List<SwarmMove> moves, SampledGraph<S> original) {
    steps += moves.size();
    return unlessFailing(
        () -> {
          StepCursor cursor = start.get();
          List<SwarmMove> made = new ArrayList<>();
          List<S> states = new ArrayList<>(List.of(stateOf.apply(cursor)));
          for (SwarmMove move : moves) {
            if (take(move, cursor)) {
              made.add(move);
              states.add(stateOf.apply(cursor));
            }
          }
          SampledGraph<S> graph = original.ofOther(states);
          return graph.findLasso(() -> false).map(_ -> new Replayed<>(made, graph));
        });
  }

  private static boolean take(SwarmMove move, StepCursor cursor) {
    int target = move.replay(cursor, null);
    if (target < 0 || cursor.check(move.disjunct(), target) != StepStatus.INSIDE) {
      return false;
    }
    cursor.take(move.disjunct(), target);
    return true;
  }

  /** An evaluation error on a different path must not replace the original violation. */
  private static <T> Optional<T> unlessFailing(Supplier<Optional<T>> evaluation) {
    try {
      return evaluation.get();
    } catch (RuntimeException | StackOverflowError e) {
      return Optional.empty();
    }
  }
}
