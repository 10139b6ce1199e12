package dev.lockstep.tlc.engine.internal.simulation;

import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.engine.internal.interpreted.NextRelation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The actions of a spec, numbered in the order in which they appear, with the weights that the user
 * has given them. Instances are immutable.
 */
final class WeightedActions {

  /** A test of the step to one of the cursor's current targets. */
  interface StepTest {
    boolean passes(Disjunct disjunct, int index, Value[] target);
  }

  private final List<String> names = new ArrayList<>();
  private final List<List<Disjunct>> disjuncts = new ArrayList<>();
  private final double[] weights;
  private final boolean areConstrained;
  private int leaves;
  private int maxNesting;

  /**
   * Collects the actions of a spec.
   *
   * @throws SpecException if a weight is given for a name that is not an action
   */
  WeightedActions(LoadedSpec spec, Map<String, Double> given) throws SpecException {
    NextRelation next = spec.next();
    NextRelation.Node root = next.root();
    if (root != null) {
      collect(next, root, next.rootName(), new ArrayList<>());
    }
    for (String name : given.keySet()) {
      if (!names.contains(name)) {
        String problem =
            "there is a weight for %s, which is not an action; the actions are: %s"
                .formatted(name, String.join(", ", names));
        throw new SpecException(spec.module(), 0, 0, problem, null);
      }
    }
    weights = names.stream().mapToDouble(name -> given.getOrDefault(name, 1.0)).toArray();
    areConstrained = spec.tool().getActionConstraints().length > 0;
  }

  /** Returns whether the configuration has an {@code ACTION_CONSTRAINT}. */
  boolean areConstrained() {
    return areConstrained;
  }

  private void collect(
      NextRelation next, NextRelation.Node node, String name, List<NextRelation.Node> above) {
    above.add(node);
    switch (node) {
      case NextRelation.Choice choice ->
          choice.branches().forEach(branch -> collect(next, branch, name, above));
      case NextRelation.Exists exists -> collect(next, exists.body(), name, above);
      case NextRelation.Instance instance -> collect(next, instance.body(), name, above);
      case NextRelation.Call call -> collect(next, call.body(), next.nameOf(call.name()), above);
      case NextRelation.Leaf leaf -> add(name, leaf, above);
    }
    above.removeLast();
  }

  private void add(String name, NextRelation.Leaf leaf, List<NextRelation.Node> above) {
    if (!names.contains(name)) {
      names.add(name);
      disjuncts.add(new ArrayList<>());
    }
    Disjunct disjunct = Disjunct.of(leaves++, names.indexOf(name), leaf, above);
    disjuncts.get(disjunct.action()).add(disjunct);
    maxNesting = Math.max(maxNesting, disjunct.quantifiers().size());
  }

  int size() {
    return names.size();
  }

  String name(int action) {
    return names.get(action);
  }

  List<Disjunct> disjuncts(int action) {
    return disjuncts.get(action);
  }

  double weight(int action) {
    return weights[action];
  }

  /** Returns the maximum number of quantifiers above any disjunct. */
  int maxNesting() {
    return maxNesting;
  }

  /**
   * Returns whether an action has any step, including steps that leave the constraints or change
   * nothing.
   */
  boolean isEnabled(int action, StepCursor cursor) {
    return disjuncts(action).stream()
        .anyMatch(each -> anyStep(each, 0, cursor, (disjunct, index, target) -> true));
  }

  /** Tests the steps of the actions whose weight is not 0, until one of them passes. */
  boolean anyStep(StepCursor cursor, StepTest test) {
    return IntStream.range(0, size())
        .filter(action -> weights[action] > 0)
        .anyMatch(
            action -> disjuncts(action).stream().anyMatch(each -> anyStep(each, 0, cursor, test)));
  }

  private static boolean anyStep(
      Disjunct disjunct, int quantifier, StepCursor cursor, StepTest test) {
    if (quantifier == disjunct.quantifiers().size()) {
      List<Value[]> targets = cursor.targets(disjunct, /* isNew= */ false);
      for (int index = 0; index < targets.size(); index++) {
        if (test.passes(disjunct, index, targets.get(index))) {
          return true;
        }
      }
      return false;
    }
    int elements = cursor.elements(disjunct, quantifier).length;
    for (int index = 0; index < elements; index++) {
      cursor.bind(disjunct, quantifier, index);
      if (anyStep(disjunct, quantifier + 1, cursor, test)) {
        return true;
      }
    }
    return false;
  }
}
