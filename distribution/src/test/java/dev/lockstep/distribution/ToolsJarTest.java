package dev.lockstep.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.waiting.Waiting;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the programs of the {@code tla2tools.jar} that this build has made. */
class ToolsJarTest {

  private static final String JAR = System.getProperty("lockstep.tools");

  @TempDir Path folder;

  private String writeCache = "never";

  @BeforeEach
  void writeModel() throws IOException {
    writeModule(
        "Count",
        """
        EXTENDS Naturals
        VARIABLE x
        Init ≜ x = 0
        Next ≜ x' = x + 1
        Small ≜ x < 3
        """);
    Files.writeString(folder.resolve("Count.cfg"), "INIT Init NEXT Next INVARIANT Small");
  }

  @Test
  @Tag("ci")
  void a_check_gives_the_exit_code_of_tlc_with_and_without_the_start_up_cache() throws Exception {
    for (String when : List.of("never", "now")) {
      writeCache = when;
      assertThat(java(12, "-ea", "-jar", JAR, "Count"))
          .contains("Invariant Small is violated")
          .containsPattern("\\(rev: \\p{XDigit}{7}\\)");
    }

    Path cache = folder.resolve("lockstep/tla2tools");
    assertThat(cache).isDirectoryContaining("glob:**.jsa");

    // An archive that has changed since it was written is tested, and is not used if it is damaged.
    File archive = cache.resolve(names(cache).getFirst()).toFile();
    assertThat(archive.setWritable(true)).isTrue();
    try (RandomAccessFile file = new RandomAccessFile(archive, "rw")) {
      file.seek(file.length() / 2);
      file.write(new byte[1 << 20]);
    }
    assertThat(java(12, "-Xlog:class+load", "-jar", JAR, "Count"))
        .contains("Invariant Small is violated")
        .contains("TlcMain source: file:");
  }

  @Test
  @Tag("long")
  void the_fifth_start_leaves_the_cache_to_a_writer_that_may_be_killed() throws Exception {
    writeCache = "";
    Path cache = folder.resolve("lockstep/tla2tools");
    for (int start = 1; start <= 4; start++) {
      java(1, "-jar", JAR, "-help");
    }
    assertThat(cache).isDirectoryNotContaining("glob:**.log");

    String archive = names(cache).getFirst().replace(".starts", "");
    // A writer that was killed has left this file.
    Files.createFile(cache.resolve(archive + ".new-1"));

    java(1, "-jar", JAR, "-help");

    Waiting.until(() -> writers().flatMap(ProcessHandle::children).findAny().isPresent());
    ProcessHandle writer = writers().findFirst().orElseThrow();
    List<ProcessHandle> trainings = writer.children().toList();
    writer.destroyForcibly();
    trainings.forEach(ProcessHandle::destroyForcibly);
    writeCache = "now";
    java(1, "-jar", JAR, "-help");

    File written = cache.resolve(archive).toFile();
    String seal = archive + ".sealed-" + written.length() + "-" + written.lastModified();
    assertThat(names(cache)).containsExactly(archive, archive + ".log", seal, archive + ".starts");
    assertThat(java(12, "-Xlog:class+load", "-jar", JAR, "Count"))
        .contains("TlcMain source: shared objects file");
  }

  /** Returns the processes in the background that write a cache in the folder of this test. */
  private Stream<ProcessHandle> writers() {
    String line = ".*CacheWriter .*" + Pattern.quote(folder.toString()) + ".*";
    return ProcessHandle.allProcesses()
        .filter(process -> process.info().commandLine().orElse("").matches(line));
  }

  private static List<String> names(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  @Test
  void another_jar_provides_modules_but_does_not_replace_classes() throws Exception {
    writeJar(
        "a.jar",
        Map.of(
            "dev/lockstep/tlc/Spec.class", "not a class",
            "com/fasterxml/jackson/core/JsonFactory.class", "not a class"));
    writeJar(
        "tlc.jar",
        Map.of(
            "tla2sany/StandardModules/Extra.tla", "---- MODULE Extra ----\nOne == 1\n====\n",
            "tlc2/TLC.class", "not a class",
            "tlc2/module/Extra.class", "not a class"));
    writeModule("Wide", "EXTENDS Count, Extra\nASSUME One = 1\n");
    String path = String.join(File.pathSeparator, "missing.jar", "a.jar", JAR, "tlc.jar");

    java(12, "-Dlockstep.fork=false", "-cp", path, "tlc2.TLC", "-config", "Count.cfg", "Wide");
  }

  @Test
  @Tag("ci")
  void the_check_ends_when_its_parent_is_killed() throws Exception {
    Files.writeString(folder.resolve("Count.cfg"), "INIT Init NEXT Next");
    Process parent = command("-jar", JAR, "Count").start();
    try {
      assertThat(parent.getInputStream().read()).isPositive();
      ProcessHandle child = parent.children().findAny().orElseThrow();
      try {
        parent.toHandle().destroyForcibly();

        child.onExit().get(1, TimeUnit.MINUTES);
      } finally {
        child.destroyForcibly();
      }
    } finally {
      parent.destroyForcibly();
    }
  }

  @Test
  void the_parser_has_the_exit_codes_of_release_18() throws Exception {
    writeModule("Unknown", "It == y\n");
    writeModule("Broken", "It == (\n");

    java(0, "-cp", JAR, "tla2sany.SANY", "Count.tla", "Unknown");
    assertThat(java(4, "-cp", JAR, "tla2sany.SANY", "-error-codes", "Count", "Unknown"))
        .contains("Semantic processing of module Count", "Unknown operator");
    assertThat(java(255, "-cp", JAR, "tla2sany.SANY", "Broken")).contains("***Parse Error***");
  }

  @Test
  void the_exporter_can_leave_out_imports_and_keeps_comments() throws Exception {
    writeModule("Noted", "EXTENDS Count\n\\* The limit.\nLimit == 3\n");

    assertThat(java(0, "-cp", JAR, "tla2sany.xml.XMLExporter", "-o", "-u", "-r", "Noted.tla"))
        .contains("<uniquename>Limit</uniquename>", "<![CDATA[The limit.]]>")
        .doesNotContain("Small");
  }

  @Test
  void the_translator_declares_pc_first() throws Exception {
    writeModule("Step", "(* --algorithm s\nvariables k ∈ {0};\nbegin A: k ≔ 1; end algorithm *)\n");

    java(0, "-cp", JAR, "pcal.trans", "-nocfg", "-noold", "Step.tla");

    assertThat(folder.resolve("Step.tla"))
        .content(StandardCharsets.UTF_8)
        .contains("VARIABLES pc, k");
    assertThat(folder.resolve("Step.old")).doesNotExist();
  }

  @Test
  void the_translator_does_not_rewrite_a_module_in_another_encoding() throws Exception {
    String text =
        "---- MODULE Old ----\n(* é --algorithm s\nbegin A: skip; end algorithm *)\n====\n";
    Path module = Files.writeString(folder.resolve("Old.tla"), text, StandardCharsets.ISO_8859_1);

    assertThat(java(255, "-cp", JAR, "pcal.trans", "Old")).contains("is not in UTF-8");
    assertThat(module).content(StandardCharsets.ISO_8859_1).isEqualTo(text);
  }

  @Test
  void the_repl_is_refused_by_name() throws Exception {
    assertThat(java(1, "-cp", JAR, "tlc2.REPL")).contains("does not support tlc2.REPL");
  }

  @Test
  void the_entry_classes_are_for_java_8_and_the_jar_has_only_what_a_check_needs() throws Exception {
    try (ZipFile jar = new ZipFile(JAR)) {
      for (String type :
          List.of("tlc2/TLC", "pcal/trans", "dev/lockstep/cli/internal/jar/entry/Jdk")) {
        byte[] header = jar.getInputStream(jar.getEntry(type + ".class")).readNBytes(8);

        assertThat(header[7]).as(type).isEqualTo((byte) 52);
      }
      assertThat(jar.stream().map(ZipEntry::getName))
          .contains("META-INF/licenses/LICENSES.txt", "META-INF/licenses/jackson-core/NOTICE")
          .noneMatch(name -> name.matches("dev/lockstep/(prover|site|cluster|consensus)/.*"));
    }
  }

  private void writeJar(String name, Map<String, String> files) throws IOException {
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(folder.resolve(name)))) {
      for (Map.Entry<String, String> file : files.entrySet()) {
        zip.putNextEntry(new ZipEntry(file.getKey()));
        zip.write(file.getValue().getBytes(StandardCharsets.UTF_8));
      }
    }
  }

  private void writeModule(String name, String body) throws IOException {
    Files.writeString(
        folder.resolve(name + ".tla"), "---- MODULE " + name + " ----\n" + body + "====\n");
  }

  private ProcessBuilder command(String... arguments) {
    List<String> line = new ArrayList<>();
    line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    line.add("-XX:TieredStopAtLevel=1");
    line.addAll(List.of(arguments));
    ProcessBuilder command = new ProcessBuilder(line).directory(folder.toFile());
    command.environment().put("XDG_CACHE_HOME", folder.toString());
    command.environment().put("LOCKSTEP_WRITE_CACHE", writeCache);
    command.environment().put("LOCKSTEP_TLC", JAR);
    return command.redirectErrorStream(true);
  }

  /** Runs Java, checks its exit code, and returns its output. */
  private String java(int exitCode, String... arguments) throws Exception {
    Process process = command(arguments).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
    return output;
  }
}
