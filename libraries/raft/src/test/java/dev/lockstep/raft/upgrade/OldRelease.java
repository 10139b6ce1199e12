package dev.lockstep.raft.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Builds lockstep-raft of an earlier release from the history of this repository. */
public final class OldRelease {

  private static final String COMMIT = "9e96f2d3";
  private static final List<String> MODULES = List.of("core", "impl", "parts", "raft");
  private static final Path MODULE = Path.of(System.getProperty("basedir", ".")).toAbsolutePath();

  private OldRelease() {}

  /** Compiles release 9e96f2d3 into a folder, and loads it. */
  static Release build(Path folder) throws Exception {
    Path tests = MODULE.resolve("src/test/java/dev/lockstep/raft/upgrade");
    // The old release has other names for two methods of the builder.
    Path adapter =
        Files.writeString(
            folder.resolve("ReleaseAdapter.java"),
            Files.readString(tests.resolve("ReleaseAdapter.java"))
                .replace(".initialMembers(", ".members(")
                .replace(".newMemberAt(", ".join("));
    Path classes =
        compile(COMMIT, MODULES, folder, List.of(tests.resolve("Release.java"), adapter));
    return new OldClassLoader(classes)
        .loadClass(ReleaseAdapter.class.getName())
        .asSubclass(Release.class)
        .getConstructor()
        .newInstance();
  }

  /**
   * Compiles source files and all that they use of a commit's modules, and returns the folder of
   * the classes.
   */
  public static Path compile(String commit, List<String> modules, Path folder, List<Path> files)
      throws IOException, InterruptedException {
    List<String> roots = modules.stream().map(module -> module + "/src/main/java").toList();
    Path sources = folder.resolve("sources");
    Path classes = Files.createDirectories(folder.resolve("classes"));
    export(commit, roots, folder.resolve("sources.zip"), sources);
    // The compiler would prefer today's classes to the old sources, so it gets only the libraries.
    List<String> arguments =
        new ArrayList<>(List.of("-proc:none", "-nowarn", "-encoding", "UTF-8"));
    arguments.addAll(List.of("-classpath", libraries(), "-d", classes.toString()));
    arguments.addAll(List.of("-sourcepath", joined(roots.stream().map(sources::resolve))));
    files.forEach(file -> arguments.add(file.toString()));
    int exitCode =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, arguments.toArray(String[]::new));
    assertThat(exitCode).as("the exit code of javac").isZero();
    return classes;
  }

  private static void export(String commit, List<String> roots, Path zip, Path target)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("git", "archive", "-o", zip.toString(), commit));
    command.addAll(roots);
    Process git =
        new ProcessBuilder(command)
            .directory(MODULE.resolve("../..").toFile())
            .redirectErrorStream(true)
            .start();
    List<String> output = git.inputReader().lines().toList();
    assertThat(git.waitFor())
        .as("this test needs a clone with the commit %s: %s", commit, output)
        .isZero();
    ZipFiles.extract(Files.newInputStream(zip), target);
  }

  private static String libraries() {
    return joined(
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(entry -> entry.endsWith(".jar"))
            .map(Path::of)
            .filter(jar -> !String.valueOf(jar.getFileName()).startsWith("lockstep-")));
  }

  private static String joined(Stream<Path> paths) {
    return paths.map(Path::toString).collect(Collectors.joining(File.pathSeparator));
  }

  /** Loads Lockstep's classes only from the old release, and shares all others with the test. */
  private static final class OldClassLoader extends URLClassLoader {

    OldClassLoader(Path classes) throws IOException {
      super(new URL[] {classes.toUri().toURL()}, Release.class.getClassLoader());
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
        throws ClassNotFoundException {
      String shared = Release.class.getName();
      if (!name.startsWith("dev.lockstep.")
          || name.equals(shared)
          || name.startsWith(shared + "$")) {
        return super.loadClass(name, resolve);
      }
      Class<?> loaded = findLoadedClass(name);
      return loaded == null ? findClass(name) : loaded;
    }
  }
}
