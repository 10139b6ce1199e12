package dev.lockstep.search;

import dev.lockstep.tlc.SpecException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node of a dive, and what is still to be tried from there. The moves are computed when they are
 * asked for: those with fewer hidden steps first, and one event after the other.
 */
final class Branch {

  /** What the branches of a dive share: the means to find moves, and the count of what it cost. */
  static final class Means {
    private final Expander expander;
    private final Hidden hidden;
    private final Guide guide;
    private long expansions;
    private long waiting;
    private long between;
    private boolean leftOut;

    Means(Expander expander, Hidden hidden, Guide guide) {
      this.expander = expander;
      this.hidden = hidden;
      this.guide = guide;
    }

    /** Returns how many nodes were expanded. */
    long expansions() {
      return expansions;
    }

    /** Returns how many moves were found and not yet tried. */
    long waiting() {
      return waiting;
    }

    /** Returns how many nodes after hidden steps the branches keep. */
    long between() {
      return between;
    }

    /** Says whether a node was left out because its way broke an invariant. */
    boolean leftOut() {
      return leftOut;
    }

    /** Says whether a dive goes on from a node, and notes it if it does not. */
    boolean admits(Node node) {
      leftOut |= !node.isSound();
      return node.isSound();
    }
  }

  private final Means means;
  private final @Nullable Branch parent;
  private final @Nullable Move move;
  private final @Nullable Move avoided;
  private final int depth;
  private final List<Schedule.Next> events;
  private final Deque<Move> found = new ArrayDeque<>(1);
  private @Nullable Reached reached;
  private @Nullable Move first;
  private List<Node> sources;
  private int hiddenSteps;
  private int event;

  /** Creates the root, whose moves lead to the nodes that the dive starts with. */
  Branch(Means means, List<Move> starts) {
    this.means = means;
    this.parent = null;
    this.move = null;
    this.avoided = null;
    this.depth = 0;
    this.events = List.of();
    this.sources = List.of();
    found.addAll(starts);
    means.waiting += starts.size();
  }

  /**
   * Creates the branch after a move.
   *
   * @param events those that may come next
   * @param avoided a move that is tried last, if there is one like it
   */
  Branch(Branch parent, Move move, List<Schedule.Next> events, @Nullable Move avoided) {
    this.means = parent.means;
    this.parent = parent;
    this.move = move;
    this.avoided = avoided;
    this.depth = parent.depth + 1;
    this.events = means.guide.events(events, avoided);
    this.sources = List.of(move.node());
  }

  /** Returns the branch before it; null for the root. */
  @Nullable Branch parent() {
    return parent;
  }

  /** Returns the move that led here; null for the root. */
  @Nullable Move move() {
    return move;
  }

  /** Returns the move that was tried first from here, if one was. */
  @Nullable Move first() {
    return first;
  }

  /** Returns how many moves it is from the root. */
  int depth() {
    return depth;
  }

  /** Says whether all events were taken. */
  boolean isEnd() {
    return move != null && events.isEmpty();
  }

  /** Returns the next move to try; null, from then on, when all were. */
  @Nullable Move next() throws SpecException, OutOfBudgetException {
    while (found.isEmpty()) {
      if (move == null || sources.isEmpty()) {
        return null;
      }
      if (event < events.size()) {
        expand(move.node(), events.get(event));
        event++;
      } else if (hiddenSteps < means.hidden.max() && !means.hidden.isNone()) {
        hide(move);
      } else {
        sources = List.of();
        means.between -= reached == null ? 0 : reached.size() - 1;
        reached = null;
      }
    }
    Move next = found.remove();
    means.waiting--;
    first = first == null ? next : first;
    return next;
  }

  /** Goes one hidden step further. */
  private void hide(Move here) throws SpecException, OutOfBudgetException {
    Reached before = reached;
    if (before == null) {
      before = new Reached();
      before.add(here.node());
      reached = before;
    }
    means.expansions += sources.size();
    long number = here.after().level() + 1;
    int known = before.size();
    sources =
        means.expander.hidden(sources, events.getFirst().event(), number, before).stream()
            .filter(means::admits)
            .toList();
    means.between += before.size() - known;
    hiddenSteps++;
    event = 0;
  }

  private void expand(Node node, Schedule.Next next) throws SpecException, OutOfBudgetException {
    means.expansions += sources.size();
    List<Node> targets = new ArrayList<>();
    means.expander.expand(
        sources,
        next.event(),
        next.after().level(),
        target -> {
          if (means.admits(target)) {
            targets.add(target);
          }
        });
    found.addAll(means.guide.moves(node.searched(), next, targets, avoided));
    means.waiting += targets.size();
  }
}
