/**
 * The operators of the modules {@code LockstepSets} and {@code LockstepSequences} in Java. What
 * each yields is defined there, in TLA+. The classes are public only because TLC calls them.
 */
@NullMarked
package dev.lockstep.tlc.engine.internal.operators;

import org.jspecify.annotations.NullMarked;
