/** Raft services as processes on loopback, and the load for them. */
@NullMarked
package dev.lockstep.benchmarks.raft;

import org.jspecify.annotations.NullMarked;
