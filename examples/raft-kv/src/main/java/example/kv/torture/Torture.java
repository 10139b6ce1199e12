package example.kv.torture;

import dev.lockstep.history.HistoryException;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.trace.TraceException;
import example.kv.Server;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** Runs servers under load and faults, and checks the clients' history and the servers' logs. */
@CommandLine.Command(name = "torture", showDefaultValues = true)
public final class Torture implements Callable<Integer> {

  @Option(names = "--kills", description = "How many processes to kill, at least.")
  private int kills = 10;

  @Option(names = "--seed", description = "Fixes the order of the faults, but not their timing.")
  private long seed = new Random().nextInt(1_000_000);

  @Option(names = "--directory", description = "Each run gets a new folder in it.")
  private Path directory = Path.of("target", "raft-kv-torture");

  @Option(names = "--help", usageHelp = true)
  boolean help;

  private final Class<?> server;
  private final PrintStream out;

  Torture(Class<?> server, PrintStream out) {
    this.server = server;
    this.out = out;
  }

  /**
   * The exit code is 0 if the run was completed and both checks hold, 2 if it cannot be judged,
   * else 1.
   */
  public static void main(String[] arguments) {
    System.exit(new CommandLine(new Torture(Server.class, System.out)).execute(arguments));
  }

  @Override
  public Integer call() throws InterruptedException {
    if (kills < 1) {
      out.println("--kills must be at least 1");
      return 2;
    }
    try {
      Path folder = Files.createTempDirectory(Files.createDirectories(directory), "run-");
      Path history = folder.resolve("history.ndjson");
      Path logs = folder.resolve("logs");
      out.println("seed " + seed + ", files in " + folder);
      boolean completed = run(folder, history, logs);
      boolean linearizable = Checks.isLinearizable(history, out);
      boolean passed = Checks.logsValidate(logs, out) && linearizable && completed;
      out.println(passed ? "passed" : "FAILED with seed " + seed);
      return passed ? 0 : 1;
    } catch (IOException | HistoryException | SpecException | TraceException e) {
      out.println("The run cannot be judged: " + e.getMessage());
      return 2;
    }
  }

  private boolean run(Path folder, Path history, Path logs) throws InterruptedException {
    SplittableRandom random = new SplittableRandom(seed);
    try (Cluster cluster = new Cluster(folder, List.of(server.getName(), "--record=" + logs));
        Clients clients = new Clients(cluster, history)) {
      cluster.start(cluster.members());
      clients.start(random.split());
      new Faults(cluster, clients, random, out).run(kills);
      clients.finish();
      return true;
    } catch (IOException e) {
      out.println("The run was cut short: " + e.getMessage());
      return false;
    }
  }
}
