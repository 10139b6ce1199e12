import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets all compilations in Maven's JVM share the classes of the compiler's plugins. By default,
 * javac loads Error Prone again for each compilation, so the JIT compiler has to start over.
 */
public final class SharedLoader extends ClassLoader {

  private static final Map<String, ClassLoader> LOADERS = new ConcurrentHashMap<>();

  /**
   * Creates a loader for one compilation. The option {@code -XDprocloader} makes javac call this.
   */
  public SharedLoader(URL[] path, ClassLoader parent) {
    super(LOADERS.computeIfAbsent(Arrays.toString(path), key -> new URLClassLoader(path, parent)));
  }
}
