package dev.lockstep.testbed;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** The clients of a run, with their threads and the counts of their operations. */
final class Clients<S> {

  /** A client moves to a random node after a failure, and after one in so many successes. */
  private static final int REQUESTS_PER_MOVE = 5;

  private static final int MAX_ACTIVE_CLIENTS = 50;
  private static final int MAX_FAILURES_PER_SUCCESS = 50;
  private static final int MAX_UNKNOWN_PER_SUCCESS = 9;

  /** The number of failures after which an operation that never succeeds counts as untested. */
  private static final int MAX_FAILURES_WITHOUT_SUCCESS = 10;

  private final Run<S> run;
  private final SplittableRandom random;
  private final List<String> names;
  private final Set<String> allNames = ConcurrentHashMap.newKeySet();
  private final Set<Client> connected = ConcurrentHashMap.newKeySet();
  private final AtomicInteger processes = new AtomicInteger();
  private final AtomicInteger extras = new AtomicInteger();
  private final AtomicInteger active = new AtomicInteger();
  private final Map<String, Integer> successes = new ConcurrentHashMap<>();
  private final Map<String, Integer> failures = new ConcurrentSkipListMap<>();
  private final Map<String, Throwable> lastFailures = new ConcurrentHashMap<>();
  private final AtomicInteger unknownOutcomes = new AtomicInteger();

  /** Whether each node that was asked since the end of the faults has answered. */
  private final Map<String, Boolean> hasAnswered = new ConcurrentHashMap<>();

  private volatile boolean isSuspended;
  private volatile boolean isEnding;

  Clients(Run<S> run, SplittableRandom random) {
    this.run = run;
    this.random = random;
    names = IntStream.rangeClosed(1, run.settings.clients()).mapToObj(i -> "c" + i).toList();
    allNames.addAll(names);
  }

  /** Returns the names of the regular clients. */
  List<String> names() {
    return names;
  }

  boolean exists(String name) {
    return allNames.contains(name);
  }

  void start() {
    for (int i = 0; i < names.size(); i++) {
      String node = run.servingNodes().get(i % run.servingNodes().size());
      Client client = new Client(run, names.get(i), node, newProcess(), random.split());
      launch(client, () -> keepRequesting(client));
    }
  }

  Client newClient(String node, RandomGenerator random) {
    String name = "c" + (names.size() + extras.incrementAndGet());
    allNames.add(name);
    return new Client(run, name, node, newProcess(), random);
  }

  /**
   * Sends single requests from new clients. It does nothing if clients keep connections, because a
   * new connection is expensive and does not go to a particular node.
   */
  void sendExtraRequests(String node, int count) {
    for (int i = 0; i < count; i++) {
      if (connected.isEmpty() && run.isReady(node) && active.get() < MAX_ACTIVE_CLIENTS) {
        Client client = newClient(node, random.split());
        launch(client, () -> request(client));
      }
    }
  }

  void setSuspended(boolean isSuspended) {
    this.isSuspended = isSuspended;
  }

  /** Lets each client end after its current request. */
  void end() {
    isEnding = true;
  }

  boolean areIdle() {
    return active.get() == 0;
  }

  List<Client> connected() {
    return new ArrayList<>(connected);
  }

  int newProcess() {
    return processes.getAndIncrement();
  }

  void noteConnection(Client client) {
    connected.add(client);
  }

  void noteSuccess(String function, String node) {
    hasAnswered.put(node, true);
    successes.merge(function, 1, Integer::sum);
    run.loop.execute(() -> {});
  }

  void noteUnknownOutcome() {
    unknownOutcomes.incrementAndGet();
  }

  void noteFailure(String function, String node, Throwable cause) {
    // A refusal is an answer, because a follower may leave all requests to its leader.
    boolean isAnswer = !function.equals("connect") && !Failures.isSilence(cause);
    hasAnswered.merge(node, isAnswer, Boolean::logicalOr);
    lastFailures.put(function, cause);
    failures.merge(function, 1, Integer::sum);
  }

  /** Forgets which nodes have answered, because the faults have ended. */
  void beginRecovery() {
    hasAnswered.clear();
  }

  /** Waits until each node has answered a request, and describes those that do not. */
  Optional<String> awaitAnswers(long limitMillis) {
    run.loop.await(
        () ->
            names.isEmpty()
                || run.servingNodes().stream().allMatch(n -> hasAnswered.getOrDefault(n, false)),
        limitMillis);
    List<String> silent = silentNodes();
    return silent.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "%s answered no request in the %s ms after the last fault%s"
                .formatted(String.join(", ", silent), limitMillis, failureLines()));
  }

  /** Returns the nodes that have answered no request since the end of the faults. */
  List<String> silentNodes() {
    return run.servingNodes().stream()
        .filter(node -> !hasAnswered.getOrDefault(node, run.isUp(node)))
        .toList();
  }

  int successes() {
    return successes.values().stream().mapToInt(count -> count).sum();
  }

  int failures() {
    return failures.values().stream().mapToInt(count -> count).sum();
  }

  String summary() {
    return "%d operations succeeded and %d failed".formatted(successes(), failures());
  }

  /** Describes the lack of successes, if there are too few for the run to hold. */
  Optional<String> missingSuccesses() {
    Optional<String> untested = untestedOperation();
    if (untested.isPresent()) {
      return Optional.of("no " + untested.get() + " succeeded" + failureLines());
    }
    return successes() <= failures() / MAX_FAILURES_PER_SUCCESS
            || successes() < unknownOutcomes.get() / MAX_UNKNOWN_PER_SUCCESS
        ? Optional.of("almost no operation succeeded" + failureLines())
        : Optional.empty();
  }

  /** Returns an operation that has often failed and never succeeded. */
  private Optional<String> untestedOperation() {
    return failures.keySet().stream()
        .filter(function -> !function.equals("connect") && !successes.containsKey(function))
        .filter(function -> failures.getOrDefault(function, 0) >= MAX_FAILURES_WITHOUT_SUCCESS)
        .findFirst();
  }

  /** Returns one indented line for each operation that has failed, with its latest exception. */
  String failureLines() {
    StringBuilder text = new StringBuilder();
    failures.forEach(
        (function, count) ->
            text.append(
                "\n  failures of %s: %d, the last with %s"
                    .formatted(function, count, lastFailures.get(function))));
    return text.toString();
  }

  private void launch(Client client, Runnable work) {
    active.incrementAndGet();
    run.threads.start(
        client.name(),
        () -> {
          try {
            work.run();
          } finally {
            active.decrementAndGet();
            run.loop.execute(() -> {});
          }
        });
  }

  private void keepRequesting(Client client) {
    RandomGenerator choices = client.random();
    while (!isEnding) {
      if (!isSuspended && (!request(client) || choices.nextInt(REQUESTS_PER_MOVE) == 0)) {
        List<String> ready =
            run.servingNodes().stream().filter(run::isUp).filter(run::isReady).toList();
        if (!ready.isEmpty()) {
          client.moveTo(ready.get(choices.nextInt(ready.size())));
        }
      }
      try {
        Thread.sleep(1 + choices.nextInt(run.maxPauseMillis()));
      } catch (InterruptedException e) {
        // A library may restore the interrupt of a late operation. Only isEnding ends a client.
      }
    }
  }

  private boolean request(Client client) {
    try {
      run.request(client);
      return true;
    } catch (CallFailedException e) {
      return false;
    } catch (Exception | Error e) {
      if (!run.isClosing()) {
        run.abort("request failed outside Client.call", e);
      }
      return false;
    }
  }
}
