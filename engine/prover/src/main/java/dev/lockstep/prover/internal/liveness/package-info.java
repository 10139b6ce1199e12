/** Reduces a liveness property to formulas about single states and steps. */
@NullMarked
package dev.lockstep.prover.internal.liveness;

import org.jspecify.annotations.NullMarked;
