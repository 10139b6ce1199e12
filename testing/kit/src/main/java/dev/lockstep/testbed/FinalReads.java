package dev.lockstep.testbed;

import dev.lockstep.scheduler.internal.runtime.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Gives each node a new client after the last fault, and reads each key through each of them. */
final class FinalReads {

  private static final long RETRY_MILLIS = 100;

  /** The client of one node, with its progress in the current round. */
  private final class Reader {
    final Client client;
    boolean isDone;
    long lastSuccessMillis;
    String lastFailure = "";

    Reader(Client client) {
      this.client = client;
    }

    void perform(List<Callable<Boolean>> operations) {
      try {
        run.enter(client);
        for (Callable<Boolean> operation : operations) {
          while (!attempt(operation)) {
            Thread.sleep(RETRY_MILLIS);
          }
          if (isLate(this)) {
            return;
          }
          lastSuccessMillis = run.loop.millis();
        }
        isDone = true;
        run.loop.execute(() -> {});
      } catch (Exception | Error e) {
        run.abort("a final request failed outside Client.call", e);
      }
    }

    private boolean attempt(Callable<Boolean> operation) throws Exception {
      try {
        if (!operation.call()) {
          return false;
        }
        boolean isUp = run.isUp(client.node());
        lastFailure = isUp ? lastFailure : "\n  another node answered, as its process is down";
        return isUp;
      } catch (CallFailedException e) {
        lastFailure = "\n  the last failure of " + client.name() + ": " + e.getCause();
        return false;
      }
    }
  }

  private final HostRun run;
  private final long limitMillis;
  private final List<Reader> readers = new ArrayList<>();
  private long recoveryMillis;
  private List<String> lateNodes = List.of();

  // These are the numbers of each node's answers before the probes and before the reads.
  private final Map<String, Long> answersBeforeProbes;
  private Map<String, Long> answersBeforeReads = Map.of();

  /** Creates the reads, each of which may take up to {@code limit} with its retries. */
  FinalReads(HostRun run, Duration limit) {
    this.run = run;
    limitMillis = limit.toMillis();
    answersBeforeProbes = answers();
    SplittableRandom random = Simulation.random("final reads");
    for (String node : run.servingNodes()) {
      readers.add(new Reader(run.clients.newClient(node, random.split())));
    }
  }

  /** Performs the reads, and describes the node that has not answered, if there is one. */
  Optional<String> perform() {
    long start = run.loop.millis();
    Optional<String> failure =
        round("did not serve", client -> List.of(() -> run.workload.probe(client)));
    if (failure.isPresent()) {
      return failure;
    }
    recoveryMillis = run.loop.millis() - start;
    run.awaitEnoughSuccesses();
    run.clients.end();
    run.loop.await(run.clients::areIdle, run.settings.timeout().toMillis() + RETRY_MILLIS);
    List<@Nullable Object> keys = run.workload.keys();
    answersBeforeReads = answers();
    // If one node has a write of unknown outcome and another lacks it, one round may merely show
    // that the write took effect late. The second round then shows that it has vanished again.
    return read(keys).or(() -> read(keys.stream().filter(run.workload::isUncertain).toList()));
  }

  /** Returns the nodes whose clients have not succeeded in time. */
  List<String> lateNodes() {
    return lateNodes;
  }

  String recovery() {
    return "each node served again within " + recoveryMillis + " ms";
  }

  /** Describes the nodes that have only seemed to serve, because other nodes answered. */
  Optional<String> silentNodes() {
    List<String> silent = new ArrayList<>(run.servingNodes());
    silent.removeAll(answeringSince(answersBeforeProbes));
    return silent.isEmpty()
        ? Optional.empty()
        : Optional.of(
            String.join(", ", silent)
                + " sent nothing to a client after the faults, and so may not serve; send each"
                + " request to Client.node() first, or use Host.withoutClients");
  }

  private Map<String, Long> answers() {
    return run.servingNodes().stream().collect(Collectors.toMap(node -> node, run::answers));
  }

  private List<String> answeringSince(Map<String, Long> before) {
    return run.servingNodes().stream()
        .filter(node -> run.answers(node) > before.getOrDefault(node, 0L))
        .toList();
  }

  String coverage() {
    int keyCount = run.workload.finallyReadKeys();
    return keyCount == 0
        ? "none, because the test has no finalRead that makes a call"
        : keyCount
            + (run.drivers == null ? " key" : " call")
            + (keyCount == 1 ? "" : "s")
            + " on "
            + String.join(", ", answeringSince(answersBeforeReads));
  }

  private Optional<String> read(List<@Nullable Object> keys) {
    return round(
        "served again, but then did not answer a final read",
        client ->
            keys.stream()
                .<Callable<Boolean>>map(key -> () -> run.workload.read(client, key))
                .toList());
  }

  private Optional<String> round(String failure, Function<Client, List<Callable<Boolean>>> work) {
    for (Reader reader : readers) {
      reader.isDone = false;
      reader.lastSuccessMillis = run.loop.millis();
      run.threads.start(reader.client.name(), () -> reader.perform(work.apply(reader.client)));
    }
    while (!run.loop.await(this::areDone, Math.min(RETRY_MILLIS, limitMillis))) {
      List<Reader> late = readers.stream().filter(this::isLate).toList();
      if (!late.isEmpty()) {
        lateNodes = late.stream().map(reader -> reader.client.node()).toList();
        return Optional.of(
            "%s %s within %s ms%s%s"
                .formatted(
                    String.join(", ", lateNodes),
                    failure,
                    limitMillis,
                    late.getFirst().lastFailure,
                    run.logs.lastLines(lateNodes)));
      }
    }
    return Optional.empty();
  }

  private boolean areDone() {
    return readers.stream().allMatch(reader -> reader.isDone);
  }

  private boolean isLate(Reader reader) {
    return !reader.isDone && run.loop.millis() - reader.lastSuccessMillis >= limitMillis;
  }
}
