package dev.lockstep.durable.jdbc;

import dev.lockstep.core.Action;
import dev.lockstep.core.NodeId;
import dev.lockstep.durable.Promise;
import dev.lockstep.durable.PromiseId;
import dev.lockstep.durable.TaskState;
import dev.lockstep.durable.execution.ExecutionStore.Input;
import dev.lockstep.durable.execution.ExecutionWorker.Run;
import dev.lockstep.durable.execution.Message;
import dev.lockstep.durable.execution.Message.Acquired;
import dev.lockstep.durable.execution.ProgramStep;
import dev.lockstep.durable.jdbc.Store.Journal;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Looks for executions to run, runs each in a thread of its own, and prolongs their leases. It also
 * does for all executions what time asks for: ends leases, and deadlines.
 */
final class Worker {

  /** How many executions whose time has come one look brings, at most. */
  private static final int BATCH = 64;

  /** How many ids one question has, at most. */
  private static final int MOST_IDS = 1000;

  /** How many intervals there are from one look to the next that takes all that waits. */
  private static final int INTERVALS = 20;

  /** How often to look, unless somebody has said, if others tell this process what they do. */
  private static final Duration WHILE_LISTENING = Duration.ofSeconds(5);

  /** How long others may go on with what does not match here, before this worker says it again. */
  private static final long OTHERS_FIRST = TimeUnit.SECONDS.toNanos(10);

  private final Store store;
  private final DurableBuilder settings;
  private final NodeId name;
  private final long begin;
  private final Semaphore places;
  private final AtomicLong ordinals = new AtomicLong();
  private final ConcurrentMap<String, Replay> running = new ConcurrentHashMap<>();
  private final Set<String> unknownPrograms = ConcurrentHashMap.newKeySet();
  private final Set<String> unknownQueues = new HashSet<>();

  /** The executions that are not those of the programs here, and when that was found out. */
  private final ConcurrentMap<String, Long> mismatched = new ConcurrentHashMap<>();

  /** The executions of which nobody knows whether this worker has got them. */
  private final Set<String> doubtful = ConcurrentHashMap.newKeySet();

  /** The attempts that have ignored their interrupt and still run, each with its queue. */
  private final ConcurrentMap<TimedAttempt, String> leftBehind = new ConcurrentHashMap<>();

  private final Signal closing = new Signal();

  /** Whether executions may wait for a place here. */
  private volatile boolean mayWait = true;

  private final Requests requests;
  private final Thread poller;
  private final Thread heart;
  private final ScheduledThreadPoolExecutor timer;
  private final Schedules schedules;
  private final Notifications notifications;

  Worker(Store store, DurableBuilder settings, String name) {
    this.store = store;
    this.settings = settings;
    this.name = new NodeId(name);
    this.begin = store.read(Tables::time);
    this.places = new Semaphore(settings.concurrency);
    this.poller = thread(name + " polls", this::poll);
    this.requests =
        new Requests(
            store, settings, this.name, closing, id -> mismatched.put(id, System.nanoTime()));
    Leases leases = new Leases(store, settings, this.name, closing, running, this::drop);
    this.heart = thread(name + " prolongs leases", leases::prolongUntilClosed);
    this.timer = new ScheduledThreadPoolExecutor(1, work -> thread(name + " ends attempts", work));
    timer.setRemoveOnCancelPolicy(true);
    this.schedules = new Schedules(store, settings);
    this.notifications =
        new Notifications(store, settings, name, /* receives= */ settings.isListening, new Ears());
    store.whenChanged(this::hear);
  }

  private static Thread thread(String name, Runnable work) {
    return Thread.ofPlatform().name(name).daemon().unstarted(work);
  }

  void start() {
    poller.start();
    heart.start();
    // Started by a program, it would pass the thread-local values of that one on to others.
    timer.prestartCoreThread();
    if (store.isQuick()) {
      notifications.start();
    }
  }

  /** Says whether this process hears at once what others do. */
  boolean isListening() {
    return notifications.isListening();
  }

  /** What this worker does when others tell it something. */
  private final class Ears implements Notifications.Listener {

    @Override
    public void work() {
      mayWait = true;
      if (places.availablePermits() > 0) {
        store.work().ringIn(0);
      }
    }

    @Override
    public void ended(Set<String> codes) {
      for (String id : store.endings().awaited()) {
        if (codes.contains(Notifications.code(id))) {
          Row row = store.ask(tables -> tables.glance(id)).row();
          if (row != null && row.execution().promise().isSettled()) {
            store.endings().ended(row);
          }
        }
      }
    }
  }

  /** Draws the conclusions from a change that this process has made. */
  private void hear(Store.Change change) {
    Row row = change.row();
    TaskState state = row.execution().state();
    Replay run = running.get(row.id());
    // A change may be told so late that this worker has got the execution since then.
    if (run != null && !row.isBefore(run.row()) && !run.row().isHeld(row)) {
      drop(run);
    }
    boolean isOver = state == TaskState.FULFILLED || state == TaskState.HALTED;
    if (isOver && run == null && row.queue() != null) {
      // Its place in the queue is free, and whoever ran it does not know that yet.
      store.work().ringIn(0);
      notifications.work();
    }
    boolean isForOthers = places.availablePermits() == 0 || isClosing() || !isMine(row);
    if ((state == TaskState.PENDING && isForOthers) || row.care().isMismatched()) {
      notifications.work();
    }
    if (change.hasEnded()) {
      notifications.ended(row.id());
      Promise end = row.execution().promise();
      Duration took = Duration.ofMillis(end.settledAt() - row.origin().startedAt());
      settings.measure(metrics -> metrics.executionEnded(row.program(), end.state(), took));
    }
    if (change.isNew()) {
      settings.measure(metrics -> metrics.executionStarted(row.program()));
    }
  }

  NodeId name() {
    return name;
  }

  /** Returns whom runs ask for what comes next. */
  Requests requests() {
    return requests;
  }

  DurableBuilder settings() {
    return settings;
  }

  /** Says whether an action may be interrupted: it may use a database that this would close. */
  boolean mayInterrupt() {
    return store.connections().setup().survivesInterrupts();
  }

  boolean isClosing() {
    return closing.count() > 0;
  }

  /** Says whether this worker was asked for a program that it does not have. */
  boolean lacks(String program) {
    return unknownPrograms.contains(program);
  }

  /** Says whether an execution is run here. */
  boolean runs(String id) {
    return running.containsKey(id);
  }

  /** Says whether an execution is run here, and this process has not told of its end yet. */
  boolean holds(String id) {
    Replay run = running.get(id);
    return run != null && !run.isOver();
  }

  /** Forgets that an execution did not match, since somebody lets it go on. */
  void tryAgain(String id) {
    mismatched.remove(id);
  }

  /** Returns a step of this worker, to be written down. */
  Events.OfWorker event(@Nullable Run run, Action action, int fork) {
    return new Events.OfWorker(name.name(), ordinals.incrementAndGet(), action, run, fork);
  }

  // Looking for work.

  private void poll() {
    int failures = 0;
    long everywhere = System.nanoTime();
    while (!isClosing()) {
      Duration pause =
          settings.isPollingSaid || !notifications.isConnected()
              ? settings.polling
              : WHILE_LISTENING;
      try {
        schedules.look();
        look();
        if (System.nanoTime() - everywhere >= 0) {
          lookEverywhere();
          everywhere = System.nanoTime() + settings.polling.multipliedBy(INTERVALS).toNanos();
        }
        failures = 0;
      } catch (DurableException e) {
        failures++;
        settings.report(e);
        pause = settings.backoff(failures);
      } catch (RuntimeException | Error e) {
        // What a DataSource throws that is broken, for example. This thread has to go on.
        failures++;
        settings.report(new DatabaseException("looking for work failed: " + e, e));
        pause = settings.backoff(failures);
      }
      if (failures > 0) {
        closing.rest(pause);
      } else {
        awaitWork(pause);
      }
    }
  }

  private void awaitWork(Duration pause) {
    try {
      if (!isClosing()) {
        store.work().await(pause);
      }
    } catch (InterruptedException e) {
      // Only closing interrupts, and the loop looks for that.
      Thread.currentThread().interrupt();
    }
  }

  private void doubt(String id) {
    doubtful.add(id);
    store.work().ringIn(settings.polling.toMillis());
  }

  /** Gives back what this worker has got, and did not hear of. */
  private void clearDoubts() {
    for (String id : List.copyOf(doubtful)) {
      Row row = store.ask(tables -> tables.glance(id)).row();
      Replay run = running.get(id);
      if (row != null
          && name.name().equals(row.care().worker())
          && (run == null || !run.row().isHeld(row))) {
        giveBack(row);
      }
      doubtful.remove(id);
    }
  }

  /** Does what there is to do. */
  private void look() {
    clearDoubts();
    // Whoever says from now on that something waits is right: the answer may be older.
    mayWait = false;
    int free = places.availablePermits();
    int others = mismatched.size();
    List<Searches.Due> due =
        store.ask(
            tables ->
                new Searches(tables)
                    .due(
                        settings.programs.keySet(),
                        settings.version,
                        limits(),
                        free == 0 ? 0 : free + others,
                        begin,
                        BATCH + others,
                        BATCH));
    due.sort(Comparator.comparingLong(Searches.Due::inMillis));
    long pending = due.stream().filter(one -> one.state() == TaskState.PENDING).count();
    if (free == 0 || pending >= free) {
      mayWait = true;
    }
    // Nobody has asked for what could have the place that has become free meanwhile.
    boolean isMore = free == 0 && places.availablePermits() > 0;
    for (Searches.Due one : due) {
      switch (one.state()) {
        case PENDING -> isMore |= !isLeftToOthers(one.id()) && attend(one.id());
        case HALTED -> isMore |= !mismatched.containsKey(one.id()) && attend(one.id());
        default -> {
          if (one.inMillis() <= 0) {
            isMore |= attend(one.id());
          } else {
            store.work().ringIn(one.inMillis());
          }
        }
      }
    }
    if (isMore) {
      store.work().ringIn(0);
    }
  }

  /** Does what needs a look at all that waits, which is not worth it each time. */
  private void lookEverywhere() {
    for (String id : store.read(tables -> new Searches(tables).overdue())) {
      boolean unused = attend(id);
    }
    store.read(tables -> new Searches(tables).pendingPrograms()).stream()
        .filter(program -> !settings.programs.containsKey(program))
        .filter(unknownPrograms::add)
        .forEach(this::reportUnknown);
    store.read(tables -> new Searches(tables).pendingQueues()).stream()
        .filter(queue -> !settings.queues.containsKey(queue))
        .filter(unknownQueues::add)
        .forEach(this::reportUnknownQueue);
    forgetEnded();
  }

  /** Forgets what did not match and is over, or each look would ask for more and more. */
  private void forgetEnded() {
    List<String> ids = List.copyOf(mismatched.keySet());
    for (int from = 0; from < ids.size(); from += MOST_IDS) {
      List<String> some = ids.subList(from, Math.min(ids.size(), from + MOST_IDS));
      Set<String> open = Set.copyOf(store.ask(tables -> new Searches(tables).open(some)));
      some.stream().filter(id -> !open.contains(id)).forEach(mismatched::remove);
    }
  }

  /** Says whether this worker remembers that an execution is not one of its programs. */
  boolean isMismatched(String id) {
    return mismatched.containsKey(id);
  }

  private void reportUnknownQueue(String queue) {
    settings.report(
        new UnknownQueueException(
            ("executions wait in the queue \"%s\", which worker %s does not have; it leaves them"
                 + " alone. Until they have ended, give the queue to the builder of a process that"
                 + " should run them, with or without programs")
                .formatted(queue, name)));
  }

  private void reportUnknown(String program) {
    settings.report(
        new UnknownProgramException(
            ("executions wait for the program \"%s\", which worker %s does not have; it leaves them"
                    + " alone. Give the program to the builder of a process that should run it")
                .formatted(program, name)));
  }

  private static PromiseId e(String id) {
    return new PromiseId(id);
  }

  private boolean isLeftToOthers(String id) {
    Long since = mismatched.get(id);
    return since != null && System.nanoTime() - since < OTHERS_FIRST;
  }

  /**
   * What came of looking at an execution.
   *
   * @param isNew whether anything has changed
   * @param answer what the store says if the worker has it now
   */
  private record Got(boolean isNew, @Nullable Row row, @Nullable Acquired answer) {

    static final Got NOTHING = new Got(false, null, null);
  }

  /**
   * Does what time asks of an execution, and runs it if it waits for a worker and there is a place.
   *
   * @return whether anything was done
   */
  private boolean attend(String id) {
    boolean hasPlace = !running.containsKey(id) && places.tryAcquire();
    Got got = Got.NOTHING;
    try {
      got =
          store.changeIfFree(
              id,
              hasPlace ? Journal.VALUES : Journal.STATES,
              transaction -> {
                Row before = transaction.row();
                if (before == null) {
                  return Got.NOTHING;
                }
                transaction.expire();
                transaction.lose(settings.losses);
                Acquired answer = hasPlace ? claim(transaction) : null;
                transaction.flush();
                Row after = transaction.get();
                return new Got(after.revision() != before.revision(), after, answer);
              });
      return got.isNew();
    } catch (DatabaseException e) {
      doubt(id);
      throw e;
    } finally {
      run(got, hasPlace);
    }
  }

  /** Says whether this worker has the program of an execution, and its queue. */
  private boolean isMine(Row row) {
    String version = row.programVersion();
    String queue = row.queue();
    return settings.programs.containsKey(row.program())
        && (version == null || version.equals(settings.version))
        && (queue == null || settings.queues.containsKey(queue));
  }

  /** Takes an execution that waits for a worker, if its program is here. */
  private @Nullable Acquired claim(Transaction transaction) throws SQLException {
    Row row = transaction.get();
    String id = row.id();
    // A look that began before the closing must not take again what a run has just given back.
    if (!isMine(row) || isClosing()) {
      return null;
    }
    if (row.execution().state() == TaskState.HALTED
        && row.care().isMismatched()
        && !mismatched.containsKey(id)) {
      // It may be the program of this worker that wrote the journal.
      transaction.step(new Input.Proceed(e(id)));
    }
    if (transaction.get().execution().state() != TaskState.PENDING || isLeftToOthers(id)) {
      return null;
    }
    String queue = row.queue();
    if (queue != null && !hasPlace(transaction.tables(), queue)) {
      return null;
    }
    transaction.recordAll(List.of(event(null, Action.of("Claim", name, e(id)), 0)), false);
    return transaction.acquire(name, settings.lease.toMillis()).orElse(null);
  }

  /** Says whether one execution more of a queue may run, and lets nobody else take its place. */
  private boolean hasPlace(Tables tables, String queue) throws SQLException {
    tables.lockQueue(queue);
    return tables.running(queue) < limits().getOrDefault(queue, 0);
  }

  /** Returns how many executions each queue lets run, beside the attempts that were left behind. */
  private Map<String, Integer> limits() {
    Map<String, Integer> limits = new HashMap<>(settings.limits());
    for (String queue : leftBehind.values()) {
      limits.computeIfPresent(queue, (same, limit) -> Math.max(0, limit - 1));
    }
    return limits;
  }

  /**
   * Reports an attempt that ignores its interrupt, and keeps its place in a queue until it ends.
   */
  void leaveBehind(TimedAttempt attempt, String where, @Nullable String queue) {
    if (queue != null) {
      leftBehind.put(attempt, queue);
      attempt.whenEnded(
          () -> {
            leftBehind.remove(attempt);
            store.work().ringIn(0);
          });
    }
    settings.report(
        new StillRunningException(
            ("%s: an attempt has had its time, %s, and still runs%s; it has"
                    + " failed. Give what it waits for a timeout of its own")
                .formatted(
                    where,
                    mayInterrupt()
                        ? "ignores its interrupt"
                        : "is not interrupted since that would close the file of H2",
                    queue == null ? "" : " in queue \"" + queue + "\"")));
  }

  /**
   * Starts an execution, and runs it if there is a place.
   *
   * @return the execution; null if there is one of that id already
   */
  @Nullable Row begin(Row blank, Duration within) {
    boolean hasPlace = blank.queue() == null && !isClosing() && places.tryAcquire();
    if (!hasPlace) {
      mayWait = true;
    }
    Got got = Got.NOTHING;
    try {
      got =
          store.isQuick() && !blank.recorded()
              ? beginNow(blank, within, hasPlace)
              : store.add(
                  blank.id(),
                  transaction -> {
                    if (!transaction.start(blank, Durable.later(transaction.time(), within))) {
                      return Got.NOTHING;
                    }
                    Acquired answer = hasPlace ? claim(transaction) : null;
                    return transaction.flush()
                        ? new Got(true, transaction.row(), answer)
                        : Got.NOTHING;
                  });
      return got.row();
    } catch (DatabaseException e) {
      doubt(blank.id());
      throw e;
    } finally {
      run(got, hasPlace);
      if (hasPlace && got.answer() == null && mayWait) {
        // Another execution may have found no place while this one kept it for nothing.
        store.work().ringIn(0);
      }
    }
  }

  /**
   * Starts an execution with steps that were done in another one.
   *
   * @return the execution; null if there is one of that id already
   */
  @Nullable Row fork(Row blank, Duration within, List<ProgramStep> steps) {
    Got got =
        store.add(
            blank.id(),
            transaction -> {
              boolean isNew =
                  transaction.start(blank, Durable.later(transaction.time(), within))
                      && transaction.flush();
              if (isNew && !steps.isEmpty()) {
                new Fork(this, transaction).take(steps);
              }
              return isNew && transaction.flush()
                  ? new Got(true, transaction.row(), null)
                  : Got.NOTHING;
            });
    return got.row();
  }

  /** Does the same in one trip: the core counts the times from now, and the database knows now. */
  private Got beginNow(Row blank, Duration within, boolean hasPlace) {
    PromiseId e = e(blank.id());
    Row started =
        Transaction.started(blank, Math.min(Durable.later(0, within), Long.MAX_VALUE / 2));
    Acquired answer = null;
    if (hasPlace) {
      started = Transaction.after(started, 0, List.of(new Message.Acquire(name, e)));
      started = started.with(started.care().heldBy(name.name(), settings.lease.toMillis()));
      answer = new Acquired(name, e, started.execution().version(), List.of());
    }
    Row row = started;
    OptionalLong time = store.ask(tables -> tables.insertNow(row));
    if (time.isEmpty()) {
      return Got.NOTHING;
    }
    Row there = row.from(time.getAsLong());
    store.tell(there, time.getAsLong(), /* isNew= */ true, /* hasEnded= */ false);
    return new Got(true, there, answer);
  }

  /** Runs what was got, or frees the place for it. */
  private void run(Got got, boolean hasPlace) {
    Row row = got.row();
    Acquired answer = got.answer();
    if (row == null || answer == null) {
      if (hasPlace) {
        places.release();
      }
      return;
    }
    Replay replay = new Replay(this, row, answer);
    Replay before = running.put(row.id(), replay);
    if (before != null) {
      // Its execution was deleted, and this one has got the id.
      drop(before);
    }
    try {
      threadFor(replay, () -> {}).start();
    } catch (RuntimeException | Error e) {
      settings.report(
          new DatabaseException(
              "execution \"%s\" has no thread: %s; it is tried again".formatted(row.id(), e), e));
      // Not at once, or it would be tried again and again.
      Future<?> unused =
          after(
              settings.polling,
              () -> {
                leave(replay);
                doubt(row.id());
              });
    }
  }

  /** Returns a thread, not yet started, that does something first and then plays a run. */
  Thread threadFor(Replay replay, Runnable first) {
    Thread thread = settings.threads.newThread(() -> play(replay, first));
    thread.setName(name + " runs " + replay.id());
    return thread;
  }

  private void play(Replay replay, Runnable first) {
    try {
      first.run();
      replay.play();
    } finally {
      if (!replay.isLeftBehind()) {
        if (isClosing()) {
          giveBack(replay.row());
        }
        leave(replay);
      }
    }
  }

  /** Frees the place of a run, once: by its own thread, or without it if that hangs. */
  private void leave(Replay run) {
    if (run.leaves()) {
      free(run);
    }
  }

  /**
   * Stops to run an execution that this worker does not have any more. It is for threads that must
   * not wait for the database.
   */
  private void drop(Replay run) {
    if (run.lose() && run.leaves()) {
      if (run.hasLastWords()) {
        // Others may have locked the execution for long.
        thread(name + " leaves " + run.id(), () -> free(run)).start();
      } else {
        free(run);
      }
    }
  }

  private void free(Replay run) {
    try {
      List<Events.OfWorker> words = run.takeLastWords();
      if (!words.isEmpty()) {
        requests.tell(run.row(), words);
      }
    } catch (ExecutionLostError closed) {
      // This worker does not ask for anything any more.
    } finally {
      running.remove(run.id(), run);
      places.release();
    }
    if (mayWait || isClosing() || run.isOfQueue()) {
      store.work().ringIn(0);
    }
    if (run.isOfQueue()) {
      // Its place there may be free, and that here taken by another execution.
      notifications.work();
    }
  }

  /** Does something after a time, unless it is cancelled. */
  Future<?> after(Duration time, Runnable what) {
    return timer.schedule(what, TimeUnit.NANOSECONDS.convert(time), TimeUnit.NANOSECONDS);
  }

  /** Waits, for a step to be tried again. */
  void pause(Duration pause) {
    closing.rest(pause);
  }

  // The end.

  /** Stops, and gives back what it has: first what looks for more, or it would get that again. */
  void close(Duration patience) {
    closing.send();
    store.work().ringIn(0);
    boolean wasInterrupted = false;
    for (Thread thread : List.of(poller, heart)) {
      wasInterrupted |= !hasEnded(thread);
    }
    running.values().forEach(Replay::interrupt);
    long end = System.nanoTime() + patience.toNanos();
    while (!running.isEmpty() && System.nanoTime() < end && !wasInterrupted) {
      try {
        store.work().await(Duration.ofMillis(20));
      } catch (InterruptedException e) {
        wasInterrupted = true;
      }
    }
    running.values().forEach(run -> giveBack(run.row()));
    notifications.close();
    timer.shutdownNow();
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private static boolean hasEnded(Thread thread) {
    try {
      thread.join(TimeUnit.SECONDS.toMillis(5));
      return true;
    } catch (InterruptedException e) {
      return false;
    }
  }

  /** Ends the lease of an execution, if this worker has it, so that others need not wait. */
  private void giveBack(Row held) {
    String id = held.id();
    try {
      boolean unused =
          store.change(
              id,
              Journal.STATES,
              null,
              transaction ->
                  held.isHeld(transaction.row())
                      && transaction.step(new Input.ExpireLease(e(id))).isPresent());
    } catch (DurableException e) {
      // The lease ends by itself.
      settings.report(e);
    }
  }
}
