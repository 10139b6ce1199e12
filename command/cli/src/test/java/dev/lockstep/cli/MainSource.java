package dev.lockstep.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A file of main code. Tests read the sources where the class path would lack a module, such as
 * Spark.
 *
 * @param module the folder of the module, relative to the root of the repository
 * @param code the text without its comments
 */
record MainSource(String module, String packageName, String simpleName, String code) {

  static final Path ROOT = Path.of("../..");

  private static final Pattern MODULE = Pattern.compile("<module>(.+?)</module>");

  private static final Pattern LITERAL_OR_COMMENT =
      Pattern.compile(
          "(\"\"\".*?\"\"\"|\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]++|\\\\.)*+')|//[^\\n"
              + "]*|/\\*.*?\\*/",
          Pattern.DOTALL);

  /** The classes of all modules, apart from the benchmarks and the examples. */
  static final List<MainSource> ALL = modules().flatMap(MainSource::in).toList();

  static Stream<String> modules() {
    return MODULE
        .matcher(read(ROOT.resolve("pom.xml")))
        .results()
        .map(found -> found.group(1))
        .filter(module -> !module.equals("benchmarks") && !module.startsWith("examples"))
        .distinct();
  }

  String name() {
    return packageName + "." + simpleName;
  }

  /** Returns whether this is a public type of a package that is not internal. */
  boolean isApi() {
    return code.contains("\npublic ") && !name().contains(".internal.");
  }

  boolean isInLibrary() {
    return module.matches("core|impl|libraries/.*");
  }

  /** Returns the string literals of the code. */
  List<String> literals() {
    return LITERAL_OR_COMMENT.matcher(code).results().map(found -> found.group()).toList();
  }

  static List<Path> filesBelow(Path folder) {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Stream<MainSource> in(String module) {
    Path folder = ROOT.resolve(module).resolve("src/main/java");
    List<MainSource> sources = new ArrayList<>();
    for (Path file : filesBelow(folder)) {
      String name = file.getFileName().toString().replace(".java", "");
      if (!name.endsWith("-info")) {
        String code =
            LITERAL_OR_COMMENT
                .matcher(read(file))
                .replaceAll(
                    found -> found.group(1) == null ? "" : Matcher.quoteReplacement(found.group()));
        String packageName =
            folder.relativize(file.getParent()).toString().replaceAll("[/\\\\]", ".");
        sources.add(new MainSource(module, packageName, name, code));
      }
    }
    return sources.stream();
  }
}
