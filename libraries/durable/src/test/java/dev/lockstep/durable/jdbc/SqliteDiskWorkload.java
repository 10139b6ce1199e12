package dev.lockstep.durable.jdbc;

import static dev.lockstep.durable.jdbc.DurableFixture.LONG;
import static dev.lockstep.durable.jdbc.DurableFixture.TIMEOUT;
import static dev.lockstep.durable.jdbc.MessageTables.OUTBOX;
import static dev.lockstep.durable.jdbc.MessageTables.addEffect;
import static dev.lockstep.durable.jdbc.MessageTables.order;
import static dev.lockstep.durable.jdbc.MessageTables.receive;
import static dev.lockstep.durable.jdbc.MessageTables.transaction;

import dev.lockstep.parts.OutboxTable;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;

/** The process of {@link SqliteDiskFaultsTest}. It repeats each call that meets a full disk. */
final class SqliteDiskWorkload {

  static final int EXECUTIONS = 40;
  static final int MESSAGES = 60;

  /** The files of the outboxes, whose inboxes are in files with the prefix {@code to-}. */
  static final List<String> JOURNAL_MODES = List.of("wal", "delete");

  private static final int MAX_ATTEMPTS = 100;

  private SqliteDiskWorkload() {}

  static DurableBuilder program(DurableBuilder builder) {
    return builder
        .lease(Duration.ofSeconds(1))
        .polling(Duration.ofMillis(20))
        .maxLostWorkers(MAX_ATTEMPTS)
        .program(
            "p",
            Long.class,
            Long.class,
            (context, n) -> {
              // Values of several pages fill the log, so that SQLite also runs checkpoints.
              context.run("large", String.class, () -> "x".repeat(30_000));
              return context.transact(
                  "book",
                  Long.class,
                  connection -> {
                    addEffect(connection, n);
                    OUTBOX.insert(connection, n.toString());
                    return n;
                  });
            });
  }

  /** Returns a URL with which SQLite itself does not make a commit durable before it returns. */
  private static String lazyUrl(Path file, String mode) {
    // With NORMAL, SQLite's manual allows a power cut to corrupt a file that has a rollback
    // journal.
    String level = mode.equals("wal") ? "NORMAL" : "FULL";
    return "jdbc:sqlite:" + file + "?synchronous=" + level + "&journal_mode=" + mode;
  }

  /** Works in the folder that is the argument. */
  public static void main(String[] arguments) throws Exception {
    Path folder = Path.of(arguments[0]);
    for (String mode : JOURNAL_MODES) {
      MessageTables.create(lazyUrl(folder.resolve(mode), mode));
      MessageTables.create(lazyUrl(folder.resolve("to-" + mode), mode));
      String control = lazyUrl(folder.resolve("control-" + mode), mode);
      MessageTables.create(control);
      try (Connection service = transaction(control)) {
        order(service, 1);
        DiskTrace.acknowledge("committed in control-" + mode, 1);
      }
    }
    MessageTables.create(lazyUrl(folder.resolve("durable"), "wal"));
    try (Durable durable = program(Durable.on(Durable.sqlite(folder.resolve("durable")))).start();
        ExecutorService threads = Executors.newFixedThreadPool(4)) {
      List<Future<Long>> results = new ArrayList<>();
      for (long n : LongStream.rangeClosed(1, EXECUTIONS).toArray()) {
        results.add(threads.submit(() -> runExecution(durable, n)));
      }
      for (Future<Long> result : results) {
        result.get();
      }
    }
    for (String mode : JOURNAL_MODES) {
      sendMessages(folder, mode);
    }
  }

  private static long runExecution(Durable durable, long n) throws Exception {
    if (n == EXECUTIONS / 2) {
      DiskTrace.beginShortages();
    }
    Handle<Long> handle = repeat(() -> durable.run(Long.toString(n), "p", n, LONG));
    DiskTrace.acknowledge("started in durable", n);
    long result = repeat(() -> handle.get(TIMEOUT));
    DiskTrace.acknowledge("ended in durable", result);
    return result;
  }

  private static void sendMessages(Path folder, String mode) throws Exception {
    String url = lazyUrl(folder.resolve(mode), mode);
    try (Connection relay = DriverManager.getConnection(url);
        Connection receiver = transaction(lazyUrl(folder.resolve("to-" + mode), mode))) {
      OutboxTable.Transport<Exception> transport =
          (number, payload) -> {
            long order = Long.parseLong(payload);
            DiskTrace.acknowledge("sent in " + mode, order);
            receive(receiver, order);
            DiskTrace.acknowledge("confirmed in to-" + mode, order);
          };
      for (long n : LongStream.rangeClosed(1, MESSAGES).toArray()) {
        repeat(
            () -> {
              try (Connection service = transaction(url)) {
                order(service, n);
                return true;
              }
            });
        repeat(() -> OUTBOX.relay(relay, transport));
      }
    }
  }

  private static <T> T repeat(Callable<T> call) throws Exception {
    for (int attempt = 1; ; attempt++) {
      try {
        return call.call();
      } catch (SQLException | DatabaseException e) {
        if (attempt == MAX_ATTEMPTS) {
          throw e;
        }
      }
    }
  }
}
