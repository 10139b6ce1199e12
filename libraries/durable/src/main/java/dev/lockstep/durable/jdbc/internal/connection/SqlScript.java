package dev.lockstep.durable.jdbc.internal.connection;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** Recognises the statements that end a transaction, so that they can be refused beforehand. */
final class SqlScript {

  /** The literals, quoted names and comments of H2 and SQLite. */
  private static final Pattern QUOTED =
      Pattern.compile(
          "(?s)'[^']*+'?|\"[^\"]*+\"?|`[^`]*+`?|(?:--|//)[^\\n]*+|/\\*.*?(?:\\*/|\\z)"
              + "|(?<!\\w)\\$\\$.*?(?:\\$\\$|\\z)");

  private static final String END = "(\\s++(WORK|TRANSACTION))?[\\s;]*+";

  /** In a script, END may also close the body of a trigger. */
  private static final Pattern ENDING_ALONE =
      Pattern.compile("(?i)\\s*+(COMMIT|ROLLBACK|END|ABORT)" + END);

  private static final Pattern ENDING = Pattern.compile("(?i)(COMMIT|ROLLBACK)" + END);

  private static final Pattern COMMITTING_ON_H2 =
      Pattern.compile(
          "(?is)(?!ALTER\\s++SEQUENCE\\b|.*\\bTRANSACTIONAL\\b)"
              + "(CREATE|ALTER|DROP|TRUNCATE|COMMENT|GRANT|REVOKE|ANALYZE)\\b");

  private static final Pattern READING = Pattern.compile("(?i)(SELECT|VALUES|SHOW|SET)\\b");

  private SqlScript() {}

  /** Returns the statements of a script for H2 or SQLite, without literals and comments. */
  static List<String> statements(String sql) {
    return Arrays.stream(QUOTED.matcher(sql).replaceAll(" ").split(";", -1))
        .map(String::strip)
        .filter(statement -> !statement.isEmpty())
        .toList();
  }

  /** Returns whether a statement or a script is sure to commit or roll back. */
  static boolean endsTransaction(String sql, SqlDialect dialect) {
    // PostgreSQL has more kinds of literals, and its TransactionMark prevents a commit anyway.
    return ENDING_ALONE.matcher(sql).matches()
        || (dialect != SqlDialect.POSTGRESQL
            && sql.indexOf(';') >= 0
            && statements(sql).stream().anyMatch(ENDING.asMatchPredicate()));
  }

  /** Returns whether a statement is one of the data definitions for which H2 commits. */
  static boolean commitsOnH2(String statement) {
    return COMMITTING_ON_H2.matcher(statement).lookingAt();
  }

  static boolean mayChangeRows(String statement) {
    return !READING.matcher(statement).lookingAt();
  }
}
