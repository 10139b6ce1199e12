package dev.lockstep.conformance;

import dev.lockstep.core.Action;
import dev.lockstep.core.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A network that is a bag (multiset) of messages, for protocols that count the messages they
 * receive. By default, each message arrives as often as it was sent, in any order. {@link #lossy}
 * lets the network lose messages. {@link #keeping} selects messages that behave as in a set: they
 * stay in flight after they are received.
 *
 * <p>A spec models this network with the standard module {@code Bags}. Sending is {@code msgs (+)
 * SetToBag({m})}, and receiving is {@code msgs (-) SetToBag({m})}. For a message that {@code
 * keeping} selects, sending is {@code msgs (+) SetToBag({m} \ BagToSet(msgs))}.
 *
 * @param <M> the message type, which is comparable so that the bag has the same order on every
 *     machine
 */
public final class MessageBag<M extends Comparable<? super M>> implements Network<M> {

  private final Settings<M> kind;
  private final SortedMap<M, Integer> copies;

  private record Settings<M>(
      Function<M, List<NodeId>> recipients, Predicate<M> kept, Optional<String> loseAction) {}

  private MessageBag(Settings<M> kind, SortedMap<M, Integer> copies) {
    this.kind = kind;
    this.copies = copies;
  }

  /**
   * Returns an empty bag that loses no messages.
   *
   * @param recipients returns the nodes that may receive a message; if there are several, only one
   *     of them receives it
   */
  public static <M extends Comparable<? super M>> MessageBag<M> to(
      Function<M, List<NodeId>> recipients) {
    return new MessageBag<>(
        new Settings<>(recipients, message -> false, Optional.empty()), new TreeMap<>());
  }

  /**
   * Returns a copy of this bag in which the messages that match {@code kept} behave as in a set:
   * there is one copy however often they are sent, and receiving leaves that copy in flight.
   */
  public MessageBag<M> keeping(Predicate<M> kept) {
    return new MessageBag<>(new Settings<>(kind.recipients(), kept, kind.loseAction()), copies);
  }

  /**
   * Returns a copy of this bag that can lose messages.
   *
   * @param loseAction the spec's action that removes one copy of a message; its argument is the
   *     message
   */
  public MessageBag<M> lossy(String loseAction) {
    return new MessageBag<>(
        new Settings<>(kind.recipients(), kind.kept(), Optional.of(loseAction)), copies);
  }

  @Override
  public List<M> messages() {
    List<M> all = new ArrayList<>();
    copies.forEach((message, count) -> all.addAll(Collections.nCopies(count, message)));
    return all;
  }

  @Override
  public boolean keepsCopies(M message) {
    return !kind.kept().test(message);
  }

  @Override
  public boolean contains(M message) {
    return copies.containsKey(message);
  }

  @Override
  public List<M> notIn(Network<M> other) {
    List<M> left = messages();
    other.messages().forEach(left::remove);
    return left;
  }

  @Override
  public List<Delivery<M>> deliveries() {
    List<Delivery<M>> deliveries = new ArrayList<>();
    for (M message : copies.keySet()) {
      kind.recipients().apply(message).forEach(to -> deliveries.add(new Delivery<>(to, message)));
    }
    return deliveries;
  }

  @Override
  public MessageBag<M> receive(Delivery<M> delivery) {
    return keepsCopies(delivery.message()) ? with(delivery.message(), -1) : this;
  }

  @Override
  public MessageBag<M> send(NodeId from, List<M> messages) {
    MessageBag<M> after = this;
    for (M message : messages) {
      if (keepsCopies(message) || !after.contains(message)) {
        after = after.with(message, 1);
      }
    }
    return after;
  }

  private MessageBag<M> with(M message, int more) {
    SortedMap<M, Integer> changed = new TreeMap<>(copies);
    changed.merge(message, more, (count, change) -> count + change > 0 ? count + change : null);
    return new MessageBag<>(kind, changed);
  }

  /** Returns this bag with {@code message} in place of the equal messages that are in flight. */
  @SuppressWarnings("unchecked") // the message was sent through this bag
  public MessageBag<M> replacing(Object message) {
    SortedMap<M, Integer> changed = new TreeMap<>(copies);
    changed.put((M) message, changed.remove(message));
    return new MessageBag<>(kind, changed);
  }

  /** Returns the number of copies of each message in flight, in the form that the spec uses. */
  @Override
  public Object content() {
    return Collections.unmodifiableMap(copies);
  }

  @Override
  public List<Fault<M>> faults() {
    return kind.loseAction().stream()
        .flatMap(
            action ->
                copies.keySet().stream()
                    .map(message -> new Fault<>(Action.of(action, message), with(message, -1))))
        .toList();
  }

  @Override
  public List<NodeId> recipients(M message) {
    return kind.recipients().apply(message);
  }

  @Override
  public Optional<Action> loss(M message) {
    return kind.loseAction()
        .filter(any -> contains(message))
        .map(action -> Action.of(action, message));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof MessageBag<?> that && copies.equals(that.copies);
  }

  @Override
  public int hashCode() {
    return copies.hashCode();
  }

  @Override
  public String toString() {
    return messages().toString();
  }
}
