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
import java.util.Locale;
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

  private static final String NAME_THE_MODULE =
      "Name the module in a comment, as in `\\* lockstep: module %s`.";

  /** This also matches near misses, because a comment that is ignored could hide a failure. */
  private static final Pattern COMMENT =
      Pattern.compile(
          "(?iU)(?:(?:^|[*#])\\s*lockstep\\s*:|\\blockstep[\\s-]+(?=(?:violates|module|slow)\\b))"
              + "\\s*(.*?)\\s*(?:(?:\\*\\)|\\\\\\*).*)?$");

  /** Other programs have {@code .cfg} files too. Without these words, TLC has nothing to check. */
  private static final Pattern KEYWORD =
      Pattern.compile("\\b(SPECIFICATION|INIT|CONSTANTS?|INVARIANTS?|PROPERT(Y|IES))\\b");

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
              return inner.equals(folder) || isVisible(inner)
                  ? FileVisitResult.CONTINUE
                  : FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
              if (isVisible(file) && endsWith(file, ".cfg") && isForTlc(file)) {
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

  /** Beside a module, even a file without keywords counts, because they may be misspelt. */
  private static boolean isForTlc(Path file) {
    try {
      String text = SpecSource.text(file);
      List<String> comments =
          text.lines().map(COMMENT::matcher).filter(Matcher::find).map(m -> m.group(1)).toList();
      return !comments.contains("ignore")
          && (!comments.isEmpty()
              || KEYWORD.matcher(text).find()
              || !siblings(file, ".tla").isEmpty());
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
        String[] words = comment.group(1).split("(?U)\\s+", 2);
        if (words.length == 1 && words[0].equals("slow")) {
          isSlow = true;
        } else if (words.length == 2 && words[0].equals("violates") && violates.isEmpty()) {
          violates = Optional.of(words[1]);
        } else if (words.length == 2 && words[0].equals("module") && module.isEmpty()) {
          module = Optional.of(file.resolveSibling(words[1].replaceFirst("\\.tla$", "") + ".tla"));
        } else {
          throw InputException.at(file.toString(), i + 1, 0, "this comment is unknown or repeated")
              .hint(
                  "After `lockstep:`, write `violates PROPERTY`, `module NAME`, `slow` or"
                      + " `ignore`.");
        }
      }
      Path root = module.isPresent() ? module.get() : moduleOf(file);
      if (SpecOptions.isInProtocolFolder(root)) {
        throw InputException.in(file, "this model belongs to a protocol, which has a models.json")
            .hint("Check the protocol by its name.");
      }
      boolean isNamed = module.isPresent() || baseOf(root).equals(baseOf(file));
      return new ConfigurationFile(
          file, root, isNamed ? List.of() : rivalsOf(root, file), violates, isSlow);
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
        .orElseThrow(
            () ->
                InputException.in(file, "the module of this configuration is unknown")
                    .hint(NAME_THE_MODULE.formatted("My.tla")));
  }

  /**
   * Returns the other modules that a configuration may be meant for. They are unrelated to the
   * module that its name suggests. If it is named like {@code Module_small}, they are also unused.
   */
  private static List<Path> rivalsOf(Path module, Path file) throws IOException, InputException {
    List<Path> configs = isNamedAfter(file, module) ? siblings(module, ".cfg") : List.of();
    List<Path> rivals = new ArrayList<>();
    for (Path other : siblings(module, ".tla")) {
      if (!baseOf(other).equals(baseOf(module))
          && configs.stream().noneMatch(config -> isNamedAfter(config, other))
          && !imports(module, other)
          && !imports(other, module)) {
        rivals.add(other);
      }
    }
    return rivals;
  }

  private static boolean isNamedAfter(Path config, Path module) {
    return baseOf(config).matches(Pattern.quote(baseOf(module)) + "([-_.].*)?");
  }

  private static boolean imports(Path module, Path other) throws InputException {
    String name = Pattern.quote(baseOf(other));
    try {
      return Pattern.compile("\\b(INSTANCE\\s+|EXTENDS\\s+(\\w+\\s*,\\s*)*)" + name + "\\b")
          .matcher(SpecSource.text(module))
          .find();
    } catch (IOException e) {
      throw InputException.ofFile(module, e);
    }
  }

  /** Returns the error for a configuration that also loads with a rival. */
  InputException alsoFits(Path rival) {
    String problem = "this configuration may be meant for %s or for %s";
    return InputException.in(file, problem.formatted(nameOf(module), nameOf(rival)))
        .hint(NAME_THE_MODULE.formatted(nameOf(module)));
  }

  private static List<Path> siblings(Path file, String extension) throws IOException {
    try (Stream<Path> all = Files.list(file.resolveSibling("."))) {
      return all.filter(other -> isVisible(other) && endsWith(other, extension))
          .map(ConfigurationFile::nameOf)
          .sorted()
          .map(file::resolveSibling)
          .toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private static boolean isVisible(Path file) {
    return !nameOf(file).startsWith(".");
  }

  private static boolean endsWith(Path file, String extension) {
    return nameOf(file).toLowerCase(Locale.ROOT).endsWith(extension);
  }

  private static String nameOf(Path file) {
    return String.valueOf(file.getFileName());
  }

  private static String baseOf(Path file) {
    return nameOf(file).substring(0, nameOf(file).lastIndexOf('.'));
  }
}
