package dev.lockstep.prover.internal.translation;

import dev.lockstep.tlc.internal.term.Definition;
import dev.lockstep.tlc.internal.term.ModuleTree;
import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import dev.lockstep.tlc.internal.term.Term.Parameter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Static methods that inspect the syntax of terms. */
public final class TermSyntax {
  private static final Set<Operator> PRIMING =
      Set.of(
          Operator.PRIME, Operator.UNCHANGED, Operator.STEP_OR_STUTTER, Operator.STEP_AND_CHANGE);
  private static final Set<Operator> LIVENESS =
      Set.of(
          Operator.EVENTUALLY,
          Operator.LEADS_TO,
          Operator.WEAK_FAIRNESS,
          Operator.STRONG_FAIRNESS,
          Operator.MAPPED_FAIRNESS);
  private static final Set<Operator> TEMPORAL =
      Set.copyOf(Stream.concat(Stream.of(Operator.ALWAYS), LIVENESS.stream()).toList());
  private static final Set<Operator> AVOIDED =
      Set.of(
          Operator.ENABLED,
          Operator.RECURSION,
          Operator.RECURSIVE_CALL,
          Operator.ALL_VALUES,
          Operator.TO_STRING);

  private TermSyntax() {}

  /** Returns the direct subterms of a term. */
  public static List<Term> parts(Term term) {
    return switch (term) {
      case Term.Operation operation -> operation.operands();
      case Term.Call call -> call.arguments();
      case Term.Local local -> local.arguments();
      case Term.Lambda lambda -> List.of(lambda.body());
      case Term.Except except ->
          Stream.concat(except.path().stream(), Stream.of(except.base(), except.value())).toList();
      case Term.Binder binder ->
          Stream.concat(binder.bounds().stream().map(Term.Bound::set), Stream.of(binder.body()))
              .toList();
      default -> List.of();
    };
  }

  /** Returns the conjuncts of a formula as it is written, without unfolding any definition. */
  public static List<Term> conjuncts(Term formula) {
    return formula instanceof Term.Operation and && and.operator() == Operator.AND
        ? and.operands().stream().flatMap(operand -> conjuncts(operand).stream()).toList()
        : List.of(formula);
  }

  /** Returns whether any subterm of a term, or of a definition that it uses, passes the test. */
  public static boolean mentions(Term term, Predicate<Term> test) {
    return mentions(term, test, new HashSet<>());
  }

  /** Returns whether a term depends on the given variable. */
  public static boolean mentions(Term term, String variable) {
    return mentions(
        term, part -> part instanceof Term.Variable found && found.name().equals(variable));
  }

  private static boolean mentions(Term term, Predicate<Term> test, Set<Definition> seen) {
    return test.test(term)
        || parts(term).stream().anyMatch(part -> mentions(part, test, seen))
        || (term instanceof Term.Call call
            && seen.add(call.definition())
            && mentions(call.definition().body(), test, seen));
  }

  /** Returns the calls of a definition in a term, and in the definitions that the term uses. */
  public static List<Term.Call> callsOf(Definition definition, Term term) {
    List<Term.Call> calls = new ArrayList<>();
    var _ =
        mentions(
            term,
            part -> {
              if (part instanceof Term.Call call && call.definition().equals(definition)) {
                calls.add(call);
              }
              return false;
            });
    return calls;
  }

  /** Returns the names that a module declares or defines, including those of its instances. */
  public static Set<String> declaredNames(ModuleTree module) {
    Set<String> names = new HashSet<>(module.constants());
    names.addAll(module.variables());
    module.definitions().keySet().forEach(name -> names.add(name.replaceFirst("!.*", "")));
    Stream.concat(module.assumptions().stream(), module.theorems().stream())
        .forEach(statement -> names.add(statement.name()));
    return names;
  }

  public static boolean isTemporal(Term term) {
    return uses(term, TEMPORAL);
  }

  /** Returns whether a term has an operator of liveness, such as {@code <>} or {@code WF}. */
  public static boolean hasLiveness(Term term) {
    return uses(term, LIVENESS);
  }

  /** Returns whether a term refers to the next state. The primes under {@code ENABLED} do not. */
  public static boolean isAction(Term term) {
    return occursOutsideEnabled(
        term,
        part -> part instanceof Term.Operation operation && PRIMING.contains(operation.operator()),
        new HashMap<>());
  }

  private static boolean occursOutsideEnabled(
      Term term, Predicate<Term> test, Map<Definition, Boolean> known) {
    if (term instanceof Term.Operation operation && operation.operator() == Operator.ENABLED) {
      return false;
    }
    if (!(term instanceof Term.Call call)) {
      return test.test(term)
          || parts(term).stream().anyMatch(part -> occursOutsideEnabled(part, test, known));
    }
    Definition called = call.definition();
    Boolean inBody = known.get(called);
    if (inBody == null) {
      inBody = occursOutsideEnabled(called.body(), test, known);
      known.put(called, inBody);
    }
    return inBody
        || IntStream.range(0, call.arguments().size())
            .anyMatch(
                i ->
                    occursOutsideEnabled(call.arguments().get(i), test, known)
                        && !isOnlyUnderEnabled(called.parameters().get(i), called.body()));
  }

  /** Returns whether a body contains {@code ENABLED}, and never uses a parameter outside it. */
  private static boolean isOnlyUnderEnabled(Term.Parameter parameter, Term body) {
    return uses(body, Set.of(Operator.ENABLED))
        && !occursOutsideEnabled(
            body,
            part -> part instanceof Term.Local local && local.parameter().equals(parameter),
            new HashMap<>());
  }

  /** Returns whether the searches for lemmas avoid the construct at the root of a term. */
  public static boolean isBeyondSearch(Term term) {
    return term instanceof Term.Unsupported
        || (term instanceof Term.Operation operation && AVOIDED.contains(operation.operator()));
  }

  /** Returns whether a term has an assertion, or a call of a recursive or unknown operator. */
  static boolean mayAssert(Term term) {
    return uses(term, Set.of(Operator.ASSERT))
        || mentions(term, part -> part instanceof Term.Local call && !call.arguments().isEmpty());
  }

  public static boolean isConstant(Term term) {
    return !mentions(term, Term.Variable.class::isInstance);
  }

  /** Returns whether a term, or a definition that it calls, has one of the operators. */
  public static boolean uses(Term term, Set<Operator> operators) {
    return mentions(
        term,
        part ->
            part instanceof Term.Operation operation && operators.contains(operation.operator()));
  }

  /**
   * Repeatedly replaces a call of a definition without parameters by its body. Any other term is
   * returned unchanged.
   */
  public static Term unfold(Term term) {
    return term instanceof Term.Call call && call.arguments().isEmpty()
        ? unfold(call.definition().body())
        : term;
  }

  /** Returns whether the unfolded term has this operator at its root. */
  public static boolean is(Term term, Operator operator) {
    return unfold(term) instanceof Term.Operation operation && operation.operator() == operator;
  }

  /** Returns an operand of the unfolded term. */
  public static Term operand(Term term, int index) {
    return parts(unfold(term)).get(index);
  }

  /** Returns the variables in a nested tuple such as {@code vars}. Other components are ignored. */
  public static List<String> variablesIn(Term tuple) {
    return TermClosure.of(tuple).flatten(Operator.TUPLE).stream()
        .flatMap(
            leaf ->
                leaf.term() instanceof Term.Variable variable
                    ? Stream.of(variable.name())
                    : Stream.empty())
        .toList();
  }

  /** Returns whether a term uses a name that is bound outside it. */
  public static boolean hasFreeNames(Term term) {
    return mentions(
        term,
        part ->
            part instanceof Term.Local local
                && !mentions(term, outer -> binds(outer).contains(local.parameter())));
  }

  /** Returns the names that the root of a term binds. Those of a call are its parameters. */
  public static List<Parameter> binds(Term term) {
    return switch (term) {
      case Term.Call call -> call.definition().parameters();
      case Term.Lambda lambda -> lambda.parameters();
      case Term.Except except -> List.of(except.old());
      case Term.Binder binder ->
          binder.bounds().stream().flatMap(bound -> bound.names().stream()).toList();
      default -> List.of();
    };
  }

  static boolean uses(Term term, Parameter name) {
    return mentions(
        term, part -> part instanceof Term.Local local && local.parameter().equals(name));
  }

  /**
   * Returns whether {@code b} is certainly {@code a} with {@code x} renamed to {@code y}, and
   * neither term uses the other's name.
   */
  static boolean areAlike(Term a, Parameter x, Term b, Parameter y) {
    boolean roots =
        switch (a) {
          case Term.Local p ->
              b instanceof Term.Local q
                  && !p.parameter().equals(y)
                  && q.parameter().equals(p.parameter().equals(x) ? y : p.parameter());
          case Term.Call p ->
              b instanceof Term.Call q
                  && p.definition().equals(q.definition())
                  && !uses(p.definition().body(), x)
                  && !uses(p.definition().body(), y);
          case Term.Operation p -> b instanceof Term.Operation q && p.operator() == q.operator();
          case Term.Numeral p -> b instanceof Term.Numeral q && p.value().equals(q.value());
          case Term.Text p -> b instanceof Term.Text q && p.value().equals(q.value());
          case Term.Variable p -> b instanceof Term.Variable q && p.name().equals(q.name());
          case Term.Constant p -> b instanceof Term.Constant q && p.name().equals(q.name());
          default -> false;
        };
    return roots
        && parts(a).size() == parts(b).size()
        && IntStream.range(0, parts(a).size())
            .allMatch(i -> areAlike(parts(a).get(i), x, parts(b).get(i), y));
  }
}
