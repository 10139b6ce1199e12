package dev.lockstep.scheduler;

import static dev.lockstep.scheduler.internal.disk.DiskModel.EXT4;
import static dev.lockstep.scheduler.internal.disk.DiskModel.EXT4_PREFIX;
import static dev.lockstep.scheduler.internal.disk.DiskModel.POSIX;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIOException;

import dev.lockstep.scheduler.internal.disk.Disk;
import dev.lockstep.scheduler.internal.disk.DiskModel;
import dev.lockstep.scheduler.internal.host.Command;
import dev.lockstep.scheduler.internal.host.Host;
import dev.lockstep.scheduler.internal.host.Hosts;
import dev.lockstep.scheduler.internal.host.SimulatedProcess;
import dev.lockstep.scheduler.internal.run.Event;
import dev.lockstep.scheduler.internal.run.RunResult;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.Serializable;
import java.io.SyncFailedException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pins what each model of the disk loses in the well-known ways of updating files. */
class DiskFaultsTest {
  private static final Path A = Path.of("a");
  private static final Path B = Path.of("b");
  private static final int FAILURES = 60;
  private static final int BLOCK = 4_096;

  private interface Update extends Serializable {
    void run() throws Exception;
  }

  private static void sync(Path path) throws IOException {
    try (var channel = FileChannel.open(path, READ)) {
      channel.force(true);
    }
  }

  private static void write(FileChannel channel, long position, String text) throws IOException {
    channel.write(ByteBuffer.wrap(text.getBytes(UTF_8)), position);
  }

  /** Gives the file a two synced blocks, which are full of 1 and 2, and opens it. */
  private static FileChannel twoBlocks() throws IOException {
    sync(Files.writeString(A, "1".repeat(BLOCK) + "2".repeat(BLOCK)));
    return FileChannel.open(A, READ, WRITE);
  }

  private static Disk disk() {
    return Hosts.current().list().getFirst().disk();
  }

  /**
   * Returns all states that power failures leave after an update. At first, the file a has the text
   * "old". A run of equal bytes is shown as one, and a zero as an underscore.
   */
  @SuppressWarnings("unchecked") // The script returns this type.
  private static Set<String> states(DiskModel model, Update update) {
    return (Set<String>)
        Scenarios.output(
            1,
            hosts -> {
              Host host = hosts.add("n1");
              var states = new TreeSet<String>();
              for (int i = 0; i < FAILURES; i++) {
                host.powerOn();
                host.disk()
                    .access(() -> Files.deleteIfExists(B) + "" + Files.writeString(A, "old"));
                host.disk().setModel(model);
                host.disk().access(() -> run(update));
                host.powerOff();
                states.add(host.disk().access(() -> (text(A) + text(B)).strip()));
              }
              return states;
            });
  }

  private static String text(Path file) throws IOException {
    return Files.exists(file)
        ? file + "=" + Files.readString(file).replace('\0', '_').replaceAll("(.)\\1++", "$1") + " "
        : "";
  }

  @Test
  void ext4_stores_the_bytes_before_a_renaming_that_replaces_a_file() {
    Update replace = () -> Files.move(Files.writeString(B, "new"), A, ATOMIC_MOVE);
    assertThat(states(EXT4, replace))
        .containsExactlyInAnyOrder("a=old", "a=old b=", "a=old b=new", "a=new");
    assertThat(states(POSIX, replace))
        .contains("a=old", "a=", "a=new")
        .allMatch(s -> s.startsWith("a="));
  }

  @Test
  void ext4_can_leave_an_empty_file_after_a_renaming_to_a_new_name() {
    Update rename =
        () -> {
          Files.move(Files.writeString(Path.of("c"), "new"), B, ATOMIC_MOVE);
          sync(Path.of("."));
        };
    assertThat(states(EXT4, rename)).containsExactlyInAnyOrder("a=old b=", "a=old b=new");
  }

  @Test
  void ext4_stores_a_truncated_file_with_the_first_commit_after_its_closing() {
    assertThat(states(EXT4, () -> Files.writeString(A, "new")))
        .containsExactlyInAnyOrder("a=old", "a=", "a=new");
    Update thenCommit =
        () -> {
          Files.writeString(A, "new");
          sync(Path.of("/tmp"));
        };
    assertThat(states(EXT4, thenCommit)).containsExactly("a=new");
    assertThat(states(POSIX, thenCommit)).contains("a=old", "a=", "a=new");
  }

  @Test
  void only_posix_needs_a_sync_of_the_directory() {
    Update create = () -> sync(Files.writeString(B, "new"));
    assertThat(states(EXT4, create)).containsExactly("a=old b=new");
    assertThat(states(POSIX, create)).containsExactlyInAnyOrder("a=old", "a=old b=new");
  }

  @Test
  void only_posix_reorders_changes_of_directories() {
    Update createThenDelete =
        () -> {
          Files.createLink(B, A);
          Files.delete(A);
        };
    assertThat(states(EXT4, createThenDelete))
        .containsExactlyInAnyOrder("a=old", "a=old b=old", "b=old");
    assertThat(states(POSIX, createThenDelete))
        .containsExactlyInAnyOrder("a=old", "a=old b=old", "b=old", "");
  }

  @Test
  void an_append_keeps_a_prefix_or_zeros_in_the_last_block_on_ext4_and_any_sectors_on_posix() {
    Update append = () -> Files.writeString(A, "x".repeat(4_093) + "y".repeat(4_096), APPEND);
    assertThat(states(EXT4, append))
        .containsExactlyInAnyOrder("a=old", "a=old_", "a=oldx", "a=oldxy");
    assertThat(states(EXT4_PREFIX, append)).containsExactlyInAnyOrder("a=old", "a=oldx", "a=oldxy");
    assertThat(states(POSIX, append))
        .allMatch(s -> s.startsWith("a=old"))
        .anyMatch(s -> s.contains("_y"));
  }

  @Test
  void ext4_orders_the_writes_to_one_block_and_not_those_to_different_blocks() {
    Update twoBlocks =
        () -> {
          try (var channel = twoBlocks()) {
            write(channel, 0, "x");
            write(channel, BLOCK, "y");
          }
        };
    assertThat(states(EXT4, twoBlocks))
        .containsExactlyInAnyOrder("a=12", "a=x12", "a=1y2", "a=x1y2");
    assertThat(states(EXT4_PREFIX, twoBlocks)).containsExactlyInAnyOrder("a=12", "a=x12", "a=x1y2");
    Update oneBlock =
        () -> {
          try (var channel = twoBlocks()) {
            write(channel, 3_000, "x");
            write(channel, 0, "y".repeat(2_000));
          }
        };
    assertThat(states(EXT4, oneBlock)).containsExactlyInAnyOrder("a=12", "a=1x12", "a=y1x12");
  }

  @Test
  void ext4_can_store_an_overwrite_without_an_earlier_append_or_creation() {
    Update update =
        () -> {
          Files.createFile(B);
          try (var channel = FileChannel.open(A, WRITE)) {
            write(channel, 3, "x");
            write(channel, 0, "O");
          }
        };
    assertThat(states(EXT4, update)).contains("a=Old", "a=Old b=").doesNotContain("a=Oldx");
  }

  @Test
  void ext4_stores_only_the_blocks_that_the_sync_of_a_range_touches() {
    Update mapped =
        () -> {
          try (var channel = twoBlocks()) {
            var buffer = channel.map(FileChannel.MapMode.READ_WRITE, 0, 2 * BLOCK);
            buffer.put(0, (byte) 'x').put(BLOCK, (byte) 'y');
            buffer.force(1_000, 1);
          }
        };
    assertThat(states(EXT4, mapped)).containsExactlyInAnyOrder("a=x12", "a=x1y2");
    assertThat(states(EXT4_PREFIX, mapped)).containsExactly("a=x1y2");
    Update synchronous =
        () -> {
          try (var channel = twoBlocks();
              var synced = FileChannel.open(A, WRITE, DSYNC)) {
            write(channel, 0, "x");
            write(channel, BLOCK, "y");
            write(synced, 1_000, "z");
          }
        };
    assertThat(states(EXT4, synchronous)).containsExactlyInAnyOrder("a=x1z12", "a=x1z1y2");
  }

  @Test
  void ext4_commits_other_changes_only_for_a_sync_that_needs_the_journal() {
    assertThat(states(EXT4, createThenForce(0, false)))
        .containsExactlyInAnyOrder("a=xld", "a=xld b=");
    assertThat(states(EXT4, createThenForce(0, true))).containsExactly("a=xld b=");
    assertThat(states(EXT4, createThenForce(3, false))).containsExactly("a=oldx b=");
  }

  private static Update createThenForce(int position, boolean withMetadata) {
    return () -> {
      Files.createFile(B);
      try (var channel = FileChannel.open(A, WRITE)) {
        write(channel, position, "x");
        channel.force(withMetadata);
      }
    };
  }

  @Test
  void a_lost_truncation_of_a_huge_sparse_file_restores_its_bytes() {
    Update shrink =
        () -> {
          try (var file = new RandomAccessFile(A.toFile(), "rw")) {
            file.setLength(3L << 30);
            file.setLength(1);
          }
        };
    Object seen =
        Scenarios.output(
            1,
            hosts -> {
              Host host = hosts.add("n1");
              var states = new TreeSet<String>();
              for (int i = 0; i < FAILURES; i++) {
                host.powerOn();
                host.disk().access(() -> Files.writeString(A, "old"));
                host.disk().syncAll();
                host.disk().access(() -> run(shrink));
                host.powerOff();
                states.add(host.disk().access(() -> head(A) + " " + Files.size(A)));
              }
              return states;
            });
    assertThat(seen).isEqualTo(Set.of("o 1", "old 3", "old " + (3L << 30)));
  }

  private static int run(Update update) throws Exception {
    update.run();
    return 0;
  }

  private static String head(Path file) throws IOException {
    try (var in = Files.newInputStream(file)) {
      return new String(in.readNBytes(3), UTF_8);
    }
  }

  @Test
  void the_seed_decides_the_order_of_a_listing() {
    assertThat(listing(1, EXT4)).isEqualTo(listing(1, POSIX)).isNotEqualTo(listing(2, EXT4));
    assertThat(listing(1, EXT4)).isNotEqualTo("01234567").hasSize(8);
    assertThat(listing(1, EXT4.ofFirstRelease())).isEqualTo("01234567");
    assertThat(listing(1, POSIX.ofFirstRelease())).isEqualTo("01234567");
  }

  private static String listing(long seed, DiskModel model) {
    return (String)
        Scenarios.output(
            seed,
            hosts -> {
              hosts.add("n1").disk().setModel(model);
              return disk().access(DiskFaultsTest::createAndList);
            });
  }

  private static String createAndList() throws IOException {
    for (int i = 0; i < 8; i++) {
      Files.createFile(Path.of("" + i));
    }
    String names = String.join("", new File(".").list());
    try (Stream<Path> paths = Files.list(Path.of(""))) {
      assertThat(String.join("", paths.map(Path::toString).toList())).isEqualTo(names);
    }
    return names;
  }

  @Test
  void a_failed_sync_is_reported_once_and_drops_pages_that_reads_still_show() {
    Update retry =
        () -> {
          try (var channel = twoBlocks();
              var other = new RandomAccessFile(A.toFile(), "rw")) {
            disk().failNextSync();
            channel.force(true);
            write(channel, 0, "x");
            write(channel, BLOCK, "y");
            assertThat(catchIOException(() -> channel.force(true)))
                .hasMessage("Input/output error");
            assertThat(catchIOException(other.getFD()::sync))
                .isInstanceOf(SyncFailedException.class);
            channel.force(true);
            other.getFD().sync();
            sync(A);
            TimeUnit.SECONDS.sleep(40);
            assertThat(text(A)).isEqualTo("a=x1y2 ");
          }
        };
    for (DiskModel model : List.of(EXT4, POSIX)) {
      assertThat(states(model, retry)).containsExactlyInAnyOrder("a=12", "a=x12", "a=1y2");
    }
  }

  @Test
  void a_page_that_a_failed_sync_has_dropped_is_stored_after_another_write_to_it() {
    assertThat(states(EXT4, appendAfterFailedSync("x"))).containsExactly("a=oldxy");
    assertThat(states(EXT4, appendAfterFailedSync("x".repeat(BLOCK - 3))))
        .containsExactly("a=old_y");
  }

  private static Update appendAfterFailedSync(String text) {
    return () -> {
      disk().failNextSync();
      assertThat(catchIOException(() -> Files.writeString(A, text, APPEND, DSYNC))).isNotNull();
      Files.writeString(A, "y", APPEND, DSYNC);
    };
  }

  @Test
  void a_slow_disk_delays_syncs_and_changes_until_it_is_fast_again() {
    Object seen =
        Scenarios.output(
            1,
            hosts -> {
              SimulatedProcess process = hosts.add("n1").start(Command.idle("writer"));
              var slow = new ArrayList<Boolean>();
              for (int seconds : List.of(10, 0)) {
                disk().setSlow(Duration.ofSeconds(seconds));
                slow.add(process.call(() -> isSlow(() -> Files.writeString(A, "x"))));
                slow.add(process.call(() -> isSlow(() -> sync(A))));
                slow.add(disk().access(() -> isSlow(() -> sync(Files.writeString(A, "x")))));
              }
              return slow;
            });
    assertThat(seen).isEqualTo(List.of(true, true, false, false, false, false));
  }

  private static boolean isSlow(Update update) throws Exception {
    long start = System.nanoTime();
    for (int i = 0; i < 50; i++) {
      update.run();
    }
    return System.nanoTime() - start > 1_000_000_000;
  }

  @Test
  void ext4_stores_names_after_five_seconds_and_bytes_after_thirty() {
    assertThat(states(EXT4, createAndWait(4))).contains("a=old");
    assertThat(states(EXT4, createAndWait(6))).containsExactlyInAnyOrder("a=old b=", "a=old b=new");
    assertThat(states(EXT4, createAndWait(31))).containsExactly("a=old b=new");
    assertThat(states(POSIX, createAndWait(31))).contains("a=old");
  }

  private static Update createAndWait(int seconds) {
    return () -> {
      Files.writeString(B, "new");
      TimeUnit.SECONDS.sleep(seconds);
    };
  }

  @Test
  void a_write_to_a_mapping_is_safe_only_after_it_is_forced() {
    for (DiskModel model : DiskModel.values()) {
      Update map =
          () -> {
            try (var channel = FileChannel.open(A, READ, WRITE)) {
              var buffer = channel.map(FileChannel.MapMode.READ_WRITE, 0, 3);
              buffer.put((byte) 'O');
              buffer.force().put((byte) 'L');
            }
          };
      assertThat(states(model, map)).containsExactlyInAnyOrder("a=Old", "a=OLd");
    }
  }

  @Test
  void a_write_to_a_mapping_ages_from_its_own_time() {
    assertThat(states(EXT4, writeToMapping(31, 0))).containsExactlyInAnyOrder("a=old", "a=Old");
    assertThat(states(EXT4, writeToMapping(1, 36))).containsExactly("a=Old");
  }

  private static Update writeToMapping(int secondsBefore, int secondsAfterwards) {
    return () -> {
      try (var channel = FileChannel.open(A, READ, WRITE)) {
        var buffer = channel.map(FileChannel.MapMode.READ_WRITE, 0, 3);
        TimeUnit.SECONDS.sleep(secondsBefore);
        buffer.put((byte) 'O');
        TimeUnit.SECONDS.sleep(secondsAfterwards);
      }
    };
  }

  @Test
  void a_kill_loses_nothing_and_a_later_power_failure_lists_its_losses() {
    RunResult result =
        Scenarios.run(
            1,
            hosts -> {
              var texts = new TreeSet<String>();
              for (int i = 1; i <= 10; i++) {
                Host host = hosts.add("n" + i);
                host.disk().setModel(POSIX);
                SimulatedProcess process = host.start(Command.idle("writer"));
                process.call(
                    () -> FileChannel.open(A, CREATE, WRITE).write(ByteBuffer.allocate(7)));
                texts.add(process.restart().call(() -> "" + Files.size(A)));
                host.disk().access(() -> Files.createDirectory(B));
                host.powerOff();
              }
              return texts;
            });
    assertThat((Object) result.output(getClass().getClassLoader())).isEqualTo(Set.of("7"));
    assertThat(result.events())
        .filteredOn(event -> event.kind() == Event.Kind.LOST_WRITE)
        .extracting(
            event -> event.text().replaceAll("/hosts/n\\d+/", "").replaceAll("0\\.\\d+", "T"))
        .containsOnly(
            "lost the creation of a at T s",
            "lost the creation of b at T s",
            "lost 7 bytes of a, written at T s");
  }

  @Test
  void the_power_can_fail_during_the_nth_sync_or_change() {
    Object seen =
        Scenarios.output(
            1,
            hosts -> {
              Host host = hosts.add("n1");
              var counts = new ArrayList<Long>();
              for (boolean atSync : List.of(true, false)) {
                if (atSync) {
                  host.disk().atSync(3, host::powerOff);
                } else {
                  host.disk().afterChange(2, host::powerOff);
                }
                SimulatedProcess process = host.start(Command.idle("writer"));
                var _ = process.spawn("writer", DiskFaultsTest::appendAndSyncForEver);
                process.waitFor();
                counts.addAll(List.of(host.disk().syncs(), host.disk().changes()));
              }
              return counts;
            });
    // The first change is the creation of the file.
    assertThat(seen).isEqualTo(List.of(3L, 4L, 4L, 6L));
  }

  private static int appendAndSyncForEver() throws IOException {
    while (true) {
      sync(Files.writeString(A, "x", CREATE, APPEND));
    }
  }

  @Test
  void a_sync_takes_virtual_time() {
    Object nanos =
        Scenarios.simulated(
            1,
            folder -> {
              long start = System.nanoTime();
              sync(folder);
              return System.nanoTime() - start;
            });
    assertThat((Long) nanos).isBetween(200_000L, 101_000_000L);
  }

  @Test
  void a_full_disk_fails_only_the_writes_that_need_a_new_page() throws IOException {
    String real;
    try (var full = new FileOutputStream("/dev/full")) {
      real = catchIOException(() -> full.write(1)).toString();
    }
    Object seen =
        Scenarios.output(
            1,
            hosts -> {
              Host host = hosts.add("n1");
              host.disk().access(() -> Files.copy(Files.write(A, new byte[4_000]), B));
              host.disk().setFull(true);
              return new ArrayList<>(host.disk().access(DiskFaultsTest::writeToFullDisk));
            });
    // The system's messages may be translated, and the simulation's are not.
    String error = real.endsWith("device") ? real : "java.io.IOException: No space left on device";
    assertThat((List<?>) seen)
        .map(Object::toString)
        .containsExactly("0", "96", error, "10", error, "4096", "a -> c", "false", "true", "4096");
  }

  private static List<Object> writeToFullDisk() throws IOException {
    var seen = new ArrayList<Object>(List.of(new File(".").getUsableSpace()));
    try (var channel = FileChannel.open(A, WRITE);
        var stream = new FileOutputStream(B.toFile(), true)) {
      channel.position(4_000);
      seen.add(channel.write(new ByteBuffer[] {ByteBuffer.allocate(100), ByteBuffer.allocate(1)}));
      seen.add(catchIOException(() -> channel.write(ByteBuffer.allocate(1))).toString());
      seen.add(channel.write(ByteBuffer.allocate(10), 0));
      seen.add(catchIOException(() -> stream.write(new byte[200])).toString());
      seen.add(Files.size(B));
      seen.add(catchIOException(() -> Files.copy(A, Path.of("c"))).getMessage().substring(0, 6));
      seen.add(new File("d").mkdir());
      seen.add(Files.deleteIfExists(B));
      seen.add(channel.write(ByteBuffer.allocate(5_000)));
    }
    return seen;
  }

  @Test
  void a_watched_file_reports_its_writes_and_survives_all_faults() {
    Object seen =
        Scenarios.output(
            1,
            hosts -> {
              Host host = hosts.add("n1");
              var texts = new ArrayList<String>();
              host.disk().access(() -> Files.createFile(A));
              host.disk().setModel(POSIX);
              host.disk().watch(A, bytes -> texts.add(new String(bytes, UTF_8)));
              host.disk().setFull(true);
              for (String text : List.of("one", "two")) {
                host.powerOn();
                host.disk().access(() -> Files.writeString(A, text, CREATE, APPEND));
                host.powerOff();
              }
              texts.add(host.disk().access(() -> Files.readString(A)));
              return texts;
            });
    assertThat(seen).isEqualTo(List.of("one", "two", "onetwo"));
  }

  @Test
  @Tag("ci")
  void hundreds_of_runs_leave_no_descriptor_and_no_mapping() throws Exception {
    long pid = 0;
    for (int seed = 0; seed < 200; seed++) {
      pid =
          (Long)
              Scenarios.output(
                  seed,
                  hosts -> {
                    Host host = hosts.add("n1");
                    SimulatedProcess process =
                        host.start(Command.idle("n1").withSharedClasses(true));
                    process.call(DiskFaultsTest::leaveFilesOpen);
                    process.restart().call(DiskFaultsTest::leaveFilesOpen);
                    return Long.valueOf(Path.of("/proc/self").toRealPath().toFile().getName());
                  });
    }
    try (Stream<Path> descriptors = Files.list(Path.of("/proc/" + pid + "/fd"))) {
      for (Path descriptor : descriptors.toList()) {
        assertThat(descriptor.toFile().getCanonicalPath()).doesNotContain("/hosts/n1");
      }
    }
    assertThat(Files.readAllLines(Path.of("/proc/" + pid + "/maps")))
        .filteredOn(line -> line.contains("/hosts/n1"))
        .hasSizeLessThan(300);
  }

  @SuppressWarnings("StreamResourceLeak") // The end of the process must close the stream.
  private static boolean leaveFilesOpen() throws IOException {
    var channel = FileChannel.open(A, CREATE, READ, WRITE);
    channel.map(FileChannel.MapMode.READ_WRITE, 0, 10).force().put((byte) 1);
    new FileOutputStream(B.toFile()).write(new FileInputStream(A.toFile()).read());
    return Files.newDirectoryStream(Path.of(".")).iterator().hasNext() && channel.lock().isValid();
  }
}
