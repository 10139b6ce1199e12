package dev.lockstep.tlc.engine.internal.loading;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the modules that follow the root module in its file, which TLC 1.8 allows. */
final class AppendedModules {

  private AppendedModules() {}

  /**
   * Returns the text of an appended module. The text before it is replaced by empty lines, so that
   * its lines have the same numbers as in the file.
   */
  static Optional<String> find(String module, String file) {
    Matcher found =
        Pattern.compile("(?ms)^(-{4,}\\h*MODULE\\h+" + Pattern.quote(module) + "\\h*-{3,}.*)")
            .matcher(file);
    int endOfRoot = file.indexOf("\n====");
    if (endOfRoot < 0 || !found.find(endOfRoot)) {
      return Optional.empty();
    }
    int lines = (int) file.substring(0, found.start(1)).lines().count();
    Matcher end = Pattern.compile("(?m)^====.*").matcher(found.group(1));
    String text = end.find() ? found.group(1).substring(0, end.end()) : found.group(1);
    return Optional.of("\n".repeat(lines) + text + "\n");
  }
}
