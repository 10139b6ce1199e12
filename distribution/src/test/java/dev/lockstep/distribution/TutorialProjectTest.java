package dev.lockstep.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Builds the tutorial's project with a separate Maven, against the jars and POMs of this build. */
class TutorialProjectTest {
  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
  private static final Path PROJECT = ROOT.resolve("examples/own-protocol");
  private static final String SMALL_JVM = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

  @TempDir Path folder;
  private final List<Path> links = new ArrayList<>();

  @Test
  void the_page_shows_exactly_the_files_of_the_project() throws IOException {
    List<String> shown = new ArrayList<>();
    int testClass = -1;
    for (String block :
        matches("(?s)```\\w+\\R(.*?)```", ROOT.resolve("docs/tutorials/your-own-protocol.md"))) {
      String code = withoutSpace(block);
      if (code.startsWith("@") || code.startsWith("static")) {
        shown.set(testClass, shown.get(testClass).replaceFirst("}$", "") + code + "}");
      } else {
        testClass = block.contains("class LockTest") ? shown.size() : testClass;
        shown.add(code);
      }
    }
    List<String> files = new ArrayList<>();
    for (Path file : projectFiles()) {
      files.add(withoutSpace(Files.readString(file)));
    }

    assertThat(shown).containsExactlyInAnyOrderElementsOf(files);
  }

  @Tag("ci")
  @ParameterizedTest
  @ValueSource(strings = {"5.14.4", "6.1.3"})
  void the_project_passes_its_tests_on_junit(String version) throws Exception {
    Path project = folder.resolve("my project");
    for (Path file : projectFiles()) {
      Path copy = project.resolve(PROJECT.relativize(file));
      Files.createDirectories(copy.getParent());
      Files.copy(file, copy);
    }
    Path output = folder.resolve("output.txt");
    ProcessBuilder maven =
        new ProcessBuilder(
            Path.of(System.getProperty("lockstep.maven"), "bin", "mvn").toString(),
            "--batch-mode",
            "--no-transfer-progress",
            "-Dmaven.repo.local=" + repository(),
            "-Djunit.version=" + version,
            "-DargLine=" + SMALL_JVM,
            "test");
    maven.directory(project.toFile()).redirectErrorStream(true).redirectOutput(output.toFile());
    maven.environment().put("JAVA_HOME", System.getProperty("java.home"));
    maven.environment().put("MAVEN_OPTS", SMALL_JVM);

    int exitCode = maven.start().waitFor();

    assertThat(output).content().contains("Tests run: 7, Failures: 0, Errors: 0, Skipped: 0");
    assertThat(exitCode).isZero();
  }

  /** JUnit would warn about each link that leaves its temporary folder. */
  @AfterEach
  void deleteLinks() throws IOException {
    for (Path link : links) {
      Files.delete(link);
    }
  }

  /**
   * Returns a local repository that shares the user's downloads, but has this build's artifacts.
   */
  private Path repository() throws IOException {
    Path repository = folder.resolve("repository");
    try (Stream<Path> groups = Files.list(Path.of(System.getProperty("lockstep.repository")))) {
      for (Path group : groups.filter(each -> !each.endsWith("dev")).toList()) {
        link(repository.resolve(group.getFileName()), group);
      }
    }
    String version = matches("<version>(.*?)</version>", ROOT.resolve("pom.xml")).getFirst();
    Set<String> modules = new TreeSet<>(matches("<module>(.*?)</module>", ROOT.resolve("pom.xml")));
    modules.add("");
    for (String module : modules) {
      String artifact = "lockstep-" + (module.isEmpty() ? "parent" : Path.of(module).getFileName());
      String name = artifact + "-" + version;
      Path installed = repository.resolve(Path.of("dev/lockstep", artifact, version));
      link(installed.resolve(name + ".pom"), ROOT.resolve(Path.of(module, "pom.xml")));
      link(
          installed.resolve(name + ".jar"), ROOT.resolve(Path.of(module, "target", name + ".jar")));
    }
    return repository;
  }

  private void link(Path link, Path target) throws IOException {
    Files.createDirectories(link.getParent());
    links.add(Files.createSymbolicLink(link, target));
  }

  private static List<Path> projectFiles() throws IOException {
    try (Stream<Path> sources = Files.walk(PROJECT.resolve("src"))) {
      return Stream.concat(
              Stream.of("pom.xml", "build.gradle").map(PROJECT::resolve),
              sources.filter(Files::isRegularFile))
          .toList();
    }
  }

  private static List<String> matches(String regex, Path file) throws IOException {
    return Pattern.compile(regex)
        .matcher(Files.readString(file))
        .results()
        .map(found -> found.group(1))
        .toList();
  }

  /** The page puts short methods on one line, and the formatter does not. */
  private static String withoutSpace(String code) {
    return code.replaceAll("\\s+", "");
  }
}
