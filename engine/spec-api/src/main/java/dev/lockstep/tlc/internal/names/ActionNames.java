package dev.lockstep.tlc.internal.names;

import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.SpecOutline;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import dev.lockstep.value.TlaValue;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The operators that the next-state relation of a spec reaches. A step <em>belongs to</em> every
 * call of such an operator that produces it. One of these calls is its <em>label</em>, which is
 * shown to the user. Implementations are thread-safe.
 */
public interface ActionNames {

  /** The value of a choice in a step whose branch does not make that choice. */
  TlaValue NO_CHOICE = new TlaValue.ModelValue("-");

  /**
   * An operator that the next-state relation reaches.
   *
   * @param enclosed the operators that its body applies directly, in source order
   * @param choices the names that it binds with {@code \E} around a part of an action, in source
   *     order and each once. Those of the operators that it applies follow its own
   * @param hasOwnSteps whether it has a branch that applies no other action
   * @param isLabel whether it labels steps
   * @param isPrincipal whether it is a label or encloses one. The other operators occur only inside
   *     labelled actions, as helpers or as branches
   * @param isDisabled whether the configuration rules out all of its steps
   * @param isDisabledForAnyArguments whether it would do so for any other arguments and choices too
   * @param onlyStutters whether its formula allows no step that changes a variable, apart from an
   *     update beside the stuttering half of {@code [A]_v}
   */
  record Operator(
      String name,
      List<String> parameters,
      List<String> enclosed,
      List<String> choices,
      boolean hasOwnSteps,
      boolean isLabel,
      boolean isPrincipal,
      boolean isDisabled,
      boolean isDisabledForAnyArguments,
      boolean onlyStutters)
      implements Serializable {}

  /**
   * The calls that the next-state relation offers in a state.
   *
   * @param truncated the names that may have further calls
   */
  record Offer(List<ActionCall> calls, Set<String> truncated) {}

  /** A spec that knows its names. */
  interface Source {
    /** Returns the operators that the next-state relation reaches. */
    ActionNames actionNames();
  }

  /** Returns the names of a spec that was created by {@link Spec#load}, or of a view of one. */
  static ActionNames of(Spec spec) {
    return ((Source) spec).actionNames();
  }

  /**
   * Returns the {@linkplain Spec#actions actions} of any spec that are not {@linkplain #isSecondary
   * secondary}.
   */
  static SortedMap<String, List<String>> principalActions(Spec spec) {
    SortedMap<String, List<String>> actions = new TreeMap<>(spec.actions());
    if (spec instanceof Source source) {
      ActionNames names = source.actionNames();
      actions.keySet().removeIf(names::isSecondary);
    }
    return actions;
  }

  /** Returns the {@linkplain Operator#choices choices} of an action of any spec. */
  static List<String> choices(Spec spec, String action) {
    return spec instanceof Source source ? source.actionNames().choices(action) : List.of();
  }

  /**
   * Returns the {@linkplain Operator#choices choices} of an action. A filter may give the first of
   * them after the action's arguments, if it has a sketch for each.
   */
  List<String> choices(String action);

  /** Returns the name of the next-state relation. */
  String root();

  /**
   * Returns whether a name neither labels steps of the spec nor encloses a label, but is a helper
   * or a branch inside an action, or an alias.
   */
  boolean isSecondary(String name);

  /**
   * Returns all operators by name, including the next-state relation. In a view, they have their
   * parameters without choices, and a label is disabled or stutters if the steps with that label
   * do.
   */
  SortedMap<String, Operator> operators();

  /**
   * Returns the text of the next-state relation, split wherever it applies an action. An
   * application that another module cannot reproduce is {@linkplain
   * SpecOutline.Relation.Call#hidden hidden}. The result is empty if the outline has no relation.
   */
  Optional<SpecOutline.Relation> relationAround(String action);

  /** Returns a view that omits no steps. */
  default Spec view(Map<String, List<String>> names) {
    return view(names, Set.of());
  }

  /**
   * Returns a view of the spec in which steps are labelled with the given names. The view shares
   * its states with the spec, and closing either closes both. In the view, a filter that accepts a
   * label selects only the steps with that label.
   *
   * <p>If a step belongs to several of the names, {@link SpecStep#action} is the first of these:
   *
   * <ol>
   *   <li>the innermost name inside the step's label that labels no step of the spec;
   *   <li>an alias of the label that labels no step of the spec;
   *   <li>the innermost name that is the label or encloses it;
   *   <li>the innermost name inside the label.
   * </ol>
   *
   * <p>If the relation also reaches that name outside the other names, as it reaches {@code Set}
   * beside {@code Reset == Set(0)}, then a name around it takes the step.
   *
   * <p>A step that belongs to none of the names keeps its label. A step of {@code A /\ B} is
   * returned under both names if both are given.
   *
   * @param names for each name, the {@linkplain Operator#choices choices} whose values are appended
   *     to its arguments. Names that the spec lacks are ignored
   * @param omitted further names, whose steps the view does not have
   */
  Spec view(Map<String, List<String>> names, Set<String> omitted);

  /**
   * Returns the labels for which the quantifiers of the next-state relation have bindings in a
   * state. Neither the guards around a call nor those inside it have to hold. A set that cannot be
   * evaluated counts as empty.
   *
   * @param limit the maximum number of calls for each name
   */
  Offer offered(SpecState state, int limit);

  /** Returns whether {@link #offered} is known to give the same result for every state. */
  boolean offersSameCallsEverywhere();
}
