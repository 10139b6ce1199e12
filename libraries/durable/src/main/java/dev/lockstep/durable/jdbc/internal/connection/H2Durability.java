package dev.lockstep.durable.jdbc.internal.connection;

import static dev.lockstep.durable.jdbc.internal.connection.SqlDialect.execute;

import dev.lockstep.durable.jdbc.internal.h2.H2File;
import dev.lockstep.durable.jdbc.internal.h2.ReconnectDetector;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * The extra steps that make a commit to an H2 file survive a crash. This class is thread-safe.
 *
 * @param file the file if this process may write it itself, or else null
 * @param checkpointSql the statement that writes the commits that H2 holds in memory, or null if
 *     the user may run no such statement
 * @param needsZeroWriteDelay whether that statement is unreliable while H2 delays its writes
 */
public record H2Durability(
    @Nullable H2File file,
    @Nullable String checkpointSql,
    boolean needsZeroWriteDelay,
    ReconnectDetector reconnects) {

  static final String DISABLE_WRITE_DELAY = "SET WRITE_DELAY 0";

  /**
   * Protects the file of a newly borrowed connection, and returns the session for {@link #write}.
   */
  @Nullable String prepare(Connection connection) throws SQLException {
    // This comes before the protection, because a client that reconnects may take over the file.
    String session = reconnects.initialSession(connection);
    if (file != null) {
      file.protect(connection);
    }
    // Before version 2.6, H2 forgets the delay whenever it closes the file. Reading the setting
    // first would be slower, because H2 then visits every chunk of the file.
    if (needsZeroWriteDelay && (file == null || !file.isEmbedded(connection))) {
      execute(connection, DISABLE_WRITE_DELAY);
    }
    return session;
  }

  /**
   * Writes all visible commits to the file. Usually there is nothing to write. But H2 makes a
   * commit visible before writing it, and a client or a reopening of the file can change the write
   * delay.
   */
  void write(Connection connection, @Nullable String session) throws SQLException {
    if (file != null && file.tryCheckpoint(connection)) {
      file.compactIfDue(connection);
    } else if (checkpointSql != null) {
      checkpoint(connection, checkpointSql);
    }
    reconnects.requireSameSession(connection, session);
  }

  private static void checkpoint(Connection connection, String sql) throws SQLException {
    try {
      execute(connection, sql);
    } catch (SQLException e) {
      // After a lock timeout, the caller would repeat the transaction that it has just committed.
      throw SqlDialect.isRolledBack(e)
          ? new SQLException(
              "H2 may not have written the commit: " + e.getMessage(),
              SqlDialect.OUTCOME_UNKNOWN,
              e)
          : e;
    }
  }
}
