/** What the HTML reports of all verbs share. */
@NullMarked
package dev.lockstep.report.internal;

import org.jspecify.annotations.NullMarked;
