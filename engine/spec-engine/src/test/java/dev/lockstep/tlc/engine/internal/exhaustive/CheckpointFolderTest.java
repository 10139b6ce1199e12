package dev.lockstep.tlc.engine.internal.exhaustive;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Cuts the writing and the restoring of checkpoints at every step. After each step, the test builds
 * the directories that a kill or a power cut could leave behind, and resumes from each of them.
 */
@Tag("ci")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the simulated disk identifies files by inode")
class CheckpointFolderTest {

  /** The data that survives a crash. */
  private enum Crash {
    /** Everything survives. */
    KILL,
    /** The directories are up to date, but files have only the contents that were flushed. */
    POWER_CUT_OF_FILES,
    /** Only the flushed entries of directories and the flushed contents of files survive. */
    POWER_CUT
  }

  /** A file or a directory, whatever its names are. */
  private record Inode(Object key, boolean isDirectory) {}

  @TempDir private Path directory;

  private final Map<Inode, byte[]> flushedContents = new HashMap<>();
  private final Map<Inode, Map<String, Inode>> flushedEntries = new HashMap<>();
  private final Set<String> inspected = new HashSet<>();

  /** The number of the last checkpoint whose commit has returned. */
  private int committed;

  private boolean isOpen;

  private Path disk() {
    return directory.resolve("disk");
  }

  @Test
  void every_crash_leaves_the_last_checkpoint_or_the_next_one() throws IOException {
    Path folder = Files.createDirectory(disk()).resolve("new/states");
    try (CheckpointFolder first = CheckpointFolder.open(folder, false, this::stepDone)) {
      isOpen = true;
      commit(first);
      commit(first);
    }
    try (CheckpointFolder second = CheckpointFolder.open(folder, true, this::stepDone)) {
      second.restore();
      commit(second);
    }

    assertThat(inspected).hasSizeGreaterThan(30);
  }

  /** Writes the next checkpoint as an engine does, and appends to the log while it is written. */
  private void commit(CheckpointFolder folder) throws IOException {
    int number = committed + 1;
    Path log = folder.workingDirectory().resolve("log.st");
    Files.writeString(log, "x".repeat(number + 3 - length(log)), CREATE, APPEND);
    Path queue = folder.workingDirectory().resolve("queue.chkpt");
    Files.deleteIfExists(queue);
    stepDone(Optional.empty());
    Files.writeString(queue, "queue " + number);
    stepDone(Optional.empty());
    folder.commit(Map.of("number", "" + number), Map.of("log.st", (long) number));
    committed = number;
    stepDone(Optional.empty());
  }

  private static int length(Path file) throws IOException {
    return Files.exists(file) ? (int) Files.size(file) : 0;
  }

  private void stepDone(Optional<Path> flushed) throws IOException {
    if (flushed.isPresent() && Files.isDirectory(flushed.get())) {
      flushedEntries.put(inode(flushed.get()), entries(flushed.get()));
    } else if (flushed.isPresent()) {
      flushedContents.put(inode(flushed.get()), Files.readAllBytes(flushed.get()));
    }
    Set<Inode> alive = new HashSet<>();
    try (Stream<Path> files = Files.walk(disk())) {
      for (Path file : files.toList()) {
        alive.add(inode(file));
      }
    }
    // The file system reuses the numbers of deleted inodes.
    flushedContents.keySet().retainAll(alive);
    flushedEntries.keySet().retainAll(alive);
    for (Crash crash : Crash.values()) {
      Map<String, Optional<String>> image = new TreeMap<>();
      collect(crash, disk(), inode(disk()), "", image);
      if (isOpen
          && (committed > 0 || crash == Crash.KILL)
          && inspected.add(committed + "" + image)) {
        assertResumes(crash, image);
      }
    }
  }

  /** Adds the surviving files below a directory to an image. A directory has no contents. */
  private void collect(
      Crash crash, Path path, Inode parent, String prefix, Map<String, Optional<String>> image)
      throws IOException {
    Map<String, Inode> entries =
        crash == Crash.POWER_CUT ? flushedEntries.getOrDefault(parent, Map.of()) : entries(path);
    for (Map.Entry<String, Inode> entry : entries.entrySet()) {
      Path child = path.resolve(entry.getKey());
      String name = prefix + entry.getKey();
      if (entry.getValue().isDirectory()) {
        image.put(name, Optional.empty());
        collect(crash, child, entry.getValue(), name + "/", image);
      } else {
        byte[] contents =
            crash == Crash.KILL
                ? Files.readAllBytes(child)
                : flushedContents.getOrDefault(entry.getValue(), new byte[0]);
        image.put(name, Optional.of(new String(contents, StandardCharsets.UTF_8)));
      }
    }
  }

  private void assertResumes(Crash crash, Map<String, Optional<String>> image) throws IOException {
    Path copy = Files.createTempDirectory(directory, "image");
    for (Map.Entry<String, Optional<String>> file : image.entrySet()) {
      if (file.getValue().isPresent()) {
        Files.writeString(copy.resolve(file.getKey()), file.getValue().get());
      } else {
        Files.createDirectory(copy.resolve(file.getKey()));
      }
    }
    try (CheckpointFolder resumed = CheckpointFolder.open(copy.resolve("new/states"), true)) {
      int number = 0;
      if (resumed.hasCheckpoint()) {
        number = Integer.parseInt(Objects.requireNonNull(resumed.metadata().get("number")));
        resumed.restore();
        assertThat(resumed.workingDirectory().resolve("log.st")).hasContent("x".repeat(number));
        assertThat(resumed.workingDirectory().resolve("queue.chkpt")).hasContent("queue " + number);
      }
      assertThat(number).as("%s: %s", crash, image.keySet()).isBetween(committed, committed + 1);
    }
  }

  private static Map<String, Inode> entries(Path path) throws IOException {
    Map<String, Inode> entries = new HashMap<>();
    try (Stream<Path> files = Files.list(path)) {
      for (Path file : files.toList()) {
        entries.put(String.valueOf(file.getFileName()), inode(file));
      }
    }
    return entries;
  }

  private static Inode inode(Path file) throws IOException {
    BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
    return new Inode(attributes.fileKey(), attributes.isDirectory());
  }
}
