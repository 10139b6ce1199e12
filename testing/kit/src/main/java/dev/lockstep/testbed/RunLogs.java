package dev.lockstep.testbed;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;

/** Compares the saved logs of runs. */
final class RunLogs {

  /** The file with a hash of all steps of a run on hosts. */
  static final String FINGERPRINT = "fingerprint.txt";

  private static final List<String> FILES = List.of(Run.MESSAGES, Run.HISTORY);

  private RunLogs() {}

  /** Describes the first differing line of each log, or returns empty if the logs are equal. */
  static Optional<String> difference(Path run, Path replay) throws IOException {
    StringBuilder text = new StringBuilder();
    for (String file : FILES) {
      List<String> first = lines(run.resolve(file));
      List<String> second = lines(replay.resolve(file));
      if (!first.equals(second)) {
        int i = 0;
        while (line(first, i).equals(line(second, i))) {
          i++;
        }
        text.append("\n  line " + (i + 1) + " of " + file);
        text.append("\n    run:    " + line(first, i) + "\n    replay: " + line(second, i));
      }
    }
    return text.isEmpty() ? Optional.empty() : Optional.of(text.toString());
  }

  /** Returns a checksum of all logs of a run. */
  static String checksum(Path run) throws IOException {
    return checksum(run, List.of(Run.MESSAGES, Run.HISTORY, FINGERPRINT));
  }

  static String checksumWithoutSteps(Path run) throws IOException {
    return checksum(run, FILES);
  }

  private static String checksum(Path run, List<String> files) throws IOException {
    CRC32 sum = new CRC32();
    for (String file : files) {
      if (Files.exists(run.resolve(file))) {
        sum.update(Files.readAllBytes(run.resolve(file)));
      }
    }
    return HexFormat.of().toHexDigits((int) sum.getValue());
  }

  private static List<String> lines(Path file) throws IOException {
    return Files.exists(file) ? Files.readAllLines(file) : List.of();
  }

  private static String line(List<String> lines, int index) {
    return index < lines.size() ? lines.get(index) : "(the log has ended)";
  }
}
