package dev.lockstep.prover.internal.lemma;

import com.google.common.collect.Lists;
import dev.lockstep.prover.internal.formula.Formula;
import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tells apart the kinds of numbers in a spec, such as ballots and indexes. Two numbers are of one
 * sort if the spec compares them, or copies one to the other. A number is known by the name of its
 * variable, constant or field. This class is not thread-safe.
 */
final class NumberSorts {

  /** The name of a value that has no sort of its own, such as a numeral. */
  private static final String NONE = "";

  private final Map<String, String> parents = new HashMap<>();
  private final Set<String> numeric = new HashSet<>();
  private final Map<Formula.Local, String> locals = new HashMap<>();

  /** The names of the values of definitions without parameters, whose bodies may be large. */
  private final Map<String, String> definitions = new HashMap<>();

  private boolean learning = true;
  private boolean mixed;

  NumberSorts(List<Formula> formulas) {
    formulas.forEach(this::nameOf);
    List.copyOf(numeric).forEach(name -> numeric.add(root(name)));
    learning = false;
  }

  /** Returns whether an atom over these bound names relates numbers of different sorts. */
  boolean mixes(Formula atom, List<Range.Bound> bounds) {
    bounds.forEach(bound -> locals.put(bound.local(), nameOf(bound.set())));
    mixed = false;
    nameOf(atom);
    return mixed;
  }

  /** Returns the name of a value or of its items, and links the names that the formula relates. */
  private String nameOf(Formula formula) {
    if (learning || !(formula instanceof Formula.Named named) || !named.arguments().isEmpty()) {
      return nameOfBody(formula);
    }
    String name = definitions.get(named.name());
    if (name == null) {
      name = nameOfBody(named);
      definitions.put(named.name(), name);
    }
    return name;
  }

  private String nameOfBody(Formula formula) {
    return switch (formula.unfolded()) {
      case Formula.Variable variable -> variable.name();
      case Formula.Constant constant -> constant.name();
      case Formula.Local local -> locals.getOrDefault(local, NONE);
      case Formula.Operation operation -> nameOf(operation.operator(), operation.operands());
      case Formula.Update(Formula function, Formula key, Formula value) ->
          link(item(function, key), nameOf(value));
      case Formula.Binder binder -> {
        String element = nameOf(binder.set());
        locals.put(binder.local(), element);
        String body = nameOf(binder.body());
        yield binder.kind() == Term.Binder.Kind.FILTER || binder.kind() == Term.Binder.Kind.CHOOSE
            ? element
            : body;
      }
      default -> NONE;
    };
  }

  private String nameOf(Operator operator, List<Formula> x) {
    return switch (operator) {
      case UNCHANGED -> NONE;
      case APPLY -> item(x.get(0), x.get(1));
      case DOMAIN -> keyOf(x.getFirst());
      case LEN -> number(keyOf(x.getFirst()));
      case SUB_SEQ -> {
        link(number(keyOf(x.getFirst())), linkAll(x.subList(1, x.size())));
        yield nameOf(x.getFirst());
      }
      case PLUS, MINUS, TIMES, DIV, MOD, RANGE -> number(linkAll(x));
      case LESS, AT_MOST, GREATER, AT_LEAST -> {
        number(linkAll(x));
        yield NONE;
      }
      case EQUAL, NOT_EQUAL, IN, NOT_IN, SUBSETEQ -> {
        linkAll(x);
        yield NONE;
      }
      case RECORD, RECORD_SET -> {
        Lists.partition(x, 2).forEach(field -> link(fieldOf(field.get(0)), nameOf(field.get(1))));
        yield NONE;
      }
      case STEP_OR_STUTTER, STEP_AND_CHANGE -> nameOf(x.getFirst());
      case AND, OR, NOT, IMPLIES, EQUIVALENT, CARDINALITY -> {
        x.forEach(this::nameOf);
        yield NONE;
      }
      default -> linkAll(x);
    };
  }

  private static String fieldOf(Formula key) {
    return key instanceof Formula.Text(String name) ? "." + name : NONE;
  }

  private String item(Formula function, Formula key) {
    link(keyOf(function), nameOf(key));
    return key instanceof Formula.Text ? fieldOf(key) : nameOf(function);
  }

  /** Returns the name of the keys of a function. */
  private String keyOf(Formula function) {
    String items = nameOf(function);
    boolean isInner = function.is(Operator.APPLY) && !(function.part(1) instanceof Formula.Text);
    return items.isEmpty() ? NONE : items + (isInner ? "[][]" : "[]");
  }

  private String number(String name) {
    if (learning) {
      numeric.add(name);
    }
    return name;
  }

  private String linkAll(List<Formula> formulas) {
    return formulas.stream().map(this::nameOf).reduce(NONE, this::link);
  }

  private String link(String one, String other) {
    if (one.isEmpty() || other.isEmpty()) {
      return one + other;
    }
    if (!root(one).equals(root(other))) {
      if (learning) {
        parents.put(root(other), root(one));
      } else {
        mixed |= numeric.contains(root(one)) && numeric.contains(root(other));
      }
    }
    return one;
  }

  private String root(String name) {
    String parent = parents.get(name);
    return parent == null ? name : root(parent);
  }
}
