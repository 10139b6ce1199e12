package dev.lockstep.cli.internal.jar.build;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;

/** Collects files from the class path, together with all classes that they refer to. */
final class JarContents {

  private static final String CLASS = ".class";

  /** Matches a class name in a constant, which may be a descriptor or a name for reflection. */
  private static final Pattern CLASS_NAME = Pattern.compile("[a-z]\\w*(?:[/.][\\w$]+)+");

  private static final int UTF8 = 1;

  private final ClassLoader loader = JarContents.class.getClassLoader();
  private final SortedMap<String, byte[]> files = new TreeMap<>();
  private final Set<String> seen = new HashSet<>();

  /** Returns the files by name. The caller may change them. */
  SortedMap<String, byte[]> files() {
    return files;
  }

  /** Adds the files with a prefix from the library that contains the file {@code member}. */
  void addAll(String member, String prefix) throws IOException {
    for (String name : namesBeside(member)) {
      if (name.startsWith(prefix) && !name.startsWith("META-INF/")) {
        add(name);
      }
    }
  }

  /** Adds a file and, if it is a class, all classes on the class path that it needs. */
  void add(String first) throws IOException {
    Deque<String> pending = new ArrayDeque<>(List.of(first));
    while (!pending.isEmpty()) {
      String name = pending.pop();
      URL address = seen.add(name) ? loader.getResource(name) : null;
      if (address != null && !address.getProtocol().equals("jrt") && !isAnnotation(name)) {
        byte[] bytes = read(address);
        files.put(name, bytes);
        if (name.endsWith(CLASS)) {
          addReferences(bytes, pending);
        }
      }
    }
  }

  /** Returns whether a class is one of the annotations that only the compiler reads. */
  private static boolean isAnnotation(String name) {
    return Stream.of("org/jspecify/", "com/google/errorprone/", "com/google/j2objc/")
        .anyMatch(name::startsWith);
  }

  private static void addReferences(byte[] type, Deque<String> pending) {
    ClassReader reader = new ClassReader(type);
    for (int i = 1; i < reader.getItemCount(); i++) {
      int offset = reader.getItem(i);
      if (offset > 0 && type[offset - 1] == UTF8) {
        int length = reader.readUnsignedShort(offset);
        Matcher names =
            CLASS_NAME.matcher(new String(type, offset + 2, length, StandardCharsets.ISO_8859_1));
        while (names.find()) {
          pending.push(names.group().replace('.', '/') + CLASS);
        }
      }
    }
  }

  /** Adds the licences and notices of the jar that contains {@code member} to a folder. */
  void addNotices(String member, String folder) throws IOException {
    if (address(member).openConnection() instanceof JarURLConnection connection) {
      for (String name : namesBeside(member)) {
        if (name.matches("META-INF/[^/]*(LICENSE|NOTICE)[^/]*")) {
          try (InputStream in = connection.getJarFile().getInputStream(new JarEntry(name))) {
            files.put(name.replace("META-INF/", folder), in.readAllBytes());
          }
        }
      }
    }
  }

  /** Returns the names of all files in the jar or folder that contains {@code member}. */
  private List<String> namesBeside(String member) throws IOException {
    URL address = address(member);
    if (address.openConnection() instanceof JarURLConnection connection) {
      return connection.getJarFile().stream()
          .filter(entry -> !entry.isDirectory())
          .map(JarEntry::getName)
          .toList();
    }
    try {
      String file = Path.of(address.toURI()).toString();
      Path root = Path.of(file.substring(0, file.length() - member.length()));
      try (Stream<Path> tree = Files.walk(root)) {
        return tree.filter(Files::isRegularFile)
            .map(path -> root.relativize(path).toString().replace(File.separatorChar, '/'))
            .toList();
      }
    } catch (URISyntaxException e) {
      throw new IOException(e);
    }
  }

  /** Returns the content of a file on the class path. */
  byte[] read(String name) throws IOException {
    return read(address(name));
  }

  private URL address(String name) {
    return Objects.requireNonNull(loader.getResource(name), name);
  }

  private static byte[] read(URL address) throws IOException {
    try (InputStream in = address.openStream()) {
      return in.readAllBytes();
    }
  }
}
