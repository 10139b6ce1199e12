package dev.lockstep.tlc;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Predicate;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * A distribution of TLC that loads specs and checks models. It is either the bundled distribution
 * on the class path, or a distribution in jars that the user provides, such as {@code
 * tla2tools.jar} and {@code CommunityModules-deps.jar}. Releases 1.7.3, 1.7.4 and 1.8.0 are known
 * to work.
 *
 * <p>A JVM has one current distribution at a time. Initially, this is the distribution that the
 * environment variable {@value #VARIABLE} names, or the bundled one if the variable names none. If
 * the current distribution changes, specs that are already open keep the TLC that loaded them. This
 * class is thread-safe.
 */
public final class Tlc {

  /** The environment variable that lists the jars of a TLC, separated as in a class path. */
  public static final String VARIABLE = "LOCKSTEP_TLC";

  private static final String MAIN = "tlc2/TLC.class";
  private static final String SEPARATOR_HINT =
      "name each jar, with '%s' and no space between them".formatted(File.pathSeparator);

  private static final Tlc BUNDLED = new Tlc(List.of(), Tlc.class.getClassLoader());

  private static @Nullable Tlc current;

  private final List<Path> jars;

  /** Finds the resources of this TLC. It is never used to load classes. */
  private final ClassLoader files;

  /**
   * Cache of patched class files, which all copies of this TLC share. It holds about three
   * megabytes.
   */
  private final Map<String, byte[]> code = new ConcurrentHashMap<>();

  /** The pool of unused copies of this TLC, the most recently returned first. */
  private final Deque<TlcWorld> idle = new ConcurrentLinkedDeque<>();

  private Tlc(List<Path> jars, ClassLoader files) {
    this.jars = jars;
    this.files = files;
  }

  /** Returns the TLC on the class path, which comes with Lockstep. */
  public static Tlc bundled() {
    return BUNDLED;
  }

  /**
   * Returns the TLC in the given jars, which stay open as long as the result is reachable. Modules
   * and operators written in Java are looked for in all these jars, and in the jars that their
   * manifests name. If one of the jars is Lockstep's own {@code tla2tools.jar}, the result is the
   * {@linkplain #bundled bundled} TLC.
   *
   * @param jars the jars, separated as in a class path: by colons, or on Windows by semicolons
   * @throws IllegalArgumentException if a file is missing or is not a jar, or if the jars contain
   *     two TLCs or none that Lockstep can work with. The message is meant for the user
   */
  public static Tlc in(String jars) {
    List<Path> paths = new ArrayList<>();
    List<URL> addresses = new ArrayList<>();
    for (String name : jars.split(File.pathSeparator, -1)) {
      if (!name.isEmpty()) {
        Path jar = jar(name);
        paths.add(jar);
        addresses.add(address(jar));
      }
    }
    if (paths.stream().anyMatch(jar -> has(jar, ClassFiles::isToolsJar))) {
      return BUNDLED;
    }
    Tlc tlc =
        new Tlc(
            List.copyOf(paths),
            new URLClassLoader("jars", addresses.toArray(URL[]::new), /* parent= */ null) {
              @Override
              public @Nullable URL getResource(String name) {
                // Search only the jars, not the JDK's own resources.
                return findResource(name);
              }
            });
    if (tlc.find(MAIN).isEmpty()) {
      throw new IllegalArgumentException(
          "there is no TLC in '%s': one of the jars has to be tla2tools.jar; %s"
              .formatted(jars, SEPARATOR_HINT));
    }
    List<Path> withTlc = paths.stream().distinct().filter(Tlc::hasTlc).toList();
    if (withTlc.size() > 1) {
      // Classes that only the second TLC has would be mixed into the first.
      throw new IllegalArgumentException(
          "both %s and %s have a TLC: name only one of them"
              .formatted(withTlc.get(0), withTlc.get(1)));
    }
    Optional<String> misfit = TlcConstantsCheck.findIncompatibility(tlc);
    if (misfit.isPresent()) {
      throw new IllegalArgumentException(
          "lockstep cannot work with the TLC in %s: %s; releases 1.7.3, 1.7.4 and 1.8.0 are known to work"
              .formatted(jars, misfit.get()));
    }
    return tlc;
  }

  private static Path jar(String name) {
    try {
      Path jar = Path.of(name);
      if (!Files.isRegularFile(jar)) {
        throw new IllegalArgumentException(
            Files.isDirectory(jar)
                ? name + " is a directory: name the jars in it"
                : "there is no file " + name + advice(name));
      }
      new ZipFile(jar.toFile()).close();
      return jar.toAbsolutePath();
    } catch (IOException | InvalidPathException e) {
      throw new IllegalArgumentException(
          "%s cannot be read as a jar: %s%s"
              .formatted(
                  name,
                  e.getMessage(),
                  e instanceof ZipException
                      ? "; if its download was interrupted, download it again"
                      : ""),
          e);
    }
  }

  /**
   * Returns a hint about the probable mistake in the name of a missing file, or an empty string.
   */
  private static String advice(String name) {
    if (name.startsWith("~")) {
      return ": the shell has not replaced the ~ here, so write $HOME";
    }
    return name.matches(".*([*?]|\\.jar[,; ]).*| .*") ? ": " + SEPARATOR_HINT : "";
  }

  private static boolean hasTlc(Path jar) {
    return has(jar, zip -> zip.getEntry(MAIN) != null);
  }

  private static boolean has(Path jar, Predicate<ZipFile> content) {
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      return content.test(zip);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static URL address(Path jar) {
    try {
      return jar.toUri().toURL();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns the TLC that is in use.
   *
   * @throws IllegalArgumentException if {@value #VARIABLE} names jars that {@link #in} rejects
   */
  public static synchronized Tlc current() {
    Tlc known = current;
    if (known == null) {
      String named = System.getenv(VARIABLE);
      try {
        known = named == null || named.isBlank() ? BUNDLED : in(named);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(VARIABLE + ": " + e.getMessage(), e);
      }
      current = known;
    }
    return known;
  }

  /** Selects {@code tlc} for all specs and checks from now on, in all threads. */
  public static synchronized void use(Tlc tlc) {
    current = tlc;
  }

  /** Returns the absolute paths of the jars, or an empty list for the bundled TLC. */
  public List<Path> jars() {
    return jars;
  }

  boolean isBundled() {
    return jars.isEmpty();
  }

  /** Returns whether this is a 1.7 release, which is recognised by not having a debugger. */
  boolean isRelease17() {
    return isBundled() || find("tlc2/tool/impl/DebugTool.class").isEmpty();
  }

  /** Returns the URL of a resource of this TLC, if it exists. */
  Optional<URL> find(String name) {
    return Optional.ofNullable(files.getResource(name));
  }

  /** Returns the URL of the first jar. */
  Optional<URL> location() {
    return jars.stream().findFirst().map(Tlc::address);
  }

  ClassLoader files() {
    return files;
  }

  Map<String, byte[]> code() {
    return code;
  }

  Deque<TlcWorld> idle() {
    return idle;
  }
}
