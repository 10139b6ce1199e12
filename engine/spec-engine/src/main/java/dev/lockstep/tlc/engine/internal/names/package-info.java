/** Decides to which operators a step belongs, and labels steps with the names that a driver has. */
@NullMarked
package dev.lockstep.tlc.engine.internal.names;

import org.jspecify.annotations.NullMarked;
