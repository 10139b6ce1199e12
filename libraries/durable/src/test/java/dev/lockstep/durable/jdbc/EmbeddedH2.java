package dev.lockstep.durable.jdbc;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.mvstore.MVStore;

/** Gives tests access to the objects behind a connection to an embedded H2 database. */
final class EmbeddedH2 {
  private EmbeddedH2() {}

  static MVStore store(Connection connection) {
    return session(connection).getDatabase().getStore().getMvStore();
  }

  /** Wraps a connection so that it reports a version of H2 that the library cannot protect. */
  static Connection withUnknownVersion(Connection connection) throws SQLException {
    DatabaseMetaData newer =
        JdbcProxies.intercepting(
            DatabaseMetaData.class,
            connection.getMetaData(),
            (method, original) -> method.equals("getDriverMinorVersion") ? 99 : original.call());
    return JdbcProxies.intercepting(
        Connection.class,
        connection,
        (method, original) -> method.equals("getMetaData") ? newer : original.call());
  }

  static SessionLocal session(Connection connection) {
    return (SessionLocal) ((JdbcConnection) connection).getSession();
  }
}
