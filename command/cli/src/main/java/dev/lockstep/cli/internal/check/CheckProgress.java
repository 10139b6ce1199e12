package dev.lockstep.cli.internal.check;

import dev.lockstep.cli.internal.check.CheckRunner.Job;
import dev.lockstep.cli.internal.output.ProgressLine;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.tlc.internal.spec.Progress;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * Shows the combined progress of checking several models, measured in generated states. The
 * expected total comes from the state counts that are recorded (pinned) for the models in the
 * catalog. This class is thread-safe.
 */
final class CheckProgress {

  private final ProgressLine line;
  private final String title;
  private final int models;

  /** The expected number of generated states of all models, or 0 if it is unknown. */
  private final long totalStates;

  private final Map<Job<?>, Long> generated = new HashMap<>();
  private int done;

  /** Shows on {@code line} that no model has been checked yet. */
  CheckProgress(ProgressLine line, String title, Collection<? extends Job<?>> models) {
    this.line = line;
    this.title = title;
    this.models = models.size();
    boolean known = models.stream().allMatch(model -> model.states().isPresent());
    totalStates = known ? models.stream().mapToLong(model -> model.states().orElse(0)).sum() : 0;
    line.show("%s: 0 of %d models".formatted(title, models.size()));
  }

  /** Records that a model has been checked completely. */
  synchronized void markDone(Job<?> model) {
    generated.put(model, model.states().orElse(0));
    done++;
  }

  /** Records the progress of one model, and shows it with the sum over all models. */
  synchronized void update(Job<?> model, Progress progress) {
    generated.put(model, Math.min(progress.generated(), model.states().orElse(0)));
    long states = generated.values().stream().mapToLong(Long::longValue).sum();
    String prefix = "%s: %d of %d models; %s: ".formatted(title, done, models, model.name());
    line.show(states, totalStates, prefix + text(progress, /* isSimulation= */ false));
  }

  /** Describes the progress of one model. */
  static String text(Progress progress, boolean isSimulation) {
    double seconds = Math.max(0.001, progress.elapsed().toMillis() / 1000.0);
    String states = TextFormats.number(progress.generated());
    String speed = TextFormats.number(Math.round(progress.generated() / seconds));
    if (isSimulation) {
      return "%s states of random behaviours, %s states/s".formatted(states, speed);
    }
    return "%s states%s, %s distinct, %s queued, depth %s, %s states/s"
        .formatted(
            states,
            progress.liveness() ? ", looking for endless runs" : "",
            TextFormats.number(progress.distinct()),
            TextFormats.number(progress.queued()),
            progress.depth(),
            speed);
  }
}
