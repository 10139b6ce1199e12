/** The kinds of syntax errors in logs for which a result gives advice. */
@NullMarked
package dev.lockstep.trace.internal.syntax;

import org.jspecify.annotations.NullMarked;
