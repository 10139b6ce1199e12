package dev.lockstep.tlc.engine.internal.syntax;

import dev.lockstep.tlc.engine.internal.TlcNodes;
import dev.lockstep.tlc.internal.spec.SpecOutline;
import dev.lockstep.tlc.internal.spec.SpecOutline.Definition;
import dev.lockstep.tlc.internal.spec.SpecOutline.Relation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tla2sany.st.TreeNode;
import tlc2.tool.Action;
import tlc2.tool.BuiltInOPs;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;

/**
 * Builds a {@link SpecOutline}: the source text of a spec's initial predicate and of the parts of
 * its next-state relation.
 *
 * <p>This class splits the relation in the same way as {@code NextRelation}. The two classes
 * deliberately share no code for building their trees, because the outline is used for a check that
 * must be independent of {@code NextRelation}.
 */
public final class OutlineBuilder {

  private static final int MAX_NODES = 20_000;

  private final FastTool tool;
  private final Set<String> visible = new HashSet<>();
  private final Set<OpDefNode> local = new HashSet<>();
  private int nodes;

  /** The action for which the relation is split beyond its named actions, if there is one. */
  private final String action;

  private final Predicate<SemanticNode> appliesAction;
  private final Connectives connectives;

  private OutlineBuilder(FastTool tool, String action, Predicate<SemanticNode> appliesAction) {
    this.tool = tool;
    this.action = action;
    this.appliesAction = appliesAction;
    this.connectives = new Connectives(tool);
    ModuleNode root = tool.getSpecProcessor().getRootModule();
    visible.add(root.getName().toString());
    for (ModuleNode extended : root.getExtendedModuleSet()) {
      visible.add(extended.getName().toString());
    }
  }

  public static SpecOutline outline(FastTool tool, List<Path> modules) {
    OutlineBuilder outliner = new OutlineBuilder(tool, "", node -> false);
    return new SpecOutline(modules, outliner.visible, outliner.initial(), outliner.next());
  }

  /** Returns the relation, split at each formula for which {@code appliesAction} is true. */
  public static Optional<Relation> relationAround(
      FastTool tool, String action, Predicate<SemanticNode> appliesAction) {
    return new OutlineBuilder(tool, action, appliesAction).next();
  }

  private Optional<String> initial() {
    List<String> conjuncts = new ArrayList<>();
    for (Action part : TlcNodes.toList(tool.getInitStateSpec(), Action.class)) {
      if (!isVisible(part)) {
        return Optional.empty();
      }
      conjuncts.add(text(part));
    }
    return conjuncts.isEmpty()
        ? Optional.empty()
        : Optional.of(
            conjuncts.size() == 1
                ? conjuncts.getFirst()
                : String.join("\n", conjuncts.stream().map(OutlineBuilder::bullet).toList()));
  }

  private static String bullet(String conjunct) {
    return "/\\ " + conjunct.replace("\n", "\n   ");
  }

  private Optional<Relation> next() {
    Action next = tool.getNextStateSpec();
    if (next == null || !isVisible(next)) {
      return Optional.empty();
    }
    OpDefNode named = next.getOpDef();
    Scope scope = new Scope(null, "", true, Set.of());
    if (named == null) {
      return Optional.of(relation(next.pred, scope));
    }
    String name = named.getName().toString();
    Relation inside = relation(next.pred, new Scope(named, name, true, Set.of(named)));
    return Optional.of(
        new Relation.Call(
            name,
            List.of(),
            text(next),
            Optional.of(new Definition(name, List.of(), inside)),
            Set.of()));
  }

  @SuppressWarnings("ReferenceEquality") // nodes are compared by identity
  private static String text(Action action) {
    OpDefNode named = action.getOpDef();
    return named != null && named.getArity() == 0 && named.getBody() == action.pred
        ? named.getName().toString()
        : SourceLines.of(action.pred);
  }

  /**
   * Returns whether the text of an action has the same meaning in a module that extends the root
   * module.
   */
  private boolean isVisible(Action action) {
    return action.con == Context.Empty
        && !(action.pred instanceof SubstInNode)
        && isVisible(action.pred)
        && (action.getOpDef() == null || isVisible(action.getOpDef()));
  }

  private boolean isVisible(SemanticNode node) {
    return node.getTreeNode() != null && visible.contains(node.getLocation().source());
  }

  // ---- The relation

  /**
   * The surroundings of the syntax node that is being visited.
   *
   * @param definition the enclosing operator
   * @param name the name under which the enclosing operator is applied
   * @param outermost whether no named action has been entered yet
   * @param open all enclosing operators, used to detect recursion
   */
  private record Scope(
      @Nullable OpDefNode definition, String name, boolean outermost, Set<OpDefNode> open) {
    Scope enter(OpDefNode definition, String appliedAs, boolean isAll) {
      Set<OpDefNode> more = new HashSet<>(open);
      more.add(definition);
      return new Scope(
          definition,
          appliedAs,
          outermost && (isAll || Conjunctions.isActionGroup(definition)),
          more);
    }
  }

  private Relation relation(SemanticNode node, Scope scope) {
    Relation relation =
        switch (node) {
          case OpApplNode application -> relation(application, scope);
          case LetInNode let -> let(let, scope);
          case LabelNode label -> relation(label.getBody(), scope);
          default -> unnamed(node);
        };
    if (!appliesAction.test(node) || relation.applies(action)) {
      return relation;
    }
    String place = relation instanceof Relation.Call call ? call.operator() : SourceText.of(node);
    return new Relation.Call(place, List.of(), text(node), Optional.empty(), Set.of(action));
  }

  private static String text(SemanticNode node) {
    String rewritten = Connectives.text(node, SourceLines::of);
    return rewritten != null ? rewritten : SourceLines.of(node);
  }

  private static Relation unnamed(SemanticNode node) {
    return new Relation.Unnamed(text(node));
  }

  private Relation relation(OpApplNode application, Scope scope) {
    if (++nodes > MAX_NODES) {
      return unnamed(application);
    }
    return switch (TlcNodes.opcode(application)) {
      case 0 ->
          application.getOperator() instanceof OpDefNode operator
                  && SpecDefinitions.isUserDefined(operator)
              ? call(application, operator, scope)
              : unnamed(application);
      case ToolGlobals.OPCODE_be -> exists(application, scope);
      case ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor ->
          new Relation.Choice(
              Stream.of(application.getArgs()).map(branch -> relation(branch, scope)).toList());
      case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land -> conjunction(application, scope);
      default -> {
        OpApplNode rewritten =
            appliesAction.test(application) ? connectives.rewrite(application) : null;
        yield rewritten == null ? unnamed(application) : relation(rewritten, scope);
      }
    };
  }

  private Relation let(LetInNode let, Scope scope) {
    local.addAll(List.of(let.getLets()));
    TreeNode definitions = let.getTreeNode().heirs()[1];
    return new Relation.Let(SourceLines.of(definitions), relation(let.getBody(), scope));
  }

  private Relation exists(OpApplNode quantifier, Scope scope) {
    ExprNode[] domains = quantifier.getBdedQuantBounds();
    List<String> bounds = new ArrayList<>();
    for (int i = 0; i < domains.length; i++) {
      if (domains[i].getLevel() > LevelConstants.VariableLevel) {
        return unnamed(quantifier);
      }
      List<String> symbols =
          Stream.of(quantifier.getBdedQuantSymbolLists()[i])
              .map(symbol -> symbol.getName().toString())
              .toList();
      String names = String.join(", ", symbols);
      String bound = (quantifier.isBdedQuantATuple()[i] ? "<<" + names + ">>" : names) + " \\in ";
      String domain = SourceLines.of(domains[i]);
      bounds.add(bound + domain.replace("\n", "\n" + " ".repeat(bound.length())));
    }
    return new Relation.Exists(bounds, relation(quantifier.getArgs()[0], scope));
  }

  private Relation call(OpApplNode application, OpDefNode operator, Scope scope) {
    String name = operator.getName().toString();
    List<String> arguments = Stream.of(application.getArgs()).map(SourceLines::of).toList();
    String text = SourceLines.of(application);
    if (!(tool.lookup(operator, Context.Empty, false) instanceof OpDefNode definition)
        || BuiltInOPs.getOpCode(definition.getName()) != 0
        || scope.open().contains(definition)
        || Stream.of(application.getArgs())
            .anyMatch(argument -> argument.getLevel() > LevelConstants.VariableLevel)) {
      boolean hides = appliesAction.test(operator.getBody());
      return new Relation.Call(
          name, arguments, text, Optional.empty(), hides ? Set.of(action) : Set.of());
    }
    Scope inner = scope.enter(definition, name, Conjunctions.isNextRelation(application, tool));
    if (definition.getBody() instanceof SubstInNode instance) {
      Set<String> hidden = names(relation(instance.getBody(), inner));
      return new Relation.Call(name, arguments, text, Optional.empty(), hidden);
    }
    Relation body = relation(definition.getBody(), inner);
    if (local.contains(definition)
        && arguments.isEmpty()
        && !name.equals(action)
        && body.applies(action)) {
      // The body has the same meaning here as in its LET.
      return body;
    }
    if (local.contains(definition) || definition.isLocal() || !isVisible(definition)) {
      return new Relation.Call(name, arguments, text, Optional.empty(), names(body));
    }
    List<String> parameters =
        Stream.of(definition.getParams()).map(OutlineBuilder::declaration).toList();
    return new Relation.Call(
        name,
        arguments,
        text,
        Optional.of(new Definition(definition.getName().toString(), parameters, body)),
        Set.of());
  }

  private static Set<String> names(Relation relation) {
    Set<String> names = new HashSet<>();
    collect(relation, names);
    return names;
  }

  private static void collect(Relation relation, Set<String> names) {
    switch (relation) {
      case Relation.Choice choice -> choice.branches().forEach(branch -> collect(branch, names));
      case Relation.Exists exists -> collect(exists.body(), names);
      case Relation.Let let -> collect(let.body(), names);
      case Relation.Bounded bounded -> collect(bounded.bounded(), names);
      case Relation.Call call -> {
        names.add(call.operator());
        names.addAll(call.hidden());
        call.inside().ifPresent(inside -> collect(inside.body(), names));
      }
      case Relation.Unnamed ignored -> {}
    }
  }

  private static String declaration(FormalParamNode parameter) {
    String name = parameter.getName().toString();
    return parameter.getArity() == 0
        ? name
        : name
            + "("
            + String.join(", ", Stream.generate(() -> "_").limit(parameter.getArity()).toList())
            + ")";
  }

  private Relation conjunction(OpApplNode application, Scope scope) {
    List<SemanticNode> conjuncts = Conjunctions.flatten(application);
    if (appliesAction.test(application)) {
      List<Relation> ways = new ArrayList<>();
      for (int i = 0; i < conjuncts.size(); i++) {
        if (appliesAction.test(conjuncts.get(i))) {
          ways.add(
              new Relation.Bounded(
                  texts(conjuncts.subList(0, i)),
                  relation(conjuncts.get(i), scope),
                  texts(conjuncts.subList(i + 1, conjuncts.size()))));
        }
      }
      return ways.size() == 1 ? ways.getFirst() : new Relation.Choice(ways);
    }
    OptionalInt step = Conjunctions.indexOfBaseAction(conjuncts, scope.name(), scope.definition());
    if (step.isEmpty() && scope.outermost()) {
      step = Conjunctions.indexOfStep(conjuncts);
    }
    return step.isPresent()
            && conjuncts.get(step.getAsInt()) instanceof OpApplNode applied
            && applied.getOperator() instanceof OpDefNode operator
        ? bounded(conjuncts, step.getAsInt(), applied, operator, scope)
        : unnamed(application);
  }

  private Relation bounded(
      List<SemanticNode> conjuncts,
      int position,
      OpApplNode applied,
      OpDefNode operator,
      Scope scope) {
    return new Relation.Bounded(
        texts(conjuncts.subList(0, position)),
        call(applied, operator, scope),
        texts(conjuncts.subList(position + 1, conjuncts.size())));
  }

  private static List<String> texts(List<SemanticNode> conjuncts) {
    return conjuncts.stream().map(OutlineBuilder::text).toList();
  }
}
