package dev.lockstep.scheduler.internal.run;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.io.Serializable;

/**
 * A step before which a thread is late, so that the other threads overtake it.
 *
 * @param thread the index of the thread, or {@link #ANY_THREAD}
 * @param site the hash of the scheduling point
 * @param visit the number of the thread's visit of that point, from 1
 * @param conflicts the number of conflicting steps after which the thread goes on, ahead of all
 *     others. With 0, the others run for as long as they can
 * @param maxSteps the number of steps after which the others are taken to be busy-waiting
 */
public record Delay(int thread, int site, int visit, int conflicts, long maxSteps)
    implements Serializable {
  public static final int ANY_THREAD = -1;

  public Delay withConflicts(int conflicts) {
    return new Delay(thread, site, visit, conflicts, maxSteps);
  }

  void writeTo(DataOutput out) throws IOException {
    out.writeInt(thread);
    out.writeInt(site);
    out.writeInt(visit);
    out.writeInt(conflicts);
    out.writeLong(maxSteps);
  }

  static Delay readFrom(DataInput in) throws IOException {
    return new Delay(in.readInt(), in.readInt(), in.readInt(), in.readInt(), in.readLong());
  }
}
