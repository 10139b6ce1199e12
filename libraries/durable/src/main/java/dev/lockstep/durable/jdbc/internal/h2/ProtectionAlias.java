package dev.lockstep.durable.jdbc.internal.h2;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/** The SQL function through which a client calls {@code H2Protection} in an H2 server. */
public final class ProtectionAlias {
  private static final String METHOD = "'dev.lockstep.durable.jdbc.H2Protection.install'";
  private static final String CALLED_VARIABLE = "@LOCKSTEP_FILE_PROTECTED";

  /** Tells the user how to set up the function. */
  public static final String ADVICE =
      "Put lockstep-durable on the server's class path, run CREATE ALIAS PUBLIC.PROTECT_FILE FOR "
          + METHOD
          + " once, and add ;INIT=CALL PUBLIC.PROTECT_FILE() to the URL";

  private ProtectionAlias() {}

  /** Records that the session of a statement has protected its file. */
  static void recordCall(Statement statement) throws SQLException {
    statement.execute("SET " + CALLED_VARIABLE + " = TRUE");
  }

  /** Returns whether the session of a statement has protected its file. */
  public static boolean wasCalled(Statement statement) throws SQLException {
    try (ResultSet row = statement.executeQuery("SELECT " + CALLED_VARIABLE)) {
      return row.next() && row.getBoolean(1);
    }
  }

  /**
   * Returns a call of the function that writes all commits to the file, or null if the database has
   * no such function that works.
   */
  public static @Nullable String findCheckpointCall(Statement statement) {
    String query =
        "SELECT QUOTE_IDENT(ROUTINE_SCHEMA), QUOTE_IDENT(ROUTINE_NAME)"
            + " FROM INFORMATION_SCHEMA.ROUTINES WHERE EXTERNAL_NAME = "
            + METHOD;
    try (ResultSet row = statement.executeQuery(query)) {
      if (!row.next()) {
        return null;
      }
      String call = "CALL " + row.getString(1) + "." + row.getString(2) + "(TRUE)";
      statement.execute(call);
      return call;
    } catch (SQLException e) {
      // For example, the server's version of H2 cannot be protected. The caller has a fallback.
      return null;
    }
  }
}
