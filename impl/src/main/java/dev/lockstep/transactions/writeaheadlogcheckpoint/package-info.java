/**
 * A write-ahead log with fuzzy checkpoints and truncation, after ARIES (Mohan and others, 1992).
 *
 * <p><b>The protocol.</b> A checkpoint logs the open transactions and the dirty pages while both go
 * on changing. Recovery analyses the log from there, redoes it from the oldest change that a page
 * may lack, and undoes what has not committed. Older records are truncated.
 *
 * <p><b>It needs</b> a log of which a crash takes only an end that was not synced, a master record
 * that is written atomically, and checksums that show a torn page.
 *
 * <p><b>Reading order.</b> {@code LogRecord}, {@code Tables}, {@code Log} and {@code State}, then
 * {@link dev.lockstep.transactions.writeaheadlogcheckpoint.Store} beside {@code
 * WriteAheadLogCheckpoint.tla}.
 */
@NullMarked
package dev.lockstep.transactions.writeaheadlogcheckpoint;

import org.jspecify.annotations.NullMarked;
