/**
 * The parts of {@code OutboxTable} and {@code InboxTable} that depend on the database. This package
 * is not part of the API.
 */
@NullMarked
package dev.lockstep.parts.internal.sql;

import org.jspecify.annotations.NullMarked;
