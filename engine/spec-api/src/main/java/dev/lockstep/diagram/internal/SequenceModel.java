package dev.lockstep.diagram.internal;

import dev.lockstep.diagram.internal.MessageFlight.Fate;
import dev.lockstep.value.TlaValue;
import dev.lockstep.value.TlaValue.RecordOf;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The arrows of a sequence diagram: which row sends, receives or loses each message of a run. The
 * diagram in text, the HTML report and the site's drawings all lay out this model. This class is
 * not thread-safe.
 *
 * <p>Copies of a message are indistinguishable, so they are assumed to arrive in the order in which
 * they were sent. A set holds only one copy, so a retransmission takes the place of the copy that
 * is waiting there, and both end together. If a message is received after all of its copies have
 * arrived, this counts as another delivery of the last copy.
 */
public final class SequenceModel {

  /** The transmissions that end and begin in one step. */
  public record Step(
      List<MessageFlight> received, List<MessageFlight> lost, List<MessageFlight> sent) {}

  private record Channel(@Nullable String from, @Nullable String to) {}

  private final Roles roles;
  private final List<MessageFlight> flights = new ArrayList<>();

  /** For each message, all its copies since it was last sent as a new message. */
  private final Map<Object, List<MessageFlight>> copies = new HashMap<>();

  /** For each channel, the latest row in which a message that has since been received was sent. */
  private final Map<Channel, Integer> latestReceivedSendRow = new HashMap<>();

  /** Creates a model with the messages that are in flight in {@code start}. */
  public SequenceModel(Roles roles, Map<String, TlaValue> start) {
    this.roles = roles;
    roles
        .byChannel(start)
        .forEach(
            (message, number) -> {
              for (int copy = 0; copy < number; copy++) {
                add(message, flight((RecordOf) message, null, -1));
              }
            });
  }

  /** Returns all transmissions, in the order in which they began. */
  public List<MessageFlight> flights() {
    return flights;
  }

  /** Returns the senders and the receivers. */
  public List<String> lanes() {
    return flights.stream()
        .flatMap(each -> Stream.concat(Stream.ofNullable(each.from), Stream.ofNullable(each.to)))
        .distinct()
        .toList();
  }

  /** Records the messages that a logged event names. */
  public void event(int row, @Nullable String lane, List<String> received, List<String> sent) {
    for (String name : received) {
      receive(row, lane, name, new MessageFlight(name, Optional.empty(), null, lane, -1), false);
    }
    sent.forEach(name -> send(name, new MessageFlight(name, Optional.empty(), lane, null, row)));
  }

  /** Records the exchange of messages in a step. */
  public Step step(int row, Exchange exchange) {
    String lane = exchange.actor().orElse(null);
    Map<TlaValue, Integer> after = exchange.inFlight();
    Step step = new Step(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    for (RecordOf message : exchange.received()) {
      boolean isGone = !after.containsKey(message);
      step.received.add(receive(row, lane, message, flight(message, null, -1), isGone));
    }
    exchange.lost().forEach(message -> step.lost.add(remove(row, message, Fate.LOST)));
    exchange.removed().forEach(message -> remove(row, message, Fate.REMOVED));
    exchange.copied().forEach(message -> duplicate(message, flight(message, null, -1)));
    for (RecordOf message : exchange.sent()) {
      MessageFlight flight = flight(message, lane, row);
      if (!after.containsKey(message)) {
        flight = new MessageFlight(flight.label, Optional.empty(), flight.from, flight.to, row);
        flight.endRow = row;
        flight.fate = Fate.SENT;
      }
      step.sent.add(send(message, flight));
    }
    return step;
  }

  private MessageFlight remove(int row, RecordOf message, Fate fate) {
    MessageFlight copy = nextCopy(message, flight(message, null, -1));
    // A lost broadcast was not on its way to the receiver of an earlier copy.
    copy.to = roles.to(message).orElse(null);
    end(row, message, copy, fate, false);
    return copy;
  }

  /** Records that a step adds a message to a set that has it, which the states do not show. */
  public void resend(int row, @Nullable String lane, RecordOf message) {
    waiting(message).ifPresent(older -> older.resentRow = row);
    send(message, flight(message, lane, row));
  }

  private MessageFlight flight(RecordOf message, @Nullable String sender, int row) {
    return new MessageFlight(
        roles.label(message),
        Optional.of(Roles.withoutChannel(message)),
        roles.from(message).orElse(sender),
        roles.to(message).orElse(null),
        row);
  }

  private List<MessageFlight> copies(Object message) {
    return copies.computeIfAbsent(message, ignored -> new ArrayList<>());
  }

  private MessageFlight add(Object message, MessageFlight flight) {
    flights.add(flight);
    copies(message).add(flight);
    return flight;
  }

  private MessageFlight send(Object message, MessageFlight flight) {
    copies(message).removeIf(earlier -> earlier.fate != Fate.UNDER_WAY);
    return add(message, flight);
  }

  /** Adds another copy of a message, or {@code unknown} if it has had none. */
  private MessageFlight duplicate(Object message, MessageFlight unknown) {
    MessageFlight last = copies(message).isEmpty() ? unknown : copies(message).getLast();
    var copy = new MessageFlight(last.label, last.message, last.from, last.to, last.sentRow);
    copy.isDuplicate = !copies(message).isEmpty();
    return add(message, copy);
  }

  private Optional<MessageFlight> waiting(Object message) {
    return copies(message).stream()
        .filter(copy -> copy.fate == Fate.UNDER_WAY && copy.resentRow < 0)
        .findFirst();
  }

  private MessageFlight nextCopy(Object message, MessageFlight unknown) {
    return waiting(message).orElseGet(() -> duplicate(message, unknown));
  }

  private MessageFlight receive(
      int row, @Nullable String lane, Object message, MessageFlight unknown, boolean all) {
    MessageFlight arrived = nextCopy(message, unknown);
    if (arrived.isDuplicate && !Objects.equals(arrived.to, lane)) {
      // A broadcast is a duplicate only for a receiver that has already had it.
      arrived.isDuplicate = copies(message).stream().anyMatch(old -> Objects.equals(old.to, lane));
    }
    arrived.to = lane;
    end(row, message, arrived, Fate.RECEIVED, all);
    int before =
        latestReceivedSendRow.merge(new Channel(arrived.from, lane), arrived.sentRow, Math::max);
    arrived.isOvertaken = !arrived.isDuplicate && arrived.sentRow >= 0 && arrived.sentRow < before;
    return arrived;
  }

  /** Ends one copy together with those whose place it took, or else {@code all} copies. */
  private void end(int row, Object message, MessageFlight one, Fate fate, boolean all) {
    for (MessageFlight copy : copies(message)) {
      if (copy.fate == Fate.UNDER_WAY && (all || copy == one || copy.resentRow >= 0)) {
        copy.to = one.to;
        copy.endRow = row;
        copy.fate = fate;
      }
    }
  }
}
