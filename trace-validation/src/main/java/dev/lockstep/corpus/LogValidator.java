package dev.lockstep.corpus;

import dev.lockstep.catalog.Nearest;
import dev.lockstep.causality.MergedRuns;
import dev.lockstep.causality.Order;
import dev.lockstep.evidence.Coverage;
import dev.lockstep.formats.internal.LogErrors;
import dev.lockstep.mapping.Mapping;
import dev.lockstep.mapping.SpecNames;
import dev.lockstep.mapping.internal.sources.TranslatedSource;
import dev.lockstep.search.SearchOptions;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.Activity;
import dev.lockstep.tlc.internal.sessions.InspectableSpec;
import dev.lockstep.tlc.internal.sessions.Requirements;
import dev.lockstep.trace.TraceEvent;
import dev.lockstep.trace.TraceException;
import dev.lockstep.trace.TraceHeader;
import dev.lockstep.trace.TraceSource;
import dev.lockstep.validation.Explanation;
import dev.lockstep.validation.RunSpecs;
import dev.lockstep.validation.Validation;
import dev.lockstep.validation.Validator;
import dev.lockstep.validation.internal.UncheckedFormulas;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Validates logs run by run. Each run is checked against the spec, instantiated with the constants
 * in the run's header. This class is thread-safe.
 */
public final class LogValidator {

  /** A log that can be opened for reading. */
  @FunctionalInterface
  public interface Log {
    /** Opens the log at its beginning. The caller must close the result. */
    TraceSource open() throws TraceException;
  }

  /** A callback that receives each run after it has been read into memory. */
  @FunctionalInterface
  public interface RunReader {
    /** Accepts a run. {@code number} is the position of the run in its log, counted from 1. */
    void accept(int number, Spec spec, TraceHeader header, List<TraceEvent> events)
        throws TraceException, SpecException, IOException, InterruptedException;
  }

  /** A listener that receives the report of each run of a log. */
  @FunctionalInterface
  public interface Listener {
    /** Accepts the report of a run, and returns whether to continue with the next run. */
    boolean goesOn(RunReport run) throws SpecException;
  }

  private final RunSpecs specs;
  private final Mapping mapping;
  private final SearchOptions options;
  private final Optional<Coverage> coverage;
  private final boolean reportsSpecErrors;
  private final Map<Spec, Validator> validators = new ConcurrentHashMap<>();

  /** Creates a validator for logs that are translated by {@code mapping}. */
  public LogValidator(RunSpecs specs, Mapping mapping, SearchOptions options) {
    this(specs, mapping, options, Optional.empty());
  }

  /**
   * Creates a validator for logs that are translated by {@code mapping}.
   *
   * @param coverage records which parts of the spec the accepted runs cover
   */
  public LogValidator(
      RunSpecs specs, Mapping mapping, SearchOptions options, Optional<Coverage> coverage) {
    this(specs, mapping, options, coverage, /* reportsSpecErrors= */ false);
  }

  private LogValidator(
      RunSpecs specs,
      Mapping mapping,
      SearchOptions options,
      Optional<Coverage> coverage,
      boolean reportsSpecErrors) {
    this.reportsSpecErrors = reportsSpecErrors;
    this.coverage = coverage;
    this.specs = specs;
    this.mapping = mapping;
    this.options = options;
  }

  /**
   * Returns a validator that continues with the next run if the spec cannot be evaluated during a
   * run, instead of throwing {@link SpecException}. The error appears in {@link LogReport#errors},
   * and the failed run has no {@link RunReport}. An error that would occur in every run is still
   * thrown.
   *
   * @hidden only kept for compatibility
   */
  public LogValidator reportingSpecErrors() {
    return new LogValidator(specs, mapping, options, coverage, /* reportsSpecErrors= */ true);
  }

  /**
   * Validates all runs of a log. If the log cannot be read, the error is returned in the report.
   */
  public LogReport validate(String name, Log log) throws SpecException, IOException {
    return validate(name, log, run -> true);
  }

  /**
   * Validates all runs of a log.
   *
   * @param listener is called as soon as the verdict of a run is known, and decides whether to
   *     continue. It receives the paths to the run's states if the search keeps them. The returned
   *     report omits these paths.
   */
  public LogReport validate(String name, Log log, Listener listener)
      throws SpecException, IOException {
    List<RunReport> runs = new ArrayList<>();
    SpecNames[] names = {SpecNames.NONE};
    RunErrors errors = new RunErrors(reportsSpecErrors);
    try (TraceSource source = log.open()) {
      TraceSource mapped = mapping.apply(source, () -> names[0]);
      Optional<TraceHeader> header = mapped.nextRun();
      for (int number = 1; header.isPresent(); number++) {
        // After an error, continue only if reading ahead is allowed, because the next run of a
        // growing log may never begin.
        boolean more = options.lookAhead();
        try {
          Spec spec = prepare(mapped, header.get(), name, names);
          Validation found = validate(spec, mapped, header.get());
          int current = number;
          Validation validation =
              TruncationRecheck.confirm(
                  spec,
                  found,
                  List.of(mapped),
                  again -> mapping.apply(again, () -> names[0]),
                  again -> validateAgain(spec, new MergedRuns(again, Order.AUTO, false), current));
          RunReport run =
              new RunReport(
                  number,
                  header.get(),
                  withoutOwnAssumptions(spec, validation),
                  specs.warnings(header.get(), spec));
          more = listener.goesOn(run);
          runs.add(run.withoutPaths());
        } catch (SpecException e) {
          errors.addOrThrow(name, header.get(), e);
        } catch (TraceException e) {
          errors.addOrThrow(e);
        }
        Activity.enter(Activity.READING);
        header = more ? mapped.nextRun() : Optional.empty();
        Activity.update(Activity::restart);
      }
    } catch (TraceException e) {
      errors.add(e);
    }
    return new LogReport(name, runs, errors.first());
  }

  /**
   * Reads each run of a log into memory, translated by the mapping into the names of the spec.
   *
   * @param reader receives each run
   * @throws TraceException if the log cannot be read
   */
  public void read(String name, Log log, RunReader reader)
      throws TraceException, SpecException, IOException, InterruptedException {
    SpecNames[] names = {SpecNames.NONE};
    try (TraceSource source = log.open()) {
      TraceSource mapped = mapping.apply(source, () -> names[0]);
      Optional<TraceHeader> header = mapped.nextRun();
      for (int number = 1; header.isPresent(); number++) {
        Spec spec = prepare(mapped, header.get(), name, names);
        List<TraceEvent> events = new ArrayList<>();
        for (Optional<TraceEvent> event = mapped.nextEvent();
            event.isPresent();
            event = mapped.nextEvent()) {
          events.add(event.get());
        }
        reader.accept(number, spec, header.get(), events);
        header = mapped.nextRun();
      }
    }
  }

  /**
   * Validates runs whose events are spread over several logs, such as one log per node.
   *
   * @param logs the logs by name, at least one
   * @param order the rule that orders events from different logs
   * @param byNode whether to ignore the line order between events of different nodes in the same
   *     log
   * @param listener is called as soon as the verdict of a run is known
   */
  public LogReport validateMerged(
      SequencedMap<String, Log> logs, Order order, boolean byNode, Listener listener)
      throws SpecException, IOException {
    List<RunReport> reports = new ArrayList<>();
    SpecNames[] names = {SpecNames.NONE};
    List<TraceSource> sources = new ArrayList<>();
    RunErrors errors = new RunErrors(reportsSpecErrors);
    try {
      for (Log log : logs.values()) {
        sources.add(log.open());
      }
      List<TraceSource> mapped =
          sources.stream().map(source -> mapping.apply(source, () -> names[0])).toList();
      MergedRuns runs = new MergedRuns(mapped, order, byNode);
      Optional<TraceHeader> header = runs.nextRun();
      for (int number = 1; header.isPresent(); number++) {
        boolean more = options.lookAhead();
        try {
          Spec spec = prepare(mapped.getFirst(), header.get(), logs.firstEntry().getKey(), names);
          MissingCauses causes = new MissingCauses(header.get(), sources);
          Validation found = validator(spec).validate(runs.logs(), header.get(), runs::schedule);
          int current = number;
          Validation validation =
              TruncationRecheck.confirm(
                  spec,
                  causes.judge(found, runs.order()),
                  mapped,
                  again -> mapping.apply(again, () -> names[0]),
                  again -> validateAgain(spec, new MergedRuns(again, order, byNode), current));
          List<String> warnings = new ArrayList<>(specs.warnings(header.get(), spec));
          warnings.addAll(runs.warnings());
          RunReport run =
              new RunReport(
                  number,
                  header.get(),
                  withoutOwnAssumptions(spec, validation),
                  warnings,
                  Optional.of(runs.order()));
          more = listener.goesOn(run);
          reports.add(run.withoutPaths());
        } catch (SpecException e) {
          errors.addOrThrow(logs.firstEntry().getKey(), header.get(), e);
        } catch (TraceException e) {
          errors.addOrThrow(e);
        }
        Activity.enter(Activity.READING);
        header = more ? runs.nextRun() : Optional.empty();
        Activity.update(Activity::restart);
      }
    } catch (TraceException e) {
      errors.add(e);
    } finally {
      for (TraceSource source : sources) {
        source.close();
      }
    }
    return new LogReport(String.join(" + ", logs.keySet()), reports, errors.first());
  }

  /**
   * Explains which steps of the spec were possible at an event.
   *
   * @param run the number of the run in the log, counted from 1
   * @param event the number of the event in the run, counted from 1
   * @return the explanations, or an empty list if the log has no such run or the run does not reach
   *     the event
   */
  public List<Explanation> explain(String name, Log log, int run, long event)
      throws TraceException, SpecException, IOException {
    SpecNames[] names = {SpecNames.NONE};
    try (TraceSource source = log.open()) {
      TraceSource mapped = mapping.apply(source, () -> names[0]);
      Optional<TraceHeader> header = mapped.nextRun();
      for (int number = 1; number < run && header.isPresent(); number++) {
        header = mapped.nextRun();
      }
      if (header.isEmpty()) {
        return List.of();
      }
      return validator(prepare(mapped, header.get(), name, names))
          .explain(mapped, header.get(), event);
    }
  }

  private Spec prepare(TraceSource mapped, TraceHeader header, String name, SpecNames[] names)
      throws TraceException, SpecException {
    Activity.update(activity -> activity.setProvisional(header));
    Activity.enter(Activity.LOADING);
    Spec spec = specs.spec(header, name);
    names[0] = specs.names(spec);
    if (!mapping.equals(Mapping.NONE) && mapped instanceof TranslatedSource translated) {
      translated.checkActionsAreUsed(spec);
    }
    mapping.check(names[0]);
    checkHidden(spec);
    return spec;
  }

  private void checkHidden(Spec spec) throws TraceException {
    for (String action : options.hidden().actions()) {
      if (!spec.actions().containsKey(action)) {
        throw LogErrors.at(
            "hidden actions",
            0,
            InspectableSpec.isUnusedAction(spec, action)
                ? action
                    + " is defined, but Next does not use it; add it to the next-state relation"
                : "the spec "
                    + spec.module()
                    + " has no action "
                    + action
                    + Nearest.hint(action, spec.actions().keySet()));
      }
    }
  }

  private Validation validate(Spec spec, TraceSource source, TraceHeader header)
      throws TraceException, SpecException {
    return coverage.isPresent()
        ? coverage.get().validate(spec, options, source, header)
        : validator(spec).validate(source, header);
  }

  /**
   * Validates the run with the given number, counted from 1, in logs that have just been reopened.
   */
  private Optional<Validation> validateAgain(Spec spec, MergedRuns runs, int number)
      throws TraceException, SpecException {
    Optional<TraceHeader> header = runs.nextRun();
    for (int skipped = 1; skipped < number && header.isPresent(); skipped++) {
      header = runs.nextRun();
    }
    return header.isEmpty()
        ? Optional.empty()
        : Optional.of(validator(spec).validate(runs.logs(), header.get(), runs::schedule));
  }

  private Validator validator(Spec spec) throws SpecException {
    Validator known = validators.get(spec);
    if (known == null) {
      Activity.enter("the initial states were computed");
      known = new Validator(spec, options);
      validators.put(spec, known);
    }
    return known;
  }

  /**
   * Returns {@code found} without the warnings about the unchecked assumptions of a catalog spec.
   * Such a spec makes assumptions about the future, such as that all faults eventually stop. The
   * user did not ask to check these, so no warning is needed.
   */
  private Validation withoutOwnAssumptions(Spec spec, Validation found) {
    if (specs.files().isEmpty()) {
      return found;
    }
    List<String> warnings = new ArrayList<>(found.warnings());
    warnings.removeAll(UncheckedFormulas.warnings(Requirements.of(spec), true));
    return new Validation(
        found.verdict(),
        found.matched(),
        found.stopped(),
        found.furthest(),
        found.exhausted(),
        found.nodes(),
        found.stateCount(),
        found.peakStates(),
        found.examined(),
        warnings,
        found.elapsed());
  }
}
