package dev.lockstep.durable.jdbc.internal.connection;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a script by the rules of the section "Lexical Structure" in PostgreSQL's manual. */
final class PostgresScript {

  /** Matches a quoted text, a line comment or the start of a block comment. */
  private static final Pattern QUOTED_OR_COMMENT =
      Pattern.compile(
          "(?s)(?<![\\w$\\P{ASCII}])(?:[Ee]'(?:[^'\\\\]++|\\\\.|'\\s*+')*+'"
              + "|(\\$(?!\\d)[\\w\\P{ASCII}]*+\\$).*?\\1)"
              + "|'[^']*+'|\"[^\"]*+\"|--[^\\n\\r]*+|/\\*");

  private static final Pattern COMMENT_DELIMITER = Pattern.compile("/\\*|\\*/");

  /** Leaves out END, which also closes the body of a function. The guard refuses that commit. */
  private static final Pattern ENDING =
      Pattern.compile("(?i)(?:\\A|;)\\s*+(?:COMMIT|ABORT|ROLLBACK(?![^;]*\\bTO\\b))\\b");

  private PostgresScript() {}

  /** Returns whether a statement of the script commits or rolls back the whole transaction. */
  static boolean endsTransaction(String script) {
    StringBuilder code = new StringBuilder();
    Matcher skipped = QUOTED_OR_COMMENT.matcher(script);
    int at = 0;
    while (skipped.find(at)) {
      code.append(script, at, skipped.start()).append(' ');
      at = script.startsWith("/*", skipped.start()) ? endOfComment(script, skipped) : skipped.end();
    }
    return ENDING.matcher(code.append(script, at, script.length())).find();
  }

  private static int endOfComment(String script, Matcher start) {
    Matcher delimiter = COMMENT_DELIMITER.matcher(script).region(start.end(), script.length());
    // Block comments nest.
    for (int depth = 1; delimiter.find(); ) {
      depth += delimiter.group().equals("/*") ? 1 : -1;
      if (depth == 0) {
        return delimiter.end();
      }
    }
    return script.length();
  }
}
