/** What the bindings of Raft's extensions share. Not part of the API. */
@NullMarked
package dev.lockstep.conformance.consensus.raft.internal;

import org.jspecify.annotations.NullMarked;
