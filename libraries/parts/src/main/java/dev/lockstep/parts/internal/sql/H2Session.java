package dev.lockstep.parts.internal.sql;

import java.sql.Connection;
import java.sql.SQLException;

/** A session with H2, which makes a commit visible before it writes the commit to its file. */
final class H2Session extends SqlSession {

  private static final String ADMIN_REQUIRED = "90040";

  H2Session(Connection connection) {
    super(connection);
  }

  @Override
  public boolean hasChanges() throws SQLException {
    // H2 reports auto-commit mode as off after a BEGIN statement.
    return !connection.getAutoCommit()
        && query(
                "SELECT 1 FROM INFORMATION_SCHEMA.SESSIONS"
                    + " WHERE SESSION_ID = SESSION_ID() AND CONTAINS_UNCOMMITTED")
            != null;
  }

  @Override
  void syncCommits() throws SQLException {
    if (query("SELECT DATABASE_PATH()") == null || H2Store.syncIfEmbedded(connection)) {
      return;
    }
    String protection =
        query(
            "SELECT QUOTE_IDENT(ROUTINE_SCHEMA) || '.' || QUOTE_IDENT(ROUTINE_NAME)"
                + " FROM INFORMATION_SCHEMA.ROUTINES WHERE EXTERNAL_NAME = ?",
            "dev.lockstep.durable.jdbc.H2Protection.install");
    if (protection != null) {
      query("CALL " + protection + "(TRUE)");
    } else {
      // CHECKPOINT does not wait for a write that H2 has already begun in the background.
      warnOnce(
          "a crash of the H2 server may lose a message that was sent or acknowledged: install"
              + " H2Protection of lockstep-durable in the server, or use PostgreSQL or SQLite");
    }
    try {
      update("CHECKPOINT SYNC");
    } catch (SQLException e) {
      if (!ADMIN_REQUIRED.equals(e.getSQLState())) {
        throw e;
      }
    }
  }
}
