package dev.lockstep.durable.jdbc;

import dev.lockstep.durable.jdbc.internal.h2.H2File;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Keeps a crash from leaving part of a transaction in the file of an H2 database. {@link Durable}
 * does this by itself for an embedded database. This class is for an H2 server, and for a file that
 * no {@code Durable} uses. It is thread-safe.
 *
 * <p>Put {@code lockstep-durable} on the class path of the process that opens the file, and run
 * this statement once:
 *
 * <pre>{@code
 * CREATE ALIAS PUBLIC.PROTECT_FILE FOR 'dev.lockstep.durable.jdbc.H2Protection.install'
 * }</pre>
 *
 * <p>Then add {@code ;INIT=CALL PUBLIC.PROTECT_FILE()} to the JDBC URL.
 */
public final class H2Protection {
  private H2Protection() {}

  /**
   * Protects the file of a connection's database until H2 closes that file. Also writes the commits
   * that H2 has delayed, sets the write delay of the whole database to 0, and reverts each later
   * change of that setting. The method may be called repeatedly.
   *
   * @throws SQLException if another process serves the database, if the version of H2 is not
   *     supported, or if H2's store is not accessible or cannot be written
   */
  public static void install(Connection connection) throws SQLException {
    install(connection, /* checkpoint= */ false);
  }

  /**
   * Protects the file as {@link #install(Connection)} does and, if requested, writes all unsaved
   * changes to it. Unlike {@code CHECKPOINT}, this needs no admin rights. If another process serves
   * the file and the alias exists, {@link Durable} calls this method through the alias after each
   * commit.
   *
   * @param checkpoint whether to write the unsaved changes
   * @throws SQLException for the same reasons as {@link #install(Connection)}
   */
  public static void install(Connection connection, boolean checkpoint) throws SQLException {
    H2File.protectOnRequest(connection, checkpoint);
  }
}
