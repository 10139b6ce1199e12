package dev.lockstep.scheduler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scheduler.internal.host.Command;
import dev.lockstep.scheduler.internal.host.Host;
import dev.lockstep.scheduler.internal.host.SimulatedProcess;
import dev.lockstep.scheduler.internal.run.RunResult;
import java.io.DataInputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the files of a simulated host with real ones, and checks that they stay apart. */
class HostFilesTest {
  @TempDir private Path real;

  private static ByteBuffer bytes(String text) {
    return ByteBuffer.wrap(text.getBytes(UTF_8));
  }

  /** Returns what each call returns or throws, without the name of the folder. */
  private static String outcomes(Path folder, Callable<?>... calls) {
    List<String> outcomes = new ArrayList<>();
    for (Callable<?> call : calls) {
      try {
        outcomes.add(String.valueOf(call.call()));
      } catch (Exception e) {
        outcomes.add(e.toString());
      }
    }
    return String.join("\n", outcomes).replace(folder.toString(), "");
  }

  private static List<String> walk(Path folder) throws IOException {
    try (Stream<Path> paths = Files.walk(folder)) {
      return paths.map(path -> folder.relativize(path).toString()).toList();
    }
  }

  @Test
  void streams_and_random_access_files_behave_like_real_ones() throws Throwable {
    Object text =
        Scenarios.compare(
            real,
            folder -> {
              File file = folder.resolve("a").toFile();
              Files.writeString(file.toPath(), "is truncated");
              try (var out = new FileOutputStream(file)) {
                out.write('a');
                out.write("bc".getBytes(UTF_8));
                out.getFD().sync();
              }
              try (var out = new FileOutputStream(file, true)) {
                out.write("-def-".getBytes(UTF_8), 1, 3);
                out.getChannel().write(bytes("gh"));
              }
              try (var random = new RandomAccessFile(file, "rws")) {
                random.seek(1);
                random.write('B');
                random.writeBytes("CD");
                random.setLength(7);
              }
              try (var in = new FileInputStream(file)) {
                return new String(in.readAllBytes(), UTF_8) + file.length();
              }
            });
    assertThat(text).isEqualTo("aBCDefg7");
  }

  @Test
  void channels_mappings_and_transfers_behave_like_real_ones() throws Throwable {
    Object text =
        Scenarios.compare(
            real,
            folder -> {
              Path copy = folder.resolve("b");
              try (var one = FileChannel.open(folder.resolve("a"), CREATE, READ, WRITE, DSYNC);
                  var two = FileChannel.open(copy, CREATE_NEW, READ, WRITE)) {
                one.write(new ByteBuffer[] {bytes("ab"), bytes("cd")});
                one.write(bytes("X"), 1);
                var buffer = one.map(FileChannel.MapMode.READ_WRITE, 3, 40_000);
                buffer.put(bytes("map"));
                buffer.force();
                long moved = one.transferTo(0, 50_000, two);
                moved += two.transferFrom(one.position(0), 6, 20_000);
                two.truncate(12).force(true);
                return Files.readString(copy) + List.of(moved, one.size(), two.position());
              }
            });
    assertThat(text).isEqualTo("aXcmapaXcmap[60003, 40003, 12]");
  }

  @Test
  void an_asynchronous_channel_behaves_like_a_real_one() throws Throwable {
    Object text =
        Scenarios.compare(
            real,
            folder -> {
              try (var channel = AsynchronousFileChannel.open(folder.resolve("a"), CREATE, WRITE)) {
                channel.write(bytes("text"), 0).get();
                channel.force(false);
              }
              return Files.readString(folder.resolve("a"));
            });
    assertThat(text).isEqualTo("text");
  }

  @Test
  void operations_on_names_give_the_real_results_and_errors() throws Throwable {
    Object outcomes =
        Scenarios.compare(
            real.toRealPath(),
            folder -> {
              Path a = folder.resolve("a");
              Path b = folder.resolve("b");
              Path inner = folder.resolve("d/e");
              return outcomes(
                  folder,
                  () -> new FileInputStream(a.toFile()),
                  () -> new FileOutputStream(inner.toFile()),
                  () -> Files.readString(a),
                  () -> a.toFile().createNewFile() + " " + a.toFile().createNewFile(),
                  () -> Files.createFile(a),
                  () -> Files.createFile(a.resolve("below")),
                  () -> Files.writeString(a, "one", APPEND),
                  () -> Files.setLastModifiedTime(a, FileTime.fromMillis(1_234_000)),
                  () ->
                      Files.setPosixFilePermissions(
                          a, PosixFilePermissions.fromString("rwx------")),
                  () -> Files.getLastModifiedTime(Files.copy(a, b, COPY_ATTRIBUTES)),
                  () -> PosixFilePermissions.toString(Files.getPosixFilePermissions(b)),
                  () -> b.toFile().setLastModified(5_000) + " " + b.toFile().lastModified(),
                  () -> Files.move(a, b),
                  () -> inner.toFile().mkdirs() + " " + inner.toFile().mkdir(),
                  () -> Files.createDirectories(inner),
                  () -> new RandomAccessFile(inner.toFile(), "rw"),
                  () -> Files.isSameFile(a, Files.createLink(inner.resolve("link"), a)),
                  () -> Files.getAttribute(a, "unix:nlink") + " " + Files.isSameFile(a, b),
                  () -> Files.deleteIfExists(inner),
                  () -> Files.move(folder.resolve("d"), folder.resolve("f"), ATOMIC_MOVE),
                  () -> Files.move(b, a, REPLACE_EXISTING),
                  () -> a.toFile().renameTo(inner.toFile()) + " " + b.toFile().delete(),
                  () -> folder.resolve("f/./e/../e/link").toRealPath(),
                  () -> folder.resolve("f/../new").toFile().getCanonicalPath(),
                  () -> Files.newByteChannel(b, CREATE, WRITE, DELETE_ON_CLOSE).truncate(0).size(),
                  () ->
                      Files.size(a) + " " + Files.isWritable(a) + " " + (a.toFile().list() == null),
                  () -> walk(folder).stream().sorted().toList());
            });
    assertThat((String) outcomes)
        .startsWith("java.io.FileNotFoundException: /a (No such file or directory)")
        .endsWith("[, a, f, f/e, f/e/link]");
  }

  @Test
  void a_second_lock_in_one_process_fails_as_it_really_does() throws Throwable {
    Object outcomes =
        Scenarios.compare(
            real,
            folder -> {
              try (var one = FileChannel.open(folder.resolve("a"), CREATE, WRITE);
                  var two = FileChannel.open(folder.resolve("a"), WRITE)) {
                var lock = one.lock();
                String whileLocked = outcomes(folder, two::tryLock);
                lock.release();
                return whileLocked + " " + two.tryLock().isValid();
              }
            });
    assertThat(outcomes).isEqualTo("java.nio.channels.OverlappingFileLockException true");
  }

  @Test
  void a_lock_keeps_other_processes_out_until_its_process_dies() {
    Object seen =
        Scenarios.output(
            1,
            hosts -> {
              Host host = hosts.add("n1");
              SimulatedProcess owner = host.start(Command.idle("owner"));
              SimulatedProcess other = host.start(Command.idle("other"));
              owner.call(() -> open("lock").lock().isValid());
              boolean isRefused = other.call(() -> open("lock").tryLock() == null);
              var waiting = other.spawn("waiter", () -> open("lock").lock().isValid());
              TimeUnit.SECONDS.sleep(1);
              boolean waits = !waiting.isDone();
              owner.kill();
              return List.of(isRefused, waits, waiting.get()).toString();
            });
    assertThat(seen).isEqualTo("[true, true, true]");
  }

  private static FileChannel open(String name) throws IOException {
    return FileChannel.open(Path.of(name), CREATE, WRITE);
  }

  @Test
  void listings_times_space_and_paths_do_not_depend_on_the_machine() {
    Object outcomes =
        Scenarios.simulated(
            1,
            folder -> {
              for (String name : List.of("c", "a", "d", "b")) {
                TimeUnit.SECONDS.sleep(10);
                Files.writeString(Path.of(name), name);
              }
              long now = System.currentTimeMillis();
              return outcomes(
                  Path.of("/unused"),
                  () -> walk(folder) + " " + List.of(new File(".").list()),
                  () -> (now - new File("c").lastModified() + 500) / 1_000,
                  () -> (now - Files.getLastModifiedTime(Path.of("d")).toMillis() + 500) / 1_000,
                  () -> folder.toFile().getUsableSpace() >> 30,
                  () -> Files.getFileStore(folder).getTotalSpace() >> 30,
                  () -> new File("a").getAbsolutePath() + " " + Path.of("").toAbsolutePath(),
                  () -> Files.exists(Path.of("/proc/self")),
                  () -> File.createTempFile("one", null).getParent(),
                  () -> Files.createTempDirectory("two").getParent());
            });
    assertThat(((String) outcomes).lines())
        .containsExactly(
            "[, a, b, d, c] [a, b, d, c]",
            "30",
            "10",
            "100",
            "200",
            "/hosts/n1/a /hosts/n1",
            "false",
            "/tmp",
            "/tmp");
  }

  @Test
  void each_host_has_its_own_files_outside_its_folder() throws IOException {
    String existing = Files.writeString(real.resolve("left-by-a-real-server"), "old").toString();
    Path inProject = Path.of("target", "written-by-a-host").toAbsolutePath();
    List<String> paths =
        List.of("/var/lib/lockstep-test/a", "/lockstep-test/a", inProject.toString(), existing);
    String pom = Path.of("pom.xml").toAbsolutePath().toString();
    Object seen =
        Scenarios.output(
            1,
            hosts -> {
              var texts = new ArrayList<String>();
              for (String name : List.of("n1", "n2")) {
                SimulatedProcess process = hosts.add(name).start(Command.idle(name));
                for (String path : paths) {
                  texts.add(process.call(() -> appendTo(Path.of(path), name)));
                }
                texts.add(process.call(() -> Files.readString(Path.of(pom))));
                process.call(() -> deleteOnExit(existing));
              }
              return texts;
            });
    String text = Files.readString(Path.of(pom));
    assertThat(seen).isEqualTo(List.of("n1", "n1", "n1", "n1", text, "n2", "n2", "n2", "n2", text));
    assertThat(paths.subList(0, 3)).noneMatch(path -> Files.exists(Path.of(path)));
    assertThat(Path.of(existing)).hasContent("old");
  }

  private static String appendTo(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    return Files.readString(Files.writeString(file, text, CREATE, APPEND));
  }

  private static boolean deleteOnExit(String path) {
    new File(path).deleteOnExit();
    return true;
  }

  @Test
  void an_exit_deletes_the_files_that_were_marked_for_it() {
    Object names =
        Scenarios.output(
            1,
            hosts -> {
              Host host = hosts.add("n1");
              SimulatedProcess process = host.start(Command.idle("n1"));
              process.call(() -> new File("a").createNewFile() && new File("b").createNewFile());
              process.call(() -> deleteOnExit("a"));
              var _ =
                  process.spawn(
                      "exit",
                      () -> {
                        System.exit(0);
                        return 0;
                      });
              process.waitFor();
              return host.disk().access(() -> walk(host.folder()).toString());
            });
    assertThat(names).isEqualTo("[, b]");
  }

  @Test
  void a_path_cannot_lead_through_a_missing_directory() {
    Object seen =
        Scenarios.simulated(
            1,
            folder -> {
              Files.createFile(folder.resolve("f"));
              Files.createDirectory(folder.resolve("d"));
              return Stream.of("d/../f", "missing/../f", "f/../f", "missing/../d/../f")
                  .filter(name -> Files.exists(folder.resolve(name)))
                  .toList()
                  .toString();
            });
    assertThat(seen).isEqualTo("[d/../f]");
  }

  @Test
  void the_random_device_depends_on_the_seed_alone() {
    Scenarios.Scenario read =
        folder -> {
          try (var first = new DataInputStream(new FileInputStream("/dev/urandom"));
              var second = new DataInputStream(Files.newInputStream(Path.of("/dev/urandom")))) {
            return first.readLong() - second.readLong();
          }
        };
    assertThat(Scenarios.simulated(1, read))
        .isEqualTo(Scenarios.simulated(1, read))
        .isNotIn(0L, Scenarios.simulated(2, read));
  }

  @Test
  void a_change_of_a_real_file_is_refused_with_its_place() throws IOException {
    Path file = Files.createTempFile(Path.of("target").toAbsolutePath(), "real", "");
    String name = Files.writeString(file, "old").toString();
    List<Scenarios.Scenario> changes =
        List.of(
            folder -> Files.writeString(Path.of(name), "new").toString(),
            folder -> new File(name).delete(),
            folder -> Files.move(Path.of(name), folder.resolve("a")).toString(),
            folder -> Files.setLastModifiedTime(Path.of(name), FileTime.fromMillis(0)).toString(),
            folder -> new File(name).setReadOnly());
    for (Scenarios.Scenario change : changes) {
      RunResult result =
          Scenarios.run(
              1,
              hosts ->
                  hosts.add("n1").start(Command.idle("n1")).call(() -> change.run(Path.of(""))));
      assertThat(result.ending()).isEqualTo(RunResult.Ending.ESCAPED);
      assertThat(result.message()).contains("a file of the real machine", "HostFilesTest.java:");
    }
    assertThat(file).hasContent("old");
    assertThat(file.toFile().lastModified()).isPositive();
    Files.delete(file);
  }

  @Test
  void a_new_process_reads_an_archive_that_the_killed_one_had_open() {
    Object size =
        Scenarios.output(
            1,
            hosts -> {
              SimulatedProcess process = hosts.add("n1").start(Command.idle("n1"));
              process.call(
                  () -> {
                    try (var out = new ZipOutputStream(new FileOutputStream("a.zip"))) {
                      out.putNextEntry(new ZipEntry("entry"));
                      out.write(new byte[3]);
                    }
                    return readArchive();
                  });
              return process.restart().call(HostFilesTest::readArchive);
            });
    assertThat(size).isEqualTo(3);
  }

  private static int readArchive() throws IOException {
    var archive = new ZipFile("a.zip");
    return archive.getInputStream(archive.getEntry("entry")).readAllBytes().length;
  }
}
