package dev.lockstep.tlc.engine.internal.names;

import dev.lockstep.tlc.engine.internal.TlcNodes;
import dev.lockstep.tlc.engine.internal.interpreted.NextRelation.Call;
import dev.lockstep.tlc.engine.internal.interpreted.NextRelation.Choice;
import dev.lockstep.tlc.engine.internal.interpreted.NextRelation.Node;
import dev.lockstep.tlc.engine.internal.reads.ReadScope;
import dev.lockstep.tlc.engine.internal.syntax.InstancePrefix.Name;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.FastTool;

/**
 * Finds the action-level operators that formulas apply, at any depth and in any position, without
 * evaluating anything. Once the scans are complete, any thread may read the results.
 */
final class OperatorScan {

  /** The operators and the choices in an action-level formula, for all the places it is used. */
  record Contents(BitSet names, Set<String> choices) {}

  /** An operator that was found. It has no body if the configuration replaces it by a value. */
  static final class Entry {
    final List<String> parameters;
    final Set<String> enclosed = new LinkedHashSet<>();
    final Set<String> ownChoices = new LinkedHashSet<>();
    @Nullable Formula body;

    Entry(List<String> parameters) {
      this.parameters = parameters;
    }
  }

  private record Key(OpDefNode definition, List<String> names) {}

  private static final Set<Integer> PREDICATES =
      Set.of(
          ToolGlobals.OPCODE_eq,
          ToolGlobals.OPCODE_noteq,
          ToolGlobals.OPCODE_in,
          ToolGlobals.OPCODE_notin,
          ToolGlobals.OPCODE_subseteq,
          ToolGlobals.OPCODE_unchanged,
          ToolGlobals.OPCODE_lnot,
          ToolGlobals.OPCODE_equiv,
          ToolGlobals.OPCODE_cdot,
          ToolGlobals.OPCODE_implies,
          ToolGlobals.OPCODE_cl,
          ToolGlobals.OPCODE_land,
          ToolGlobals.OPCODE_dl,
          ToolGlobals.OPCODE_lor,
          ToolGlobals.OPCODE_be,
          ToolGlobals.OPCODE_bf,
          ToolGlobals.OPCODE_sa,
          ToolGlobals.OPCODE_aa);

  private final FastTool tool;
  private final Shapes shapes;
  private final List<String> names = new ArrayList<>();
  private final Map<String, Integer> numbers = new HashMap<>();
  private final Map<String, Entry> entries = new HashMap<>();
  private final IdentityHashMap<SemanticNode, Contents> contents = new IdentityHashMap<>();
  private final Map<Key, Node> bodies = new HashMap<>();
  private final Set<OpDefNode> open = new HashSet<>();
  private boolean hasRecursion;
  private boolean hasGrown;

  OperatorScan(FastTool tool, Shapes shapes) {
    this.tool = tool;
    this.shapes = shapes;
  }

  /** Returns the number of an operator, and adds the operator if it is new. */
  int add(String name, List<String> parameters) {
    if (entries.putIfAbsent(name, new Entry(parameters)) == null) {
      numbers.put(name, names.size());
      names.add(name);
    }
    return numberOf(name);
  }

  int numberOf(String name) {
    return numbers.getOrDefault(name, -1);
  }

  List<String> names() {
    return names;
  }

  Map<String, Entry> entries() {
    return entries;
  }

  /** Returns the contents of a scanned formula, or null if it does not mention the next state. */
  @Nullable Contents contents(Formula formula) {
    return contents.get(formula.node());
  }

  /** Returns the operators that a formula of the spec's text applies. */
  BitSet namesIn(SemanticNode formula) {
    Contents found = contents.get(formula);
    if (found != null) {
      return found.names();
    }
    // Rewriting has split the formula, or it is a state predicate.
    BitSet names = new BitSet();
    TlcNodes.children(formula).forEach(child -> names.or(namesIn(child)));
    return names;
  }

  /** Returns whether a scanned formula applies one of the operators. */
  boolean applies(Formula formula, BitSet operators) {
    Contents found = contents(formula);
    return found != null && found.names().intersects(operators);
  }

  /**
   * Scans a formula, and returns the tree of its calls. That tree has only calls and choices, and
   * serves to trace arguments back to quantifiers.
   *
   * @param owners the operators whose body the formula is
   */
  Node scan(Formula formula, List<Entry> owners) {
    while (true) {
      hasRecursion = false;
      hasGrown = false;
      Node tree = visit(formula, owners, /* isPredicate= */ true, new HashSet<>());
      if (!hasRecursion || !hasGrown) {
        return tree;
      }
      // A recursive call has used the contents of a body before they were complete.
      bodies.clear();
    }
  }

  private Node visit(
      Formula formula, List<Entry> owners, boolean isPredicate, Set<String> choices) {
    if (!isAction(formula)) {
      return choice(List.of());
    }
    Contents own =
        contents.computeIfAbsent(
            formula.node(), node -> new Contents(new BitSet(), new LinkedHashSet<>()));
    int known = own.names().cardinality() + own.choices().size();
    Node tree =
        switch (shapes.of(formula)) {
          case Shapes.All all -> visitAll(all.parts(), owners, isPredicate, own.choices());
          case Shapes.Any any -> visitAll(any.parts(), owners, isPredicate, own.choices());
          case Shapes.Quantifier quantifier when quantifier.isExistential() -> {
            for (FormalParamNode bound : Shapes.boundBy(quantifier.node())) {
              own.choices().add(bound.getName().toString());
              owners.forEach(owner -> owner.ownChoices.add(bound.getName().toString()));
            }
            yield visit(quantifier.body(), owners, true, own.choices());
          }
          case Shapes.Quantifier quantifier ->
              visit(quantifier.body(), owners, true, new HashSet<>());
          case Shapes.Application call -> call(formula, call, owners, isPredicate, own.choices());
          case Shapes.Other other -> {
            int opcode = formula.contextual().opcode();
            yield visitAll(
                TlcNodes.children(formula.node()).stream().map(formula::part).toList(),
                owners,
                opcode == ToolGlobals.OPCODE_lnot
                    || opcode == ToolGlobals.OPCODE_equiv
                    || opcode == ToolGlobals.OPCODE_cdot,
                new HashSet<>());
          }
        };
    own.names().or(tree.names());
    hasGrown |= own.names().cardinality() + own.choices().size() > known;
    choices.addAll(own.choices());
    return tree;
  }

  private boolean isAction(Formula formula) {
    // TLC wraps the relation of an instantiated specification in nodes that have no level.
    return formula.node() instanceof SubstInNode
        || ReadScope.dependsOnNextState(tool, formula.node(), formula.context());
  }

  private Node visitAll(
      List<Formula> parts, List<Entry> owners, boolean isPredicate, Set<String> choices) {
    return choice(parts.stream().map(part -> visit(part, owners, isPredicate, choices)).toList());
  }

  static Node choice(List<Node> branches) {
    BitSet below = new BitSet();
    branches.forEach(branch -> below.or(branch.names()));
    return branches.size() == 1 ? branches.getFirst() : new Choice(branches, below);
  }

  private Node call(
      Formula formula,
      Shapes.Application call,
      List<Entry> owners,
      boolean isPredicate,
      Set<String> choices) {
    Formula body = call.body();
    OpDefNode definition = call.definition();
    List<Name> named = isPredicate || looksLikePredicate(formula) ? call.names() : List.of();
    List<Entry> own = new ArrayList<>();
    for (Name name : named) {
      add(name.text(), name.parameters());
      owners.forEach(owner -> owner.enclosed.add(name.text()));
      Entry entry = entries.computeIfAbsent(name.text(), text -> new Entry(name.parameters()));
      entry.body = entry.body == null ? body : entry.body;
      own.add(entry);
    }
    Node tree = choice(List.of());
    if (body != null && definition != null) {
      Key key = new Key(definition, named.stream().map(Name::text).toList());
      boolean isReusable =
          Stream.of(((OpApplNode) formula.node()).getArgs())
              .noneMatch(argument -> isAction(formula.part(argument)));
      tree = isReusable ? bodies.get(key) : null;
      if (tree == null && definition.getInRecursive() && open.contains(definition)) {
        hasRecursion = true;
        Contents soFar = contents(body);
        tree = new Choice(List.of(), soFar == null ? new BitSet() : (BitSet) soFar.names().clone());
      } else if (tree == null) {
        open.add(definition);
        tree =
            visit(body, named.isEmpty() ? owners : own, !named.isEmpty() || isPredicate, choices);
        open.remove(definition);
        if (isReusable) {
          bodies.put(key, tree);
        }
      }
      Contents inside = contents(body);
      choices.addAll(inside == null ? Set.of() : inside.choices());
    }
    List<FormalParamNode> bound = definition == null ? List.of() : List.of(definition.getParams());
    for (Name name : named) {
      tree = call(name, bound, tree);
      bound = List.of();
    }
    return tree;
  }

  /** Returns the node for a call above {@code body}. */
  Call call(Name name, List<FormalParamNode> bound, Node body) {
    int number = add(name.text(), name.parameters());
    BitSet below = (BitSet) body.names().clone();
    below.set(number);
    return new Call(number, bound, name.arguments(), List.of(), List.of(), body, below);
  }

  /**
   * Returns whether an expression is true or false, to judge by its form. That keeps an operator
   * such as {@code NewLength == Len(queue')} out of the list of actions.
   */
  private boolean looksLikePredicate(Formula formula) {
    if (PREDICATES.contains(formula.contextual().opcode())
        || (formula.node() instanceof OpApplNode node
            && node.getOperator().getName().toString().matches("[<>]|\\\\[lg]eq"))) {
      return true;
    }
    return switch (shapes.of(formula)) {
      case Shapes.All all -> looksLikePredicate(all.parts().getLast());
      case Shapes.Any any ->
          any.parts().stream()
              .anyMatch(
                  branch ->
                      shapes.of(branch) instanceof Shapes.All all
                          && looksLikePredicate(all.parts().getLast()));
      case Shapes.Application(var ignored, OpDefNode definition, Formula body)
          when definition != null && body != null ->
          definition.getInRecursive() || looksLikePredicate(body);
      default -> false;
    };
  }
}
