package dev.lockstep.tlc.engine.internal.names;

import dev.lockstep.tlc.engine.internal.TlcNodes;
import dev.lockstep.tlc.engine.internal.interpreted.NextRelation;
import dev.lockstep.tlc.engine.internal.interpreted.NextRelation.Call;
import dev.lockstep.tlc.engine.internal.interpreted.NextRelation.Choice;
import dev.lockstep.tlc.engine.internal.interpreted.NextRelation.Exists;
import dev.lockstep.tlc.engine.internal.interpreted.NextRelation.Instance;
import dev.lockstep.tlc.engine.internal.interpreted.NextRelation.Leaf;
import dev.lockstep.tlc.engine.internal.interpreted.NextRelation.Node;
import dev.lockstep.tlc.internal.names.ActionNames;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.FormalParamNode;
import tlc2.util.Context;

/**
 * Decides for each leaf of the relation which name labels its steps, by the rules of {@link
 * ActionNames#view}. This class is immutable.
 */
final class Labelling {

  /**
   * A call on the way to a leaf.
   *
   * @param node the call, or null for the relation itself
   * @param depth the number of calls down to this one, not counting aliases
   * @param position the number of nodes above the call's body
   */
  record Stop(String name, @Nullable Call node, int depth, boolean isAlias, int position) {}

  /**
   * The labelling of one leaf.
   *
   * @param above the nodes from the root down to the leaf
   * @param context the context of the leaf, in which the quantified names are not bound
   * @param index the index of the stop that labels the steps
   * @param inside the operators in the leaf that label the steps that belong to them
   */
  record Plan(
      Leaf leaf, List<Node> above, Context context, List<Stop> stops, int index, BitSet inside) {

    Stop label() {
      return stops.get(index);
    }

    /** Returns the names that the quantifiers between the label and the leaf bind. */
    List<FormalParamNode> boundBelowLabel() {
      List<FormalParamNode> bound = new ArrayList<>();
      for (Node node : above.subList(label().position(), above.size())) {
        if (node instanceof Exists exists) {
          bound.addAll(Shapes.boundBy(exists.quantifier()));
        }
      }
      return bound;
    }
  }

  final StepMembership membership;

  /** The choices that are appended to the arguments of each given name. */
  final Map<String, List<String>> given;

  final Set<String> omitted;
  final List<Plan> plans = new ArrayList<>();

  /** The names at the ends of the paths to the leaves. */
  private final Set<String> ownLabels = new HashSet<>();

  /** The labels, including the omitted ones. */
  final SortedSet<String> labels = new TreeSet<>();

  /** The calls whose steps all have the call itself as their label, or another call on a path. */
  final Set<Node> labelCalls = TlcNodes.newIdentitySet();

  /** The given names that the relation reaches without passing a given name that may wrap them. */
  private final Set<String> standalone = new HashSet<>();

  private final IdentityHashMap<Leaf, Plan> byLeaf = new IdentityHashMap<>();

  /**
   * The number of calls at the end of a step's path that follow its label, by the names on that
   * path, unless that number is 0. It is null if the path alone does not determine the label of
   * every step.
   */
  final @Nullable Map<List<String>, Integer> surplusByPath;

  Labelling(StepMembership membership, Map<String, List<String>> names, Set<String> omitted) {
    this.membership = membership;
    this.omitted = Set.copyOf(omitted);
    Map<String, List<String>> all = new HashMap<>();
    omitted.forEach(name -> all.put(name, List.of()));
    names.forEach((name, choices) -> all.put(name, List.copyOf(choices)));
    all.keySet().retainAll(membership.scan.names());
    this.given = Map.copyOf(all);
    NextRelation next = membership.complete;
    List<Plan> unlabelled = new ArrayList<>();
    if (next.root() != null) {
      collect(next.root(), next.rootContext(), new ArrayList<>(), unlabelled);
    }
    unlabelled.forEach(plan -> ownLabels.add(plan.label().name()));
    unlabelled.forEach(this::addStandalone);
    StaticEffects forms = new StaticEffects(membership, /* usesConstants= */ false);
    for (Plan found : unlabelled) {
      Plan plan = label(found);
      plans.add(plan);
      byLeaf.put(plan.leaf(), plan);
      plan.inside().stream().forEach(name -> labels.add(next.nameOf(name)));
      if (hasOwnSteps(plan, forms)) {
        labels.add(plan.label().name());
      }
      if (plan.inside().isEmpty() && plan.label().node() != null) {
        labelCalls.add(plan.label().node());
      }
    }
    this.surplusByPath = surplusByPath();
  }

  Plan planOf(Leaf leaf) {
    return byLeaf.getOrDefault(leaf, plans.getFirst());
  }

  private void collect(Node node, Context context, List<Node> above, List<Plan> found) {
    Context inner = membership.complete.contextBelow(node, context);
    List<Node> below =
        switch (node) {
          case Choice choice -> choice.branches();
          case Exists exists -> List.of(exists.body());
          case Instance instance -> List.of(instance.body());
          case Call call -> List.of(call.body());
          case Leaf leaf -> {
            List<Stop> stops = stops(above);
            found.add(
                new Plan(leaf, List.copyOf(above), context, stops, stops.size() - 1, new BitSet()));
            yield List.of();
          }
        };
    above.add(node);
    below.forEach(child -> collect(child, inner, above, found));
    above.removeLast();
  }

  private List<Stop> stops(List<Node> above) {
    NextRelation next = membership.complete;
    List<Stop> stops = new ArrayList<>(List.of(new Stop(next.rootName(), null, 0, false, 0)));
    int depth = 1;
    for (int i = 0; i < above.size(); i++) {
      if (above.get(i) instanceof Call call) {
        boolean isAlias = membership.aliases.contains(call);
        stops.add(new Stop(next.nameOf(call.name()), call, depth, isAlias, i + 1));
        depth += isAlias ? 0 : 1;
      }
    }
    return stops;
  }

  private static int innermost(Plan plan, Predicate<Stop> test) {
    int index = plan.stops().size() - 1;
    while (index >= 0 && !test.test(plan.stops().get(index))) {
      index--;
    }
    return index;
  }

  private void addStandalone(Plan plan) {
    for (Stop stop : plan.stops()) {
      if (given.containsKey(stop.name())) {
        standalone.add(stop.name());
      }
      if (mayWrap(stop)) {
        return;
      }
    }
  }

  /** Returns whether a call may take the steps of the actions that it applies. */
  private boolean mayWrap(Stop stop) {
    return stop.node() != null
        && given.containsKey(stop.name())
        && !stop.name().equals(membership.complete.rootName());
  }

  /** Returns the index of the stop that takes the steps of a given name, which may be its own. */
  private int wrapperOf(Plan plan, int inner) {
    int index = inner;
    for (int i = inner - 1; i > 0 && standalone.contains(plan.stops().get(index).name()); i--) {
      if (mayWrap(plan.stops().get(i))) {
        index = i;
      }
    }
    return index;
  }

  private Plan label(Plan plan) {
    Predicate<Stop> isGiven = stop -> given.containsKey(stop.name());
    int index =
        innermost(
            plan,
            isGiven.and(
                stop -> stop.depth() == plan.label().depth() && !ownLabels.contains(stop.name())));
    if (index < 0) {
      index = innermost(plan, isGiven);
    }
    index = wrapperOf(plan, index);
    BitSet inside = new BitSet();
    for (int number : plan.leaf().names().stream().toArray()) {
      String name = membership.complete.nameOf(number);
      // An action that another action merely uses does not take that action's steps.
      boolean isLabel = ownLabels.contains(name) || membership.complete.labels().contains(name);
      if (given.containsKey(name) && (index < 0 || !isLabel)) {
        inside.set(number);
      }
    }
    return new Plan(
        plan.leaf(),
        plan.above(),
        plan.context(),
        plan.stops(),
        index < 0 ? plan.index() : index,
        inside);
  }

  /**
   * Returns whether a leaf may have steps with the label of its path. A branch that gives no value
   * to some variable has none: that is the false case of {@code g /\ (g => A)}.
   */
  private boolean hasOwnSteps(Plan plan, StaticEffects forms) {
    return (plan.inside().isEmpty() && !plan.leaf().isPart())
        || isStep(ownEffect(plan, plan.context(), forms));
  }

  /** Returns the effect of those branches of a leaf that have the label of its path. */
  StaticEffects.@Nullable Effect ownEffect(Plan plan, Context context, StaticEffects effects) {
    StaticEffects.Effect whole = StaticEffects.Effect.NONE;
    for (Formula conjunct : Formula.conjuncts(plan.leaf(), context)) {
      BitSet excluded = isBeside(plan, conjunct) ? new BitSet() : plan.inside();
      StaticEffects.Effect effect = effects.of(List.of(conjunct), excluded);
      if (effect == null) {
        return null;
      }
      whole = whole.and(effect);
    }
    return whole;
  }

  boolean isStep(StaticEffects.@Nullable Effect effect) {
    return effect != null && effect.assigned().containsAll(membership.spec.variables());
  }

  /**
   * Returns whether a conjunct stands beside a given name, as {@code B} does in {@code A /\ B}. Its
   * steps then have both labels.
   */
  boolean isBeside(Plan plan, Formula conjunct) {
    Call label = plan.label().node();
    return label != null
        && given.containsKey(plan.label().name())
        && label.beside().contains(conjunct.node());
  }

  private @Nullable Map<List<String>, Integer> surplusByPath() {
    Map<List<String>, Integer> surplus = new HashMap<>();
    for (Plan plan : plans) {
      List<String> path =
          plan.stops().stream()
              .filter(stop -> !stop.isAlias())
              .map(Stop::name)
              .skip(membership.complete.isRootNamed() || plan.stops().size() == 1 ? 0 : 1)
              .toList();
      int count = plan.stops().getLast().depth() - plan.label().depth();
      if (!plan.inside().isEmpty()
          || plan.label().isAlias()
          || count == path.size()
          || !given.getOrDefault(plan.label().name(), List.of()).isEmpty()
          || surplus.computeIfAbsent(path, added -> count) != count) {
        return null;
      }
    }
    surplus.values().removeIf(count -> count == 0);
    return surplus;
  }
}
