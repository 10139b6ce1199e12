package dev.lockstep.scaffold.internal;

import dev.lockstep.driver.internal.binding.ActionTree;
import dev.lockstep.paths.internal.BoundedModel;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.names.ActionNames.Operator;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import dev.lockstep.tlc.internal.spec.StateSearch;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The facts about a spec that the author of a driver needs: the actions with their parameters, and
 * the variables. Each action and variable has example values, which come from a short search that
 * begins at the initial states.
 *
 * @param module the name of the spec's own module, not of the module that adds the bounds of a
 *     model
 * @param actions the actions, in the order in which the search first meets them
 * @param constants the values of the constants as a JSON object; empty if the spec has no constants
 *     or if their values are too long
 * @param variables the variables, in order of declaration
 */
public record SpecSummary(
    String module, String constants, List<Action> actions, List<Variable> variables) {

  /** The number of states to explore. It is quick, and enough to see every action of most specs. */
  private static final int MAX_STATES = 300;

  /** The maximum length of an example. A longer one does not fit beside the code. */
  private static final int MAX_EXAMPLE_LENGTH = 120;

  /** Copies the lists. */
  public SpecSummary {
    actions = List.copyOf(actions);
    variables = List.copyOf(variables);
  }

  /** The type of a parameter, as inferred from the examples. */
  public enum Kind {
    TEXT,
    NUMBER,
    TRUTH,
    LIST,
    MAP,
    ANY
  }

  /** A parameter of an action. */
  public record Parameter(String name, Kind kind) {}

  /**
   * An action.
   *
   * @param parameters the action's own parameters, and then its choices
   * @param choices the values that it chooses with {@code \E}, if they decide the next state
   * @param example arguments with which the action was taken, as JSON; absent if it has none, if it
   *     was not taken in the explored states, or if they are too long
   * @param aliases operators that are defined as this action with certain arguments; their steps
   *     carry the name of this action
   * @param isWithoutName whether this is the next-state relation, which stands for its own unnamed
   *     parts
   */
  public record Action(
      String name,
      List<Parameter> parameters,
      List<String> choices,
      Optional<String> example,
      Set<String> aliases,
      boolean isWithoutName) {
    /** Copies the parameters and the names. */
    public Action {
      parameters = List.copyOf(parameters);
      choices = List.copyOf(choices);
      aliases = Collections.unmodifiableSet(new TreeSet<>(aliases));
    }
  }

  /**
   * A variable.
   *
   * @param first its value in an initial state, as JSON
   * @param later a different value; absent if the explored states have none that is short enough
   */
  public record Variable(String name, String first, Optional<String> later) {}

  /** Summarises a model by exploring its first states. */
  public static SpecSummary of(BoundedModel unlabelled) throws SpecException {
    ActionTree tree = new ActionTree(unlabelled.spec());
    Map<String, List<String>> choices = ActionTree.withoutChoices(tree.names(Operator::isLabel));
    Set<String> leftOut = tree.names(action -> tree.isWithoutCode(action.name()));
    InitialRegion plain = new InitialRegion(unlabelled.withActions(choices, leftOut));
    plain.withSeveralTargets.forEach(name -> choices.put(name, tree.get(name).choices()));
    plain.withoutName.stream().filter(name -> !plain.changing.contains(name)).forEach(leftOut::add);
    BoundedModel model = unlabelled.withActions(choices, leftOut);
    Spec spec = model.spec();
    InitialRegion region = new InitialRegion(model);
    Set<String> names = new LinkedHashSet<>(region.calls.keySet());
    names.addAll(spec.actionLabels());
    return new SpecSummary(
        model.unbounded().module(),
        constants(model),
        names.stream()
            .map(name -> action(spec, name, choices.getOrDefault(name, List.of()), region))
            .toList(),
        spec.variables().stream().map(name -> variable(name, region.states)).toList());
  }

  /** The first states of a model, and the steps between them. */
  private static final class InitialRegion {

    final List<SpecState> states = new ArrayList<>();
    final Map<String, List<ActionCall>> calls = new LinkedHashMap<>();
    final Map<String, Set<String>> callers = new HashMap<>();
    final Set<String> withoutName = new HashSet<>();
    final Set<String> changing = new HashSet<>();
    final Set<String> withSeveralTargets = new HashSet<>();

    InitialRegion(BoundedModel model) throws SpecException {
      var search =
          new StateSearch(model.spec(), SpecState::fingerprint, Integer.MAX_VALUE, states::add);
      for (int next = 0; next < MAX_STATES && search.hasNext(); next++) {
        Set<ActionCall> taken = new HashSet<>();
        search.expandNext(
            (_, state, step, _) -> {
              String name = step.action().name();
              if (step.calls().size() == 1) {
                withoutName.add(name);
              }
              if (!step.target().equals(state)) {
                changing.add(name);
              }
              if (!taken.add(step.action())) {
                withSeveralTargets.add(name);
              }
              calls.computeIfAbsent(name, any -> new ArrayList<>()).add(step.action());
              callers.computeIfAbsent(name, any -> new TreeSet<>()).addAll(callers(step));
            });
      }
      callers.forEach((name, outer) -> outer.removeIf(caller -> !model.isAlias(caller, name)));
    }

    /** Returns the operator that applies the action, unless that is the next-state relation. */
    private static List<String> callers(SpecStep step) {
      int size = step.calls().size();
      return size > 2 ? List.of(step.calls().get(size - 2).name()) : List.of();
    }
  }

  private static String constants(BoundedModel model) {
    String constants = new LoggedValue.Fields(model.header().constants()).toString();
    return constants.equals("{}") || !fitsInComment(constants) ? "" : constants;
  }

  private static List<String> parameters(Spec spec, String name, List<ActionCall> taken) {
    List<String> declared = spec.actions().getOrDefault(name, List.of());
    int size = taken.isEmpty() ? declared.size() : taken.getFirst().arguments().size();
    List<String> parameters = new ArrayList<>(declared);
    for (int index = parameters.size(); index < size; index++) {
      parameters.add("value" + (index + 1));
    }
    return parameters.subList(0, size);
  }

  private static Action action(Spec spec, String name, List<String> choices, InitialRegion region) {
    List<ActionCall> taken = region.calls.getOrDefault(name, List.of());
    List<String> parameters = parameters(spec, name, taken);
    List<Parameter> kinds = new ArrayList<>();
    for (int index = 0; index < parameters.size(); index++) {
      int position = index;
      List<Kind> seen =
          taken.stream().map(call -> kind(call.arguments().get(position))).distinct().toList();
      kinds.add(
          new Parameter(parameters.get(index), seen.size() == 1 ? seen.getFirst() : Kind.ANY));
    }
    return new Action(
        name,
        kinds,
        choices,
        taken.stream()
            .filter(call -> !call.arguments().isEmpty())
            .map(
                call ->
                    String.join(", ", call.arguments().stream().map(SpecSummary::json).toList()))
            .filter(SpecSummary::fitsInComment)
            .findFirst(),
        region.callers.getOrDefault(name, Set.of()),
        region.withoutName.contains(name));
  }

  private static Kind kind(TlaValue value) {
    return switch (LoggedValue.of(value)) {
      case LoggedValue.Text text -> Kind.TEXT;
      case LoggedValue.Whole number -> Kind.NUMBER;
      case LoggedValue.Truth truth -> Kind.TRUTH;
      case LoggedValue.Items items -> Kind.LIST;
      case LoggedValue.Fields fields -> Kind.MAP;
      case LoggedValue.Nothing nothing -> Kind.ANY;
    };
  }

  private static Variable variable(String name, List<SpecState> states) {
    String first = states.isEmpty() ? "" : json(states.getFirst().get(name));
    // The longest value shows the most structure.
    Optional<String> later =
        states.stream()
            .map(state -> json(state.get(name)))
            .filter(value -> !value.equals(first) && fitsInComment(value))
            .reduce((one, other) -> other.length() > one.length() ? other : one);
    return new Variable(name, fitsInComment(first) ? first : "", later);
  }

  private static String json(TlaValue value) {
    return LoggedValue.of(value).toString();
  }

  /**
   * Returns whether an example can appear in a comment. Some languages process escapes even there.
   */
  private static boolean fitsInComment(String example) {
    return example.length() <= MAX_EXAMPLE_LENGTH && example.indexOf('\\') < 0;
  }
}
