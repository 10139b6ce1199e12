package dev.lockstep.tlc.engine.internal.compiled;

import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.engine.internal.interpreted.NameConstraints;
import dev.lockstep.tlc.engine.internal.interpreted.NextRelation;
import dev.lockstep.tlc.internal.sessions.EvaluatorSession;
import dev.lockstep.tlc.internal.sessions.LazyTerm;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.value.TlaValue;
import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * One traversal of the {@link StepTree} (the next-state relation) for a given state. It visits the
 * same leaves in the same order as {@link NextRelation#walkCheckingGuards}. This class is not
 * thread-safe.
 */
public abstract class StepWalk {

  /**
   * The maximum size of a quantifier's set. Larger sets are left to TLC, which keeps only one
   * element in memory at a time.
   */
  static final int MAX_ELEMENTS = 1 << 17;

  /** The maximum {@link Value#weight} of an argument whose call is cached. */
  private static final int MAX_CACHED_WEIGHT = 1 << 7;

  final EvaluatorSession session;
  final DualState state;
  private final CompiledFormulas program;
  private final NextRelation.Selection selection;

  /**
   * The call whose names are currently bound in the session, so that its arguments can be
   * evaluated.
   */
  private @Nullable Path bound;

  protected StepWalk(
      CompiledFormulas program,
      EvaluatorSession session,
      DualState state,
      NextRelation.Selection selection) {
    this.program = program;
    this.session = session;
    this.state = state;
    this.selection = selection;
  }

  /** Called at each selected leaf, with the leaf's names bound in the session. */
  protected abstract void visit(
      StepTree.Leaf leaf, @Nullable BoundValue binding, @Nullable Path path);

  /** Called at a quantifier over an empty set. */
  void visitEmpty(StepTree.Exists exists) {
    exists.checkGuard(session);
  }

  /**
   * Visits the leaves.
   *
   * @throws EvaluationException if the walk must be left to TLC
   */
  public final void walk() {
    if (program.root != null) {
      session.setState(state.vector());
      enter(program.root, null, null, selection.isAll());
    }
  }

  private void enter(
      StepTree node, @Nullable BoundValue binding, @Nullable Path path, boolean isSelected) {
    if (!isSelected && !node.names.intersects(selection.wanted())) {
      return;
    }
    if (node instanceof StepTree.Leaf leaf) {
      visit(leaf, binding, path);
    } else if (node instanceof StepTree.Call call) {
      Path longer = new Path(path, call, binding);
      enter(call.children()[0], binding, longer, isSelected || isWanted(longer));
    } else if (node instanceof StepTree.Exists exists) {
      quantify(exists, binding, path, isSelected);
    } else {
      for (StepTree child : node.children()) {
        enter(child, binding, path, isSelected);
      }
    }
  }

  private boolean isWanted(Path path) {
    if (!selection.wanted().get(path.call.node.name())) {
      return false;
    }
    bound = path;
    try {
      return selection.filter().wants(path.call.name, path);
    } finally {
      bound = null;
    }
  }

  /**
   * Walks a quantifier. As in TLC, all sets are evaluated first, and the first name changes
   * fastest.
   */
  private void quantify(
      StepTree.Exists exists, @Nullable BoundValue outer, @Nullable Path path, boolean isSelected) {
    NameConstraints constraints =
        isSelected ? NameConstraints.None.INSTANCE : selection.constraints(exists.node);
    QuantifierDomain[] domains = exists.domains;
    Value[][] elements = new Value[domains.length][];
    boolean hasMore = true;
    for (int i = 0; i < domains.length; i++) {
      try {
        elements[i] = domains[i].elements(session, constraints, state, outer);
      } catch (EvaluationException e) {
        if (domains[i].countsAsEmpty(state, outer)) {
          return;
        }
        throw e;
      }
      if (elements[i].length > MAX_ELEMENTS) {
        throw EvaluationException.unsupported("an action with very many instances");
      }
      hasMore &= elements[i].length > 0;
    }
    if (!hasMore && constraints.isEmpty()) {
      visitEmpty(exists);
    }
    for (int[] chosen = new int[domains.length]; hasMore; hasMore = advance(chosen, elements)) {
      EvaluationException.throwIfInterrupted();
      BoundValue binding = outer;
      for (int i = 0; i < domains.length; i++) {
        binding = domains[i].bind(session, elements[i][chosen[i]], binding);
      }
      enter(exists.children()[0], binding, path, isSelected);
    }
  }

  private static boolean advance(int[] chosen, Value[][] elements) {
    for (int i = 0; i < chosen.length; i++) {
      if (++chosen[i] < elements[i].length) {
        return true;
      }
      chosen[i] = 0;
    }
    return false;
  }

  /** Returns the name of the innermost call. */
  final String label(@Nullable Path path) {
    return path == null ? program.spec.next().rootName() : path.call.name;
  }

  /** Returns all calls on a path, outermost first. Their names must be bound in the session. */
  final List<ActionCall> calls(@Nullable Path innermost) {
    // A search meets the same calls in most states, but the calls of a log seldom recur.
    long hash = selection.isAll() ? hashOfArguments(innermost) : 0;
    if (innermost == null || hash == 0) {
      return evaluateCalls(innermost);
    }
    List<ActionCall> calls = innermost.call.recentCalls.get(hash);
    if (calls == null) {
      calls = evaluateCalls(innermost);
      innermost.call.recentCalls.put(hash, calls);
    }
    return calls;
  }

  /** Returns a hash of all arguments on a path, or 0 if one is large or must be left to TLC. */
  private long hashOfArguments(@Nullable Path innermost) {
    long hash = 1;
    try {
      for (Path path = innermost; path != null; path = path.outer) {
        for (LazyTerm argument : path.call.arguments) {
          Value value = argument == null ? null : session.value(argument);
          if (value == null || value.weight() > MAX_CACHED_WEIGHT) {
            return 0;
          }
          hash = Value.mix(31 * hash + value.hash());
        }
      }
      return hash;
    } catch (EvaluationException e) {
      return 0;
    }
  }

  private List<ActionCall> evaluateCalls(@Nullable Path innermost) {
    int count = innermost == null || program.spec.next().isRootNamed() ? 1 : 0;
    for (Path path = innermost; path != null; path = path.outer) {
      count++;
    }
    ActionCall[] calls = new ActionCall[count];
    for (Path path = innermost; path != null; path = path.outer) {
      bound = path;
      calls[--count] = path.action();
    }
    bound = null;
    if (count > 0) {
      calls[0] = new ActionCall(label(null), List.of());
    }
    return List.of(calls);
  }

  /**
   * The innermost call on the path to a leaf, viewed as the list of its arguments. Each argument is
   * evaluated on first access.
   */
  protected final class Path extends AbstractList<TlaValue> implements RandomAccess {
    private final @Nullable Path outer;
    private final StepTree.Call call;
    private final @Nullable BoundValue binding;
    private @Nullable TlaValue @Nullable [] arguments;
    private @Nullable ActionCall action;

    private Path(@Nullable Path outer, StepTree.Call call, @Nullable BoundValue binding) {
      this.outer = outer;
      this.call = call;
      this.binding = binding;
    }

    private ActionCall action() {
      if (action == null) {
        TlaValue[] all = new TlaValue[size()];
        for (int i = 0; i < all.length; i++) {
          all[i] = get(i);
        }
        action = new ActionCall(call.name, List.of(all));
      }
      return action;
    }

    @Override
    public int size() {
      return call.arguments.length;
    }

    @Override
    public TlaValue get(int index) {
      if (arguments == null) {
        arguments = new TlaValue[size()];
      }
      TlaValue known = arguments[index];
      if (known == null) {
        known = evaluate(index);
        arguments[index] = known;
      }
      return known;
    }

    @SuppressWarnings("ReferenceEquality") // the same call, not just one with equal arguments
    private TlaValue evaluate(int index) {
      // A filter may keep this list and read it after the walk has moved on. The session's bindings
      // are stale then, so TLC evaluates the argument.
      return call.argument(index, this == bound ? session : null, state, binding);
    }
  }
}
