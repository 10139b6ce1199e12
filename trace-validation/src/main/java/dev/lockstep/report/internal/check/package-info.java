/** The HTML page of a model check. */
@NullMarked
package dev.lockstep.report.internal.check;

import org.jspecify.annotations.NullMarked;
