package dev.lockstep.evaluator.internal.search;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * The counts with which a breadth-first search continues after a checkpoint.
 *
 * @param level the depth of the states that are being expanded
 * @param statesUpToLevel the number of distinct states that were known when that level began
 */
record SearchCursor(
    SearchProgress progress, int level, long statesUpToLevel, boolean hasInitialWarning) {

  void write(DataOutput out) throws IOException {
    out.writeLong(progress.generated());
    out.writeLong(progress.distinct());
    out.writeLong(progress.queued());
    out.writeInt(progress.depth());
    out.writeLong(progress.initialGenerated());
    out.writeLong(progress.initialDistinct());
    out.writeInt(level);
    out.writeLong(statesUpToLevel);
    out.writeBoolean(hasInitialWarning);
  }

  static SearchCursor read(DataInput in) throws IOException {
    SearchProgress progress =
        new SearchProgress(
            in.readLong(),
            in.readLong(),
            in.readLong(),
            in.readInt(),
            in.readLong(),
            in.readLong());
    return new SearchCursor(progress, in.readInt(), in.readLong(), in.readBoolean());
  }
}
