package dev.lockstep.cli.internal.simulate;

import static dev.lockstep.cli.internal.option.OptionChecks.rejectIf;
import static dev.lockstep.cli.internal.option.OptionChecks.requireJobCount;

import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.Model;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.cli.internal.check.CheckCommand;
import dev.lockstep.cli.internal.error.InputException;
import dev.lockstep.cli.internal.error.ProgramName;
import dev.lockstep.cli.internal.error.UsageHints;
import dev.lockstep.cli.internal.option.SpecOptions;
import dev.lockstep.cli.internal.option.StrictOption;
import dev.lockstep.cli.internal.option.WorkerCount;
import dev.lockstep.cli.internal.output.CommandOutput;
import dev.lockstep.cli.internal.output.PhaseTracker;
import dev.lockstep.cli.internal.output.ProgressLine;
import dev.lockstep.cli.internal.shutdown.GracefulStop;
import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.harness.internal.SpecInvariants;
import dev.lockstep.mutants.internal.MutantSet;
import dev.lockstep.simulation.internal.Campaign;
import dev.lockstep.simulation.internal.Property;
import dev.lockstep.simulation.internal.RunResult;
import dev.lockstep.simulation.internal.ShortestRun;
import dev.lockstep.simulation.internal.Shrinker;
import dev.lockstep.simulation.internal.Simulation;
import dev.lockstep.simulation.internal.Subject;
import dev.lockstep.simulation.internal.Subjects;
import dev.lockstep.simulation.internal.Summary;
import dev.lockstep.simulation.internal.Violation;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.BackgroundWork;
import dev.lockstep.tlc.internal.spec.Configuration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The verb {@code simulate}, which runs a protocol's code in a deterministic simulation with
 * faults.
 */
@Command(
    name = "simulate",
    header = "Simulate runs of a protocol with faults, reproducible from a seed.",
    customSynopsis = {
      "lockstep simulate [OPTIONS] PROTOCOL",
      "lockstep simulate [OPTIONS] FILE.tla [--config FILE]"
    },
    description = {
      "This runs the code of a protocol in virtual time. The simulated network delays, reorders,"
          + " loses and duplicates messages, and has partitions. The simulated machines pause,"
          + " crash at any point of a step, and have skewed clocks. The same seed always gives the"
          + " same runs and identical output files.",
      "Properties of the spec are checked after every step, and the result lists them. Faults stop"
          + " after ten seconds of virtual time, and then the protocol must reach its goal. With"
          + " --out, the log of every run is written to a file that `lockstep validate` can read.",
      "With FILE.tla, this checks random behaviours of your spec, as `lockstep check --simulate`"
          + " does. Only --seed, --runs, --max-length, --workers, --strict and --accept apply."
    },
    footer = {
      "  lockstep simulate My.tla --seed 42                             runs of your spec",
      "  lockstep simulate two-phase-commit --runs 10000",
      "  lockstep simulate two-phase-commit --seed 42 --show            draw one run as a diagram",
      "  lockstep simulate two-phase-commit --seed 42 --runs 20 --out runs",
      "  lockstep simulate two-phase-commit --seed 42 --loss 0.3 --crash 0",
      "  lockstep simulate raft-snapshot --runs 1 --steps 100000 --out runs     one long run",
      "  lockstep simulate two-phase-commit --mutant presumes-abort     a violation by wrong code",
      "  lockstep simulate two-phase-commit --disk sends-early          a violation by a wrong disk"
    })
public final class SimulateCommand implements Callable<Integer> {

  static final int DEFAULT_NODES = 3;
  private static final int MAX_NODES = 64;
  private static final int RANDOM_SEED_BOUND = 1_000_000;

  @Mixin CommandOutput output;

  @picocli.CommandLine.Spec CommandSpec verb;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "PROTOCOL",
      description = "A protocol of the catalog, or your .tla file.")
  String protocol = "";

  @Mixin SpecOptions own = new SpecOptions();

  @Option(
      names = "--seed",
      paramLabel = "S",
      description = "The seed of all runs (default: a random one, which is shown).")
  @Nullable Long seed;

  @Option(
      names = "--runs",
      paramLabel = "N",
      description = "The number of runs (default: ${DEFAULT-VALUE}).")
  long runs = 1000;

  @Option(
      names = "--run",
      paramLabel = "K",
      description = "Simulate only run number K of the seed.")
  @Nullable Long onlyRun;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description = "The number of participants or processes (default: ${DEFAULT-VALUE}).")
  int nodes = DEFAULT_NODES;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description =
          "Write the log of every run to DIR/PROTOCOL-SEED-RUN.ndjson. If the protocol has clients,"
              + " also write their history to DIR/PROTOCOL-SEED-RUN.history, for `lockstep"
              + " history`.")
  @Nullable Path out;

  @Option(
      names = "--show",
      description =
          "Draw one run as a sequence diagram, with its faults. This is the run that --run selects,"
              + " or else a short one.")
  boolean show;

  @Option(
      names = "--per-node",
      description =
          "With --out, write a log for each node: DIR/PROTOCOL-SEED-RUN.NODE.ndjson. `lockstep"
              + " validate --merge` reads the logs of one run.")
  boolean perNode;

  @Option(
      names = "--variant",
      paramLabel = "NAME",
      description = "Simulate this variant of a protocol that has several, such as `available`.")
  @Nullable String variant;

  @Option(
      names = "--mutant",
      paramLabel = "ID",
      description = "Simulate this mutant (a deliberately wrong version) of the code.")
  @Nullable String mutant;

  @Option(
      names = "--spec-invariants",
      description =
          "After every step, also check the invariants of the spec. This is two to four"
              + " times slower.")
  boolean specInvariants;

  @Option(
      names = "--steps",
      paramLabel = "N",
      description =
          "Continue each run for N steps, with faults until its end, even if the protocol has"
              + " reached its goal.")
  @Nullable Long steps;

  @Option(
      names = "--max-length",
      paramLabel = "N",
      description = "With FILE.tla, the maximum number of steps in a behaviour (default: 199).")
  Optional<Integer> maxLength = Optional.empty();

  @Option(
      names = "--budget-steps",
      paramLabel = "N",
      description =
          "Stop a run after N steps; its result is then inconclusive (default: ${DEFAULT-VALUE}).")
  long maxSteps = Simulation.DEFAULT_MAX_STEPS;

  @Option(
      names = {"-j", "--workers"},
      converter = WorkerCount.class,
      paramLabel = "N",
      description =
          "The number of threads, which does not affect the result (default: one for each"
              + " processor).")
  int jobs = Runtime.getRuntime().availableProcessors();

  @Mixin StrictOption strictness = new StrictOption();

  @ArgGroup(validate = false, heading = "%nFaults, each with a rate from 0 (off) to 1:%n")
  FaultOptions faultOptions = new FaultOptions();

  @Override
  public Integer call() throws Exception {
    rejectIf(runs < 1, "--runs must be at least 1");
    if (own.sourceInsteadOf(Optional.of(protocol).filter(name -> !name.isEmpty())).isPresent()) {
      own.rejectProtocolArguments(
          verb, "--seed", "--runs", "--max-length", "--workers", "--strict", "--accept");
      long usedSeed = seed();
      if (seed == null) {
        output.progressNote("simulating with --seed " + usedSeed);
      }
      return CheckCommand.of(output, own, strictness, jobs)
          .simulating(usedSeed, runs, maxLength)
          .call();
    }
    rejectIf(maxLength.isPresent(), "--max-length is for a spec; for a PROTOCOL, use --steps");
    Protocol known = Catalog.load().protocol(protocol);
    protocol = known.name();
    rejectIf(perNode && out == null, "--per-node requires --out");
    rejectIf(show && out != null, "--show draws one run, and cannot be used with --out");
    rejectIf(
        show && output.isJson(), "--show draws a diagram, and cannot be used with --format json");
    requireJobCount("--workers", jobs);
    rejectIf(maxSteps < 1, "--budget-steps must be at least 1");
    rejectIf(steps != null && steps < 1, "--steps must be at least 1");
    rejectIf(onlyRun != null && onlyRun < 0, "--run must be 0 or more");
    rejectIf(nodes < 1 || nodes > MAX_NODES, "--nodes must be between 1 and " + MAX_NODES);
    Optional<Subject<?>> subject = Subjects.of(known.name(), nodes);
    if (subject.isEmpty()) {
      throw InputException.of(known.name() + " cannot be simulated yet")
          .hint(
              "These protocols can be simulated: "
                  + String.join(", ", Subjects.protocols())
                  + ".\n  To simulate only the spec, use `lockstep check %s --model NAME --simulate`."
                      .formatted(protocol));
    }
    Subject<?> chosen = variant == null ? subject.get() : variant(variant);
    if (out != null) {
      Files.createDirectories(out);
    }
    return simulate(known, chosen);
  }

  private Subject<?> variant(String name) throws InputException {
    SortedMap<String, Subject<?>> variants = Subjects.variants(protocol, nodes);
    Subject<?> found = variants.get(name);
    if (found == null) {
      throw InputException.of("no variant of " + protocol + " is called '" + name + "'")
          .hint(
              variants.isEmpty()
                  ? "It has only one form: leave out --variant."
                  : "There are: " + String.join(", ", variants.keySet()) + ".");
    }
    return found;
  }

  private <M> int simulate(Protocol known, Subject<M> original)
      throws InputException, InterruptedException, SpecException {
    Subject<M> subject = mutant == null ? original : mutated(original, mutant);
    Simulation<M> simulation = new Simulation<>(subject, faultOptions.faults(), maxSteps);
    if (steps != null) {
      simulation = simulation.lasting(steps);
    }
    try (SpecFiles files = Catalog.load().extract(known);
        Spec spec = Spec.load(files.spec(Subjects.constants(subject)))) {
      if (specInvariants) {
        simulation =
            simulation.alsoChecking(
                Property.ofSpec(new SpecInvariants<>(files, spec, subject.binding())));
      }
      List<Diagnostic> warnings = warnings(files, simulation);
      if (show) {
        return show(simulation, known, spec, warnings).exitCode();
      }
      try (GracefulStop interruption = GracefulStop.watch()) {
        SimulationReport<M> report =
            report(
                simulation,
                spec,
                uncheckedProperties(
                    files, simulation, Configuration.INVARIANT, Configuration.PROPERTY),
                interruption);
        Assessment assessment =
            strictness.assess(
                report.verdict(), PhaseTracker.unfinished(report.notRun() > 0), warnings);
        if (output.isJson()) {
          output.print(SimulationJson.document(assessment.addTo(output.document()), report));
        } else {
          new SimulationText(output).show(report, assessment);
        }
        return assessment.verdict().exitCode();
      }
    }
  }

  /**
   * Returns the properties of the protocol's models that the simulation does not check. They are
   * listed because the verdict <i>holds</i> says nothing about them.
   */
  private List<String> uncheckedProperties(
      SpecFiles files, Simulation<?> simulation, String... keywords) throws SpecException {
    Set<String> names = new LinkedHashSet<>();
    for (Model model : files.protocol().models()) {
      if (model.kind() == Model.Kind.HOLDS) {
        Configuration configuration = Configuration.of(files.model(model));
        Stream.of(keywords).map(configuration::names).forEach(names::addAll);
      }
    }
    SimulationReport.checkedBy(simulation, steps != null).forEach(names::remove);
    return List.copyOf(names);
  }

  /**
   * Returns a warning that lists the invariants that the user asked for and that a simulation
   * cannot evaluate.
   */
  private List<Diagnostic> warnings(SpecFiles files, Simulation<?> simulation)
      throws SpecException {
    List<String> unchecked =
        specInvariants
            ? uncheckedProperties(files, simulation, Configuration.INVARIANT)
            : List.of();
    return unchecked.isEmpty()
        ? List.of()
        : List.of(
            ResultCode.UNCHECKED_PROPERTY.with(
                "in spite of --spec-invariants, these invariants were not checked: "
                    + String.join(", ", unchecked)));
  }

  private <M> Verdict show(
      Simulation<M> simulation, Protocol known, Spec spec, List<Diagnostic> warnings) {
    long usedSeed = seed();
    SimulatedRunText<M> shown =
        onlyRun != null
            ? SimulatedRunText.of(simulation, spec, usedSeed, onlyRun)
            : SimulatedRunText.choose(simulation, spec, usedSeed, runs);
    String again = repeatCommand(usedSeed, shown.number()) + " --show";
    Assessment assessment =
        strictness.assess(shown.verdict(), PhaseTracker.unfinished(false), warnings);
    shown.show(output, assessment, protocol, usedSeed, known.diagram(), spec, again);
    return assessment.verdict();
  }

  /** Returns the user's seed, or else a random one, so that each invocation explores new runs. */
  private long seed() {
    return seed != null ? seed : new SplittableRandom().nextInt(RANDOM_SEED_BOUND);
  }

  private <M> SimulationReport<M> report(
      Simulation<M> simulation, Spec spec, List<String> unchecked, GracefulStop interruption)
      throws InterruptedException {
    long usedSeed = seed();
    Campaign<M> campaign =
        new Campaign<>(
            simulation,
            usedSeed,
            onlyRun == null ? 0 : onlyRun,
            onlyRun == null ? runs : 1,
            jobs,
            Optional.ofNullable(out),
            perNode,
            /* histories= */ true);
    long start = System.nanoTime();
    Summary<M> summary;
    Duration elapsed;
    Optional<ShortestRun<M>> shortest = Optional.empty();
    try (ProgressLine progress = output.progress()) {
      summary = campaign.run(watcher(interruption, progress, campaign.runs()));
      elapsed = Duration.ofNanos(System.nanoTime() - start);
      summary.first().ifPresent(first -> output.phases().recordVerdict(Verdict.VIOLATED));
      Optional<Violation<M>> violation = summary.first().flatMap(RunResult::violation);
      if (violation.isPresent() && !interruption.isStopRequested()) {
        progress.clear();
        progress.show("looking for a shorter run with the violation");
        shortest =
            BackgroundWork.await(
                    () -> new Shrinker<>(simulation).shrink(violation.get()),
                    interruption::isStopRequested)
                .flatMap(run -> run);
      }
    }
    return new SimulationReport<>(
        protocol,
        nodes,
        Optional.ofNullable(mutant),
        campaign,
        summary,
        elapsed,
        spec.actionLabels().stream()
            .filter(action -> !summary.actions().containsKey(action))
            .sorted()
            .toList(),
        SimulationReport.checkedBy(simulation, steps != null),
        unchecked,
        shortest,
        summary.first().map(first -> repeatCommand(usedSeed, first.run())).orElse(""));
  }

  private static <M> Subject<M> mutated(Subject<M> subject, String id) throws InputException {
    Optional<Subject<M>> mutated = Subjects.mutated(subject, id);
    if (mutated.isPresent()) {
      return mutated.get();
    }
    List<String> ids =
        MutantSet.of(subject.binding().protocol()).stream()
            .flatMap(set -> set.mutants().stream())
            .map(known -> known.id())
            .toList();
    throw InputException.of(
            "no mutant of " + subject.binding().protocol() + " is called '" + id + "'")
        .hint(UsageHints.alternatives(id, ids));
  }

  /**
   * Returns a watcher that shows the progress, stops the simulation after Ctrl-C, and defers write
   * failures until the end.
   */
  private Campaign.Watcher watcher(GracefulStop interruption, ProgressLine progress, long all) {
    return new Campaign.Watcher() {
      @Override
      public void done(long number) {
        progress.show(
            number,
            all,
            "simulating: %s of %s runs"
                .formatted(TextFormats.number(number), TextFormats.number(all)));
      }

      @Override
      public boolean isStopped() {
        return interruption.isStopRequested();
      }

      @Override
      public void unsaved(IOException failure) {
        output.save(
            Objects.requireNonNull(out),
            () -> {
              throw failure;
            });
      }
    };
  }

  /** Returns the command that reproduces one run. */
  private String repeatCommand(long usedSeed, long run) {
    List<String> words =
        new ArrayList<>(List.of(ProgramName.substitute("lockstep simulate"), protocol));
    words.add("--seed " + usedSeed + " --run " + run);
    if (nodes != DEFAULT_NODES) {
      words.add("--nodes " + nodes);
    }
    words.addAll(faultOptions.toArguments());
    if (variant != null) {
      words.add("--variant " + variant);
    }
    if (mutant != null) {
      words.add("--mutant " + mutant);
    }
    if (specInvariants) {
      words.add("--spec-invariants");
    }
    if (steps != null) {
      words.add("--steps " + steps);
    }
    if (maxSteps != Simulation.DEFAULT_MAX_STEPS) {
      words.add("--budget-steps " + maxSteps);
    }
    return String.join(" ", words);
  }
}
