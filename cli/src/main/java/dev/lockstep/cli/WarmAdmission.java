package dev.lockstep.cli;

import dev.lockstep.tlc.Tlc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides whether a validation has the same result in this process as in the one that asks. */
final class WarmAdmission {

  /**
   * The TLC in use is one for the whole process. And a validation goes on if its client is ended,
   * so it must not write files.
   */
  private static final List<String> DECLINED_OPTIONS =
      List.of("--tlc", "--junit", "--report", "--shrink", "--emit");

  private static final Set<String> SETTINGS =
      Set.of(
          Tlc.VARIABLE,
          "LOCKSTEP_JAVA_OPTS",
          "JAVA_TOOL_OPTIONS",
          "JDK_JAVA_OPTIONS",
          "_JAVA_OPTIONS");

  /** What every shell on the way changes. */
  private static final Set<String> BOOKKEEPING =
      Set.of("_", "SHLVL", "PWD", "OLDPWD", "COLUMNS", "LINES", WarmClient.VARIABLE);

  private final Map<String, String> environment;
  private final WarmRequest start;

  /**
   * Creates it.
   *
   * @param environment that of this process, with {@value Tlc#VARIABLE} naming the TLC in use
   */
  WarmAdmission(Map<String, String> environment) {
    this.environment = Map.copyOf(environment);
    this.start = WarmRequest.of(List.of(), "", this.environment);
  }

  /** Returns what speaks against a request, as the end of a sentence. */
  Optional<String> objection(WarmRequest request) {
    List<String> words = request.words();
    if (!request.program().equals(start.program())) {
      return Optional.of("it had another build of lockstep, or another Java, catalog or locale");
    }
    if (!request.folder().equals(start.folder())) {
      return Optional.of("it ran in another folder");
    }
    if (!request.files().equals(WarmRequest.of(words, "", environment).files())) {
      return Optional.of("it named a file that only its own process has");
    }
    if (words.stream().anyMatch(word -> word.startsWith("@"))) {
      return Optional.of("it had its arguments in a file");
    }
    return DECLINED_OPTIONS.stream()
        .filter(option -> !values(words, option).isEmpty())
        .findFirst()
        .map(option -> "it had the option " + option)
        .or(() -> otherVariable(request).map(name -> "it had another value of " + name));
  }

  private Optional<String> otherVariable(WarmRequest request) {
    Map<String, String> theirs = request.environment();
    boolean isRead = mayReadEnvironment(request.words());
    return Stream.concat(theirs.keySet().stream(), environment.keySet().stream())
        .filter(name -> isRead ? !BOOKKEEPING.contains(name) : SETTINGS.contains(name))
        .filter(name -> !Optional.ofNullable(theirs.get(name)).equals(own(name)))
        .sorted()
        .findFirst();
  }

  private Optional<String> own(String variable) {
    return Optional.ofNullable(environment.get(variable));
  }

  /** Only operators in Java can, and none of those of the bundled TLC does. */
  private boolean mayReadEnvironment(List<String> words) {
    return own(Tlc.VARIABLE).isPresent()
        || own("LOCKSTEP_SPECS").isPresent()
        || !values(words, "--path").isEmpty()
        || values(words, "--spec").stream().anyMatch(WarmAdmission::mayHaveOperators);
  }

  private static boolean mayHaveOperators(String spec) {
    try (Stream<Path> beside = Files.list(Path.of(spec).toAbsolutePath().resolveSibling("."))) {
      return beside.anyMatch(file -> file.toString().endsWith(".class") || file.endsWith("tlc2"));
    } catch (IOException | UncheckedIOException | InvalidPathException e) {
      return true;
    }
  }

  /** Returns what may be values of an option; parsing the words would double the cost. */
  private static List<String> values(List<String> words, String option) {
    List<String> values = new ArrayList<>();
    for (int i = 0; i < words.size(); i++) {
      if (words.get(i).startsWith(option + "=")) {
        values.add(words.get(i).substring(option.length() + 1));
      } else if (words.get(i).equals(option) && i + 1 < words.size()) {
        values.add(words.get(i + 1));
      }
    }
    return values;
  }
}
