package dev.lockstep.tlc.engine.internal.names;

import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.engine.internal.interpreted.InterpretedState;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.engine.internal.interpreted.NextRelation;
import dev.lockstep.tlc.engine.internal.names.Labelling.Plan;
import dev.lockstep.tlc.internal.explanation.SamplingFilter;
import dev.lockstep.tlc.internal.forwarding.ForwardingSpec;
import dev.lockstep.tlc.internal.names.ActionNames;
import dev.lockstep.tlc.internal.sessions.CrossCheckedSpec;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.ActionExplanation;
import dev.lockstep.tlc.internal.spec.ActionFilter;
import dev.lockstep.tlc.internal.spec.Exercise;
import dev.lockstep.tlc.internal.spec.Part;
import dev.lockstep.tlc.internal.spec.Sketch;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tlc2.tool.Action;
import tlc2.tool.TLCState;
import tlc2.util.Context;

/**
 * The {@linkplain ActionNames#view view} of a spec with other labels. This class is thread-safe.
 */
final class LabelledSpec extends ForwardingSpec implements CrossCheckedSpec {

  /** Selects calls by the arguments that they have in the spec, that is, without their choices. */
  record PathFilter(ActionFilter filter, Map<String, List<String>> appended)
      implements ActionFilter {

    @Override
    public boolean wantsName(String name) {
      return filter.wantsName(name);
    }

    @Override
    public boolean wants(String name, List<TlaValue> arguments) {
      return appended.getOrDefault(name, List.of()).isEmpty()
          ? filter.wants(name, arguments)
          : filter.wantsName(name);
    }

    @Override
    public List<Sketch> sketches(String name) {
      return filter.sketches(name);
    }
  }

  private final Labelling labelling;
  private final StepMembership membership;
  private final LoadedSpec spec;
  private final BinaryOperator<SpecState> adopt;
  private final SortedMap<String, List<String>> actions;
  private final Set<String> labels;
  private final Set<String> bounded = new TreeSet<>();
  private final ActionNames names;

  LabelledSpec(Spec reference, Labelling labelling, BinaryOperator<SpecState> adopt) {
    super(reference);
    this.labelling = labelling;
    this.membership = labelling.membership;
    this.spec = membership.spec;
    this.adopt = adopt;
    this.names = new SpecActionNames(reference, labelling, adopt);
    this.labels = new TreeSet<>(labelling.labels);
    labels.removeAll(labelling.omitted);
    this.actions = new TreeMap<>(membership.actions());
    for (String name : labels) {
      List<String> choices = labelling.given.getOrDefault(name, List.of());
      actions.put(
          name, Stream.concat(membership.parameters(name).stream(), choices.stream()).toList());
    }
    actions.keySet().removeAll(labelling.omitted);
    for (Plan plan : labelling.plans) {
      if (!plan.leaf().bounds().isEmpty()) {
        bounded.add(plan.label().name());
        plan.inside().stream().mapToObj(membership.complete::nameOf).forEach(bounded::add);
      }
    }
    bounded.retainAll(labels);
  }

  @Override
  public ActionNames actionNames() {
    return names;
  }

  @Override
  public SortedMap<String, List<String>> actions() {
    return Collections.unmodifiableSortedMap(actions);
  }

  @Override
  public Set<String> actionLabels() {
    return Collections.unmodifiableSet(labels);
  }

  @Override
  public Set<String> boundedActions() {
    return Collections.unmodifiableSet(bounded);
  }

  @Override
  public Spec checkingEveryAnswer() {
    return new LabelledSpec(CrossCheckedSpec.checkingEveryAnswer(reference), labelling, adopt);
  }

  @Override
  public SortedMap<String, String> fallbacks() {
    return reference instanceof CrossCheckedSpec checked ? checked.fallbacks() : new TreeMap<>();
  }

  @Override
  public List<SpecStep> successors(SpecState state, ActionFilter filter) throws SpecException {
    return successors(state, filter, target -> true);
  }

  @Override
  public List<SpecStep> successors(
      SpecState state, ActionFilter filter, Predicate<SpecState> accepts) throws SpecException {
    Map<List<String>, Integer> surplus = labelling.surplusByPath;
    if (surplus != null && !(filter instanceof SamplingFilter)) {
      return shortened(reference.successors(state, ofPaths(filter), accepts), surplus, filter);
    }
    Set<SpecStep> steps = new LinkedHashSet<>();
    TLCState from = spec.toInterpreted(state).state();
    NextRelation.Visitor visitor =
        (leaf, context, path) -> {
          LeafLabels labelled = new LeafLabels(leaf, context, path, from);
          for (InterpretedState found : spec.targets(from, leaf.action(), context, path)) {
            SpecState target = adopt.apply(state, found);
            for (List<ActionCall> calls : labelled.of(found.state())) {
              if (selects(filter, calls) && accepts.test(target)) {
                steps.add(new SpecStep(calls, target));
              }
            }
          }
        };
    return spec.walk(
        () -> "the next-state relation",
        () -> {
          membership.complete.walkCheckingGuards(from, ofPaths(filter), visitor);
          return List.copyOf(steps);
        });
  }

  /** Removes the calls that follow the label of each step, and keeps the selected steps. */
  @SuppressWarnings("ReferenceEquality") // ALL is a singleton
  private List<SpecStep> shortened(
      List<SpecStep> distinct, Map<List<String>, Integer> surplus, ActionFilter filter) {
    if (surplus.isEmpty() && filter == ActionFilter.ALL && labelling.omitted.isEmpty()) {
      return distinct;
    }
    List<SpecStep> steps = new ArrayList<>(distinct.size());
    boolean isChanged = false;
    for (SpecStep step : distinct) {
      List<String> path = new ArrayList<>(step.calls().size());
      step.calls().forEach(call -> path.add(call.name()));
      int extra = surplus.getOrDefault(path, 0);
      isChanged |= extra > 0;
      SpecStep labelled =
          extra == 0
              ? step
              : new SpecStep(step.calls().subList(0, path.size() - extra), step.target());
      if (selects(filter, labelled.calls())) {
        steps.add(labelled);
      }
    }
    return List.copyOf(isChanged ? new LinkedHashSet<>(steps) : steps);
  }

  @SuppressWarnings("ReferenceEquality") // the engines recognise ALL, which is a singleton
  private ActionFilter ofPaths(ActionFilter filter) {
    return filter == ActionFilter.ALL || filter instanceof SamplingFilter
        ? filter
        : new PathFilter(filter, labelling.given);
  }

  /** Returns whether a filter accepts the label of a step, or a call around it that is no label. */
  private boolean selects(ActionFilter filter, List<ActionCall> calls) {
    if (labelling.omitted.contains(calls.getLast().name())) {
      return false;
    }
    for (int i = calls.size() - 1; i >= 0; i--) {
      ActionCall call = calls.get(i);
      if ((i == calls.size() - 1 || !labels.contains(call.name()))
          && filter.wantsName(call.name())
          && filter.wants(call.name(), call.arguments())) {
        return true;
      }
    }
    return false;
  }

  /** Finds the labels of the steps of one instance of a leaf. */
  private final class LeafLabels {
    private final Plan plan;
    private final Context context;
    private final NextRelation.Path path;
    private final List<Formula> conjuncts;
    private final Wanted wanted;
    private final StepTracer callTracer;
    private final StepTracer choiceTracer;

    LeafLabels(NextRelation.Leaf leaf, Context context, NextRelation.Path path, TLCState from) {
      this.plan = labelling.planOf(leaf);
      this.context = context;
      this.path = path;
      this.conjuncts = Formula.conjuncts(leaf, context);
      this.wanted = new Wanted(plan.inside(), ActionFilter.ALL, labelling.given);
      this.callTracer = new StepTracer(membership, wanted, from);
      Wanted none = new Wanted(new BitSet(), ActionFilter.ALL, labelling.given);
      this.choiceTracer = new StepTracer(membership, none, from);
    }

    /** Returns the calls down to each label of the step to a target. */
    List<List<ActionCall>> of(TLCState to) throws SpecException {
      List<List<ActionCall>> labelled = new ArrayList<>();
      boolean keepsLabel = true;
      for (Formula conjunct : conjuncts) {
        for (ActionCall call : callTracer.calls(List.of(conjunct), to)) {
          labelled.add(append(path.calls(), call));
          keepsLabel &= labelling.isBeside(plan, conjunct);
        }
      }
      if (keepsLabel) {
        NextRelation.Path own = labelOf(plan, path);
        ActionCall call = own.action();
        List<String> choices = wanted.choices(call);
        List<ActionCall> outer = own.calls().subList(0, own.calls().size() - 1);
        for (Map<String, TlaValue> inside : choiceTracer.choices(conjuncts, choices, to)) {
          Map<String, TlaValue> chosen = new HashMap<>(inside);
          chosen.putAll(StepTracer.chosen(spec, plan.boundBelowLabel(), context, choices));
          labelled.add(append(outer, wanted.complete(call, chosen)));
        }
      }
      return labelled;
    }
  }

  private static NextRelation.Path labelOf(Plan plan, NextRelation.Path innermost) {
    NextRelation.Path path = innermost;
    for (int i = plan.stops().size() - 1; i > plan.index() && path.outer() != null; i--) {
      path = path.outer();
    }
    return path;
  }

  private static List<ActionCall> append(List<ActionCall> calls, ActionCall last) {
    return Stream.concat(calls.stream(), Stream.of(last)).toList();
  }

  @Override
  public List<ActionExplanation> explain(SpecState state, ActionFilter filter)
      throws SpecException {
    TLCState asked = spec.toInterpreted(state).state();
    Set<ActionExplanation> explanations = new LinkedHashSet<>();
    NextRelation.Visitor visitor =
        (leaf, context, path) -> {
          Plan plan = labelling.planOf(leaf);
          NextRelation.Path own = labelOf(plan, path);
          Wanted wanted = new Wanted(plan.inside(), ActionFilter.ALL, labelling.given);
          List<String> choices = wanted.choices(own.action());
          if (plan.inside().isEmpty() && choices.isEmpty()) {
            if (selects(filter, own.calls())) {
              explanations.add(membership.explainer.explain(asked, own.action(), leaf, context));
            }
            return;
          }
          List<RouteFinder.Route> routes = new ArrayList<>();
          RouteFinder finder =
              new RouteFinder(membership, wanted, asked, StepMembership.MAX_EXPLAINED, routes::add);
          List<Formula> conjuncts = Formula.conjuncts(leaf, context);
          finder.find(conjuncts);
          if (labels.contains(own.action().name())) {
            Map<String, TlaValue> chosen =
                StepTracer.chosen(spec, plan.boundBelowLabel(), context, choices);
            finder.choose(own.action(), chosen, List.of(), conjuncts, List.of());
          }
          for (RouteFinder.Route route : routes) {
            if (selects(filter, List.of(route.call()))) {
              explanations.add(membership.explain(route, asked));
            }
          }
        };
    return spec.walk(
        () -> "the next-state relation",
        () -> {
          membership.complete.walk(asked, ofPaths(filter), visitor);
          return List.copyOf(explanations);
        });
  }

  @Override
  public boolean isBeyondBounds(SpecState state, ActionCall call) throws SpecException {
    if (!bounded.contains(call.name())) {
      return false;
    }
    Map<List<String>, Integer> surplus = labelling.surplusByPath;
    if (surplus != null && surplus.values().stream().allMatch(count -> count == 0)) {
      return reference.isBeyondBounds(state, call);
    }
    ActionFilter only = ActionFilter.only(call);
    if (!successors(state, only).isEmpty()) {
      return false;
    }
    TLCState from = spec.toInterpreted(state).state();
    List<List<ActionCall>> unbounded = new ArrayList<>();
    NextRelation.Visitor visitor =
        (leaf, context, path) -> {
          if (!leaf.bounds().isEmpty()) {
            Action action =
                new Action(spec.next().unbounded(leaf), Context.Empty, leaf.action().getOpDef());
            LeafLabels labelled = new LeafLabels(leaf, context, path, from);
            for (InterpretedState target : spec.targets(from, action, context, path)) {
              unbounded.addAll(labelled.of(target.state()));
            }
          }
        };
    return spec.walk(
        () -> "the bounds of " + call,
        () -> {
          membership.complete.walk(from, ofPaths(only), visitor);
          return unbounded.stream().anyMatch(calls -> calls.getLast().equals(call));
        });
  }

  @Override
  public Exercise parts(SpecState from, ActionCall call, SpecState to) throws SpecException {
    return reference.parts(from, withoutChoices(call), to);
  }

  @Override
  public List<Part> branches(SpecState from, ActionCall call, SpecState to) throws SpecException {
    return super.branches(from, withoutChoices(call), to);
  }

  private ActionCall withoutChoices(ActionCall call) {
    int count = Math.min(membership.parameters(call.name()).size(), call.arguments().size());
    return new ActionCall(call.name(), call.arguments().subList(0, count));
  }
}
