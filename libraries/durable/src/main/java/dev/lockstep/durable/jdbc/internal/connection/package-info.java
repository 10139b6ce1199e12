/**
 * Borrows connections from the data source, limits their waits, and handles the differences between
 * the databases.
 */
@NullMarked
package dev.lockstep.durable.jdbc.internal.connection;

import org.jspecify.annotations.NullMarked;
