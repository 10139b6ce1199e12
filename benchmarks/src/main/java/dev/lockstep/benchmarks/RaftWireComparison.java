package dev.lockstep.benchmarks;

import dev.lockstep.benchmarks.TimedCommand.Time;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares the time that {@code lockstep validate raft-wire} takes for long logs with the time of
 * an earlier release. The two programs take turns on the same logs.
 */
final class RaftWireComparison {

  static final String TABLE = "raft-wire";

  /** The environment variable that names the launcher of the earlier release. */
  static final String RELEASE = "LOCKSTEP_RELEASE";

  private static final int TURNS = 3;

  private RaftWireComparison() {}

  static boolean isReleaseGiven() {
    return System.getenv(RELEASE) != null;
  }

  static ResultTable measure(Path folder) throws IOException {
    if (!isReleaseGiven()) {
      throw new IOException("set " + RELEASE + " to the script lockstep of the earlier release");
    }
    ResultTable table =
        new ResultTable("events | servers | rounds between elections | now | release | ratio");
    addRow(table, folder, 80_000, 3, 250);
    addRow(table, folder, 80_000, 5, 10);
    addRow(table, folder, 400_000, 3, 250);
    return table;
  }

  private static void addRow(ResultTable table, Path folder, int events, int servers, int rounds)
      throws IOException {
    Path log = folder.resolve("raft.ndjson");
    WriteRaftLog.write(log, events, servers, rounds);
    String expected = "holds (%,d events".formatted(events);
    TimedCommand now = TimedCommand.lockstep("validate raft-wire", log, expected);
    TimedCommand release =
        new TimedCommand("\"$%s\" validate raft-wire '%s'".formatted(RELEASE, log), expected);
    List<Time> ours = new ArrayList<>();
    List<Time> theirs = new ArrayList<>();
    for (int turn = 0; turn < TURNS; turn++) {
      ours.add(now.run());
      theirs.add(release.run());
    }
    Time current = ResultTable.median(ours, Time::processor);
    Time earlier = ResultTable.median(theirs, Time::processor);
    table.row(events, servers, rounds, current, earlier, earlier.processor() / current.processor());
  }
}
