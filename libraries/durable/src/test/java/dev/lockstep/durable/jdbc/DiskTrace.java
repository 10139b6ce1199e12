package dev.lockstep.durable.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.fixtures.TestJvm;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * The writes, syncs and acknowledgements of a process, as {@code recording-disk.c} records them.
 * The trace yields the files that a power cut could have left at any moment.
 *
 * <p>Each sector of an unsynced write survives independently, so writes are lost, torn and
 * reordered. An unsynced truncation or deletion may be lost too. The sync of a new file also saves
 * its name, as on ext4.
 */
record DiskTrace(List<Event> events) {

  private static final int SECTOR_BYTES = 512;

  enum Kind {
    WRITE,
    TRUNCATE,
    DELETE,
    SYNC,
    FULL,
    ACK
  }

  /** The number is an offset, a length, or the subject of an acknowledgement. */
  record Event(Kind kind, String name, int number, ByteBuffer data) {}

  /** Runs a main class, whose argument is the folder {@code disk} in the given folder. */
  static DiskTrace record(Class<?> main, Path folder, long seed) throws Exception {
    Path disk = Files.createDirectory(folder.resolve("disk")).toRealPath();
    String library = folder.resolve("disk.so").toString();
    String source = "src/test/resources/dev/lockstep/durable/jdbc/recording-disk.c";
    run(new ProcessBuilder("cc", "-shared", "-fPIC", "-o", library, source), folder);
    var java = new ProcessBuilder(TestJvm.command(main.getName(), disk.toString()));
    java.environment().put("LD_PRELOAD", library);
    java.environment().put("DISK_FOLDER", disk.toString());
    java.environment().put("DISK_TRACE", folder.resolve("trace").toString());
    java.environment().put("DISK_SHORTAGES", folder.resolve("shortages").toString());
    java.environment().put("DISK_SEED", Long.toString(seed));
    run(java, folder);
    return parse(ByteBuffer.wrap(Files.readAllBytes(folder.resolve("trace"))));
  }

  /** Records, in the traced process, that something must survive from now on. */
  static void acknowledge(String name, long number) throws IOException {
    Files.writeString(
        Path.of(System.getenv("DISK_TRACE")),
        "ACK " + number + " 0 " + name + "\n",
        StandardOpenOption.APPEND);
  }

  /** Lets writes of the traced process fail from time to time, as on a full disk. */
  static void beginShortages() throws IOException {
    Files.createFile(Path.of(System.getenv("DISK_SHORTAGES")));
  }

  private static void run(ProcessBuilder builder, Path folder) throws Exception {
    Path output = folder.resolve("output");
    Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      boolean hasEnded = process.waitFor(DurableFixture.LONG_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      assertThat(hasEnded && process.exitValue() == 0).as(Files.readString(output)).isTrue();
    } finally {
      process.destroyForcibly();
    }
  }

  private static DiskTrace parse(ByteBuffer bytes) {
    List<Event> events = new ArrayList<>();
    while (bytes.hasRemaining()) {
      StringBuilder line = new StringBuilder();
      for (byte next = bytes.get(); next != '\n'; next = bytes.get()) {
        line.append((char) next);
      }
      String[] fields = line.toString().split(" ", 4);
      ByteBuffer data = bytes.slice(bytes.position(), Integer.parseInt(fields[2]));
      bytes.position(bytes.position() + data.limit());
      events.add(new Event(Kind.valueOf(fields[0]), fields[3], Integer.parseInt(fields[1]), data));
    }
    return new DiskTrace(events);
  }

  DiskTrace first(int count) {
    return new DiskTrace(events.subList(0, count));
  }

  List<Long> acknowledged(String name) {
    return events.stream()
        .filter(event -> event.kind() == Kind.ACK && event.name().equals(name))
        .map(event -> (long) event.number())
        .toList();
  }

  /** Returns a file after a power cut that each unsynced change survives with the given chance. */
  byte[] afterPowerCut(String file, double chance, Random random) {
    int synced = -1;
    int deleted = -1;
    int capacity = 0;
    for (int i = 0; i < events.size(); i++) {
      Event event = events.get(i);
      boolean isOwn = event.name().equals(file);
      if (isOwn || event.name().equals(".")) {
        // A sync of the folder saves a deletion. A new file never has the old one's content.
        synced = Math.max(synced, isOwn && event.kind() == Kind.SYNC ? i : deleted);
        deleted = event.kind() == Kind.DELETE ? i : deleted;
        capacity = Math.max(capacity, event.number() + event.data().limit());
      }
    }
    byte[] content = new byte[capacity];
    int length = 0;
    for (int i = 0; i < events.size(); i++) {
      Event event = events.get(i);
      if (event.name().equals(file)) {
        length = replay(event, content, length, i <= synced ? 1 : chance, random);
      }
    }
    return Arrays.copyOf(content, length);
  }

  /** Applies the surviving part of an event, and returns the new length of the file. */
  private static int replay(Event event, byte[] content, int length, double chance, Random random) {
    int start = event.number();
    boolean truncates = event.kind() == Kind.TRUNCATE || event.kind() == Kind.DELETE;
    if (truncates && random.nextDouble() < chance) {
      Arrays.fill(content, start, content.length, (byte) 0);
      return start;
    }
    int end = start + event.data().limit();
    for (int from = start; from < end; ) {
      int to = Math.min(end, (from / SECTOR_BYTES + 1) * SECTOR_BYTES);
      if (random.nextDouble() < chance) {
        event.data().get(from - start, content, from, to - from);
        length = Math.max(length, to);
      }
      from = to;
    }
    return length;
  }
}
