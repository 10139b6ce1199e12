package dev.lockstep.durable.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A PostgreSQL server for the tests of this JVM. Its programs are taken from {@code
 * -Ddurable.postgres=FOLDER}, from the PATH, or from Debian's location. If there are none,
 * micromamba installs them into {@code target}. The server listens only on 127.0.0.1, and stops
 * when the tests end.
 *
 * <p>Without a server, the tests run on H2 and SQLite, and {@link PostgresTest} fails. That test is
 * skipped instead with {@code -Ddurable.postgres=none}, and on a machine without PostgreSQL unless
 * the environment variable {@code CI} is set.
 */
final class Postgres {

  private static final Path FOLDER = Path.of("target", "postgresql").toAbsolutePath();
  private static final String SETTING = System.getProperty("durable.postgres", "");
  private static final String FORK = System.getProperty("surefire.forkNumber", "0");
  private static final Path DATA = data();

  /** The command prefix that drops privileges, because PostgreSQL refuses to run as root. */
  private static final List<String> AS_NOBODY =
      List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups");

  private static String problem = "";
  private static boolean isExpected = true;

  private static final Optional<Postgres> SERVER = started();

  private final Path programs;
  private final int port;

  private Postgres(Path programs, int port) {
    this.programs = programs;
    this.port = port;
  }

  /** Returns the server, or empty if there is none on this machine. */
  static Optional<Postgres> server() {
    return SERVER;
  }

  /** Returns the reason that there is no server. */
  static String problem() {
    return problem;
  }

  /** Returns whether a missing server is an error. */
  static boolean isExpected() {
    return isExpected;
  }

  int port() {
    return port;
  }

  /** Returns the URL of the server's only database, with the schema {@code schema}. */
  String url(String schema) {
    return "jdbc:postgresql://127.0.0.1:%s/postgres?user=postgres&currentSchema=%s"
        .formatted(port, schema);
  }

  /** Stops the server immediately and starts it again, so that it has to recover. */
  void crash() throws IOException, InterruptedException {
    run(programs, "pg_ctl", "-D", DATA.toString(), "-m", "immediate", "-w", "stop");
    start();
  }

  // Starting the server.

  /**
   * Returns the data directory. Under root it is a temporary one, because the unprivileged user
   * that runs the server may have no access to the project's folder.
   */
  private static Path data() {
    return isRoot()
        ? Path.of(
            System.getProperty("java.io.tmpdir"),
            "lockstep-postgresql-%x-%s".formatted(FOLDER.hashCode(), FORK))
        : FOLDER.resolve("data-" + FORK);
  }

  private static Optional<Postgres> started() {
    if (SETTING.equals("none")) {
      isExpected = false;
      return without("-Ddurable.postgres=none says so");
    }
    try {
      DriverManager.getDriver("jdbc:postgresql:postgres");
      Path programs = programs();
      if (programs == null) {
        isExpected = System.getenv("CI") != null;
        return without("there is none; install it, or say -Ddurable.postgres=FOLDER-WITH-INITDB");
      }
      Files.createDirectories(FOLDER);
      if (Files.exists(DATA.resolve("postmaster.pid"))) {
        // An earlier test run was killed and has left its server behind.
        try {
          run(programs, "pg_ctl", "-D", DATA.toString(), "-m", "immediate", "-w", "stop");
        } catch (IOException e) {
          // The server was killed together with that run.
        }
      }
      delete(DATA);
      Files.createDirectory(DATA);
      if (isRoot()) {
        Files.setAttribute(DATA, "unix:uid", 65534);
      }
      run(
          programs,
          "initdb",
          "--no-sync",
          "--username=postgres",
          "--auth=trust",
          "--encoding=UTF8",
          "--no-locale",
          "--pgdata=" + DATA);
      Postgres server = new Postgres(programs, freePort());
      server.start();
      Runtime.getRuntime().addShutdownHook(new Thread(server::stop));
      return Optional.of(server);
    } catch (Exception e) {
      return without("it does not start: " + e.getMessage());
    }
  }

  private static Optional<Postgres> without(String why) {
    problem = why;
    System.out.println(
        "lockstep-durable is tested on H2 and SQLite only, and not on PostgreSQL: " + why);
    return Optional.empty();
  }

  private void start() throws IOException, InterruptedException {
    // With many cores, all test classes run concurrently and need many connections. Only the server
    // crashes, never the machine, so its writes survive without fsync.
    String options =
        "-p "
            + port
            + " -c listen_addresses=127.0.0.1 -c unix_socket_directories="
            + " -c max_connections=400 -c fsync=off";
    run(
        programs,
        "pg_ctl",
        "-D",
        DATA.toString(),
        "-l",
        DATA.resolve("log").toString(),
        "-o",
        options,
        "-w",
        "start");
  }

  private void stop() {
    try {
      run(programs, "pg_ctl", "-D", DATA.toString(), "-m", "immediate", "-w", "stop");
      delete(DATA);
    } catch (IOException e) {
      System.out.println("PostgreSQL does not stop: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static @Nullable Path programs() throws IOException, InterruptedException {
    if (!SETTING.isEmpty()) {
      return Path.of(SETTING).toAbsolutePath();
    }
    List<Path> folders = new ArrayList<>();
    for (String folder : System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1)) {
      folders.add(Path.of(folder));
    }
    Path debian = Path.of("/usr/lib/postgresql");
    if (Files.isDirectory(debian)) {
      try (Stream<Path> versions = Files.list(debian)) {
        versions.sorted().map(version -> version.resolve("bin")).forEach(folders::add);
      }
    }
    Path own = FOLDER.resolve("programs");
    folders.add(own.resolve("bin"));
    Path found = findFolderWith(folders, "initdb");
    Path micromamba = findFolderWith(folders, "micromamba");
    if (found == null && micromamba != null) {
      String install = micromamba.resolve("micromamba").toString();
      run(
          List.of(
              install,
              "create",
              "-y",
              "-q",
              "-p",
              own.toString(),
              "-c",
              "conda-forge",
              "postgresql"));
      found = findFolderWith(folders, "initdb");
    }
    return found;
  }

  private static @Nullable Path findFolderWith(List<Path> folders, String program) {
    return folders.stream()
        .filter(place -> Files.isExecutable(place.resolve(program)))
        .findFirst()
        .orElse(null);
  }

  static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  static boolean isRoot() {
    return System.getProperty("user.name").equals("root");
  }

  private static void run(Path programs, String program, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(isRoot() ? AS_NOBODY : List.of());
    command.add(programs.resolve(program).toString());
    command.addAll(List.of(arguments));
    run(command);
  }

  private static void run(List<String> command) throws IOException, InterruptedException {
    Path output = Files.createTempFile("postgresql", ".txt");
    try {
      // Redirect to a file. The server would inherit a pipe and keep it open.
      Process process =
          new ProcessBuilder(command)
              .directory(new File("/"))
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      if (!process.waitFor(5, TimeUnit.MINUTES) || process.exitValue() != 0) {
        throw new IOException(
            String.join(" ", command) + ": " + Files.readString(output, UTF_8).strip());
      }
    } finally {
      Files.delete(output);
    }
  }

  private static void delete(Path folder) throws IOException {
    if (Files.exists(folder)) {
      try (Stream<Path> all = Files.walk(folder)) {
        for (Path path : all.sorted(java.util.Comparator.reverseOrder()).toList()) {
          Files.delete(path);
        }
      }
    }
  }
}
