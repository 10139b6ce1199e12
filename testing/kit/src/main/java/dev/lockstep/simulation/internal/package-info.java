/**
 * The parts of the simulator that other packages of Lockstep share. This package is not part of the
 * API.
 */
@NullMarked
package dev.lockstep.simulation.internal;

import org.jspecify.annotations.NullMarked;
