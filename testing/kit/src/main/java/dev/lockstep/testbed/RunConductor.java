package dev.lockstep.testbed;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.scheduler.internal.run.UnreadException.Summary;
import dev.lockstep.testbed.internal.Schedule;
import dev.lockstep.testbed.internal.ThreadControl;
import java.io.IOException;
import java.io.Serializable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** Takes a {@link Run} through its phases: start, faults, recovery and cleaning up. */
final class RunConductor<S> {

  /**
   * The result of a run, apart from its logs.
   *
   * @param played the steps that were begun, with their events as comments
   * @param enabledPatterns the patterns from which random faults were chosen
   * @param problems the reasons why the run cannot hold
   * @param isBroken whether the run could not be completed
   * @param hasRecorded whether the library has recorded events for the spec
   * @param operations a description of the clients' successes and failures
   * @param unread the exceptions that nobody has read, and that no fault explains
   * @param hosts the further results of a run on hosts
   */
  record Recording(
      Schedule played,
      Set<String> enabledPatterns,
      List<Diagnostic> problems,
      boolean isBroken,
      boolean hasRecorded,
      String operations,
      List<Summary> unread,
      HostResults hosts)
      implements Serializable {

    /** Returns the result of a run that ended without usable logs. */
    static Recording failed(Schedule schedule, Diagnostic problem) {
      return new Recording(
          schedule, Set.of(), List.of(problem), true, false, "", List.of(), HostResults.NONE);
    }

    Recording with(HostResults results) {
      return new Recording(
          played, enabledPatterns, problems, isBroken, hasRecorded, operations, unread, results);
    }

    Recording withProblems(List<Diagnostic> others) {
      return new Recording(
          played, enabledPatterns, others, isBroken, hasRecorded, operations, unread, hosts);
    }

    boolean hasLogs() {
      return !operations.isEmpty();
    }
  }

  /** The time that a node has to start before the next one starts, in case it waits for others. */
  private static final long START_GAP_MILLIS = 1_000;

  static final int MIN_SUCCESSES = 10;
  private static final long PULSE_MILLIS = 100;
  private static final long MIN_STALL_MILLIS = 5_000;

  private final Run<S> run;
  private final FaultPlayer<S> player;
  private final Duration hangLimit;
  private final AtomicLong pulses = new AtomicLong();
  private final List<Diagnostic> doubts = new ArrayList<>();

  private RunConductor(Run<S> run) {
    this.run = run;
    player = new FaultPlayer<>(run);
    hangLimit = run.settings.hangLimit();
  }

  /** Performs a run in this JVM. */
  static <S> Recording perform(
      Settings.OfRun settings, Library<S> library, ThreadControl control, Runner.Job job)
      throws IOException, InterruptedException {
    return new RunConductor<>(new Run<>(settings, library, control, job))
        .supervise(job.seed(), job.schedule(), job.length());
  }

  /** Runs the event loop on another thread, because a filter of the user's may block it. */
  private Recording supervise(long seed, Optional<Schedule> schedule, Duration length)
      throws IOException, InterruptedException {
    CountDownLatch done = new CountDownLatch(1);
    Thread loop =
        run.threads.start(
            "faults",
            () -> {
              pulse();
              attempt(() -> exercise(seed, schedule, length));
              attempt(this::stopEverything);
              done.countDown();
            });
    long patienceMillis = Math.max(MIN_STALL_MILLIS, hangLimit.toMillis());
    try {
      long seen = -1;
      while (!done.await(patienceMillis, TimeUnit.MILLISECONDS)) {
        if (seen == pulses.get()) {
          run.abort("a filter of messages does not return");
          break;
        }
        seen = pulses.get();
      }
    } finally {
      if (done.getCount() > 0) {
        loop.interrupt();
        var _ = done.await(patienceMillis, TimeUnit.MILLISECONDS);
      }
      release();
    }
    List<Diagnostic> problems = new ArrayList<>(run.problems().stream().limit(1).toList());
    boolean isBroken = !problems.isEmpty();
    if (!isBroken) {
      problems.addAll(doubts);
    }
    return new Recording(
        player.played(seed),
        player.enabled(),
        problems,
        isBroken,
        run.transport.hasRecorded(),
        run.clients.summary(),
        run.exceptions.unexplained(),
        HostResults.NONE);
  }

  private void pulse() {
    pulses.incrementAndGet();
    run.loop.schedule(PULSE_MILLIS, this::pulse);
  }

  private void attempt(Runnable phase) {
    try {
      phase.run();
    } catch (Run.AbortedException e) {
      run.problems().add(ResultCode.INTERRUPTED.with("the run was interrupted"));
    } catch (RuntimeException | Error e) {
      run.abort("a fault failed", e);
    }
  }

  private void exercise(long seed, Optional<Schedule> schedule, Duration length) {
    run.messages.append(run.settings.header());
    for (String node : run.nodes()) {
      run.start(node);
      run.control.await(() -> run.isReady(node), START_GAP_MILLIS);
    }
    run.control.awaitReady();
    run.threads.start("leaders", run.servers::watchLeaders);
    run.clients.start();
    if (!makesProgress(1)) {
      String hint =
          run.clients.failures() > 0
              ? run.clients.failureLines()
              : "; none failed either, so check that Library.request uses Client.call, and that"
                  + " neither it nor the opener of Client.connection waits for ever";
      run.abort(
          ResultCode.FEW_SUCCESSES.with("no operation succeeded before the first fault" + hint));
      return;
    }
    run.exceptions.noteStartUpEnded();
    if (schedule.isPresent()) {
      schedule.get().steps().forEach(player::play);
    } else {
      player.playRandomly(seed, length);
    }
    run.links.setUnreliable(Set.of());
    run.threadControl.endStalls();
    player.heal();
    run.clients.beginRecovery();
    if (!makesProgress(MIN_SUCCESSES)) {
      doubts.add(
          ResultCode.NO_RECOVERY.with(
              "the library did not recover after the last fault" + run.clients.failureLines()));
    } else {
      run.clients
          .awaitAnswers(hangLimit.toMillis())
          .map(ResultCode.NO_RECOVERY::with)
          .ifPresent(doubts::add);
    }
    run.exceptions.endAndAwaitReaders();
    run.clients.missingSuccesses().map(ResultCode.FEW_SUCCESSES::with).ifPresent(doubts::add);
    noteBypassedLinks();
  }

  /** Waits for further successes of the regular clients, and returns false if they do not come. */
  private boolean makesProgress(int count) {
    int goal = run.successes() + count;
    BooleanSupplier isDone = () -> run.settings.clients() == 0 || run.successes() >= goal;
    run.control.await(isDone, hangLimit.toMillis());
    return isDone.getAsBoolean();
  }

  /** Notes if the library's traffic went past the test bed, so that faults could not affect it. */
  private void noteBypassedLinks() {
    if (!run.hadNetworkFault()) {
      return;
    }
    boolean nodesHaveProxies =
        run.nodes().size() > 1 && run.proxies.users().stream().anyMatch(run.nodes()::contains);
    if (nodesHaveProxies && !run.links.wereUsedBetweenNodes()) {
      doubts.add(
          ResultCode.BYPASSED_NETWORK.with(
              "the network faults had no effect, because no node reached another through a proxy;"
                  + " make the library connect to Node.address, and not to an address that it"
                  + " learns"));
    } else if (!run.links.wereUsed()) {
      doubts.add(
          ResultCode.BYPASSED_NETWORK.with(
              "the network faults had no effect, because no traffic passed through the test bed;"
                  + " use Node.send, Node.call, Node.address or Client.address"));
    }
  }

  private void stopEverything() {
    run.clients.end();
    run.beginClosing();
    run.links.setUnreliable(Set.of());
    run.threadControl.endStalls();
    run.servers.all().forEach(slot -> slot.setPaused(false));
    run.healLinks();
    run.loop.await(run.clients::areIdle, run.settings.timeout().toMillis() + PULSE_MILLIS);
    List<CompletableFuture<?>> closing = new ArrayList<>();
    for (Client client : run.clients.connected()) {
      closing.add(run.runGlue("closing " + client.name(), hangLimit, client::closeConnection));
    }
    awaitGlue(() -> closing.stream().allMatch(CompletableFuture::isDone));
    run.nodes().forEach(run::kill);
    awaitGlue(() -> run.servers.all().stream().allMatch(slot -> slot.hasStopped()));
  }

  private void awaitGlue(BooleanSupplier isDone) {
    if (!run.loop.await(isDone, hangLimit.toMillis() + PULSE_MILLIS)) {
      run.abort("the library did not stop within " + hangLimit.toMillis() + " ms");
    }
  }

  /** Frees the test bed's own resources, whatever the library does. */
  private void release() throws IOException, InterruptedException {
    run.clients.end();
    run.beginClosing();
    run.threads.execute(run.transport::close);
    run.proxies.close();
    try {
      List<String> stuck = run.threads.close();
      if (!stuck.isEmpty()) {
        run.abort("the library blocks threads and ignores interrupts: " + String.join(", ", stuck));
      }
    } finally {
      run.messages.close();
      run.history.close();
      run.saveStalls();
    }
  }
}
