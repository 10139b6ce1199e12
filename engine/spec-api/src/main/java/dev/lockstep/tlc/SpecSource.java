package dev.lockstep.tlc;

import dev.lockstep.common.internal.text.TextInput;
import dev.lockstep.tlc.internal.AbsolutePaths;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The input from which a spec is loaded: the root module, the search path for modules, and the
 * configuration.
 *
 * @param module the name of the root module, without {@code .tla}
 * @param directories the directories and jars that are searched for modules and for operators
 *     written in Java. They are searched in order, and before TLC's standard modules
 * @param configName the name of the configuration in messages, which is a file name or a
 *     description
 * @param config the text of the configuration
 */
public record SpecSource(String module, List<Path> directories, String configName, String config) {

  private static final String EXTENSION = ".tla";
  private static final Pattern HEADER = Pattern.compile("----+[ \\t]*MODULE\\s+(\\w+)\\s*----+");

  /** Copies the directories. */
  public SpecSource {
    directories = List.copyOf(directories);
  }

  /**
   * Creates a source from a module and a configuration file.
   *
   * @param tla the root module. The modules that it extends or instantiates are looked for in its
   *     directory first
   * @param cfg the configuration
   * @param path further directories and jars with modules
   * @throws SpecException if a file is missing or is a directory, or if the name of the module
   *     differs from the name of its file
   */
  public static SpecSource ofFiles(Path tla, Path cfg, List<Path> path) throws SpecException {
    return of(tla, read(tla, "the module"), path, cfg.toString(), read(cfg, "the configuration"));
  }

  /**
   * Creates a source from a module, with an empty configuration.
   *
   * @throws SpecException in the same cases as {@link #ofFiles}
   */
  public static SpecSource ofModule(Path tla, List<Path> path) throws SpecException {
    return of(tla, read(tla, "the module"), path, "the configuration", "");
  }

  private static SpecSource of(
      Path tla, String text, List<Path> path, String configName, String config)
      throws SpecException {
    String fileName = String.valueOf(tla.getFileName());
    if (!fileName.endsWith(EXTENSION)) {
      throw new SpecException(
          tla.toString(), 0, 0, "a module's file ends in .tla, but this is " + tla, null);
    }
    String module = fileName.substring(0, fileName.length() - EXTENSION.length());
    checkHeader(tla, text, module);
    List<Path> directories = new ArrayList<>();
    directories.add(AbsolutePaths.of(tla).getParent());
    for (Path directory : path) {
      if (!Files.isDirectory(directory) && !isJar(directory)) {
        throw new SpecException(
            directory.toString(),
            0,
            0,
            Files.exists(directory)
                ? directory + " is neither a directory nor a jar"
                : "there is no directory " + directory,
            null);
      }
      directories.add(AbsolutePaths.of(directory));
    }
    return new SpecSource(module, directories, configName, config);
  }

  private static String read(Path file, String description) throws SpecException {
    String name = file.toString();
    if (Files.isDirectory(file)) {
      throw new SpecException(
          name, 0, 0, description + " should be a file, but " + name + " is a directory", null);
    }
    if (!Files.exists(file)) {
      throw new SpecException(name, 0, 0, "there is no file " + name + " for " + description, null);
    }
    try {
      return text(file);
    } catch (IOException e) {
      throw new SpecException(name, 0, 0, "cannot read " + name + ": " + e.getMessage(), e);
    }
  }

  /**
   * Returns whether a file is a jar or zip file, which the search path accepts in place of a
   * directory.
   */
  public static boolean isJar(Path file) {
    String name = file.toString().toLowerCase(Locale.ROOT);
    return (name.endsWith(".jar") || name.endsWith(".zip")) && Files.isRegularFile(file);
  }

  /**
   * Returns the text of a module or a configuration, without any byte-order mark. The encoding is
   * that of the mark, or else UTF-8.
   */
  public static String text(Path file) throws IOException {
    return TextInput.decode(Files.readAllBytes(file));
  }

  /** Returns whether a file is in UTF-8, the only encoding that TLC reads. */
  public static boolean isUtf8(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    return TextInput.charsetOf(bytes).equals(StandardCharsets.UTF_8)
        && TextInput.decodeWithErrors(bytes).invalid().isEmpty();
  }

  private static void checkHeader(Path tla, String text, String module) throws SpecException {
    Matcher header = HEADER.matcher(text);
    if (header.find() && !header.group(1).equals(module)) {
      String before = text.substring(0, header.start(1));
      int line = 1 + (int) before.chars().filter(c -> c == '\n').count();
      int column = before.length() - before.lastIndexOf('\n');
      throw new SpecException(
          tla.toString(),
          line,
          column,
          "the module is called %s, but its file is %s: rename one of the two"
              .formatted(header.group(1), tla.getFileName()),
          null);
    }
  }
}
