package dev.lockstep.tlc.engine.internal.recording;

import dev.lockstep.evaluator.internal.code.FreeSlots;
import dev.lockstep.evaluator.internal.term.Op;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.term.TermFactory;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.engine.internal.checking.ActionCoverage;
import dev.lockstep.tlc.engine.internal.compiler.NameScope;
import dev.lockstep.tlc.engine.internal.compiler.TermCompiler;
import dev.lockstep.tlc.engine.internal.interpreted.NextRelation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.Subst;

/**
 * The quantifiers of the next-state relation, from which follows how often each action is tried in
 * a state. Lockstep's engine skips most disabled actions, so it cannot count the attempts while it
 * generates steps. A tree is built by one thread, and is then only read.
 */
final class BindingTree {

  /** The slot of the bound name. */
  final int slot;

  /** The values of the bound name, or null if the body counts once. */
  final @Nullable Term items;

  /** The number of attempts for each binding, by the row of the action. */
  final Map<Integer, Long> attempts = new HashMap<>();

  final List<BindingTree> nested = new ArrayList<>();

  /** Whether the set of a nested quantifier depends on the bound name. */
  boolean isNameUsed;

  private BindingTree(int slot, @Nullable Term items) {
    this.slot = slot;
    this.items = items;
  }

  static BindingTree of(NextRelation next, ActionCoverage rows, TermCompiler translator) {
    BindingTree root = new BindingTree(-1, null);
    NextRelation.Node relation = next.root();
    if (relation != null) {
      new Builder(rows, translator).add(relation, translator.scope(next.rootContext()), root);
    }
    return root;
  }

  private boolean reads(int name, FreeSlots free) {
    return (items != null && Arrays.binarySearch(free.of(items), name) >= 0)
        || nested.stream().anyMatch(inner -> inner.reads(name, free));
  }

  /** A bound name or a tuple of names, and the term that enumerates its set. */
  private record Bound(List<FormalParamNode> names, boolean isTuple, Term items) {}

  private static final class Builder {
    private final ActionCoverage rows;
    private final TermCompiler translator;
    private final TermFactory terms;
    private final FreeSlots free = new FreeSlots();

    Builder(ActionCoverage rows, TermCompiler translator) {
      this.rows = rows;
      this.translator = translator;
      this.terms = translator.terms();
    }

    void add(NextRelation.Node node, NameScope scope, BindingTree parent) {
      switch (node) {
        case NextRelation.Leaf leaf -> parent.attempts.merge(rows.rowOf(leaf), 1L, Long::sum);
        case NextRelation.Choice choice ->
            choice.branches().forEach(branch -> add(branch, scope, parent));
        case NextRelation.Exists exists ->
            quantify(bounds(exists.quantifier(), scope), exists.body(), scope, parent);
        case NextRelation.Instance instance -> {
          NameScope inner = scope;
          for (Subst one : instance.substitutions()) {
            inner = translator.withArgument(inner, one.getOp(), one.getExpr(), scope);
          }
          add(instance.body(), inner, parent);
        }
        case NextRelation.Call call -> {
          NameScope inner = scope;
          for (int i = 0; i < call.parameters().size(); i++) {
            inner =
                translator.withArgument(
                    inner, call.parameters().get(i), call.arguments().get(i), scope);
          }
          add(call.body(), inner, parent);
        }
      }
    }

    private List<Bound> bounds(OpApplNode quantifier, NameScope scope) {
      List<Bound> bounds = new ArrayList<>();
      FormalParamNode[][] names = quantifier.getBdedQuantSymbolLists();
      for (int i = 0; i < names.length; i++) {
        Term items =
            translator.enumeration(
                translator.expression(quantifier.getBdedQuantBounds()[i], scope));
        if (quantifier.isBdedQuantATuple()[i]) {
          bounds.add(new Bound(List.of(names[i]), true, items));
        } else {
          Stream.of(names[i]).forEach(name -> bounds.add(new Bound(List.of(name), false, items)));
        }
      }
      return bounds;
    }

    private void quantify(
        List<Bound> bounds, NextRelation.Node body, NameScope scope, BindingTree parent) {
      if (bounds.isEmpty()) {
        add(body, scope, parent);
        return;
      }
      Bound bound = bounds.getFirst();
      // A second evaluation of an impure set would repeat its side effects.
      BindingTree tree =
          new BindingTree(terms.newSlot(), bound.items().isImpure() ? null : bound.items());
      Term element = terms.slot(tree.slot);
      NameScope inner = scope;
      for (int i = 0; i < bound.names().size(); i++) {
        inner =
            inner.with(
                bound.names().get(i),
                bound.isTuple() ? terms.apply(Op.APPLY, element, terms.constant(i + 1)) : element);
      }
      quantify(bounds.subList(1, bounds.size()), body, inner, tree);
      tree.isNameUsed = tree.nested.stream().anyMatch(below -> below.reads(tree.slot, free));
      Value known = bound.items().constant();
      if (tree.items == null) {
        addOnce(tree, parent);
      } else if (known != null && tree.nested.isEmpty()) {
        tree.attempts.forEach(
            (row, count) -> parent.attempts.merge(row, count * known.items().length, Long::sum));
      } else {
        parent.nested.add(tree);
      }
    }

    /** Counts each action below {@code tree} once, because the bindings are unknown. */
    private static void addOnce(BindingTree tree, BindingTree parent) {
      tree.attempts.keySet().forEach(row -> parent.attempts.merge(row, 1L, Long::sum));
      tree.nested.forEach(below -> addOnce(below, parent));
    }
  }
}
