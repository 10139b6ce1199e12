/** Writes and validates the logs of Raft servers in tests. */
@NullMarked
package dev.lockstep.parts.example;

import org.jspecify.annotations.NullMarked;
