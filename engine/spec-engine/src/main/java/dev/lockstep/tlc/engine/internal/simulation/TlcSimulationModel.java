package dev.lockstep.tlc.engine.internal.simulation;

import dev.lockstep.tlc.engine.internal.checking.ActionCoverage;
import dev.lockstep.tlc.engine.internal.checking.StepChecker;
import dev.lockstep.tlc.engine.internal.compiled.LenientConverter;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;

/** The objects with which TLC simulates behaviours. This class is thread-safe. */
record TlcSimulationModel(
    LoadedSpec spec,
    SimulationControl control,
    StepChecker steps,
    ActionCoverage coverage,
    LenientConverter converter) {

  TlcSimulationModel(LoadedSpec spec, SimulationControl control) {
    this(
        spec,
        control,
        new StepChecker(spec, control),
        new ActionCoverage(spec),
        new LenientConverter());
  }
}
