/** The line with which a recorder marks that it has lost an event. */
@NullMarked
package dev.lockstep.trace.internal.gap;

import org.jspecify.annotations.NullMarked;
