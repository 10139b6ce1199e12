package dev.lockstep.tlc.engine.internal.simulation;

import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.engine.internal.interpreted.NextRelation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
        .anyMatch(each -> anyStep(each, 0, new Value[maxNesting], cursor, (_, _, _) -> true));
  }

  /** Tests the steps of the actions whose weight is not 0, until one of them passes. */
  boolean anyStep(StepCursor cursor, StepTest test) {
    return anyStep(new Value[maxNesting], cursor, test);
  }

  /** Returns a move to the state with a key, unless only actions of weight 0 lead there. */
  Optional<SwarmMove> moveTo(long key, StepCursor cursor) {
    Value[] chosen = new Value[maxNesting];
    List<SwarmMove> found = new ArrayList<>();
    anyStep(
        chosen,
        cursor,
        (disjunct, index, target) -> {
          if (StepCursor.hash(target) != key) {
            return false;
          }
          long[] elements =
              Arrays.stream(chosen, 0, disjunct.quantifiers().size())
                  .mapToLong(Value::hash)
                  .toArray();
          int[] distinct = SwarmMove.distinct(cursor.targets(disjunct, /* isNew= */ false));
          return found.add(new SwarmMove(disjunct, elements, Arrays.binarySearch(distinct, index)));
        });
    return found.stream().findFirst();
  }

  /** Keeps the element of each quantifier in {@code chosen} while a step is tested. */
  private boolean anyStep(Value[] chosen, StepCursor cursor, StepTest test) {
    return IntStream.range(0, size())
        .filter(action -> weights[action] > 0)
        .anyMatch(
            action ->
                disjuncts(action).stream()
                    .anyMatch(each -> anyStep(each, 0, chosen, cursor, test)));
  }

  private static boolean anyStep(
      Disjunct disjunct, int quantifier, Value[] chosen, StepCursor cursor, StepTest test) {
    if (quantifier == disjunct.quantifiers().size()) {
      List<Value[]> targets = cursor.targets(disjunct, /* isNew= */ false);
      for (int index = 0; index < targets.size(); index++) {
        if (test.passes(disjunct, index, targets.get(index))) {
          return true;
        }
      }
      return false;
    }
    Value[] elements = cursor.elements(disjunct, quantifier);
    for (int index = 0; index < elements.length; index++) {
      chosen[quantifier] = elements[index];
      cursor.bind(disjunct, quantifier, index);
      if (anyStep(disjunct, quantifier + 1, chosen, cursor, test)) {
        return true;
      }
    }
    return false;
  }
}
