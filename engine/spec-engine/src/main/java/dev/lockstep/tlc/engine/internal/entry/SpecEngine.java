package dev.lockstep.tlc.engine.internal.entry;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.engine.internal.checking.FairActions;
import dev.lockstep.tlc.engine.internal.checking.SafetyConjuncts;
import dev.lockstep.tlc.engine.internal.checking.SafetyParts;
import dev.lockstep.tlc.engine.internal.compiled.CompiledSpec;
import dev.lockstep.tlc.engine.internal.coverage.ActionParts;
import dev.lockstep.tlc.engine.internal.explanation.ActionExplainer;
import dev.lockstep.tlc.engine.internal.explanation.GuardFinder;
import dev.lockstep.tlc.engine.internal.explanation.RunExplainer;
import dev.lockstep.tlc.engine.internal.interpreted.ActionBounds;
import dev.lockstep.tlc.engine.internal.interpreted.ActionProperty;
import dev.lockstep.tlc.engine.internal.interpreted.EvaluationLock;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.engine.internal.interpreted.ModelReductions;
import dev.lockstep.tlc.engine.internal.interpreted.NamedFormulas;
import dev.lockstep.tlc.engine.internal.interpreted.NextRelation;
import dev.lockstep.tlc.engine.internal.interpreted.TlcValues;
import dev.lockstep.tlc.engine.internal.loading.Diagnostics;
import dev.lockstep.tlc.engine.internal.mutation.SpecMutator;
import dev.lockstep.tlc.engine.internal.names.SpecActionNames;
import dev.lockstep.tlc.engine.internal.names.StepMembership;
import dev.lockstep.tlc.engine.internal.reads.ReadAnalysis;
import dev.lockstep.tlc.engine.internal.symmetry.AtomTable;
import dev.lockstep.tlc.engine.internal.symmetry.SymmetryDetection;
import dev.lockstep.tlc.engine.internal.syntax.OutlineBuilder;
import dev.lockstep.tlc.engine.internal.syntax.SpecDefinitions;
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
import dev.lockstep.tlc.internal.spec.Engine;
import dev.lockstep.tlc.internal.spec.Exercise;
import dev.lockstep.tlc.internal.spec.Interchangeable;
import dev.lockstep.tlc.internal.spec.Part;
import dev.lockstep.tlc.internal.spec.Reads;
import dev.lockstep.tlc.internal.spec.Reduction;
import dev.lockstep.tlc.internal.spec.SpecMutation;
import dev.lockstep.tlc.internal.spec.SpecOutline;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import dev.lockstep.value.TlaValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.Action;
import tlc2.tool.TLCState;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;
import tlc2.util.FP64;
import tlc2.value.IValue;
import tlc2.value.impl.BoolValue;

/**
 * The implementation of a spec that is evaluated by TLC. This class is loaded by the same class
 * loader as the copy of TLC that it uses. It delegates each query to the internal package that is
 * responsible for it. This class is thread-safe, because {@link LoadedSpec} is.
 */
public sealed class SpecEngine implements Spec {

  private final LoadedSpec spec;
  private final FastTool tool;
  private final TlcValues values;
  private final Diagnostics diagnosis;
  private final NextRelation next;
  private final EvaluationLock lock;
  private final ActionBounds bounds;
  private final ActionExplainer explainer;
  private @Nullable ActionParts parts;
  private volatile @Nullable SpecActionNames names;
  private final NamedFormulas formulas;
  private final List<String> invariants;
  private final Runnable onClose;

  private SpecEngine(LoadedSpec spec, Runnable onClose) {
    this.spec = spec;
    this.onClose = onClose;
    this.tool = spec.tool();
    this.values = spec.values();
    this.diagnosis = spec.diagnostics();
    this.next = spec.next();
    this.lock = spec.lock();
    this.bounds = new ActionBounds(tool, next);
    this.explainer = new ActionExplainer(tool, values, next);
    this.formulas = new NamedFormulas(tool);
    // A property can have several conjuncts of the form []P, to which TLC gives the same name.
    this.invariants = Stream.of(tool.getInvNames()).distinct().toList();
  }

  /**
   * Loads a spec. This method is called by reflection from outside this class loader.
   *
   * @param onClose run once when the spec is closed. After that, another spec may be loaded in this
   *     class loader
   */
  public static Spec load(SpecSource source, Runnable onClose) throws SpecException {
    return load(source, onClose, Engine.TLC);
  }

  /**
   * Loads a spec for an engine. The engine must be {@link Engine#TLC} unless the bundled TLC is in
   * use.
   */
  public static Spec load(SpecSource source, Runnable onClose, Engine engine) throws SpecException {
    LoadedSpec spec = LoadedSpec.forQueries(source);
    new SafetyConjuncts(spec).requireNone();
    SpecEngine reference = new Inspectable(spec, onClose);
    return engine == Engine.TLC
        ? reference
        : CompiledSpec.of(reference, spec, reference.formulas, engine);
  }

  @Override
  public String module() {
    return spec.module();
  }

  @Override
  public List<String> warnings() {
    return diagnosis.warnings();
  }

  @Override
  public List<String> variables() {
    return spec.variables();
  }

  @Override
  public SortedMap<String, TlaValue> constants() {
    return spec.constants();
  }

  @Override
  public Set<String> rootConstants() {
    lock.checkOpen();
    return ModelReductions.rootConstants(tool, spec.module());
  }

  @Override
  public Set<String> modelValues() {
    return spec.modelValues().keySet();
  }

  @Override
  public Reduction reduction() {
    lock.checkOpen();
    return ModelReductions.of(tool, spec.modelValues());
  }

  @Override
  public SortedMap<String, List<String>> actions() {
    return names().membership().actions();
  }

  @Override
  public Set<String> actionLabels() {
    return names().labels();
  }

  /** Scans the operators when they are first needed. */
  private SpecActionNames names() {
    SpecActionNames known = names;
    if (known == null) {
      synchronized (this) {
        known = names;
        if (known == null) {
          lock.checkOpen();
          known = new SpecActionNames(this, new StepMembership(spec, explainer));
          names = known;
        }
      }
    }
    return known;
  }

  @Override
  public boolean imports(String module) {
    lock.checkOpen();
    return Stream.of(tool.getSpecProcessor().getModuleTbl().getModuleNodes())
        .anyMatch(node -> node.getName().toString().equals(module));
  }

  @Override
  public SpecOutline outline() {
    lock.checkOpen();
    return OutlineBuilder.outline(tool, diagnosis.modulesForAnyTlc());
  }

  @Override
  public List<SpecMutation> mutations() {
    lock.checkOpen();
    return SpecMutator.mutations(tool, spec.constants(), diagnosis::moduleFile);
  }

  @Override
  public List<String> invariants() {
    lock.checkOpen();
    return invariants;
  }

  @Override
  public List<SpecState> initialStates() throws SpecException {
    return spec.initialStates();
  }

  @Override
  public List<SpecStep> successors(SpecState state, ActionFilter filter) throws SpecException {
    return successors(state, filter, target -> true);
  }

  @Override
  public List<SpecStep> successors(
      SpecState state, ActionFilter filter, Predicate<SpecState> accepts) throws SpecException {
    List<SpecStep> direct = spec.successors(state, filter, accepts);
    List<SpecStep> named =
        names().membership().complete(direct, state, filter, accepts, (from, to) -> to);
    return names().withChosen(named, state, filter, accepts);
  }

  @Override
  public Set<String> boundedActions() {
    return bounds.actions();
  }

  @Override
  public boolean isBeyondBounds(SpecState state, ActionCall call) throws SpecException {
    TLCState asked = spec.toInterpreted(state).state();
    return spec.walk(
        () -> "the bounds of " + call, () -> bounds.isDisabledOnlyByBounds(asked, call));
  }

  @Override
  public boolean withinConstraints(SpecState state) throws SpecException {
    TLCState asked = spec.toInterpreted(state).state();
    return spec.evaluate(() -> "the state constraint", tlc -> tlc.isInModel(asked));
  }

  @Override
  public boolean hasActionConstraints() {
    return tool.getActionConstraints().length > 0;
  }

  @Override
  public boolean withinConstraints(SpecState from, SpecState target) throws SpecException {
    TLCState before = spec.toInterpreted(from).state();
    TLCState after = spec.toInterpreted(target).state();
    return spec.evaluate(
        () -> "the constraints", tlc -> tlc.isInModel(after) && tlc.isInActions(before, after));
  }

  @Override
  public SpecState state(Map<String, TlaValue> given) {
    return spec.state(given);
  }

  @Override
  public long fingerprint(TlaValue value) {
    lock.checkOpen();
    return values.toTlc(value).fingerPrint(FP64.New());
  }

  @Override
  public TlaValue evaluate(String name, SpecState state) throws SpecException {
    return lock.run(() -> values.fromTlc(evaluated(name, spec.toInterpreted(state).state())));
  }

  @Override
  public boolean holds(String name, SpecState state) throws SpecException {
    return lock.run(
        () -> {
          List<Action> parts = formulas.partsOfProperty(name);
          if (!parts.isEmpty()) {
            return areValid(name, parts, spec.toInterpreted(state).state());
          }
          if (evaluated(name, spec.toInterpreted(state).state()) instanceof BoolValue truth) {
            return truth.val;
          }
          throw new SpecException(
              spec.module(), 0, 0, name + " is not a predicate: it is not true or false", null);
        });
  }

  @Override
  public boolean isActionProperty(String name) {
    lock.checkOpen();
    return formulas.actionProperty(name).isPresent();
  }

  @Override
  public boolean holds(String name, SpecState from, SpecState to) throws SpecException {
    TLCState before = spec.toInterpreted(from).state();
    TLCState after = spec.toInterpreted(to).state();
    Optional<ActionProperty> found = formulas.actionProperty(name);
    if (found.isEmpty()) {
      return Spec.super.holds(name, from, to);
    }
    ActionProperty property = found.get();
    return spec.evaluate(() -> name, tlc -> property.holds(tlc, before, after));
  }

  private boolean areValid(String name, List<Action> parts, TLCState state) throws SpecException {
    for (Action part : parts) {
      if (!diagnosis.evaluate(tool, () -> name, tlc -> tlc.isValid(part, state))) {
        return false;
      }
    }
    return true;
  }

  private IValue evaluated(String name, TLCState state) throws SpecException {
    SymbolNode definition = formulas.definitions().get(name);
    if (definition == null || definition.getArity() != 0) {
      throw new IllegalArgumentException(
          "module %s has no definition %s without parameters".formatted(module(), name));
    }
    Object found = tool.lookup(definition, Context.Empty, false);
    if (!(found instanceof OpDefNode operator)) {
      return (IValue) found;
    }
    return diagnosis.evaluate(
        tool, () -> name, tlc -> tlc.eval(operator.getBody(), Context.Empty, state));
  }

  @Override
  public List<ActionExplanation> explain(SpecState state, ActionFilter filter)
      throws SpecException {
    TLCState asked = spec.toInterpreted(state).state();
    StepMembership membership = names().membership();
    List<ActionExplanation> named =
        spec.walk(
            () -> "the next-state relation",
            () -> membership.complete(explainer.explain(asked, filter), asked, filter));
    return names().withChosen(named, state, filter);
  }

  @Override
  public List<Part> parts() {
    return actionParts().all();
  }

  /** Creates the analysis lazily, because most callers never need it. */
  private synchronized ActionParts actionParts() {
    ActionParts known = parts;
    if (known == null) {
      known = new ActionParts(tool, next);
      parts = known;
    }
    return known;
  }

  @Override
  public Exercise parts(SpecState from, ActionCall call, SpecState to) throws SpecException {
    TLCState before = spec.toInterpreted(from).state();
    TLCState after = spec.toInterpreted(to).state();
    return spec.walk(
        () -> "the next-state relation", () -> actionParts().exercised(before, call, after));
  }

  @Override
  public Reads reads() {
    lock.checkOpen();
    return new ReadAnalysis(spec);
  }

  @Override
  public Interchangeable interchangeable() {
    return symmetryDetection().find();
  }

  private SymmetryDetection symmetryDetection() {
    lock.checkOpen();
    return new SymmetryDetection(
        tool, values, spec.modelValues(), formulas.definitions(), spec.constants().values());
  }

  @Override
  public Atoms atoms(List<TlaValue> atoms) {
    lock.checkOpen();
    return new AtomTable(spec, atoms);
  }

  @Override
  public void close() {
    if (lock.close()) {
      onClose.run();
    }
  }

  /** Adds the queries that only Lockstep's own tools use, so that they are not public API. */
  private static final class Inspectable extends SpecEngine implements InspectableSpec {
    private final Definitions definitions;

    Inspectable(LoadedSpec spec, Runnable onClose) {
      super(spec, onClose);
      definitions =
          new LoadedDefinitions(
              spec, super.formulas.definitions(), () -> super.symmetryDetection());
    }

    @Override
    public Definitions definitions() {
      return definitions;
    }

    @Override
    public List<Diagnostic> codedWarnings() {
      return super.diagnosis.codedWarnings();
    }

    @Override
    public SpecSource source() {
      return super.spec.source();
    }

    @Override
    public Map<String, String> replacements() {
      return Map.copyOf(super.spec.tool().getModelConfig().getOverrides());
    }

    @Override
    public Fairness fairness() {
      super.lock.checkOpen();
      return FairActions.of(super.spec);
    }

    @Override
    public Requirements requirements() {
      super.lock.checkOpen();
      SafetyParts safety = new SafetyParts(super.spec);
      return safety.requirements(part -> (from, to) -> safety.holds(part, from, to));
    }

    @Override
    public boolean isUnusedAction(String name) {
      super.lock.checkOpen();
      return super.formulas.isUnusedAction(name);
    }

    @Override
    public ActionNames actionNames() {
      return super.names();
    }

    @Override
    public List<Part> branches(SpecState from, ActionCall call, SpecState to) throws SpecException {
      TLCState before = super.spec.toInterpreted(from).state();
      TLCState after = super.spec.toInterpreted(to).state();
      return super.spec.walk(
          () -> "the next-state relation", () -> super.actionParts().branches(before, call, after));
    }

    @Override
    public Explainer explainer() {
      super.lock.checkOpen();
      return new RunExplainer(super.spec);
    }

    @Override
    public Guards modelGuards() {
      super.lock.checkOpen();
      return guards(GuardFinder.ofModel(super.tool, super.next));
    }

    @Override
    public Guards protocolGuards(Optional<String> specification, Set<String> originals) {
      super.lock.checkOpen();
      return guards(
          GuardFinder.ofProtocol(
              super.tool,
              super.next,
              specification.flatMap(this::definition).orElse(null),
              originals.stream().sorted().flatMap(name -> definition(name).stream()).toList()));
    }

    private Optional<OpDefNode> definition(String name) {
      return Optional.ofNullable(super.formulas.definitions().get(name))
          .filter(SpecDefinitions::isUserDefined);
    }

    private Guards guards(GuardFinder finder) {
      LoadedSpec loaded = super.spec;
      return new Guards() {
        @Override
        public List<Attempt> attempts(
            SpecState state, ActionFilter filter, Predicate<ActionCall> isKnown)
            throws SpecException {
          TLCState asked = loaded.toInterpreted(state).state();
          return loaded.walk(() -> "the guards", () -> finder.attempts(asked, filter, isKnown));
        }

        @Override
        public SortedMap<String, List<String>> actions() {
          return finder.actions();
        }
      };
    }
  }
}
