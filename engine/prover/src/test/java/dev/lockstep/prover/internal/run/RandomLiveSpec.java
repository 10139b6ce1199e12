package dev.lockstep.prover.internal.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

/** A small random spec with random fairness, liveness properties and hints. */
final class RandomLiveSpec {
  static final String MODULE = "Generated";
  static final List<String> PROPERTIES = List.of("Live1", "Live2", "Live3", "Live4");

  private static final List<String> VARIABLES = List.of("x", "b", "s");

  private final Random random;
  private final StringBuilder text = new StringBuilder();

  RandomLiveSpec(long seed) {
    // The first values for consecutive seeds are alike, unless the seeds are spread out.
    random = new Random(seed * 0x9E3779B97F4A7C15L);
    line("---- MODULE %s ----".formatted(MODULE));
    line("EXTENDS Integers, FiniteSets");
    line("CONSTANT Node");
    line("ASSUME IsFiniteSet(Node)");
    line("VARIABLES x, b, s");
    line("vars == <<x, b, s>>");
    line("TypeOK == x \\in 0..2 /\\ b \\in BOOLEAN /\\ s \\subseteq Node");
    line("Init == x = 0 /\\ b = FALSE /\\ s = {}");
    List<String> steps = new ArrayList<>();
    List<String> fairness = new ArrayList<>();
    for (int i = 3 + random.nextInt(2); i > 0; i--) {
      boolean ofNode = random.nextBoolean();
      String action = "A" + i + (ofNode ? "(n)" : "");
      line("%s == %s".formatted(action, action(ofNode)));
      steps.add(ofNode ? "(\\E n \\in Node : %s)".formatted(action) : action);
      String kind = any("WF", "WF", "SF") + "_" + any("vars", "vars", "vars", "vars", "x", "b");
      if (random.nextInt(6) > 0) {
        fairness.add(
            ofNode && random.nextInt(3) > 0
                ? "(\\A n \\in Node : %s(%s))".formatted(kind, action)
                : "%s(%s)".formatted(kind, random.nextInt(5) > 0 ? steps.getLast() : or(steps)));
      }
    }
    line("Next == %s".formatted(or(steps)));
    line(
        "Spec == Init /\\ [][Next]_vars%s"
            .formatted(fairness.stream().map(" /\\ "::concat).collect(Collectors.joining())));
    String premise =
        any(
            "<>[]" + predicate(false),
            "[]<>" + predicate(false),
            "<>[][~ %s]_vars".formatted(steps.getFirst()),
            "[]<><<%s>>_vars".formatted(steps.getLast()),
            "\\E m \\in Node : <>[](m \\in s)",
            "\\A m \\in Node : []<>(m \\in s)");
    PROPERTIES.forEach(
        name -> property(name, random.nextInt(3) == 0 ? "(" + premise + ") => " : ""));
  }

  /** Returns the module, with a theorem for each of the given properties. */
  String module(List<String> properties) {
    return text
        + "THEOREM Spec => []TypeOK\n"
        + properties.stream().map("THEOREM Spec => %s\n"::formatted).collect(Collectors.joining())
        + "====\n";
  }

  private String action(boolean ofNode) {
    List<String> parts =
        new ArrayList<>(List.of(random.nextBoolean() ? predicate(ofNode) : "TRUE"));
    String changed = ofNode ? "s" : any("x", "x", "b");
    for (String variable : VARIABLES) {
      parts.add(
          variable.equals(changed) || random.nextInt(5) == 0
              ? update(variable, ofNode)
              : "UNCHANGED " + variable);
    }
    return String.join(" /\\ ", parts);
  }

  private String update(String variable, boolean ofNode) {
    String up = "x < 2 /\\ x' = x + 1";
    String add = "s' = s \\cup {n}";
    return switch (variable) {
      case "x" -> any(up, up, up, "x' = 2", "x' = 0", "x' \\in x..2", "x > 0 /\\ x' = x - 1");
      case "b" -> any("b' = ~ b", "b' = ~ b", "b' = TRUE", "b' = FALSE");
      default ->
          ofNode ? any(add, add, add, "s' = s \\ {n}", "s' = {n}") : any("s' = {}", "s' = Node");
    };
  }

  private void property(String name, String premise) {
    boolean ofNode = random.nextInt(3) == 0;
    String goal = predicate(ofNode);
    int form = random.nextInt(4);
    String body = List.of(predicate(ofNode) + " ~> ", "<>", "[]<>", "<>[]").get(form) + goal;
    line("%s == %s%s(%s)".formatted(name, premise, ofNode ? "\\A n \\in Node : " : "", body));
    String parameters = ofNode ? "(n)" : "";
    if (random.nextInt(3) > 0) {
      line(
          "%sRank%s == %s"
              .formatted(
                  name, parameters, any(rank(), rank(), "<<%s, %s>>".formatted(rank(), rank()))));
    }
    if (form < 2 && random.nextInt(3) == 0) {
      line("%sPending%s == %s".formatted(name, parameters, any("TRUE", predicate(ofNode))));
    }
  }

  private String rank() {
    return any(
        "2 - x",
        "2 - x",
        "x",
        "-x",
        "Node \\ s",
        "Node \\ s",
        "s",
        "IF b THEN 0 ELSE 1",
        "[m \\in Node |-> IF m \\in s THEN 0 ELSE 1]");
  }

  private String predicate(boolean ofNode) {
    return random.nextInt(4) == 0
        ? "(%s %s %s)".formatted(atom(ofNode), any("/\\", "\\/"), atom(ofNode))
        : "(" + atom(ofNode) + ")";
  }

  private String atom(boolean ofNode) {
    return ofNode && random.nextBoolean()
        ? any("n \\in s", "n \\in s", "n \\notin s")
        : any("x = 2", "x = 2", "x = 1", "x = 0", "x > 0", "b", "b", "~ b", "s = Node", "s # {}");
  }

  private static String or(List<String> actions) {
    return String.join(" \\/ ", actions);
  }

  private String any(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private void line(String line) {
    text.append(line).append('\n');
  }
}
