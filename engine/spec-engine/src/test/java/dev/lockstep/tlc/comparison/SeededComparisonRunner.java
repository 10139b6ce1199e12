package dev.lockstep.tlc.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * Runs a comparison for consecutive seeds, starting at the system property {@code seed}. It runs
 * either a given number of seeds, or for {@code lockstep.compare.seconds} seconds.
 *
 * <p>A seed with a difference does not end the run. Its files are kept in {@code
 * target/differences}.
 */
final class SeededComparisonRunner {

  private static final String SECONDS_PROPERTY = "lockstep.compare.seconds";
  private static final Path DIFFERENCES_FOLDER = Path.of("target", "differences");
  private static final long STACK_BYTES = 16 << 20;

  /**
   * The system property that immediately enables the optimizations which otherwise start only in
   * long runs.
   */
  private static final String EAGER_PROPERTY = "lockstep.evaluator.eager";

  /**
   * The time limit for one seed. A generated input can be too expensive for an engine, and must not
   * stall a long run.
   */
  private static final long MINUTES_PER_SEED = 3;

  /** A comparison that writes the input for one seed into a folder, and runs both engines on it. */
  interface Comparison {
    void run(long seed, Path folder, ComparisonResults findings) throws Exception;
  }

  private SeededComparisonRunner() {}

  /**
   * Returns a generator for a seed. The seed is scrambled, because {@code Random} produces similar
   * first values for consecutive seeds.
   */
  static Random random(long seed) {
    return new Random(new SplittableRandom(seed).nextLong());
  }

  /**
   * Returns whether only a single seed is being replayed. The proportions of the outcomes are then
   * meaningless.
   */
  static boolean isReplay() {
    return Long.getLong(SECONDS_PROPERTY, 1) == 0;
  }

  /** Runs the comparison for all seeds, and fails at the end if there was any difference. */
  static ComparisonResults compare(String name, int count, Path folder, Comparison comparison)
      throws IOException, InterruptedException {
    Long seconds = Long.getLong(SECONDS_PROPERTY);
    long first = Long.getLong("seed", 1);
    long end = first + count * Long.getLong("lockstep.runs", 1);
    long start = System.nanoTime();
    ComparisonResults findings = new ComparisonResults();
    List<String> failures = new ArrayList<>();
    long seed = first;
    do {
      if (seconds != null) {
        System.out.println(name + ": seed " + seed);
      }
      run(comparison, seed, folder, findings);
      List<String> differences = findings.takeDifferences();
      if (!differences.isEmpty()) {
        Path kept = keep(folder, name + "-" + seed, differences);
        failures.add("-Dseed=%d, kept in %s: %s".formatted(seed, kept, differences.getFirst()));
        System.out.println("difference with " + failures.getLast());
      }
      seed++;
    } while (seconds == null
        ? seed < end
        : System.nanoTime() - start < TimeUnit.SECONDS.toNanos(seconds));
    System.out.printf("%s: seeds %d to %d, %s%n", name, first, seed - 1, findings);
    assertThat(failures).isEmpty();
    return findings;
  }

  private static void run(Comparison comparison, long seed, Path folder, ComparisonResults findings)
      throws InterruptedException {
    FutureTask<ComparisonResults> task =
        new FutureTask<>(
            () -> {
              comparison.run(seed, folder, findings);
              return findings;
            });
    String before = System.getProperty(EAGER_PROPERTY, "false");
    System.setProperty(EAGER_PROPERTY, String.valueOf(before.equals("true") || seed % 2 == 0));
    Thread.ofPlatform().daemon().stackSize(STACK_BYTES).start(task);
    try {
      task.get(MINUTES_PER_SEED, TimeUnit.MINUTES);
    } catch (ExecutionException | TimeoutException e) {
      StringWriter trace = new StringWriter();
      e.printStackTrace(new PrintWriter(trace));
      findings.recordDifference(trace.toString());
    } finally {
      task.cancel(true);
      System.setProperty(EAGER_PROPERTY, before);
    }
  }

  private static Path keep(Path folder, String name, List<String> differences) throws IOException {
    Path kept = Files.createDirectories(DIFFERENCES_FOLDER.resolve(name));
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.toList()) {
        Files.write(kept.resolve(file.getFileName()), Files.readAllBytes(file));
      }
    }
    Files.write(kept.resolve("differences.txt"), differences);
    return kept;
  }
}
