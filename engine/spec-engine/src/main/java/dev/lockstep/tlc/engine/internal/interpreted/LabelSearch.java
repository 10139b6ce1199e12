package dev.lockstep.tlc.engine.internal.interpreted;

import dev.lockstep.tlc.engine.internal.ReachabilityWalk;
import dev.lockstep.tlc.engine.internal.TlcNodes;
import dev.lockstep.tlc.engine.internal.interpreted.RelationScope.Kind;
import dev.lockstep.tlc.engine.internal.interpreted.RelationScope.Written;
import dev.lockstep.tlc.engine.internal.syntax.Conjunctions;
import dev.lockstep.tlc.engine.internal.syntax.Connectives;
import dev.lockstep.tlc.engine.internal.syntax.SpecDefinitions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;

/**
 * Looks for an operator that can label the steps of a formula outside all named actions. Its
 * choices affect only what is shown, because a step belongs to every operator that produces it.
 */
final class LabelSearch {

  private final FastTool tool;
  private final Context originals;
  private final Connectives connectives;
  private @Nullable Map<SymbolNode, Integer> uses;
  private boolean hasSideEffects;

  LabelSearch(FastTool tool, Context originals, Connectives connectives) {
    this.tool = tool;
    this.originals = originals;
    this.connectives = connectives;
  }

  /**
   * Returns the named operator that a formula applies, directly or through a parameter, or null.
   */
  static @Nullable OpDefNode operator(OpApplNode application, RelationScope scope) {
    SymbolNode symbol = application.getOperator();
    Written given = scope.arguments.get(symbol);
    while (given != null && given.node() instanceof OpArgNode passed) {
      symbol = passed.getOp();
      given = given.scope().arguments.get(symbol);
    }
    return symbol instanceof OpDefNode operator
            && SpecDefinitions.isUserDefined(operator)
            && !operator.getName().toString().equals("LAMBDA")
        ? operator
        : null;
  }

  /** Returns the kind of an operator, whose meaning in the model is {@code definition}. */
  static Kind kind(OpDefNode operator, OpDefNode definition) {
    String name = operator.getName().toString();
    if (name.equals("Next") || name.endsWith("!Next")) {
      return Kind.RELATION;
    }
    SemanticNode body = definition.getBody();
    while (true) {
      if (body instanceof SubstInNode instance) {
        body = instance.getBody();
      } else if (body instanceof LetInNode let) {
        body = let.getBody();
      } else if (body instanceof OpApplNode quantifier
          && TlcNodes.opcode(quantifier) == ToolGlobals.OPCODE_be) {
        body = quantifier.getArgs()[0];
      } else {
        return definition.getSource().getArity() == 0
                && body instanceof OpApplNode inner
                && TlcNodes.isDisjunction(inner)
            ? Kind.GROUP
            : Kind.ACTION;
      }
    }
  }

  /** Returns whether splitting a formula gives some of its steps a name of their own. */
  boolean findsLabel(SemanticNode formula, RelationScope scope) {
    return scope.kind != Kind.ACTION && !labels(formula, scope).isEmpty() && canSplit();
  }

  /** Returns whether an operator passes on the steps of a named action among its arguments. */
  boolean isWrapperOfLabel(
      OpApplNode application, OpDefNode operator, OpDefNode definition, RelationScope scope) {
    // A wrapper inside itself binds its parameters again, which would alter moved conjuncts.
    boolean captures =
        Stream.concat(scope.before.stream(), scope.after.stream())
            .flatMap(conjunct -> conjunct.getAllParams().stream())
            .anyMatch(
                name ->
                    name instanceof FormalParamNode
                        && (List.of(definition.getParams()).contains(name)
                            || definition.getLocation().includes(name.getLocation())));
    RelationScope inner =
        scope.enter(application, operator, definition, Kind.RELATION, /* staysOutermost= */ false);
    return !captures
        && Stream.of(application.getArgs()).anyMatch(argument -> isNamedAction(argument, scope))
        && findsLabel(definition.getBody(), inner);
  }

  private boolean isNamedAction(ExprOrOpArgNode argument, RelationScope scope) {
    return argument instanceof OpArgNode
        ? scope.isAction(argument)
        : !labels(argument, scope.asRelation()).isEmpty();
  }

  /** Returns the index of the conjunct that names the steps of a conjunction. */
  OptionalInt indexOfLabel(List<SemanticNode> conjuncts, RelationScope scope) {
    OptionalInt index = scope.kind == Kind.ACTION ? OptionalInt.empty() : best(conjuncts, scope);
    return index.isPresent() && canSplit() ? index : OptionalInt.empty();
  }

  /**
   * Prefers the action of a spec that is extended, then the action that a wrapper was given, then
   * the conjunct that determines the most variables, and then the operator that is applied in the
   * fewest places, since an operator that updates a history variable accompanies many actions.
   */
  private OptionalInt best(List<SemanticNode> conjuncts, RelationScope scope) {
    List<List<OpDefNode>> labels = conjuncts.stream().map(one -> labels(one, scope)).toList();
    OptionalInt extended =
        scope.definition == null || !scope.arguments.isEmpty()
            ? OptionalInt.empty()
            : Conjunctions.indexOfExtendedAction(conjuncts, scope.definition);
    if (extended.isPresent() && !labels.get(extended.getAsInt()).isEmpty()) {
      return extended;
    }
    Comparator<Integer> preference =
        Comparator.<Integer, Boolean>comparing(i -> !mentionsArgument(conjuncts.get(i), scope))
            .thenComparingInt(i -> -variables(List.of(conjuncts.get(i)), true).size())
            .thenComparingInt(i -> uses().getOrDefault(labels.get(i).getFirst(), 0));
    return IntStream.range(0, conjuncts.size())
        .filter(i -> !labels.get(i).isEmpty())
        .boxed()
        .min(preference)
        .filter(i -> scope.kind == Kind.RELATION || outweighsRest(conjuncts, i))
        .map(OptionalInt::of)
        .orElse(OptionalInt.empty());
  }

  private static boolean mentionsArgument(SemanticNode conjunct, RelationScope scope) {
    return conjunct instanceof ExprOrOpArgNode formula
        && scope.arguments.entrySet().stream()
            .anyMatch(
                argument ->
                    formula.getAllParams().contains(argument.getKey())
                        && argument.getValue().scope().isAction(argument.getValue().node()));
  }

  /**
   * Returns whether a conjunct is more than a helper such as {@code Send(m)}: it determines more
   * variables than the others, or the others change nothing.
   */
  private boolean outweighsRest(List<SemanticNode> conjuncts, int index) {
    List<SemanticNode> rest = new ArrayList<>(conjuncts);
    SemanticNode chosen = rest.remove(index);
    return variables(rest, false).isEmpty()
        || variables(List.of(chosen), true).size() > variables(rest, true).size();
  }

  /** Returns the operators at which the search for labels in a formula arrives. */
  private List<OpDefNode> labels(SemanticNode node, RelationScope outer) {
    Written written = outer.resolve(node);
    RelationScope scope = written.node().equals(node) ? outer : outer.forArgument(written.scope());
    return switch (written.node()) {
      case LetInNode let -> labels(let.getBody(), scope);
      case LabelNode label -> labels(label.getBody(), scope);
      case SubstInNode instance -> labels(instance.getBody(), scope);
      case OpApplNode application when scope.isAction(application) -> labelsIn(application, scope);
      default -> List.of();
    };
  }

  private List<OpDefNode> labelsIn(OpApplNode formula, RelationScope scope) {
    if (TlcNodes.isConjunction(formula)) {
      List<SemanticNode> conjuncts = Conjunctions.flatten(formula);
      if (scope.kind == Kind.GROUP && best(conjuncts, scope).isEmpty()) {
        return List.of();
      }
      return conjuncts.stream().flatMap(part -> labels(part, scope).stream()).toList();
    }
    if (Conjunctions.isChoice(formula)) {
      return Stream.of(formula.getBdedQuantBounds()).anyMatch(scope::isAction)
          ? List.of()
          : Stream.of(formula.getArgs()).flatMap(part -> labels(part, scope).stream()).toList();
    }
    OpApplNode rewritten = connectives.rewrite(formula);
    if (rewritten != null) {
      return labels(rewritten, scope);
    }
    OpDefNode operator = TlcNodes.opcode(formula) == 0 ? operator(formula, scope) : null;
    if (operator == null) {
      return List.of();
    }
    // An operator that only keeps variables unchanged says nothing about a step.
    return scope.hasActionArgument(formula)
            || !variables(List.of(operator.getBody()), false).isEmpty()
        ? List.of(operator)
        : List.of();
  }

  /** Returns the names that formulas prime, and optionally those that they keep unchanged. */
  private Set<SymbolNode> variables(List<? extends SemanticNode> formulas, boolean withUnchanged) {
    Set<SymbolNode> found = new HashSet<>();
    List<SemanticNode> primed = new ArrayList<>();
    for (OpApplNode use : applications(formulas)) {
      int opcode = TlcNodes.opcode(use);
      if (opcode == ToolGlobals.OPCODE_prime
          || (withUnchanged && opcode == ToolGlobals.OPCODE_unchanged)) {
        primed.add(use.getArgs()[0]);
      }
    }
    for (OpApplNode use : applications(primed)) {
      if (!(use.getOperator() instanceof OpDefNode)) {
        found.add(use.getOperator());
      }
    }
    return found;
  }

  /** Returns the applications in formulas and in the definitions that they use. */
  private List<OpApplNode> applications(List<? extends SemanticNode> formulas) {
    List<OpApplNode> found = new ArrayList<>();
    ReachabilityWalk walk = new ReachabilityWalk();
    formulas.forEach(walk::add);
    walk.run(
        (symbol, use) -> {
          if (use instanceof OpApplNode application) {
            found.add(application);
          }
          if (tool.lookup(symbol, originals, false) instanceof OpDefNode definition
              && SpecDefinitions.isUserDefined(definition)) {
            walk.add(definition.getBody());
          }
        });
    return found;
  }

  /**
   * Returns whether a conjunct may be evaluated once for each leaf below it. That is not so if it
   * may draw a random value or write a register.
   */
  private boolean canSplit() {
    uses();
    return !hasSideEffects;
  }

  /** Returns the number of places at which the next-state relation applies each operator. */
  private Map<SymbolNode, Integer> uses() {
    Map<SymbolNode, Integer> counts = uses;
    if (counts == null) {
      counts = new HashMap<>();
      for (OpApplNode use : applications(List.of(tool.getNextStateSpec().pred))) {
        counts.merge(use.getOperator(), 1, Integer::sum);
        hasSideEffects |=
            SideEffects.nameInTlc(use.getOperator()).matches("Random.*|TLC(GetAnd)?Set.*");
      }
      uses = counts;
    }
    return counts;
  }
}
