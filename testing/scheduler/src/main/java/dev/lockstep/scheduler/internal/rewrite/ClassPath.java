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
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the class files of this JVM. The system class loader would first search each module of the
 * JDK for every file, which takes longer than rewriting it. This class is thread-safe.
 */
final class ClassPath {
  private final Set<String> jdkPackages = new HashSet<>();
  private final URLClassLoader entries;

  ClassPath() {
    for (Module module : ModuleLayer.boot().modules()) {
      jdkPackages.addAll(module.getPackages());
    }
    List<URL> urls = new ArrayList<>();
    String path =
        JdkAccess.bootClassPath() + File.pathSeparator + System.getProperty("java.class.path");
    try {
      for (String entry : path.split(File.pathSeparator, -1)) {
        urls.add(new File(entry).getCanonicalFile().toURI().toURL());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    entries = new URLClassLoader(urls.toArray(new URL[0]), null);
  }

  /** Returns the file with a name such as {@code java/lang/Object.class}, or null. */
  @Nullable URL find(String file) {
    String folder = file.substring(0, Math.max(0, file.lastIndexOf('/')));
    return jdkPackages.contains(folder.replace('/', '.'))
        ? ClassPath.class.getClassLoader().getResource(file)
        : entries.findResource(file);
  }
}
