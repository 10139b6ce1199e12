package dev.lockstep.cli.internal.check;

import dev.lockstep.catalog.internal.Nearest;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

  /** The modules after which a configuration is named. */
  private final Set<Path> used;

  /** Lists the directory that contains a file. */
  SpecDirectory(Path file) throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.list(file.resolveSibling("."))) {
      files = all.map(other -> file.resolveSibling(nameOf(other))).sorted().toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    modules = files.stream().filter(other -> isVisible(other, ".tla")).toList();
    used =
        files.stream()
            .filter(other -> isVisible(other, ".cfg"))
            .flatMap(config -> moduleOf(config).stream())
            .collect(Collectors.toSet());
  }

  boolean hasModules() {
    return !modules.isEmpty();
  }

  /**
   * Returns the only module, or else the longest with whose name the configuration's begins. There
   * is none if a longer name differs from that beginning only in case or separators.
   */
  Optional<Path> moduleOf(Path config) {
    if (modules.size() == 1) {
      return Optional.of(modules.getFirst());
    }
    String name = nameOf(config);
    Comparator<Path> best =
        Comparator.comparing((Path module) -> baseOf(module).equals(baseOf(config)))
            .thenComparingInt(module -> Nearest.normalise(baseOf(module)).length())
            .thenComparing(module -> name.startsWith(baseOf(module)));
    String letters = Nearest.normalise(baseOf(config));
    return modules.stream()
        .filter(module -> letters.startsWith(Nearest.normalise(baseOf(module))))
        .max(best)
        .filter(module -> name.startsWith(baseOf(module)));
  }

  /**
   * Returns the other modules that a configuration may be meant for. These are the modules without
   * a configuration and, unless it is named like {@code Module_small}, those whose names it may
   * misspell.
   *
   * @throws SpecException if the name may be that of a module whose file is misnamed
   */
  List<Path> rivalsOf(Path module, Path config) throws SpecException {
    String base = baseOf(module);
    if (base.equals(baseOf(config))) {
      return List.of();
    }
    boolean isSeparated =
        Stream.of("_", "-", ".").anyMatch(sign -> nameOf(config).startsWith(base + sign));
    List<Path> rivals =
        modules.stream()
            .filter(other -> !other.equals(module))
            .filter(
                other -> !used.contains(other) || (!isSeparated && baseOf(other).startsWith(base)))
            .toList();
    if (!isSeparated) {
      for (Path rival : rivals) {
        SpecSource.ofModule(rival, List.of());
      }
    }
    return rivals;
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
