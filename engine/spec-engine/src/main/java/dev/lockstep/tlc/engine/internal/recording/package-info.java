/**
 * Records the steps of an exhaustive search with either engine: the coverage of its actions, and
 * the dump of its states.
 */
@NullMarked
package dev.lockstep.tlc.engine.internal.recording;

import org.jspecify.annotations.NullMarked;
