package dev.lockstep.cli.internal.simulate;

import dev.lockstep.catalog.internal.Diagram;
import dev.lockstep.cli.internal.output.CommandOutput;
import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.common.internal.text.WarningPrinter;
import dev.lockstep.diagram.internal.ChangeTable;
import dev.lockstep.diagram.internal.Drawing;
import dev.lockstep.diagram.internal.Roles;
import dev.lockstep.diagram.internal.SequenceDiagram;
import dev.lockstep.simulation.internal.Film;
import dev.lockstep.simulation.internal.RunResult;
import dev.lockstep.simulation.internal.RunResult.Ending;
import dev.lockstep.simulation.internal.Simulation;
import dev.lockstep.simulation.internal.Subject;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.Verdict;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.LongStream;

/**
 * Draws one simulated run for {@code simulate --show}.
 *
 * @param subject the simulated protocol
 * @param film the recorded run
 * @param <M> the type of the messages
 */
record SimulatedRunText<M>(Subject<M> subject, Film<M> film) {

  /**
   * The number of runs to choose from. It is large enough to contain an interesting run, and small
   * enough to be fast.
   */
  private static final int CANDIDATES = 100;

  /** The number of kinds of faults that make a run interesting while it is still easy to follow. */
  private static final long ENOUGH_FAULT_KINDS = 3;

  /** A run with fewer steps than this shows too little. */
  private static final int MIN_INTERESTING_STEPS = 10;

  /** The number of steps that fit on a page. */
  private static final int STEPS_PER_PAGE = 25;

  /** The maximum number of steps that are drawn, since a longer diagram is unreadable. */
  private static final int MAX_STEPS = 1000;

  /** Returns the run with the given number, drawn to its end. */
  static <M> SimulatedRunText<M> of(Simulation<M> simulation, Spec spec, long seed, long run) {
    return new SimulatedRunText<>(
        simulation.subject(), simulation.film(seed, run, spec, MAX_STEPS));
  }

  /**
   * Chooses an interesting run, and draws as much of it as fits on a page. If some runs violate a
   * property, it is the shortest of these. Otherwise, it is a short run with several kinds of
   * faults.
   *
   * @param runs the number of runs to choose from
   */
  static <M> SimulatedRunText<M> choose(Simulation<M> simulation, Spec spec, long seed, long runs) {
    return LongStream.range(0, Math.min(runs, CANDIDATES))
        .mapToObj(
            run ->
                new SimulatedRunText<>(
                    simulation.subject(), simulation.film(seed, run, spec, STEPS_PER_PAGE)))
        .min(
            Comparator.comparing((SimulatedRunText<M> run) -> !run.isViolated())
                .thenComparingLong(run -> run.isViolated() ? 0 : -run.faults())
                .thenComparing(
                    run -> !run.isViolated() && run.film().result().steps() < MIN_INTERESTING_STEPS)
                .thenComparingLong(run -> run.film().result().steps())
                .thenComparingInt(run -> run.film().mishaps().size()))
        .orElseThrow();
  }

  private boolean isViolated() {
    return film.result().violation().isPresent();
  }

  private long faults() {
    return Math.min(ENOUGH_FAULT_KINDS, film.faults().size());
  }

  /** Returns the number of the run among the runs of its seed. */
  long number() {
    return film.result().run();
  }

  Verdict verdict() {
    return isViolated()
        ? Verdict.VIOLATED
        : film.result().ending() == Ending.OUT_OF_STEPS ? Verdict.INCONCLUSIVE : Verdict.HOLDS;
  }

  /**
   * Prints the run.
   *
   * @param diagram declares the node that takes each step, and the sender and receiver of each
   *     message
   * @param repeatCommand the command that shows the whole run again
   */
  void show(
      CommandOutput output,
      Assessment assessment,
      String protocol,
      long seed,
      Optional<Diagram> diagram,
      Spec spec,
      String repeatCommand) {
    RunResult<M> result = film.result();
    output.line(
        "%s: %s; run %d under seed %d: %s after %s and %s ms"
                .formatted(
                    output.style().strong(protocol),
                    assessment.toShortText(output.style()),
                    number(),
                    seed,
                    SimulationText.outcome(subject, result.outcome()),
                    TextFormats.count(result.steps(), "step"),
                    TextFormats.number(Math.round(result.micros() / 1000.0)))
            + assessment.reasonTag());
    WarningPrinter.print(output, "", assessment.taggedWarnings());
    output.line("");
    lines(Roles.of(diagram, spec, film.steps().getFirst().state()), output.columns())
        .forEach(output::line);
    result
        .violation()
        .ifPresent(
            violation -> {
              output.line("");
              output.line(
                  output.style().bad(violation.property()) + " is violated: " + violation.about());
            });
    int drawn = film.steps().size() - 1;
    output.line("");
    output.line(
        (drawn < result.steps() ? "These are the first " + drawn + " steps. All: " : "Again: ")
            + repeatCommand);
  }

  private List<String> lines(Roles roles, int columns) {
    Drawing drawing = SequenceDiagram.of(film.steps(), film.mishaps(), roles, columns);
    return drawing.isEmpty()
        ? ChangeTable.lines(film.steps(), OptionalInt.empty(), columns)
        : drawing.lines();
  }
}
