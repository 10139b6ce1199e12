package dev.lockstep.tlc.internal.forwarding;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.definitions.Definitions;
import dev.lockstep.tlc.internal.explanation.Explainer;
import dev.lockstep.tlc.internal.names.ActionNames;
import dev.lockstep.tlc.internal.sessions.Fairness;
import dev.lockstep.tlc.internal.sessions.Guards;
import dev.lockstep.tlc.internal.sessions.InspectableSpec;
import dev.lockstep.tlc.internal.sessions.Requirements;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.ActionExplanation;
import dev.lockstep.tlc.internal.spec.ActionFilter;
import dev.lockstep.tlc.internal.spec.Atoms;
import dev.lockstep.tlc.internal.spec.Exercise;
import dev.lockstep.tlc.internal.spec.Interchangeable;
import dev.lockstep.tlc.internal.spec.Part;
import dev.lockstep.tlc.internal.spec.Reads;
import dev.lockstep.tlc.internal.spec.Reduction;
import dev.lockstep.tlc.internal.spec.SpecMutation;
import dev.lockstep.tlc.internal.spec.SpecOutline;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.value.TlaValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * A base class for a spec that computes its own steps, and forwards the other queries to another
 * spec.
 */
public abstract class ForwardingSpec implements InspectableSpec {

  /** The spec to which queries are forwarded. It accepts the states of this spec as its own. */
  protected final Spec reference;

  protected ForwardingSpec(Spec reference) {
    this.reference = reference;
  }

  @Override
  public String module() {
    return reference.module();
  }

  @Override
  public List<String> warnings() {
    return reference.warnings();
  }

  @Override
  public List<Diagnostic> codedWarnings() {
    return InspectableSpec.warningsOf(reference);
  }

  @Override
  public List<String> variables() {
    return reference.variables();
  }

  @Override
  public SortedMap<String, TlaValue> constants() {
    return reference.constants();
  }

  @Override
  public Set<String> rootConstants() {
    return reference.rootConstants();
  }

  @Override
  public Set<String> modelValues() {
    return reference.modelValues();
  }

  @Override
  public Reduction reduction() {
    return reference.reduction();
  }

  @Override
  public SortedMap<String, List<String>> actions() {
    return reference.actions();
  }

  @Override
  public Set<String> actionLabels() {
    return reference.actionLabels();
  }

  @Override
  public boolean imports(String module) {
    return reference.imports(module);
  }

  @Override
  public SpecOutline outline() {
    return reference.outline();
  }

  @Override
  public List<String> invariants() {
    return reference.invariants();
  }

  @Override
  public SpecSource source() {
    return ((InspectableSpec) reference).source();
  }

  @Override
  public Map<String, String> replacements() {
    return ((InspectableSpec) reference).replacements();
  }

  @Override
  public Requirements requirements() {
    return Requirements.of(reference);
  }

  @Override
  public Fairness fairness() {
    return Fairness.of(reference);
  }

  @Override
  public boolean isUnusedAction(String name) {
    return InspectableSpec.isUnusedAction(reference, name);
  }

  @Override
  public ActionNames actionNames() {
    return ActionNames.of(reference);
  }

  @Override
  public Definitions definitions() {
    return ((InspectableSpec) reference).definitions();
  }

  @Override
  public List<Part> branches(SpecState from, ActionCall call, SpecState to) throws SpecException {
    return ((InspectableSpec) reference).branches(from, call, to);
  }

  @Override
  public Explainer explainer() {
    return ((InspectableSpec) reference).explainer();
  }

  @Override
  public Guards modelGuards() {
    return ((InspectableSpec) reference).modelGuards();
  }

  @Override
  public Guards protocolGuards(Optional<String> specification, Set<String> originals) {
    return ((InspectableSpec) reference).protocolGuards(specification, originals);
  }

  @Override
  public Set<String> boundedActions() {
    return reference.boundedActions();
  }

  @Override
  public boolean hasActionConstraints() {
    return reference.hasActionConstraints();
  }

  @Override
  public boolean isActionProperty(String name) {
    return reference.isActionProperty(name);
  }

  @Override
  public List<ActionExplanation> explain(SpecState state, ActionFilter filter)
      throws SpecException {
    return reference.explain(state, filter);
  }

  @Override
  public Interchangeable interchangeable() {
    return reference.interchangeable();
  }

  @Override
  public List<Part> parts() {
    return reference.parts();
  }

  @Override
  public Exercise parts(SpecState from, ActionCall call, SpecState to) throws SpecException {
    return reference.parts(from, call, to);
  }

  @Override
  public Reads reads() {
    return reference.reads();
  }

  @Override
  public List<SpecMutation> mutations() {
    return reference.mutations();
  }

  @Override
  public List<SpecState> initialStates() throws SpecException {
    return reference.initialStates();
  }

  @Override
  public boolean withinConstraints(SpecState state) throws SpecException {
    return reference.withinConstraints(state);
  }

  @Override
  public boolean withinConstraints(SpecState from, SpecState target) throws SpecException {
    return reference.withinConstraints(from, target);
  }

  @Override
  public SpecState state(Map<String, TlaValue> values) {
    return reference.state(values);
  }

  @Override
  public long fingerprint(TlaValue value) {
    return reference.fingerprint(value);
  }

  @Override
  public TlaValue evaluate(String name, SpecState state) throws SpecException {
    return reference.evaluate(name, state);
  }

  @Override
  public boolean holds(String name, SpecState state) throws SpecException {
    return reference.holds(name, state);
  }

  @Override
  public boolean holds(String name, SpecState from, SpecState to) throws SpecException {
    return reference.holds(name, from, to);
  }

  @Override
  public Atoms atoms(List<TlaValue> atoms) {
    return reference.atoms(atoms);
  }

  @Override
  public void close() {
    reference.close();
  }
}
