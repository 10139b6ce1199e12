package dev.lockstep.cli.internal.check;

import dev.lockstep.cli.internal.error.InputException;
import dev.lockstep.cli.internal.option.SpecOptions;
import dev.lockstep.tlc.SpecSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A configuration in a user's folder, with its module and with what its comments demand.
 *
 * @param violates the property that the model must violate
 * @param isSlow whether the model is checked only on request
 */
record ConfigurationFile(Path file, Path module, Optional<String> violates, boolean isSlow) {

  private static final Pattern COMMENT = Pattern.compile("\\\\\\*\\s*lockstep:(.*)");

  /** Other programs have {@code .cfg} files too. Without these words, TLC has nothing to check. */
  private static final Pattern KEYWORD =
      Pattern.compile("\\b(SPECIFICATION|INIT|CONSTANTS?)\\b|\\\\\\*");

  /**
   * Returns the configurations in a folder and in its visible subfolders, sorted by their paths.
   */
  static List<Path> findIn(Path folder) throws InputException {
    List<Path> found = new ArrayList<>();
    try {
      Path start = folder.toRealPath();
      Files.walkFileTree(
          start,
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path inner, BasicFileAttributes attributes) {
              return inner.equals(start) || !nameOf(inner).startsWith(".")
                  ? FileVisitResult.CONTINUE
                  : FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
              if (nameOf(file).endsWith(".cfg") && isForTlc(file)) {
                Path inner = start.relativize(file);
                found.add(folder.toString().equals(".") ? inner : folder.resolve(inner));
              }
              return FileVisitResult.CONTINUE;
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
      return new ConfigurationFile(file, root, violates, isSlow);
    } catch (IOException e) {
      throw InputException.ofFile(file, e);
    }
  }

  /**
   * Returns the only module beside a file, or else the longest with whose name the file's begins.
   */
  private static Path moduleOf(Path file) throws IOException, InputException {
    List<Path> modules;
    try (Stream<Path> siblings = Files.list(file.resolveSibling("."))) {
      modules =
          siblings
              .map(ConfigurationFile::nameOf)
              .filter(name -> name.endsWith(".tla"))
              .map(file::resolveSibling)
              .toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    return modules.stream()
        .filter(module -> modules.size() == 1 || baseOf(file).startsWith(baseOf(module)))
        .max(Comparator.comparingInt(module -> baseOf(module).length()))
        .orElseThrow(
            () ->
                InputException.in(file, "the module of this configuration is unknown")
                    .hint("Name it in a comment, as in `\\* lockstep: module ../My.tla`."));
  }

  private static String nameOf(Path file) {
    return String.valueOf(file.getFileName());
  }

  private static String baseOf(Path file) {
    return nameOf(file).substring(0, nameOf(file).lastIndexOf('.'));
  }
}
