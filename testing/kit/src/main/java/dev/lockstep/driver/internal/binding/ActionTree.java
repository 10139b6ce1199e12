package dev.lockstep.driver.internal.binding;

import dev.lockstep.driver.internal.contract.DriverException;
import dev.lockstep.kit.internal.Texts;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.internal.names.ActionNames;
import dev.lockstep.tlc.internal.names.ActionNames.Operator;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The operators that the next-state relation reaches, seen as the levels at which a driver can bind
 * it. Instances are immutable and thread-safe.
 */
public final class ActionTree {

  /** The entry in a list of choices which says that the code makes all other choices itself. */
  public static final String OTHER_CHOICES = "_";

  private final ActionNames names;
  private final Map<String, Operator> operators;

  /** Creates the tree of a spec. If it is a view, the tree still has the labels of the spec. */
  public ActionTree(Spec spec) {
    this.names = ActionNames.of(ActionNames.of(spec).view(Map.of()));
    this.operators = names.operators();
  }

  /** Returns the operator with this name, which must exist. */
  public Operator get(String name) {
    return Objects.requireNonNull(operators.get(name), name);
  }

  /** Returns the names of the operators that satisfy a condition. */
  public SortedSet<String> names(Predicate<Operator> condition) {
    return operators.values().stream()
        .filter(condition)
        .map(Operator::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns whether the next-state relation reaches an operator with this name. */
  public boolean has(String name) {
    return operators.containsKey(name);
  }

  String root() {
    return names.root();
  }

  /** Returns whether a driver can leave an action out without leaving any state untested. */
  public boolean isOptional(String name) {
    return below(name, any -> true).stream()
        .map(this::get)
        .filter(each -> each.name().equals(name) || (each.isLabel() && !get(name).isDisabled()))
        .allMatch(each -> each.isDisabled() || each.onlyStutters());
  }

  /**
   * Returns whether no code can stand for an action. The PlusCal translator adds {@code
   * Terminating} only to keep TLC from reporting a deadlock.
   */
  public boolean isWithoutCode(String name) {
    return get(name).isDisabled()
        || (get(name).onlyStutters() && lastPart(name).equals("Terminating"));
  }

  /** Returns the only operator whose name is {@code name} after its instances, or else the name. */
  public String fullName(String name) {
    SortedSet<String> qualified = names(each -> lastPart(each.name()).equals(name));
    return has(name) || qualified.size() != 1 ? name : qualified.first();
  }

  /** Returns a name without the names of the instances that qualify it. */
  public static String lastPart(String name) {
    return name.substring(name.lastIndexOf('!') + 1);
  }

  /**
   * Checks that the spec has some actions, and that each makes the choices that are listed for it.
   *
   * @param where the option or field that lists them, for the error message
   */
  public void check(String where, Map<String, List<String>> actions) throws DriverException {
    for (Map.Entry<String, List<String>> entry : new TreeMap<>(actions).entrySet()) {
      String action = entry.getKey();
      if (!has(action)) {
        throw new DriverException(
            "%s: the spec has no action %s%s"
                .formatted(where, action, Texts.didYouMean(action, operators.keySet())),
            "Its actions are: " + String.join(", ", names(Operator::isLabel)) + ".");
      }
      List<String> choices = get(action).choices();
      for (String choice : appended(entry.getValue())) {
        if (!choices.contains(choice)) {
          throw new DriverException(
              "%s: %s does not choose %s with \\E".formatted(where, action, choice),
              "Its choices are (" + String.join(", ", choices) + ").");
        }
      }
    }
  }

  /** Returns the choices of a declaration whose values are appended to the arguments. */
  public static List<String> appended(List<String> choices) {
    return choices.stream().filter(choice -> !choice.equals(OTHER_CHOICES)).toList();
  }

  /** Returns the names without any choices. */
  public static Map<String, List<String>> withoutChoices(Collection<String> names) {
    Map<String, List<String>> actions = new TreeMap<>();
    names.forEach(name -> actions.put(name, List.of()));
    return actions;
  }

  /** Returns the given names, and all labels that lie outside them. */
  Set<String> withOtherLabels(Set<String> given) {
    Set<String> all = new TreeSet<>(given);
    below(root(), name -> !given.contains(name) || get(name).isLabel()).stream()
        .filter(name -> get(name).isLabel())
        .forEach(all::add);
    return all;
  }

  /**
   * Returns the given names, and the labels of all steps that they do not cover. The helper of an
   * action does not cover it if the helper is also an action of its own, as {@code Send} may be
   * beside a {@code Crash} that applies it.
   */
  public SortedSet<String> labels(Set<String> bound) {
    Set<String> kept = new HashSet<>(bound);
    for (String name : below(root(), each -> !bound.contains(each))) {
      List<String> inside = below(name, any -> true).stream().filter(bound::contains).toList();
      if (get(name).isLabel()
          && !name.equals(root())
          && !inside.isEmpty()
          && inside.stream().allMatch(inner -> get(inner).isLabel())) {
        kept.add(name);
      }
    }
    return new TreeSet<>(names.view(withoutChoices(kept)).actionLabels());
  }

  /**
   * Selects the actions of a class without annotations from the operators after which its methods
   * are named. Such a class may have helpers with the names of other operators. So methods for the
   * labels come first if they suffice, and otherwise the outermost method wins.
   *
   * @param exempt the operators that need no method
   * @param unsupported those among them whose methods must not be called
   */
  public Set<String> select(Set<String> methods, Set<String> exempt, Set<String> unsupported) {
    Set<String> selected = names(each -> each.isLabel() && !unsupported.contains(each.name()));
    if (methods.containsAll(selected)) {
      return selected;
    }
    selected.clear();
    // An action that the code may also take by itself is still tested through its method.
    for (String internal : exempt) {
      below(internal, name -> !unsupported.contains(name)).stream()
          .filter(name -> name.equals(internal) || get(name).isLabel())
          .filter(name -> methods.contains(name) && !unsupported.contains(name))
          .forEach(selected::add);
    }
    new Selection(methods, exempt, selected).visit(root());
    if (methods.contains(root()) && !coversAllSteps(selected, exempt)) {
      return Set.of(root());
    }
    // A helper that stands for one action must not take the steps of another that applies it too.
    for (String outer : List.copyOf(selected)) {
      if (!outer.equals(root())) {
        below(outer, any -> true).stream()
            .filter(inner -> !inner.equals(outer) && !exempt.contains(inner))
            .filter(inner -> !get(inner).isPrincipal())
            .forEach(selected::remove);
      }
    }
    return selected;
  }

  private boolean coversAllSteps(Set<String> selected, Set<String> exempt) {
    Set<String> bound = new HashSet<>(selected);
    bound.addAll(exempt);
    return labels(bound).stream().allMatch(name -> bound.contains(name) || isOptional(name));
  }

  /**
   * Returns the selected actions together with their <i>wrappers</i>. A wrapper, such as {@code
   * Reset == Set(0)}, applies only actions that the next-state relation also reaches in another
   * way. An action is dropped if its wrappers take all of its steps.
   *
   * @param candidates the operators that have a suitable method
   */
  public Set<String> withWrappers(Set<String> selected, Set<String> candidates) {
    Set<String> all = new TreeSet<>(selected);
    Set<String> outside = reachedOutside(Set.of(), selected);
    for (String name : candidates) {
      if (!outside.contains(name) || name.equals(root()) || get(name).isLabel()) {
        continue;
      }
      Set<String> inner = below(name, each -> !selected.contains(each));
      inner.retainAll(selected);
      if (!inner.isEmpty() && reachedOutside(Set.of(name), selected).containsAll(inner)) {
        all.add(name);
      }
    }
    Set<String> wrappers = new HashSet<>(all);
    wrappers.removeAll(selected);
    all.retainAll(reachedOutside(wrappers, Set.of()));
    return all;
  }

  /** Returns the operators that are reached without entering a wrapper or an action's helpers. */
  private Set<String> reachedOutside(Set<String> wrappers, Set<String> actions) {
    return below(
        root(),
        name -> name.equals(root()) || !(wrappers.contains(name) || actions.contains(name)));
  }

  /** A traversal of the tree that collects the selected operators. */
  private final class Selection {
    private final Set<String> methods;
    private final Set<String> exempt;
    private final Set<String> selected;
    private final Set<String> visited = new HashSet<>();

    Selection(Set<String> methods, Set<String> exempt, Set<String> selected) {
      this.methods = methods;
      this.exempt = exempt;
      this.selected = selected;
    }

    void visit(String name) {
      if (!visited.add(name) || (exempt.contains(name) && !name.equals(root()))) {
        return;
      }
      Operator operator = get(name);
      List<String> labels =
          below(name, each -> !exempt.contains(each)).stream()
              .filter(each -> get(each).isLabel() && !exempt.contains(each))
              .toList();
      boolean suffices =
          !labels.isEmpty()
              && (operator.isLabel() || isAboveLabels(name))
              && labels.stream().anyMatch(methods::contains)
              && labels.stream().allMatch(each -> methods.contains(each) || isOptional(each));
      if (suffices) {
        labels.stream().filter(methods::contains).forEach(selected::add);
      } else if (methods.contains(name) && !name.equals(root())) {
        selected.add(name);
      } else if (!isOptional(name)) {
        if (methods.contains(name) && operator.isLabel()) {
          selected.add(name);
        }
        operator.enclosed().forEach(this::visit);
      }
    }

    private boolean isAboveLabels(String name) {
      return below(root(), each -> !get(each).isLabel() || each.equals(root())).contains(name);
    }
  }

  /** Returns an action with its parameters, such as {@code Add(k)}. */
  public String signature(String name) {
    return name + "(" + String.join(", ", get(name).parameters()) + ")";
  }

  /** Returns a clause about the other operators that can stand for an action, or nothing. */
  public String alternatives(String action) {
    List<String> enclosing =
        names(other -> !other.name().equals(action)).stream()
            .filter(other -> !other.equals(root()) || get(other).isLabel())
            .filter(other -> below(other, any -> true).contains(action))
            .toList();
    List<String> parts =
        get(action).hasOwnSteps()
            ? List.of()
            : get(action).enclosed().stream().filter(part -> !isOptional(part)).toList();
    List<String> options = new ArrayList<>();
    if (!parts.isEmpty()) {
      options.add("its parts " + signatures(parts, " and "));
    }
    if (!enclosing.isEmpty()) {
      options.add("the enclosing " + signatures(enclosing, " or "));
    }
    return options.isEmpty() ? "" : "; you can also bind " + String.join(", or ", options);
  }

  /** Lists operators, without the short forms of those that belong to an instance. */
  private String signatures(List<String> listed, String separator) {
    return listed.stream()
        .filter(name -> listed.stream().noneMatch(other -> other.endsWith("!" + name)))
        .map(this::signature)
        .collect(Collectors.joining(separator));
  }

  /** Returns an operator and those that it reaches through operators that may be entered. */
  private Set<String> below(String name, Predicate<String> mayEnter) {
    Set<String> found = new LinkedHashSet<>(List.of(name));
    List<String> pending = new ArrayList<>(found);
    while (!pending.isEmpty()) {
      String next = pending.removeLast();
      if (mayEnter.test(next)) {
        get(next).enclosed().stream().filter(found::add).forEach(pending::add);
      }
    }
    return found;
  }
}
