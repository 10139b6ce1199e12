package dev.lockstep.tlc.engine.internal.simulation;

import java.util.List;

/**
 * The beginning of an earlier behaviour, from which another goes on.
 *
 * @param behaviour its number
 * @param initial the index of its initial state
 * @param bias what it had at the end of these moves
 */
record Prefix(long behaviour, int initial, List<Move> moves, Bias bias) {}
