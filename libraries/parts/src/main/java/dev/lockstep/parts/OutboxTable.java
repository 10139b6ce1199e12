package dev.lockstep.parts;

import dev.lockstep.parts.internal.sql.Backoff;
import dev.lockstep.parts.internal.sql.MessageLock;
import dev.lockstep.parts.internal.sql.SqlSession;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/**
 * A transactional outbox: a table of messages that are sent if and only if their transactions
 * commit. Each message is sent after all messages that were committed before it was inserted. A
 * message may be sent more than once, so the receiver needs an {@link InboxTable}.
 *
 * <p>The application creates the table:
 *
 * <pre>{@code
 * CREATE TABLE outbox (
 *   number BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
 *   payload VARCHAR NOT NULL,
 *   arrived TIMESTAMP)
 * }</pre>
 *
 * <p>PostgreSQL and SQLite are supported, and H2 in memory for tests. An H2 file or server causes
 * an {@link IllegalArgumentException}. In SQLite, the first column must be {@code number INTEGER
 * PRIMARY KEY AUTOINCREMENT}.
 *
 * <p>A message's number is about the microseconds since 2025, so numbers have gaps, and fit into a
 * {@code double} for 285 years. They do not go back when the table is rebuilt, emptied, restored or
 * moved, because the clock goes on. They do not go back with the clock either, because the table's
 * sequence goes on. Only both at once, or a row that {@link #insert} did not write, can repeat a
 * number.
 *
 * <p>The application is also responsible for deleting rows in which {@code arrived} is set, which
 * it may do at any time. If it keeps many such rows, the relay (the code that sends the messages)
 * needs an index. In PostgreSQL and SQLite, use a partial index on {@code (number) WHERE arrived IS
 * NULL}. With an index on {@code (arrived, number)}, PostgreSQL may read all delivered rows for
 * each message.
 *
 * <p><b>Example.</b>
 *
 * {@snippet :
 * outbox.insert(service, "send the goods"); // the last change of the transaction
 * service.commit();
 *
 * // Run the relay in a loop. Usually, the receiver is on the other side of a network.
 * outbox.relay(
 *     relay,
 *     (number, payload) -> {
 *       inbox.apply(receiver, "shop", number, () -> ship(receiver, payload));
 *     });
 * }
 *
 * <p>This class is thread-safe. Each thread must use its own connection. Several relays take turns,
 * also from different processes.
 *
 * @see "Outbox.tla, transactions of the service, and the relay"
 */
public final class OutboxTable {

  /**
   * A callback that delivers messages to the receiver.
   *
   * @param <E> the type of the exception that is thrown if a message is not acknowledged
   */
  @FunctionalInterface
  public interface Transport<E extends Exception> {

    /** Sends a message with its number, and returns only when the receiver has acknowledged it. */
    void send(long number, String payload) throws E;
  }

  private record Message(long number, String payload) {}

  private final String table;
  private final Duration takeoverDelay;

  /**
   * Creates an outbox that uses the table with the given name.
   *
   * @throws IllegalArgumentException if the name is not an unquoted identifier, optionally
   *     qualified by a schema
   */
  public OutboxTable(String table) {
    this(table, Duration.ofSeconds(10));
  }

  OutboxTable(String table, Duration takeoverDelay) {
    this.table = TableChecks.checkName(table);
    this.takeoverDelay = takeoverDelay;
  }

  /**
   * Inserts a message without committing. Call this method after the last change of the
   * transaction, so that messages about the same row are in the same order as the changes of that
   * row.
   *
   * @throws IllegalArgumentException if the connection is in auto-commit mode
   * @throws SQLException also if the numbers cannot follow the clock: the column must be a {@code
   *     BIGINT}, and on PostgreSQL it needs a sequence that counts one by one, without a cache, and
   *     that the connection's role may update
   */
  public void insert(Connection transaction, String payload) throws SQLException {
    TableChecks.requireTransaction(transaction);
    SqlSession.of(transaction).insertMessage(table, payload);
  }

  /**
   * Sends the committed, undelivered message with the lowest number, and then marks it as delivered
   * by setting {@code arrived}. The message is first made durable, in case its commit was not. If
   * the transport throws, the message is not marked, and all later messages wait for it.
   *
   * <p>While another relay is sending that message, this method waits for its turn. If the other
   * relay has not finished after ten seconds, this one sends the message too. The method returns
   * true without sending if other relays have been delivering messages for ten seconds, and false
   * if the thread is interrupted while it waits.
   *
   * @return whether there was a message to send; if not, call this method again after a pause
   * @throws IllegalArgumentException if the connection could see uncommitted messages, or if it has
   *     turned off the journal or the syncs of an SQLite file
   */
  public <E extends Exception> boolean relay(Connection connection, Transport<E> transport)
      throws SQLException, E {
    SqlSession session = SqlSession.of(connection);
    if (!connection.getAutoCommit()
        || connection.getTransactionIsolation() < Connection.TRANSACTION_READ_COMMITTED
        || session.hasChanges()) {
      throw new IllegalArgumentException(
          "the relay could see messages that are not committed: give it a connection in"
              + " auto-commit mode, with READ COMMITTED or more");
    }
    long startNanos = System.nanoTime();
    do {
      Optional<Message> next = Backoff.retry(session, () -> nextDurable(connection, session));
      if (next.isEmpty()) {
        return false;
      }
      long number = next.get().number();
      Optional<MessageLock> turn = awaitTurn(session, number);
      if (turn.isEmpty()) {
        return false;
      }
      MessageLock lock = turn.get();
      try (lock) {
        if (next.equals(Backoff.retry(session, () -> next(connection, session)))) {
          transport.send(number, next.get().payload());
          String mark = "UPDATE " + table + " SET arrived = CURRENT_TIMESTAMP WHERE number = ?";
          Backoff.retry(session, () -> session.update(mark, number));
          return true;
        }
      }
    } while (System.nanoTime() - startNanos < takeoverDelay.toNanos());
    return true;
  }

  /** Waits until this relay may send a message, or returns empty after an interrupt. */
  private Optional<MessageLock> awaitTurn(SqlSession session, long number) throws SQLException {
    Backoff backoff = new Backoff(takeoverDelay);
    do {
      Optional<MessageLock> lock =
          Backoff.retry(session, () -> Optional.ofNullable(session.tryLock(table, number)));
      if (lock.isPresent()) {
        return lock;
      }
    } while (backoff.pause());
    // The other relay may hang for ever, and a duplicate does no harm.
    return Thread.currentThread().isInterrupted() ? Optional.empty() : Optional.of(() -> {});
  }

  private Optional<Message> nextDurable(Connection connection, SqlSession session)
      throws SQLException {
    Optional<Message> next = next(connection, session);
    if (next.isPresent()) {
      session.makeDurable(table, next.get().number());
    }
    return next;
  }

  private Optional<Message> next(Connection connection, SqlSession session) throws SQLException {
    String sql = "SELECT number, payload FROM " + table + " WHERE arrived IS NULL ORDER BY number ";
    try (PreparedStatement statement = connection.prepareStatement(sql + session.firstRowOnly());
        ResultSet row = statement.executeQuery()) {
      return row.next()
          ? Optional.of(new Message(row.getLong(1), row.getString(2)))
          : Optional.empty();
    }
  }
}
