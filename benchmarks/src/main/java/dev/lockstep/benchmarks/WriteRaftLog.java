package dev.lockstep.benchmarks;

import dev.lockstep.consensus.raft.Entry;
import dev.lockstep.consensus.raft.Input;
import dev.lockstep.consensus.raft.Message;
import dev.lockstep.consensus.raft.Raft;
import dev.lockstep.consensus.raft.Role;
import dev.lockstep.consensus.raft.State;
import dev.lockstep.consensus.raft.Value;
import dev.lockstep.core.NodeId;
import dev.lockstep.core.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Generates a log for {@code raft-wire}, with the messages of a random run of Lockstep's Raft
 * cores. In each round, the leader receives up to three requests with distinct values, and sends
 * one message to each follower. Some messages are lost, and some rounds begin with an election.
 *
 * <p>The arguments are {@code LOG EVENTS SERVERS ROUNDS}, where {@code ROUNDS} is the mean number
 * of rounds between two elections.
 */
public final class WriteRaftLog {

  private static final long SEED = 1;
  private static final int MAX_REQUESTS_PER_ROUND = 3;
  private static final int MAX_ENTRIES_PER_MESSAGE = 16;
  private static final int MESSAGES_PER_LOSS = 50;

  private final SplittableRandom random = new SplittableRandom(SEED);
  private final List<NodeId> servers;
  private final Map<NodeId, Raft> cores = new HashMap<>();
  private final Map<NodeId, State> states = new HashMap<>();
  private final List<String> lines = new ArrayList<>();

  private WriteRaftLog(int count) {
    servers = IntStream.rangeClosed(1, count).mapToObj(n -> new NodeId("s" + n)).toList();
    for (NodeId i : servers) {
      Raft core = new Raft(i, servers, List.of(), MAX_ENTRIES_PER_MESSAGE);
      cores.put(i, core);
      states.put(i, core.initial());
    }
    lines.add(
        "{\"lockstep-trace\":1,\"spec\":\"RaftWire\",\"constants\":{\"Server\":%s}}"
            .formatted(array(servers.stream().map(i -> quoted(i.name())))));
  }

  /** Writes a log. The class comment lists the arguments. */
  public static void main(String... arguments) throws IOException {
    write(
        Path.of(arguments[0]),
        Integer.parseInt(arguments[1]),
        Integer.parseInt(arguments[2]),
        Integer.parseInt(arguments[3]));
  }

  static void write(Path log, int events, int servers, int roundsPerElection) throws IOException {
    WriteRaftLog run = new WriteRaftLog(servers);
    while (run.lines.size() <= events) {
      run.playRound(roundsPerElection);
    }
    Files.write(log, run.lines.subList(0, events + 1));
  }

  private void playRound(int roundsPerElection) {
    List<NodeId> leaders = servers.stream().filter(i -> state(i).role() == Role.LEADER).toList();
    if (leaders.isEmpty() || random.nextInt(roundsPerElection) == 0) {
      NodeId candidate = servers.get(random.nextInt(servers.size()));
      take(candidate, new Input.Timeout());
      take(candidate, new Input.Lead());
    }
    for (NodeId leader : leaders) {
      for (int left = random.nextInt(MAX_REQUESTS_PER_ROUND + 1); left > 0; left--) {
        take(leader, new Input.Request(new Value("%08x".formatted(random.nextInt()))));
      }
      for (NodeId follower : servers) {
        if (!follower.equals(leader) && state(leader).role() == Role.LEADER) {
          long prev = state(leader).progress().next(follower) - 1;
          long count = Math.min(MAX_ENTRIES_PER_MESSAGE, state(leader).log().lastIndex() - prev);
          take(leader, new Input.Replicate(follower, prev, (int) count));
        }
      }
      take(leader, new Input.Commit());
    }
  }

  private State state(NodeId i) {
    return Objects.requireNonNull(states.get(i));
  }

  /** Takes a step if it is enabled. Logs its messages, and delivers those that are not lost. */
  private void take(NodeId i, Input input) {
    Optional<Step<State, Message>> step =
        Objects.requireNonNull(cores.get(i)).step(state(i), input);
    if (step.isEmpty()) {
      return;
    }
    states.put(i, step.get().state());
    step.get().messages().forEach(message -> lines.add(line(message, input)));
    for (Message message : step.get().messages()) {
      if (random.nextInt(MESSAGES_PER_LOSS) > 0) {
        take(message.to(), new Input.Received(message));
      }
    }
  }

  private static String line(Message message, Input cause) {
    return switch (message) {
      case Message.RequestVote m -> event(m, m.lastIndex(), m.lastTerm());
      case Message.Vote m -> event(m, m.granted());
      case Message.AppendEntries m -> {
        String entries = array(m.entries().stream().map(WriteRaftLog::entry));
        yield event(m, m.prevIndex(), m.prevTerm(), entries, m.commit());
      }
      case Message.Appended m -> event(m, m.matchIndex());
      case Message.Refused m -> event(m, ((Input.Received) cause).message().term(), m.prevIndex());
      default -> throw new IllegalStateException("Raft without extensions sent " + message);
    };
  }

  private static String event(Message message, Object... more) {
    Stream<Object> first =
        Stream.of(quoted(message.from().name()), quoted(message.to().name()), message.term());
    return "{\"action\":\"%s\",\"args\":%s}"
        .formatted(
            message.getClass().getSimpleName(), array(Stream.concat(first, Stream.of(more))));
  }

  private static String entry(Entry entry) {
    return "{\"term\":%d,\"value\":%s}".formatted(entry.term(), quoted(entry.value()));
  }

  private static String array(Stream<?> items) {
    return items.map(Object::toString).collect(Collectors.joining(",", "[", "]"));
  }

  private static String quoted(Object text) {
    return "\"" + text + "\"";
  }
}
