package dev.lockstep.prover.internal.finite;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.prover.internal.proof.Claim;
import dev.lockstep.prover.internal.proof.Proof;
import dev.lockstep.prover.internal.proof.Specification;
import dev.lockstep.prover.internal.solver.SmtSolver;
import dev.lockstep.prover.internal.symbolic.TranslationException;
import dev.lockstep.prover.internal.translation.TermBuilders;
import dev.lockstep.prover.internal.translation.TermSyntax;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.check.Checker;
import dev.lockstep.tlc.internal.result.Conclusion;
import dev.lockstep.tlc.internal.sessions.InspectableSpec;
import dev.lockstep.tlc.internal.settings.CheckOptions;
import dev.lockstep.tlc.internal.settings.CheckRequest;
import dev.lockstep.tlc.internal.settings.CheckRequest.Flag;
import dev.lockstep.tlc.internal.settings.FileOverlay;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.ActionFilter;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import dev.lockstep.tlc.internal.spec.TemporaryDirectory;
import dev.lockstep.tlc.internal.spec.TraceStep;
import dev.lockstep.tlc.internal.term.Definition;
import dev.lockstep.tlc.internal.term.ModuleTree;
import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import dev.lockstep.tlc.internal.term.Term.Place;
import dev.lockstep.value.TlaValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A group of theorems that is loaded into TLC.
 *
 * <p>A proof may conjoin additional specs to the main spec in order to define history variables. If
 * such an additional spec ranges over infinite sets, this class omits that spec. The omission does
 * not change the behaviours of the main spec. The history variables of an omitted spec are fixed at
 * {@code FALSE}, and formulas about them cannot be evaluated.
 */
final class TlcModel implements AutoCloseable {
  private static final String NEXT = "Small_Next";
  private static final String INFINITE_HISTORY =
      "this is about a history that ranges over an infinite set. Name that set, and give it a"
          + " finite value in the configuration.";
  private static final Set<Operator> INFINITE_SETS =
      Set.of(Operator.NAT, Operator.INT, Operator.STRING, Operator.SEQ);

  /** The other warnings are about the generated files, or are known before any model is loaded. */
  private static final Set<ResultCode> ABOUT_FORMULAS =
      Set.of(
          ResultCode.UNKNOWN_EXCEPT_FIELD,
          ResultCode.EXCEPT_OUTSIDE_DOMAIN,
          ResultCode.UNCHANGED_VARIABLE_CHANGED);

  private final Proof proof;
  private final TheoremGroup group;
  private final List<String> variables;
  private final Map<Term, String> names = new HashMap<>();
  private final TemporaryDirectory directory;
  private final Spec spec;
  private final SmallModelConfig config;
  private final SmallModelWriter text;
  private final String init;
  private final String next;
  private final List<String> constraints;
  private final StateLimit limit;
  private final Map<String, Term> choices;
  private final Optional<SmtSolver> solver;
  private final Set<Term> provedAssumptions = new HashSet<>();
  private boolean skippedAssumptions;
  private boolean narrowed;
  private boolean bounded;

  /**
   * Receives the spec's output, which is for states of our choice and must not replace the user's.
   */
  private final FileOverlay files = new FileOverlay();

  /**
   * Loads the model, and throws an exception if TLC rejects it, for example because an assumption
   * is false.
   */
  TlcModel(SmallModelConfig config, TheoremGroup group) throws SpecException {
    this(config, group, StateLimit.of(config.proof()));
  }

  TlcModel(SmallModelConfig config, TheoremGroup group, StateLimit limit) throws SpecException {
    this(config, group, limit, Optional.empty());
  }

  private TlcModel(
      SmallModelConfig config, TheoremGroup group, StateLimit limit, Optional<Term> action)
      throws SpecException {
    this.proof = config.proof();
    this.group = group;
    this.limit = limit;
    this.solver = config.solver();
    this.choices = config.choiceConditions();
    InfiniteSetNarrowing narrowing =
        new InfiniteSetNarrowing(proof.module(), config.overriddenNames());
    List<Specification> parts = new ArrayList<>(List.of(proof.specifications().getFirst()));
    proof.specifications().stream()
        .skip(1)
        .takeWhile(
            part ->
                action.isEmpty()
                    && !narrowing.isUnbounded(part.next())
                    && part.init().stream().noneMatch(narrowing::isUnbounded))
        .forEach(parts::add);
    this.variables =
        proof.variables().stream()
            .filter(TermSyntax.variablesIn(parts.getLast().subscript())::contains)
            .toList();
    this.config = config;
    this.text = new SmallModelWriter(proof.module());
    this.constraints =
        config.constraints().stream()
            .filter(
                name ->
                    config.definition(name).map(Definition::body).stream().allMatch(this::hasValue))
            .toList();
    this.init = defineInit(text, narrowing, parts);
    this.next =
        action.isPresent() ? defineAction(text, action.get()) : defineNext(text, narrowing, parts);
    String configText =
        config.text(
            Map.of("INIT", List.of(init), "NEXT", List.of(next), "CONSTRAINT", constraints));
    group
        .claims()
        .forEach(
            claim ->
                define(
                    text,
                    claim.formula(),
                    formula -> noteChange(formula, narrowing.weaker(formula))));
    choices
        .values()
        .forEach(condition -> define(text, TermSyntax.operand(condition, 0), same -> same));
    Stream.of(assumptions(), List.copyOf(choices.values()), group.premises(), group.restrictions())
        .flatMap(List::stream)
        .forEach(premise -> define(text, premise, same -> same));
    proof
        .module()
        .constants()
        .forEach(name -> define(text, TermBuilders.constant(name), same -> same));
    this.directory = TemporaryDirectory.create("lockstep-small-model");
    try {
      this.spec = load(text, config.source(), configText);
    } catch (SpecException | RuntimeException e) {
      directory.close();
      files.close();
      throw e;
    }
    try {
      if (skippedAssumptions) {
        checkAssumptions(config.source());
      }
    } catch (SpecException | RuntimeException e) {
      close();
      throw e;
    }
  }

  /** Loads a model without histories, whose steps are exactly those of the given action. */
  static TlcModel ofAction(SmallModelConfig config, TheoremGroup group, Term action)
      throws SpecException {
    return new TlcModel(config, group, StateLimit.of(config.proof()), Optional.of(action));
  }

  /** The result of the model checker, with its counterexample in the terms of the proof. */
  record Search(Conclusion conclusion, Optional<ProofCounterexample> violation) {}

  /**
   * Model checks temporal formulas for the behaviours that satisfy the group's restrictions and
   * some fairness. The search ends after about {@code maxStates} generated states.
   */
  Search search(List<Term> fairness, List<Claim> claims, long maxStates)
      throws SpecException, InterruptedException {
    List<String> start = new ArrayList<>(List.of(init));
    List<String> step = new ArrayList<>(List.of(next));
    for (Term restriction : group.restrictions()) {
      boolean ofSteps = isStepFormula(restriction);
      step.add("(" + textOf(restriction) + (ofSteps ? ")" : ")'"));
      if (!ofSteps) {
        start.add(textOf(restriction));
      }
    }
    start.add(
        "[][%s]_<<%s>>"
            .formatted(
                step.size() == 1 ? next : text.define(String.join(" /\\ ", step)),
                String.join(", ", proof.module().variables())));
    fairness.forEach(formula -> start.add(textOf(formula)));
    List<String> properties =
        claims.stream().map(one -> text.define(textOf(one.formula()))).toList();
    String configText =
        config.text(
            Map.of(
                "SPECIFICATION", List.of(text.define(String.join(" /\\ ", start))),
                "PROPERTY", properties,
                "CONSTRAINT", constraints));
    CheckRequest.Builder request =
        CheckRequest.builder()
            .options(
                CheckOptions.deterministic().withFingerprintBytes(1 << 22).withMaxStates(maxStates))
            .overlay(files)
            .flags(Flag.UNCHECKED_ASSUMPTIONS);
    Conclusion found =
        Checker.search(write(text.moduleText(), config.source(), configText), request.build());
    if (found.violation().isEmpty()) {
      return new Search(found, Optional.empty());
    }
    int index = properties.indexOf(found.property().orElseThrow());
    if (index < 0) {
      throw new TranslationException(group.place(), found.violation().get().detail());
    }
    List<ProofCounterexample.State> states = new ArrayList<>();
    for (TraceStep one : found.trace()) {
      Map<String, TlaValue> values = new LinkedHashMap<>(one.state());
      values.keySet().retainAll(variables);
      states.add(new ProofCounterexample.State(one.action().map(this::display).orElse(""), values));
    }
    return new Search(
        found,
        Optional.of(
            new ProofCounterexample(
                claims.get(index).name(),
                constants(),
                states,
                OptionalInt.of(found.loopsBackTo().orElse(states.size() - 1)))));
  }

  private String textOf(Term formula) {
    if (!hasValue(formula)) {
      throw new TranslationException(formula.place(), INFINITE_HISTORY);
    }
    return text.format(formula);
  }

  /** Returns the warnings about mistakes in the formulas that have been evaluated so far. */
  List<Diagnostic> formulaWarnings() {
    return InspectableSpec.warningsOf(spec).stream()
        .filter(warning -> ABOUT_FORMULAS.contains(warning.code()))
        .toList();
  }

  /** Loads the model, and tries again without TLC's check if an assumption may be beyond TLC. */
  private Spec load(SmallModelWriter text, SpecSource source, String config) throws SpecException {
    SpecSource generated = write(text.moduleText(), source, config);
    CheckRequest.Builder request = CheckRequest.builder().overlay(files);
    try {
      return request.build().loadSpec(generated);
    } catch (SpecException refused) {
      if (solver.isEmpty() || assumptions().stream().noneMatch(TlcModel::isAboutInfiniteSet)) {
        throw refused;
      }
      skippedAssumptions = true;
      return request.flags(Flag.UNCHECKED_ASSUMPTIONS).build().loadSpec(generated);
    }
  }

  private static boolean isAboutInfiniteSet(Term formula) {
    return TermSyntax.mentions(
        formula,
        part -> part instanceof Term.Operation set && INFINITE_SETS.contains(set.operator()));
  }

  private void checkAssumptions(SpecSource source) throws SpecException {
    for (ModuleTree.Statement assumption : proof.module().assumptions()) {
      if (!isTrue(assumption.formula())) {
        throw errorAt(
            assumption.formula().place(),
            "the assumption %s is false for the constants in %s"
                .formatted(assumption.text(), source.configName()),
            null);
      }
    }
  }

  /**
   * Returns whether an assumption is true for the constants.
   *
   * @throws SpecException if TLC cannot evaluate it, and the solver cannot prove it either
   */
  private boolean isTrue(Term assumption) throws SpecException {
    try {
      SpecState any = state(Map.of());
      return provedAssumptions.contains(assumption) || holds(assumption, any, any);
    } catch (SpecException beyondTlc) {
      if (solver.isEmpty() || !isAboutInfiniteSet(assumption)) {
        throw beyondTlc;
      }
      if (!AssumptionProver.proves(solver.get(), assumption, constants())) {
        throw errorAt(
            assumption.place(),
            "TLC cannot evaluate this assumption, and the solver cannot prove it for the constants"
                + " of the small model. If it is true for other values, give them in "
                + proof.module().name()
                + ".cfg.",
            beyondTlc);
      }
      provedAssumptions.add(assumption);
      return true;
    }
  }

  static SpecException errorAt(Place place, String message, @Nullable Throwable cause) {
    return new SpecException(place.module() + ".tla", place.line(), place.column(), message, cause);
  }

  private SpecSource write(String module, SpecSource source, String config) {
    try {
      Files.writeString(directory.path().resolve(SmallModelWriter.NAME + ".tla"), module);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new SpecSource(
        SmallModelWriter.NAME,
        Stream.concat(Stream.of(directory.path()), source.directories().stream()).toList(),
        source.configName(),
        config);
  }

  private String defineInit(
      SmallModelWriter text, InfiniteSetNarrowing narrowing, List<Specification> parts) {
    Stream<Term> conjuncts =
        parts.stream()
            .flatMap(part -> part.init().stream())
            .map(init -> noteChange(init, narrowing.strongerInit(init)));
    return text.define(
        Stream.concat(
                Stream.concat(
                        narrowing.lateAssignments(parts.getFirst().init()).stream(), conjuncts)
                    .map(text::format),
                otherVariables().map(name -> name + " = FALSE"))
            .collect(Collectors.joining(" /\\ ")));
  }

  /**
   * Defines the next-state relation. The spec engine finds the actions of a relation {@code X}
   * inside a conjunction only if the conjunction is named {@code MCX}.
   */
  private String defineNext(
      SmallModelWriter text, InfiniteSetNarrowing narrowing, List<Specification> parts) {
    List<Term> conjuncts =
        new ArrayList<>(
            parts.stream()
                .map(Specification::next)
                .map(next -> noteChange(next, narrowing.strongerAction(next)))
                .toList());
    while (TermSyntax.is(conjuncts.getFirst(), Operator.AND)
        && !narrowing.isOverridden(conjuncts.getFirst())
        && TermSyntax.operand(conjuncts.getFirst(), 0) instanceof Term.Call first
        && TermSyntax.isAction(first)) {
      conjuncts.addAll(0, TermSyntax.parts(TermSyntax.unfold(conjuncts.removeFirst())));
    }
    String relation = text.define(text.unusedName(NEXT), text.format(conjuncts.removeFirst()));
    List<String> rest =
        Stream.concat(
                conjuncts.stream().map(text::format),
                otherVariables().map(name -> name + "' = FALSE"))
            .toList();
    return rest.isEmpty()
        ? relation
        : text.define("MC" + relation, relation + " /\\ " + String.join(" /\\ ", rest));
  }

  private String defineAction(SmallModelWriter text, Term action) {
    if (!hasValue(action)) {
      throw new TranslationException(
          action.place(), "this action uses a variable that is not in the main spec.");
    }
    return text.define(
        Stream.concat(
                Stream.of(text.format(action)), otherVariables().map(name -> name + "' = FALSE"))
            .collect(Collectors.joining(" /\\ ")));
  }

  private void define(SmallModelWriter text, Term term, UnaryOperator<Term> change) {
    if (hasValue(term)) {
      names.put(
          term,
          text.define(
              isStepFormula(term)
                  ? "[]" + text.format(change.apply(TermSyntax.unfold(term)))
                  : text.format(change.apply(term))));
    }
  }

  private Term noteChange(Term original, Term changed) {
    narrowed |= !changed.equals(original);
    return changed;
  }

  /**
   * Returns whether anything has been omitted so far: either part of an infinite set, or a state
   * that exceeds a bound.
   */
  boolean isPartial() {
    return narrowed || bounded;
  }

  private boolean hasValue(Term term) {
    return !TermSyntax.mentions(
        term,
        part -> part instanceof Term.Variable variable && !variables.contains(variable.name()));
  }

  private static boolean isStepFormula(Term term) {
    return TermSyntax.is(term, Operator.STEP_OR_STUTTER);
  }

  private Stream<String> otherVariables() {
    return proof.module().variables().stream().filter(name -> !variables.contains(name));
  }

  /**
   * Returns the values of the constants. The result also includes each unbounded {@code CHOOSE}
   * whose value is not the model value of the same name.
   */
  Map<String, TlaValue> constants() throws SpecException {
    Map<String, TlaValue> values = new LinkedHashMap<>();
    for (String constant : proof.module().constants()) {
      values.put(constant, spec.evaluate(name(TermBuilders.constant(constant)), state(Map.of())));
    }
    for (Map.Entry<String, Term> choice : choices.entrySet()) {
      TlaValue value =
          spec.evaluate(name(TermSyntax.operand(choice.getValue(), 0)), state(Map.of()));
      if (!value.equals(new TlaValue.ModelValue(choice.getKey()))) {
        values.put(choice.getKey(), value);
      }
    }
    return values;
  }

  SpecState state(Map<String, TlaValue> values) throws SpecException {
    Map<String, TlaValue> all = new HashMap<>(values);
    spec.variables().forEach(variable -> all.putIfAbsent(variable, TlaValue.of(false)));
    try {
      return spec.state(all);
    } catch (RuntimeException e) {
      // TLC cannot sort a set or a domain that mixes strings and numbers, but the solver may find
      // one.
      throw new SpecException(
          proof.module().name() + ".tla",
          0,
          0,
          "TLC cannot represent a state: " + e.getMessage(),
          e);
    }
  }

  boolean meetsPremises() throws SpecException {
    SpecState any = state(Map.of());
    for (Term assumption : assumptions()) {
      if (!isTrue(assumption)) {
        return false;
      }
    }
    return invalidChoices().isEmpty() && allHold(group.premises(), any, any);
  }

  /** Returns the names of the unbounded {@code CHOOSE}s whose values break their conditions. */
  List<String> invalidChoices() throws SpecException {
    SpecState any = state(Map.of());
    List<String> invalid = new ArrayList<>();
    for (Map.Entry<String, Term> choice : choices.entrySet()) {
      try {
        if (!holds(choice.getValue(), any, any)) {
          invalid.add(choice.getKey());
        }
      } catch (SpecException cannotEnumerate) {
        // A model value that occurs in no constant cannot be in any set that is built from the
        // constants.
        if (Pattern.compile("\\b" + choice.getKey() + "\\b")
            .matcher(constants().toString())
            .find()) {
          throw cannotEnumerate;
        }
      }
    }
    return invalid;
  }

  /**
   * Returns all assumptions. They must be checked here, because TLC checks {@code ASSUME} but not
   * {@code AXIOM}.
   */
  private List<Term> assumptions() {
    return proof.module().assumptions().stream().map(ModuleTree.Statement::formula).toList();
  }

  /** Returns the initial states that satisfy the theorems' premises. */
  List<SpecState> initialStates() throws SpecException {
    List<SpecState> allowed = new ArrayList<>();
    if (meetsPremises()) {
      for (SpecState state : spec.initialStates()) {
        if (allHold(group.restrictions(), state, state)) {
          allowed.add(state);
        }
      }
    }
    return allowed;
  }

  List<String> actions() {
    return spec.actionLabels().stream().sorted().toList();
  }

  /** Returns the steps of an action, including those that are not {@linkplain #allows allowed}. */
  List<SpecStep> steps(SpecState from, String action) throws SpecException {
    return spec.successors(from, new SingleActionFilter(action)).stream()
        .filter(step -> step.action().name().equals(action))
        .toList();
  }

  /**
   * Returns the targets of all steps, including those that are not {@linkplain #allows allowed}.
   */
  List<SpecState> successors(SpecState from) throws SpecException {
    return spec.successors(from).stream().map(SpecStep::target).distinct().toList();
  }

  private record SingleActionFilter(String action) implements ActionFilter {
    @Override
    public boolean wantsName(String name) {
      return name.equals(action);
    }

    @Override
    public boolean wants(String name, List<TlaValue> arguments) {
      return wantsName(name);
    }
  }

  /**
   * Returns whether a step leads to a state within the size limit and the constraints, and
   * satisfies the theorems' premises.
   */
  boolean allows(SpecState from, SpecState to) throws SpecException {
    if (!limit.admits(to) || !spec.withinConstraints(to)) {
      bounded = true;
      return false;
    }
    return allHold(group.restrictions(), from, to);
  }

  /**
   * Evaluates a formula of the group. An action is evaluated on the step, and a state predicate on
   * the target state.
   */
  boolean holds(Term formula, SpecState from, SpecState to) throws SpecException {
    return isStepFormula(formula)
        ? spec.holds(name(formula), from, to)
        : spec.holds(name(formula), to);
  }

  boolean allHold(List<Term> formulas, SpecState from, SpecState to) throws SpecException {
    for (Term formula : formulas) {
      if (!holds(formula, from, to)) {
        return false;
      }
    }
    return true;
  }

  private String name(Term term) throws SpecException {
    String name = names.get(term);
    if (name == null) {
      throw errorAt(term.place(), INFINITE_HISTORY, null);
    }
    return name;
  }

  ProofCounterexample counterexample(Claim claim, SpecState first, List<SpecStep> steps)
      throws SpecException {
    List<ProofCounterexample.State> states =
        new ArrayList<>(List.of(toCounterexampleState("", first)));
    steps.forEach(step -> states.add(toCounterexampleState(display(step.action()), step.target())));
    return new ProofCounterexample(claim.name(), constants(), states);
  }

  private String display(ActionCall action) {
    return new ActionCall(displayName(action.name()), action.arguments()).toString();
  }

  /**
   * Returns the name of an action in a run. If the next-state relation is a single action, this is
   * the name of the relation.
   */
  private String displayName(String action) {
    String name = originalName(action);
    return name.equals("Next")
            && actions().size() == 1
            && proof.specifications().getFirst().next() instanceof Term.Call relation
        ? relation.definition().name()
        : name;
  }

  /** Returns the name that the spec uses for one of the {@link #actions}. */
  static String originalName(String action) {
    return action
        .replaceFirst(InfiniteSetNarrowing.SUFFIX + "\\d+_*$", "")
        .replaceFirst("^(MC)?Small_(Next|\\d+)_*$", "Next");
  }

  private ProofCounterexample.State toCounterexampleState(String action, SpecState state) {
    Map<String, TlaValue> values = new LinkedHashMap<>();
    variables.forEach(variable -> values.put(variable, state.get(variable)));
    return new ProofCounterexample.State(action, values);
  }

  @Override
  public void close() {
    spec.close();
    directory.close();
    files.close();
  }
}
