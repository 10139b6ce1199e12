package dev.lockstep.tlc.engine.internal.compiled;

import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.engine.internal.compiler.NameScope;
import dev.lockstep.tlc.engine.internal.compiler.TermCompiler;
import dev.lockstep.tlc.engine.internal.interpreted.NextRelation;
import dev.lockstep.tlc.internal.sessions.EvaluatorSession;
import dev.lockstep.tlc.internal.sessions.HashCache;
import dev.lockstep.tlc.internal.sessions.LazyTerm;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.Subst;
import tlc2.util.Context;

/**
 * A node of the {@link NextRelation} tree, together with its translation into the form that
 * Lockstep's evaluator executes. The translation stores the value of each bound name in a slot (a
 * variable) of the evaluator. An action therefore needs only one translation, whatever its
 * arguments are. The children of a node are created when a traversal of the tree first reaches the
 * node. This class is thread-safe.
 */
public sealed class StepTree {

  final CompiledFormulas program;
  final BitSet names;
  private final @Nullable StepTree parent;
  private final List<NextRelation.Node> below;
  private final NameScope scope;
  private volatile StepTree @Nullable [] children;

  private StepTree(
      CompiledFormulas program,
      @Nullable StepTree parent,
      NextRelation.Node node,
      List<NextRelation.Node> below,
      NameScope scope) {
    this.program = program;
    this.parent = parent;
    this.names = node.names();
    this.below = below;
    this.scope = scope;
  }

  static StepTree of(
      CompiledFormulas program,
      @Nullable StepTree parent,
      NextRelation.Node node,
      NameScope scope) {
    return switch (node) {
      case NextRelation.Choice choice ->
          new StepTree(program, parent, node, choice.branches(), scope);
      case NextRelation.Exists exists -> new Exists(program, parent, exists, scope);
      case NextRelation.Instance instance -> new Instance(program, parent, instance, scope);
      case NextRelation.Call call -> new Call(program, parent, call, scope);
      case NextRelation.Leaf leaf -> new Leaf(program, parent, leaf, scope);
    };
  }

  final StepTree[] children() {
    StepTree[] known = children;
    return known != null ? known : expand();
  }

  private StepTree[] expand() {
    synchronized (program.sessions) {
      StepTree[] known = children;
      if (known == null) {
        NameScope inner = innerScope(scope);
        known = new StepTree[below.size()];
        for (int i = 0; i < known.length; i++) {
          known[i] = of(program, this, below.get(i), inner);
        }
        children = known;
      }
      return known;
    }
  }

  /** Returns the translator's scope {@code outer}, extended by the names that this node binds. */
  NameScope innerScope(NameScope outer) {
    return outer;
  }

  /** Returns TLC's context {@code outer}, extended by the names that this node binds. */
  Context innerContext(Context outer, @Nullable BoundValue binding) {
    return outer;
  }

  /** Returns the context in which TLC evaluates an expression of this node. */
  final Context context(@Nullable BoundValue binding) {
    return parent == null
        ? program.spec.next().rootContext()
        : parent.innerContext(parent.context(binding), binding);
  }

  static final class Exists extends StepTree {
    final NextRelation.Exists node;
    final QuantifierDomain[] domains;

    /** The conjuncts that precede the quantifier in the spec, or null if there are none. */
    private final @Nullable LazyTerm guard;

    Exists(
        CompiledFormulas program,
        @Nullable StepTree parent,
        NextRelation.Exists node,
        NameScope scope) {
      super(program, parent, node, List.of(node.body()), scope);
      this.node = node;
      SemanticNode before = node.guard().formula();
      this.guard =
          before == null
              ? null
              : program.sessions.lazily(() -> program.translator.withoutSteps(before, scope));
      OpApplNode quantifier = node.quantifier();
      FormalParamNode[][] bound = quantifier.getBdedQuantSymbolLists();
      List<QuantifierDomain> all = new ArrayList<>();
      for (int i = 0; i < bound.length; i++) {
        ExprNode set = quantifier.getBdedQuantBounds()[i];
        if (quantifier.isBdedQuantATuple()[i]) {
          all.add(new QuantifierDomain(this, set, scope, /* isTuple= */ true, bound[i]));
        } else {
          for (FormalParamNode name : bound[i]) {
            all.add(new QuantifierDomain(this, set, scope, /* isTuple= */ false, name));
          }
        }
      }
      this.domains = all.toArray(new QuantifierDomain[0]);
    }

    /**
     * Evaluates the guard only to raise its errors, for a walk that reaches no leaf below this
     * node.
     */
    void checkGuard(EvaluatorSession session) {
      if (guard != null) {
        session.targets(guard);
      }
    }

    @Override
    NameScope innerScope(NameScope outer) {
      NameScope inner = outer;
      for (QuantifierDomain domain : domains) {
        for (int i = 0; i < domain.slots.length; i++) {
          inner = inner.with(domain.names[i], program.translator.terms().slot(domain.slots[i]));
        }
      }
      return inner;
    }

    @Override
    Context innerContext(Context outer, @Nullable BoundValue binding) {
      Context inner = outer;
      for (QuantifierDomain domain : domains) {
        for (int i = 0; i < domain.slots.length; i++) {
          Value value = BoundValue.valueOf(binding, domain.slots[i]);
          inner = inner.cons(domain.names[i], program.states.converter.toTlc(value));
        }
      }
      return inner;
    }
  }

  static final class Instance extends StepTree {
    private final NextRelation.Instance node;

    Instance(
        CompiledFormulas program,
        @Nullable StepTree parent,
        NextRelation.Instance node,
        NameScope scope) {
      super(program, parent, node, List.of(node.body()), scope);
      this.node = node;
    }

    @Override
    NameScope innerScope(NameScope outer) {
      NameScope inner = outer;
      for (Subst one : node.substitutions()) {
        inner = program.translator.withArgument(inner, one.getOp(), one.getExpr(), outer);
      }
      return inner;
    }

    @Override
    Context innerContext(Context outer, @Nullable BoundValue binding) {
      return program.spec.next().contextBelow(node, outer);
    }
  }

  static final class Call extends StepTree {
    final NextRelation.Call node;
    final String name;

    /**
     * The terms of the arguments. An entry is null if TLC evaluates the argument instead: it is an
     * operator, contains a prime, or has failed before.
     */
    final @Nullable LazyTerm[] arguments;

    /** The calls on recent paths to this one, by a hash of their arguments. */
    final HashCache<List<ActionCall>> recentCalls = new HashCache<>(1 << 10);

    Call(
        CompiledFormulas program,
        @Nullable StepTree parent,
        NextRelation.Call node,
        NameScope scope) {
      super(program, parent, node, List.of(node.body()), scope);
      this.node = node;
      this.name = program.spec.next().nameOf(node.name());
      this.arguments = new LazyTerm[node.arguments().size()];
      for (int i = 0; i < arguments.length; i++) {
        if (node.arguments().get(i) instanceof ExprNode argument
            && argument.getLevel() <= LevelConstants.VariableLevel) {
          arguments[i] = program.expression(argument, scope);
        }
      }
    }

    @Override
    NameScope innerScope(NameScope outer) {
      NameScope inner = outer;
      for (int i = 0; i < node.parameters().size(); i++) {
        SemanticNode argument = node.arguments().get(i);
        inner = program.translator.withArgument(inner, node.parameters().get(i), argument, outer);
      }
      return inner;
    }

    @Override
    Context innerContext(Context outer, @Nullable BoundValue binding) {
      return program.spec.next().contextBelow(node, outer);
    }

    /**
     * Evaluates an argument. This uses TLC, unless {@code session} is given and has the names
     * bound.
     */
    TlaValue argument(
        int index,
        @Nullable EvaluatorSession session,
        DualState state,
        @Nullable BoundValue binding) {
      LazyTerm term = arguments[index];
      if (term != null && session != null) {
        try {
          return program.states.values.toTla(session.value(term));
        } catch (EvaluationException e) {
          arguments[index] = null;
        }
      }
      NextRelation next = program.spec.next();
      return next.argument(
          node.arguments().get(index), null, context(binding), state.toInterpreted().state());
    }
  }

  /** A formula that is evaluated as a whole. */
  public static final class Leaf extends StepTree {
    private final LazyTerm action;

    /** The bounds of the model: the state predicates that an {@code MC<X>} operator adds. */
    final LazyTerm bounds;

    /** The action without its bounds. */
    final LazyTerm unbounded;

    Leaf(
        CompiledFormulas program,
        @Nullable StepTree parent,
        NextRelation.Leaf node,
        NameScope scope) {
      super(program, parent, node, List.of(), scope);
      TermCompiler translator = program.translator;
      this.action = program.sessions.lazily(() -> translator.action(node.action().pred, scope));
      this.bounds = program.conjunction(node.bounds(), scope);
      this.unbounded =
          program.sessions.lazily(
              () -> translator.action(program.spec.next().unbounded(node), scope));
    }

    public LazyTerm action() {
      return action;
    }
  }
}
