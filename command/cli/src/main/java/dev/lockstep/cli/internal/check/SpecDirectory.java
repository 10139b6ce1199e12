package dev.lockstep.cli.internal.check;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The modules of one directory, among which a configuration finds its own. */
final class SpecDirectory {

  private final List<Path> modules;

  /** The modules after which no configuration is named. */
  private final List<Path> unused;

  /** Lists the directory that contains a file. */
  SpecDirectory(Path file) throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.list(file.resolveSibling("."))) {
      files = all.map(other -> file.resolveSibling(nameOf(other))).sorted().toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    Set<String> used =
        files.stream()
            .filter(other -> isVisible(other, ".cfg"))
            .flatMap(config -> namesIn(config).stream())
            .collect(Collectors.toSet());
    modules = files.stream().filter(other -> isVisible(other, ".tla")).toList();
    unused = modules.stream().filter(module -> !used.contains(baseOf(module))).toList();
  }

  boolean hasModules() {
    return !modules.isEmpty();
  }

  /** Returns the only module, or else the longest with whose name the configuration's begins. */
  Optional<Path> moduleOf(Path config) {
    return modules.stream()
        .filter(module -> modules.size() == 1 || nameOf(config).startsWith(baseOf(module)))
        .max(Comparator.comparingInt(module -> baseOf(module).length()));
  }

  /**
   * Returns the other modules that a configuration may be meant for. If it is named like {@code
   * Module_small}, these are only the unused ones.
   */
  List<Path> rivalsOf(Path module, Path config) {
    if (baseOf(module).equals(baseOf(config))) {
      return List.of();
    }
    return (namesIn(config).contains(baseOf(module)) ? unused : modules)
        .stream().filter(other -> !other.equals(module)).toList();
  }

  /** Returns {@code A}, {@code A_b} and {@code A_b-c} for the file {@code A_b-c.cfg}. */
  private static List<String> namesIn(Path config) {
    String name = nameOf(config);
    List<String> names = new ArrayList<>();
    for (int end = 0; end < name.length(); end++) {
      if ("_-.".indexOf(name.charAt(end)) >= 0) {
        names.add(name.substring(0, end));
      }
    }
    return names;
  }

  /** Returns whether a name has this ending in either case, and does not begin with a dot. */
  static boolean isVisible(Path file, String ending) {
    return !nameOf(file).startsWith(".") && nameOf(file).toLowerCase(Locale.ROOT).endsWith(ending);
  }

  static String nameOf(Path file) {
    return String.valueOf(file.getFileName());
  }

  private static String baseOf(Path file) {
    return nameOf(file).substring(0, nameOf(file).lastIndexOf('.'));
  }
}
