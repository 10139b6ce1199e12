package dev.lockstep.site.internal.playground;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.catalog.internal.Diagram;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.diagram.internal.Roles;
import dev.lockstep.report.internal.ValueTable;
import dev.lockstep.report.internal.ViewSettings;
import dev.lockstep.report.internal.twin.Change;
import dev.lockstep.report.internal.twin.TwinPair;
import dev.lockstep.site.internal.drawing.DrawingException;
import dev.lockstep.site.internal.drawing.Drawings;
import dev.lockstep.site.internal.project.PageFile;
import dev.lockstep.site.internal.project.PageFileException;
import dev.lockstep.site.internal.project.ProjectFiles;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.explanation.Explanation.ActionSource;
import dev.lockstep.tlc.internal.explanation.FalseConjuncts;
import dev.lockstep.tlc.internal.sessions.InspectableSpec;
import dev.lockstep.tlc.internal.spec.Configuration;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.value.TlaValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A model in which a reader chooses the steps. It answers for the live engine, and is the source of
 * the {@linkplain StoredGraph stored graph}, so both offer the same steps under the same names.
 * Symmetry and views are ignored. This class is not thread-safe.
 */
public final class Playground implements AutoCloseable {

  /** The ending of the names of invariants about types, which say nothing to a learner. */
  static final String TYPE_INVARIANT = "TypeOK";

  /** The work for the stored graph of a playground, counted in steps and refusals. */
  private static final long PLAYGROUND_BUDGET = 400_000;

  /** The work for a playground without bounds, of which only the runs near Play's are stored. */
  private static final long UNBOUNDED_BUDGET = 120_000;

  /** The work for an exercise, in which each step is also compared with the right spec. */
  private static final long EXERCISE_BUDGET = 120_000;

  /** The lengths between which a sequence of forced steps counts as a fixed opening. */
  private static final int MIN_OPENING = 8;

  private static final int MAX_OPENING = 200;

  /**
   * The settings that distinguish the kinds of playgrounds.
   *
   * @param specification the protocol's own behaviour formula, if it is known
   * @param kept the replaced definitions that belong to the protocol, and are not bounds
   * @param isShown accepts the names of the properties that the reader sees
   */
  private record Settings(
      String title,
      String bounds,
      Optional<Diagram> diagram,
      Optional<String> specification,
      Set<String> kept,
      Predicate<String> isShown,
      Mode mode) {}

  /** The entry of a page from which a playground was opened. */
  private record Origin(SpecFiles files, PageFile.Playground entry, PageFile.Play play) {}

  private final Spec spec;
  private final SpecSource source;
  private final Runnable onClose;
  private final Settings settings;
  private final Definitions definitions;
  private final ObjectNode view;
  private final StepFinder finder;
  private final SafetyProperties properties;
  private final List<SpecState> initial = new ArrayList<>();
  private Optional<Exercise> exercise = Optional.empty();
  private Solutions solutions = Solutions.NONE;
  private @Nullable Origin origin;

  private Playground(Spec spec, SpecSource source, Runnable onClose, Settings settings)
      throws SpecException, IOException {
    this.spec = spec;
    this.source = source;
    this.onClose = onClose;
    this.settings = settings;
    this.definitions = new Definitions(source);
    for (SpecState state : spec.initialStates()) {
      if (!settings.mode().stopsAtConstraints() || spec.withinConstraints(state)) {
        initial.add(state);
      }
    }
    Map<String, TlaValue> start = initial.isEmpty() ? Map.of() : initial.getFirst().values();
    this.view = ViewSettings.of(spec, source, settings.diagram(), start);
    Configuration configuration = Configuration.of(source);
    Set<String> bounds = new HashSet<>(configuration.replacements().keySet());
    bounds.removeAll(settings.kept());
    this.finder =
        new StepFinder(
            spec,
            configuration,
            settings.diagram(),
            Roles.of(settings.diagram(), spec, start),
            definitions,
            settings.specification(),
            bounds,
            settings.mode());
    this.properties = new SafetyProperties(spec, configuration, settings.isShown());
  }

  /** Opens a playground of a protocol. The files must stay open until it is closed. */
  public static Playground open(SpecFiles files, PageFile.Playground entry)
      throws SpecException, IOException {
    Protocol protocol = files.protocol();
    SpecSource model = files.model(entry.model());
    Rules rules = entry.play().map(play -> new Rules(play.rules())).orElse(Rules.NONE);
    SpecSource source =
        entry.constants().isEmpty()
            ? model
            : UnboundedSource.of(files, model, entry.constants(), rules.json().path("history"));
    Playground playground =
        open(
            entry.play().isEmpty()
                ? source
                : rules.addedTo(source, files, entry.play().get().goal()),
            new Settings(
                entry.title(),
                entry.bounds(),
                protocol.diagram(),
                Optional.of(protocol.specification()),
                protocol.substitutions().keySet(),
                name -> !name.endsWith(TYPE_INVARIANT),
                Mode.BOUNDED));
    entry.play().ifPresent(play -> playground.origin = new Origin(files, entry, play));
    return playground;
  }

  /**
   * Opens a playground for any spec.
   *
   * @param bounds a sentence that says what the model allows
   */
  public static Playground open(
      String title, String bounds, SpecSource source, Optional<Diagram> diagram)
      throws SpecException, IOException {
    return open(
        source,
        new Settings(
            title, bounds, diagram, Optional.empty(), Set.of(), name -> true, Mode.BOUNDED));
  }

  /** Opens a user's spec within its constraints. */
  public static Playground ofUsersModel(SpecSource source) throws SpecException, IOException {
    Playground playground =
        openAsConfigured("", source, Optional.empty(), name -> true, Mode.USERS_MODEL);
    if (playground.initial.isEmpty()) {
      playground.close();
      throw new PageFileException("the spec has no initial state; check Init and the constants");
    }
    return playground;
  }

  /** Opens a playground in which the replacements of the configuration are not bounds. */
  static Playground openAsConfigured(
      String bounds,
      SpecSource source,
      Optional<Diagram> diagram,
      Predicate<String> isShown,
      Mode mode)
      throws SpecException, IOException {
    Set<String> kept = Configuration.of(source).replacements().keySet();
    return open(source, new Settings("", bounds, diagram, Optional.empty(), kept, isShown, mode));
  }

  /** Adopts the initial states and the page of a model. */
  void startFrom(Playground model) {
    origin = model.origin;
    Map<String, TlaValue> own = initial.isEmpty() ? Map.of() : initial.getFirst().values();
    initial.clear();
    model.initial.forEach(state -> initial.add(projected(state, own)));
  }

  /**
   * Returns the state whose variables have the same values as in a state of another spec.
   *
   * @param rest the values of the variables that the other spec lacks, such as a history
   */
  SpecState projected(SpecState other, Map<String, TlaValue> rest) {
    Map<String, TlaValue> values = new HashMap<>(rest);
    values.putAll(other.values());
    values.keySet().retainAll(spec.variables());
    return spec.state(values);
  }

  private static Playground open(SpecSource source, Settings settings)
      throws SpecException, IOException {
    Spec spec = Spec.load(source);
    try {
      return new Playground(spec, source, spec::close, settings);
    } catch (SpecException | IOException | RuntimeException e) {
      spec.close();
      throw e;
    }
  }

  /**
   * Opens an exercise, and searches for its solution. The files must stay open until it is closed.
   *
   * @throws PageFileException if no finite run of the twin violates its property
   */
  public static Playground open(SpecFiles files, PageFile.Exercise entry)
      throws SpecException, IOException {
    TwinPair pair = TwinPair.open(files, entry.model());
    try {
      Playground playground =
          new Playground(
              pair.wrong(), pair.wrongSource(), pair::close, settings(files, entry, pair));
      playground.solve(files.protocol(), entry, pair);
      return playground;
    } catch (SpecException | IOException | RuntimeException e) {
      pair.close();
      throw e;
    }
  }

  private static Settings settings(SpecFiles files, PageFile.Exercise entry, TwinPair pair)
      throws SpecException {
    Protocol protocol = files.protocol();
    Set<String> replaced = Configuration.of(pair.wrongSource()).replacements().keySet();
    Set<String> kept = new HashSet<>(protocol.substitutions().keySet());
    boolean isInProtocol = true;
    for (Change change : pair.changes()) {
      kept.addAll(List.of(change.name(), "MC" + change.name()));
      // A mistake that is only in the model's own relation is not in the protocol's actions.
      isInProtocol &=
          switch (change.kind()) {
            case DEFINITION -> replaced.contains(change.name());
            case SPECIFICATION -> false;
            case CONSTANT, ASSUMPTION -> true;
          };
    }
    return new Settings(
        entry.twin(),
        entry.bounds(),
        protocol.diagram(),
        isInProtocol ? Optional.of(protocol.specification()) : Optional.empty(),
        kept,
        entry.model().property().orElseThrow()::equals,
        Mode.BOUNDED);
  }

  private void solve(Protocol protocol, PageFile.Exercise entry, TwinPair pair)
      throws SpecException {
    if (!properties.names().isEmpty()) {
      solutions = Solutions.find(spec, initial, properties);
    }
    List<SpecState> solution = solutions.first();
    if (solution.size() < 2) {
      throw new PageFileException(
          "%s/%s: the twin \"%s\" is not suitable as an exercise, because %s"
              .formatted(
                  ProjectFiles.folder(protocol),
                  PageFile.NAME,
                  entry.twin(),
                  solution.isEmpty()
                      ? "no finite run within its bounds was found that violates its property"
                      : "its initial state already violates its property"));
    }
    exercise = Optional.of(new Exercise(entry, pair));
  }

  /** Returns the description of the playground as JSON. */
  public String about() throws SpecException {
    return describe().toString();
  }

  /**
   * Returns the position at the end of a path as JSON. Its values are indexes into its own table.
   *
   * @param path the index of an initial state, followed by the ids of steps
   * @throws UnknownPathException if the path is not a run of the model
   */
  public String position(List<String> path) throws SpecException, UnknownPathException {
    SpecState state = start(path);
    SpecState before = null;
    for (int number = 1; number < path.size(); number++) {
      before = state;
      state = after(state, path.get(number), number);
    }
    return position(state, violated(before, state), choices(state));
  }

  /** Returns the properties that a state violates, or the step from {@code before} to it. */
  Set<String> violated(@Nullable SpecState before, SpecState state) throws SpecException {
    Set<String> violated = new LinkedHashSet<>(properties.violatedIn(state));
    violated.addAll(
        before == null
            ? properties.violatedInitially(state)
            : properties.violatedBy(before, state));
    return violated;
  }

  String position(SpecState state, Set<String> violated, Choices choices) throws SpecException {
    ValueTable values = new ValueTable();
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    ArrayNode variables = json.putArray("state");
    for (String variable : spec.variables()) {
      variables.add(values.indexOf(state.get(variable)));
    }
    ArrayNode steps = json.putArray("steps");
    choices
        .possible()
        .forEach(edge -> steps.add(edge.step().json(values).put("status", "possible")));
    choices.bounded().forEach(step -> steps.add(step.json(values)));
    ArrayNode refused = json.putArray("refused");
    choices.refused().forEach(refusal -> refused.add(refusal.json(values)));
    violated.forEach(json.putArray("violated")::add);
    for (String name : settings.mode() == Mode.USERS_SPEC ? violated : Set.<String>of()) {
      var part = ((InspectableSpec) spec).explainer().falsePart(name, List.of(state));
      part.ifPresent(one -> FalseConjuncts.lines(one, "").forEach(json.withArray("reasons")::add));
    }
    json.put("plan", values.indexOf(valueOf(rules().plan(spec, state, choices.possible()), state)));
    return Json.withValues(json, values);
  }

  /** Returns a plan as the page reads it, with the stages whose formulas hold in its state. */
  TlaValue valueOf(Rules.Plan plan, SpecState state) throws SpecException {
    List<TlaValue> stages = new ArrayList<>();
    for (int stage = 0; stage < goal().size(); stage++) {
      stages.add(TlaValue.of(spec.holds(Rules.stageName(stage), state)));
    }
    return plan.value(TlaValue.sequence(stages));
  }

  SpecState start(List<String> path) throws UnknownPathException {
    String first = path.isEmpty() ? "" : path.getFirst();
    if (!first.matches("[0-9]{1,9}") || Integer.parseInt(first) >= initial.size()) {
      throw new UnknownPathException("This model has no such initial state.");
    }
    return initial.get(Integer.parseInt(first));
  }

  SpecState after(SpecState state, String id, int number)
      throws SpecException, UnknownPathException {
    List<Choices.Edge> edges = finder.possible(state, id::equals);
    if (edges.isEmpty()) {
      throw new UnknownPathException("Step " + number + " is not possible in this model.");
    }
    return edges.getFirst().target();
  }

  List<Choices.Edge> possible(SpecState state) throws SpecException {
    return finder.possible(state, _ -> true);
  }

  /** Returns the step of an edge with its caption, which {@link #possible} leaves out. */
  Step captioned(SpecState state, Choices.Edge edge) throws SpecException {
    return finder.captioned(state, edge);
  }

  boolean crosses(Step step, String node) {
    return finder.crosses(step.call(), node);
  }

  /** Returns what the reader can do in a state. */
  Choices choices(SpecState state) throws SpecException {
    Choices choices;
    try {
      choices = finder.choices(state);
    } catch (SpecException e) {
      // The actions need not be defined in a state that violates an invariant. The run ends there.
      if (properties.violatedIn(state).isEmpty()) {
        throw e;
      }
      return new Choices(List.of(), List.of(), List.of());
    }
    return exercise.isEmpty()
        ? choices
        : new Choices(
            exercise.get().marked(state, choices.possible()), choices.bounded(), choices.refused());
  }

  ObjectNode describe() throws SpecException {
    ObjectNode json =
        JsonNodeFactory.instance
            .objectNode()
            .put("name", origin == null ? "" : origin.entry().name())
            .put("title", settings.title())
            .put("bounds", settings.bounds())
            .put("complete", true)
            .put("guessesActors", settings.diagram().isEmpty())
            .put("hasNormalRun", origin != null && origin.play().normalRun().isPresent())
            .put("initialStates", initial.size())
            // The catalog's playgrounds may end, and their bounds are not the protocol's fault.
            .put(
                "checksDeadlock",
                origin == null
                    && settings.mode() != Mode.BOUNDED
                    && Configuration.of(source).checksDeadlock());
    if (!goal().isEmpty()) {
      json.putObject("goal")
          .put("title", requireNonNull(origin).entry().title())
          .put("pauses", !isUnbounded())
          .set("stages", goal());
    }
    spec.variables().forEach(json.putArray("variables")::add);
    json.set("settings", view);
    json.set("play", rules().json());
    Map<String, String> replaced = new HashMap<>(Configuration.of(source).replacements());
    replaced.keySet().retainAll(settings.kept());
    boolean isUsers = settings.mode() == Mode.USERS_SPEC || settings.mode() == Mode.USERS_MODEL;
    Map<String, ActionSource> sources =
        isUsers ? ((InspectableSpec) spec).explainer().sources() : Map.of();
    ObjectNode actions = json.putObject("actions");
    finder
        .actions()
        .forEach(
            (name, parameters) -> {
              ObjectNode action = actions.putObject(name).put("meaning", definitions.comment(name));
              action.put("formula", definitions.formula(replaced.getOrDefault(name, name)));
              ActionSource lines = sources.get(name);
              if (lines != null && lines.isPlusCal()) {
                action.put("algorithm", String.join("\n", lines.listing(source)));
              }
              parameters.forEach(action.putArray("parameters")::add);
            });
    ArrayNode shown = json.putArray("properties");
    properties
        .names()
        .forEach(
            name -> shown.addObject().put("name", name).put("meaning", definitions.comment(name)));
    properties.unjudged().forEach(json.putArray("unjudged")::add);
    ArrayNode opening = json.putArray("opening").add(0);
    opening().forEach(opening::add);
    json.putNull("exercise");
    if (exercise.isPresent()) {
      List<SpecState> solution = solutions.first();
      json.set(
          "exercise", exercise.get().json(initial.indexOf(solution.getFirst()), stepsOf(solution)));
    }
    return json;
  }

  private List<Step> stepsOf(List<SpecState> run) throws SpecException {
    List<Step> steps = new ArrayList<>();
    for (int index = 1; index < run.size(); index++) {
      SpecState target = run.get(index);
      steps.add(
          choices(run.get(index - 1)).possible().stream()
              .filter(edge -> edge.target().equals(target))
              .findFirst()
              .orElseThrow()
              .step());
    }
    return steps;
  }

  /**
   * Returns the ids of the steps with which every run begins, if the model prescribes them. Such a
   * sequence leads to the situation that the model is about, and leaves the reader no choice.
   */
  List<String> opening() throws SpecException {
    if (initial.size() != 1 || !settings.mode().stopsAtConstraints()) {
      return List.of();
    }
    List<String> ids = new ArrayList<>();
    SpecState state = initial.getFirst();
    while (ids.size() < MAX_OPENING) {
      Choices choices = choices(state);
      List<Choices.Edge> edges =
          choices.possible().stream().filter(edge -> !edge.step().isIdle()).toList();
      if (edges.isEmpty()) {
        break;
      }
      Choices.Edge next = edges.getFirst();
      if (edges.size() > 1
          || choices.bounded().isEmpty()
          || next.step().forbidden().isPresent()
          || !properties.violatedIn(next.target()).isEmpty()
          || !properties.violatedBy(state, next.target()).isEmpty()) {
        return ids.size() < MIN_OPENING ? List.of() : ids;
      }
      ids.add(next.step().id());
      state = next.target();
    }
    return List.of();
  }

  long budget() {
    long usual = isUnbounded() ? UNBOUNDED_BUDGET : PLAYGROUND_BUDGET;
    return exercise.isPresent()
        ? EXERCISE_BUDGET
        : usual * (origin == null ? 1 : origin.entry().effort());
  }

  boolean isUnbounded() {
    return origin != null && !origin.entry().constants().isEmpty();
  }

  Rules rules() {
    return origin == null ? Rules.NONE : new Rules(origin.play().rules());
  }

  /** Returns the stages of the goal, of which there may be none. */
  JsonNode goal() {
    return origin == null ? MissingNode.getInstance() : origin.play().goal();
  }

  /** Returns the path on which Play heads for the goal. Without a goal, it has no steps. */
  List<String> pathToGoal() throws SpecException {
    List<String> path = new ArrayList<>(List.of("0"));
    path.addAll(new GoalSearch(this, goal()).run());
    return path;
  }

  /** Returns the states of a path that is known to be a run. */
  List<SpecState> statesOf(List<String> path) throws SpecException {
    try {
      List<SpecState> states = new ArrayList<>(List.of(start(path)));
      for (int number = 1; number < path.size(); number++) {
        states.add(after(states.getLast(), path.get(number), number));
      }
      return states;
    } catch (UnknownPathException e) {
      throw new IllegalArgumentException(e);
    }
  }

  /** Returns the name and the text of each action's Java method. */
  ObjectNode code() throws IOException {
    return origin == null
        ? JsonNodeFactory.instance.objectNode()
        : definitions.code(
            origin.play().catalog(), origin.files().protocol(), finder.actions().keySet());
  }

  /** Returns the run of the page's first drawing, which is empty except in the first playground. */
  NormalRun normalRun() throws SpecException {
    if (origin == null || origin.play().normalRun().isEmpty()) {
      return new NormalRun(List.of(), JsonNodeFactory.instance.arrayNode());
    }
    try {
      PageFile.Drawing drawing = origin.play().normalRun().get();
      return NormalRun.of(this, Drawings.record(origin.play().catalog(), origin.files(), drawing));
    } catch (DrawingException e) {
      throw new PageFileException(String.valueOf(e.getMessage()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SpecException("", 0, 0, "the search for the normal run was interrupted", e);
    }
  }

  Spec spec() {
    return spec;
  }

  List<SpecState> initialStates() {
    return initial;
  }

  SafetyProperties properties() {
    return properties;
  }

  /** Returns the states of the exercise's solution, or an empty list if this is no exercise. */
  List<SpecState> solution() {
    return solutions.first();
  }

  /** Returns the states of all shortest solutions, as far as they are known. */
  Set<SpecState> statesOfSolutions() {
    return solutions.states();
  }

  @Override
  public void close() {
    onClose.run();
  }
}
