package dev.lockstep.conformance;

import dev.lockstep.core.Action;
import dev.lockstep.core.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A network that is a set of messages. Unless the network is {@link #consuming}, receiving leaves a
 * message in flight, so it can be received again (duplication) and at any later time (reordering).
 * If the network is {@link #lossy}, a message may vanish at any moment.
 *
 * @param <M> the message type, which is comparable so that the set has the same order on every
 *     machine
 */
public final class MessageSet<M extends Comparable<? super M>> implements Network<M> {

  private final Settings<M> kind;

  /** The messages in their natural order. The array is never changed. */
  private final Object[] messages;

  /** The cached hash code, or 0 if it has not been computed yet. */
  private int hash;

  private record Settings<M>(
      Function<M, List<NodeId>> recipients, Predicate<M> consumed, Optional<String> loseAction) {}

  private MessageSet(Settings<M> kind, Object[] messages) {
    this.kind = kind;
    this.messages = messages;
  }

  /**
   * Returns an empty set that loses no messages and keeps them after they are received.
   *
   * @param recipients returns the nodes that may receive a message: one, or several for a broadcast
   */
  public static <M extends Comparable<? super M>> MessageSet<M> to(
      Function<M, List<NodeId>> recipients) {
    return new MessageSet<>(
        new Settings<>(recipients, message -> false, Optional.empty()), new Object[0]);
  }

  /** Returns a copy of this set in which receiving removes the message. */
  public MessageSet<M> consuming() {
    return consuming(message -> true);
  }

  /**
   * Returns a copy of this set in which receiving removes the messages that match {@code consumed}.
   */
  public MessageSet<M> consuming(Predicate<M> consumed) {
    return new MessageSet<>(
        new Settings<>(kind.recipients(), consumed, kind.loseAction()), messages);
  }

  /**
   * Returns a copy of this set that can lose messages.
   *
   * @param loseAction the spec's action that removes a message; its argument is the message
   */
  public MessageSet<M> lossy(String loseAction) {
    return new MessageSet<>(
        new Settings<>(kind.recipients(), kind.consumed(), Optional.of(loseAction)), messages);
  }

  @Override
  @SuppressWarnings("unchecked") // only messages are added
  public List<M> messages() {
    return Collections.unmodifiableList((List<M>) (List<?>) Arrays.asList(messages));
  }

  @SuppressWarnings("unchecked") // only messages are added
  private M message(int index) {
    return (M) messages[index];
  }

  @Override
  public boolean contains(M message) {
    return index(message) >= 0;
  }

  private int index(M message) {
    return Arrays.binarySearch(messages, message);
  }

  /** Relies on both networks having the same order, and is fastest if they share most messages. */
  @Override
  public List<M> notIn(Network<M> other) {
    List<M> there = other.messages();
    List<M> only = new ArrayList<>();
    int next = 0;
    for (M message : messages()) {
      if (next < there.size() && message.equals(there.get(next))) {
        next++;
        continue;
      }
      int found = Collections.binarySearch(there, message);
      if (found < 0) {
        only.add(message);
        next = -found - 1;
      } else {
        next = found + 1;
      }
    }
    return only;
  }

  @Override
  public List<Delivery<M>> deliveries() {
    List<Delivery<M>> deliveries = new ArrayList<>(messages.length);
    for (int i = 0; i < messages.length; i++) {
      M message = message(i);
      for (NodeId to : kind.recipients().apply(message)) {
        deliveries.add(new Delivery<>(to, message));
      }
    }
    return deliveries;
  }

  @Override
  public boolean delivers(Delivery<M> delivery) {
    return contains(delivery.message())
        && kind.recipients().apply(delivery.message()).contains(delivery.to());
  }

  @Override
  public MessageSet<M> receive(Delivery<M> delivery) {
    return kind.consumed().test(delivery.message()) ? minus(index(delivery.message())) : this;
  }

  @Override
  public MessageSet<M> send(NodeId from, List<M> sent) {
    Object[] all = messages;
    for (int i = 0; i < sent.size(); i++) {
      int index = Arrays.binarySearch(all, sent.get(i));
      if (index < 0) {
        all = inserted(all, -index - 1, sent.get(i));
      }
    }
    return all.length == messages.length ? this : new MessageSet<>(kind, all);
  }

  /**
   * Returns only the messages, because the network's settings are the same in all worlds of a
   * cluster.
   */
  @Override
  public Object content() {
    return Set.copyOf(messages());
  }

  @Override
  public List<Fault<M>> faults() {
    if (kind.loseAction().isEmpty()) {
      return List.of();
    }
    List<Fault<M>> faults = new ArrayList<>(messages.length);
    for (int i = 0; i < messages.length; i++) {
      faults.add(new Fault<>(Action.of(kind.loseAction().get(), message(i)), minus(i)));
    }
    return faults;
  }

  @Override
  public Optional<Network<M>> after(Action fault) {
    if (kind.loseAction().filter(fault.name()::equals).isEmpty() || fault.arguments().size() != 1) {
      return Optional.empty();
    }
    int index = messages().indexOf(fault.arguments().getFirst());
    return index < 0 ? Optional.empty() : Optional.of(minus(index));
  }

  @Override
  public List<NodeId> recipients(M message) {
    return kind.recipients().apply(message);
  }

  @Override
  public Optional<Action> loss(M message) {
    return contains(message)
        ? kind.loseAction().map(action -> Action.of(action, message))
        : Optional.empty();
  }

  /** Returns this set with {@code message} in place of the equal message that is in flight. */
  public MessageSet<M> replacing(Object message) {
    Object[] changed = messages.clone();
    changed[Arrays.binarySearch(messages, message)] = message;
    return new MessageSet<>(kind, changed);
  }

  private MessageSet<M> minus(int index) {
    Object[] left = new Object[messages.length - 1];
    System.arraycopy(messages, 0, left, 0, index);
    System.arraycopy(messages, index + 1, left, index, left.length - index);
    return new MessageSet<>(kind, left);
  }

  private static Object[] inserted(Object[] all, int index, Object message) {
    Object[] longer = Arrays.copyOf(all, all.length + 1);
    System.arraycopy(all, index, longer, index + 1, all.length - index);
    longer[index] = message;
    return longer;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof MessageSet<?> that
        && (hash == 0 || that.hash == 0 || hash == that.hash)
        && Arrays.equals(messages, that.messages);
  }

  @Override
  public int hashCode() {
    int known = hash;
    if (known == 0) {
      known = Arrays.hashCode(messages);
      hash = known;
    }
    return known;
  }

  @Override
  public String toString() {
    return Arrays.toString(messages);
  }
}
