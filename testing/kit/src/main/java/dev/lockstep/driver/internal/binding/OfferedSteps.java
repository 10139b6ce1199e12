package dev.lockstep.driver.internal.binding;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.driver.internal.ActionRules;
import dev.lockstep.driver.internal.Declarations;
import dev.lockstep.driver.internal.code.CodeFailure;
import dev.lockstep.driver.internal.code.CodeUnderTest;
import dev.lockstep.driver.internal.code.CodeUnderTest.Answer;
import dev.lockstep.driver.internal.contract.DriverException;
import dev.lockstep.paths.internal.BoundedModel;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.names.ActionNames;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.StateSearch;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the calls that the next-state relation offers but that no state is known to allow, such as
 * a transfer to oneself. They test the code's checks of its arguments.
 *
 * <p>An action without any allowed call is tried only if the code names it, since other code need
 * not know an action that the configuration disables. If the configuration disables it whatever its
 * arguments are, there is no check of arguments to test. This class is not thread-safe.
 */
public final class OfferedSteps {

  /** The number of states in which the calls of the bounded model are sought. */
  private static final int MAX_SEARCHED_STATES = 50_000;

  /** The maximum number of an action's calls that are considered in one state. */
  private static final int MAX_OFFERED = 10_000;

  /** The number of an action's calls that are tried in every state. */
  private static final int SAMPLE_SIZE = 64;

  /** The number of calls that a whole trial tries in addition to the samples. */
  private static final int MAX_EXTRA_CALLS = 100_000;

  /** A walk looks for such a call before one in this many steps. */
  private static final int DRAW_RATE = 8;

  private final Spec spec;
  private final Spec bounded;
  private final CodeUnderTest code;
  private final Predicate<String> mayEndAsAnother;
  private final Random random = new Random(0);
  private final Set<ActionCall> allowedInputs = new HashSet<>();
  private final Set<List<?>> allowedKinds = new HashSet<>();
  private final Set<String> actions = new HashSet<>();
  private final Set<String> allowedActions = new HashSet<>();
  private final Set<ActionCall> invalidInputs = new HashSet<>();
  private final Set<String> sampled = new TreeSet<>();
  private final SortedMap<String, Diagnostic> errors = new TreeMap<>();
  private int extraCalls;
  private boolean hasAsked;

  /** The offer of every state, if it does not depend on the state. */
  private ActionNames.@Nullable Offer fixedOffer;

  private @Nullable StateSearch search;

  /** Creates the search for a labelled model. */
  public OfferedSteps(BoundedModel model, CodeUnderTest code, Declarations declared) {
    this.mayEndAsAnother = action -> !declared.endingsOf(action).isEmpty();
    this.spec = model.unbounded();
    this.bounded = model.spec();
    this.code = code;
  }

  /** Includes an action that the code can be asked to take, even if no state allows it. */
  public void include(String action) {
    if (!allowedActions.contains(action)
        && !mayEndAsAnother.test(action)
        && isSwitchedOff(action)) {
      return;
    }
    ActionRules rules = rules(new ActionCall(action, List.of()));
    if ((mayEndAsAnother.test(action) || !rules.onlyIfAllowed())
        && spec.actions().getOrDefault(action, List.of()).size() > rules.outputs().size()) {
      actions.add(action);
    }
  }

  private boolean isSwitchedOff(String action) {
    ActionNames.Operator operator = ActionNames.of(spec).operators().get(action);
    return operator != null && operator.isDisabledForAnyArguments();
  }

  /** Records a call that some state allows, and that the code can be asked to take. */
  public void recordAllowed(ActionCall call) {
    ActionCall inputs = inputs(call);
    if (!inputs.arguments().isEmpty() && allowedInputs.add(inputs)) {
      if (allowedActions.add(call.name())) {
        include(call.name());
      }
      invalidInputs.remove(inputs);
      allowedKinds.addAll(kinds(call));
    }
  }

  /**
   * Returns the calls to try in a state, in addition to those that other states allow.
   *
   * @param isWanted whether a call is worth trying in this state
   */
  public List<ActionCall> in(SpecState state, Predicate<ActionCall> isWanted) throws SpecException {
    List<ActionCall> calls = new ArrayList<>();
    for (List<ActionCall> ofAction : candidates(state, isWanted)) {
      for (ActionCall call : sample(ofAction)) {
        if (admit(state, call)) {
          calls.add(call);
        }
      }
    }
    return calls;
  }

  /** Returns at random whether a walk should now {@link #draw} a call. */
  public boolean isDue() {
    return !actions.isEmpty() && random.nextInt(DRAW_RATE) == 0;
  }

  /** Returns a random one of the calls to try in a state. */
  public Optional<ActionCall> draw(SpecState state, Predicate<ActionCall> isWanted)
      throws SpecException {
    List<List<ActionCall>> candidates = candidates(state, isWanted);
    if (candidates.isEmpty()) {
      return Optional.empty();
    }
    List<ActionCall> ofAction = candidates.get(random.nextInt(candidates.size()));
    ActionCall call = ofAction.get(random.nextInt(ofAction.size()));
    return admit(state, call) ? Optional.of(call) : Optional.empty();
  }

  /**
   * Prepares the replay of a call that the code must refuse. A replay has no graph, so this method
   * searches the model for a state that allows the call. As in a walk, the call is invalid if no
   * such state is known.
   */
  public void prepareReplay(SpecState state, ActionCall call) throws SpecException {
    ActionCall inputs = inputs(call);
    if (inputs.arguments().isEmpty() || rules(call).onlyIfAllowed()) {
      return;
    }
    if (search == null) {
      search =
          new StateSearch(bounded, StateSearch::keyOfAllVariables, MAX_SEARCHED_STATES, _ -> {});
    }
    while (search.hasNext() && !allowedInputs.contains(inputs)) {
      try {
        search.expandNext(
            (_, _, step, target) -> {
              if (target != StateSearch.OUTSIDE) {
                recordAllowed(step.action());
              }
            });
      } catch (SpecException e) {
        // An error in a state that the replay does not visit must not change its verdict.
      }
    }
    if (!allowedInputs.contains(inputs)) {
      admit(state, call);
    }
  }

  /** Returns the wanted calls that are offered in a state, grouped by action. */
  private List<List<ActionCall>> candidates(SpecState state, Predicate<ActionCall> isWanted) {
    if (actions.isEmpty()
        || (fixedOffer != null
            && fixedOffer.calls().isEmpty()
            && fixedOffer.truncated().isEmpty())) {
      return List.of();
    }
    ActionNames.Offer offer = offerIn(state);
    offer.truncated().stream().filter(actions::contains).forEach(sampled::add);
    Set<ActionCall> seen = new HashSet<>();
    Map<String, List<ActionCall>> byAction = new LinkedHashMap<>();
    for (ActionCall call : offer.calls()) {
      ActionCall inputs = inputs(call);
      if (actions.contains(call.name())
          && !allowedInputs.contains(inputs)
          && seen.add(inputs)
          && isWanted.test(call)
          && canReceive(call)) {
        byAction.computeIfAbsent(call.name(), name -> new ArrayList<>()).add(call);
      }
    }
    return List.copyOf(byAction.values());
  }

  /** Returns the calls that a state offers. It may leave out those whose inputs are allowed. */
  private ActionNames.Offer offerIn(SpecState state) {
    if (fixedOffer != null) {
      return fixedOffer;
    }
    ActionNames names = ActionNames.of(spec);
    ActionNames.Offer offer = names.offered(state, MAX_OFFERED);
    if (!hasAsked && names.offersSameCallsEverywhere()) {
      fixedOffer =
          new ActionNames.Offer(
              offer.calls().stream().filter(call -> !allowedInputs.contains(inputs(call))).toList(),
              offer.truncated());
    }
    hasAsked = true;
    return offer;
  }

  /** Marks a call as invalid and returns true, unless only a bound of the model excludes it. */
  private boolean admit(SpecState state, ActionCall call) throws SpecException {
    if (!spec.boundedActions().isEmpty() && spec.isBeyondBounds(state, call)) {
      return false;
    }
    invalidInputs.add(inputs(call));
    return true;
  }

  /** Returns all calls while the budget lasts, and later the two ends and some in between. */
  private Collection<ActionCall> sample(List<ActionCall> calls) {
    int extra = Math.max(0, calls.size() - SAMPLE_SIZE);
    if (extraCalls + extra <= MAX_EXTRA_CALLS) {
      extraCalls += extra;
      return calls;
    }
    sampled.add(calls.getFirst().name());
    Collections.swap(calls, 1, calls.size() - 1);
    Collections.shuffle(calls.subList(2, calls.size()), random);
    return calls.subList(0, SAMPLE_SIZE);
  }

  /** Asks the code to take a step, which may be one of those that this class has found. */
  public Answer step(ActionCall call) throws DriverException, CodeFailure {
    return !invalidInputs.isEmpty() && invalidInputs.contains(inputs(call))
        ? code.stepWithInvalidArguments(
            call, error -> errors.putIfAbsent(call.name() + error.code().tag(), error))
        : code.step(call);
  }

  /**
   * Returns whether the code's types can represent the arguments. An adapter declares no types, so
   * it gets only the kinds of values that it gets in allowed steps, if the action has any.
   */
  private boolean canReceive(ActionCall call) {
    return code.typed()
        .map(driver -> driver.canReceive(call))
        .orElseGet(
            () -> !allowedActions.contains(call.name()) || allowedKinds.containsAll(kinds(call)));
  }

  private static List<List<?>> kinds(ActionCall call) {
    List<List<?>> kinds = new ArrayList<>();
    for (TlaValue argument : call.arguments()) {
      Object kind =
          switch (argument) {
            case TlaValue.RecordOf record -> record.fields().keySet();
            case TlaValue.ModelValue ignored -> TlaValue.Str.class;
            default -> argument.getClass();
          };
      kinds.add(List.of(call.name(), kinds.size(), kind));
    }
    return kinds;
  }

  private ActionRules rules(ActionCall call) {
    return code.typed().map(driver -> driver.rules(call.name())).orElse(ActionRules.DEFAULT);
  }

  private ActionCall inputs(ActionCall call) {
    return rules(call).inputs(call);
  }

  /** Returns the warnings about calls that were not tried, or whose answer was unclear. */
  public List<Diagnostic> warnings() {
    List<Diagnostic> warnings = new ArrayList<>();
    if (!sampled.isEmpty()) {
      warnings.add(
          ResultCode.UNTRIED_CALL.with(
              ("the spec forbids so many calls of %s that not all were tried; let the arguments"
                      + " range over smaller sets")
                  .formatted(String.join(", ", sampled))));
    }
    warnings.addAll(errors.values());
    return warnings;
  }
}
