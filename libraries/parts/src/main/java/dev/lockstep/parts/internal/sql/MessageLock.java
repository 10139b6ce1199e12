package dev.lockstep.parts.internal.sql;

import java.sql.SQLException;

/**
 * An advisory lock that a relay holds while it sends a message. It ends with its process. The lock
 * only avoids duplicates: neither delivery nor order depends on it.
 */
@FunctionalInterface
public interface MessageLock extends AutoCloseable {

  @Override
  void close() throws SQLException;
}
