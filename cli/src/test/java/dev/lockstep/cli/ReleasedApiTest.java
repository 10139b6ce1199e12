package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiMethod;
import japicmp.model.JApiModifier;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import javassist.bytecode.AnnotationDefaultAttribute;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Java programs that were written against a release still compile and run. Its classes are compiled
 * from the history of this repository, with the libraries of today.
 */
@Tag("long")
class ReleasedApiTest {

  private static final List<String> CLASS_PATH =
      List.of(System.getProperty("java.class.path").split(File.pathSeparator));

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"e393bd7", "aabc5dfd"})
  void no_public_class_or_method_of_a_release_is_gone_or_has_changed(String release)
      throws Exception {
    Path released = directory.resolve("released.jar");
    pack(released, List.of(compile(sources(release))));
    Path present = directory.resolve("present.jar");
    pack(present, CLASS_PATH.stream().filter(ReleasedApiTest::isOurs).map(Path::of).toList());

    JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
    options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
    List<JApiClass> classes =
        new JarArchiveComparator(options)
            .compare(
                new JApiCmpArchive(released.toFile(), release),
                new JApiCmpArchive(present.toFile(), "present"));

    assertThat(classes).as("classes that were compared").hasSizeGreaterThan(500);
    assertThat(
            classes.stream()
                .filter(type -> type.getChangeStatus() != JApiChangeStatus.NEW)
                .filter(type -> canBeNamed(type.getFullyQualifiedName(), classes))
                .flatMap(ReleasedApiTest::broken))
        .as(() -> report(classes))
        .isEmpty();
  }

  /** Says no to what is public only within a type that is not, as all in an interface is. */
  private static boolean canBeNamed(String name, List<JApiClass> classes) {
    int nested = name.lastIndexOf('$');
    if (nested < 0) {
      return true;
    }
    String outer = name.substring(0, nested);
    return canBeNamed(outer, classes)
        && classes.stream()
            .anyMatch(
                type ->
                    type.getFullyQualifiedName().equals(outer)
                        && isVisible(type.getAccessModifier()));
  }

  /** Returns what programs can see of a class, and does not fit them any more. */
  private static Stream<String> broken(JApiClass type) {
    Stream<JApiBehavior> behaviors =
        Stream.concat(type.getConstructors().stream(), type.getMethods().stream());
    return Stream.of(
            Stream.of(type, type.getSuperclass()),
            type.getInterfaces().stream(),
            type.getFields().stream().filter(field -> isVisible(field.getAccessModifier())),
            behaviors
                .filter(behavior -> isVisible(behavior.getAccessModifier()))
                .filter(behavior -> !isWithDefault(behavior)))
        .flatMap(members -> members)
        .map(JApiCompatibility.class::cast)
        .flatMap(member -> member.getCompatibilityChanges().stream())
        .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
        .map(change -> type.getFullyQualifiedName() + ": " + change.getType());
  }

  private static boolean isVisible(JApiModifier<AccessModifier> modifier) {
    return Stream.of(modifier.getOldModifier(), modifier.getNewModifier())
        .flatMap(Optional::stream)
        .anyMatch(access -> access == AccessModifier.PUBLIC || access == AccessModifier.PROTECTED);
  }

  /** Says whether it is a new element of an annotation that may be left out. */
  private static boolean isWithDefault(JApiBehavior behavior) {
    return behavior instanceof JApiMethod method
        && method.getOldMethod().isEmpty()
        && method
            .getNewMethod()
            .map(added -> added.getMethodInfo().getAttribute(AnnotationDefaultAttribute.tag))
            .isPresent();
  }

  private static String report(List<JApiClass> classes) {
    Options options = Options.newDefault();
    options.setOutputOnlyModifications(true);
    options.setOutputOnlyBinaryIncompatibleModifications(true);
    return new StdoutOutputGenerator(options, classes).generate();
  }

  /** Returns the folder with the files of the release. */
  private Path sources(String release) throws IOException, InterruptedException {
    Path archive = directory.resolve("release.zip");
    run("git", "-C", "..", "archive", "--format=zip", "--output=" + archive, release);
    Path sources = Files.createDirectory(directory.resolve("release"));
    try (ZipFile files = new ZipFile(archive.toFile())) {
      for (ZipEntry entry :
          (Iterable<ZipEntry>) files.stream().map(ZipEntry.class::cast)::iterator) {
        if (entry.getName().contains("/src/main/java/") && entry.getName().endsWith(".java")) {
          Path file = sources.resolve(entry.getName());
          Files.createDirectories(file.getParent());
          Files.copy(files.getInputStream(entry), file);
        }
      }
    }
    return sources;
  }

  private void run(String... command) throws IOException, InterruptedException {
    Path log = directory.resolve("git.txt");
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    assertThat(process.waitFor())
        .as(() -> "this test needs the whole history of the repository: " + read(log))
        .isZero();
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return e.toString();
    }
  }

  /** Returns the folder with the classes. */
  private Path compile(Path sources) throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.walk(sources)) {
      files =
          all.filter(Files::isRegularFile)
              // Measurements are for people, and their library is not here.
              .filter(file -> !sources.relativize(file).startsWith("benchmarks"))
              // Examples are there to be copied, and are in no artifact.
              .filter(file -> !sources.relativize(file).startsWith("examples"))
              .toList();
    }
    Path classes = Files.createDirectory(directory.resolve("classes"));
    String libraries =
        String.join(
            File.pathSeparator, CLASS_PATH.stream().filter(entry -> !isOurs(entry)).toList());
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    StringWriter messages = new StringWriter();
    try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, null)) {
      boolean compiled =
          compiler
              .getTask(
                  messages,
                  manager,
                  null,
                  List.of("-proc:none", "-nowarn", "-cp", libraries, "-d", classes.toString()),
                  null,
                  manager.getJavaFileObjectsFromPaths(files))
              .call();
      assertThat(compiled).as(messages.toString()).isTrue();
    }
    return classes;
  }

  private static boolean isOurs(String entry) {
    Path path = Path.of(entry);
    return Files.isDirectory(path.resolve("dev/lockstep"))
        || path.getFileName().toString().startsWith("lockstep-");
  }

  private static void pack(Path jar, List<Path> places) throws IOException {
    try (OutputStream output = Files.newOutputStream(jar);
        ZipOutputStream zip = new ZipOutputStream(output)) {
      for (Path place : places) {
        if (Files.isDirectory(place)) {
          add(zip, place);
        } else {
          try (FileSystem unpacked = FileSystems.newFileSystem(place)) {
            add(zip, unpacked.getPath("/"));
          }
        }
      }
    }
  }

  private static void add(ZipOutputStream zip, Path root) throws IOException {
    List<Path> classes = new ArrayList<>();
    try (Stream<Path> files = Files.walk(root)) {
      files.filter(file -> file.toString().endsWith(".class")).forEach(classes::add);
    }
    for (Path file : classes) {
      zip.putNextEntry(new ZipEntry(root.relativize(file).toString().replace('\\', '/')));
      Files.copy(file, zip);
    }
  }
}
