package dev.lockstep.testbed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.history.model.Model;
import dev.lockstep.tlc.Verdict;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the verdicts that depend on the model of the disk. */
class DiskModelsTest {

  /** The distance between the pointers and each of the two copies of the values. */
  private static final int AREA_BYTES = 65_536;

  private static final int VALUE_BYTES = 32;

  @TempDir Path folder;

  private TestBed<Void> bed(Host.Setup setup) {
    return TestBed.ofHosts("test")
        .hosts("n", 1, setup)
        .request(LineStore::request)
        .history(Model.REGISTER)
        .clients(2)
        .seed(1)
        .runs(1)
        .shrinkTime(Duration.ZERO)
        .output(folder);
  }

  /** The release wrote this file, and reported the same call and the same number of losses. */
  @Test
  @Tag("long")
  void a_schedule_of_the_last_release_replays_its_violation() throws Exception {
    String file = Path.of("src/test/resources/schedules/lost-write-ee3587310.txt").toString();

    TestBedResult result =
        HostsTest.runWith(
            bed(host -> host.main(LineStore.class, "no-sync")), Map.of("schedule", file));

    assertThat(result.verdict()).isEqualTo(Verdict.VIOLATED);
    assertThat(result.toString())
        .contains("\"k17\": process 11 called read (lines 429 and 430) and was answered nil")
        .contains("the model is ext4-prefix, and it has lost 127 changes");
  }

  @Test
  @Tag("long")
  void a_missing_sync_between_a_value_and_its_pointer_is_found_by_default() throws Exception {
    String faults = "sleep 500\npower-off-at-sync n1 1\nstart n1\n".repeat(8);

    TestBedResult broken = bed(host -> host.start(() -> serve(false))).schedule(faults).run();

    assertThat(broken.verdict()).as(broken.toString()).isEqualTo(Verdict.VIOLATED);
    bed(host -> host.start(() -> serve(true)))
        .schedule(faults + faults.replace("sync n1 1", "sync n1 2"))
        .runs(3)
        .assertHolds();
  }

  /** Serves {@link LineStore}'s protocol. A write fills a key's spare copy, and switches to it. */
  private static void serve(boolean syncsValue) throws IOException {
    try (var file = new RandomAccessFile("data", "rw");
        var server = new ServerSocket(7000)) {
      file.seek(file.length());
      file.write(new byte[3 * AREA_BYTES - (int) file.length()]);
      file.getFD().sync();
      while (true) {
        try (Socket socket = server.accept()) {
          String[] words = new String(socket.getInputStream().readAllBytes(), UTF_8).split("=", -1);
          int key = Integer.parseInt(words[0].substring(1));
          file.seek(key);
          int side = file.read() ^ (words.length - 1);
          long position = (1L + side) * AREA_BYTES + (long) key * VALUE_BYTES;
          if (words.length == 2) {
            file.seek(position);
            file.writeUTF(words[1]);
            if (syncsValue) {
              file.getFD().sync();
            }
            file.seek(key);
            file.write(side);
            file.getFD().sync();
          }
          file.seek(position);
          socket.getOutputStream().write(("=" + file.readUTF()).getBytes(UTF_8));
        }
      }
    }
  }
}
