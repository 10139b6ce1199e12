package dev.lockstep.driver.internal.judge;

import dev.lockstep.driver.internal.Declarations;
import dev.lockstep.driver.internal.binding.Binding;
import dev.lockstep.driver.internal.contract.TrialOptions;
import java.util.SortedMap;

/**
 * The settings by which a drive judges the code.
 *
 * @param unsupported the actions that the code never takes, with reasons
 * @param isToldStart whether the code is told in which initial state it has to begin
 * @param notation the way in which a finding advises a declaration
 */
public record TrialRules(
    Binding.Bound bound,
    TrialOptions options,
    Declarations declared,
    SortedMap<String, String> unsupported,
    boolean isToldStart,
    FurtherSteps.Notation notation) {}
