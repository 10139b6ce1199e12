package dev.lockstep.tlc.engine.internal.recording;

import dev.lockstep.evaluator.internal.search.SearchModel;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.Tlc;
import dev.lockstep.tlc.engine.internal.CheckSession;
import dev.lockstep.tlc.engine.internal.checking.ActionCoverage;
import dev.lockstep.tlc.engine.internal.compiler.TermCompiler;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.internal.settings.CheckRequest;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records what the user has asked for about the steps of one check: the coverage of its actions,
 * TLC's statistics, and a dump. A check can consist of several searches, for example because it
 * falls back to TLC. Each search discards the records of the previous one.
 */
public final class SearchRecorder {

  /** Translates a model, given the term of its next-state relation. */
  public interface Translation {
    SearchModel of(Supplier<Term> next);
  }

  private final LoadedSpec spec;
  private final CheckRequest request = CheckSession.request();
  private final @Nullable ActionCoverage coverage;

  /** TLC's actions, or null if neither its statistics nor a dump are wanted. */
  private @Nullable TlcActions actions;

  private @Nullable TlcActionCounts counts;
  private volatile @Nullable StateDump dump;

  /** Creates a recorder for the current {@link CheckRequest}. */
  public SearchRecorder(LoadedSpec spec, Optional<ActionCoverage> coverage) {
    this.spec = spec;
    this.coverage = coverage.orElse(null);
  }

  /**
   * Prepares for a search by either engine.
   *
   * @throws SpecException if the dump cannot be written
   */
  public void begin() throws SpecException {
    if (coverage != null) {
      coverage.discardTallies();
    }
    boolean wantsCounts = request.has(CheckRequest.Flag.TLC_COVERAGE);
    if (!wantsCounts && request.dump().isEmpty()) {
      return;
    } else if (!Tlc.current().jars().isEmpty()) {
      throw new SpecException(
          spec.module(), 0, 0, "-coverage and -dump work only with the bundled TLC", null);
    }
    TlcActions rows = new TlcActions(spec.tool());
    actions = rows;
    try {
      StateDump previous = dump;
      if (previous != null) {
        previous.discard();
      }
      dump = request.dump().isPresent() ? new StateDump(spec, request.dump().get()) : null;
    } catch (IOException e) {
      throw dumpFailure(e);
    }
    if (wantsCounts) {
      counts = new TlcActionCounts(spec.tool(), rows);
      request.listener().coverageStarted(counts::snapshot);
    }
  }

  /** Returns the model that Lockstep's engine has to search so that its steps are recorded. */
  public SearchModel observe(TermCompiler translator, Translation model) {
    ActionCoverage table = coverage;
    if (actions != null) {
      if (table != null) {
        throw EvaluationException.unsupported("two kinds of coverage, or coverage and a dump");
      }
      CompiledSteps steps = new CompiledSteps(spec, translator.values(), actions, counts, dump);
      return model.of(() -> steps.next(translator)).observedBy(steps);
    } else if (table != null) {
      return model
          .of(() -> translator.next(CompiledCoverage.marks(spec.next(), table)))
          .observedBy(new CompiledCoverage(spec, table, translator));
    }
    return model.of(translator::next);
  }

  /** Makes TLC's search report its steps. {@link #begin} must have been called. */
  public void observeTlc() {
    TlcSteps.setCurrent(actions == null ? null : new TlcSteps(actions, counts, dump));
  }

  /** Notes that TLC has computed its initial states. */
  public void endInitialStatesOfTlc() {
    TlcSteps steps = TlcSteps.current();
    if (steps != null) {
      steps.endInitialStates();
    }
  }

  /**
   * Completes the records, however the check has ended. This method may be called repeatedly.
   *
   * @throws SpecException if the dump could not be written, now or during the search
   */
  public void finish() throws SpecException {
    TlcSteps.setCurrent(null);
    StateDump written = dump;
    try {
      if (written != null) {
        written.finish();
      }
    } catch (IOException e) {
      throw dumpFailure(e);
    }
  }

  private SpecException dumpFailure(IOException cause) {
    String reason =
        switch (cause) {
          case NoSuchFileException ignored -> "its directory does not exist";
          case AccessDeniedException ignored -> "there is no permission to write it";
          case FileSystemException failure when failure.getReason() != null -> failure.getReason();
          default -> String.valueOf(cause.getMessage());
        };
    String file = request.dump().orElseThrow().file().toString();
    return new SpecException(file, 0, 0, "the dump cannot be written: " + reason, cause);
  }
}
