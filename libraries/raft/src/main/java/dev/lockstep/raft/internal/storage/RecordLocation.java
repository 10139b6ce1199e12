package dev.lockstep.raft.internal.storage;

/**
 * The position of one record: its segment, and the range of offsets that holds it. The range may
 * begin with a sync mark, which is an entry that records how much of the file had been synced.
 */
public record RecordLocation(long segment, long from, long to) {}
