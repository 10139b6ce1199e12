/** The analyses that find the steps on which the rejection of a run depends. */
@NullMarked
package dev.lockstep.evidence.internal;

import org.jspecify.annotations.NullMarked;
