package dev.lockstep.durable.jdbc.internal.connection;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Properties;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A data source that opens a new connection to an SQLite file for each request. This class is
 * thread-safe.
 */
public final class SqliteDataSource implements DataSource {

  private final String url;

  public SqliteDataSource(Path file) {
    // In a URI, a question mark in the file's name is not taken for the start of the options.
    url = "jdbc:sqlite:" + file.toUri();
  }

  @Override
  public Connection getConnection() throws SQLException {
    try {
      DriverManager.getDriver(url);
    } catch (SQLException e) {
      throw new SQLException(
          "SQLite's driver is missing; add org.xerial:sqlite-jdbc to the class path",
          e.getSQLState(),
          e);
    }
    Properties settings = new Properties();
    settings.setProperty("busy_timeout", String.valueOf(SqliteSession.MAX_WAIT.toMillis()));
    try {
      return DriverManager.getConnection(url, settings);
    } catch (SQLException e) {
      throw new SQLException(
          url + " cannot be opened; its folder must exist and be writable: " + e.getMessage(),
          SqlDialect.stateOf(e),
          e);
    }
  }

  @Override
  public Connection getConnection(String user, String password) throws SQLException {
    return getConnection();
  }

  @Override
  public @Nullable PrintWriter getLogWriter() {
    return null;
  }

  @Override
  public void setLogWriter(PrintWriter writer) {}

  @Override
  public int getLoginTimeout() {
    return 0;
  }

  @Override
  public void setLoginTimeout(int seconds) {}

  @Override
  public Logger getParentLogger() throws SQLFeatureNotSupportedException {
    throw new SQLFeatureNotSupportedException();
  }

  @Override
  public <T> T unwrap(Class<T> type) throws SQLException {
    if (!isWrapperFor(type)) {
      throw new SQLException(url + " is not a " + type.getName());
    }
    return type.cast(this);
  }

  @Override
  public boolean isWrapperFor(Class<?> type) {
    return type.isInstance(this);
  }

  @Override
  public String toString() {
    return url;
  }
}
