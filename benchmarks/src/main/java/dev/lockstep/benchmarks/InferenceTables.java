package dev.lockstep.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Measures {@code prove --infer} on public benchmarks, and on the catalog without its proofs. */
final class InferenceTables {

  static final String ENDIVE = "inference-endive";
  static final String CATALOG = "inference-catalog";

  private static final Map<String, String> ENVIRONMENT = System.getenv();
  private static final String CHECKOUT = "ENDIVE";
  private static final String SECONDS = ENVIRONMENT.getOrDefault("INFER_SECONDS", "60");

  private InferenceTables() {}

  static boolean isCheckoutGiven() {
    return ENVIRONMENT.containsKey(CHECKOUT);
  }

  static ResultTable endive(Path folder) throws IOException {
    if (!isCheckoutGiven()) {
      throw new IOException("set " + CHECKOUT + " to a checkout of will62794/endive");
    }
    SortedMap<String, String> arguments = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (EndiveProblem problem : EndiveProblem.in(Path.of(ENVIRONMENT.get(CHECKOUT)))) {
      arguments.put(
          problem.name(),
          "--spec '%s' --invariant %s".formatted(problem.write(folder), problem.property()));
    }
    return measure(arguments, folder);
  }

  /** Measures the protocols that have a proof. Inference reads only its assumptions. */
  static ResultTable catalog(Path folder) throws IOException {
    SortedMap<String, String> arguments = new TreeMap<>();
    try (Stream<Path> files = Files.find(Path.of("specs"), 3, (f, a) -> f.endsWith("proof.json"))) {
      files
          .map(file -> file.getName(file.getNameCount() - 2).toString())
          .forEach(name -> arguments.put(name, name));
    }
    return measure(arguments, folder);
  }

  private static ResultTable measure(SortedMap<String, String> arguments, Path folder)
      throws IOException {
    String only = ENVIRONMENT.get("INFER_SPECS");
    if (only != null) {
      arguments.keySet().retainAll(List.of(only.split(",", -1)));
    }
    ResultTable table = new ResultTable("spec | result | lemmas | time");
    int proved = 0;
    for (Map.Entry<String, String> spec : arguments.entrySet()) {
      // Every verdict is a result here, so the exit code is printed and not passed on.
      String line =
          "%s prove %s --infer --budget-seconds %s --out '%s' --format json; echo \"exit code $?\""
              .formatted(
                  ENVIRONMENT.getOrDefault("INFER_COMMAND", "./lockstep"),
                  spec.getValue(),
                  SECONDS,
                  folder);
      TimedCommand.Finished run = new TimedCommand(line, "exit code").capture();
      String result = result(run);
      boolean holds = result.equals("proved");
      proved += holds ? 1 : 0;
      long lemmas = Pattern.compile("\"name\" : \"Lemma").matcher(run.output()).results().count();
      table.row(spec.getKey(), result, holds ? lemmas : "", run.time());
      System.err.println(spec.getKey() + ": " + result + ", " + run.time());
    }
    table.row(
        "**all**",
        "**%d of %d proved**".formatted(proved, arguments.size()),
        "",
        "at most " + SECONDS + " s each");
    return table;
  }

  private static String result(TimedCommand.Finished run) throws IOException {
    return switch (run.lastMatch("exit code (\\d+)")) {
      case "0" -> "proved";
      case "1" -> "violated";
      case "2" -> "refused";
      case "3" -> run.output().contains("budget ran out") ? "out of time" : "not proved";
      default -> "error";
    };
  }
}
