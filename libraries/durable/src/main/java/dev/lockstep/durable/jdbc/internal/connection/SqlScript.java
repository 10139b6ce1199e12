package dev.lockstep.durable.jdbc.internal.connection;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** Recognises the statements that end a transaction, so that they can be refused beforehand. */
final class SqlScript {

  private static final String QUOTED = "(?s)'[^']*+'?|\"[^\"]*+\"?|--[^\\n\\r]*+|";
  private static final String COMMENT = "/\\*.*?(?:\\*/|\\z)";
  private static final String NESTED_COMMENT = "/\\*(?:" + COMMENT + "|(?!\\*/).)*+(?:\\*/)?";
  private static final String DOLLAR_QUOTED = "|(?<![\\w$])(\\$\\w*+\\$).*?(?:\\1|\\z)";

  // The literals, quoted names and comments of each database.
  private static final Pattern QUOTED_ON_SQLITE =
      Pattern.compile(QUOTED + COMMENT + "|`[^`]*+`?|\\[[^]]*+]?");
  private static final Pattern QUOTED_ON_H2 =
      Pattern.compile(QUOTED + NESTED_COMMENT + DOLLAR_QUOTED + "|`[^`]*+`?|//[^\\n\\r]*+");
  private static final Pattern QUOTED_ON_POSTGRESQL =
      Pattern.compile(
          QUOTED + NESTED_COMMENT + DOLLAR_QUOTED + "|\\b[eE]'(?:[^'\\\\]++|\\\\.|'')*+'?");

  private static final Pattern COMMON = Pattern.compile("(?i)(SELECT|INSERT|UPDATE|DELETE)\\b");

  private static final Pattern ENDING =
      Pattern.compile(
          "(?is)(COMMIT|ROLLBACK|END|ABORT)\\b(?!.*\\bTO\\b)|SET\\s++AUTOCOMMIT[\\s=]++(TRUE|ON|1)");

  /** The start of a trigger or a function whose body is not quoted, and is closed by END. */
  private static final Pattern WITH_BODY = Pattern.compile("(?is)CREATE\\b.*\\bBEGIN\\b");

  /** The settings for which H2 does not commit ({@code org.h2.command.dml.Set}). */
  private static final Pattern TRANSACTIONAL_SETTING =
      Pattern.compile(
          "(?i)SET\\s*+(@|AUTOCOMMIT|CATALOG|CLUSTER|LAZY_QUERY|(LOCK|QUERY|STATEMENT)_TIMEOUT"
              + "|NAMES|NON_KEYWORDS|RETENTION_TIME|SCHEMA|SEARCH_PATH|THROTTLE|TIME|TRACE_LEVEL"
              + "|TRUNCATE_LARGE|VARIABLE_BINARY|WRITE_DELAY)");

  private static final Pattern COMMITTING_ON_H2 =
      Pattern.compile(
          "(?is)(?!ALTER\\s++SEQUENCE\\b|.*\\bTEMP(ORARY)?\\b.*\\bTRANSACTIONAL\\b)"
              + "(CREATE|DECLARE|ALTER|DROP|TRUNCATE|COMMENT|GRANT|REVOKE|ANALYZE|REFRESH|SCRIPT"
              + "|SET)\\b");

  private static final Pattern RUNSCRIPT = Pattern.compile("(?i)RUNSCRIPT\\b");

  private SqlScript() {}

  /** Splits a script. No statement in the result begins with a comment or with white space. */
  static List<String> statements(String sql, SqlDialect dialect) {
    if (sql.indexOf(';') < 0 && COMMON.matcher(sql).lookingAt()) {
      return List.of(sql);
    }
    Pattern quoted =
        switch (dialect) {
          case SQLITE -> QUOTED_ON_SQLITE;
          case H2, OLD_H2 -> QUOTED_ON_H2;
          case POSTGRESQL -> QUOTED_ON_POSTGRESQL;
        };
    return Arrays.stream(quoted.matcher(sql).replaceAll(" ").split(";", -1))
        .map(String::strip)
        .filter(statement -> !statement.isEmpty())
        .toList();
  }

  /** Returns whether one of the statements is sure to commit or roll back. */
  static boolean endsTransaction(List<String> statements) {
    boolean isInBody = false;
    for (String statement : statements) {
      if (isInBody) {
        isInBody = !statement.equalsIgnoreCase("END");
      } else if (ENDING.matcher(statement).lookingAt()) {
        return true;
      } else {
        isInBody = WITH_BODY.matcher(statement).lookingAt();
      }
    }
    return false;
  }

  /** Returns whether a statement is a data definition or a setting for which H2 commits. */
  static boolean commitsOnH2(String statement) {
    return !COMMON.matcher(statement).lookingAt()
        && !TRANSACTIONAL_SETTING.matcher(statement).lookingAt()
        && COMMITTING_ON_H2.matcher(statement).lookingAt();
  }

  /**
   * Returns the position of the changes that follow the last data definition of a script for H2, or
   * 0 if there are none. H2 commits at the end of a script that begins with a definition.
   */
  static int changesAfterDefinitions(String sql) {
    if (sql.indexOf(';') < 0) {
      return 0;
    }
    String blanked =
        QUOTED_ON_H2.matcher(sql).replaceAll(each -> " ".repeat(each.group().length()));
    int position = 0;
    int afterDefinition = 0;
    boolean hasChanges = false;
    for (String part : blanked.split(";", -1)) {
      position += part.length() + 1;
      if (commitsOnH2(part.strip())) {
        afterDefinition = position;
        hasChanges = false;
      } else {
        hasChanges |= !part.isBlank();
      }
    }
    return hasChanges ? afterDefinition : 0;
  }

  /** Returns whether H2 might commit changes that the statements themselves make. */
  static boolean commitsOwnChangesOnH2(List<String> statements) {
    boolean mayHaveChanges = false;
    for (String statement : statements) {
      boolean commits = commitsOnH2(statement);
      if ((commits && mayHaveChanges) || RUNSCRIPT.matcher(statement).lookingAt()) {
        return true;
      }
      mayHaveChanges |= !commits && !TRANSACTIONAL_SETTING.matcher(statement).lookingAt();
    }
    return false;
  }
}
