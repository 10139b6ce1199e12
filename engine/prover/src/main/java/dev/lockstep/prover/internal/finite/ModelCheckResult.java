package dev.lockstep.prover.internal.finite;

import dev.lockstep.value.TlaValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of checking the proved theorems again, with the model checker, in one small model.
 *
 * @param properties the invariants and properties that were evaluated in every visited state
 * @param replaced the definitions that were overridden as the model's configuration specifies
 * @param states the number of distinct states that were visited
 * @param complete whether all reachable states of the model were visited
 * @param isOfLiveness whether the properties are liveness, and were evaluated on the cycles instead
 * @param disagreement a run that violates a proved theorem, which indicates a bug in the prover
 */
public record ModelCheckResult(
    List<String> properties,
    Map<String, TlaValue> constants,
    List<String> replaced,
    int states,
    boolean complete,
    boolean isOfLiveness,
    Optional<ProofCounterexample> disagreement) {}
