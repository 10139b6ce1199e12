package dev.lockstep.driver.internal.cover;

import static dev.lockstep.kit.internal.Tasks.since;
import static dev.lockstep.kit.internal.Texts.format;

import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.driver.internal.DriveProgress;
import dev.lockstep.driver.internal.PathLength;
import dev.lockstep.driver.internal.code.CodeUnderTest;
import dev.lockstep.driver.internal.contract.DriverException;
import dev.lockstep.driver.internal.contract.Finding;
import dev.lockstep.driver.internal.contract.TrialOptions;
import dev.lockstep.driver.internal.judge.FindingException;
import dev.lockstep.driver.internal.judge.TemporalSafetySearch;
import dev.lockstep.driver.internal.judge.TrialContext;
import dev.lockstep.driver.internal.judge.TrialRules;
import dev.lockstep.driver.internal.judge.TrialWalk;
import dev.lockstep.driver.internal.summary.DriveSummary;
import dev.lockstep.driver.internal.summary.DriveSummary.OtherWaysTaken;
import dev.lockstep.paths.internal.BoundedModel;
import dev.lockstep.paths.internal.Cover;
import dev.lockstep.paths.internal.Covering;
import dev.lockstep.paths.internal.Path;
import dev.lockstep.paths.internal.StateGraph;
import dev.lockstep.paths.internal.StateGraphBuilder;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.Activity;
import dev.lockstep.tlc.internal.spec.ActionCall;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the code along paths that cover the state graph of a model, and tries the forbidden steps in
 * each state. A difference between code and spec is reproduced and shortened.
 */
public final class GraphTrial {

  private static final String INTERRUPTED = "it was interrupted";
  private static final String UNDECIDED = "an answer of the code could not be judged";
  private static final int RETRY_ROUNDS = 3;

  /** On the extra paths, a forbidden step is tried before one in this many steps. */
  static final int FORBIDDEN_STEP_RATE = 4;

  private static final long MIN_EXTRA_STEPS = 2_000;
  private static final long MAX_EXTRA_STEPS = 100_000;

  private final BoundedModel model;
  private final CodeUnderTest code;
  private final TrialOptions options;
  private final Consumer<DriveProgress> listener;
  private final long start = System.nanoTime();
  private final TrialContext context;
  private final StateGraph graph;
  private final StateGraph fullGraph;
  private final GraphIndex index;
  private final GraphCoverage covered;

  /** The findings, keyed by the action that differs. Only the last one can have no action. */
  private final Map<String, Finding> differences = new LinkedHashMap<>();

  /** The nanoseconds that were spent on exploring the spec and on shortening runs. */
  private long overheadNanos;

  private final DriveSummary summary = new DriveSummary();
  private Optional<String> exhausted;

  /** The current or most recent walk. */
  private @Nullable TrialWalk current;

  /** Explores the model. */
  public GraphTrial(CodeUnderTest code, TrialRules rules, Consumer<DriveProgress> listener)
      throws SpecException {
    this.model = rules.bound().model();
    this.code = code;

    this.listener = listener;
    Activity.enter("the states were explored");
    Spec spec = model.spec();
    TrialOptions asked = rules.options();
    Consumer<StateGraphBuilder.Progress> exploring =
        progress ->
            listener.accept(new DriveProgress("exploring the spec", 0, progress.edges(), 0));
    this.fullGraph = StateGraphBuilder.explore(spec, asked.exploration(), exploring);
    Set<String> unsupported = rules.unsupported().keySet();
    if (unsupported.isEmpty()) {
      this.graph = fullGraph;
    } else if (StateGraph.mergesStates(spec)) {
      this.graph =
          StateGraphBuilder.exploreWithout(spec, unsupported, asked.exploration(), exploring);
    } else {
      this.graph = fullGraph.without(unsupported);
    }
    this.options =
        asked.maxLength() == PathLength.BY_MODEL
            ? asked.withMaxLength(PathLength.of(graph))
            : asked;
    Set<ActionCall> universe = new LinkedHashSet<>(fullGraph.calls());
    universe.addAll(graph.calls());
    this.context = TrialContext.ofGraph(code, rules, graph, universe);
    code.typed().ifPresent(driver -> driver.expect(context.universe()));
    this.index = new GraphIndex(context, graph);
    this.covered = new GraphCoverage(graph, index);
    this.overheadNanos = System.nanoTime() - start;
    this.exhausted = graph.exhausted();
  }

  /** Computes the paths. An unbounded spec can have states that are too deep for any path. */
  private Covering covering() throws DriverException {
    try {
      return Covering.of(graph, options.cover(), options.maxLength(), options.seed());
    } catch (IllegalArgumentException e) {
      if (graph.exhausted().isEmpty()) {
        throw e;
      }
      throw new DriverException(
          "the spec has too many states to try ("
              + graph.exhausted().get()
              + "), and "
              + e.getMessage()
              + ": limit the values that grow, with a CONSTRAINT in the configuration",
          "",
          e);
    }
  }

  /**
   * Drives the code.
   *
   * @throws IllegalArgumentException if paths of the maximum length cannot cover the model
   */
  public DriveSummary run() throws DriverException, SpecException {

    Activity.enter("the code was driven");
    try {
      try {
        if (context.followsPaths()) {
          coverPaths();
        } else {
          exploreCalls();
        }
        tryTemporalViolations();
      } catch (BudgetExhaustedException e) {
        exhausted = exhausted.or(() -> Optional.of(String.valueOf(e.getMessage())));
      }
      endWalk();
    } catch (FindingException e) {
      Finding found = e.finding();
      if (isInterrupted() && found.kind() == Finding.Kind.CODE_FAILED) {
        // Ctrl-C also terminates the command, so this is not a failure of the code.
        exhausted = exhausted.or(() -> Optional.of(INTERRUPTED));
      } else {
        Finding shorter = shortest(found);
        differences.put(nameOf(found), isInterrupted() ? found : shorter);
      }
    }
    code.finish();
    return summarize();
  }

  private void coverPaths()
      throws FindingException, DriverException, SpecException, BudgetExhaustedException {
    for (Path path : covering().paths()) {
      runPart(() -> follow(path));
    }
    for (int attempt = 0; attempt < RETRY_ROUNDS; attempt++) {
      retryUntakenSteps();
    }
    tryStepsBehindChoices();
    probeRemainingStates();
    if (options.probe()) {
      tryBeyondBounds();
    }
    context.recordUntestedReads(options.probe());
    walkExtraPaths();
  }

  private void exploreCalls()
      throws FindingException, DriverException, SpecException, BudgetExhaustedException {
    if (graph.initialStates() == 0) {
      return;
    }
    CallExplorer explorer = new CallExplorer(context, options, index, covered, summary, this);
    try {
      while (explorer.hasNext()) {
        runPart(explorer::walkNext);
      }
      context.recordUntestedReads(options.probe());
      long more = extraSteps();
      Random random = new Random(options.seed());
      long ways = 0;
      long steps = 0;
      while (ways < more && steps < more) {
        long before = summary.steps;
        runPart(() -> explorer.walkRandomly(random));
        steps += summary.steps - before;
        summary.otherWays = new OtherWaysTaken(++ways, steps, options.seed());
        // Code that is not deterministic may have shown a new situation.
        while (explorer.hasNext()) {
          runPart(explorer::walkNext);
        }
      }
    } finally {
      explorer.finish(graph.initialStates());
    }
  }

  /**
   * Leads the code along a run that violates a temporal safety property, if the model has one. The
   * code may choose among outcomes, so the steps that it was seen to take come first.
   */
  private void tryTemporalViolations()
      throws FindingException, DriverException, SpecException, BudgetExhaustedException {
    TemporalSafetySearch search =
        new TemporalSafetySearch(
            context, () -> isInterrupted() || since(start).compareTo(options.maxTime()) >= 0);
    Optional<TemporalSafetySearch.Run> run =
        search.find(
            (source, call, target) ->
                context.isCallable(call.name()) ? wasTaken(source, call, target) : target >= 0);
    boolean isOfCode = run.isPresent();
    if (!isOfCode) {
      run = search.find((source, call, target) -> true);
    }
    if (run.isPresent()) {
      TemporalSafetySearch.Run found = run.get();
      runPart(() -> follow(found));
      if (isOfCode
          && differences.isEmpty()
          && found.calls().stream().allMatch(call -> context.isCallable(call.name()))) {
        search.recordUnconfirmed(found);
      }
    }
  }

  private boolean wasTaken(int source, ActionCall call, int target) {
    // Under a symmetry, the graph may have the step with other arguments.
    return source >= 0
        && IntStream.range(graph.firstEdge(source), graph.endOfEdges(source))
            .anyMatch(
                edge ->
                    covered.taken.get(edge)
                        && graph.target(edge) == target
                        && graph.call(edge).name().equals(call.name()));
  }

  private void follow(TemporalSafetySearch.Run run)
      throws FindingException, DriverException, SpecException, BudgetExhaustedException {
    begin(run.start());
    for (ActionCall call : run.calls()) {
      if (context.isCallable(call.name()) && !walk().isLeftOpen()) {
        countStep();
        walk().take(call);
      }
    }
  }

  /** Returns whether the action of a call has shown a difference already. */
  boolean hasDifference(ActionCall call) {
    return differences.containsKey(call.name());
  }

  /** Starts a new path in the initial state with the given index. */
  TrialWalk begin(int first) throws FindingException, DriverException, SpecException {
    endWalk();
    TrialWalk started = new TrialWalk(context, code, first);
    current = started;
    started.start();
    return started;
  }

  private void endWalk() throws FindingException, DriverException, SpecException {
    if (current != null) {
      current.end();
    }
  }

  private TrialWalk walk() {
    return Objects.requireNonNull(current);
  }

  /** A part of the trial, which ends at a difference between code and spec. */
  private interface Part {
    void run() throws FindingException, DriverException, SpecException, BudgetExhaustedException;
  }

  /**
   * Runs a part of the trial. If the options say to keep going, records a difference and returns.
   */
  private void runPart(Part part)
      throws FindingException, DriverException, SpecException, BudgetExhaustedException {
    if (context.hasGivenUp()) {
      throw new BudgetExhaustedException(UNDECIDED);
    }
    try {
      part.run();
    } catch (FindingException e) {
      Finding found = e.finding();
      if (!options.keepGoing() || found.action().isEmpty() || isInterrupted()) {
        throw e;
      }
      int state = index.position(walk());
      if (state != GraphIndex.NONE) {
        covered.recordRefused(state, found.action().get());
      }
      if (!differences.containsKey(nameOf(found))) {
        differences.put(nameOf(found), shortest(found));
        if (found.kind() == Finding.Kind.TIMED_OUT) {
          covered.avoid(nameOf(found));
        }
      }
      // A walk that has failed cannot fail again at its end.
      current = null;
    }
  }

  private static String nameOf(Finding finding) {
    return finding.action().map(ActionCall::name).orElse("");
  }

  private Finding shortest(Finding finding) throws DriverException, SpecException {
    listener.accept(
        new DriveProgress(
            "looking for a short run", summary.steps, covered.taken.cardinality(), 0));
    String only = options.keepGoing() ? nameOf(finding) : "";
    Activity.update(activity -> activity.setProvisional(finding));
    long before = System.nanoTime();
    Finding shortest =
        new FindingShrinker(context, graph, index, code, only).shortest(walk(), finding);
    overheadNanos += System.nanoTime() - before;
    return shortest;
  }

  /** Retries the steps that no path took because the code chose another of several outcomes. */
  private void retryUntakenSteps()
      throws FindingException, DriverException, SpecException, BudgetExhaustedException {
    if (options.cover() != Cover.EDGES) {
      return;
    }
    ShortestPathTree ways = new ShortestPathTree(graph, covered.refused);
    for (int edge = covered.taken.nextClearBit(0);
        edge < graph.edges();
        edge = covered.taken.nextClearBit(edge + 1)) {
      Optional<Path> path =
          covered.refused.get(edge) ? Optional.empty() : ways.pathEndingWith(edge);
      if (path.isPresent()) {
        runPart(() -> follow(path.get()));
      }
    }
  }

  /**
   * Tries the remaining steps along paths that consist only of steps which the code was seen to
   * take. Where the code has a choice of outcomes, no other path gets there.
   */
  private void tryStepsBehindChoices()
      throws FindingException, DriverException, SpecException, BudgetExhaustedException {
    boolean isNew = options.cover() == Cover.EDGES;
    while (isNew && covered.taken.cardinality() < graph.edges()) {
      isNew = false;
      ShortestPathTree ways = new ShortestPathTree(graph, covered.notTakenYet());
      for (int edge = covered.tried.nextClearBit(0);
          edge < graph.edges();
          edge = covered.tried.nextClearBit(edge + 1)) {
        Optional<Path> path =
            covered.refused.get(edge) ? Optional.empty() : ways.pathEndingWith(edge);
        if (path.isPresent()) {
          runPart(() -> follow(path.get()));
          isNew |= covered.tried.get(edge);
        }
      }
    }
  }

  /** Returns a path to a state along steps that the code took, or else the shortest path. */
  private Path pathTo(int state, ShortestPathTree taken) {
    return taken
        .pathTo(state)
        .orElseGet(() -> new Path(graph.startOf(state), graph.shortestPath(state)));
  }

  /** Tries the forbidden steps in the states in which a difference interrupted the probing. */
  private void probeRemainingStates()
      throws FindingException, DriverException, SpecException, BudgetExhaustedException {
    ShortestPathTree ways = new ShortestPathTree(graph, covered.notTakenYet());
    for (int i = 0; i < differences.size() && options.probe(); i++) {
      for (int state = covered.visited.nextSetBit(0);
          state >= 0;
          state = covered.visited.nextSetBit(state + 1)) {
        if (!covered.probed.get(state)) {
          Path path = pathTo(state, ways);
          runPart(() -> follow(path));
        }
      }
    }
  }

  /** Tries the steps that the spec allows but that lead outside the bounds of the model. */
  private void tryBeyondBounds()
      throws FindingException, DriverException, SpecException, BudgetExhaustedException {
    ShortestPathTree ways = new ShortestPathTree(graph, covered.notTakenYet());
    for (int state = covered.atBounds.nextSetBit(0);
        state >= 0;
        state = covered.atBounds.nextSetBit(state + 1)) {
      for (ActionCall call : index.beyondGraph(index.state(state))) {
        if (!hasDifference(call)) {
          Path path = pathTo(state, ways);
          int from = state;
          runPart(() -> tryBeyondBounds(from, path, call));
        }
      }
    }
  }

  private void tryBeyondBounds(int state, Path path, ActionCall call)
      throws FindingException, DriverException, SpecException, BudgetExhaustedException {
    follow(path);
    if (index.position(walk()) == state && !walk().isLeftOpen()) {
      countStep();
      summary.beyondTried++;
      walk().take(call);
    }
  }

  private long extraSteps() {
    if (options.moreSteps() != TrialOptions.BY_SIZE) {
      return options.moreSteps();
    }
    return options.cover() == Cover.EDGES
        ? Math.clamp(summary.steps / 2, MIN_EXTRA_STEPS, MAX_EXTRA_STEPS)
        : 0;
  }

  /** Revisits the states along extra paths, because the code may depend on how it reached them. */
  private void walkExtraPaths()
      throws FindingException, DriverException, SpecException, BudgetExhaustedException {
    long more = extraSteps();
    if (more == 0 || graph.edges() == 0) {
      return;
    }
    long before = summary.steps;
    ExtraPathGenerator others =
        new ExtraPathGenerator(graph, covered.refused, options.maxLength(), options.seed());
    List<ActionCall> universe = List.copyOf(context.universe());
    Random random = new Random(options.seed());
    long ways = 0;
    // Count the attempts too, so that empty paths cannot cause an endless loop.
    for (long tried = 0; tried < more && summary.steps - before < more; tried++) {
      Path path = others.next();
      if (path.length() > 0) {
        ways++;
        summary.otherWays = new OtherWaysTaken(ways, summary.steps - before, options.seed());
        runPart(() -> followExtraPath(path, universe, random));
        summary.otherWays = new OtherWaysTaken(ways, summary.steps - before, options.seed());
      }
    }
  }

  /**
   * Walks an extra path, and occasionally tries a step that the spec forbids. If the code chooses
   * another outcome than planned, the walk continues with a random step.
   */
  private void followExtraPath(Path path, List<ActionCall> universe, Random random)
      throws FindingException, DriverException, SpecException, BudgetExhaustedException {
    begin(index.start(path.start()));
    for (int planned : path.edges()) {
      if (!walk().isLeftOpen() && options.probe() && random.nextInt(FORBIDDEN_STEP_RATE) == 0) {
        ActionCall call = universe.get(random.nextInt(universe.size()));
        if (!hasDifference(call) && context.forbids(call, walk().allowed())) {
          countStep();
          walk().take(call);
        }
      }
      Optional<ActionCall> next =
          walk().isLeftOpen() ? Optional.empty() : nextStep(planned, random);
      if (next.isEmpty()) {
        return;
      }
      countStep();
      walk().take(next.get());
    }
  }

  /** Returns the planned step, or a random step if the code is in another state. */
  private Optional<ActionCall> nextStep(int planned, Random random) throws SpecException {
    Optional<ActionCall> call = index.call(walk(), planned);
    int state = index.position(walk());
    if (call.isPresent()
        || state == GraphIndex.NONE
        || graph.firstEdge(state) == graph.endOfEdges(state)) {
      return call;
    }
    int edge =
        graph.firstEdge(state) + random.nextInt(graph.endOfEdges(state) - graph.firstEdge(state));
    return covered.refused.get(edge) ? Optional.empty() : index.call(walk(), edge);
  }

  /** Walks a path until it ends or the code leaves it. */
  private void follow(Path path)
      throws FindingException, DriverException, SpecException, BudgetExhaustedException {
    summary.paths++;
    begin(index.start(path.start()));
    checkCurrentState();
    for (int edge : path.edges()) {
      Optional<ActionCall> planned =
          walk().isLeftOpen() ? Optional.empty() : index.call(walk(), edge);
      if (planned.isEmpty()) {
        return;
      }
      if (options.keepGoing() && covered.refused.get(edge)) {
        return;
      }
      ActionCall call = planned.get();
      int before = index.position(walk());
      countStep();
      if (before != GraphIndex.NONE && !covered.tried.get(edge)) {
        covered.recordTried(before, graph.call(edge));
      }
      if (walk().take(call) == TrialWalk.StepOutcome.TAKEN) {
        covered.recordStep(before, walk().lastCall(), index.position(walk()));
      } else if (walk().isLeftOpen()) {
        if (walk().isRefused() && before != GraphIndex.NONE) {
          covered.recordRefused(before, graph.call(edge));
        }
        return;
      } else if (graph.target(edge) == graph.source(edge)) {
        covered.taken.set(edge);
      }
      checkCurrentState();
    }
  }

  /** Returns the coverage of all actions, including those that are never enabled in the model. */
  private SortedMap<String, DriveSummary.Coverage> actions() {
    SortedMap<String, DriveSummary.Coverage> actions = covered.actions();
    Set<String> possible = new HashSet<>();
    fullGraph.calls().forEach(call -> possible.add(call.name()));
    for (String name : model.spec().actionLabels()) {
      if (!possible.contains(name)) {
        actions.putIfAbsent(name, new DriveSummary.Coverage(0, 0));
      }
    }
    return actions;
  }

  private boolean isInterrupted() {
    return options.exploration().stop().getAsBoolean();
  }

  /** Counts a step, and throws if a budget has run out. */
  void countStep() throws BudgetExhaustedException {
    summary.steps++;
    if (isInterrupted()) {
      throw new BudgetExhaustedException(INTERRUPTED);
    }
    if (summary.steps > options.maxSteps()) {
      throw new BudgetExhaustedException(
          "the limit of " + TextFormats.count(options.maxSteps(), "step") + " was reached");
    }
    if ((summary.steps & 0xff) == 0) {
      listener.accept(
          new DriveProgress(
              "driving the code", summary.steps, covered.taken.cardinality(), graph.edges()));
      Duration elapsed = since(start);
      if (elapsed.compareTo(options.maxTime()) >= 0) {
        throw new BudgetExhaustedException(
            format("the limit of %.1f s was reached", options.maxTime().toMillis() / 1000.0));
      }
    }
  }

  private void checkCurrentState()
      throws FindingException, DriverException, SpecException, BudgetExhaustedException {
    int state = index.position(walk());
    if (state == GraphIndex.NONE || walk().isLeftOpen()) {
      return;
    }
    covered.visited.set(state);
    if (!covered.asked.get(state)) {
      ask(state);
    }
    if (options.probe() && !covered.probed.get(state)) {
      probe(state);
    }
  }

  private void ask(int state) throws FindingException, DriverException, SpecException {
    try {
      if (walk().askEnabled()) {
        covered.asked.set(state);
      }
    } catch (FindingException e) {
      // Otherwise a trial that keeps going would find the same difference on every visit.
      covered.asked.set(state);
      throw e;
    }
  }

  /** Tries every step that the spec forbids in a state. */
  private void probe(int state)
      throws FindingException, DriverException, SpecException, BudgetExhaustedException {
    Set<ActionCall> allowed = walk().allowed();
    covered.atBounds.set(state, !index.beyondGraph(walk().states().getFirst()).isEmpty());
    for (ActionCall call : context.callsToTry(walk().states(), allowed)) {
      if (!context.forbids(call, allowed) || hasDifference(call)) {
        continue;
      }
      countStep();
      summary.forbiddenTried++;
      switch (walk().take(call)) {
        case WITHOUT_EFFECT -> summary.withoutEffect++;
        case NOT_APPLICABLE -> summary.notApplicable++;
        case TAKEN, REFUSED -> {}
        case LEFT_OPEN -> {
          return;
        }
      }
    }
    covered.probed.set(state);
  }

  private DriveSummary summarize() {
    summary.findings = List.copyOf(differences.values());
    if (differences.isEmpty() && exhausted.isEmpty() && options.cover() == Cover.EDGES) {
      summary.notTaken = covered.notTaken();
    }
    covered.discardReads(context.reads().unconfirmedActions());
    summary.states = covered.visited.cardinality();
    summary.allStates = covered.counted.cardinality();
    summary.edges = covered.taken.cardinality();
    summary.allEdges = covered.countedEdges();
    summary.notSupported = Math.max(0L, (long) fullGraph.edges() - graph.edges());
    summary.actions = actions();
    summary.forbiddenStates = covered.probed.cardinality();
    summary.enabledAsked = covered.asked.cardinality();

    summary.cut = graph.exhausted().isPresent();
    summary.exhausted = exhausted;
    summary.elapsed = since(start);
    summary.driving = summary.elapsed.minusNanos(overheadNanos);
    if (differences.isEmpty() && exhausted.isEmpty()) {
      context.expectInternalActions();
    }
    context.addTo(summary);
    warnOfUntakenActions();
    if (differences.isEmpty() && exhausted.isEmpty()) {
      summary.warnings.addAll(context.untoldChoices());
    }
    return summary;
  }

  private void warnOfUntakenActions() {
    Set<String> untaken = new TreeSet<>(covered.actions().keySet());
    untaken.removeAll(context.takenActions());
    untaken.removeIf(action -> !context.isCallable(action));
    // These actions have warnings of their own.
    untaken.removeAll(context.leftOut().keySet());
    untaken.removeAll(context.reads().unconfirmedActions());
    if (!untaken.isEmpty() && exhausted.isEmpty() && !context.isUndecided()) {
      summary.warnings.add(
          ResultCode.UNTAKEN_ACTION.with(
              "no path led the code to a step of %s, so that code was not tested"
                  .formatted(String.join(", ", untaken))));
    }
  }
}
