package dev.lockstep.benchmarks;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * A line for the shell, and a text that it must print for its time to count. Its exit code must be
 * 0, unless that text ends with "violated".
 */
record Command(String line, String expected) {

  static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();

  /** Elapsed and processor seconds, and the largest resident memory. */
  record Time(double elapsed, double processor, double megabytes) {
    @Override
    public String toString() {
      return "%s s (%s s)".formatted(Table.rounded(elapsed), Table.rounded(processor));
    }
  }

  static Command lockstep(String words, Path file, String expected) {
    return new Command("./lockstep %s '%s'".formatted(words, file), expected);
  }

  /** Returns a call of unchanged TLC in a folder. */
  static Command tlc(Path folder, String words, String expected) {
    String inside = String.valueOf(ClassLoader.getSystemResource("tlc2/TLC.class"));
    Path jar = Path.of(URI.create(inside.substring("jar:".length(), inside.indexOf("!/"))));
    return new Command(
        "cd '%s' && '%s' -Xmx4g -XX:+UseParallelGC -cp '%s' tlc2.TLC -metadir states %s"
            .formatted(folder, JAVA, jar, words),
        expected);
  }

  /** Limits the heap of a call of {@code lockstep}. */
  Command withHeap(int megabytes) {
    return new Command("LOCKSTEP_JAVA_OPTS=-Xmx" + megabytes + "m " + line, expected);
  }

  Time run() throws IOException {
    ProcessBuilder builder = new ProcessBuilder("time", "-f", "\n%e %U %S %M", "sh", "-c", line);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    String end = output.substring(Math.max(0, output.length() - 2_000));
    int exit = process.onExit().join().exitValue();
    if (!output.contains(expected) || (exit != 0) != expected.endsWith("violated")) {
      throw new IOException(
          "unexpected result of %s (exit code %d):\n%s".formatted(line, exit, end));
    }
    String[] words = end.lines().toList().getLast().split(" ", -1);
    double[] used = Stream.of(words).mapToDouble(Double::parseDouble).toArray();
    return new Time(used[0], used[1] + used[2], used[3] * 1024 / 1e6);
  }
}
