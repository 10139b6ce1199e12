/**
 * The HTML report of history checks. It is in the kit because it needs the template of all reports,
 * on which the history checkers do not depend.
 */
@NullMarked
package dev.lockstep.timeline.internal;

import org.jspecify.annotations.NullMarked;
