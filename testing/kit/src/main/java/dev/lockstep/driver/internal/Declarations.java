package dev.lockstep.driver.internal;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The user's statements about calls that take other steps than their own, and about values that are
 * not compared. Instances are immutable.
 *
 * @param internal the operators whose steps the code may take within any call
 * @param expected the internal operators that deserve a warning if the code never takes them
 * @param endings for an action, the other actions as which its call may end
 * @param uncalled the declared actions that the code cannot be asked to take
 * @param wildcard the value of the spec for which the code may show any
 */
public record Declarations(
    Set<String> internal,
    Set<String> expected,
    Map<String, Set<String>> endings,
    Set<String> uncalled,
    Wildcard wildcard) {

  /** No statement: each call is one step of its own action. */
  public static final Declarations NONE =
      new Declarations(Set.of(), Set.of(), Map.of(), Set.of(), Wildcard.NONE);

  /** Returns these declarations with further internal actions. */
  public Declarations withInternal(Collection<String> actions) {
    return new Declarations(
        union(internal, actions), union(expected, actions), endings, uncalled, wildcard);
  }

  /**
   * Returns these declarations with the hidden actions of a mapping, which the code need not have.
   */
  public Declarations withHidden(Collection<String> actions) {
    return new Declarations(union(internal, actions), expected, endings, uncalled, wildcard);
  }

  /** Returns these declarations with further ways for the calls of some actions to end. */
  public Declarations withEndings(Map<String, ? extends Collection<String>> more) {
    Map<String, Set<String>> all = new TreeMap<>(endings);
    more.forEach(
        (action, others) -> {
          Set<String> names = new TreeSet<>(endingsOf(action));
          names.addAll(others);
          names.remove(action);
          all.put(action, names);
        });
    return new Declarations(internal, expected, all, uncalled, wildcard);
  }

  /** Returns these declarations with a value that stands for any. */
  public Declarations withWildcard(Wildcard value) {
    return new Declarations(internal, expected, endings, uncalled, value);
  }

  /** Returns these declarations with each name of an action replaced. */
  public Declarations renamed(UnaryOperator<String> name) {
    UnaryOperator<Set<String>> all =
        names -> names.stream().map(name).collect(Collectors.toCollection(TreeSet::new));
    Map<String, Set<String>> renamed = new TreeMap<>();
    endings.forEach(
        (action, others) ->
            renamed.merge(name.apply(action), all.apply(others), Declarations::union));
    return new Declarations(
        all.apply(internal), all.apply(expected), renamed, all.apply(uncalled), wildcard);
  }

  /** Returns the union of two sets of declarations. */
  public Declarations and(Declarations other) {
    return withHidden(other.internal)
        .withInternal(other.expected)
        .withEndings(other.endings)
        .withWildcard(other.wildcard.token().isPresent() ? other.wildcard : wildcard);
  }

  /** Returns these declarations for code that can be asked to take the given actions. */
  public Declarations forCodeWith(Set<String> callable) {
    Set<String> names = needingNoCall();
    names.removeAll(callable);
    return new Declarations(internal, expected, endings, names, wildcard);
  }

  /** Returns the other actions as which a call of {@code action} may end. */
  public Set<String> endingsOf(String action) {
    return endings.getOrDefault(action, Set.of());
  }

  /** Returns the actions that the code can take without being asked for them. */
  public Set<String> needingNoCall() {
    Set<String> names = new TreeSet<>(internal);
    endings.values().forEach(names::addAll);
    return names;
  }

  /** Returns whether nothing is declared. */
  public boolean isEmpty() {
    return internal.isEmpty() && endings.isEmpty();
  }

  private static Set<String> union(Set<String> some, Collection<String> others) {
    Set<String> all = new TreeSet<>(some);
    all.addAll(others);
    return all;
  }
}
