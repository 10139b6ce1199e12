/** Validates the runs of a log, and gives the reasons and warnings of each run with their codes. */
@NullMarked
package dev.lockstep.corpus.internal;

import org.jspecify.annotations.NullMarked;
