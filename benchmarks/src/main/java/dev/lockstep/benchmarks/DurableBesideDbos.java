package dev.lockstep.benchmarks;

import com.sun.management.OperatingSystemMXBean;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.dbos.transact.DBOS;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.workflow.Workflow;
import dev.lockstep.durable.jdbc.Durable;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * How many programs of five trivial steps end in a second, with {@code lockstep-durable} and with
 * DBOS Transact for Java, on the same PostgreSQL server, in turns. Run it with {@code URL SECONDS
 * ROUNDS PROCESSES...}. It makes and drops databases that are called {@code bench_…}.
 *
 * <p>Each process is a JVM of its own, with a part of those who start programs and wait for them.
 */
public final class DurableBesideDbos {

  private static final List<String> ENGINES = List.of("lockstep", "dbos");

  /** How many rounds long the warm-up is for each process: their compilers share the cores. */
  private static final int WARM_UP = 7;

  /** The program as DBOS has it. */
  public interface Steps {
    /** Does five steps. */
    String five(String input);
  }

  private record DbosSteps(DBOS dbos) implements Steps {
    @Override
    @Workflow(name = "five")
    public String five(String input) {
      String last = input;
      for (int i = 1; i <= 5; i++) {
        String before = last;
        last = dbos.runStep(() -> before + "x", "step " + i);
      }
      return last;
    }
  }

  private DurableBesideDbos() {}

  /** Measures and prints a table, or is one of the processes that are measured. */
  public static void main(String[] arguments) throws Exception {
    if (ENGINES.contains(arguments[0])) {
      work(arguments[0], arguments[1]);
      return;
    }
    String url = arguments[0];
    int seconds = Integer.parseInt(arguments[1]);
    int rounds = Integer.parseInt(arguments[2]);
    System.out.println(server(url) + "\n");
    System.out.println("| processes | programs at a time | lockstep | DBOS | ratio |");
    System.out.println("|---|---|---|---|---|");
    List<String> all = List.of(arguments).subList(3, arguments.length);
    for (int processes : all.stream().mapToInt(Integer::parseInt).toArray()) {
      try (Workers lockstep = new Workers(ENGINES.get(0), url, processes);
          Workers dbos = new Workers(ENGINES.get(1), url, processes)) {
        lockstep.warmUp(seconds);
        dbos.warmUp(seconds);
        for (int clients : List.of(1, 4, 16)) {
          List<Rate> ours = new ArrayList<>();
          List<Rate> theirs = new ArrayList<>();
          for (int round = 0; round < rounds; round++) {
            ours.add(lockstep.rate(clients, seconds));
            theirs.add(dbos.rate(clients, seconds));
          }
          System.out.printf(
              "| %d | %d | %s | %s | %.1f |%n",
              processes,
              clients,
              median(ours),
              median(theirs),
              median(ours).aSecond() / median(theirs).aSecond());
        }
      }
    }
  }

  /** Says what the figures depend on: a server that does not wait for its disk flatters both. */
  static String server(String url) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT current_setting('server_version'), current_setting('fsync'),"
                    + " current_setting('synchronous_commit')")) {
      row.next();
      return "PostgreSQL %s, fsync %s, synchronous_commit %s; %d cores here"
          .formatted(
              row.getString(1),
              row.getString(2),
              row.getString(3),
              Runtime.getRuntime().availableProcessors());
    }
  }

  /** How many programs ended in a second, and the processor time of each in the processes. */
  record Rate(double aSecond, double millis) {
    @Override
    public String toString() {
      return "%.0f/s (%.1f ms)".formatted(aSecond, millis);
    }
  }

  static Rate median(List<Rate> rates) {
    List<Rate> sorted = rates.stream().sorted(Comparator.comparingDouble(Rate::aSecond)).toList();
    Rate low = sorted.get((rates.size() - 1) / 2);
    Rate high = sorted.get(rates.size() / 2);
    return new Rate((low.aSecond() + high.aSecond()) / 2, (low.millis() + high.millis()) / 2);
  }

  /** The processes of one library, which all work at the same time when they are told to. */
  static final class Workers implements AutoCloseable {

    private final List<Process> all = new ArrayList<>();

    Workers(String engine, String url, int processes) throws SQLException, IOException {
      String own = emptyDatabase(url, engine + processes);
      for (int i = 0; i < processes; i++) {
        Process process =
            new ProcessBuilder(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-cp",
                    System.getProperty("java.class.path"),
                    "-Dslf4j.internal.verbosity=ERROR",
                    DurableBesideDbos.class.getName(),
                    engine,
                    own)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        all.add(process);
        // The first one has made the tables then.
        String unused = answer(process);
      }
    }

    /** Lets Java compile what rounds of so many seconds will run. */
    void warmUp(int seconds) throws IOException {
      Rate unused = rate(4 * all.size(), WARM_UP * all.size() * seconds);
    }

    /** Returns how many programs ended in a second, in all processes together. */
    Rate rate(int clients, int seconds) throws IOException {
      for (int i = 0; i < all.size(); i++) {
        Writer orders = all.get(i).outputWriter(StandardCharsets.UTF_8);
        orders.write((clients + i) / all.size() + " " + seconds + "\n");
        orders.flush();
      }
      double programs = 0;
      double nanos = 0;
      for (Process process : all) {
        String[] numbers = answer(process).split(" ", -1);
        programs += Double.parseDouble(numbers[0]);
        nanos += Double.parseDouble(numbers[1]);
      }
      return new Rate(programs / seconds, nanos / 1e6 / programs);
    }

    private static String answer(Process process) throws IOException {
      String line = process.inputReader(StandardCharsets.UTF_8).readLine();
      if (line == null) {
        throw new IOException("a process that is measured has ended");
      }
      return line;
    }

    @Override
    public void close() {
      all.forEach(process -> process.destroyForcibly().onExit().join());
    }
  }

  /** Makes a database on the server of a URL, and returns its URL. */
  static String emptyDatabase(String url, String name) throws SQLException {
    String database = "bench_" + name;
    execute(url, "DROP DATABASE IF EXISTS " + database + " WITH (FORCE)");
    execute(url, "CREATE DATABASE " + database);
    return url.replaceFirst("/([^/?]*)(\\?|$)", "/" + database + "$2");
  }

  static void execute(String url, String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  static HikariDataSource pool(String url) {
    HikariConfig config = new HikariConfig();
    config.setJdbcUrl(url);
    config.setMaximumPoolSize(20);
    return new HikariDataSource(config);
  }

  // One of the processes that are measured.

  private static void work(String engine, String url) throws Exception {
    if (engine.equals("lockstep")) {
      try (Durable durable =
          Durable.on(pool(url))
              .program(
                  "five",
                  String.class,
                  String.class,
                  (context, input) -> {
                    String last = input;
                    for (int i = 1; i <= 5; i++) {
                      String before = last;
                      last = context.run("step " + i, String.class, () -> before + "x");
                    }
                    return last;
                  })
              .start()) {
        serve(
            () ->
                durable
                    .<String>run(UUID.randomUUID().toString(), "five", "", Duration.ofDays(1))
                    .get(Duration.ofMinutes(1)));
      }
    } else {
      try (DBOS dbos = new DBOS(DBOSConfig.defaults("bench").withDataSource(pool(url)))) {
        Steps steps = dbos.registerProxy(Steps.class, new DbosSteps(dbos));
        dbos.launch();
        serve(() -> dbos.startWorkflow(() -> steps.five("")).getResult());
      }
    }
    System.exit(0);
  }

  private static long processorNanos() {
    return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
        .getProcessCpuTime();
  }

  /** Measures once for each line of the input, which has the clients and the seconds. */
  private static void serve(Callable<String> program)
      throws IOException, InterruptedException, ExecutionException {
    System.out.println("ready");
    BufferedReader orders =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = orders.readLine(); line != null; line = orders.readLine()) {
      String[] numbers = line.split(" ", -1);
      measure(
          Integer.parseInt(numbers[0]), Duration.ofSeconds(Long.parseLong(numbers[1])), program);
    }
  }

  /**
   * Has some clients start programs one after the other; prints how many, and the processor time.
   */
  private static void measure(int clients, Duration time, Callable<String> program)
      throws InterruptedException, ExecutionException {
    long used = processorNanos();
    long end = System.nanoTime() + time.toNanos();
    List<Future<Integer>> counts = new ArrayList<>();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (int i = 0; i < clients; i++) {
        counts.add(
            threads.submit(
                () -> {
                  int count = 0;
                  while (System.nanoTime() < end) {
                    if (!program.call().equals("xxxxx")) {
                      throw new IllegalStateException("a program returned something else");
                    }
                    count += System.nanoTime() < end ? 1 : 0;
                  }
                  return count;
                }));
      }
      Thread.sleep(time);
      int sum = 0;
      for (Future<Integer> count : counts) {
        sum += count.get();
      }
      System.out.println(sum + " " + (processorNanos() - used));
    }
  }
}
