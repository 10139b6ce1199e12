package dev.lockstep.cluster.internal.analysis;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.cluster.internal.protocol.Call;
import dev.lockstep.cluster.internal.protocol.Message;
import dev.lockstep.cluster.internal.protocol.Names;
import dev.lockstep.cluster.internal.store.Manifest;
import dev.lockstep.cluster.internal.store.RunEvent;
import dev.lockstep.cluster.internal.store.RunFolder;
import dev.lockstep.history.Outcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A run as its folder has it. Of the messages, only those of clients are kept in memory. */
public final class SavedRun {

  private final RunFolder folder;
  private final Manifest manifest;
  private final Map<Long, Call> calls = new LinkedHashMap<>();
  private final List<RunEvent> clusterEvents = new ArrayList<>();
  private final SortedMap<String, Integer> faults = new TreeMap<>();
  private final List<String> problems = new ArrayList<>();
  private final boolean isDamaged;
  private int messages;
  private int serverMessages;
  private int firstStrayReply;
  private long micros;

  /** Reads the run that {@code manifest} describes. */
  public SavedRun(RunFolder folder, Manifest manifest) throws IOException {
    this.folder = folder;
    this.manifest = manifest;
    long messagesCrc32 = folder.readMessages(this::addMessage);
    long eventsCrc32 = folder.readEvents(this::addEvent);
    Manifest.End end = manifest.end();
    isDamaged = end != null && end.messagesCrc32() != messagesCrc32;
    if (end == null) {
      problems.add("the run was not saved to its end");
      return;
    }
    problems.addAll(end.problems());
    if (isDamaged || end.eventsCrc32() != eventsCrc32) {
      problems.add(
          (isDamaged ? "messages" : "events") + ".jsonl was truncated or changed after the run");
    }
  }

  private void addMessage(Message message) {
    messages = message.line();
    micros = message.timeMicros();
    if (Names.isClient(message.src())) {
      Manifest.End end = manifest.end();
      boolean isFinal = end != null && message.line() > end.finalAfter();
      calls.put(
          message.body().path("msg_id").asLong(), new Call(message, Optional.empty(), isFinal));
    } else if (Names.isClient(message.dest())) {
      addReply(message);
    } else if (!List.of(message.src(), message.dest()).contains(Names.SETUP_CLIENT)) {
      serverMessages++;
    }
  }

  private void addReply(Message reply) {
    long id = reply.body().path("in_reply_to").asLong();
    Call call = calls.get(id);
    if (call != null && call.reply().isEmpty() && call.request().src().equals(reply.dest())) {
      calls.put(id, new Call(call.request(), Optional.of(reply), call.isFinal()));
    } else if (firstStrayReply == 0 && (call == null || !repeats(reply, call))) {
      firstStrayReply = reply.line();
    }
  }

  /** A new leader may rightly give an answer again. */
  private static boolean repeats(Message reply, Call call) {
    return call.reply().map(SavedRun::content).equals(Optional.of(content(reply)));
  }

  private static ObjectNode content(Message reply) {
    return reply.body().deepCopy().remove(List.of("msg_id", "text"));
  }

  private void addEvent(RunEvent event) {
    if (event.line() == 0) {
      clusterEvents.add(event);
    }
    if (event.isFault()) {
      faults.merge(event.name(), 1, Integer::sum);
    }
  }

  /** Returns where it is saved. */
  public RunFolder folder() {
    return folder;
  }

  /** Returns how it was started. */
  public Manifest manifest() {
    return manifest;
  }

  /** Returns the calls in the order of their requests. */
  public List<Call> calls() {
    return List.copyOf(calls.values());
  }

  /** Returns the events that do not concern a single message. */
  public List<RunEvent> clusterEvents() {
    return Collections.unmodifiableList(clusterEvents);
  }

  /** Returns why the run is incomplete, if it is. */
  public List<String> problems() {
    return Collections.unmodifiableList(problems);
  }

  /** Says whether the messages are not those that were sent, and so prove nothing at all. */
  public boolean isDamaged() {
    return isDamaged;
  }

  /** Returns the line of the first message to a client that answers no open request, or 0. */
  int firstStrayReply() {
    return firstStrayReply;
  }

  /** Counts what has happened. */
  public Statistics statistics() {
    long takeovers =
        clusterEvents.stream().filter(event -> event.name().equals(RunEvent.TAKEOVER)).count();
    return new Statistics(
        micros / 1e6,
        calls.size(),
        count(Outcome.OK),
        count(Outcome.FAILED),
        count(Outcome.PENDING),
        messages,
        serverMessages,
        takeovers,
        Collections.unmodifiableSortedMap(faults),
        Latencies.of(calls.values()));
  }

  long count(Outcome outcome) {
    return calls.values().stream().filter(call -> call.outcome() == outcome).count();
  }
}
