package dev.lockstep.observation.internal.shape;

import static dev.lockstep.observation.internal.shape.Shape.Part.ELEMENT;
import static dev.lockstep.observation.internal.shape.Shape.Part.ENTRY;
import static dev.lockstep.observation.internal.shape.Shape.Part.KEY;

import dev.lockstep.observation.internal.shape.Scope.Argument;
import dev.lockstep.observation.internal.shape.Shape.Trait;
import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import dev.lockstep.value.TlaValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Computes the shapes of expressions, by abstract interpretation that ignores conditions on the
 * state. This class is not thread-safe.
 */
final class ExpressionShapes {

  /** The number of terms after which all others count as unknown, as calls can multiply them. */
  private static final int MAX_TERMS = 500_000;

  private static final Shape EMPTY_SET = Shape.of(TlaValue.set(List.of()));
  private static final Shape EMPTY_SEQUENCE = Shape.of(TlaValue.sequence(List.of()));

  /** The shapes with which the variables are read. */
  final Map<String, Shape> variables = new HashMap<>();

  /** The constants, and the definitions to which the configuration gives a value. */
  private final Map<String, Shape> constants = new HashMap<>();

  private int termCount;

  ExpressionShapes(Map<String, TlaValue> constants) {
    constants.forEach((name, value) -> this.constants.put(name, Shape.of(value)));
  }

  /** Returns what a term stands for, after replacing calls and parameters by their meanings. */
  Argument resolve(Term term, Scope scope) {
    Argument given = new Argument(term, scope);
    Argument next = unfold(given);
    return next.equals(given) ? given : resolve(next.term, next.scope);
  }

  /** Returns the body of a call or the argument for a parameter, or else {@code given} itself. */
  Argument unfold(Argument given) {
    Scope scope = given.scope;
    if (given.term instanceof Term.Call call && !constants.containsKey(call.definition().name())) {
      return new Argument(
          call.definition().body(),
          scope.with(call.definition().parameters(), call.arguments(), scope));
    }
    Argument passed =
        given.term instanceof Term.Local local ? scope.arguments().get(local.parameter()) : null;
    if (passed != null
        && passed.term instanceof Term.Lambda lambda
        && given.term instanceof Term.Local local
        && local.arguments().size() == lambda.parameters().size()) {
      return new Argument(
          lambda.body(), passed.scope.with(lambda.parameters(), local.arguments(), scope));
    }
    return passed == null ? given : passed;
  }

  /** Counts a term, and returns whether the analysis may still examine it. */
  boolean mayContinue() {
    return termCount < MAX_TERMS && ++termCount < MAX_TERMS;
  }

  /** Returns whether the constants alone give a condition this truth value. */
  boolean is(boolean truth, Term condition, Scope scope) {
    Argument meant = resolve(condition, scope);
    return switch (meant.term) {
      case Term.Operation not when not.operator() == Operator.NOT ->
          is(!truth, not.operands().getFirst(), meant.scope);
      case Term.Constant constant ->
          Shape.of(TlaValue.of(truth)).equals(constants.get(constant.name()));
      default -> false;
    };
  }

  Shape of(Term term, Scope scope) {
    Argument given = new Argument(term, scope);
    Argument meant = unfold(given);
    if (!mayContinue()) {
      return Shape.UNKNOWN;
    } else if (!meant.equals(given)) {
      meant.shape = meant.shape == null ? of(meant.term, meant.scope) : meant.shape;
      return meant.shape;
    }
    return switch (term) {
      case Term.Numeral number -> Shape.of(TlaValue.of(number.value().intValue()));
      case Term.Text text -> Shape.of(TlaValue.of(text.value()));
      case Term.Variable variable -> variables.getOrDefault(variable.name(), Shape.UNKNOWN);
      case Term.Constant constant -> constants.getOrDefault(constant.name(), Shape.UNKNOWN);
      case Term.Call call -> constants.getOrDefault(call.definition().name(), Shape.UNKNOWN);
      case Term.Local local -> scope.values().getOrDefault(local.parameter(), Shape.UNKNOWN);
      case Term.Operation operation -> operation(operation, scope);
      case Term.Binder binder -> binder(binder, scope);
      case Term.Except except ->
          replaced(
              of(except.base(), scope),
              except.path().stream().map(key -> of(key, scope)).toList(),
              old -> of(except.value(), scope.with(except.old(), old)));
      case Term.Lambda ignored -> Shape.UNKNOWN;
      case Term.Unsupported ignored -> Shape.UNKNOWN;
    };
  }

  /** Returns the scope of a binder's body. */
  Scope inside(Term.Binder binder, Scope outer) {
    Scope scope = outer;
    for (Term.Bound bound : binder.bounds()) {
      Shape element = of(bound.set(), scope).part(ELEMENT);
      for (int index = 0; index < bound.names().size(); index++) {
        Shape shape = bound.tuple() ? element.at(Integer.toString(index + 1)) : element;
        scope = scope.with(bound.names().get(index), shape);
      }
    }
    return scope;
  }

  private Shape binder(Term.Binder binder, Scope scope) {
    Term set = binder.bounds().getFirst().set();
    return switch (binder.kind()) {
      case FORALL, EXISTS -> Shape.BOOLEAN;
      case CHOOSE -> of(set, scope).part(ELEMENT).asRead(SpecShapes.MAX_DEPTH);
      case FILTER -> smaller(of(set, scope));
      case MAP -> Shape.holding(ELEMENT, of(binder.body(), inside(binder, scope)));
      case FUNCTION -> function(binder, scope);
    };
  }

  private Shape function(Term.Binder binder, Scope scope) {
    List<Shape> sets = binder.bounds().stream().map(bound -> of(bound.set(), scope)).toList();
    Shape domain = sets.size() == 1 ? sets.getFirst() : product(sets);
    Shape function;
    if (domain.has(Trait.FIELD_NAMES)) {
      // Operators such as @@ also build records, whose fields must stay apart.
      Term.Parameter key = binder.bounds().getFirst().names().getFirst();
      Map<String, Shape> fields = new HashMap<>();
      for (String name : domain.part(ELEMENT).asKeys()) {
        fields.put(name, of(binder.body(), scope.with(key, Shape.of(TlaValue.of(name)))));
      }
      function = Shape.withFields(fields).with(Trait.RECORD);
    } else {
      function = Shape.map(domain.part(ELEMENT), of(binder.body(), inside(binder, scope)));
    }
    if (sets.size() == 1 && arePositions(binder.bounds().getFirst().set(), scope)) {
      function = function.with(Trait.SEQUENCE);
    }
    return domain.has(Trait.SMALLER_DOMAIN) ? function.with(Trait.LOSES_KEYS) : function;
  }

  /** Returns whether a set is an interval from 1, or the domain of a sequence. */
  private boolean arePositions(Term set, Scope scope) {
    Argument meant = resolve(set, scope);
    if (!(meant.term instanceof Term.Operation operation)) {
      return false;
    }
    return switch (operation.operator()) {
      case RANGE ->
          of(operation.operands().getFirst(), meant.scope).equals(Shape.of(TlaValue.of(1)));
      case DOMAIN -> of(operation.operands().getFirst(), meant.scope).has(Trait.SEQUENCE);
      default -> false;
    };
  }

  private Shape operation(Term.Operation operation, Scope scope) {
    List<Term> terms = operation.operands();
    IntFunction<Shape> operand = index -> of(terms.get(index), scope);
    return switch (operation.operator()) {
      case TRUE, FALSE -> Shape.of(TlaValue.of(operation.operator() == Operator.TRUE));
      case NOT, AND, OR, IMPLIES, EQUIVALENT, EQUAL, NOT_EQUAL, IN, NOT_IN, SUBSETEQ ->
          Shape.BOOLEAN;
      case LESS, AT_MOST, GREATER, AT_LEAST -> Shape.BOOLEAN;
      case PLUS, MINUS, TIMES, DIV, MOD, POWER, CARDINALITY, LEN -> Shape.INTEGER;
      case NEGATE ->
          terms.getFirst() instanceof Term.Numeral number
              ? Shape.of(TlaValue.of(-number.value().intValue()))
              : Shape.INTEGER;
      case IF, CASE ->
          Shape.union(branches(operation, scope).stream().map(branch -> of(branch, scope)));
      case PRIME -> operand.apply(0);
      case BOOLEAN -> Shape.holding(ELEMENT, Shape.BOOLEAN);
      case NAT, INT -> Shape.holding(ELEMENT, Shape.INTEGER.or(Shape.of(TlaValue.of(0))));
      case STRING -> Shape.holding(ELEMENT, Shape.of(TlaValue.of("text")));
      case RANGE -> Shape.holding(ELEMENT, Shape.INTEGER.or(operand.apply(0)));
      case SET ->
          terms.isEmpty()
              ? EMPTY_SET
              : Shape.holding(ELEMENT, Shape.union(terms.stream().map(one -> of(one, scope))));
      case CUP -> operand.apply(0).or(operand.apply(1));
      case CAP, SET_MINUS -> smaller(operand.apply(0));
      case POWER_SET -> Shape.holding(ELEMENT, operand.apply(0).or(EMPTY_SET));
      case UNION -> operand.apply(0).part(ELEMENT);
      case PRODUCT -> product(terms.stream().map(one -> of(one, scope)).toList());
      case APPLY -> entry(operand.apply(0), operand.apply(1));
      case DOMAIN -> domain(operand.apply(0));
      case FUNCTION_SET ->
          Shape.holding(
              ELEMENT, Shape.map(operand.apply(0).part(ELEMENT), operand.apply(1).part(ELEMENT)));
      case RECORD -> record(terms, operand);
      case RECORD_SET ->
          Shape.holding(ELEMENT, record(terms, index -> operand.apply(index).part(ELEMENT)));
      case TUPLE -> tuple(terms.stream().map(one -> of(one, scope)).toList());
      case SEQ ->
          Shape.holding(ELEMENT, sequence(operand.apply(0).part(ELEMENT)).or(EMPTY_SEQUENCE));
      case APPEND -> sequence(operand.apply(0).part(ENTRY).or(operand.apply(1)));
      case CONCAT -> sequence(operand.apply(0).or(operand.apply(1)).part(ENTRY));
      case TAIL, SUB_SEQ, SELECT_SEQ -> sequence(operand.apply(0).part(ENTRY));
      case HEAD -> operand.apply(0).at("1");
      default -> Shape.UNKNOWN;
    };
  }

  /** Returns the branches of an {@code IF} or a {@code CASE} that the constants do not rule out. */
  List<Term> branches(Term.Operation choice, Scope scope) {
    List<Term> terms = choice.operands();
    return IntStream.range(0, terms.size())
        .filter(
            index ->
                index % 2 == 1
                    ? !is(false, terms.get(index - 1), scope)
                    : index == terms.size() - 1 && !is(true, terms.getFirst(), scope))
        .mapToObj(terms::get)
        .toList();
  }

  /** Returns a subset of a set. Its 0 is no evidence, because that may be what is left out. */
  private static Shape smaller(Shape set) {
    Shape subset = set.asRead(SpecShapes.MAX_DEPTH);
    return set.has(Trait.DOMAIN) ? subset.with(Trait.SMALLER_DOMAIN) : subset;
  }

  private static Shape domain(Shape function) {
    Shape keys = Shape.holding(ELEMENT, function.part(KEY)).with(Trait.DOMAIN);
    return function.has(Trait.RECORD) && !function.has(Trait.MAP)
        ? keys.with(Trait.FIELD_NAMES)
        : keys;
  }

  private static Shape entry(Shape function, Shape key) {
    List<String> keys = key.asKeys();
    return keys.isEmpty() ? function.part(ENTRY) : Shape.union(keys.stream().map(function::at));
  }

  private static Shape replaced(Shape function, List<Shape> path, UnaryOperator<Shape> change) {
    if (path.isEmpty()) {
      return change.apply(function);
    }
    Shape key = path.getFirst();
    Shape image = replaced(entry(function, key), path.subList(1, path.size()), change);
    List<String> keys = key.asKeys();
    return function.or(
        keys.size() == 1
            ? Shape.withFields(Map.of(keys.getFirst(), image))
            : Shape.holding(ENTRY, image));
  }

  private static Shape record(List<Term> terms, IntFunction<Shape> operand) {
    Map<String, Shape> fields = new HashMap<>();
    for (int index = 0; index < terms.size(); index += 2) {
      fields.put(((Term.Text) terms.get(index)).value(), operand.apply(index + 1));
    }
    return Shape.withFields(fields).with(Trait.RECORD);
  }

  private static Shape tuple(List<Shape> elements) {
    Map<String, Shape> fields = new HashMap<>();
    elements.forEach(one -> fields.put(Integer.toString(fields.size() + 1), one));
    return elements.isEmpty() ? EMPTY_SEQUENCE : Shape.withFields(fields).with(Trait.SEQUENCE);
  }

  private static Shape product(List<Shape> sets) {
    return Shape.holding(ELEMENT, tuple(sets.stream().map(set -> set.part(ELEMENT)).toList()));
  }

  private static Shape sequence(Shape element) {
    return Shape.holding(ENTRY, element).with(Trait.SEQUENCE);
  }
}
