package dev.lockstep.cli.internal.check;

import dev.lockstep.catalog.internal.Model;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.check.internal.CheckResult;
import dev.lockstep.check.internal.CheckSubject;
import dev.lockstep.check.internal.ModelChecks;
import dev.lockstep.check.internal.ProtocolCheckResult;
import dev.lockstep.cli.internal.output.CommandOutput;
import dev.lockstep.cli.internal.output.ProgressLine;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.settings.CheckOptions;
import dev.lockstep.tlc.internal.settings.CheckRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/**
 * Checks several models concurrently: those of a protocol, or those in a folder. The largest model
 * starts first, so that it does not run alone at the end.
 */
public final class CheckRunner {

  /** The check of one model. */
  interface Check<T> {
    T run(CheckRequest request) throws SpecException, InterruptedException;
  }

  /** A check with its name, and with the number of its generated states if that is known. */
  record Job<T>(String name, OptionalLong states, Check<T> check) {}

  private final CheckRequest request;
  private final int jobs;
  private final CommandOutput output;

  /**
   * Creates a runner that checks up to {@code jobs} models at a time.
   *
   * @param request the settings of each model
   */
  public CheckRunner(CheckRequest request, int jobs, CommandOutput output) {
    this.request = request;
    this.jobs = jobs;
    this.output = output;
  }

  /**
   * Checks models of a protocol, each with one worker, so that its result is reproducible.
   *
   * @param listener receives each result as soon as it is known, from several threads
   */
  public ProtocolCheckResult check(
      SpecFiles files, List<Model> models, Consumer<CheckResult> listener)
      throws SpecException, InterruptedException {
    List<Job<CheckResult>> all = new ArrayList<>();
    for (Model model : models) {
      all.add(new Job<>(model.name(), model.total(), own -> checkModel(files, model, own)));
    }
    return new ProtocolCheckResult(files.protocol(), run(files.protocol().name(), all, listener));
  }

  /** Runs jobs, and returns their results in the same order. */
  <T> List<T> run(String title, List<Job<T>> all, Consumer<T> listener)
      throws SpecException, InterruptedException {
    int threads = Math.clamp(jobs, 1, all.size() + 1);
    output.phases().end();
    CheckOptions options =
        request
            .options()
            .withFingerprintBytes(CheckOptions.deterministic().fingerprintBytes() / threads);
    Map<Job<T>, Future<T>> futures = new HashMap<>();
    List<T> results = new ArrayList<>();
    ExecutorService pool = Executors.newFixedThreadPool(threads);
    try (ProgressLine line = output.progress()) {
      CheckProgress progress = new CheckProgress(line, title, all);
      for (Job<T> next : largestFirst(all)) {
        CheckOptions reporting = options.withProgress(state -> progress.update(next, state));
        Callable<T> check =
            () -> {
              T result = next.check().run(request.toBuilder().options(reporting).build());
              listener.accept(result);
              progress.markDone(next);
              return result;
            };
        futures.put(next, pool.submit(check));
      }
      for (Job<T> next : all) {
        results.add(Objects.requireNonNull(futures.get(next)).get());
      }
      return results;
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case SpecException exception -> throw exception;
        case InterruptedException exception -> throw exception;
        case RuntimeException exception -> throw exception;
        case Error error -> throw error;
        case null, default -> throw new IllegalStateException(e.getCause());
      }
    } finally {
      pool.shutdownNow();
    }
  }

  /** Checks one model, and adds the model's name to the message of an error. */
  private static CheckResult checkModel(SpecFiles files, Model model, CheckRequest request)
      throws SpecException, InterruptedException {
    try {
      return ModelChecks.run(CheckSubject.of(files, model), request.toBuilder().workers(1).build());
    } catch (SpecException e) {
      throw new SpecException(
          e.file(), e.line(), e.column(), "model " + model.name() + ": " + e.getMessage(), e);
    }
  }

  private static <T> List<Job<T>> largestFirst(List<Job<T>> all) {
    return all.stream().sorted(Comparator.comparingLong(job -> -job.states().orElse(0))).toList();
  }
}
