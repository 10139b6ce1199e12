package dev.lockstep.durable.jdbc;

import java.sql.Connection;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.mvstore.MVStore;

/** Gives tests access to the objects behind a connection to an embedded H2 database. */
final class EmbeddedH2 {
  private EmbeddedH2() {}

  static MVStore store(Connection connection) {
    return session(connection).getDatabase().getStore().getMvStore();
  }

  static SessionLocal session(Connection connection) {
    return (SessionLocal) ((JdbcConnection) connection).getSession();
  }
}
