/** Checks emitted runs with TLC. */
@NullMarked
package dev.lockstep.emit.internal;

import org.jspecify.annotations.NullMarked;
