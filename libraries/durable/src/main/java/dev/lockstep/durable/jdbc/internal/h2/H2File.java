package dev.lockstep.durable.jdbc.internal.h2;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The file of an H2 database that is embedded in this process. This class is thread-safe. */
public final class H2File {
  private static final int NEWEST_MINOR_VERSION = 6;

  private final H2Internals h2;
  private final boolean isProtected;
  private final @Nullable FileCompactor compactor;

  private H2File(H2Internals h2, boolean isProtected, @Nullable FileCompactor compactor) {
    this.h2 = h2;
    this.isProtected = isProtected;
    this.compactor = compactor;
  }

  /**
   * Returns the file of a connection's database, or null if H2's store is not accessible.
   *
   * @param isOnDisk whether the file outlasts a crash, and therefore needs consistent snapshots
   * @param warnings receives a warning if such a file cannot be protected
   */
  public static @Nullable H2File of(
      Connection connection, boolean isOnDisk, Consumer<String> warnings) {
    H2File file = null;
    try {
      H2Reflection classes = new H2Reflection(connectionType(connection).getClassLoader());
      H2Internals h2 = new H2Internals(classes);
      FileCompactor compactor = FileCompactor.of(classes, h2);
      file = new H2File(h2, /* isProtected= */ false, compactor);
      if (isOnDisk) {
        requireKnownVersion(connection.getMetaData());
        H2File protectedFile = new H2File(h2, /* isProtected= */ true, compactor);
        protectedFile.protect(connection);
        file = protectedFile;
      }
    } catch (ReflectiveOperationException | SQLException | RuntimeException e) {
      if (isOnDisk) {
        warnings.accept(
            "a crash may leave part of a transaction in the H2 file, because the library cannot"
                + " access H2's store ("
                + e
                + "). Use H2 2.1 to 2.6 with a pool that supports Connection.unwrap, and allow the"
                + " library to change final fields");
      }
    }
    return file;
  }

  /** A newer H2 may call methods that {@link MapRegistry} does not forward, and lose tables. */
  private static void requireKnownVersion(DatabaseMetaData driver) throws SQLException {
    if (driver.getDriverMajorVersion() != 2
        || driver.getDriverMinorVersion() > NEWEST_MINOR_VERSION) {
      throw new SQLException("this release does not know H2 " + driver.getDriverVersion());
    }
  }

  private static Class<?> connectionType(Connection connection) throws SQLException {
    Exception failure = null;
    for (ClassLoader loader :
        Arrays.asList(
            Thread.currentThread().getContextClassLoader(),
            H2File.class.getClassLoader(),
            connection.getClass().getClassLoader())) {
      try {
        Class<?> type = Class.forName("org.h2.jdbc.JdbcConnection", false, loader);
        if (type.isInstance(connection.unwrap(type))) {
          return type;
        }
      } catch (ClassNotFoundException | SQLException | RuntimeException e) {
        failure = e;
      }
    }
    throw new SQLException("the connection does not reveal H2's own connection", failure);
  }

  /**
   * Makes H2 write only consistent snapshots. This is necessary for each borrowed connection,
   * because H2 may have reopened the file.
   */
  public void protect(Connection connection) throws SQLException {
    if (isProtected) {
      try {
        Object database = h2.database(connection);
        if (database != null) {
          MapRegistry.install(h2, database);
        }
      } catch (IllegalAccessException | RuntimeException e) {
        // H2 wraps its own errors, for example if the database has been closed.
        throw e.getCause() instanceof SQLException own
            ? own
            : new SQLException("the H2 file cannot be protected: " + e, e);
      }
    }
  }

  /** Compacts the file if it has grown enough. This method never throws. */
  public void compactIfDue(Connection connection) {
    if (compactor != null) {
      compactor.compactIfDue(connection);
    }
  }
}
