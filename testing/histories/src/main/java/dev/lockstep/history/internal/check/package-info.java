/** The request and the result of a history check, which the command and the Java tools share. */
@NullMarked
package dev.lockstep.history.internal.check;

import org.jspecify.annotations.NullMarked;
