package dev.lockstep.cli.internal.check;

import dev.lockstep.cli.internal.error.InputException;
import dev.lockstep.cli.internal.option.SpecOptions;
import dev.lockstep.tlc.SpecSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A configuration in a user's folder, with its module and with what its comments demand.
 *
 * @param rivals the other modules that the file may be meant for, if its name does not settle that
 * @param violates the property that the model must violate
 * @param isSlow whether the model is checked only on request
 */
record ConfigurationFile(
    Path file, Path module, List<Path> rivals, Optional<String> violates, boolean isSlow) {

  /** This also matches near misses, because a comment that is ignored could hide a failure. */
  private static final Pattern COMMENT =
      Pattern.compile(
          "(?i)\\blockstep(?:\\s*:|(?=\\s+(?:violates|module|slow)\\b))(.*?)(?:\\*\\).*)?$");

  /** Other programs have {@code .cfg} files too. Without these words, TLC has nothing to check. */
  private static final Pattern KEYWORD =
      Pattern.compile("\\b(SPECIFICATION|INIT|CONSTANTS?)\\b|\\\\\\*");

  /**
   * Returns the configurations in a folder and in its visible subfolders, sorted by their paths.
   */
  static List<Path> findIn(Path folder) throws InputException {
    List<Path> found = new ArrayList<>();
    try {
      Files.walkFileTree(
          folder,
          Set.of(FileVisitOption.FOLLOW_LINKS),
          Integer.MAX_VALUE,
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path inner, BasicFileAttributes attributes) {
              return inner.equals(folder) || !nameOf(inner).startsWith(".")
                  ? FileVisitResult.CONTINUE
                  : FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
              if (nameOf(file).endsWith(".cfg") && isForTlc(file)) {
                found.add(folder.toString().equals(".") ? file.normalize() : file);
              }
              return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
              return e instanceof FileSystemLoopException
                  ? FileVisitResult.CONTINUE
                  : super.visitFileFailed(file, e);
            }
          });
    } catch (IOException e) {
      throw InputException.ofFile(folder, e);
    }
    return found.stream().sorted().toList();
  }

  private static boolean isForTlc(Path file) {
    try {
      return Files.exists(file.resolveSibling(baseOf(file) + ".tla"))
          || KEYWORD.matcher(SpecSource.text(file)).find();
    } catch (IOException e) {
      // The check of this file reports the error.
      return true;
    }
  }

  /** Reads the comments of a configuration, and finds its module. */
  static ConfigurationFile read(Path file) throws InputException {
    Optional<Path> module = Optional.empty();
    Optional<String> violates = Optional.empty();
    boolean isSlow = false;
    try {
      List<String> lines = SpecSource.text(file).lines().toList();
      for (int i = 0; i < lines.size(); i++) {
        Matcher comment = COMMENT.matcher(lines.get(i));
        if (!comment.find()) {
          continue;
        }
        String[] words = comment.group(1).strip().split("\\s+", 2);
        if (words.length == 1 && words[0].equals("slow")) {
          isSlow = true;
        } else if (words.length == 2 && words[0].equals("violates") && violates.isEmpty()) {
          violates = Optional.of(words[1]);
        } else if (words.length == 2 && words[0].equals("module") && module.isEmpty()) {
          module = Optional.of(file.resolveSibling(words[1].replaceFirst("\\.tla$", "") + ".tla"));
        } else {
          throw InputException.at(file.toString(), i + 1, 0, "this comment is unknown or repeated")
              .hint("After `lockstep:`, write `violates PROPERTY`, `module NAME` or `slow`.");
        }
      }
      Path root = module.isPresent() ? module.get() : moduleOf(file);
      if (SpecOptions.isInProtocolFolder(root)) {
        throw InputException.in(file, "this model belongs to a protocol, which has a models.json")
            .hint("Check the protocol by its name.");
      }
      boolean isNamed = module.isPresent() || baseOf(root).equals(baseOf(file));
      return new ConfigurationFile(
          file, root, isNamed ? List.of() : rivalsOf(root), violates, isSlow);
    } catch (IOException e) {
      throw InputException.ofFile(file, e);
    }
  }

  /**
   * Returns the only module beside a file, or else the longest with whose name the file's begins.
   */
  private static Path moduleOf(Path file) throws IOException, InputException {
    List<Path> modules = siblings(file, ".tla");
    return modules.stream()
        .filter(module -> modules.size() == 1 || baseOf(file).startsWith(baseOf(module)))
        .max(Comparator.comparingInt(module -> baseOf(module).length()))
        .orElseThrow(() -> unknownModule(file, Path.of("My.tla")));
  }

  /** Returns the modules beside one that are unrelated to it, and that have no configuration. */
  private static List<Path> rivalsOf(Path module) throws IOException {
    List<Path> configs = siblings(module, ".cfg");
    List<Path> rivals = new ArrayList<>();
    for (Path other : siblings(module, ".tla")) {
      if (configs.stream().noneMatch(config -> baseOf(config).startsWith(baseOf(other)))
          && !mentions(module, other)
          && !mentions(other, module)) {
        rivals.add(other);
      }
    }
    return rivals;
  }

  private static boolean mentions(Path module, Path other) throws IOException {
    return List.of(SpecSource.text(module).split("\\W+", -1)).contains(baseOf(other));
  }

  /** Returns the error for a configuration that has to name its module. */
  static InputException unknownModule(Path file, Path candidate) {
    return InputException.in(file, "the module of this configuration is unknown")
        .hint(
            "Name it in a comment, as in `\\* lockstep: module %s`.".formatted(nameOf(candidate)));
  }

  private static List<Path> siblings(Path file, String extension) throws IOException {
    try (Stream<Path> all = Files.list(file.resolveSibling("."))) {
      return all.map(ConfigurationFile::nameOf)
          .filter(name -> name.endsWith(extension))
          .sorted()
          .map(file::resolveSibling)
          .toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private static String nameOf(Path file) {
    return String.valueOf(file.getFileName());
  }

  private static String baseOf(Path file) {
    return nameOf(file).substring(0, nameOf(file).lastIndexOf('.'));
  }
}
