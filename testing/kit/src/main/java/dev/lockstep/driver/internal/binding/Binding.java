package dev.lockstep.driver.internal.binding;

import dev.lockstep.driver.internal.Declarations;
import dev.lockstep.driver.internal.TypedSteps;
import dev.lockstep.driver.internal.code.CodeFailure;
import dev.lockstep.driver.internal.code.CodeUnderTest;
import dev.lockstep.driver.internal.contract.DriverException;
import dev.lockstep.kit.internal.Budget;
import dev.lockstep.paths.internal.BoundedModel;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.names.ActionNames;
import dev.lockstep.tlc.internal.names.ActionNames.Operator;
import dev.lockstep.tlc.internal.spec.SpecState;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Labels the steps of a model with the actions that the code takes.
 *
 * <p>A typed driver's class shows its actions, and an adapter can list them. An adapter that does
 * not is asked for the labels of the spec. This class is not thread-safe.
 */
public final class Binding {

  /**
   * A model whose steps are labelled with the actions of the code.
   *
   * @param actions the actions, each with the choices that the code receives
   * @param leftOut the labels whose steps the model omits. What the code says about them is ignored
   * @param earlyFailure a failure of the code during the binding, which the first path reports
   */
  public record Bound(
      BoundedModel model,
      Map<String, List<String>> actions,
      Set<String> leftOut,
      Optional<CodeFailure> earlyFailure) {}

  private final BoundedModel model;
  private final CodeUnderTest code;
  private final ActionTree tree;
  private final Set<String> exempt;
  private final Budget budget;
  private Optional<CodeFailure> earlyFailure = Optional.empty();

  /**
   * Prepares the binding of code that has been opened.
   *
   * @param declared names the actions that the code takes without being asked
   * @param budget limits the search for steps of an action that the code does not take
   */
  public Binding(BoundedModel model, CodeUnderTest code, Declarations declared, Budget budget)
      throws DriverException {
    this.model = model;
    this.code = code;
    this.tree = new ActionTree(model.spec());
    this.budget = budget;
    tree.check("unsupported", ActionTree.withoutChoices(code.unsupported().keySet()));
    this.exempt = new TreeSet<>(code.unsupported().keySet());
    tree.check("internal", ActionTree.withoutChoices(declared.internal()));
    tree.check("mayEndAs", ActionTree.withoutChoices(declared.needingNoCall()));
    exempt.addAll(declared.needingNoCall());
  }

  /**
   * Returns the model under the names that the code knows.
   *
   * @param replayed the names of the steps that the trial replays
   * @param inOptions the actions for which the options of the trial make exceptions
   */
  public Bound bind(Set<String> replayed, Set<String> inOptions)
      throws DriverException, SpecException {
    if (code.typed().isPresent()) {
      showClass(code.typed().get());
    }
    Map<String, List<String>> declared = code.actions();
    if (!declared.isEmpty() || (code.typed().isPresent() && earlyFailure.isEmpty())) {
      return bindDeclared(declared);
    }
    // A typed driver gets here only if its factory has failed, which the trial reports.
    return bindLabels(replayed, inOptions);
  }

  private Bound bindLabels(Set<String> replayed, Set<String> inOptions) throws SpecException {
    Set<String> given = new TreeSet<>(exempt);
    given.addAll(tree.names(each -> replayed.contains(each.name())));
    given.addAll(tree.names(each -> inOptions.contains(each.name()) && each.isLabel()));
    Map<String, List<String>> actions = ActionTree.withoutChoices(tree.withOtherLabels(given));
    Set<String> taken = new HashSet<>(actions.keySet());
    taken.removeIf(name -> tree.isWithoutCode(name) && !replayed.contains(name));
    Set<String> leftOut = needless(actions, taken);
    // The steps without a name of their own are left out if none of them changes the state.
    Spec spec = labelled(actions, leftOut).spec();
    String root = tree.root();
    if (spec.actionLabels().contains(root)
        && spec.actionLabels().size() > 1
        && !given.contains(root)
        && UsedActions.among(Set.of(root), spec, budget).isEmpty()) {
      leftOut.add(root);
    }
    return new Bound(labelled(actions, leftOut), actions, leftOut, earlyFailure);
  }

  /** Starts a typed driver once, because only an instance shows which class the factory uses. */
  private void showClass(TypedSteps driver) throws DriverException, SpecException {
    driver.exempt(exempt);
    for (SpecState state : model.spec().initialStates()) {
      if (model.spec().withinConstraints(state)) {
        try {
          code.init(state.values());
        } catch (CodeFailure e) {
          earlyFailure = Optional.of(e);
        }
        return;
      }
    }
    earlyFailure = Optional.of(new CodeFailure(false, "the model has no initial state", List.of()));
  }

  private Bound bindDeclared(Map<String, List<String>> declared)
      throws DriverException, SpecException {
    tree.check("actions", declared);
    Set<String> bound = new TreeSet<>(declared.keySet());
    bound.addAll(exempt);
    Map<String, List<String>> actions = ActionTree.withoutChoices(tree.labels(bound));
    for (String name : new TreeSet<>(declared.keySet())) {
      // The class of a typed driver has been checked already.
      if (code.typed().isEmpty()
          && !actions.containsKey(name)
          && !exempt.contains(name)
          && !tree.isOptional(name)) {
        throw new DriverException(
            "the adapter lists %s, but its other actions take all steps of %1$s".formatted(name),
            "Remove either %s or those actions from the list.".formatted(name));
      }
    }
    SortedSet<String> unbound = new TreeSet<>(actions.keySet());
    unbound.removeAll(bound);
    actions.putAll(ActionTree.withoutChoices(exempt));
    actions.putAll(declared);
    Set<String> leftOut = needless(actions, declared.keySet());
    SortedSet<String> missing = new TreeSet<>(unbound);
    missing.removeAll(leftOut);
    missing = UsedActions.among(missing, labelled(actions, Set.of()).spec(), budget);
    if (!missing.isEmpty()) {
      throw missingActions(missing);
    }
    leftOut.addAll(unbound);
    return new Bound(labelled(actions, leftOut), actions, leftOut, earlyFailure);
  }

  /** Returns the labels that are disabled or only stutter, and that the code does not take. */
  private Set<String> needless(Map<String, List<String>> actions, Set<String> taken) {
    Set<String> needless = new TreeSet<>();
    for (Operator action :
        ActionNames.of(labelled(actions, Set.of()).spec()).operators().values()) {
      String name = action.name();
      boolean isTaken = taken.contains(name) && !code.unsupported().containsKey(name);
      boolean isNeedless =
          action.isDisabled() ? !(isTaken && code.names(name)) : action.onlyStutters() && !isTaken;
      if (actions.containsKey(name) && isNeedless) {
        needless.add(name);
      }
    }
    return needless;
  }

  private DriverException missingActions(Set<String> missing) {
    if (code.typed().isPresent()) {
      return new DriverException(code.typed().get().describeMissing(missing), "");
    }
    return new DriverException(
        missing.stream()
            .map(
                name ->
                    "the adapter does not list " + tree.signature(name) + tree.alternatives(name))
            .collect(Collectors.joining("\n  ")),
        "List each action among the adapter's actions, or as unsupported. If the code takes it by"
            + " itself, list it as \"internal\" or use --hidden. If another action may end as it,"
            + " declare that in \"mayEndAs\" or with --may-end-as.");
  }

  private BoundedModel labelled(Map<String, List<String>> actions, Set<String> leftOut) {
    Map<String, List<String>> choices = new TreeMap<>();
    actions.forEach((name, declared) -> choices.put(name, ActionTree.appended(declared)));
    return model.withActions(choices, leftOut);
  }
}
