package dev.lockstep.prover.internal.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A small random spec with random fairness, liveness properties and hints. Most actions and ranks
 * lead towards the same few goals, so that many false properties are nearly provable.
 */
final class RandomLiveSpec {
  static final String MODULE = "Generated";
  static final String PROOF_MODULE = "GeneratedProof";

  /**
   * A liveness property.
   *
   * @param hints the definitions of its hints
   * @param features the names of the constructs that it uses
   */
  record Property(String name, String formula, String hints, List<String> features) {}

  private static final int PROPERTIES = 4;
  private static final List<String> VARIABLES = List.of("x", "b", "s");
  private static final List<String> FORMS = List.of("P ~> Q", "<>Q", "[]<>Q", "<>[]Q");

  private final Random random;
  private final StringBuilder text = new StringBuilder();
  private final List<String> steps = new ArrayList<>();
  private final boolean mayHaveNoNodes;
  private final List<Property> properties;

  /** The goal of most properties, so that one theorem often helps to prove the next. */
  private final String commonGoal;

  RandomLiveSpec(long seed) {
    // The first values for consecutive seeds are alike, unless the seeds are spread out.
    random = new Random(seed * 0x9E3779B97F4A7C15L);
    mayHaveNoNodes = oneIn(4);
    commonGoal = any("(x = 2)", "(x = 2)", "(s = Node)", "(x = 2 /\\ s = Node)");
    line("---- MODULE %s ----".formatted(MODULE));
    line("EXTENDS Naturals");
    line("CONSTANT Node");
    line("VARIABLES x, b, s");
    line("vars == <<x, b, s>>");
    line("TypeOK == x \\in 0..2 /\\ b \\in BOOLEAN /\\ s \\subseteq Node");
    line("Init == x = 0 /\\ b %s /\\ s = {}".formatted(any("= FALSE", "\\in BOOLEAN")));
    List<String> fairness = new ArrayList<>();
    for (String variable : VARIABLES) {
      fairness.add(defineAction(variable));
    }
    if (oneIn(3)) {
      fairness.add(defineAction(any("x", "b", "s")));
    }
    fairness.removeIf(_ -> oneIn(8));
    line("Next == " + String.join(" \\/ ", steps));
    line(
        "Spec == Init /\\ [][Next]_vars"
            + fairness.stream().map(" /\\ "::concat).collect(Collectors.joining()));
    // A theorem can use an earlier one only if it has the same premise.
    String premise = premise();
    properties =
        IntStream.rangeClosed(1, PROPERTIES)
            .mapToObj(i -> property("Live" + i, oneIn(3) ? "(" + premise + ") => " : ""))
            .toList();
  }

  List<Property> properties() {
    return properties;
  }

  /** Returns small values of the constant {@code Node} that satisfy the assumption. */
  List<String> nodeSets() {
    return List.of("{n1, n2}", "{n1}", "{}").subList(0, mayHaveNoNodes ? 3 : 2);
  }

  /** Returns the module to check. It is short, because parsing takes most of a check's time. */
  String module(List<Property> stated) {
    return text + join(stated, one -> "%s == %s\n".formatted(one.name(), one.formula())) + "====\n";
  }

  /** Returns the module with the hints and a theorem for each of the given properties. */
  String proofModule(List<Property> stated) {
    return """
    ---- MODULE %s ----
    EXTENDS %s, Integers, FiniteSets
    ASSUME IsFiniteSet(Node)%s
    THEOREM Spec => []TypeOK
    %s====
    """
        .formatted(
            PROOF_MODULE,
            MODULE,
            mayHaveNoNodes ? "" : " /\\ Node # {}",
            join(stated, one -> "%sTHEOREM Spec => %s\n".formatted(one.hints(), one.name())));
  }

  private static String join(List<Property> stated, Function<Property, String> text) {
    return stated.stream().map(text).collect(Collectors.joining());
  }

  /** Defines an action that changes a variable, and returns a fairness condition for it. */
  private String defineAction(String changed) {
    boolean ofNode = changed.equals("s");
    String action = "A" + (steps.size() + 1) + (ofNode ? "(n)" : "");
    List<String> parts = new ArrayList<>();
    if (random.nextBoolean()) {
      // A guard that another action switches on and off tells weak from strong fairness.
      parts.add(oneIn(2) && !changed.equals("b") ? any("b", "~ b") : predicate(ofNode));
    }
    for (String variable : VARIABLES) {
      parts.add(
          variable.equals(changed) || oneIn(8)
              ? update(variable, ofNode)
              : "UNCHANGED " + variable);
    }
    line("%s == %s".formatted(action, String.join(" /\\ ", parts)));
    steps.add(ofNode ? "(\\E n \\in Node : %s)".formatted(action) : action);
    String kind = any("WF_", "WF_", "SF_") + (oneIn(6) ? any("x", "b", "s") : "vars");
    if (ofNode && !oneIn(3)) {
      return "(\\A n \\in Node : %s(%s))".formatted(kind, action);
    }
    return "%s(%s)".formatted(kind, oneIn(8) ? String.join(" \\/ ", steps) : steps.getLast());
  }

  private String update(String variable, boolean ofNode) {
    String up = "x < 2 /\\ x' = x + 1";
    String add = "s' = s \\cup {n}";
    return switch (variable) {
      case "x" ->
          oneIn(3)
              ? any("x' = 2", "x' = 0", "x' \\in x..2", "x' \\in 0..2", "x > 0 /\\ x' = x - 1")
              : up;
      case "b" -> any("b' = ~ b", "b' = ~ b", "b' = ~ b", "b' = TRUE", "b' = FALSE");
      default ->
          ofNode
              ? (oneIn(4) ? any("s' = s \\ {n}", "s' = {n}") : add)
              : any("s' = {}", "s' = Node");
    };
  }

  private String premise() {
    return any(
        "[]" + predicate(false),
        "<>" + predicate(false),
        "<>[]" + predicate(false),
        "[]<>" + predicate(false),
        predicate(false) + " ~> " + predicate(false),
        "<>[][~ %s]_vars".formatted(steps.get(random.nextInt(steps.size()))),
        "[]<><<%s>>_vars".formatted(steps.get(random.nextInt(steps.size()))),
        any("b", "~ b"),
        "\\E m \\in Node : <>[](m \\in s)",
        "\\A m \\in Node : %s(m \\in s)".formatted(any("[]<>", "<>[]", "b ~> ")));
  }

  private Property property(String name, String premise) {
    boolean ofNode = oneIn(3);
    String parameters = ofNode ? "(n)" : "";
    String goal = goal(ofNode);
    String form = FORMS.get(random.nextInt(FORMS.size()));
    List<String> features = new ArrayList<>(List.of(form));
    String formula =
        "%s%s(%s)"
            .formatted(
                premise,
                ofNode ? "\\A n \\in Node : " : "",
                form.replace("P", predicate(ofNode)).replace("Q", goal));
    StringBuilder hints = new StringBuilder();
    if (!premise.isEmpty()) {
      features.add("a premise");
    }
    if (ofNode) {
      features.add("a quantifier");
    }
    if (!oneIn(4)) {
      String kind = any("number", "set", "function", "tuple", "tuple");
      features.add("a %s as rank".formatted(kind));
      hints.append("%sRank%s == %s\n".formatted(name, parameters, rank(kind)));
    }
    if (FORMS.indexOf(form) < 2 && oneIn(2)) {
      features.add("a pending hint");
      hints.append(
          "%sPending%s == %s\n".formatted(name, parameters, any("TRUE", predicate(ofNode))));
    }
    return new Property(name, formula, hints.toString(), features);
  }

  private String goal(boolean ofNode) {
    if (oneIn(3)) {
      return predicate(ofNode);
    }
    return ofNode ? "(n \\in s)" : commonGoal;
  }

  private String rank(String kind) {
    return switch (kind) {
      case "number" -> oneIn(3) ? any("x", "-x", "IF b THEN 0 ELSE 1") : "2 - x";
      case "set" -> oneIn(3) ? any("s", "x..2") : "Node \\ s";
      case "function" ->
          "[m \\in %s |-> IF m \\in s THEN 0 ELSE %s]"
              .formatted(any("Node", "Node", "Node \\ s", "s"), any("1", "3 - x"));
      default ->
          "<<%s, %s>>"
              .formatted(rank(any("number", "set")), rank(any("number", "set", "function")));
    };
  }

  private String predicate(boolean ofNode) {
    return oneIn(4)
        ? "(%s %s %s)".formatted(atom(ofNode), any("/\\", "\\/"), atom(ofNode))
        : "(" + atom(ofNode) + ")";
  }

  private String atom(boolean ofNode) {
    return ofNode && random.nextBoolean()
        ? any("n \\in s", "n \\notin s")
        : any("x = 2", "x = 2", "x = 1", "x = 0", "x > 0", "b", "b", "~ b", "s = Node", "s # {}");
  }

  private boolean oneIn(int cases) {
    return random.nextInt(cases) == 0;
  }

  private String any(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private void line(String line) {
    text.append(line).append('\n');
  }
}
