package dev.lockstep.durable.jdbc;

import com.fasterxml.jackson.core.type.TypeReference;
import dev.lockstep.core.Action;
import dev.lockstep.core.NodeId;
import dev.lockstep.durable.Promise;
import dev.lockstep.durable.PromiseId;
import dev.lockstep.durable.PromiseState;
import dev.lockstep.durable.Value;
import dev.lockstep.durable.execution.ExecutionWorker.Run;
import dev.lockstep.durable.execution.Message;
import dev.lockstep.durable.execution.Message.Acquired;
import dev.lockstep.durable.execution.Program;
import dev.lockstep.durable.jdbc.StepName.Kind;
import java.lang.reflect.Type;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One run of a program: from the beginning, with what came of its steps from the journal, and then
 * on. What it does by itself is written down with the request that follows.
 */
final class Replay implements Context {

  private final Worker worker;
  private final Row row;

  /** The execution as the database had it last. */
  private Row known;

  private final NodeId w;
  private final PromiseId e;
  private final Json json;
  private final List<Events.OfWorker> unwritten = new ArrayList<>();

  /** The numbers of the calls that the program has begun, by their names. */
  private final Map<String, Integer> calls = new HashMap<>();

  /** The calls whose answers cannot be read, and for which the program gets to hear of that. */
  private final Set<Integer> told = new HashSet<>();

  /** What {@code await} has thrown over such an answer, until the program goes on. */
  private @Nullable DurableException thrown;

  /** Why the execution is halted if the program does not deal with that. */
  private @Nullable MismatchException unread;

  /** Where the program went on when it got something else than a {@code ValueException}. */
  private final Map<Integer, List<String>> wentOn = new HashMap<>();

  private boolean isRewinding;

  private final int version;
  private Run run;
  private int position;
  private final ReentrantLock inStep = new ReentrantLock();
  private boolean isInStep;

  /** Whether the step waits for its next attempt, so that no code of the program runs. */
  private volatile boolean isPausing;

  /** Whether the action of a step is under way in the transaction that records it. */
  private boolean isInTransaction;

  private List<Events.OfWorker> lastWords = List.of();

  /** Whether it has heard that the execution is not run here any more. */
  private boolean isOver;

  /** Whether it has given the execution up without asking the store. */
  private boolean isDropped;

  private final AtomicBoolean hasLeft = new AtomicBoolean();
  private volatile boolean isLost;

  /**
   * The first step that the program calls otherwise than the journal; 0 if there is none so far.
   */
  private int fork;

  private volatile @Nullable Thread thread;

  /** The threads that had this run before a hand-over. They change nothing of it any more. */
  private final Set<Thread> leftBehind = ConcurrentHashMap.newKeySet();

  /** The attempt because of which the run was last handed over. */
  private @Nullable TimedAttempt abandoned;

  /** Whether the program repeats what it did before a hand-over, and asks the store nothing. */
  private volatile boolean isCatchingUp;

  Replay(Worker worker, Row row, Acquired answer) {
    this.worker = worker;
    this.row = row;
    this.known = row;
    this.w = worker.name();
    this.e = answer.execution();
    this.json = worker.settings().values;
    this.version = answer.version();
    this.run = new Run(version, true, answer.steps());
    note(run, Action.of("RcvAcquired", w, answer));
  }

  @Override
  public String id() {
    return row.id();
  }

  /** Returns the execution as it was when this run got it. */
  Row row() {
    return row;
  }

  boolean isOfQueue() {
    return row.queue() != null;
  }

  /** Interrupts the program's own code, but never the database. */
  void interrupt() {
    inStep.lock();
    try {
      Thread mine = thread;
      if (isInStep && mine != null) {
        interrupt(mine);
      }
    } finally {
      inStep.unlock();
    }
  }

  private void interrupt(Thread mine) {
    if (isPausing || worker.mayInterrupt()) {
      mine.interrupt();
    }
  }

  /**
   * Gives the execution up while a step is under way, since somebody else has it, or it is over.
   * For the execution, this worker has crashed and is back. A run that is not in a step hears it
   * from the store.
   *
   * @return whether it has; if not, it is neither in a step nor catching up
   */
  boolean lose() {
    inStep.lock();
    try {
      isOver = true;
      // A transaction has the lock of its execution: if that is lost, the database has ended it.
      if (isInStep || isInTransaction) {
        forget();
        interrupt(Objects.requireNonNull(thread));
      } else if (isCatchingUp) {
        // The program may wait for a lock that the thread before it has.
        forget();
      }
      return isDropped;
    } finally {
      inStep.unlock();
    }
  }

  boolean isOver() {
    inStep.lock();
    try {
      return isOver;
    } finally {
      inStep.unlock();
    }
  }

  private void setInTransaction(boolean is) {
    inStep.lock();
    try {
      isInTransaction = is;
    } finally {
      inStep.unlock();
    }
  }

  private void forget() {
    if (!isDropped) {
      isDropped = true;
      isLost = true;
      lastWords =
          List.of(
              worker.event(null, Action.of("Crash", w), 0),
              worker.event(Run.NONE, Action.of("Restart", w), 0));
    }
  }

  /** Says, once, that the run is to give its place back now. */
  boolean leaves() {
    return !hasLeft.getAndSet(true);
  }

  boolean hasLastWords() {
    inStep.lock();
    try {
      return row.recorded() && !lastWords.isEmpty();
    } finally {
      inStep.unlock();
    }
  }

  /** Returns, once, what is to be written down before this worker may have the execution again. */
  List<Events.OfWorker> takeLastWords() {
    inStep.lock();
    try {
      List<Events.OfWorker> words = row.recorded() ? lastWords : List.of();
      lastWords = List.of();
      return words;
    } finally {
      inStep.unlock();
    }
  }

  private void leaveStep() {
    inStep.lock();
    try {
      if (!isLeftBehind()) {
        isInStep = false;
      }
      // Whoever has interrupted the action, or the action itself, did not mean the database.
      boolean unused = Thread.interrupted();
    } finally {
      inStep.unlock();
    }
  }

  private void enterStep() {
    inStep.lock();
    try {
      if (isOver) {
        forget();
        throw new ExecutionLostError(row.id());
      }
      if (worker.isClosing()) {
        // Whatever is under way then is interrupted, and that only once.
        throw new ExecutionLostError(row.id());
      }
      isInStep = true;
    } finally {
      inStep.unlock();
    }
  }

  /**
   * Leaves the thread in an attempt behind, and starts one that plays the program from its
   * beginning. For whoever has the lock {@code inStep}. If it throws, nothing has changed.
   */
  void handOver(TimedAttempt attempt, Thread next) {
    if (isOver || worker.isClosing()) {
      return;
    }
    next.start();
    leftBehind.add(Objects.requireNonNull(thread));
    thread = null;
    abandoned = attempt;
    isInStep = false;
    isCatchingUp = true;
    rewind();
  }

  private void rewind() {
    position = 0;
    calls.clear();
    thrown = null;
    unread = null;
    isRewinding = false;
  }

  /** Says whether the run was handed over from the thread that asks. */
  boolean isLeftBehind() {
    return leftBehind.contains(Thread.currentThread());
  }

  /** Says that what the program does from here on is new. */
  private void caughtUp() {
    if (isCatchingUp) {
      inStep.lock();
      try {
        isCatchingUp = false;
      } finally {
        inStep.unlock();
      }
      check();
    }
  }

  /** Runs the program until it has ended, has to wait, is lost, or is handed over. */
  void play() {
    // Whoever hands the run over has the lock until all is ready.
    inStep.lock();
    try {
      thread = Thread.currentThread();
    } finally {
      inStep.unlock();
    }
    try {
      Result result = result();
      while (result == null) {
        rewind();
        result = result();
      }
      ends(result);
    } catch (ExecutionLostError lost) {
      // That is how runs end.
    } catch (RuntimeException | Error problem) {
      if (!isLeftBehind()) {
        breaksOff(problem);
      }
    }
    if (!isLeftBehind()) {
      thread = null;
      if (row.recorded() && !run.isHeld()) {
        tell();
      }
    }
  }

  private void tell() {
    try {
      worker.requests().tell(row, unwritten);
    } catch (ExecutionLostError closed) {
      // This worker does not ask for anything any more.
    }
  }

  /** Ends the run without an answer: for the execution, this worker has crashed and is back. */
  private void breaksOff(Throwable problem) {
    worker
        .settings()
        .report(
            new DatabaseException(
                "execution \"%s\": the run broke off: %s; another one begins when its lease is over"
                    .formatted(row.id(), problem),
                problem));
    crashes();
  }

  private void crashes() {
    isLost = true;
    run = Run.NONE;
    unwritten.clear();
    note(null, Action.of("Crash", w));
    note(run, Action.of("Restart", w));
  }

  /** What came of something: a value, or a failure, as JSON. */
  private record Result(PromiseState state, String value) {}

  /** Runs the program; returns null if it has to begin again, see {@link #answerTo}. */
  private @Nullable Result result() {
    try {
      return resultOfOneRun();
    } catch (ExecutionLostError lost) {
      if (isRewinding && !isLeftBehind()) {
        return null;
      }
      throw lost;
    }
  }

  private @Nullable Result resultOfOneRun() {
    Registered<?, ?> program = worker.settings().program(row.program());
    try {
      Object input =
          value(0, () -> read("the input", row.input(), program.inputType(), program.inputType()));
      Object returned = program.run(this, input);
      String where = "execution \"%s\", the result".formatted(row.id());
      Result result =
          new Result(PromiseState.RESOLVED, json.write(where, returned, program.resultType()));
      check();
      return result;
    } catch (ExecutionLostError lost) {
      throw lost;
    } catch (StackOverflowError tooDeep) {
      // The program does that each time.
      check();
      return failed(tooDeep);
    } catch (VirtualMachineError ends) {
      throw ends;
    } catch (Throwable failure) {
      MismatchException problem = unread;
      if (problem != null && failure.equals(thrown) && !isLeftBehind()) {
        unread = null;
        check();
        if (told.add(problem.step())) {
          return null;
        }
        throw halted(problem);
      }
      check();
      return failed(failure);
    }
  }

  private Result failed(Throwable problem) {
    Failure failure = Failure.of(problem);
    if (problem instanceof ClassCastException && failure.message().contains("LinkedHashMap")) {
      failure =
          failure.adding(
              ". What was read as a List or a Map without parameters has maps in it; give new"
                  + " TypeReference<List<Item>>() {} instead of List.class");
    }
    return new Result(PromiseState.REJECTED, failure.stored(json));
  }

  /** The last step says what came of the program; then it waits for all that is open. */
  private void ends(Result result) {
    int i = next();
    if (!isThere(i, StepName.RETURN)) {
      // A parent has to hear of the end in the same transaction, which takes more than one trip.
      boolean isLast = Program.openSteps(run.steps()).isEmpty() && row.origin().parent() == null;
      if (done(i, StepName.RETURN, result, isLast)) {
        return;
      }
    }
    SortedSet<Integer> open = Program.openSteps(run.steps());
    while (!open.isEmpty()) {
      // It needs all of them. Each that woke it would be a replay, and a change of all others.
      await(open.last());
      open = Program.openSteps(run.steps());
    }
    ask(() -> new Asked(Action.of("Fulfill", w, e), fulfill()), null);
  }

  private Message fulfill() {
    // The core takes the last step for the result, whatever step that is.
    if (!run.steps().getLast().name().equals(StepName.RETURN.text())) {
      throw new IllegalStateException("the journal does not end with the result of the program");
    }
    return new Message.Fulfill(
        w, e, version, Program.resultState(run.steps()), Program.resultValue(run.steps()));
  }

  // What programs ask for.

  @Override
  public <T> T run(String name, Retry retry, Class<T> type, Callable<? extends T> action) {
    return run(name, retry, (Type) type, action);
  }

  @Override
  public <T> T run(String name, Retry retry, TypeReference<T> type, Callable<? extends T> action) {
    return run(name, retry, type.getType(), action);
  }

  private <T> T run(String name, Retry retry, Type type, Callable<? extends T> action) {
    StepName step = begin(Kind.RUN, name);
    int i = next();
    if (!isThere(i, step)) {
      TimedAttempt before =
          abandoned != null && abandoned.position().step() == i ? abandoned : null;
      long start = before == null ? System.nanoTime() : before.position().start();
      Result result = attempt(i, step, retry, type, action, start, before);
      ended(name, result.state(), start);
      boolean unused = done(i, step, result, /* isLast= */ false);
    }
    return value(i, () -> outcome(i, step, type, type));
  }

  private void ended(String step, PromiseState state, long start) {
    Duration took = Duration.ofNanos(System.nanoTime() - start);
    worker.settings().measure(metrics -> metrics.stepEnded(row.program(), step, state, took));
  }

  @Override
  public <T> Call<T> call(String name, Duration within, Class<T> type) {
    return call(name, within, type, type, null);
  }

  @Override
  public <T> Call<T> call(String name, Duration within, TypeReference<T> type) {
    return call(name, within, type.getType(), type.getType(), null);
  }

  @Override
  public <T> Call<T> startChild(
      String name, String program, Object input, Duration within, Class<T> type) {
    return startChild(name, program, input, within, (Type) type);
  }

  @Override
  public <T> Call<T> startChild(
      String name, String program, Object input, Duration within, TypeReference<T> type) {
    return startChild(name, program, input, within, type.getType());
  }

  private <T> Call<T> startChild(
      String name, String program, Object input, Duration within, Type type) {
    check();
    String id = row.id() + "/" + name;
    // A child that was started needs nothing of this process, which may not have its program.
    boolean isStarted =
        taken() < run.steps().size()
            && run.steps().get(taken()).name().equals(new StepName(Kind.CALL, name).text());
    Row child = isStarted ? null : worker.settings().blank(id, program, input).childOf(row, name);
    Registered<?, ?> writer = worker.settings().programs.get(program);
    return call(name, within, writer == null ? type : writer.resultType(), type, child);
  }

  /** Begins a call that somebody settles, or a child whose result has the type {@code written}. */
  private <T> Call<T> call(
      String name, Duration within, Type written, Type type, @Nullable Row child) {
    StepName step = begin(Kind.CALL, name);
    Integer other = calls.get(name);
    if (other != null) {
      throw new IllegalArgumentException(
          ("execution \"%s\" has a %s already, step %d; calls are settled by their names, so give"
                  + " each one of its own")
              .formatted(row.id(), step, other));
    }
    int i = begun(step, within, child);
    calls.put(name, i);
    return () -> {
      check();
      await(i);
      return answerTo(i, step, written, type);
    };
  }

  /**
   * Reads an answer. One that cannot be read may be wrong, or meant for a later version of the
   * program, and then must not make this one undo its work or fail. So the {@link ValueException}
   * is only for a program that catches it by name. To find that out, it first gets another
   * exception, and then begins again and gets the {@code ValueException}. If it fails, or goes on
   * at the same place as with the other exception, the execution is halted.
   */
  @SuppressWarnings("TypeParameterUnusedInFormals")
  private <T> T answerTo(int i, StepName name, Type written, Type type) {
    try {
      return outcome(i, name, written, type);
    } catch (ValueException unreadable) {
      if (Json.isOfAnotherSort(unreadable)) {
        throw unreadable;
      }
      unread = new MismatchException(row.id(), i, unreadable);
      thrown = told.contains(i) ? unreadable : unread;
      throw thrown;
    }
  }

  @Override
  public void sleep(String name, Duration duration) {
    StepName step = begin(Kind.SLEEP, name);
    await(begun(step, duration, null));
  }

  /** Begins a step that others settle, or time, unless the journal has it; returns its number. */
  private int begun(StepName step, Duration within, @Nullable Row child) {
    int i = taken() + 1;
    // It takes no number, so a replay finds there what the program did after the exception.
    if (within.isNegative()
        && (i > run.steps().size() || !run.steps().get(i - 1).name().equals(step.text()))) {
      throw new IllegalArgumentException(
          "execution \"%s\", step %d (%s): %s is negative; give zero or more"
              .formatted(row.id(), i, step, within));
    }
    if (!isThere(next(), step)) {
      hear(requested(new Begin(i, step, within), null, child));
    }
    return i;
  }

  private StepName begin(Kind kind, String name) {
    check();
    return new StepName(
        kind, Names.checked("execution \"" + row.id() + "\": the name of a step", name));
  }

  private void check() {
    if (isLost || isRewinding || worker.isClosing() || isLeftBehind()) {
      throw new ExecutionLostError(row.id());
    }
    if (!Thread.currentThread().equals(thread) || isInStep || isInTransaction) {
      throw new IllegalStateException(
          ("execution \"%s\": its context is for the thread of the program, outside of steps; take"
                  + " steps one after the other")
              .formatted(row.id()));
    }
    if (unread != null) {
      List<String> place = place();
      if (told.add(unread.step())) {
        wentOn.put(unread.step(), place);
        isRewinding = true;
        throw new ExecutionLostError(row.id());
      }
      if (place.equals(wentOn.get(unread.step()))) {
        throw halted(unread);
      }
    }
    unread = null;
  }

  /** Returns where in the program this thread is. */
  private static List<String> place() {
    return StackWalker.getInstance()
        .walk(
            frames ->
                frames
                    .takeWhile(frame -> !frame.getMethodName().equals("resultOfOneRun"))
                    .map(frame -> frame.toString() + '@' + frame.getByteCodeIndex())
                    .toList());
  }

  // The journal.

  /**
   * Returns how many steps the program has taken. One that threw before it was in the journal does
   * not count: after a gap, the store would record nothing, and the last step would be the result.
   */
  private int taken() {
    return Math.min(position, run.steps().size());
  }

  /** Returns the number of the step that the program asks for now. */
  private int next() {
    position = taken() + 1;
    return position;
  }

  /** Says whether a step is in the journal; if there is another one, nobody goes on. */
  private boolean isThere(int i, StepName asked) {
    if (i > run.steps().size()) {
      caughtUp();
      return false;
    }
    String recorded = run.steps().get(i - 1).name();
    if (!recorded.equals(asked.text())) {
      MismatchException problem =
          new MismatchException(row.id(), i, StepName.parse(recorded).toString(), asked.toString());
      fork = i;
      worker.settings().report(problem);
      ask(
          () -> new Asked(Action.of("Mismatch", w, e), new Message.Mismatch(w, e, version)),
          problem.getMessage());
      throw new ExecutionLostError(row.id());
    }
    return true;
  }

  // The public methods see to it that T is the type.
  @SuppressWarnings("TypeParameterUnusedInFormals")
  private <T> T outcome(int i, StepName name, Type written, Type type) {
    Promise promise = run.steps().get(i - 1).promise();
    if (promise.state() == PromiseState.TIMED_OUT) {
      throw new StepTimedOutException(row.id(), i, name);
    }
    if (promise.state() != PromiseState.RESOLVED) {
      throw new StepFailedException(row.id(), i, name, Failure.read(promise.value().name()));
    }
    return read("step %d (%s)".formatted(i, name), promise.value().name(), written, type);
  }

  // Null is what came of a step that says so in its own type.
  @SuppressWarnings({"NullAway", "TypeParameterUnusedInFormals"})
  private <T> T read(String what, String text, Type written, Type type) {
    try {
      String where = "execution \"%s\", %s".formatted(row.id(), what);
      T value = json.read(where, text, type);
      json.checkRead(where, text, written, type, value);
      return value;
    } catch (VirtualMachineError e) {
      throw brokenOff(e);
    }
  }

  /**
   * Reads what some version of the program has read before. If this one cannot, it does not hear of
   * that, and the execution is left to others.
   *
   * @param i the number of the step; 0 for the input
   */
  private <T> T value(int i, Supplier<T> reading) {
    try {
      return reading.get();
    } catch (ValueException unreadable) {
      throw halted(new MismatchException(row.id(), i, unreadable));
    }
  }

  private ExecutionLostError halted(MismatchException problem) {
    worker.settings().report(problem);
    unfailing(() -> worker.requests().leave(row, unwritten, problem));
    crashes();
    return new ExecutionLostError(row.id());
  }

  /** Does what the library needs: the program must not take a failure for that of its step. */
  private <T> T unfailing(Supplier<T> work) {
    try {
      return work.get();
    } catch (ExecutionLostError lost) {
      throw lost;
    } catch (RuntimeException | Error e) {
      throw brokenOff(e);
    }
  }

  private ExecutionLostError brokenOff(Throwable problem) {
    breaksOff(problem);
    return new ExecutionLostError(row.id());
  }

  /**
   * Does a step, as often as it takes.
   *
   * @param before its latest attempt, if that was left behind
   */
  private Result attempt(
      int i,
      StepName name,
      Retry retry,
      Type type,
      Callable<?> action,
      long start,
      @Nullable TimedAttempt before) {
    String where = "execution \"%s\", step %d (%s)".formatted(row.id(), i, name);
    int attempt = before == null ? 0 : before.position().attempt();
    // In a queue, it still has the place that the next attempt would need.
    if (before != null && (attempt >= retry.attempts() || isOfQueue())) {
      return failed(before.failure(null));
    }
    while (true) {
      if (attempt > 0) {
        pause(retry.delayAfter(attempt));
        check();
      }
      attempt++;
      Throwable failure = null;
      Object value = null;
      TimedAttempt timed = null;
      enterStep();
      try {
        if (retry.hasTimeout()) {
          var at = new TimedAttempt.Position(i, attempt, start, where);
          timed = unfailing(new TimedAttempt(worker, this, inStep, at, retry.timeout())::begin);
        }
        value = action.call();
      } catch (ExecutionLostError lost) {
        throw lost;
      } catch (Throwable problem) {
        // An error is what came of the step, too: it would be the same in the next process.
        failure = problem;
      } finally {
        if (timed != null) {
          timed.end();
        }
        leaveStep();
      }
      if (timed != null && timed.isLate()) {
        failure = timed.failure(failure);
      }
      if (failure == null && !isLost) {
        // What was done is recorded, also while this process closes.
        return written(where, value, type);
      }
      // What a process throws that closes, or a thread left behind, is not what came of the step.
      check();
      if (attempt == retry.attempts() || failure instanceof ValueException) {
        return failed(Objects.requireNonNull(failure));
      }
    }
  }

  /** Returns what is recorded of an action that has returned. Another attempt would not help. */
  private Result written(String where, @Nullable Object value, Type type) {
    try {
      return new Result(PromiseState.RESOLVED, json.write(where, value, type));
    } catch (ValueException refused) {
      return failed(refused);
    } catch (RuntimeException | Error e) {
      throw brokenOff(e);
    }
  }

  /** Waits for the next attempt. That is part of the step, and ends when the execution is lost. */
  private void pause(Duration delay) {
    isPausing = true;
    try {
      enterStep();
      worker.pause(delay);
    } finally {
      leaveStep();
      isPausing = false;
    }
  }

  // What the store is asked for.

  /**
   * Has a step recorded.
   *
   * @param isLast whether the program ends with it
   * @return whether the execution has ended with it
   */
  private boolean done(int i, StepName name, Result result, boolean isLast) {
    try {
      if (isRecorded(execute(i, name, result), isLast)) {
        return isLast;
      }
      ask(() -> execute(i, name, result), null);
    } catch (ValueException refused) {
      // The database does not take it, today or tomorrow.
      ask(() -> execute(i, name, failed(refused)), null);
    }
    return false;
  }

  /** Has a step recorded in one trip, if that can be. */
  private boolean isRecorded(Asked asked, boolean isLast) {
    try {
      Row after = worker.requests().record(known, (Message.Done) asked.message(), isLast);
      if (after != null) {
        known = after;
        run = run.knowing(after.execution().steps());
      }
      return after != null;
    } catch (ValueException refused) {
      throw refused;
    } catch (RuntimeException | Error e) {
      // Whether it was recorded, nobody knows: who asks again loads the journal. The program must
      // not take this for what came of its step.
      known = known.unsure();
      worker
          .settings()
          .report(
              e instanceof DurableException own
                  ? own
                  : new DatabaseException(
                      "execution \"%s\": recording a step failed: %s; it is asked for again"
                          .formatted(row.id(), e),
                      e));
      return false;
    }
  }

  private Asked execute(int i, StepName name, Result result) {
    Value value = new Value(result.value());
    return new Asked(
        Action.of("Execute", w, e, result.state(), value),
        new Message.Done(w, e, version, i, name.text(), result.state(), value));
  }

  /** The beginning of a step that others settle, or time. */
  private final class Begin implements Requests.Request {

    private final int i;
    private final StepName name;
    private final Duration within;
    private final int before = unwritten.size();
    private @Nullable Message said;

    Begin(int i, StepName name, Duration within) {
      this.i = i;
      this.name = name;
      this.within = within;
    }

    /**
     * Says the same again if an earlier attempt may have been committed. Otherwise the time counts
     * from now: after an outage, it would be over before anybody could answer.
     */
    @Override
    public Message in(Transaction transaction) {
      Row now = transaction.get();
      if (said == null || (transaction.isHeldBy(row) && now.execution().steps().size() < i)) {
        unwritten.subList(before, unwritten.size()).clear();
        long deadline = Durable.later(transaction.time(), within);
        if (name.kind() == Kind.CALL && now.care().early() > 0) {
          // A call has to be open for a moment to take the answer that came before it.
          deadline = Math.max(deadline, transaction.time() + 1);
        }
        note(null, Action.of("Call", w, e, deadline));
        said =
            new Message.Create(w, e, version, i, name.text(), deadline, name.kind() == Kind.SLEEP);
      }
      return said;
    }
  }

  private void await(int i) {
    while (!run.steps().get(i - 1).isDone()) {
      suspend(new TreeSet<>(List.of(i)));
    }
  }

  private void suspend(SortedSet<Integer> on) {
    ask(
        () -> new Asked(Action.of("Suspend", w, e, on), new Message.Suspend(w, e, version, on)),
        null);
  }

  /** What the worker does, and what it says. */
  private record Asked(Action action, Message message) {}

  /** Asks, and hears what is in the journal now. */
  private void ask(Supplier<Asked> request, @Nullable String problem) {
    hear(answer(request, problem));
  }

  private void hear(Message answer) {
    unwritten.clear();
    if (answer instanceof Message.Journal journal) {
      if (run.isNews(journal.steps())) {
        run = run.knowing(journal.steps());
        note(run, Action.of("RcvJournal", w, journal));
      }
    } else {
      isLost = true;
      run = run.lost();
      note(run, Action.of("RcvLost", w, answer));
      throw new ExecutionLostError(row.id());
    }
  }

  private Message answer(Supplier<Asked> request, @Nullable String problem) {
    Message[] said = new Message[1];
    Requests.Request once =
        transaction -> {
          // What is said again is the same, and was done once.
          if (said[0] == null) {
            Asked asked = request.get();
            note(null, asked.action());
            said[0] = asked.message();
          }
          return said[0];
        };
    return requested(once, problem, null);
  }

  /** Sends a request; what the database will never take was not said. */
  private Message requested(
      Requests.Request request, @Nullable String problem, @Nullable Row child) {
    int before = unwritten.size();
    try {
      return sent(request, problem, child);
    } catch (ValueException refused) {
      unwritten.subList(before, unwritten.size()).clear();
      throw refused;
    }
  }

  private Message sent(Requests.Request request, @Nullable String problem, @Nullable Row child) {
    caughtUp();
    try {
      Requests.Answer answer = worker.requests().ask(known, request, unwritten, problem, child);
      known = answer.row() == null ? known : answer.row();
      return answer.message();
    } catch (ValueException | ExecutionLostError | ThrewInTransaction passed) {
      throw passed;
    } catch (RuntimeException | Error e) {
      // The program must not take this for what came of its step.
      throw brokenOff(e);
    }
  }

  /** What a step threw in the transaction that should have recorded it. */
  private static final class ThrewInTransaction extends RuntimeException {

    private static final long serialVersionUID = 1L;

    ThrewInTransaction(Throwable cause) {
      super(cause);
    }
  }

  @Override
  public <T> T transact(String name, Class<T> type, InTransaction<? extends T> action) {
    return transact(name, (Type) type, action);
  }

  @Override
  public <T> T transact(String name, TypeReference<T> type, InTransaction<? extends T> action) {
    return transact(name, type.getType(), action);
  }

  private <T> T transact(String name, Type type, InTransaction<? extends T> action) {
    StepName step = begin(Kind.RUN, name);
    int i = next();
    if (!isThere(i, step)) {
      int before = unwritten.size();
      long start = System.nanoTime();
      try {
        hear(sent(new Transact(i, step, type, action, before), null, null));
      } catch (ThrewInTransaction | ValueException failure) {
        unwritten.subList(before, unwritten.size()).clear();
        Throwable what = failure instanceof ValueException ? failure : failure.getCause();
        ask(() -> execute(i, step, failed(Objects.requireNonNull(what))), null);
      }
      ended(name, run.steps().get(i - 1).promise().state(), start);
    }
    return value(i, () -> outcome(i, step, type, type));
  }

  /** A step in the transaction that records it. */
  private final class Transact implements Requests.Request {

    private final int i;
    private final StepName name;
    private final Type type;
    private final InTransaction<?> action;
    private final int before;

    /** Whether the action was done in the latest attempt. */
    private boolean isDone;

    Transact(int i, StepName name, Type type, InTransaction<?> action, int before) {
      this.i = i;
      this.name = name;
      this.type = type;
      this.action = action;
      this.before = before;
    }

    /** Does it, unless an earlier attempt was committed that nobody heard of. */
    @Override
    public Message in(Transaction transaction) throws SQLException {
      unwritten.subList(before, unwritten.size()).clear();
      String value = "null";
      isDone = transaction.isHeldBy(row) && transaction.get().execution().steps().size() < i;
      if (isDone) {
        String where = "execution \"%s\", step %d (%s)".formatted(row.id(), i, name);
        value = json.write(where, done(transaction.connection()), type);
      }
      Asked asked = execute(i, name, new Result(PromiseState.RESOLVED, value));
      note(null, asked.action());
      return asked.message();
    }

    private @Nullable Object done(Loan connection) throws SQLException {
      try {
        Object value = acted(connection);
        checkHeld();
        return value;
      } catch (Throwable e) {
        checkHeld();
        // Many libraries wrap what the database says.
        SQLException said = Dialect.causeOf(e);
        if (said != null
            && (Dialect.isUndone(said) || Dialect.isLost(said, connection.connection()))) {
          throw said;
        }
        throw new ThrewInTransaction(e instanceof SQLException own ? Dialect.explained(own) : e);
      }
    }

    private @Nullable Object acted(Loan connection) throws Exception {
      setInTransaction(true);
      try {
        return StepConnection.run(action, connection);
      } finally {
        setInTransaction(false);
        boolean unused = Thread.interrupted();
      }
    }

    private void checkHeld() {
      if (isLost) {
        throw new ExecutionLostError(row.id());
      }
    }

    /** What the action did is the reason, unless another attempt may go better. */
    @Override
    public void failed(SQLException why) {
      if (isDone && Dialect.isOfAction(why)) {
        throw new ThrewInTransaction(Dialect.explained(why));
      }
    }
  }

  private void note(@Nullable Run after, Action action) {
    if (row.recorded()) {
      unwritten.add(worker.event(after, action, fork));
    }
  }
}
