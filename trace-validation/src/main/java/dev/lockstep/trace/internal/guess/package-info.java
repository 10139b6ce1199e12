/** Guesses that a reader makes about a damaged or ambiguous log. */
@NullMarked
package dev.lockstep.trace.internal.guess;

import org.jspecify.annotations.NullMarked;
