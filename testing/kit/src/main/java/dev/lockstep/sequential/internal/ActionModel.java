package dev.lockstep.sequential.internal;

import dev.lockstep.history.Operation;
import dev.lockstep.history.Value;
import dev.lockstep.history.model.ObjectModel;
import dev.lockstep.observation.internal.EventFilter;
import dev.lockstep.observation.internal.Refusals;
import dev.lockstep.sequential.internal.SpecModel.EvaluationException;
import dev.lockstep.sequential.internal.SpecModel.State;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.trace.internal.LoggedCall;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Steps;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A sequential model whose operations are the actions of an ordinary spec. An operation gives the
 * first arguments of its action, and its response gives the others, as a call in a log does. See
 * {@code docs/reference/history-models.md}. This class is thread-safe.
 */
final class ActionModel implements ObjectModel<State> {

  private final Spec spec;
  private final Set<String> hidden;
  private final LoggedValues values;
  private final List<State> initial;

  /** Creates a model in which the hidden actions may happen between any two operations. */
  ActionModel(Spec spec, Set<String> hidden) throws SpecException {
    this.spec = spec;
    this.hidden = hidden;
    values = new LoggedValues(spec.modelValues());
    initial = spec.initialStates().stream().map(ActionModel::state).distinct().toList();
    for (String action : hidden) {
      if (!spec.actions().containsKey(action)) {
        throw new IllegalArgumentException("the hidden action " + action + " is not in the spec");
      }
    }
  }

  @Override
  public List<State> initial() {
    return initial;
  }

  @Override
  public List<State> step(State state, Operation operation) {
    String action = actions(operation).getFirst();
    List<LoggedValue> arguments = loggedList(operation.argument());
    LoggedCall begun = LoggedCall.of(action, arguments);
    int results = arity(action) - arguments.size();
    Value response = operation.result();
    Optional<LoggedCall> step = Optional.of(begun.paddedTo(arity(action)));
    if (operation.isOk() && results > 0) {
      arguments.addAll(results == 1 ? List.of(logged(response)) : loggedList(response));
      step = Optional.of(LoggedCall.of(action, arguments));
    }
    boolean mayBeRefusal =
        operation.isOk()
            && (response.plain().equals("refused")
                || response.equals(results == 0 ? new Value.Bool(false) : Value.Nil.NIL));
    if (mayBeRefusal && results == 0) {
      step = Optional.empty();
    }
    Steps refusal = new Steps(List.of(begun), Steps.Stuttering.DISABLED);
    Set<State> after = new LinkedHashSet<>();
    for (State before : withHiddenSteps(state, operation)) {
      step.ifPresent(call -> after.addAll(targets(before, call, operation)));
      if (mayBeRefusal && !Refusals.isUnjustified(spec, spec.state(before.variables()), refusal)) {
        after.add(before);
      }
    }
    return List.copyOf(after);
  }

  private List<State> withHiddenSteps(State state, Operation next) {
    return SpecModel.reachable(
        state,
        from ->
            hidden.stream().flatMap(action -> targets(from, LoggedCall.of(action), next).stream()),
        "hidden steps",
        next);
  }

  private List<State> targets(State from, LoggedCall call, Operation operation) {
    try {
      return spec.successors(spec.state(from.variables()), new EventFilter(call)).stream()
          .map(step -> state(step.target()))
          .toList();
    } catch (SpecException e) {
      throw new EvaluationException(operation, CallingModule.problem(e));
    }
  }

  /** Returns the action with the operation's name, or else those that differ only in spelling. */
  private List<String> actions(Operation operation) {
    String name = operation.function();
    return spec.actions().containsKey(name)
        ? List.of(name)
        : spec.actions().keySet().stream()
            .filter(action -> letters(action).equalsIgnoreCase(letters(name)))
            .toList();
  }

  private static String letters(String name) {
    return name.replace("-", "").replace("_", "");
  }

  private int arity(String action) {
    return Objects.requireNonNull(spec.actions().get(action)).size();
  }

  private List<LoggedValue> loggedList(Value value) {
    return new ArrayList<>(values.listOf(value).stream().map(LoggedValue::of).toList());
  }

  private LoggedValue logged(Value value) {
    return LoggedValue.of(values.of(value));
  }

  private static State state(SpecState state) {
    return new State(new TreeMap<>(state.values()));
  }

  @Override
  public Optional<String> problemOfInvocation(Operation operation) {
    List<String> actions = actions(operation);
    if (actions.size() != 1) {
      return Optional.of(
          "the operation '%s' must name one action of module %s, which has %s"
              .formatted(
                  operation.function(), spec.module(), String.join(", ", spec.actions().keySet())));
    }
    String action = actions.getFirst();
    Optional<String> problem = SpecModel.problem(() -> loggedList(operation.argument()));
    return problem.isPresent() || loggedList(operation.argument()).size() <= arity(action)
        ? problem
        : Optional.of(
            "%s has %d parameters, but the value lists more arguments; wrap a list that is one"
                    .formatted(action, arity(action))
                + " argument in another list");
  }

  @Override
  public Optional<String> problemOfAnswer(Operation operation) {
    Value response = operation.result();
    if (operation.argument().equals(response)
        && (response.equals(new Value.Bool(false)) || response.plain().equals("refused"))
        && arity(actions(operation).getFirst()) == 1) {
      return Optional.of(
          "%1$s may repeat the argument or refuse the step; log the argument as [%1$s]"
              .formatted(response));
    }
    return SpecModel.problem(() -> values.of(operation.result()));
  }
}
