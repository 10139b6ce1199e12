/** Infers the dependencies between transactions, and searches them for anomalies. */
@NullMarked
package dev.lockstep.history.transaction.internal;

import org.jspecify.annotations.NullMarked;
