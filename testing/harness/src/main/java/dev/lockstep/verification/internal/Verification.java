package dev.lockstep.verification.internal;

import static dev.lockstep.kit.internal.Tasks.since;

import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.Model;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.catalog.internal.SelectedModels;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.catalog.internal.WalkModel;
import dev.lockstep.conformance.Binding;
import dev.lockstep.harness.internal.Bindings;
import dev.lockstep.harness.internal.LoadedModel;
import dev.lockstep.harness.internal.WalkResult;
import dev.lockstep.kit.internal.Budget;
import dev.lockstep.kit.internal.Tasks;
import dev.lockstep.mutants.internal.ComparisonLayer;
import dev.lockstep.mutants.internal.Effects;
import dev.lockstep.mutants.internal.FirstKills;
import dev.lockstep.mutants.internal.InvariantsLayer;
import dev.lockstep.mutants.internal.KillLayer;
import dev.lockstep.mutants.internal.KillMatrix;
import dev.lockstep.mutants.internal.Mutant;
import dev.lockstep.mutants.internal.MutantSet;
import dev.lockstep.mutants.internal.NoEffectException;
import dev.lockstep.mutants.internal.TlcLayer;
import dev.lockstep.simulation.internal.HistoryLayer;
import dev.lockstep.simulation.internal.SimulationLayer;
import dev.lockstep.simulation.internal.Subject;
import dev.lockstep.simulation.internal.Subjects;
import dev.lockstep.simulation.internal.TraceLayer;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.Configuration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Runs all checks of one or more protocols, and answers each {@link Question} about these
 * protocols. The work is split into independent tasks, which run in parallel, longest first. The
 * tasks can run in parallel because every model is checked by its own copy of TLC. The findings do
 * not depend on the number of workers; only the reported speeds do.
 *
 * <p>No result is reused from an earlier run. The figures that are recorded (pinned) in the catalog
 * serve only as expected values. Every reported figure is computed in this run.
 */
public final class Verification {

  /** The suffix of the name of a property that checks the refinement of a problem's spec. */
  private static final String REFINEMENT_SUFFIX = "Spec";

  /**
   * Enough states to kill every mutant that can be killed. It bounds those that never terminate.
   */
  private static final long STATES_PER_MUTANT = 10_000;

  private static final Duration TIME_PER_MUTANT = Duration.ofSeconds(15);

  private static final long SIMULATED_RUNS_PER_MUTANT = 1000;
  private static final long STEPS_PER_MUTANT = 60_000;
  private static final long VALIDATED_RUNS_PER_MUTANT = 200;
  private static final long HISTORIES_PER_MUTANT = 200;
  private static final long EVENTS_PER_MUTANT = 2_000;

  /**
   * The limit for the comparison with a shared fault. A short search shows that the two sides
   * agree.
   */
  private static final long STATES_PER_SHARED_FAULT = 500;

  /**
   * Protocols are also simulated with this many nodes, because with three a quorum is always two.
   */
  private static final int LARGER_CLUSTER_NODES = 5;

  private static final int LARGER_CLUSTER_DIVISOR = 4;

  private static final long EVENTS_PER_SHARED_FAULT = 300;

  // Rough costs on one processor, which are used to start the longest tasks first and to estimate
  // the progress.
  private static final long MILLIS_TO_START = 200;
  private static final long CHECKED_PER_MILLI = 400;
  private static final long COMPARED_PER_MILLI = 20;
  private static final long MILLIS_PER_MUTANT = 1_500;
  private static final long MILLIS_PER_SHARED_FAULT = 1_000;
  private static final long MILLIS_OF_RUNS = 5_000;

  private static final long POLL_MILLIS = 100;
  private static final long SHUTDOWN_TIMEOUT_SECONDS = 5;

  /**
   * The options of a verification.
   *
   * @param nightly whether models that take minutes are checked too
   * @param seed the seed of the simulated runs
   * @param runs the number of runs to simulate and validate
   * @param events the total number of events after which no further run is started
   * @param nodes the number of participants or processes in the runs
   * @param workers the number of tasks that run concurrently
   * @param everyLayer whether every layer checks every mutant, even after another layer has killed
   *     it
   * @param mutantTimeout the timeout for one check of one mutant by one layer. A layer that times
   *     out has found nothing, so on a busy machine it can miss a fault that it finds on an idle
   *     one.
   */
  public record Options(
      boolean nightly,
      long seed,
      long runs,
      long events,
      int nodes,
      int workers,
      boolean everyLayer,
      Duration mutantTimeout) {

    /** Creates options with the default timeout of 15 seconds for each check of a mutant. */
    public Options(
        boolean nightly,
        long seed,
        long runs,
        long events,
        int nodes,
        int workers,
        boolean everyLayer) {
      this(nightly, seed, runs, events, nodes, workers, everyLayer, TIME_PER_MUTANT);
    }

    /** Creates options with which every layer checks every mutant. */
    public Options(boolean nightly, long seed, long runs, long events, int nodes, int workers) {
      this(nightly, seed, runs, events, nodes, workers, /* everyLayer= */ true);
    }

    /** Rejects counts below one. */
    public Options {
      if (runs < 1 || events < 1 || nodes < 1 || workers < 1) {
        throw new IllegalArgumentException(
            "nothing to do: " + runs + ", " + events + ", " + nodes + ", " + workers);
      }
    }

    /** Returns a copy of these options with the given timeout for each check of a mutant. */
    public Options withMutantTimeout(Duration time) {
      return new Options(nightly, seed, runs, events, nodes, workers, everyLayer, time);
    }

    private Budget perMutant() {
      return new Budget(STATES_PER_MUTANT, mutantTimeout());
    }

    /** Returns the options for the smaller share of the runs, which uses more nodes. */
    private Options smallerShare() {
      return with(runs / LARGER_CLUSTER_DIVISOR, events / LARGER_CLUSTER_DIVISOR);
    }

    private Options largerShare() {
      return with(runs - runs / LARGER_CLUSTER_DIVISOR, events - events / LARGER_CLUSTER_DIVISOR);
    }

    private Options with(long otherRuns, long otherEvents) {
      return new Options(
          nightly, seed, otherRuns, otherEvents, nodes, workers, everyLayer, mutantTimeout);
    }
  }

  /** A listener for the progress of a verification. Any thread may call it. */
  @FunctionalInterface
  public interface Listener {

    /**
     * Called when a task, or a part of a long task, is done.
     *
     * @param what a description of the finished work
     * @param done the amount of work that is done, in the same unit as {@code all}
     * @param all the estimated total amount of work
     */
    void done(String what, int done, int all);
  }

  /**
   * A task.
   *
   * @param millis the estimated running time on one processor
   * @param parts the number of parts that the task reports as it progresses
   */
  private record Task(
      Protocol protocol, Question question, String name, long millis, int parts, TaskBody body) {

    Task(
        Protocol protocol,
        Question question,
        String name,
        long millis,
        Callable<TaskResult> piece) {
      this(protocol, question, name, millis, 0, next -> piece.call());
    }
  }

  /** The body of a task. It passes the name of each part that it starts to {@code next}. */
  @FunctionalInterface
  private interface TaskBody {
    TaskResult run(Consumer<String> next) throws Exception;
  }

  private final Catalog catalog;
  private final Options options;
  private final Set<Question> questions;
  private final Listener listener;
  private final BooleanSupplier stop;

  private Verification(
      Catalog catalog,
      Options options,
      Set<Question> questions,
      Listener listener,
      BooleanSupplier stop) {
    this.catalog = catalog;
    this.options = options;
    this.questions = questions;
    this.listener = listener;
    this.stop = stop;
  }

  /**
   * Answers some questions about {@code protocols}, in their order.
   *
   * @param questions the questions to answer
   * @param stop polled from time to time; if it returns true, all unfinished work is inconclusive
   */
  public static List<Answer> run(
      Catalog catalog,
      List<Protocol> protocols,
      Options options,
      Set<Question> questions,
      Listener listener,
      BooleanSupplier stop)
      throws InterruptedException {
    return new Verification(catalog, options, questions, listener, stop).run(protocols);
  }

  private List<Answer> run(List<Protocol> protocols) throws InterruptedException {
    List<SpecFiles> opened = new ArrayList<>();
    try {
      List<Task> tasks = new ArrayList<>();
      for (Protocol protocol : protocols) {
        SpecFiles files = catalog.extract(protocol);
        opened.add(files);
        ModelCheckCache checks = new ModelCheckCache(files);
        addModelTasks(files, checks, tasks);
        files.walks().forEach(walk -> tasks.add(walkTask(files, walk)));
        Bindings.of(protocol.name())
            .ifPresent(binding -> addCodeTasks(files, binding, checks, tasks));
        Subjects.of(protocol.name(), options.nodes())
            .ifPresent(subject -> tasks.add(runsTask(files, subject)));
      }
      tasks.removeIf(task -> !questions.contains(task.question()));
      tasks.sort(Comparator.comparingLong(Task::millis).reversed());
      Map<Protocol, List<TaskResult>> pieces = execute(tasks);
      List<Answer> answers = new ArrayList<>();
      for (Protocol protocol : protocols) {
        answers.addAll(AnswerAssembler.of(protocol, pieces.getOrDefault(protocol, List.of())));
      }
      return answers;
    } finally {
      opened.forEach(SpecFiles::close);
    }
  }

  private void addModelTasks(SpecFiles files, ModelCheckCache checks, List<Task> tasks) {
    for (Model model : SelectedModels.toCheck(files.protocol(), options.nightly())) {
      tasks.add(
          new Task(
              files.protocol(),
              Question.of(model.kind()),
              "check " + model.name(),
              MILLIS_TO_START + model.total().orElse(0) / CHECKED_PER_MILLI,
              () ->
                  new TaskResult.Checked(
                      checks.of(model),
                      refines(files, model),
                      checks.resultOf(model).assessment().warnings())));
    }
  }

  private Task walkTask(SpecFiles files, WalkModel walk) {
    Protocol protocol = files.protocol();
    Optional<Binding<?>> code =
        Bindings.of(protocol.name()).filter(binding -> questions.contains(Question.CODE));
    return new Task(
        protocol,
        Question.SPEC,
        "search " + walk.model().name() + " at random",
        MILLIS_OF_RUNS,
        () ->
            new TaskResult.Walked(
                options.seed(),
                WalkResult.search(
                    files, walk, options.seed(), LoadedModel.follower(files, walk, code))));
  }

  private static boolean refines(SpecFiles files, Model model) throws SpecException {
    return Configuration.of(files.model(model)).names(Configuration.PROPERTY).stream()
        .anyMatch(name -> name.endsWith(REFINEMENT_SUFFIX));
  }

  private <M> void addCodeTasks(
      SpecFiles files, Binding<M> binding, ModelCheckCache checks, List<Task> tasks) {
    for (Model model : files.protocol().models()) {
      if (!model.conform() || !isWanted(model)) {
        continue;
      }
      tasks.add(
          new Task(
              files.protocol(),
              Question.CODE,
              "conform " + model.name(),
              MILLIS_TO_START + model.total().orElse(0) / COMPARED_PER_MILLI,
              () -> {
                try (LoadedModel<M> loaded = LoadedModel.load(files, model, binding)) {
                  return new TaskResult.Compared(loaded.compare(Budget.UNLIMITED, 1));
                }
              }));
    }
    Optional<MutantSet<M>> mutants = mutants(binding);
    List<Model> compared = files.protocol().compared();
    if (!compared.isEmpty() && mutants.isPresent()) {
      Effects effects = new Effects();
      KillLayer simulation =
          new SimulationLayer(
              options.seed(), SIMULATED_RUNS_PER_MUTANT, STEPS_PER_MUTANT, options.everyLayer());
      tasks.add(mutantsTask(files, compared, mutants.get(), effects, simulation));
      if (mutants.get().mutants().stream().anyMatch(mutant -> mutant.twin().isPresent())) {
        tasks.add(sharedFaultsTask(files, compared, mutants.get(), effects, simulation, checks));
      }
    }
  }

  /** Returns the task that checks the mutants, in the models that the code is compared with. */
  private <M> Task mutantsTask(
      SpecFiles files,
      List<Model> models,
      MutantSet<M> mutants,
      Effects effects,
      KillLayer simulation) {
    return new Task(
        files.protocol(),
        Question.MUTANTS,
        "mutants",
        MILLIS_PER_MUTANT * mutants.mutants().size(),
        mutants.mutants().size(),
        next -> {
          long start = System.nanoTime();
          try (TraceLayer traces =
              TraceLayer.ofSimulations(
                  files, options.seed(), VALIDATED_RUNS_PER_MUTANT, EVENTS_PER_MUTANT)) {
            List<KillLayer> layers =
                new ArrayList<>(
                    List.of(new ComparisonLayer(), new InvariantsLayer(), simulation, traces));
            if (Subjects.of(files.protocol().name(), options.nodes())
                .flatMap(Subject::clients)
                .isPresent()) {
              layers.add(new HistoryLayer(options.seed(), HISTORIES_PER_MUTANT));
            }
            KillMatrix matrix =
                options.everyLayer()
                    ? KillMatrix.run(
                        mutants, files, models, layers, options.perMutant(), effects, next)
                    : FirstKills.run(
                        mutants, files, models, layers, options.perMutant(), effects, next);
            return new TaskResult.MutantsChecked(matrix, options.everyLayer(), since(start));
          }
        });
  }

  private <M> Task sharedFaultsTask(
      SpecFiles files,
      List<Model> models,
      MutantSet<M> mutants,
      Effects effects,
      KillLayer simulation,
      ModelCheckCache checks) {
    int both = (int) mutants.mutants().stream().filter(mutant -> mutant.twin().isPresent()).count();
    return new Task(
        files.protocol(),
        Question.SHARED,
        "faults in spec and code",
        MILLIS_PER_SHARED_FAULT * both,
        both,
        next -> {
          if (!options.everyLayer()) {
            // Check the twins now, while no model is open. Otherwise a twin would get a further
            // copy of TLC, which the JIT compiler has not compiled yet.
            for (Mutant<M> mutant : mutants.mutants()) {
              if (mutant.twin().isPresent()) {
                checks.ofTwin(mutant.twin().get());
              }
            }
          }
          long start = System.nanoTime();
          try (TraceLayer traces =
              TraceLayer.ofModels(
                  options.seed(), VALIDATED_RUNS_PER_MUTANT, EVENTS_PER_SHARED_FAULT)) {
            KillLayer comparison = new ComparisonLayer(STATES_PER_SHARED_FAULT);
            KillLayer invariants = new InvariantsLayer();
            KillMatrix matrix =
                KillMatrix.both(
                    mutants,
                    files,
                    models,
                    options.everyLayer()
                        ? List.of(comparison, invariants, simulation, traces, new TlcLayer())
                        : List.of(
                            comparison,
                            new CachedTwinLayer(checks),
                            invariants,
                            simulation,
                            traces),
                    options.everyLayer(),
                    options.perMutant(),
                    effects,
                    next);
            return new TaskResult.SharedFaultsChecked(matrix, options.everyLayer(), since(start));
          }
        });
  }

  @SuppressWarnings("unchecked") // the mutants of a protocol have the protocol's message type
  private static <M> Optional<MutantSet<M>> mutants(Binding<M> binding) {
    return MutantSet.of(binding.protocol()).map(set -> (MutantSet<M>) set);
  }

  private <M> Task runsTask(SpecFiles files, Subject<M> subject) {
    return new Task(
        files.protocol(),
        Question.RUNS,
        "simulate and validate",
        MILLIS_OF_RUNS,
        () -> {
          Optional<Subject<?>> larger =
              Subjects.of(files.protocol().name(), LARGER_CLUSTER_NODES)
                  .filter(
                      other -> other.cluster().nodes().size() > subject.cluster().nodes().size());
          if (larger.isEmpty()
              || options.runs() < LARGER_CLUSTER_DIVISOR
              || options.events() < LARGER_CLUSTER_DIVISOR) {
            return new TaskResult.Simulated(ValidatedRuns.simulate(files, subject, options));
          }
          return new TaskResult.Simulated(
              ValidatedRuns.simulate(files, subject, options.largerShare())
                  .plus(ValidatedRuns.simulate(files, larger.get(), options.smallerShare())));
        });
  }

  private boolean isWanted(Model model) {
    return options.nightly() || model.time() == Model.Time.CI;
  }

  private Map<Protocol, List<TaskResult>> execute(List<Task> tasks) throws InterruptedException {
    ProgressTracker progress = new ProgressTracker(tasks);
    Map<Protocol, List<TaskResult>> pieces = new LinkedHashMap<>();
    ExecutorService executor = Executors.newFixedThreadPool(options.workers());
    try {
      List<Future<TaskResult>> futures = new ArrayList<>();
      for (Task task : tasks) {
        futures.add(executor.submit(() -> runTask(task, progress)));
      }
      for (int i = 0; i < futures.size(); i++) {
        pieces
            .computeIfAbsent(tasks.get(i).protocol(), protocol -> new ArrayList<>())
            .add(await(futures.get(i), tasks.get(i), futures));
      }
    } finally {
      executor.shutdownNow();
      if (stop.getAsBoolean()) {
        // Give the tasks time to delete their temporary files.
        executor.awaitTermination(SHUTDOWN_TIMEOUT_SECONDS, TimeUnit.SECONDS);
      }
    }
    return pieces;
  }

  /** Waits until a task is done or the verification is stopped. */
  private TaskResult await(Future<TaskResult> future, Task task, List<Future<TaskResult>> all)
      throws InterruptedException {
    while (true) {
      try {
        return future.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        if (stop.getAsBoolean()) {
          all.forEach(other -> other.cancel(/* mayInterruptIfRunning= */ true));
        }
      } catch (CancellationException e) {
        return unfinished(task);
      } catch (ExecutionException e) {
        throw Tasks.unchecked(e);
      }
    }
  }

  private static TaskResult unfinished(Task task) {
    return new TaskResult.Unfinished(task.question(), task.name());
  }

  /**
   * Runs a task. An error in a spec or a mutant is reported as a finding, like a violated property.
   */
  private static TaskResult runTask(Task task, ProgressTracker progress) throws Exception {
    AtomicLong told = new AtomicLong();
    try {
      return task.body()
          .run(
              next -> {
                // This is called before each part, and once more at the start for the correct code.
                long part = task.millis() / (task.parts() + 2);
                progress.add(task.name() + ", " + next, task, part);
                told.addAndGet(part);
              });
    } catch (SpecException | NoEffectException e) {
      return new TaskResult.Failed(task.question(), task.name() + ": " + e.getMessage());
    } finally {
      progress.add(task.name(), task, task.millis() - told.get());
    }
  }

  /** Tracks how much of the work is done, and reports it to the listener. */
  private final class ProgressTracker {

    private final long all;
    private final AtomicLong done = new AtomicLong();

    ProgressTracker(List<Task> tasks) {
      this.all = tasks.stream().mapToLong(Task::millis).sum();
    }

    void add(String what, Task task, long millis) {
      listener.done(task.protocol().name() + ": " + what, (int) done.addAndGet(millis), (int) all);
    }
  }
}
