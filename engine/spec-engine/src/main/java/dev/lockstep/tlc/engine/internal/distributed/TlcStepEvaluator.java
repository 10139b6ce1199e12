package dev.lockstep.tlc.engine.internal.distributed;

import dev.lockstep.tlc.engine.internal.checking.StepChecker;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import java.util.function.Consumer;
import tlc2.tool.TLCState;

/** Computes and checks steps with TLC's evaluator. This class is not thread-safe. */
final class TlcStepEvaluator implements StepEvaluator<TLCState> {

  private final StepChecker steps;
  private final StateFingerprinter fingerprinter;
  private final TlcStateCodec codec;

  TlcStepEvaluator(LoadedSpec spec, StateFingerprinter fingerprinter) {
    this.steps = new StepChecker(spec);
    this.fingerprinter = fingerprinter;
    this.codec = new TlcStateCodec(spec);
  }

  @Override
  public StateCodec<TLCState> codec() {
    return codec;
  }

  @Override
  public int expand(TLCState from, Consumer<WorkerState<TLCState>> inside) {
    return steps.expand(
        from, /* invariants= */ false, to -> inside.accept(fingerprinter.identify(to)));
  }

  @Override
  public void checkInvariants(WorkerState<TLCState> successor) {
    steps.checkInvariants(successor.state);
  }
}
