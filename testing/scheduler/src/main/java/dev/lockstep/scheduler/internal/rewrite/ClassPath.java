package dev.lockstep.scheduler.internal.rewrite;

import dev.lockstep.scheduler.internal.jdk.JdkAccess;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the class files of this JVM. The system class loader would first search each module of the
 * JDK for every file, which takes longer than rewriting it. This class is thread-safe.
 */
final class ClassPath {
  private final Set<String> jdkPackages = new HashSet<>();
  private final URLClassLoader entries;
  private final Map<String, Optional<URL>> found = new ConcurrentHashMap<>();

  /** The entries that come before those of the JVM. */
  final URLClassLoader own;

  /** Creates the class path of this JVM, with further jars and folders at its beginning. */
  ClassPath(List<String> first) {
    for (Module module : ModuleLayer.boot().modules()) {
      jdkPackages.addAll(module.getPackages());
    }
    String path =
        JdkAccess.bootClassPath() + File.pathSeparator + System.getProperty("java.class.path");
    List<String> all = new ArrayList<>(first);
    all.addAll(List.of(path.split(File.pathSeparator, -1)));
    entries = open(all);
    own = open(first);
  }

  private static URLClassLoader open(List<String> files) {
    List<URL> urls = new ArrayList<>();
    try {
      for (String file : files) {
        urls.add(new File(file).getCanonicalFile().toURI().toURL());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new URLClassLoader(urls.toArray(new URL[0]), null);
  }

  /** Returns the file with a name such as {@code java/lang/Object.class}, or null. */
  @Nullable URL find(String file) {
    return found.computeIfAbsent(file, _ -> Optional.ofNullable(search(file))).orElse(null);
  }

  private @Nullable URL search(String file) {
    String folder = file.substring(0, Math.max(0, file.lastIndexOf('/')));
    return jdkPackages.contains(folder.replace('/', '.'))
        ? ClassPath.class.getClassLoader().getResource(file)
        : entries.findResource(file);
  }
}
