package dev.lockstep.tlc.engine.internal.reduction;

import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.engine.internal.interpreted.ModelReductions;
import dev.lockstep.tlc.engine.internal.reduction.Expression.Kind;
import dev.lockstep.tlc.engine.internal.symmetry.FormulaDependencies;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.Value;

/**
 * Finds out which expressions may contain a model value that the SYMMETRY permutes. It follows each
 * value back through the assignments to the constants. This class is not thread-safe.
 */
final class SymmetricValues {

  /** The length at which a path is cut, so that a search ends even if values nest without limit. */
  private static final int MAX_PATH_LENGTH = 6;

  private record Part(Expression expression, List<Selector> path) {}

  private record VariablePart(String variable, List<Selector> path) {}

  private final LoadedSpec spec;
  private final ModelFormulas model;
  private final List<Map<TlaValue, TlaValue>> permutations = new ArrayList<>();
  private final Set<TlaValue> permuted = new HashSet<>();
  private final IdentityHashMap<Value, Optional<List<TlaValue>>> sources = new IdentityHashMap<>();
  private final Map<TlaValue, Boolean> isInvariant = new HashMap<>();

  /** The parts that have no symmetric value, or that the current search has reached. */
  private final Set<Record> visited = new HashSet<>();

  SymmetricValues(LoadedSpec spec, ModelFormulas model) {
    this.spec = spec;
    this.model = model;
    Set<List<String>> cosets = new HashSet<>();
    for (Map<String, String> names :
        ModelReductions.of(spec.tool(), spec.modelValues()).permutations()) {
      TreeMap<String, String> moved = new TreeMap<>(names);
      moved.entrySet().removeIf(pair -> pair.getKey().equals(pair.getValue()));
      // One permutation for each least moved value and its image is enough to generate the group.
      if (!moved.isEmpty()
          && cosets.add(List.of(moved.firstKey(), moved.firstEntry().getValue()))) {
        Map<TlaValue, TlaValue> permutation = new HashMap<>();
        moved.forEach(
            (from, to) ->
                permutation.put(new TlaValue.ModelValue(from), new TlaValue.ModelValue(to)));
        permutations.add(permutation);
        permuted.addAll(permutation.keySet());
      }
    }
  }

  /** Returns whether no permutation changes a constant, or a set that lists model values. */
  boolean isInvariant(Expression constant) {
    if (constant.is(Kind.SET)) {
      return constant.operands().stream().allMatch(element -> element.literal() != null)
          && isInvariant(
              TlaValue.set(
                  constant.operands().stream()
                      .map(element -> spec.values().fromTlc(element.constant().value()))
                      .toList()));
    }
    return sources(constant)
        .filter(values -> values.stream().allMatch(this::isInvariant))
        .isPresent();
  }

  private boolean isInvariant(TlaValue constant) {
    return isInvariant.computeIfAbsent(
        constant,
        value -> permutations.stream().allMatch(each -> value.renamed(each).equals(value)));
  }

  private Optional<List<TlaValue>> sources(Expression expression) {
    Expression.Constant constant = expression.constant();
    return sources.computeIfAbsent(
        constant.value(), value -> FormulaDependencies.sourcesOf(spec, value, constant.symbol()));
  }

  /** Returns whether the value of an expression never contains a symmetric model value. */
  boolean areAbsentFrom(Expression expression) {
    boolean areAbsent = lacks(expression, List.of());
    if (!areAbsent) {
      visited.clear();
    }
    return areAbsent;
  }

  private boolean allLack(List<Expression> expressions, List<Selector> path) {
    for (Expression expression : expressions) {
      if (!lacks(expression, path)) {
        return false;
      }
    }
    return true;
  }

  private boolean lacks(Expression expression, List<Selector> fullPath) {
    List<Selector> path = fullPath.subList(0, Math.min(fullPath.size(), MAX_PATH_LENGTH));
    if (!visited.add(
        expression.is(Kind.VARIABLE)
            ? new VariablePart(expression.name(), path)
            : new Part(expression, path))) {
      return true;
    }
    List<Expression> operands = expression.operands();
    List<Selector> rest = Selector.rest(path);
    return switch (expression.kind()) {
      case AND, OR, NOT, IMPLIES, EQUAL, IN, EXISTS, FORALL, ENABLED -> true;
      case CONSTANT -> constantLacks(expression, path);
      case VARIABLE ->
          model.allAssignments(
              expression.name(),
              each -> lacks(each.last(), each.is(Kind.IN) ? inElements(path) : path));
      case BOUND -> !operands.isEmpty() && lacks(expression.first(), inElements(path));
      case PRIME, CHOOSE -> lacks(expression.first(), path);
      case FILTER -> lacks(expression.first(), rest);
      case MAP -> lacks(expression.last(), rest);
      case SET -> allLack(operands, rest);
      case IF -> allLack(operands.subList(1, operands.size()), path);
      case APPLY -> lacks(expression.first(), Selector.of(expression.last()).then(path));
      case DOMAIN -> lacks(expression.first(), List.of(new Selector.Domain()));
      case TUPLE ->
          allLack(path.isEmpty() ? operands : path.getFirst().componentsOf(expression), rest);
      case RECORD ->
          allLack(path.isEmpty() ? operands : path.getFirst().fieldsOf(expression), rest);
      case FUNCTION -> entriesLack(expression.boundNames(), List.of(expression.last()), path);
      case FUNCTION_SET ->
          entriesLack(List.of(expression.first()), List.of(), rest)
              && (isDomain(rest) || lacks(expression.last(), inElements(Selector.rest(rest))));
      case EXCEPT ->
          lacks(expression.first(), path)
              && ((!path.isEmpty() && !path.getFirst().maySelect(operands.get(1)))
                  || lacks(expression.last(), rest));
      case OPERATOR -> operatorLacks(expression, path);
      case ASYMMETRIC_OPERATOR -> allLack(operands, List.of());
      default -> false;
    };
  }

  private boolean operatorLacks(Expression expression, List<Selector> path) {
    List<Expression> operands = expression.operands();
    List<Selector> anyPosition =
        path.isEmpty() || isDomain(path) ? path : Selector.anyKey().then(Selector.rest(path));
    return switch (expression.name()) {
      case "+",
          "-",
          "*",
          "%",
          "^",
          "\\div",
          "..",
          "<",
          ">",
          "\\leq",
          "\\geq",
          "\\subseteq",
          "Len",
          "Cardinality",
          "javaGreatest",
          "javaLeast" ->
          true;
      case "\\union", "@@", "TLCEval" -> allLack(operands, path);
      case "\\", "\\intersect" -> lacks(expression.first(), path);
      case "SUBSET" -> lacks(expression.first(), Selector.rest(path));
      case "UNION" -> lacks(expression.first(), inElements(path));
      case "Head" -> lacks(expression.first(), Selector.anyKey().then(path));
      case "javaImage" -> lacks(expression.first(), Selector.anyKey().then(Selector.rest(path)));
      case ":>" -> entriesLack(List.of(expression.first()), List.of(expression.last()), path);
      case "Tail", "SubSeq", "SelectSeq" ->
          isDomain(path) || lacks(expression.first(), anyPosition);
      case "\\o" -> isDomain(path) || allLack(operands, anyPosition);
      case "Append" ->
          isDomain(path)
              || (lacks(expression.first(), anyPosition)
                  && lacks(expression.last(), Selector.rest(path)));
      default -> allLack(operands, List.of());
    };
  }

  private boolean entriesLack(List<Expression> keys, List<Expression> values, List<Selector> path) {
    return ((!path.isEmpty() && !isDomain(path)) || allLack(keys, List.of()))
        && (isDomain(path) || allLack(values, Selector.rest(path)));
  }

  private boolean constantLacks(Expression constant, List<Selector> path) {
    if (!path.isEmpty()
        && constant.constant().value() instanceof FcnRcdValue function
        && path.getFirst().selectsValues()) {
      return Stream.of(function.values)
          .allMatch(
              value ->
                  constantLacks(
                      new Expression(
                          Kind.CONSTANT,
                          "",
                          List.of(),
                          constant.location(),
                          new Expression.Constant(value, null)),
                      Selector.rest(path)));
    }
    return sources(constant)
        .filter(
            values ->
                values.stream().allMatch(value -> Collections.disjoint(value.atoms(), permuted)))
        .isPresent();
  }

  private static boolean isDomain(List<Selector> path) {
    return !path.isEmpty() && path.getFirst() instanceof Selector.Domain;
  }

  private static List<Selector> inElements(List<Selector> path) {
    return new Selector.Elements().then(path);
  }
}
