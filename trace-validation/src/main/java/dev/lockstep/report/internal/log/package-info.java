/** The HTML page of a validation. */
@NullMarked
package dev.lockstep.report.internal.log;

import org.jspecify.annotations.NullMarked;
