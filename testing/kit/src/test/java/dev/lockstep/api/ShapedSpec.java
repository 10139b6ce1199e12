package dev.lockstep.api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;

/**
 * Generates a small random spec, and writes its next-state relation in random equivalent shapes.
 * Each formula has a twin in Java, so a test knows the right verdicts without asking an engine.
 */
final class ShapedSpec {

  /** The values of the spec's variables. */
  record State(int x, Set<Integer> s) {
    static final State INITIAL = new State(0, Set.of());

    State plus(int amount) {
      return new State((x + amount) % 3, s);
    }

    State toggled(int element) {
      Set<Integer> changed = new TreeSet<>(s);
      if (!changed.remove(element)) {
        changed.add(element);
      }
      return new State(x, changed);
    }
  }

  /** A state predicate over the parameter {@code k}. */
  record Guard(String text, BiPredicate<State, Integer> holds) {}

  /** A change of the state. It never stutters, so that {@code <<A>>_v} is equivalent to A. */
  record Effect(String text, BiFunction<State, Integer, State> next) {}

  /** An action with the parameter {@code k}, which ranges over {@link #ARGUMENTS}. */
  record Rule(String name, Guard guard, Effect effect) {}

  static final List<Integer> ARGUMENTS = List.of(1, 2);

  private static final List<Guard> GUARDS =
      List.of(
          new Guard("x < 2", (state, k) -> state.x() < 2),
          new Guard("x # k", (state, k) -> state.x() != k),
          new Guard("k \\notin s", (state, k) -> !state.s().contains(k)),
          new Guard("(k \\in s \\/ x = 0)", (state, k) -> state.s().contains(k) || state.x() == 0),
          new Guard("k = 1", (state, k) -> k == 1));

  private static final List<Effect> EFFECTS =
      List.of(
          new Effect("x' = (x + k) % 3 /\\ UNCHANGED s", State::plus),
          new Effect("s' = Toggled(k) /\\ UNCHANGED x", State::toggled),
          new Effect(
              "x' = (x + 1) % 3 /\\ s' = Toggled(k)", (state, k) -> state.plus(1).toggled(k)));

  /**
   * Formulas that are equivalent to the action $A, apart from stuttering. $G is a predicate that
   * the action implies, $P is any predicate, and $N is a new name.
   */
  private static final List<String> SHAPES =
      List.of(
          "IF $G THEN $A ELSE FALSE",
          "IF ~$G THEN FALSE ELSE $A",
          "IF $P THEN $A ELSE $A",
          "CASE $G -> $A [] OTHER -> FALSE",
          "CASE $P -> $A [] ~$P -> $A",
          "LET $N == $A IN $N",
          "LET $N == $G IN $N /\\ $A",
          "$G /\\ $A",
          "$A /\\ $G",
          "($P /\\ $A) \\/ (~$P /\\ $A)",
          "$G /\\ ($G => $A)",
          "($P => $A) /\\ (~$P => $A)",
          "[$A]_<<x, s>>",
          "<<$A>>_<<x, s>>",
          "$A /\\ x' \\in 0..2",
          "\\E $N \\in BOOLEAN : $N /\\ $A",
          "Same($A)",
          "When($G, $A)",
          "Either(FALSE, $A)");

  /** The shapes that also keep an unguarded action from being taken if $G is false. */
  private static final List<String> GUARDING_SHAPES =
      SHAPES.stream().filter(shape -> shape.contains("$G")).toList();

  private final Random random;
  private final List<Rule> rules = new ArrayList<>();
  private int names;

  ShapedSpec(Random random) {
    this.random = random;
    for (String name : List.of("Left", "Middle", "Right")) {
      rules.add(new Rule(name, pick(GUARDS), pick(EFFECTS)));
    }
  }

  List<Rule> rules() {
    return rules;
  }

  /**
   * Writes the spec into a new folder, and returns its root module.
   *
   * @param depth the maximum number of shapes around one formula
   * @param prefix {@code "I!"} to reach the actions through an instance, or else the empty string
   */
  Path write(Path folder, int depth, String prefix) throws IOException {
    List<String> actions = new ArrayList<>();
    List<String> groups = new ArrayList<>();
    List<String> disjuncts = new ArrayList<>();
    boolean isHistoryShared = random.nextBoolean();
    for (Rule rule : rules) {
      String guard = rule.guard().text();
      String step = prefix + rule.name() + "(k)";
      if (depth > 0 && prefix.isEmpty() && random.nextInt(5) == 0) {
        step = "Apply(" + rule.name() + ", k)";
      }
      boolean isGuardInNext = depth > 0 && random.nextInt(3) == 0;
      if (isGuardInNext) {
        step = fill(pick(GUARDING_SHAPES), step, guard);
      }
      actions.add(
          "%s(k) == %s /\\ %s"
              .formatted(rule.name(), isGuardInNext ? "TRUE" : guard, rule.effect().text()));
      step = reshape(step, guard, depth);
      if (depth > 0 && random.nextInt(4) == 0) {
        groups.add("Do%s(k) == %s".formatted(rule.name(), step));
        step = reshape("Do%s(k)".formatted(rule.name()), guard, 1);
      }
      disjuncts.add("(\\E k \\in 1..2 : %s)".formatted(isHistoryShared ? step : withHistory(step)));
    }
    Collections.shuffle(disjuncts, random);
    String next = String.join("\n  \\/ ", disjuncts);
    if (isHistoryShared) {
      next = withHistory(reshape("(" + next + ")", "TRUE", Math.min(depth, 1)));
    }
    Files.createDirectories(folder);
    Files.writeString(folder.resolve("Base.tla"), baseModule(actions));
    Files.writeString(folder.resolve("Shaped.cfg"), "INIT Init NEXT Next CHECK_DEADLOCK FALSE");
    String head =
        prefix.isEmpty() ? "EXTENDS Base" : "EXTENDS Naturals\nVARIABLES x, s\nI == INSTANCE Base";
    return Files.writeString(folder.resolve("Shaped.tla"), rootModule(head, groups, next));
  }

  private static String baseModule(List<String> actions) {
    return """
    ---- MODULE Base ----
    EXTENDS Naturals
    VARIABLES x, s
    Toggled(k) == IF k \\in s THEN s \\ {k} ELSE s \\cup {k}
    %s
    ====
    """
        .formatted(String.join("\n", actions));
  }

  private static String rootModule(String head, List<String> groups, String next) {
    return """
    ---- MODULE Shaped ----
    %s
    VARIABLE history
    Same(action) == action
    When(condition, action) == condition /\\ action
    Either(one, other) == one \\/ other
    Apply(Operator(_), argument) == Operator(argument)
    %s
    Init == x = 0 /\\ s = {} /\\ history = 0
    Next == %s
    ====
    """
        .formatted(head, String.join("\n", groups), next);
  }

  private String withHistory(String action) {
    String update = pick(List.of("UNCHANGED history", "history' = 1 - history"));
    return random.nextBoolean() ? action + " /\\ " + update : update + " /\\ " + action;
  }

  private String reshape(String action, String guard, int depth) {
    String shaped = action;
    for (int i = depth == 0 ? 0 : 1 + random.nextInt(depth); i > 0; i--) {
      shaped = fill(pick(SHAPES), shaped, guard);
    }
    return shaped;
  }

  private String fill(String shape, String action, String guard) {
    return ("(" + shape + ")")
        .replace("$N", "local" + names++)
        .replace("$G", "(" + guard + ")")
        .replace("$P", pick(List.of("(x = 1)", "(s = {})")))
        .replace("$A", action);
  }

  <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
