package dev.lockstep.check.internal;

import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.BackgroundWork;
import dev.lockstep.tlc.internal.explanation.Explanation;
import dev.lockstep.tlc.internal.explanation.Explanation.Finding;
import dev.lockstep.tlc.internal.result.Conclusion;
import dev.lockstep.tlc.internal.sessions.InspectableSpec;
import dev.lockstep.tlc.internal.settings.CheckRequest;
import dev.lockstep.tlc.internal.settings.FileOverlay;
import dev.lockstep.tlc.internal.spec.Engine;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Explains a counterexample when it is first shown. The spec is loaded again, so the explanation is
 * the same for every kind of search, and cannot affect its result. This class is thread-safe.
 */
record LazyExplanation(SpecSource source, Conclusion found, AtomicReference<Explanation> known)
    implements Supplier<Explanation> {

  private static final long TIME_LIMIT_NANOS = 20_000_000_000L;

  @Override
  public synchronized Explanation get() {
    Explanation plain = Explanation.none(found.trace(), found.loopsBackTo());
    if (known.compareAndSet(null, plain) && plain.states() > 0 && found.violation().isPresent()) {
      known.set(Explanation.none(found.trace(), found.loopsBackTo(), Finding.INCOMPLETE));
      long end = System.nanoTime() + TIME_LIMIT_NANOS;
      try {
        BackgroundWork.await(this::explain, () -> System.nanoTime() - end > 0)
            .ifPresent(known::set);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (SpecException | RuntimeException | VirtualMachineError | LinkageError _) {
        // Some specs can be evaluated only in a search. The counterexample is valid all the same.
      }
    }
    return Objects.requireNonNull(known.get());
  }

  private Explanation explain() throws SpecException {
    // This request runs no programs, and the overlay keeps the spec from writing files again.
    var request =
        CheckRequest.builder().engine(Engine.TLC).flags(CheckRequest.Flag.UNCHECKED_ASSUMPTIONS);
    if (found.warnings().stream().anyMatch(warning -> warning.is(ResultCode.OUTDATED_PLUSCAL))) {
      request.flags(CheckRequest.Flag.PLUSCAL_ALGORITHM);
    }
    try (var files = new FileOverlay();
        var spec = (InspectableSpec) request.overlay(files).build().loadSpec(source)) {
      return spec.explainer().explain(found);
    }
  }
}
