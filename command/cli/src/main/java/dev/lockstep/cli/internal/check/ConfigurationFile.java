package dev.lockstep.cli.internal.check;

import static dev.lockstep.cli.internal.check.SpecDirectory.isVisible;
import static dev.lockstep.cli.internal.check.SpecDirectory.nameOf;

import dev.lockstep.catalog.internal.Nearest;
import dev.lockstep.cli.internal.error.InputException;
import dev.lockstep.cli.internal.option.SpecOptions;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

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
          "(?iU)(?:(?:^|[*#])\\s*(?<mark>\\w[\\w -]{5,7}\\w)\\s*:"
              + "|\\blockstep[\\s:;=-]+(?=(?:violates|module|slow)\\b))"
              + "(?=\\s*(?<demand>.*?)\\s*(?:(?:\\*\\)|\\\\\\*).*)?$)");

  /** Other programs have {@code .cfg} files too. Without these words, TLC has nothing to check. */
  private static final Pattern KEYWORD =
      Pattern.compile("\\b(SPECIFICATION|INIT|CONSTANTS?|INVARIANTS?|PROPERT(Y|IES))\\b");

  /**
   * Returns the configurations in a folder and in its visible subfolders, with their directories.
   */
  static SortedMap<Path, SpecDirectory> findIn(Path folder) throws InputException {
    SortedMap<Path, SpecDirectory> found = new TreeMap<>();
    Map<Path, SpecDirectory> directories = new HashMap<>();
    try {
      Files.walkFileTree(
          folder,
          Set.of(FileVisitOption.FOLLOW_LINKS),
          Integer.MAX_VALUE,
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path inner, BasicFileAttributes attributes) {
              return inner.equals(folder) || isVisible(inner, "")
                  ? FileVisitResult.CONTINUE
                  : FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path visited, BasicFileAttributes attributes)
                throws IOException {
              Path file = folder.toString().equals(".") ? visited.normalize() : visited;
              if (isVisible(file, ".cfg")) {
                SpecDirectory directory = directories.get(file.resolveSibling("."));
                if (directory == null) {
                  directory = new SpecDirectory(file);
                  directories.put(file.resolveSibling("."), directory);
                }
                if (isForTlc(file, directory)) {
                  found.put(file, directory);
                }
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
    return found;
  }

  /** Beside a module, even a file without keywords counts, because they may be misspelt. */
  private static boolean isForTlc(Path file, SpecDirectory directory) {
    try {
      String text = SpecSource.text(file);
      List<String> comments = text.lines().flatMap(line -> demandIn(line).stream()).toList();
      return !comments.contains("ignore")
          && (!comments.isEmpty() || directory.hasModules() || KEYWORD.matcher(text).find());
    } catch (IOException e) {
      // The check of this file reports the error.
      return true;
    }
  }

  /** Returns the text that follows {@code lockstep:} in a line, even if that word has a typo. */
  private static Optional<String> demandIn(String line) {
    return COMMENT
        .matcher(line)
        .results()
        .filter(
            match ->
                match.group("mark") == null
                    || Nearest.distance(match.group("mark"), "lockstep") <= 1)
        .map(match -> match.group("demand"))
        .findFirst();
  }

  /** Reads the comments of a configuration, and finds its module. */
  static ConfigurationFile read(Path file, SpecDirectory directory) throws InputException {
    Optional<Path> module = Optional.empty();
    Optional<String> violates = Optional.empty();
    boolean isSlow = false;
    try {
      List<String> lines = SpecSource.text(file).lines().toList();
      for (int i = 0; i < lines.size(); i++) {
        Optional<String> demand = demandIn(lines.get(i));
        if (demand.isEmpty()) {
          continue;
        }
        String[] words = demand.get().split("(?U)\\s+", 2);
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
      Path root =
          module
              .or(() -> directory.moduleOf(file))
              .orElseThrow(
                  () ->
                      InputException.in(file, "the module of this configuration is unknown")
                          .hint(NAME_THE_MODULE.formatted("My.tla")));
      if (SpecOptions.isInProtocolFolder(root)) {
        throw InputException.in(file, "this model belongs to a protocol, which has a models.json")
            .hint("Check the protocol by its name.");
      }
      List<Path> rivals = module.isPresent() ? List.of() : directory.rivalsOf(root, file);
      return new ConfigurationFile(file, root, rivals, violates, isSlow);
    } catch (SpecException e) {
      throw InputException.of(e);
    } catch (IOException e) {
      throw InputException.ofFile(file, e);
    }
  }

  /** Returns the error for a configuration that also loads with a rival. */
  InputException alsoFits(Path rival) {
    return InputException.in(
            file,
            "this configuration may be meant for %s or for %s"
                .formatted(nameOf(module), nameOf(rival)))
        .hint(NAME_THE_MODULE.formatted(nameOf(module)));
  }
}
