package study;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.FourLetterWordMain;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/**
 * Repeats the findings of the simulation on three real processes, without Lockstep. The servers
 * listen on loopback addresses. The only faults are signals, and {@code strace} sends those that
 * must arrive at a certain system call. This class needs Linux.
 */
public final class RealServers {

  private static final String CONFIGURATION =
      """
      tickTime=500
      initLimit=10
      syncLimit=5
      maxSessionTimeout=600000
      admin.enableServer=false
      server.1=127.0.0.11:22888:23888;127.0.0.11:22181
      server.2=127.0.0.12:22888:23888;127.0.0.12:22181
      server.3=127.0.0.13:22888:23888;127.0.0.13:22181
      dataDir=%s
      """;
  private static final int CLIENT_PORT = 22181;

  private final Map<Integer, Process> processes = new TreeMap<>();
  private final Path folder;

  private RealServers(Path folder) {
    this.folder = folder;
  }

  /** Repeats the finding that the argument names, and exits with 1 if it shows. */
  public static void main(String[] arguments) throws Exception {
    Path output = Files.createDirectories(Path.of(System.getProperty("lockstep.testbed.output")));
    var servers = new RealServers(Files.createTempDirectory(output, "real").toRealPath());
    boolean shows;
    try {
      shows =
          switch (arguments[0]) {
            case "overwritten-snapshot" -> servers.losesWritesAfterKillAt("write");
            case "intact-snapshot" -> servers.losesWritesAfterKillAt("openat");
            case "uncommitted-snapshot" -> servers.keepsUncommittedWrite();
            case "missing-epoch" -> servers.cannotStartAfterKillAt("openat");
            case "empty-epoch" -> servers.cannotStartAfterKillAt("write");
            default -> throw new IllegalArgumentException("There is no finding " + arguments[0]);
          };
    } finally {
      servers.kill(1, 2, 3);
    }
    System.out.printf("%s: %s (%s)%n", arguments[0], shows ? "violated" : "holds", servers.folder);
    System.exit(shows ? 1 : 0);
  }

  private boolean losesWritesAfterKillAt(String systemCall) throws Exception {
    start(1, 2);
    awaitServing(1, 2);
    // A leader sends a snapshot to a server that lacks more than 500 writes.
    create(2, "/k", 600);
    String zxid = status(2).replaceAll("(?s).*Zxid: 0x(\\w+).*", "$1");
    await("server 1 to catch up", () -> status(1).contains("Zxid: 0x" + zxid));
    kill(1, 2);
    start(2);
    startUntil(3, systemCall, "snapshot." + zxid);
    awaitServing(2, 3);
    kill(2);
    // Among servers with equal logs, the one with the highest ID wins an election.
    start(2);
    awaitExit(3);
    kill(2);
    start(1, 3);
    awaitServing(1, 3);
    start(2);
    awaitServing(2);
    List<Long> counts = List.of(count(1, "k"), count(2, "k"), count(3, "k"));
    System.out.println("Of 600 acknowledged znodes, the servers have " + counts);
    return !counts.equals(List.of(600L, 600L, 600L));
  }

  private boolean keepsUncommittedWrite() throws Exception {
    start(2, 3);
    awaitServing(2, 3);
    start(1);
    awaitServing(1);
    // The expiry of a session is a write, after which server 3 would get a whole snapshot.
    ZooKeeper session = connect(3, 600_000);
    session.create("/first", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    // The leader logs the next write, but its followers never read it.
    for (int id : List.of(1, 2)) {
      new ProcessBuilder("sh", "-c", "kill -STOP " + processes.get(id).pid()).start().waitFor();
    }
    session.create(
        "/ghost", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT, (a, b, c, d) -> {}, "");
    await("server 3 to give up", () -> !status(3).contains("Mode:"));
    kill(1, 2);
    session.close();
    startUntil(1, "openat", "acceptedEpoch.tmp");
    awaitExit(1);
    await("server 3 to give up", () -> log(3).contains("Timeout while waiting for epoch"));
    kill(3);
    start(1, 2);
    awaitServing(1, 2);
    start(3);
    awaitServing(3);
    List<Long> counts = List.of(count(1, "ghost"), count(2, "ghost"), count(3, "ghost"));
    System.out.println("The servers have the uncommitted znode " + counts + " times");
    return counts.stream().distinct().count() > 1;
  }

  private boolean cannotStartAfterKillAt(String systemCall) throws Exception {
    start(1, 2, 3);
    awaitServing(1, 2, 3);
    kill(1, 2, 3);
    start(1, 2);
    awaitServing(1, 2);
    create(2, "/k", 1);
    startUntil(3, systemCall, "currentEpoch.tmp");
    awaitExit(3);
    start(3);
    await("server 3", () -> !processes.get(3).isAlive() || status(3).contains("Mode:"));
    log(3).lines().filter(line -> line.startsWith("Caused by")).forEach(System.out::println);
    return !processes.get(3).isAlive();
  }

  private void start(int... ids) throws IOException {
    for (int id : ids) {
      launch(id, List.of());
    }
  }

  /** Starts a server that gets SIGKILL when it enters a system call on one of its files. */
  private void startUntil(int id, String systemCall, String file) throws IOException {
    String path = folder.resolve(id + "/version-2/" + file).toString();
    String trace = "trace=" + systemCall;
    String inject = "inject=" + systemCall + ":signal=KILL";
    launch(id, List.of("strace", "-f", "-qq", "-P", path, "-e", trace, "-e", inject));
  }

  private void launch(int id, List<String> prefix) throws IOException {
    Path data = Files.createDirectories(folder.resolve("" + id));
    Files.writeString(data.resolve("myid"), "" + id);
    Path file = Files.writeString(data.resolve("zoo.cfg"), CONFIGURATION.formatted(data));
    List<String> command = new ArrayList<>(prefix);
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(QuorumPeerMain.class.getName(), file.toString()));
    var log = ProcessBuilder.Redirect.appendTo(folder.resolve(id + ".log").toFile());
    processes.put(
        id, new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log).start());
  }

  private void kill(int... ids) throws InterruptedException {
    for (int id : ids) {
      Process process = processes.remove(id);
      if (process != null) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().waitFor();
      }
    }
  }

  private void awaitExit(int id) throws Exception {
    await("server " + id + " to be killed", () -> !processes.get(id).isAlive());
  }

  private static void awaitServing(int... ids) throws Exception {
    for (int id : ids) {
      await("server " + id + " to serve", () -> status(id).contains("Mode:"));
    }
  }

  private static void await(String event, Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
    while (!condition.call()) {
      if (System.nanoTime() - deadline > 0) {
        throw new IllegalStateException("Waited two minutes for " + event);
      }
      Thread.sleep(200);
    }
  }

  private String log(int id) throws IOException {
    return Files.readString(folder.resolve(id + ".log"));
  }

  private static String status(int id) throws Exception {
    try {
      return FourLetterWordMain.send4LetterWord(address(id), CLIENT_PORT, "srvr");
    } catch (IOException e) {
      return "";
    }
  }

  private static void create(int id, String prefix, int count) throws Exception {
    try (ZooKeeper session = connect(id)) {
      for (int i = 0; i < count; i++) {
        session.create(prefix + i, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
      }
    }
  }

  /** Counts znodes on one server. The read is not stale, because opening a session is a write. */
  private static long count(int id, String prefix) throws Exception {
    try (ZooKeeper session = connect(id)) {
      return session.getChildren("/", false).stream().filter(z -> z.startsWith(prefix)).count();
    }
  }

  private static ZooKeeper connect(int id) throws IOException {
    return connect(id, 10_000);
  }

  private static ZooKeeper connect(int id, int sessionTimeoutMillis) throws IOException {
    return new ZooKeeper(address(id) + ":" + CLIENT_PORT, sessionTimeoutMillis, event -> {});
  }

  private static String address(int id) {
    return "127.0.0.1" + id;
  }
}
