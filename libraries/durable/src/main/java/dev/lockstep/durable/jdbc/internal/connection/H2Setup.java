package dev.lockstep.durable.jdbc.internal.connection;

import static dev.lockstep.durable.jdbc.internal.connection.SqlDialect.queryString;

import dev.lockstep.durable.jdbc.internal.connection.DatabaseSetup.UnsuitableException;
import dev.lockstep.durable.jdbc.internal.h2.H2File;
import dev.lockstep.durable.jdbc.internal.h2.ProtectionAlias;
import dev.lockstep.durable.jdbc.internal.h2.ReconnectDetector;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Determines the {@link DatabaseSetup} of an H2 database, and makes its commits survive a crash.
 */
final class H2Setup {
  /**
   * The H2 file systems whose files an interrupt does not close. {@code async} and {@code retry}
   * are not among them: an interrupt closes their files less often, but does so if it hits a commit
   * that is waiting for a lock.
   */
  private static final Pattern UNINTERRUPTIBLE =
      Pattern.compile("(^|:)(memFS|memLZF|nioMemFS|nioMemLZF):");

  /**
   * Matches the URL of a server on the same machine, where no firewall or failover can silence a
   * connection.
   */
  private static final Pattern LOOPBACK = Pattern.compile("//(localhost|127\\.0\\.0\\.1)[:/]");

  private static final Pattern OLD_VERSION = Pattern.compile("(1|2\\.[01])\\.");

  private static final String ADMIN_REQUIRED = "90040";
  private static final String CHECKPOINT = "CHECKPOINT";

  /**
   * Before version 2.2, a checkpoint skips the write if it compacts the file. The commit of a row
   * lock always writes, provided that there is no write delay.
   */
  private static final String OLD_CHECKPOINT =
      CHECKPOINT + "; SELECT 1 FROM durable_schema FOR UPDATE; COMMIT";

  private final Connection connection;
  private final String url;
  private final boolean isRemote;
  private final SqlDialect dialect;
  private final List<String> warnings = new ArrayList<>();

  private H2Setup(Connection connection) throws SQLException {
    this.connection = connection;
    url = String.valueOf(connection.getMetaData().getURL());
    isRemote = url.startsWith("jdbc:h2:tcp:") || url.startsWith("jdbc:h2:ssl:");
    // A server's version can differ from that of the driver.
    String version = String.valueOf(queryString(connection, "SELECT H2VERSION()"));
    dialect = OLD_VERSION.matcher(version).lookingAt() ? SqlDialect.OLD_H2 : SqlDialect.H2;
  }

  static DatabaseSetup examine(Connection connection) throws SQLException {
    return new H2Setup(connection).examine();
  }

  private DatabaseSetup examine() throws SQLException {
    if (isRemote && !LOOPBACK.matcher(url).find()) {
      warnings.add(
          "H2 waits without limit for a server that has gone silent, unless its URL has a"
              + " NETWORK_TIMEOUT; set that to half the lease, in milliseconds");
    }
    String file = queryString(connection, "SELECT DATABASE_PATH()");
    boolean survives = file == null || isRemote || UNINTERRUPTIBLE.matcher(file).find();
    if (file != null && !UNINTERRUPTIBLE.matcher(file).find()) {
      warnings.add(
          "the H2 file "
              + file
              + " may not survive a power cut: it can lose its last commits, or become unreadable."
              + " To move to SQLite, stop all processes and call DurableDatabases.copy(h2,"
              + " Durable.sqlite(file))"
              + (survives
                  ? ""
                  : ". An interrupt would close the H2 file, so steps are not interrupted when"
                      + " their time is over, their execution is canceled or this process"
                      + " closes"));
    }
    H2Durability durability = null;
    if (file != null && !connection.isReadOnly()) {
      try (Statement statement = connection.createStatement()) {
        durability = prepareWritableFile(statement, /* isOnDisk= */ !survives);
      }
    }
    return new DatabaseSetup(
        dialect, null, null, false, false, durability, survives, List.copyOf(warnings));
  }

  private H2Durability prepareWritableFile(Statement statement, boolean isOnDisk)
      throws SQLException {
    boolean isAdmin = disableWriteDelay(statement);
    H2File embeddedFile = null;
    if (!isRemote) {
      embeddedFile = H2File.of(connection, isOnDisk, warnings::add);
    } else if (!ProtectionAlias.wasCalled(statement)) {
      warnings.add(
          "a crash of the H2 server may leave part of a transaction in its file. "
              + ProtectionAlias.ADVICE);
    }
    // The alias is preferred, because CHECKPOINT does not wait for H2's background writes.
    String call = ProtectionAlias.findCheckpointCall(statement);
    boolean usesBuiltIn = call == null && isAdmin;
    String builtIn = dialect == SqlDialect.OLD_H2 ? OLD_CHECKPOINT : CHECKPOINT;
    String checkpointSql = usesBuiltIn ? builtIn : call;
    boolean isProtectedLocally =
        embeddedFile != null && embeddedFile.isProtectedLocally(connection);
    if (checkpointSql == null && !isProtectedLocally) {
      checkWriteDelay();
      warnings.add(
          "this user may not run CHECKPOINT, so a call may return data that H2 has not written"
              + " yet. Connect as an admin, or protect the file as follows. "
              + ProtectionAlias.ADVICE);
    }
    return new H2Durability(
        embeddedFile,
        checkpointSql,
        /* needsZeroWriteDelay= */ usesBuiltIn,
        new ReconnectDetector(connection));
  }

  /** Turns off H2's write delay, and returns whether this database user is allowed to do so. */
  private static boolean disableWriteDelay(Statement statement) throws SQLException {
    try {
      statement.execute(H2Durability.DISABLE_WRITE_DELAY);
      return true;
    } catch (SQLException e) {
      if (!ADMIN_REQUIRED.equals(e.getSQLState())) {
        throw e;
      }
      return false;
    }
  }

  /** Rejects an embedded database that may delay its writes, or warns about such a server. */
  private void checkWriteDelay() throws SQLException {
    // There is one row for the value that was once set, and one for the value in effect.
    String delay =
        queryString(
            connection,
            "SELECT MAX(SETTING_VALUE) FROM INFORMATION_SCHEMA.SETTINGS"
                + " WHERE UPPER(SETTING_NAME) = 'WRITE_DELAY'");
    if (!"0".equals(delay)) {
      String problem =
          "H2 writes a commit up to "
              + delay
              + " ms late, so a crash would lose executions, and this user may not set WRITE_DELAY."
              + " Connect as an admin, or have one keep the database open with WRITE_DELAY=0";
      if (!isRemote) {
        throw new UnsuitableException(problem);
      }
      warnings.add(problem);
    }
  }
}
