package dev.lockstep.tlc.internal.names;

import dev.lockstep.tlc.ActionCall;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecState;
import dev.lockstep.tlc.SpecStep;
import dev.lockstep.tlc.internal.sessions.InspectableSpec;
import dev.lockstep.value.TlaValue;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;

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
   * @param isReleasedLabel whether it labels steps if the search for a label ends at every {@code
   *     IF}, wrapper or other update. Existing drivers and scripts use these names
   * @param isPrincipal whether it is a label or encloses one. The other operators occur only inside
   *     labelled actions, as helpers or as branches
   * @param isDisabled whether the configuration rules out all of its steps
   * @param onlyStutters whether its formula allows no step that changes a variable
   */
  record Operator(
      String name,
      List<String> parameters,
      List<String> enclosed,
      List<String> choices,
      boolean hasOwnSteps,
      boolean isLabel,
      boolean isReleasedLabel,
      boolean isPrincipal,
      boolean isDisabled,
      boolean onlyStutters) {}

  /**
   * The calls that the next-state relation offers in a state.
   *
   * @param truncated the names that may have further calls
   */
  record Offer(List<ActionCall> calls, Set<String> truncated) {}

  /** Returns the names of a spec that was created by {@link Spec#load}, or of a view of one. */
  static ActionNames of(Spec spec) {
    return ((InspectableSpec) spec).actionNames();
  }

  /** Returns the name of the next-state relation. */
  String root();

  /** Returns all operators by name, including the next-state relation. A view does not alter them. */
  SortedMap<String, Operator> operators();

  /**
   * Returns a view of the spec in which steps are labelled with the given names. The view shares
   * its states with the spec, and closing either closes both.
   *
   * <p>If a step belongs to several of the names, {@link SpecStep#action} is the first of these:
   *
   * <ol>
   *   <li>a name inside the step's released label that is not itself a released label;
   *   <li>the released label;
   *   <li>another name inside it;
   *   <li>the innermost name that encloses it.
   * </ol>
   *
   * <p>A step that belongs to none of the names keeps its label.
   *
   * @param names for each name, the {@linkplain Operator#choices choices} whose values are appended
   *     to its arguments. Names that the spec lacks are ignored
   */
  Spec view(Map<String, List<String>> names);

  /**
   * Returns the labels for which the quantifiers of the next-state relation have bindings in a
   * state, whether or not the guards allow the steps. A set that cannot be evaluated counts as
   * empty.
   *
   * @param limit the maximum number of calls for each name
   */
  Offer offered(SpecState state, int limit);
}
