package dev.lockstep.tlc.engine.internal.explanation;

import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.engine.internal.TlcNodes;
import dev.lockstep.tlc.engine.internal.interpreted.NextRelation;
import dev.lockstep.tlc.engine.internal.reads.ReadScope;
import dev.lockstep.tlc.engine.internal.syntax.AlgorithmMap;
import dev.lockstep.tlc.engine.internal.syntax.ConditionalBranch;
import dev.lockstep.tlc.engine.internal.syntax.Conjunctions;
import dev.lockstep.tlc.engine.internal.syntax.SourceText;
import dev.lockstep.tlc.internal.sessions.Guards.Attempt;
import dev.lockstep.tlc.internal.sessions.Guards.Guard;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.ActionFilter;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tlc2.tool.EvalControl;
import tlc2.tool.IContextEnumerator;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateFun;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;
import tlc2.value.impl.BoolValue;

/**
 * Finds the first false guard of each action instance. Each leaf of the next-state relation is
 * analysed once, and becomes a tree that has only its guards. If all of them hold, TLC's {@code
 * ENABLED} decides whether the conjuncts about the next state can be satisfied.
 */
public final class GuardFinder {

  private static final int MAX_DEPTH = 12;

  /** The length up to which the false guards of several alternatives are joined. */
  private static final int MAX_JOINED_LENGTH = 120;

  private static final String OR = " \\/ ";

  /** The mark for a part of a formula that is left out. */
  private static final String MORE = "…";

  private static final Part NO_GUARD = new All(List.of());

  private sealed interface Part {}

  /** A guard. It is constant if it depends only on constants and on the action's arguments. */
  private record Atom(SemanticNode formula, boolean isConstant, Guard guard) implements Part {}

  private record All(List<Part> parts) implements Part {}

  private record Any(List<Part> parts) implements Part {}

  private record If(SemanticNode condition, Part then, Part otherwise) implements Part {}

  private record Exists(OpApplNode quantifier, Guard head, Part body) implements Part {}

  /** The body of an operator or of an instantiated module, with the names that it binds. */
  private record Inside(UnaryOperator<Context> binder, Part body) implements Part {}

  private final FastTool tool;
  private final NextRelation next;
  private final List<OpDefNode> originals;
  private final boolean ignoresBounds;
  private final IdentityHashMap<NextRelation.Leaf, Part> trees = new IdentityHashMap<>();

  private GuardFinder(
      FastTool tool, NextRelation next, List<OpDefNode> originals, boolean ignoresBounds) {
    this.tool = tool;
    this.next = next;
    this.originals = originals;
    this.ignoresBounds = ignoresBounds;
  }

  /** Returns a finder for the actions as the configuration has them, with all their bounds. */
  public static GuardFinder ofModel(FastTool tool, NextRelation next) {
    return new GuardFinder(tool, next, List.of(), /* ignoresBounds= */ false);
  }

  /**
   * Returns a finder for the actions without the bounds of the model. It leaves out the instances
   * that are enabled in no state, such as the receipt of a message of another type.
   *
   * @param specification the behaviour formula whose actions are examined, or null for those of the
   *     configuration
   * @param originals the definitions whose replacements in the configuration are ignored
   */
  public static GuardFinder ofProtocol(
      FastTool tool,
      NextRelation next,
      @Nullable OpDefNode specification,
      List<OpDefNode> originals) {
    OpDefNode relation = specification == null ? null : relationIn(specification.getBody());
    return new GuardFinder(
        tool,
        next.forInspection(relation, bind(originals, Context.Empty)),
        originals,
        /* ignoresBounds= */ true);
  }

  /** Returns the definition of {@code Next} in a conjunct {@code [][Next]_v}, if there is one. */
  private static @Nullable OpDefNode relationIn(SemanticNode formula) {
    if (!(formula instanceof OpApplNode application)) {
      return null;
    }
    if (TlcNodes.opcode(application) == ToolGlobals.OPCODE_sa) {
      return application.getArgs()[0] instanceof OpApplNode step
              && TlcNodes.opcode(step) == 0
              && step.getOperator() instanceof OpDefNode relation
              && relation.getArity() == 0
          ? relation
          : null;
    }
    for (SemanticNode argument : application.getArgs()) {
      OpDefNode relation = relationIn(argument);
      if (relation != null) {
        return relation;
      }
    }
    return null;
  }

  /** Binds definitions to themselves. TLC looks in the context before it looks for replacements. */
  private static Context bind(List<OpDefNode> definitions, Context outer) {
    Context inner = outer;
    for (OpDefNode definition : definitions) {
      inner = inner.cons(definition, definition);
    }
    return inner;
  }

  /** Returns the parameter names of the actions, by the name of the action. */
  public SortedMap<String, List<String>> actions() {
    return next.parameters();
  }

  /**
   * Returns the instances that {@code filter} accepts, each with its false guard.
   *
   * @param isKnown accepts the instances to leave out
   */
  public List<Attempt> attempts(TLCState state, ActionFilter filter, Predicate<ActionCall> isKnown)
      throws SpecException {
    Map<ActionCall, Attempt> attempts = new LinkedHashMap<>();
    next.walk(
        state,
        filter,
        (leaf, outer, path) -> {
          Context context = bind(originals, outer);
          Part tree = trees.computeIfAbsent(leaf, added -> all(conjunctsOf(added), context, 0));
          Guard guard;
          try {
            if ((ignoresBounds && isNeverEnabled(tree, context, state))
                || isKnown.test(path.action())) {
              return;
            }
            guard = new Evaluation(state).falseGuard(tree, context);
          } catch (RuntimeException | StackOverflowError e) {
            // The model never evaluates this guard, so nothing is known about the instance.
            return;
          }
          if (guard == null) {
            guard = unsatisfiable(conjunctsOf(leaf), context, state);
          }
          Attempt attempt =
              new Attempt(
                  guard == null ? path.calls() : List.of(path.action()),
                  Optional.ofNullable(guard));
          attempts.merge(attempt.action(), attempt, GuardFinder::either);
        });
    return List.copyOf(attempts.values());
  }

  /**
   * Returns the first conjunct that no next state satisfies together with the earlier ones, or null
   * if there is none or if TLC cannot tell.
   */
  private @Nullable Guard unsatisfiable(
      List<SemanticNode> conjuncts, Context context, TLCState state) {
    try {
      if (isEnabled(conjuncts, context, state)) {
        return null;
      }
      int index = 0;
      while (isEnabled(conjuncts.subList(0, index + 1), context, state)) {
        index++;
      }
      SemanticNode conjunct = conjuncts.get(index);
      return guard(conjunct, SourceText.of(conjunct), replacement(conjunct, context));
    } catch (RuntimeException | StackOverflowError e) {
      // Without the bounds of the model, an action may choose from an infinite set.
      return null;
    }
  }

  private boolean isEnabled(List<SemanticNode> conjuncts, Context context, TLCState state) {
    return tool.enabled(next.conjunction(conjuncts), context, state, TLCStateFun.Empty) != null;
  }

  private static Attempt either(Attempt one, Attempt other) {
    if (one.falseGuard().isEmpty() || other.falseGuard().isEmpty()) {
      return one.falseGuard().isEmpty() ? one : other;
    }
    return new Attempt(
        one.calls(), Optional.of(either(one.falseGuard().get(), other.falseGuard().get())));
  }

  private static Guard either(Guard one, Guard other) {
    boolean isListed =
        (OR + one.text() + OR).contains(OR + other.text() + OR)
            || (OR + one.text() + OR).contains(OR + disjunct(other) + OR);
    if (isListed || one.text().endsWith(OR + MORE)) {
      return one;
    }
    boolean fits = one.text().length() + other.text().length() <= MAX_JOINED_LENGTH;
    return new Guard(
        disjunct(one) + OR + (fits ? disjunct(other) : MORE),
        one.module(),
        one.line(),
        one.replacement());
  }

  private static String disjunct(Guard guard) {
    boolean bindsLoosely =
        List.of("=>", "/\\", "\\E ", "\\A ", "IF ").stream().anyMatch(guard.text()::contains);
    return bindsLoosely ? "(" + guard.text() + ")" : guard.text();
  }

  private List<SemanticNode> conjunctsOf(NextRelation.Leaf leaf) {
    List<SemanticNode> conjuncts = new ArrayList<>(leaf.conjuncts());
    if (ignoresBounds) {
      conjuncts.removeAll(leaf.bounds());
    }
    return conjuncts;
  }

  private Part all(List<? extends SemanticNode> formulas, Context context, int depth) {
    return new All(
        formulas.stream()
            .map(formula -> part(formula, context, depth))
            .filter(part -> !part.equals(NO_GUARD))
            .toList());
  }

  private Part part(SemanticNode formula, Context context, int depth) {
    boolean isAction = ReadScope.dependsOnNextState(tool, formula, context);
    Part expanded = depth < MAX_DEPTH ? expand(formula, isAction, context, depth) : null;
    if (expanded != null) {
      return expanded;
    }
    if (isAction) {
      return NO_GUARD;
    }
    boolean isConstant =
        tool.getLevelBound(formula, context, tool.getId()) == LevelConstants.ConstantLevel
            && formula instanceof LevelNode node
            && node.getLevel() == LevelConstants.ConstantLevel;
    return new Atom(
        formula, isConstant, guard(formula, SourceText.of(formula), replacement(formula, context)));
  }

  private @Nullable Part expand(
      SemanticNode formula, boolean isAction, Context context, int depth) {
    return switch (formula) {
      case LabelNode label -> part(label.getBody(), context, depth);
      case LetInNode let -> part(let.getBody(), context, depth);
      case SubstInNode instance ->
          inside(
              outer -> TlcNodes.substituted(tool, List.of(instance.getSubsts()), outer),
              instance.getBody(),
              context,
              depth);
      case OpApplNode application when TlcNodes.isConjunction(application) ->
          all(List.of(application.getArgs()), context, depth);
      case OpApplNode application when TlcNodes.opcode(application) == 0 ->
          body(application, isAction, context, depth);
      case OpApplNode application when isAction -> branches(application, context, depth);
      default -> null;
    };
  }

  /**
   * Expands an action, or a predicate that is a conjunction and that the model does not replace.
   */
  private @Nullable Part body(OpApplNode call, boolean isAction, Context context, int depth) {
    OpDefNode definition = TlcNodes.definition(tool, call, context);
    if (definition == null) {
      return null;
    }
    boolean isConjunction = Conjunctions.flatten(definition.getBody()).size() > 1;
    if (!isAction && !(isConjunction && replacement(call, context).isEmpty())) {
      return null;
    }
    return inside(
        outer -> tool.getOpContext(definition, call.getArgs(), outer, true),
        definition.getBody(),
        context,
        depth);
  }

  private @Nullable Part branches(OpApplNode action, Context context, int depth) {
    ExprOrOpArgNode[] arguments = action.getArgs();
    if (TlcNodes.isDisjunction(action)) {
      List<Part> parts = new ArrayList<>();
      for (ExprOrOpArgNode argument : arguments) {
        parts.add(part(argument, context, depth));
      }
      return parts.contains(NO_GUARD) ? NO_GUARD : new Any(parts);
    }
    if (TlcNodes.opcode(action) == ToolGlobals.OPCODE_ite
        || TlcNodes.opcode(action) == ToolGlobals.OPCODE_case) {
      return cases(ConditionalBranch.of(action), context, depth);
    }
    if (TlcNodes.opcode(action) == ToolGlobals.OPCODE_be) {
      for (ExprNode domain : action.getBdedQuantBounds()) {
        if (ReadScope.dependsOnNextState(tool, domain, context)) {
          return null;
        }
      }
      String text = SourceText.of(action);
      String head = text.substring(0, Math.max(0, text.lastIndexOf(SourceText.of(arguments[0]))));
      return new Exists(action, guard(action, head + MORE, ""), part(arguments[0], context, depth));
    }
    return null;
  }

  /** Returns the branches of a choice, of which TLC takes the first whose condition holds. */
  private Part cases(List<ConditionalBranch> arms, Context context, int depth) {
    SemanticNode condition = arms.isEmpty() ? null : arms.getFirst().condition();
    if (condition == null) {
      return arms.isEmpty() ? NO_GUARD : part(arms.getFirst().body(), context, depth);
    } else if (ReadScope.dependsOnNextState(tool, condition, context)) {
      return NO_GUARD;
    }
    Part then = part(arms.getFirst().body(), context, depth);
    Part rest = cases(arms.subList(1, arms.size()), context, depth);
    return then.equals(NO_GUARD) && rest.equals(NO_GUARD)
        ? NO_GUARD
        : new If(condition, then, rest);
  }

  private Part inside(
      UnaryOperator<Context> binder, SemanticNode body, Context context, int depth) {
    Part part = part(body, binder.apply(context), depth + 1);
    return part.equals(NO_GUARD) ? NO_GUARD : new Inside(binder, part);
  }

  /** Returns the name of the definition that replaces a formula's operator, or an empty string. */
  private String replacement(SemanticNode formula, Context context) {
    if (formula instanceof OpApplNode application
        && application.getOperator() instanceof OpDefNode written) {
      OpDefNode used = TlcNodes.definition(tool, application, context);
      if (used != null && !used.getName().equals(written.getName())) {
        return used.getName().toString();
      }
    }
    return "";
  }

  private static Guard guard(SemanticNode formula, String text, String replacement) {
    return new Guard(
        text,
        String.valueOf(formula.getLocation().source()),
        AlgorithmMap.origin(formula.getLocation()).beginLine(),
        replacement);
  }

  /** Returns whether a guard that does not depend on the state is false. */
  private boolean isNeverEnabled(Part part, Context context, TLCState state) {
    switch (part) {
      case Atom atom when atom.isConstant() -> {
        try {
          return !holds(atom.formula(), context, state);
        } catch (RuntimeException e) {
          // An earlier guard about the state may protect this one.
          return false;
        }
      }
      case All all -> {
        for (Part conjunct : all.parts()) {
          if (isNeverEnabled(conjunct, context, state)) {
            return true;
          }
        }
        return false;
      }
      case Inside inside -> {
        return isNeverEnabled(inside.body(), inside.binder().apply(context), state);
      }
      default -> {
        return false;
      }
    }
  }

  private boolean holds(SemanticNode formula, Context context, TLCState state) {
    return ((BoolValue) tool.eval(formula, context, state)).val;
  }

  /** The evaluation of one instance. */
  private final class Evaluation {
    private final TLCState state;

    /** The number of guards that have held so far. */
    private int held;

    Evaluation(TLCState state) {
      this.state = state;
    }

    @Nullable Guard falseGuard(Part part, Context context) {
      return switch (part) {
        case Atom atom -> {
          if (!holds(atom.formula(), context, state)) {
            yield atom.guard();
          }
          held++;
          yield null;
        }
        case All all -> ofConjuncts(all.parts(), context);
        case Any any -> ofAlternatives(any.parts(), context);
        case If choice -> ofBranch(choice, context);
        case Exists exists -> ofBindings(exists, context);
        case Inside inside -> falseGuard(inside.body(), inside.binder().apply(context));
      };
    }

    /** Returns the false guard of the chosen branch, or the condition if that is just FALSE. */
    private @Nullable Guard ofBranch(If choice, Context context) {
      boolean isThen = holds(choice.condition(), context, state);
      Guard guard = falseGuard(isThen ? choice.then() : choice.otherwise(), context);
      if (guard == null || !guard.text().equals("FALSE")) {
        return guard;
      }
      String condition = SourceText.of(choice.condition());
      return guard(choice.condition(), isThen ? "~(" + condition + ")" : condition, "");
    }

    private @Nullable Guard ofConjuncts(List<Part> conjuncts, Context context) {
      for (Part conjunct : conjuncts) {
        Guard guard = falseGuard(conjunct, context);
        if (guard != null) {
          return guard;
        }
      }
      return null;
    }

    private @Nullable Guard ofAlternatives(List<Part> alternatives, Context context) {
      Guard joined = null;
      for (Part alternative : alternatives) {
        Guard guard = falseGuard(alternative, context);
        if (guard == null) {
          return null;
        }
        joined = joined == null ? guard : either(joined, guard);
      }
      return joined;
    }

    /** Returns the false guard of the binding for which the most guards hold. */
    private @Nullable Guard ofBindings(Exists exists, Context context) {
      IContextEnumerator bindings =
          tool.contexts(exists.quantifier(), context, state, TLCState.Empty, EvalControl.Clear);
      Guard nearest = null;
      int most = -1;
      for (Context each = bindings.nextElement(); each != null; each = bindings.nextElement()) {
        Evaluation binding = new Evaluation(state);
        Guard guard = binding.falseGuard(exists.body(), each);
        if (guard == null) {
          return null;
        }
        if (binding.held > most) {
          most = binding.held;
          nearest = guard;
        }
      }
      if (nearest == null) {
        return exists.head();
      }
      String head = exists.head().text();
      String before = most == 0 ? head.substring(0, head.length() - 1) : head + " /\\ ";
      return new Guard(
          before + nearest.text(), nearest.module(), nearest.line(), nearest.replacement());
    }
  }
}
