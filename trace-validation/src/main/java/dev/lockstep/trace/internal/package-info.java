/** Reads logs that are still being written, from files that are rotated and from pipes. */
@NullMarked
package dev.lockstep.trace.internal;

import org.jspecify.annotations.NullMarked;
