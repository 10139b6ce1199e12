package dev.lockstep.benchmarks;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A model from the repository tlaplus/Examples. Each instance corresponds to one line of {@code
 * examples.txt}.
 */
record ExampleModel(
    String table,
    String folder,
    String module,
    String name,
    String verdict,
    List<String> libraries) {

  private static final String EXAMPLES = "TLA_EXAMPLES";
  private static final Pattern MODULE = Pattern.compile("(?ms)^-{4,} *MODULE (\\w+).*?^={4,}");
  private static final Path BUNDLED =
      Path.of("engine/spec-engine/src/main/resources/dev/lockstep/tlc/modules").toAbsolutePath();

  /**
   * The modules that both checkers evaluate from their original definitions. Unmodified TLC does
   * not get the Java operators that Lockstep's versions of these modules need.
   */
  private static final Set<String> FROM_CHECKOUT = Set.of("DyadicRationals", "Graphs", "Relation");

  /**
   * Matches the definition of GCD in DyadicRationals. It is replaced, because TLC would spend
   * almost all its time listing divisors.
   */
  private static final Pattern GCD = Pattern.compile("GCD\\(n, m\\) ==\\s+.*");

  private static final String EUCLID =
      "GCD(n, m) == LET RECURSIVE G(_, _) G(a, b) == IF b = 0 THEN a ELSE G(b, a % b) IN G(n, m)";

  static boolean isCheckoutGiven() {
    return System.getenv(EXAMPLES) != null;
  }

  /**
   * Returns the models of a table. If {@code TLA_MODELS} is set, returns only the models that it
   * names.
   */
  static List<ExampleModel> of(String table) throws IOException {
    String only = System.getenv("TLA_MODELS");
    try (InputStream list =
        Objects.requireNonNull(ExampleModel.class.getResourceAsStream("examples.txt"))) {
      return new String(list.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.startsWith(table + " "))
          .map(ExampleModel::parse)
          .filter(model -> only == null || List.of(only.split(",")).contains(model.name))
          .toList();
    }
  }

  private static ExampleModel parse(String line) {
    List<String> words = List.of(line.split(" "));
    return new ExampleModel(
        words.get(0),
        words.get(1),
        words.get(2),
        words.get(3),
        words.get(4),
        words.subList(5, words.size()));
  }

  /** Writes the input files for both checkers into a new folder in {@code parent}. */
  void copyTo(Path parent) throws IOException {
    Path target = Files.createDirectory(parent.resolve(name));
    Path source = checkout(EXAMPLES, "Examples", "specifications").resolve(folder);
    try (var modules = Files.newDirectoryStream(source, "*.tla")) {
      for (Path file : modules) {
        Files.copy(file, target.resolve(file.getFileName()));
      }
    }
    // The bundled TLC reads only the first module of a file.
    String text = Files.readString(source.resolve(module + ".tla"));
    for (var further : MODULE.matcher(text).results().skip(1).toList()) {
      Files.writeString(target.resolve(further.group(1) + ".tla"), further.group() + "\n");
    }
    for (String library : libraries) {
      String file = library + ".tla";
      if (FROM_CHECKOUT.contains(library)) {
        Path original =
            checkout("TLA_COMMUNITY_MODULES", "CommunityModules", "modules").resolve(file);
        Files.writeString(
            target.resolve(file), GCD.matcher(Files.readString(original)).replaceFirst(EUCLID));
      }
    }
    // Only proofs use this module, so an empty one suffices.
    Files.writeString(
        target.resolve("FunctionTheorems.tla"), "---- MODULE FunctionTheorems ----\n====\n");
    // The bundled TLC does not know ALIAS, which only changes how a counterexample is shown.
    String config = Files.readString(source.resolve(name + ".cfg"));
    Files.writeString(
        target.resolve(module + ".cfg"), config.replaceAll("(?m)^\\s*ALIAS\\s+\\w+", ""));
  }

  private static Path checkout(String variable, String repository, String folder)
      throws IOException {
    String root = System.getenv(variable);
    if (root == null || !Files.isDirectory(Path.of(root, folder))) {
      throw new IOException(
          "set %s to the absolute path of a checkout of tlaplus/%s"
              .formatted(variable, repository));
    }
    return Path.of(root, folder);
  }

  TimedCommand lockstep(Path parent) {
    return TimedCommand.lockstep(
        "check --engine auto --format json --workers 1 --spec",
        parent.resolve(name).resolve(module + ".tla"),
        verdict);
  }

  TimedCommand tlc(Path parent) throws IOException {
    String classPath =
        libraries.isEmpty()
            ? TimedCommand.jarOf(tlc2.TLC.class).toString()
            : BundledOperators.classPath(parent);
    String options = "-DTLA-Library='%s' -cp '%s'".formatted(BUNDLED, classPath);
    return TimedCommand.tlc(
        parent.resolve(name),
        options,
        "-workers 1 " + module,
        verdict.equals("holds") ? "No error" : "is violated");
  }
}
