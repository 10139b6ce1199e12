package dev.lockstep.tlc.engine.internal.names;

import dev.lockstep.tlc.engine.internal.syntax.Connectives;
import dev.lockstep.tlc.engine.internal.syntax.ContextualFormula;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDeclNode;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;
import tlc2.value.impl.BoolValue;

/**
 * Works out without a state whether a formula can be true of a step, and which variables it leaves
 * unchanged. In case of doubt, a formula is possible and changes everything. This class is not
 * thread-safe.
 */
final class StaticEffects {

  private static final int MAX_DEPTH = 60;
  private static final int MAX_BINDINGS_OF_ONE_QUANTIFIER = 64;
  private static final int MAX_BINDINGS = 2_000;

  /**
   * The effect of a formula that may be true. An impossible formula has none.
   *
   * @param assigned the variables to which some branch may give a value
   * @param unchanged the variables that every branch leaves unchanged
   * @param reached the operators that the possible branches apply
   * @param isIdle whether every branch takes the stuttering half of some {@code [A]_v}
   */
  record Effect(Set<String> assigned, Set<String> unchanged, BitSet reached, boolean isIdle) {

    Effect(Set<String> assigned, Set<String> unchanged, BitSet reached) {
      this(assigned, unchanged, reached, false);
    }

    static final Effect NONE = new Effect(Set.of(), Set.of(), new BitSet());

    static @Nullable Effect either(@Nullable Effect one, @Nullable Effect other) {
      if (one == null || other == null) {
        return one == null ? other : one;
      }
      Effect both = one.and(other);
      Set<String> unchanged = new HashSet<>(one.unchanged);
      unchanged.retainAll(other.unchanged);
      return new Effect(both.assigned, unchanged, both.reached, one.isIdle && other.isIdle);
    }

    Effect and(Effect other) {
      BitSet names = (BitSet) reached.clone();
      names.or(other.reached);
      return new Effect(
          union(assigned, other.assigned),
          union(unchanged, other.unchanged),
          names,
          isIdle || other.isIdle);
    }
  }

  private final FastTool tool;
  private final Shapes shapes;
  private final OperatorScan scan;
  private final Set<String> variables;
  private final boolean usesConstants;
  private boolean bindsArguments = true;
  private int remaining = MAX_BINDINGS;

  /**
   * Creates an analysis.
   *
   * @param usesConstants whether it considers the configuration, or only the form of a formula
   */
  StaticEffects(StepMembership membership, boolean usesConstants) {
    this.tool = membership.spec.tool();
    this.shapes = membership.shapes;
    this.scan = membership.scan;
    this.variables = Set.copyOf(membership.spec.variables());
    this.usesConstants = usesConstants;
  }

  /** Returns an analysis that considers the configuration, but no arguments and no choices. */
  static StaticEffects forAnyArguments(StepMembership membership) {
    StaticEffects effects = new StaticEffects(membership, /* usesConstants= */ true);
    effects.bindsArguments = false;
    return effects;
  }

  /**
   * Returns the effect of a conjunction, or null if it is impossible.
   *
   * @param excluded the operators whose branches are left out
   */
  @Nullable Effect of(List<Formula> conjuncts, BitSet excluded) {
    return all(conjuncts, excluded, 0);
  }

  /** Returns the contexts for the body of a quantifier. They bind its names if that is cheap. */
  List<Context> bindings(OpApplNode quantifier, Context context) {
    List<ContextualFormula> instances =
        usesConstants && bindsArguments && remaining > 0
            ? new ContextualFormula(quantifier, context)
                .instances(tool, MAX_BINDINGS_OF_ONE_QUANTIFIER)
            : null;
    if (instances == null) {
      return List.of(context);
    }
    remaining -= instances.size();
    return instances.stream().map(ContextualFormula::context).toList();
  }

  private @Nullable Effect all(List<Formula> conjuncts, BitSet excluded, int depth) {
    Effect whole = Effect.NONE;
    for (Formula conjunct : conjuncts) {
      Effect effect = of(conjunct, excluded, depth + 1);
      if (effect == null) {
        return null;
      }
      whole = whole.and(effect);
    }
    return whole;
  }

  private @Nullable Effect of(Formula formula, BitSet excluded, int depth) {
    boolean isGuard = scan.contents(formula) == null;
    if (isGuard && formula.node() instanceof OpApplNode node) {
      if (node.getOperator().getName().toString().equals("FALSE")) {
        return null;
      }
      if (usesConstants && formula.contextual().constant(tool) instanceof BoolValue truth) {
        return truth.val ? Effect.NONE : null;
      }
    }
    if (depth > MAX_DEPTH) {
      return unknown(formula);
    }
    Effect union = null;
    switch (shapes.of(formula)) {
      case Shapes.All all -> union = all(all.parts(), excluded, depth);
      case Shapes.Any any -> {
        for (Formula part : any.parts()) {
          union = Effect.either(union, of(part, excluded, depth + 1));
        }
      }
      case Shapes.Quantifier quantifier when quantifier.isExistential() -> {
        for (Context binding : bindings(quantifier.node(), formula.context())) {
          Formula body = formula.part(quantifier.body().node(), binding);
          union = Effect.either(union, of(body, excluded, depth + 1));
        }
      }
      case Shapes.Quantifier quantifier -> union = unknown(formula);
      case Shapes.Application call -> union = call(formula, call, excluded, depth);
      case Shapes.Other other -> union = isGuard ? Effect.NONE : update(formula);
    }
    return union;
  }

  private @Nullable Effect call(
      Formula formula, Shapes.Application call, BitSet excluded, int depth) {
    BitSet names = new BitSet();
    call.names().stream()
        .mapToInt(name -> scan.numberOf(name.text()))
        .filter(number -> number >= 0)
        .forEach(names::set);
    if (names.intersects(excluded)) {
      return null;
    }
    Effect effect;
    if (call.body() == null || call.definition() == null) {
      boolean isFalse = formula.contextual().meaning(tool) instanceof BoolValue truth && !truth.val;
      effect = isFalse && usesConstants ? null : unknown(formula);
    } else {
      effect =
          call.definition().getInRecursive()
              ? unknown(formula)
              : of(body(formula, call.body()), excluded, depth + 1);
    }
    return effect == null ? null : effect.and(new Effect(Set.of(), Set.of(), names));
  }

  /** Returns the body of a call. Its parameters stay bound if one of them stands for an action. */
  private Formula body(Formula call, Formula bound) {
    return bindsArguments
            || Stream.of(((OpApplNode) call.node()).getArgs())
                .anyMatch(argument -> scan.contents(call.part(argument)) != null)
        ? bound
        : bound.part(bound.node(), call.context());
  }

  private Effect unknown(Formula formula) {
    OperatorScan.Contents contents = scan.contents(formula);
    return contents == null ? Effect.NONE : new Effect(variables, Set.of(), contents.names());
  }

  private Effect update(Formula formula) {
    Effect unknown = unknown(formula);
    ContextualFormula update = formula.contextual();
    int opcode = update.opcode();
    if (opcode == ToolGlobals.OPCODE_lnot) {
      return new Effect(Set.of(), Set.of(), unknown.reached());
    }
    if (opcode == ToolGlobals.OPCODE_unchanged) {
      Set<String> kept = variables(update.operands().getFirst(), 0);
      boolean isIdle = Connectives.isStutteringHalf(formula.node());
      return kept == null ? unknown : new Effect(kept, kept, unknown.reached(), isIdle);
    }
    if ((opcode == ToolGlobals.OPCODE_eq || opcode == ToolGlobals.OPCODE_in)
        && update.operands().getFirst().opcode() == ToolGlobals.OPCODE_prime) {
      Set<String> left = variables(update.operands().getFirst().operands().getFirst(), 0);
      if (left != null) {
        boolean keeps =
            opcode == ToolGlobals.OPCODE_eq
                && left.size() == 1
                && left.equals(variables(update.operands().getLast(), 0))
                && update.operands().getLast().opcode() == 0;
        return new Effect(left, keeps ? left : Set.of(), unknown.reached());
      }
    }
    return unknown;
  }

  /**
   * Returns the variables in a variable or a tuple of variables, or null for another expression.
   */
  private @Nullable Set<String> variables(ContextualFormula expression, int depth) {
    if (expression.opcode() == ToolGlobals.OPCODE_tup) {
      Set<String> all = new HashSet<>();
      for (ContextualFormula element : expression.operands()) {
        Set<String> some = variables(element, depth + 1);
        if (some == null) {
          return null;
        }
        all.addAll(some);
      }
      return all;
    }
    if (expression.meaning(tool) instanceof OpDeclNode declared
        && declared.getKind() == ASTConstants.VariableDeclKind) {
      return Set.of(declared.getName().toString());
    }
    ContextualFormula expanded = depth < MAX_DEPTH ? expression.expanded(tool) : null;
    return expanded == null ? null : variables(expanded, depth + 1);
  }

  private static Set<String> union(Set<String> one, Set<String> other) {
    Set<String> both = new HashSet<>(one);
    both.addAll(other);
    return both;
  }
}
