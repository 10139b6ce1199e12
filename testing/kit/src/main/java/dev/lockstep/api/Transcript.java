package dev.lockstep.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lockstep.scheduler.internal.runtime.Simulation;
import java.io.ByteArrayOutputStream;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * The log or the history of one schedule, on its way from the scheduler's JVM to its check.
 *
 * @param defect the reason why it cannot hold, or null
 * @param failure the first exception that an operation of a history has thrown, or null
 */
record Transcript(boolean isHistory, String text, @Nullable String defect, @Nullable String failure)
    implements Serializable {
  /** Keeps a log in memory, and shows each of its events in the interleaving. */
  static final class LogBuffer extends ByteArrayOutputStream {
    private int noted;
    private int lines;

    @Override
    public void flush() {
      if (Simulation.isTraced()) {
        for (String line : new String(buf, noted, count - noted, UTF_8).lines().toList()) {
          if (++lines > 1) {
            note(lines, line);
          }
        }
        noted = count;
      }
    }
  }

  static void note(int line, String event) {
    Simulation.note("records line " + line + ": " + event);
  }
}
