package dev.lockstep.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Builds the tutorials' projects with a separate Maven, against the jars and POMs of this build.
 */
class TutorialProjectTest {
  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
  private static final Path PROJECT = ROOT.resolve("examples/own-protocol");
  private static final Path STORE = ROOT.resolve("examples/replicated-http");
  private static final Path STORE_PAGE = STORE.resolve("README.md");
  private static final Path LOCK = ROOT.resolve("examples/three-checks");
  private static final Path LOCK_PAGE = ROOT.resolve("docs/tutorials/three-checks.md");
  private static final String CODE_BLOCK = "(?s)```\\w+\\R(.*?)```";
  private static final String THREE_CHECKS = "-Dtest=LockTest#oneAtATime+withThreads+onHosts";
  private static final String SMALL_JVM = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

  @TempDir Path folder;
  private final List<Path> links = new ArrayList<>();

  @Test
  void the_page_shows_exactly_the_sources_of_the_project() throws IOException {
    List<String> shown = new ArrayList<>();
    int testClass = -1;
    Path page = ROOT.resolve("docs/tutorials/your-own-protocol.md");
    for (String block : matches(CODE_BLOCK, page)) {
      String code = withoutSpace(block);
      if (code.startsWith("@") || code.startsWith("static")) {
        shown.set(testClass, shown.get(testClass).replaceFirst("}$", "") + code + "}");
      } else {
        testClass = block.contains("class LockTest") ? shown.size() : testClass;
        shown.add(code);
      }
    }
    List<String> files = new ArrayList<>();
    for (Path file : files(PROJECT)) {
      if (file.startsWith(PROJECT.resolve("src"))) {
        files.add(withoutSpace(Files.readString(file)));
      } else {
        assertThat(page).content().contains("/own-protocol/" + file.getFileName() + ")");
      }
    }

    assertThat(shown).containsExactlyInAnyOrderElementsOf(files);
  }

  @Tag("ci")
  @ParameterizedTest
  @ValueSource(strings = {"5.14.4", "6.1.3"})
  void the_project_passes_its_tests_on_junit(String version) throws Exception {
    String output = test(copy(PROJECT), 0, "-Djunit.version=" + version);

    assertThat(output).contains("Tests run: 7, Failures: 0, Errors: 0, Skipped: 0");
  }

  @Test
  void the_page_on_whole_systems_shows_a_part_of_the_service_and_its_whole_test()
      throws IOException {
    String service = Files.readString(STORE.resolve("src/main/java/example/store/Store.java"));
    String test = Files.readString(STORE.resolve("src/test/java/example/store/StoreTest.java"));

    assertThat(matches(CODE_BLOCK, STORE_PAGE))
        .map(TutorialProjectTest::withoutSpace)
        .satisfiesExactly(
            shown -> assertThat(withoutSpace(service)).contains(shown),
            shown -> assertThat(shown).isEqualTo(withoutSpace(test)));
  }

  @Tag("long")
  @Test
  void the_store_loses_a_write_until_it_has_the_fix_of_the_page() throws Exception {
    Path project = copy(STORE);
    String found = test(project, 1, "-Dlockstep.testbed.shrinkSeconds=86400");
    assertThat(found).contains("history: violated", "shrunk to: ", "to run it again: ");
    String option = found.replaceFirst("(?s).*?to run it again: (\\S+).*", "$1");
    String replayed = test(project, 1, option, "-Dlockstep.testbed.shrinkSeconds=0");
    Path store = project.resolve("src/main/java/example/store/Store.java");
    String write = "out.write(entry.getBytes(UTF_8));";
    String fix = matches("`(out\\.getFD.*?)`", STORE_PAGE).getFirst();
    Files.writeString(store, Files.readString(store).replace(write, write + fix));

    assertThat(replayed).contains("store: violated (1 run", "a schedule with seed");
    assertThat(test(project, 0)).contains("store: holds (30 runs");
  }

  @Test
  void the_page_on_three_checks_shows_the_spec_and_all_members_of_the_test() throws IOException {
    List<String> shown =
        matches(CODE_BLOCK, LOCK_PAGE).stream().map(TutorialProjectTest::withoutSpace).toList();
    String spec = Files.readString(LOCK.resolve("src/test/resources/Lock.tla"));
    String test = Files.readString(LOCK.resolve("src/test/java/example/LockTest.java"));

    assertThat(withoutSpace(spec)).contains(shown.getFirst());
    assertThat(withoutSpace(test))
        .endsWith("classLockTest{" + String.join("", shown.subList(1, shown.size())) + "}");
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({"0, oneAtATime", "1, withThreads", "2, onHosts"})
  void each_bug_of_the_lock_is_found_by_only_one_check_with_the_report_of_the_page(
      int bug, String check) throws Exception {
    Path project = copy(LOCK);
    fixLock(project, bug);
    String report = matches("(?m)^\\R((?: {4}.*\\R)+)", LOCK_PAGE).get(bug);

    assertThat(test(project, 1, "-Dlockstep.testbed.shrinkSeconds=86400", THREE_CHECKS))
        .contains("Tests run: 3, Failures: 1, Errors: 0", "LockTest." + check + ":")
        .contains(report.lines().map(String::strip).toList());
  }

  @Tag("long")
  @Test
  void the_lock_passes_with_the_fixes_of_the_page() throws Exception {
    Path project = copy(LOCK);
    fixLock(project, -1);

    assertThat(test(project, 0)).contains("Tests run: 4, Failures: 0, Errors: 0, Skipped: 0");
  }

  /** Makes the changes that the page asks for, except the one with the given index. */
  private static void fixLock(Path project, int except) throws IOException {
    List<MatchResult> fixes =
        Pattern.compile("In `(\\w+)`, replace `(.*?)` with\\s`(.*?)`")
            .matcher(Files.readString(LOCK_PAGE))
            .results()
            .toList();
    assertThat(fixes).hasSize(3);
    for (int i = 0; i < fixes.size(); i++) {
      MatchResult fix = fixes.get(i);
      Path file = project.resolve("src/main/java/example/" + fix.group(1) + ".java");
      if (i != except) {
        Files.writeString(file, Files.readString(file).replace(fix.group(2), fix.group(3)));
      }
    }
  }

  private Path copy(Path original) throws IOException {
    Path project = folder.resolve("my project");
    for (Path file : files(original)) {
      Path copy = project.resolve(original.relativize(file));
      Files.createDirectories(copy.getParent());
      Files.copy(file, copy);
    }
    return project;
  }

  /** Runs a project's tests, checks Maven's exit code, and returns its output. */
  private String test(Path project, int expectedCode, String... options) throws Exception {
    Path output = folder.resolve("output.txt");
    ProcessBuilder maven =
        new ProcessBuilder(
            Path.of(System.getProperty("lockstep.maven"), "bin", "mvn").toString(),
            "--batch-mode",
            "--no-transfer-progress",
            "-Dmaven.repo.local=" + repository(),
            "-DargLine=" + SMALL_JVM,
            "test");
    maven.command().addAll(List.of(options));
    maven.directory(project.toFile()).redirectErrorStream(true).redirectOutput(output.toFile());
    maven.environment().put("JAVA_HOME", System.getProperty("java.home"));
    maven.environment().put("MAVEN_OPTS", SMALL_JVM);

    int exitCode = maven.start().waitFor();

    String text = Files.readString(output);
    assertThat(exitCode).as(text).isEqualTo(expectedCode);
    return text;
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
    if (Files.exists(repository)) {
      return repository;
    }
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
      // Maven rejects a link to a file whose path does not end in the artifact's coordinates.
      Files.createDirectories(installed);
      Files.copy(ROOT.resolve(Path.of(module, "pom.xml")), installed.resolve(name + ".pom"));
      Path jar = ROOT.resolve(Path.of(module, "target", name + ".jar"));
      if (Files.exists(jar)) {
        Files.copy(jar, installed.resolve(name + ".jar"));
      }
    }
    return repository;
  }

  private void link(Path link, Path target) throws IOException {
    Files.createDirectories(link.getParent());
    links.add(Files.createSymbolicLink(link, target));
  }

  private static List<Path> files(Path project) throws IOException {
    try (Stream<Path> sources = Files.walk(project.resolve("src"))) {
      return Stream.concat(
              Stream.of("pom.xml", "build.gradle").map(project::resolve).filter(Files::exists),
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
