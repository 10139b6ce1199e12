package dev.lockstep.tlc.engine.internal.explanation;

import static dev.lockstep.tlc.engine.internal.TlcNodes.opcode;

import dev.lockstep.tlc.engine.internal.reads.ReadScope.BoundExpression;
import dev.lockstep.tlc.engine.internal.syntax.ConditionalBranch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.IContextEnumerator;
import tlc2.tool.ToolGlobals;
import tlc2.util.Context;

/**
 * Finds the <em>causes</em> of a false formula: the smallest subformulas that make it false. If the
 * formula is a disjunction of several alternatives, the first false conjunct of each alternative is
 * a cause. Under a negation, conjunctions and disjunctions swap roles.
 *
 * <p>The search descends only into formulas that are known to be false, so every cause is false.
 * The search visits subformulas in the order in which TLC evaluates them, so it never evaluates a
 * formula whose preceding guard is false. A formula about the next state counts as false if no next
 * state satisfies both that formula and the preceding conjuncts.
 *
 * <p>An instance is used for only one formula, and visits a bounded number of subformulas.
 */
final class CauseFinder {

  private static final int MAX_CAUSES = 8;

  /**
   * The maximum number of causes kept for one quantifier. Its set usually holds messages, of which
   * only a few come close to satisfying the formula.
   */
  private static final int MAX_PER_QUANTIFIER = 4;

  private static final int MAX_VISITS = 50_000;
  private static final int MAX_DEPTH = 120;

  /**
   * A false formula and the path that leads to it.
   *
   * @param negated whether the negation of {@code formula} is false, rather than the formula itself
   * @param before the preceding conjuncts about the next state
   * @param path descriptions of the operators, bindings and conditions that lead to the formula,
   *     outermost first. They are computed lazily, because few are ever printed
   */
  record Cause(
      BoundExpression formula,
      boolean negated,
      List<BoundExpression> before,
      List<Supplier<String>> path,
      GuardScore progress) {

    private Cause at(SemanticNode part) {
      return at(new BoundExpression(part, formula.context()));
    }

    private Cause at(BoundExpression part) {
      return new Cause(part, negated, before, path, progress);
    }

    private Cause negate() {
      return new Cause(formula, !negated, before, path, progress);
    }

    private Cause via(Supplier<String> step) {
      return new Cause(formula, negated, before, with(path, step), progress);
    }

    private Cause after(List<BoundExpression> conjuncts, GuardScore further) {
      return new Cause(formula, negated, conjuncts, path, further);
    }
  }

  /**
   * The causes of a formula.
   *
   * @param nearest a selection of the causes, with those closest to being satisfied first
   * @param count the total number of causes found
   */
  record Found(List<Cause> nearest, int count) {}

  private static final Comparator<Cause> NEAREST_FIRST = Comparator.comparing(Cause::progress);

  private final FormulaEvaluator formulas;
  private final GuardScorer guards;
  private int visits;

  CauseFinder(FormulaEvaluator formulas) {
    this.formulas = formulas;
    this.guards = new GuardScorer(formulas);
  }

  /**
   * Returns the causes of a false formula. A formula without subformulas is its own cause.
   *
   * @param progress the score that the action has reached before this formula
   */
  Found findCauses(BoundExpression formula, List<BoundExpression> before, GuardScore progress) {
    Cause whole = new Cause(formula, false, before, List.of(), progress);
    return isCompound(formula, 0) ? find(whole, 0) : asOwnCause(whole);
  }

  /** Returns whether the search reached its limit, and so did not examine all alternatives. */
  boolean hasGivenUp() {
    return visits > MAX_VISITS;
  }

  private boolean isCompound(BoundExpression formula, int depth) {
    BoundExpression opened = depth < MAX_DEPTH ? formulas.expand(formula) : null;
    if (opened != null) {
      return isCompound(opened, depth + 1);
    }
    return formula.node() instanceof OpApplNode application
        && switch (opcode(application)) {
          case ToolGlobals.OPCODE_lnot ->
              isCompound(
                  new BoundExpression(application.getArgs()[0], formula.context()), depth + 1);
          case ToolGlobals.OPCODE_cl,
              ToolGlobals.OPCODE_land,
              ToolGlobals.OPCODE_dl,
              ToolGlobals.OPCODE_lor,
              ToolGlobals.OPCODE_implies,
              ToolGlobals.OPCODE_be,
              ToolGlobals.OPCODE_bf,
              ToolGlobals.OPCODE_ite,
              ToolGlobals.OPCODE_case ->
              true;
          default -> false;
        };
  }

  private boolean isAtom(BoundExpression formula) {
    return formulas.expand(formula) == null
        && !isCompound(formula, 0)
        && !(formula.node() instanceof OpApplNode application
            && opcode(application) == ToolGlobals.OPCODE_lnot);
  }

  private Found find(Cause cause, int depth) {
    if (++visits <= MAX_VISITS && depth < MAX_DEPTH) {
      try {
        Found found = inParts(cause, depth + 1);
        if (found != null) {
          return found;
        }
      } catch (RuntimeException | StackOverflowError e) {
        // Report the whole formula instead, which is known to be false.
      }
    }
    return asOwnCause(cause);
  }

  private Found asOwnCause(Cause cause) {
    long distance = guards.distance(cause.formula(), cause.negated());
    long misfit = formulas.isAboutKnownStep(cause.formula()) ? distance : 0;
    GuardScore progress = cause.progress().withDistance(distance).plusMisfit(misfit);
    return new Found(List.of(cause.after(cause.before(), progress)), 1);
  }

  private @Nullable Found inParts(Cause cause, int depth) {
    SemanticNode node = cause.formula().node();
    BoundExpression opened = formulas.expand(cause.formula());
    if (opened != null) {
      boolean named = depth > 1 && node instanceof OpApplNode;
      return find(
          (named ? cause.via(() -> "in " + FormulaNotes.text(node)) : cause).at(opened), depth);
    }
    if (!(node instanceof OpApplNode formula)) {
      return null;
    }
    boolean negated = cause.negated();
    return switch (opcode(formula)) {
      case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land ->
          negated ? inEachPart(parts(cause), depth) : inFirstFalsePart(cause, parts(cause), depth);
      case ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor ->
          negated ? inFirstFalsePart(cause, parts(cause), depth) : inEachPart(parts(cause), depth);
      case ToolGlobals.OPCODE_be ->
          negated
              ? inFirstFalseBinding(cause, formula, depth)
              : inEachBinding(cause, formula, depth);
      case ToolGlobals.OPCODE_bf ->
          negated
              ? inEachBinding(cause, formula, depth)
              : inFirstFalseBinding(cause, formula, depth);
      case ToolGlobals.OPCODE_implies -> implication(cause, formula, depth);
      case ToolGlobals.OPCODE_ite, ToolGlobals.OPCODE_case -> branch(cause, formula, depth);
      case ToolGlobals.OPCODE_lnot -> {
        Cause inner = cause.at(formula.getArgs()[0]).negate();
        boolean smallest = !negated && isAtom(inner.formula());
        if (smallest || formulas.dependsOnNextState(inner.formula())) {
          yield null;
        }
        yield find(inner, depth);
      }
      default -> null;
    };
  }

  private static List<Cause> parts(Cause whole) {
    return Stream.of(((OpApplNode) whole.formula().node()).getArgs()).map(whole::at).toList();
  }

  /** Handles a formula that needs all its parts: returns the causes of the first false part. */
  private @Nullable Found inFirstFalsePart(Cause whole, List<Cause> parts, int depth) {
    List<BoundExpression> before = whole.before();
    GuardScore progress = whole.progress();
    for (int index = 0; index < parts.size(); index++) {
      Cause part = parts.get(index);
      if (!holds(part, before)) {
        for (Cause later : parts.subList(index + 1, parts.size())) {
          progress = guards.addLaterGuards(later.formula(), later.negated(), progress);
        }
        return find(part.after(before, progress), depth);
      }
      before = passed(part, before);
      progress = progress.plusHeld(guards.count(part.formula()));
    }
    return null;
  }

  private boolean holds(Cause part, List<BoundExpression> before) {
    BoundExpression formula = part.formula();
    return formulas.dependsOnNextState(formula)
        ? formulas.findNextState(with(before, formula)) != null
        : formulas.isTrue(formula.node(), formula.context()) != part.negated();
  }

  private List<BoundExpression> passed(Cause part, List<BoundExpression> before) {
    return formulas.dependsOnNextState(part.formula()) ? with(before, part.formula()) : before;
  }

  /**
   * Handles a formula that needs only one of its parts: returns causes from all parts. Each part
   * contributes its best cause before any part contributes a second.
   */
  private Found inEachPart(List<Cause> parts, int depth) {
    List<Found> all = parts.stream().map(part -> find(part, depth)).toList();
    List<Cause> kept = new ArrayList<>();
    for (int rank = 0; rank < MAX_CAUSES; rank++) {
      int index = rank;
      all.stream()
          .filter(found -> index < found.nearest().size())
          .map(found -> found.nearest().get(index))
          .sorted(NEAREST_FIRST)
          .limit(MAX_CAUSES - kept.size())
          .forEachOrdered(kept::add);
    }
    kept.sort(NEAREST_FIRST);
    return new Found(kept, all.stream().mapToInt(Found::count).sum());
  }

  private @Nullable Found inEachBinding(Cause cause, OpApplNode quantifier, int depth) {
    List<Cause> kept = new ArrayList<>();
    int count = 0;
    IContextEnumerator bindings = formulas.bindings(quantifier, cause.formula().context());
    for (Context binding = bindings.nextElement();
        binding != null && !hasGivenUp();
        binding = bindings.nextElement()) {
      Found found = find(body(cause, quantifier, binding), depth);
      count += found.count();
      kept.addAll(found.nearest());
      kept.sort(NEAREST_FIRST);
      kept.subList(Math.min(kept.size(), MAX_PER_QUANTIFIER), kept.size()).clear();
    }
    return kept.isEmpty() ? null : new Found(kept, count);
  }

  private @Nullable Found inFirstFalseBinding(Cause cause, OpApplNode quantifier, int depth) {
    List<BoundExpression> before = cause.before();
    IContextEnumerator bindings = formulas.bindings(quantifier, cause.formula().context());
    for (Context binding = bindings.nextElement();
        binding != null && before.size() < MAX_DEPTH && ++visits <= MAX_VISITS;
        binding = bindings.nextElement()) {
      Cause body = body(cause, quantifier, binding);
      if (!holds(body, before)) {
        return find(body.after(before, cause.progress()), depth);
      }
      before = passed(body, before);
    }
    return null;
  }

  private Cause body(Cause cause, OpApplNode quantifier, Context binding) {
    return cause
        .via(() -> "for " + FormulaNotes.describeBinding(formulas, quantifier, binding))
        .at(new BoundExpression(quantifier.getArgs()[0], binding));
  }

  private @Nullable Found implication(Cause cause, OpApplNode formula, int depth) {
    Cause premise = cause.at(formula.getArgs()[0]);
    Cause conclusion = cause.at(formula.getArgs()[1]);
    if (formulas.dependsOnNextState(premise.formula())) {
      return null;
    }
    return cause.negated()
        ? inFirstFalsePart(cause, List.of(premise.negate(), conclusion), depth)
        : find(conclusion.via(() -> since(formula.getArgs()[0], true)), depth);
  }

  private @Nullable Found branch(Cause cause, OpApplNode choice, int depth) {
    List<ConditionalBranch> branches = ConditionalBranch.of(choice);
    for (ConditionalBranch branch : branches) {
      SemanticNode condition = branch.condition();
      if (condition == null) {
        SemanticNode only = branches.size() == 2 ? branches.getFirst().condition() : null;
        Supplier<String> step = () -> only == null ? "since no case applies" : since(only, false);
        return find(cause.via(step).at(branch.body()), depth);
      }
      if (formulas.dependsOnNextState(cause.at(condition).formula())) {
        return null;
      }
      if (formulas.isTrue(condition, cause.formula().context())) {
        return find(cause.via(() -> since(condition, true)).at(branch.body()), depth);
      }
    }
    return null;
  }

  private static String since(SemanticNode condition, boolean truth) {
    return "since " + FormulaNotes.text(condition) + (truth ? " holds" : " does not hold");
  }

  private static <T> List<T> with(List<T> list, T last) {
    List<T> longer = new ArrayList<>(list);
    longer.add(last);
    return longer;
  }
}
