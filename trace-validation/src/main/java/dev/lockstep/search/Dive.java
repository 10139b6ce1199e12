package dev.lockstep.search;

import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecState;
import dev.lockstep.trace.TraceException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Goes deep first, to find one behaviour that agrees with all events where there are too many to
 * keep them all. It takes the step that the {@link Guide} finds likeliest until it is stuck. Then
 * two ways of going back take turns: to the last branch that has a move left, and by {@link
 * Detours}. Both use up the moves of the same branches, so nothing is tried twice, and when no
 * branch has a move left, everything was tried.
 */
final class Dive {

  /** How many nodes the detours expand for each that plain going back does. */
  private static final int DETOURS_SHARE = 3;

  /**
   * What a dive found.
   *
   * @param witness the end of a behaviour that agrees with all events
   * @param all whether it has tried everything
   * @param furthest the most events that it got to
   */
  record Result(Optional<Outcome.Reached> witness, boolean all, Level furthest) {}

  private record Spot(Cut cut, SpecState state) {}

  private final Schedule schedule;
  private final Guide guide;
  private final Branch.Means means;
  private final long patience;
  private final long maxStates;
  private final long room;
  private final Set<Spot> visited = new HashSet<>();

  /** The branches that may have moves left, by depth; the newest is the last. */
  private final TreeMap<Integer, Deque<Branch>> open = new TreeMap<>();

  /** The way that has come furthest, from the root on. */
  private final List<Branch> best = new ArrayList<>();

  private Level furthest;
  private Detours detours;
  private boolean forgot;

  // Since the last time that it came further than ever.
  private long spentDeep;
  private long spentOnDetours;

  /** How many states it held that were not in vain, or were forgotten. */
  private long heldBefore;

  /**
   * Creates a dive from the nodes of {@code level}, which has one at least.
   *
   * @param patience how many nodes it expands without coming further before it gives up
   * @param room how many nodes it keeps in all before it gives up, however far it comes
   */
  Dive(
      Schedule schedule,
      Expander expander,
      SearchOptions options,
      Guide guide,
      Level level,
      long patience,
      long room) {
    this.schedule = schedule;
    this.guide = guide;
    this.means = new Branch.Means(expander, options.hidden(), guide);
    this.patience = patience;
    this.room = room;
    this.maxStates = Math.max(patience, options.maxStates());
    this.furthest = new Level(level.number());
    List<Move> starts = new ArrayList<>();
    for (Map.Entry<Cut, Frontier> entry : level.frontiers()) {
      for (Node node : entry.getValue().nodes()) {
        if (means.admits(node)) {
          starts.add(new Move(node, entry.getKey(), null, null));
        }
      }
    }
    Branch root = new Branch(means, starts);
    this.detours = new Detours(root);
    best.add(root);
    keep(root);
  }

  Result run() throws TraceException, SpecException, OutOfBudgetException {
    while (!open.isEmpty()) {
      Move last = best.getLast().move();
      if (last != null && best.getLast().isEnd()) {
        return new Result(
            Optional.of(new Outcome.Reached(last.after(), List.of(last.node()))), false, furthest);
      }
      if (spentDeep + spentOnDetours > patience
          || held() - heldBefore > 2 * maxStates
          || isFull()) {
        return new Result(Optional.empty(), false, furthest);
      }
      tryOneWay();
    }
    return new Result(Optional.empty(), !means.leftOut() && !forgot, furthest);
  }

  /** Returns the most events that it got to until now, also if it was stopped. */
  Level furthest() {
    return furthest;
  }

  private void tryOneWay() throws TraceException, SpecException, OutOfBudgetException {
    long expansions = means.expansions();
    long held = held();
    Detours.Turn turn = spentOnDetours < DETOURS_SHARE * spentDeep ? detours.next() : null;
    Branch from = turn == null ? open.lastEntry().getValue().getLast() : turn.branch();
    Move usual = from.first();
    Move move = from.next();
    Branch end = move == null ? from : follow(from, move, turn == null ? null : usual);
    if (end.depth() >= best.size()) {
      heldBefore += held() - held;
      adopt(end);
    } else if (turn == null) {
      spentDeep += means.expansions() - expansions;
      if (move == null) {
        closeDeepest();
      }
    } else {
      spentOnDetours += means.expansions() - expansions;
      if (move == null) {
        detours.exhausted(turn);
      } else {
        detours.failed(turn, end);
      }
    }
  }

  /** Takes a move and then the likeliest ones, until there is none or it leads to a known node. */
  private Branch follow(Branch from, Move first, @Nullable Move avoided)
      throws TraceException, SpecException, OutOfBudgetException {
    Branch branch = from;
    Move move = first;
    while (move != null && visited.add(new Spot(move.after(), move.node().searched()))) {
      Cut cut = move.after();
      branch =
          new Branch(
              branch, move, schedule.next(cut), branch.depth() < best.size() - 1 ? avoided : null);
      keep(branch);
      if (cut.level() > furthest.number()) {
        furthest = new Level(cut.level());
      }
      if (cut.level() == furthest.number()) {
        furthest.add(cut, move.node());
      }
      move = branch.isEnd() || isFull() ? null : branch.next();
    }
    return branch;
  }

  /** Makes the way to {@code end} the best one. */
  @SuppressWarnings("ReferenceEquality") // where two ways of one tree meet
  private void adopt(Branch end) {
    Deque<Branch> fresh = new ArrayDeque<>();
    for (Branch branch = end;
        branch != null && (branch.depth() >= best.size() || best.get(branch.depth()) != branch);
        branch = branch.parent()) {
      fresh.addFirst(branch);
    }
    best.subList(fresh.getFirst().depth(), best.size()).clear();
    for (Branch branch : fresh) {
      best.add(branch);
      Optional.ofNullable(branch.move()).ifPresent(guide::remember);
    }
    detours = new Detours(end);
    spentDeep = 0;
    spentOnDetours = 0;
    if (held() - heldBefore > maxStates) {
      forgetOtherWays();
    }
  }

  /** Keeps the memory of a long dive bounded; it can then no longer say that it tried all. */
  private void forgetOtherWays() {
    forgot = true;
    open.clear();
    visited.clear();
    best.forEach(this::keep);
    heldBefore = held();
  }

  private boolean isFull() {
    return held() + means.between() > room;
  }

  private long held() {
    return visited.size() + means.waiting();
  }

  private void keep(Branch branch) {
    open.computeIfAbsent(branch.depth(), ignored -> new ArrayDeque<>(1)).addLast(branch);
  }

  private void closeDeepest() {
    Deque<Branch> deepest = open.lastEntry().getValue();
    deepest.removeLast();
    if (deepest.isEmpty()) {
      open.pollLastEntry();
    }
  }
}
