package dev.lockstep.durable.jdbc;

import static dev.lockstep.durable.jdbc.DurableFixture.LONG;
import static dev.lockstep.durable.jdbc.DurableFixture.TIMEOUT;
import static dev.lockstep.durable.jdbc.TransactionRuleTest.Effect.AT_CLEANUP;
import static dev.lockstep.durable.jdbc.TransactionRuleTest.Effect.JOINED;
import static dev.lockstep.durable.jdbc.TransactionRuleTest.Effect.REFUSED;
import static dev.lockstep.durable.jdbc.TransactionRuleTest.Effect.STORED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NESTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NOT_SUPPORTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_SUPPORTS;

import dev.lockstep.parts.InboxTable;
import jakarta.persistence.EntityManagerFactory;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.mybatis.spring.SqlSessionHolder;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalApplicationListener;
import org.springframework.transaction.interceptor.DefaultTransactionAttribute;
import org.springframework.transaction.interceptor.MatchAlwaysTransactionAttributeSource;
import org.springframework.transaction.interceptor.NoRollbackRuleAttribute;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Tests the rule for transactions in each situation, on each database and kind of data source. Each
 * situation runs twice, once with a commit and once with a rollback after the call.
 */
@Tag("ci")
@SuppressWarnings("NullAway.Init")
class TransactionRuleTest {

  enum Source {
    POOL,
    POOL_WITHOUT_AUTO_COMMIT,
    PROXY,
    DURABLE_SQLITE
  }

  enum Effect {
    /** The execution is invisible on return, and exists if and only if the caller commits. */
    JOINED,
    /** As the caller's own SQL, the execution is committed when Spring restores auto-commit. */
    AT_CLEANUP,
    /** Another connection sees the execution on return, and it stays. */
    STORED,
    /** The call or its template throws, names the way out, and leaves nothing. */
    REFUSED
  }

  private final SoftAssertions cells = new SoftAssertions();
  private DurableFixture fixture;
  private DataSource pool;
  private Durable durable;
  private PlatformTransactionManager manager;
  private volatile Runnable action;
  private volatile boolean commits;
  private volatile @Nullable Effect onReturn;
  private volatile String id;
  private int count;

  static List<Arguments> setups() {
    List<Arguments> setups = new ArrayList<>();
    for (Database database : Database.present()) {
      for (Source source : Source.values()) {
        if (source != Source.DURABLE_SQLITE || database == Database.SQLITE) {
          setups.add(Arguments.of(database, source));
        }
      }
    }
    return setups;
  }

  @ParameterizedTest
  @MethodSource("setups")
  void a_call_is_joined_stored_or_refused(Database database, Source source) {
    try (DurableFixture own = new DurableFixture(database)) {
      start(own, source);
      Effect besideWrite = database.hasRowLocks() ? STORED : REFUSED;
      try (EntityManagerFactory factory = HibernateTest.factory(pool)) {
        manager = new JpaTransactionManager(factory);
        withAnyManager(besideWrite, JOINED);
        withJpa();
      }
      manager = new DataSourceTransactionManager(pool);
      withAnyManager(besideWrite, source == Source.POOL_WITHOUT_AUTO_COMMIT ? REFUSED : JOINED);
      withJdbc(source, besideWrite);
      withoutSpring(source, besideWrite);
      cells.assertAll();
    }
  }

  @Test
  void listeners_that_compete_for_the_lock_of_sqlite_all_store_their_calls() {
    try (DurableFixture own = new DurableFixture(Database.SQLITE)) {
      start(own, Source.DURABLE_SQLITE);
      manager = new DataSourceTransactionManager(pool);
      List<CompletableFuture<Void>> calls = new ArrayList<>();
      for (int i = 0; i < 20; i++) {
        String name = "e" + i;
        calls.add(
            CompletableFuture.runAsync(
                () -> template(this::write, listener(() -> durable.run(name, "p", "", LONG))),
                work -> Thread.ofPlatform().start(work)));
      }

      calls.forEach(call -> assertThat(call).succeedsWithin(TIMEOUT));
      assertThat(durable.find(ExecutionSearch.all())).hasSize(20);
    }
  }

  private void withAnyManager(Effect besideWrite, Effect besideAnotherDatabase) {
    row("first call of a template", JOINED, () -> template(this::call, this::end));
    row(
        "method with SQL through a proxy",
        JOINED,
        () -> method(this::writeThroughProxies, this::call, this::end));
    row("template", JOINED, () -> template(this::write, this::call, this::end));
    row("method", JOINED, () -> method(this::call, this::end));
    row("inner method", JOINED, () -> method(() -> method(this::call), this::end));
    row("method with an event", JOINED, () -> method(listener(), this::call, this::end));
    row(
        "listener before the commit",
        JOINED,
        () -> method(this::write, listener(TransactionPhase.BEFORE_COMMIT, this::call, this::end)));
    row("listener", STORED, () -> method(this::write, listener(this::call, this::await)));
    row(
        "listener after a rollback",
        STORED,
        () -> method(listener(TransactionPhase.AFTER_COMPLETION, this::call), this::end));
    row(
        "listener with REQUIRES_NEW",
        JOINED,
        () -> method(listener(() -> method(PROPAGATION_REQUIRES_NEW, this::call, this::end))));
    row(
        "listener with REQUIRED",
        STORED,
        () -> method(listener(() -> method(() -> method(this::call), this::end))));
    row(
        "afterCommit after a call",
        STORED,
        () -> method(this::otherCall, afterCommit(this::call, this::await)));
    row("afterCommit, separately", STORED, () -> method(afterCommit(this::callSeparately)));
    row("separately", STORED, () -> method(this::callSeparately, this::end));
    row(
        "separately after a write",
        besideWrite,
        () -> method(this::write, this::callSeparately, this::end));
    row("SUPPORTS", STORED, () -> method(PROPAGATION_SUPPORTS, this::read, this::call, this::end));
    row(
        "NOT_SUPPORTED after a call",
        besideWrite,
        () ->
            method(
                this::otherCall, () -> method(PROPAGATION_NOT_SUPPORTED, this::call), this::end));
    row(
        "REQUIRES_NEW after a write",
        besideWrite == STORED ? JOINED : REFUSED,
        () -> method(this::write, () -> method(PROPAGATION_REQUIRES_NEW, this::call, this::end)));
    row(
        "REQUIRES_NEW after a call",
        besideWrite == STORED ? JOINED : REFUSED,
        () ->
            template(
                this::write,
                this::otherCall,
                () -> method(PROPAGATION_REQUIRES_NEW, this::call, this::end)));
    row(
        "within another database's transaction",
        besideAnotherDatabase,
        () -> method(this::write, () -> onAnotherDatabase(this::call), this::end));
  }

  private void withJpa() {
    row(
        "method with afterCommit",
        JOINED,
        () -> method(afterCommit(), this::write, this::call, this::end));
    row("template with afterCommit", JOINED, () -> template(afterCommit(), this::call, this::end));
    row("afterCommit", STORED, () -> method(afterCommit(this::call, this::await)));
    row(
        "afterCommit of a read-only method",
        STORED,
        () -> readOnly(this::read, afterCommit(this::call)));
    row("second listener", STORED, () -> method(listener(this::newMethod), listener(this::call)));
    row(
        "method that is marked for a rollback",
        JOINED,
        () -> method(() -> ignoringRollback(() -> method(this::end)), this::call));
  }

  private void withJdbc(Source source, Effect besideWrite) {
    boolean tellsEnd = source == Source.DURABLE_SQLITE;
    boolean isManual = source == Source.POOL_WITHOUT_AUTO_COMMIT;
    row(
        "listener with a template that has written",
        isManual ? REFUSED : AT_CLEANUP,
        () -> method(listener(() -> template(this::write, this::call))));
    row(
        "listener with a template that has REQUIRES_NEW",
        JOINED,
        () -> method(listener(() -> template(PROPAGATION_REQUIRES_NEW, this::call, this::end))));
    row(
        "template with afterCommit",
        tellsEnd ? JOINED : REFUSED,
        () -> template(afterCommit(), this::write, this::call, this::end));
    row(
        "template with afterCommit, joining",
        JOINED,
        () -> template(afterCommit(), this::callJoining, this::end));
    row("afterCommit", tellsEnd ? STORED : REFUSED, () -> method(afterCommit(this::call)));
    row("afterCommit after a write", REFUSED, () -> method(afterCommit(this::write, this::call)));
    Effect afterListenersWrite = besideWrite == STORED || isManual ? besideWrite : AT_CLEANUP;
    Effect inUnclearListener = tellsEnd ? STORED : isManual ? REFUSED : AT_CLEANUP;
    row(
        "listener after a write",
        afterListenersWrite,
        () -> method(listener(this::write, this::call)));
    row(
        "afterCommit after a checked exception",
        inUnclearListener,
        () -> throwingChecked(this::write, afterCommit(this::call)));
    row(
        "afterCommit after a checked exception and a write",
        isManual || tellsEnd ? REFUSED : AT_CLEANUP,
        () -> throwingChecked(afterCommit(this::write, this::call)));
    row(
        "method with afterCommit",
        isManual ? REFUSED : JOINED,
        () -> method(afterCommit(), this::write, this::call, this::end));
    row(
        "listener with REQUIRED and MyBatis",
        STORED,
        () -> method(listener(() -> method(this::callBesideMyBatis))));
    row("listener of a read-only method", STORED, () -> readOnly(listener(this::call)));
    row(
        "second listener",
        inUnclearListener,
        () -> method(listener(this::newMethod), listener(this::call)));
    row(
        "listener with a template",
        inUnclearListener,
        () -> method(listener(() -> template(this::call, isManual ? () -> {} : this::end))));
    row(
        "listener with a template, after another has failed",
        inUnclearListener,
        () -> method(listener(() -> template(this::end)), listener(() -> template(this::call))));
    row("NESTED", JOINED, () -> method(() -> method(PROPAGATION_NESTED, this::call, this::end)));
    row(
        "listener of another database's transaction",
        isManual ? REFUSED : JOINED,
        () -> method(this::write, () -> onAnotherDatabase(listener(this::call)), this::end));
    row("only another database's transaction", STORED, () -> onAnotherDatabase(this::call));

    var silent = new DataSourceTransactionManager(pool);
    silent.setTransactionSynchronization(DataSourceTransactionManager.SYNCHRONIZATION_NEVER);
    manager = silent;
    row("method without callbacks", JOINED, () -> method(this::call, this::end));
    row(
        "template without callbacks",
        isManual ? REFUSED : JOINED,
        () -> template(this::call, this::end));
    manager = new DataSourceTransactionManager(new DriverManagerDataSource(fixture.url));
    row("method on another pool", JOINED, () -> method(this::call, this::end));
  }

  private void withoutSpring(Source source, Effect besideWrite) {
    row("no transaction", STORED, this::call);
    row("transact", JOINED, () -> transact(this::call, this::end));
    row("transact, separately", besideWrite, () -> transact(this::callSeparately, this::end));
    row("inbox", JOINED, () -> inbox(this::call, this::end));
    if (source == Source.DURABLE_SQLITE) {
      row(
          "own connection after a write",
          REFUSED,
          () ->
              withConnection(
                  connection -> {
                    DurableFixture.execute(connection, "INSERT INTO note VALUES (1)");
                    call();
                  }));
    }
  }

  private void start(DurableFixture own, Source source) {
    fixture = own;
    fixture.execute(
        "CREATE TABLE note (id INT)",
        "CREATE TABLE inbox (sender VARCHAR, number BIGINT, PRIMARY KEY (sender, number))");
    boolean autoCommit = source != Source.POOL_WITHOUT_AUTO_COMMIT;
    pool =
        source == Source.DURABLE_SQLITE
            ? Durable.sqlite(Path.of(fixture.url.replaceAll("^jdbc:sqlite:|\\?.*", "")))
            : fixture.hikari(fixture.url, config -> config.setAutoCommit(autoCommit));
    DurableProgram<String, String> step =
        (context, input) ->
            context.transact(
                "step",
                String.class,
                connection -> {
                  action.run();
                  return "";
                });
    durable =
        fixture.start(
            fixture
                .running(
                    source == Source.PROXY ? new TransactionAwareDataSourceProxy(pool) : pool,
                    (context, input) -> input)
                .program("step", String.class, String.class, step));
  }

  private void row(String situation, Effect expected, Runnable scenario) {
    for (boolean commit : List.of(true, false)) {
      commits = commit;
      id = "e" + count++;
      onReturn = null;
      ignoringRollback(scenario);
      String cell = "%s, %s, commits: %s".formatted(situation, manager.getClass(), commit);
      cells.assertThat(onReturn).as(cell).isEqualTo(expected == AT_CLEANUP ? JOINED : expected);
      cells
          .assertThat(exists())
          .as(cell)
          .isEqualTo(expected == JOINED ? commit : expected != REFUSED);
    }
  }

  // The calls under test.

  private void call() {
    callOn(durable);
  }

  private void callSeparately() {
    callOn(durable.separately());
  }

  private void callJoining() {
    callOn(durable.joining(DataSourceUtils.getConnection(pool)));
  }

  private void callBesideMyBatis() {
    TransactionSynchronizationManager.bindResource(this, new SqlSessionHolder());
    try {
      call();
    } finally {
      TransactionSynchronizationManager.unbindResource(this);
    }
  }

  private void callOn(Durable view) {
    try {
      view.run(id, "p", id, LONG);
      onReturn = exists() ? STORED : JOINED;
    } catch (IllegalStateException e) {
      assertThat(e).hasMessageContainingAll("joining(connection)", "separately()");
      onReturn = REFUSED;
    }
  }

  private boolean exists() {
    return !fixture
        .text("SELECT COUNT(*) FROM durable_execution WHERE id = '" + id + "'")
        .equals("0");
  }

  private void await() {
    // Spring only logs the failure of a listener.
    Effect effect = onReturn;
    onReturn = null;
    assertThat(CallerTransactionsTest.result(durable.handle(id))).isEqualTo(id);
    onReturn = effect;
  }

  // The parts of a situation.

  private static final class Rollback extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  private void end() {
    if (!commits) {
      throw new Rollback();
    }
  }

  private static void ignoringRollback(Runnable work) {
    try {
      work.run();
    } catch (Rollback | UnexpectedRollbackException | ExecutionFailedException e) {
      // The row checks what is left.
    }
  }

  private void write() {
    new JdbcTemplate(pool).update("INSERT INTO note VALUES (1)");
  }

  private void read() {
    new JdbcTemplate(pool).queryForList("SELECT * FROM note");
  }

  /** Uses several proxies, because their hash codes decide whether Spring lists one first. */
  private void writeThroughProxies() {
    for (int i = 0; i < 8; i++) {
      new JdbcTemplate(new TransactionAwareDataSourceProxy(pool))
          .update("INSERT INTO note VALUES (1)");
    }
  }

  private void otherCall() {
    durable.run("before " + id, "p", "", LONG);
  }

  private void newMethod() {
    method(PROPAGATION_REQUIRES_NEW);
  }

  private static Runnable all(Runnable... parts) {
    return () -> List.of(parts).forEach(Runnable::run);
  }

  private void method(Runnable... parts) {
    method(PROPAGATION_REQUIRED, parts);
  }

  private void method(int propagation, Runnable... parts) {
    method(new DefaultTransactionAttribute(propagation), parts);
  }

  /** Runs the parts as {@code Transactional} does. */
  private void method(DefaultTransactionAttribute attribute, Runnable... parts) {
    var attributes = new MatchAlwaysTransactionAttributeSource();
    attributes.setTransactionAttribute(attribute);
    ProxyFactory factory = new ProxyFactory(all(parts));
    factory.addAdvice(new TransactionInterceptor((TransactionManager) manager, attributes));
    ((Runnable) factory.getProxy()).run();
  }

  /** Runs a method whose exception does not prevent the commit, as a checked one does not. */
  private void throwingChecked(Runnable... parts) {
    var attribute = new RuleBasedTransactionAttribute();
    attribute.setRollbackRules(List.of(new NoRollbackRuleAttribute(Rollback.class)));
    method(
        attribute,
        all(parts),
        () -> {
          throw new Rollback();
        });
  }

  private void readOnly(Runnable... parts) {
    var attribute = new DefaultTransactionAttribute();
    attribute.setReadOnly(true);
    method(attribute, parts);
  }

  private void template(Runnable... parts) {
    template(PROPAGATION_REQUIRED, parts);
  }

  private void template(int propagation, Runnable... parts) {
    try {
      new TransactionTemplate(manager, new DefaultTransactionAttribute(propagation))
          .executeWithoutResult(status -> all(parts).run());
    } catch (IllegalStateException e) {
      assertThat(e).hasMessageContaining("Give it REQUIRES_NEW");
      onReturn = REFUSED;
    }
  }

  private static void onAnotherDatabase(Runnable work) {
    CallerTransactionsTest.transactions(new DriverManagerDataSource("jdbc:h2:mem:"))
        .executeWithoutResult(status -> work.run());
  }

  private static Runnable afterCommit(Runnable... parts) {
    return () -> CallerTransactionsTest.afterCommit(all(parts));
  }

  private static Runnable listener(Runnable... parts) {
    return listener(TransactionPhase.AFTER_COMMIT, parts);
  }

  /** Returns the publication of an event to a {@code TransactionalEventListener}. */
  private static Runnable listener(TransactionPhase phase, Runnable... parts) {
    // Before the commit, the exception must reach Spring. Afterwards, Spring would log it.
    Runnable work =
        phase == TransactionPhase.BEFORE_COMMIT ? all(parts) : () -> ignoringRollback(all(parts));
    return () ->
        TransactionalApplicationListener.<String>forPayload(phase, event -> work.run())
            .onApplicationEvent(new PayloadApplicationEvent<>("source", "event"));
  }

  private void transact(Runnable... parts) {
    action = all(parts);
    var _ = CallerTransactionsTest.result(durable.run("step " + id, "step", "", LONG));
  }

  private void inbox(Runnable... parts) {
    withConnection(
        connection -> new InboxTable("inbox").apply(connection, "a", count, all(parts)::run));
  }

  private interface Use {
    void accept(Connection connection) throws SQLException;
  }

  private void withConnection(Use use) {
    try (Connection connection = pool.getConnection()) {
      connection.setAutoCommit(false);
      use.accept(connection);
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }
}
