package dev.lockstep.parts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Kills processes that write to a {@link LogFile}. The operating system keeps the writes of a
 * killed process, so these tests cannot detect a missing sync.
 */
class LogFileKillTest extends LogFileFixture {

  private static final int KEPT = 40;

  /**
   * A child process that appends from three threads, drops old records, and prints the number of
   * each synced record.
   */
  static final class Appender {

    private Appender() {}

    public static void main(String[] arguments) throws IOException {
      LogFile log;
      try {
        log = LogFile.open(Path.of(arguments[0]));
      } catch (IOException e) {
        System.out.println(e.getMessage());
        return;
      }
      for (int i = 0; i < 3; i++) {
        Thread.ofPlatform().daemon().start(() -> appendForEver(log));
      }
      // Exit when the input ends, so that this process does not outlive a test that dies.
      System.exit(System.in.read());
    }

    private static void appendForEver(LogFile log) {
      try {
        while (true) {
          long number;
          synchronized (Appender.class) {
            number = log.append(record(log.last() + 1));
          }
          log.sync(number);
          System.out.println(number);
          if (number % 25 == 0 && number > KEPT) {
            log.dropBefore(number - KEPT);
          }
        }
      } catch (IOException e) {
        System.out.println(e);
        System.exit(1);
      }
    }

    /**
     * Returns the record with the given number. Most records are larger than a memory page, so that
     * a kill can tear them.
     */
    static byte[] record(long number) {
      Random random = new Random(number);
      byte[] record = new byte[random.nextInt(20_000)];
      random.nextBytes(record);
      return record;
    }
  }

  @Test
  @Tag("ci")
  void every_acknowledged_record_survives_each_kill() throws Exception {
    long seed = Long.getLong("seed", 1);
    Random random = new Random(seed);
    Path file = folder.resolve("killed.log");
    for (int kill = 1; kill <= 4; kill++) {
      String about = "seed " + seed + ", kill " + kill;
      long acknowledged;
      Process child = start(Appender.class, file);
      try (BufferedReader lines = child.inputReader(UTF_8)) {
        acknowledged = Long.parseLong(requireNonNull(lines.readLine(), about));
        assertThatThrownBy(() -> LogFile.open(file), about)
            .hasMessageContaining("killed.log is open in another process");
        for (int count = 30 + random.nextInt(60); count > 0; count--) {
          acknowledged = Math.max(acknowledged, Long.parseLong(lines.readLine()));
        }
        // Unlike Process.destroyForcibly, this call leaves the pipe open, so the last lines can be
        // read.
        child.toHandle().destroyForcibly();
        assertThat(child.waitFor()).as("the exit code of SIGKILL, %s", about).isEqualTo(128 + 9);
        acknowledged = lines.lines().mapToLong(Long::parseLong).reduce(acknowledged, Math::max);
      } finally {
        child.destroyForcibly();
      }

      try (LogFile log = LogFile.open(file)) {
        assertThat(log.last()).as(about).isGreaterThanOrEqualTo(acknowledged);
        assertThat(log.first()).as(about).isLessThanOrEqualTo(Math.max(1, acknowledged - KEPT));
        long[] next = {log.first()};
        log.replay(
            (number, record) -> {
              assertThat(number).as(about).isEqualTo(next[0]++);
              assertThat(Arrays.mismatch(record, Appender.record(number))).as(about).isEqualTo(-1);
            });
        assertThat(next[0]).as(about).isEqualTo(log.last() + 1);
        assertThat(folder.resolve("killed.log.new")).as(about).doesNotExist();
      }
    }
  }

  @Test
  void a_failed_second_open_in_the_same_process_does_not_release_the_lock() throws Exception {
    Path file = folder.resolve("held.log");
    try (LogFile log = LogFile.open(file)) {
      assertThatThrownBy(() -> LogFile.open(file)).hasMessageContaining("open in this process");
      log.dropBefore(log.append(new byte[1]) + 1);

      assertThat(firstLineOf(Appender.class, file)).contains("held.log is open in another process");
    }
  }
}
