package dev.lockstep.emit;

import dev.lockstep.emit.internal.TlcVerdict;
import dev.lockstep.tlc.ModelChecker;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.trace.TraceEvent;
import dev.lockstep.trace.TraceHeader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Obtains a second, independent verdict on a run. It writes the run as a TLA+ module, and checks
 * that module with unmodified TLC. The only code that this class shares with {@code Validator} is
 * the code that reads the log and the spec's text. This class is thread-safe if each thread uses
 * its own directory.
 *
 * @hidden only kept for compatibility
 */
public final class CrossCheck {

  /**
   * The result of a cross-check.
   *
   * @param verdict the verdict on the run, which holds if TLC found a behaviour that agrees with
   *     every event
   * @param matched the number of events that TLC matched with some behaviour
   * @param reason why the verdict is inconclusive, otherwise empty
   * @param emission the module that TLC checked
   * @param tlc TLC's own result
   * @hidden only kept for compatibility
   */
  public record Result(
      Verdict verdict,
      long matched,
      Optional<String> reason,
      Emission emission,
      ModelChecker.Result tlc) {}

  private final Emitter emitter;
  private final Duration budget;

  /**
   * Creates a cross-check.
   *
   * @param budget the time limit for TLC on one run
   */
  public CrossCheck(Emitter emitter, Duration budget) {
    this.emitter = emitter;
    this.budget = budget;
  }

  /**
   * Emits a run and checks it with TLC.
   *
   * @param directory the directory for the emitted files, which are not deleted afterwards
   * @throws CannotEmitException if the run cannot be written as a module with the same meaning
   * @throws SpecException if TLC cannot evaluate the module
   * @throws InterruptedException if the calling thread was interrupted; TLC has been stopped
   */
  public Result check(TraceHeader header, List<TraceEvent> events, Path directory)
      throws CannotEmitException, SpecException, IOException, InterruptedException {
    return released(TlcVerdict.of(emitter, header, events, directory, budget));
  }

  /** Checks a single emitted run with TLC. */
  public Result check(Emission emission, Path directory)
      throws SpecException, IOException, InterruptedException {
    return released(TlcVerdict.of(emission, directory, budget));
  }

  private static Result released(TlcVerdict found) {
    return new Result(
        found.verdict(), found.matched(), found.reason(), found.emission(), found.tlc().toResult());
  }
}
