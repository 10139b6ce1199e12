/**
 * The request, the result and the entry points of a validation. The command, the test bed and the
 * cluster harness all validate logs through this package, so they share its defaults, verdicts and
 * texts.
 */
@NullMarked
package dev.lockstep.logcheck.internal;

import org.jspecify.annotations.NullMarked;
