/** Compares a twin (a deliberately wrong variant of a spec) with the right spec. */
@NullMarked
package dev.lockstep.report.internal.twin;

import org.jspecify.annotations.NullMarked;
