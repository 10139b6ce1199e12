package dev.lockstep.driver.internal.binding;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.driver.internal.code.CodeUnderTest;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.names.ActionNames;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the actions whose steps stayed untaken because the code is not told what the action chooses
 * with {@code \E}. Results that differ in another way, as in {@code x' \in S}, are for the code to
 * choose. This class is not thread-safe.
 */
public final class UntoldChoices {

  /** The maximum number of calls, each in one state, that are kept for one action. */
  private static final int MAX_KEPT_CALLS = 2_000;

  private record CallInState(SpecState source, ActionCall call) {}

  private final Spec spec;
  private final Map<String, List<String>> bound;
  private final CodeUnderTest code;
  private final Map<String, List<String>> untold = new HashMap<>();

  /** The fingerprints of the states that the code has reached with each call, by action. */
  private final Map<String, Map<CallInState, Set<Long>>> reached = new TreeMap<>();

  /** Creates the check for a labelled model. */
  public UntoldChoices(Binding.Bound model, CodeUnderTest code) {
    this.spec = model.model().spec();
    this.bound = model.actions();
    this.code = code;
    ActionTree tree = new ActionTree(spec);
    bound.forEach(
        (action, told) -> {
          List<String> others = new ArrayList<>(tree.get(action).choices());
          others.removeAll(told);
          if (!others.isEmpty() && !told.contains(ActionTree.OTHER_CHOICES)) {
            untold.put(action, others);
          }
        });
  }

  /** Returns whether the action of a call makes choices that the code is not told. */
  public boolean concerns(ActionCall call) {
    return untold.containsKey(call.name());
  }

  /** Records the state that the code has reached with a call that has several targets. */
  public void record(SpecState source, ActionCall call, SpecState target) {
    Map<CallInState, Set<Long>> known =
        reached.computeIfAbsent(call.name(), name -> new LinkedHashMap<>());
    CallInState key = new CallInState(source, call);
    if (known.size() < MAX_KEPT_CALLS || known.containsKey(key)) {
      known.computeIfAbsent(key, first -> new HashSet<>()).add(target.fingerprint());
    }
  }

  /** Returns a warning for each action with a choice that the code has not made. */
  public List<Diagnostic> warnings() {
    List<Diagnostic> warnings = new ArrayList<>();
    for (Map.Entry<String, Map<CallInState, Set<Long>>> entry : reached.entrySet()) {
      String action = entry.getKey();
      Map<String, List<String>> actions = new HashMap<>();
      bound.forEach((name, told) -> actions.put(name, ActionTree.appended(told)));
      List<String> others = untold.getOrDefault(action, List.of());
      List<String> all =
          Stream.concat(actions.getOrDefault(action, List.of()).stream(), others.stream()).toList();
      actions.put(action, all);
      Spec told = ActionNames.of(spec).view(actions);
      for (Map.Entry<CallInState, Set<Long>> call : entry.getValue().entrySet()) {
        if (hasUntakenChoice(told, call.getKey(), call.getValue())) {
          warnings.add(ResultCode.UNTOLD_CHOICE.with(advice(action, others, all)));
          break;
        }
      }
    }
    return warnings;
  }

  private static boolean hasUntakenChoice(Spec told, CallInState asked, Set<Long> targets) {
    List<TlaValue> arguments = asked.call().arguments();
    Map<ActionCall, Boolean> isTaken = new HashMap<>();
    try {
      for (SpecStep step : told.successors(asked.source())) {
        ActionCall call = step.action();
        if (call.name().equals(asked.call().name())
            && call.arguments().subList(0, arguments.size()).equals(arguments)
            && told.withinConstraints(asked.source(), step.target())) {
          isTaken.merge(call, targets.contains(step.target().fingerprint()), Boolean::logicalOr);
        }
      }
    } catch (SpecException e) {
      // A walk may reach a state beyond the bounds, in which the model cannot be evaluated.
      return false;
    }
    return isTaken.size() > 1 && isTaken.containsValue(false);
  }

  private String advice(String action, List<String> others, List<String> all) {
    String names = String.join(", ", others);
    return "some steps of %s were never taken, because the code is not told its choice of %s. "
            .formatted(action, names)
        + (code.typed().isPresent()
            ? ("Give the method a parameter for %s. If the code is meant to choose, name the choice"
                    + " in @Action(returns = ...), or add \"_\" to the choices of its @Action")
                .formatted(names)
            : ("Put \"%s\": [%s] among the adapter's actions to receive further arguments. If the"
                    + " code is meant to choose, list \"_\" instead")
                .formatted(action, all.stream().collect(Collectors.joining("\", \"", "\"", "\""))));
  }
}
