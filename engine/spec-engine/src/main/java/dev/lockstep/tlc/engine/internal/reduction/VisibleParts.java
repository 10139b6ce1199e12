package dev.lockstep.tlc.engine.internal.reduction;

import dev.lockstep.tlc.engine.internal.reduction.Expression.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The parts of the variables whose values can be recovered from the value of a VIEW. */
final class VisibleParts {

  /** A variable or a part of it, such as {@code log[i].term} or {@code Len(log)}. */
  private record Part(String variable, List<Selector> path) {
    Part select(Selector selector) {
      return new Part(variable, Stream.concat(path.stream(), Stream.of(selector)).toList());
    }
  }

  private final ModelFormulas model;
  private final Map<String, Set<List<Selector>>> paths = new HashMap<>();

  /** The components of the view that are not parts of variables, such as {@code x - y}. */
  private final List<Expression> summaries = new ArrayList<>();

  private final Set<Expression> uncertainFunctions = new LinkedHashSet<>();

  VisibleParts(ModelFormulas model) {
    this.model = model;
    add(model.view(), List.of());
  }

  /** Returns the paths to the visible parts of a variable. */
  Set<List<Selector>> of(String variable) {
    return paths.getOrDefault(variable, Set.of());
  }

  boolean shows(String variable, List<Selector> path) {
    for (List<Selector> shown : of(variable)) {
      if (shown.size() <= path.size()
          && IntStream.range(0, shown.size()).allMatch(i -> shown.get(i).includes(path.get(i)))) {
        return true;
      }
    }
    return false;
  }

  boolean showsAllOf(String variable) {
    return of(variable).contains(List.<Selector>of());
  }

  boolean isSummary(Expression expression) {
    return summaries.stream().anyMatch(expression::isSameWithoutPrimes);
  }

  /**
   * Returns each {@code f} in a component {@code [i \in S |-> f[i]]} whose domain may be larger
   * than {@code S}. The other methods assume that it is not.
   */
  Set<Expression> uncertainFunctions() {
    return uncertainFunctions;
  }

  /** Adds a component that lies within the functions that bind {@code indices}. */
  private void add(Expression component, List<Expression> indices) {
    Part part = partOf(component, indices);
    if (part != null) {
      add(part);
    } else if (isTuple(component) || component.is(Kind.RECORD)) {
      component.operands().forEach(operand -> add(operand, indices));
    } else {
      summaries.add(component);
      if (component.is(Kind.FUNCTION)) {
        add(
            component.last(),
            Stream.concat(indices.stream(), component.boundNames().stream()).toList());
      } else if (component.is(Kind.EXCEPT)) {
        addExcept(component, indices);
      }
    }
  }

  private void add(Part part) {
    paths.computeIfAbsent(part.variable(), variable -> new LinkedHashSet<>()).add(part.path());
    for (int i = 0; i < part.path().size(); i++) {
      if (part.path().get(i) instanceof Selector.OtherKeys) {
        add(new Part(part.variable(), part.path().subList(0, i)).select(new Selector.Domain()));
      }
    }
  }

  private static boolean isTuple(Expression component) {
    return component.is(Kind.TUPLE)
        || (component.applies("\\o") && isTuple(component.first()) && isTuple(component.last()));
  }

  private void addExcept(Expression component, List<Expression> indices) {
    Set<String> overwritten = new HashSet<>();
    Expression base = component;
    for (; base.is(Kind.EXCEPT); base = base.first()) {
      String key = base.operand(1).literal();
      if (key == null) {
        return;
      } else if (overwritten.add(key) && readsOnlyOldValue(base.last(), base)) {
        // Any other part would be lost if the key were not in the domain.
        add(base.last(), indices);
      }
    }
    Part part = partOf(base, indices);
    if (part != null) {
      add(part.select(new Selector.OtherKeys(overwritten)));
    }
  }

  private static boolean readsOnlyOldValue(Expression value, Expression except) {
    Expression function = except;
    while (function.is(Kind.EXCEPT)) {
      function = function.first();
    }
    return (value.is(Kind.APPLY)
            && value.first().isSame(function)
            && value.last().isSame(except.operand(1)))
        || (!value.is(Kind.VARIABLE)
            && value.operands().stream().allMatch(operand -> readsOnlyOldValue(operand, except)));
  }

  /** Returns the part that an expression selects if it uses each index once, or else null. */
  private @Nullable Part partOf(Expression selection, List<Expression> indices) {
    if (selection.is(Kind.VARIABLE)) {
      return indices.isEmpty() ? new Part(selection.name(), List.of()) : null;
    }
    Selector selector = Selector.appliedBy(selection);
    List<Expression> unused = new ArrayList<>(indices);
    boolean isIndexed = selector instanceof Selector.OtherKeys;
    if (selector == null || (isIndexed && !unused.remove(selection.last()))) {
      return null;
    }
    Part whole = partOf(selection.first(), unused);
    if (whole != null && isIndexed && !isDomain(selection.last().first(), selection.first())) {
      uncertainFunctions.add(selection.first());
    }
    return whole == null ? null : whole.select(selector);
  }

  private boolean isDomain(Expression set, Expression function) {
    if (set.is(Kind.DOMAIN) && set.first().isSame(function)) {
      return true;
    } else if (set.applies("..")
        && set.first().isNumber(low -> low == 1)
        && set.last().applies("Len")) {
      return set.last().first().isSame(function);
    }
    return function.is(Kind.VARIABLE)
        && set.variables().isEmpty()
        && model.allAssignments(
            function.name(),
            assignment ->
                assignment.is(Kind.EQUAL)
                    ? keepsDomain(assignment.last(), function.name(), set)
                    : assignment.last().is(Kind.FUNCTION_SET)
                        && assignment.last().first().isSame(set));
  }

  /** Returns whether the new value of a variable has the domain {@code set} if the old one has. */
  private static boolean keepsDomain(Expression value, String variable, Expression set) {
    return switch (value.kind()) {
      case EXCEPT -> keepsDomain(value.first(), variable, set);
      case IF ->
          keepsDomain(value.operand(1), variable, set) && keepsDomain(value.last(), variable, set);
      case FUNCTION -> value.boundNames().size() == 1 && value.first().first().isSame(set);
      default -> value.isVariable(variable);
    };
  }
}
