package dev.lockstep.scheduler;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scheduler.internal.disk.DiskModel;
import dev.lockstep.scheduler.internal.host.Host;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Compares what survives power failures with an oracle that keeps each version of each file and
 * directory since its last sync. Every byte and every entry must come from one of these versions.
 */
class DiskOracleTest {
  private static final int FAILURES = Integer.getInteger("lockstep.disk.failures", 100);
  private static final int MAX_BYTES = 6_000;
  private static final List<String> NAMES = List.of("a", "b", "c");

  @Tag("ci")
  @ParameterizedTest
  @EnumSource(names = {"EXT4", "POSIX", "EXT4_PREFIX"})
  void a_power_failure_keeps_all_that_was_synced(DiskModel model) {
    long seed = Long.getLong("seed", 1);
    int failures = FAILURES;
    Object lossy =
        Scenarios.output(
            seed,
            hosts -> {
              Host host = hosts.add("n1");
              host.disk().setModel(model);
              var oracle = new Oracle(new Random(seed), model);
              int count = 0;
              for (int i = 0; i < failures; i++) {
                host.powerOn();
                host.disk().access(oracle::changeFiles);
                host.powerOff();
                count += host.disk().access(oracle::checkSurvivors) ? 1 : 0;
              }
              return count;
            });
    assertThat((Integer) lossy)
        .as("failures with a loss, seed %d", seed)
        .isGreaterThan(failures / 10);
  }

  private static final class Oracle {
    private final Random random;
    private final DiskModel model;

    /** The versions of each file and directory, by the numbers of their inodes. */
    private final Map<Long, List<byte[]>> files = new TreeMap<>();

    private final Map<Long, List<Map<String, Long>>> directories = new TreeMap<>();

    /**
     * The versions of the whole tree since its last certain commit, of which ext4 must keep one.
     */
    private final List<Map<Path, Long>> trees = new ArrayList<>();

    Oracle(Random random, DiskModel model) {
      this.random = random;
      this.model = model;
    }

    int changeFiles() throws IOException {
      observe();
      for (int left = random.nextInt(25); left >= 0; left--) {
        List<Path> paths = List.copyOf(trees.getLast().keySet());
        Path path = paths.get(random.nextInt(paths.size()));
        List<Path> folders = paths.stream().filter(Files::isDirectory).toList();
        Path other =
            folders.get(random.nextInt(folders.size())).resolve(NAMES.get(random.nextInt(3)));
        if (random.nextInt(5) == 0) {
          sync(path);
        } else if (Files.isRegularFile(path) && random.nextInt(3) > 0) {
          changeBytes(path);
        } else {
          changeNames(path, other);
        }
        observe();
      }
      return 0;
    }

    private void changeNames(Path path, Path other) throws IOException {
      int choice = random.nextInt(7);
      boolean isFree = !Files.exists(other);
      if (choice <= 1 && isFree) {
        FileChannel.open(other, CREATE_NEW, WRITE).close();
      } else if (choice == 2 && isFree && other.getNameCount() <= 3) {
        Files.createDirectory(other);
      } else if (choice == 3 && isFree && Files.isRegularFile(path)) {
        Files.createLink(other, path);
      } else if (choice == 4 && path.getNameCount() > 1) {
        path.toFile().delete();
      } else if (path.getNameCount() > 1
          && Files.isRegularFile(path)
          && !Files.isDirectory(other)) {
        Files.move(path, other, ATOMIC_MOVE);
      } else if (path.getNameCount() > 1) {
        path.toFile().renameTo(other.toFile());
      }
    }

    private void changeBytes(Path path) throws IOException {
      var bytes = new byte[1 + random.nextInt(random.nextBoolean() ? 20 : MAX_BYTES)];
      Arrays.fill(bytes, (byte) (1 + random.nextInt(255)));
      int position = random.nextInt(MAX_BYTES);
      int choice = random.nextInt(6);
      try (var file = new RandomAccessFile(path.toFile(), "rw")) {
        switch (choice) {
          case 0 -> file.setLength(position);
          case 1 -> {
            try (var stream = new FileOutputStream(path.toFile(), file.length() < MAX_BYTES)) {
              observe();
              stream.write(bytes);
            }
          }
          case 2 -> {
            try (var channel = FileChannel.open(path, WRITE, DSYNC)) {
              channel.write(ByteBuffer.wrap(bytes), position);
            }
            syncedRange(path, position, bytes);
          }
          case 3, 4 -> {
            var buffer =
                file.getChannel().map(FileChannel.MapMode.READ_WRITE, position, bytes.length);
            observe();
            buffer.put(bytes);
            if (choice == 4) {
              buffer.force();
              syncedRange(path, position, bytes);
            }
          }
          default -> {
            file.seek(position);
            file.write(bytes);
          }
        }
      }
    }

    private void syncedRange(Path path, int position, byte[] bytes) throws IOException {
      files
          .get(inode(path))
          .replaceAll(
              old -> {
                byte[] changed = Arrays.copyOf(old, Math.max(old.length, position + bytes.length));
                System.arraycopy(bytes, 0, changed, position, bytes.length);
                return changed;
              });
      if (model == DiskModel.EXT4_PREFIX) {
        files.remove(inode(path));
        trees.clear();
      }
    }

    private void sync(Path path) throws IOException {
      try (var channel = FileChannel.open(path, READ)) {
        channel.force(random.nextBoolean());
      }
      files.remove(inode(path));
      directories.remove(inode(path));
      if (model != DiskModel.EXT4 || Files.isDirectory(path)) {
        trees.clear();
      }
    }

    private void observe() throws IOException {
      Map<Path, Long> tree = tree();
      trees.add(tree);
      for (var node : tree.entrySet()) {
        if (Files.isDirectory(node.getKey())) {
          directories
              .computeIfAbsent(node.getValue(), key -> new ArrayList<>())
              .add(entries(tree, node.getKey()));
        } else {
          List<byte[]> versions = files.computeIfAbsent(node.getValue(), key -> new ArrayList<>());
          byte[] bytes = Files.readAllBytes(node.getKey());
          if (versions.isEmpty() || !Arrays.equals(versions.getLast(), bytes)) {
            versions.add(bytes);
          }
        }
      }
    }

    /** Asserts that the disk is in an allowed state, and returns whether it has lost something. */
    boolean checkSurvivors() throws IOException {
      Map<Path, Long> tree = tree();
      boolean hasLost = !tree.equals(trees.getLast());
      check(
          model.ofFirstRelease() != DiskModel.EXT4_PREFIX || trees.contains(tree),
          "the tree " + tree);
      for (var node : tree.entrySet()) {
        Path path = node.getKey();
        if (Files.isDirectory(path)) {
          Map<String, Long> entries = entries(tree, path);
          for (String name : NAMES) {
            check(
                directories.get(node.getValue()).stream()
                    .anyMatch(version -> Objects.equals(version.get(name), entries.get(name))),
                "the entry " + path.resolve(name));
          }
        } else {
          byte[] bytes = Files.readAllBytes(path);
          check(bytes.length == path.toFile().length(), "the size of " + path);
          checkBytes(path, bytes, files.get(node.getValue()));
          hasLost |= !Arrays.equals(bytes, files.get(node.getValue()).getLast());
        }
      }
      files.clear();
      directories.clear();
      trees.clear();
      return hasLost;
    }

    private static void checkBytes(Path path, byte[] bytes, List<byte[]> versions) {
      var sizes = versions.stream().mapToInt(version -> version.length).summaryStatistics();
      check(
          sizes.getMin() <= bytes.length && bytes.length <= sizes.getMax(), "the size of " + path);
      for (int at = 0; at < bytes.length; at++) {
        boolean isKnown = false;
        for (int i = 0; i < versions.size() && !isKnown; i++) {
          byte[] version = versions.get(i);
          isKnown = bytes[at] == (at < version.length ? version[at] : 0);
        }
        if (!isKnown) {
          check(false, "the byte " + at + " of " + path);
        }
      }
    }

    private static void check(boolean isAllowed, String what) {
      if (!isAllowed) {
        throw new AssertionError("The power failure has damaged " + what);
      }
    }

    private static Map<Path, Long> tree() throws IOException {
      var tree = new TreeMap<Path, Long>();
      try (Stream<Path> paths = Files.walk(Path.of("."))) {
        for (Path path : paths.toList()) {
          tree.put(path, inode(path));
        }
      }
      return tree;
    }

    private static Map<String, Long> entries(Map<Path, Long> tree, Path directory) {
      var entries = new TreeMap<String, Long>();
      NAMES.forEach(name -> entries.put(name, tree.get(directory.resolve(name))));
      return entries;
    }

    private static long inode(Path path) throws IOException {
      return (Long) Files.getAttribute(path, "unix:ino");
    }
  }
}
