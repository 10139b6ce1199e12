package dev.lockstep.prover.internal.translation;

import dev.lockstep.tlc.internal.term.Definition;
import dev.lockstep.tlc.internal.term.ModuleTree;
import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Recognizes fairness conditions whose actions imply the next-state relation. Such conditions
 * exclude no finite run. The analysis is syntactic, so a negative answer only means that the
 * implication was not shown.
 */
public final class FairnessAnalysis {

  /** The fact that an element is in a set. */
  private record Membership(TermClosure element, TermClosure set) {}

  private final Set<Definition> topLevel;
  private final TermClosure next;
  private final List<Membership> facts = new ArrayList<>();
  private int unknowns;

  private FairnessAnalysis(ModuleTree module, Term next) {
    this.topLevel = Set.copyOf(module.definitions().values());
    this.next = TermClosure.of(next);
    module.assumptions().stream()
        .flatMap(one -> TermClosure.of(one.formula()).flatten(Operator.AND).stream())
        .forEach(this::assume);
  }

  /** Returns whether a formula consists only of fairness conditions on actions of {@code next}. */
  public static boolean isFairnessOf(Term formula, Term next, ModuleTree module) {
    return hasConstantRanges(formula)
        && new FairnessAnalysis(module, next).isFairness(TermClosure.of(formula));
  }

  /**
   * Returns whether the quantifiers around fairness conditions range over constant sets. Any other
   * set is evaluated in the initial state, and may have different elements when a step is taken.
   */
  public static boolean hasConstantRanges(Term formula) {
    return hasConstantRanges(TermClosure.of(formula));
  }

  private static boolean hasConstantRanges(TermClosure written) {
    TermClosure formula = written.unfold();
    if (formula.term() instanceof Term.Binder all) {
      return all.bounds().stream()
              .map(bound -> formula.with(bound.set()))
              .noneMatch(set -> set.anyTerm(term -> !TermSyntax.isConstant(term)))
          && hasConstantRanges(formula.with(all.body()));
    }
    return !formula.is(Operator.AND)
        || formula.operands().stream().allMatch(FairnessAnalysis::hasConstantRanges);
  }

  private void assume(TermClosure fact) {
    if (fact.is(Operator.IN)) {
      facts.add(new Membership(fact.operand(0), fact.operand(1)));
    } else if (fact.is(Operator.NOT_EQUAL)
        && fact.operand(1).is(Operator.SET)
        && fact.operand(1).operands().isEmpty()) {
      facts.add(new Membership(TermClosure.of(unknown()), fact.operand(0)));
    }
  }

  private boolean isFairness(TermClosure written) {
    TermClosure formula = written.unfold();
    if (formula.term() instanceof Term.Binder all && all.kind() == Term.Binder.Kind.FORALL) {
      return holdsForAnyElements(formula, all, this::isFairness);
    }
    if (formula.is(Operator.AND)) {
      return formula.operands().stream().allMatch(this::isFairness);
    }
    return (formula.is(Operator.WEAK_FAIRNESS) || formula.is(Operator.STRONG_FAIRNESS))
        && impliesNext(formula.operand(1));
  }

  private boolean impliesNext(TermClosure action) {
    int known = facts.size();
    // The action's own guards may show that its arguments are in the sets over which Next ranges.
    action.flatten(Operator.AND).forEach(this::assume);
    boolean implies = matchesNext(action);
    facts.subList(known, facts.size()).clear();
    return implies;
  }

  private boolean matchesNext(TermClosure action) {
    if (hasAlternative(next, action)) {
      return true;
    }
    if (action.term() instanceof Term.Binder some && some.kind() == Term.Binder.Kind.EXISTS) {
      return holdsForAnyElements(action, some, this::impliesNext);
    }
    if (action.is(Operator.AND)) {
      return action.operands().stream().anyMatch(this::matchesNext);
    }
    if (action.is(Operator.OR)) {
      return action.operands().stream().allMatch(this::impliesNext);
    }
    return action.expand().filter(this::matchesNext).isPresent();
  }

  /** Tests the body of a quantifier for elements of which only their sets are known. */
  private boolean holdsForAnyElements(
      TermClosure formula, Term.Binder quantifier, Predicate<TermClosure> test) {
    int known = facts.size();
    TermClosure body = formula.with(quantifier.body());
    for (Term.Bound bound : quantifier.bounds()) {
      List<Term> values = bound.names().stream().map(name -> unknown()).toList();
      Term element =
          bound.tuple()
              ? new Term.Operation(Operator.TUPLE, values, quantifier.place())
              : values.getFirst();
      facts.add(new Membership(TermClosure.of(element), formula.with(bound.set())));
      body = bind(body, bound.names(), values, NameBindings.NONE);
    }
    boolean holds = test.test(body);
    facts.subList(known, facts.size()).clear();
    return holds;
  }

  private boolean hasAlternative(TermClosure relation, TermClosure action) {
    if (areSame(relation, action)) {
      return true;
    }
    TermClosure root = relation.unfold();
    if (root.term() instanceof Term.Binder some && some.kind() == Term.Binder.Kind.EXISTS) {
      return hasWitnesses(root.with(some.body()), some.bounds(), action);
    }
    return root.is(Operator.OR)
        && root.operands().stream().anyMatch(part -> hasAlternative(part, action));
  }

  /** Returns whether the action is an alternative of the body for some elements of the bounds. */
  private boolean hasWitnesses(TermClosure body, List<Term.Bound> bounds, TermClosure action) {
    if (bounds.isEmpty()) {
      return hasAlternative(body, action);
    }
    Term.Bound bound = bounds.getFirst();
    TermClosure set = body.with(bound.set()).unfold();
    List<TermClosure> candidates =
        Stream.of(
                action.operands(), facts.stream().map(Membership::element).toList(), set.operands())
            .flatMap(List::stream)
            .map(TermClosure::unfold)
            .distinct()
            .filter(one -> isMember(one, set) && (!bound.tuple() || one.is(Operator.TUPLE)))
            .toList();
    for (TermClosure element : candidates) {
      List<Term> values =
          bound.tuple() ? TermSyntax.parts(element.term()) : List.of(element.term());
      // The body may prime its bound name, which would change an element that uses a variable.
      if (values.size() == bound.names().size()
          && !element.anyTerm(term -> !TermSyntax.isConstant(term))
          && hasWitnesses(
              bind(body, bound.names(), values, element.bindings()),
              bounds.subList(1, bounds.size()),
              action)) {
        return true;
      }
    }
    return false;
  }

  private boolean isMember(TermClosure element, TermClosure written) {
    TermClosure set = written.unfold();
    if (facts.stream()
        .anyMatch(fact -> areSame(fact.element(), element) && isSubset(fact.set(), set))) {
      return true;
    }
    return set.term() instanceof Term.Operation operation
        && switch (operation.operator()) {
          case SET -> set.operands().stream().anyMatch(one -> areSame(one, element));
          case CUP -> set.operands().stream().anyMatch(part -> isMember(element, part));
          case RANGE -> isAtMost(set.operand(0), element) && isAtMost(element, set.operand(1));
          case NAT, INT -> element.term() instanceof Term.Numeral;
          case BOOLEAN -> element.is(Operator.TRUE) || element.is(Operator.FALSE);
          default -> false;
        };
  }

  private boolean isSubset(TermClosure written, TermClosure set) {
    TermClosure part = written.unfold();
    if (areSame(part, set)) {
      return true;
    }
    if (part.term() instanceof Term.Binder filter && filter.kind() == Term.Binder.Kind.FILTER) {
      return isSubset(part.operand(0), set);
    }
    return part.term() instanceof Term.Operation operation
        && switch (operation.operator()) {
          case SET_MINUS -> isSubset(part.operand(0), set);
          case CAP -> part.operands().stream().anyMatch(one -> isSubset(one, set));
          case CUP -> part.operands().stream().allMatch(one -> isSubset(one, set));
          case RANGE ->
              set.is(Operator.RANGE)
                  && isAtMost(set.operand(0), part.operand(0))
                  && isAtMost(part.operand(1), set.operand(1));
          default -> false;
        };
  }

  private boolean isAtMost(TermClosure low, TermClosure high) {
    return (low.unfold().term() instanceof Term.Numeral a
            && high.unfold().term() instanceof Term.Numeral b)
        ? a.value().compareTo(b.value()) <= 0
        : areSame(low, high);
  }

  /** Returns whether two terms are equal after unfolding, apart from the names that they bind. */
  public static boolean areSame(Term a, Term b, ModuleTree module) {
    return new FairnessAnalysis(module, a).areSame(TermClosure.of(a), TermClosure.of(b));
  }

  private boolean areSame(TermClosure a, TermClosure b) {
    // A definition in a LET may also depend on the parameters around it, so it must be unfolded.
    if (a.term() instanceof Term.Call p
        && b.term() instanceof Term.Call q
        && p.definition().equals(q.definition())
        && topLevel.contains(p.definition())) {
      return haveSameParts(a, b);
    }
    return a.expand()
        .map(body -> areSame(body, b))
        .or(() -> b.expand().map(body -> areSame(a, body)))
        .orElseGet(() -> haveSameRoot(a.term(), b.term()) && haveSameParts(a, b));
  }

  private boolean haveSameParts(TermClosure a, TermClosure b) {
    List<Term.Parameter> left = boundNames(a.term());
    List<Term.Parameter> right = boundNames(b.term());
    if (left.size() != right.size()) {
      return false;
    }
    List<Term> values = left.stream().map(name -> unknown()).toList();
    List<TermClosure> first = bind(a, left, values, NameBindings.NONE).operands();
    List<TermClosure> second = bind(b, right, values, NameBindings.NONE).operands();
    return first.size() == second.size()
        && IntStream.range(0, first.size()).allMatch(i -> areSame(first.get(i), second.get(i)));
  }

  private static List<Term.Parameter> boundNames(Term term) {
    return term instanceof Term.Call ? List.of() : TermSyntax.binds(term);
  }

  private static boolean haveSameRoot(Term a, Term b) {
    return switch (a) {
      case Term.Operation p ->
          b instanceof Term.Operation q
              && p.operator() == q.operator()
              && ((p.operator() != Operator.RECURSION && p.operator() != Operator.RECURSIVE_CALL)
                  || p.equals(q));
      case Term.Local p -> b instanceof Term.Local q && p.parameter().equals(q.parameter());
      case Term.Numeral p -> b instanceof Term.Numeral q && p.value().equals(q.value());
      case Term.Text p -> b instanceof Term.Text q && p.value().equals(q.value());
      case Term.Variable p -> b instanceof Term.Variable q && p.name().equals(q.name());
      case Term.Constant p -> b instanceof Term.Constant q && p.name().equals(q.name());
      case Term.Binder p ->
          b instanceof Term.Binder q && p.kind() == q.kind() && tupleSizes(p).equals(tupleSizes(q));
      case Term.Except p -> b instanceof Term.Except;
      case Term.Lambda p -> b instanceof Term.Lambda;
      default -> false;
    };
  }

  private static List<Integer> tupleSizes(Term.Binder binder) {
    return binder.bounds().stream().map(one -> one.tuple() ? one.names().size() : 0).toList();
  }

  private static TermClosure bind(
      TermClosure body, List<Term.Parameter> names, List<Term> values, NameBindings ofValues) {
    return new TermClosure(body.term(), body.bindings().withArguments(names, values, ofValues));
  }

  /** Returns a new constant, with a name that no module can declare. */
  private Term unknown() {
    return new Term.Constant("unknown " + unknowns++, next.term().place());
  }
}
