package dev.lockstep.diagram.internal;

import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.value.TlaValue;
import dev.lockstep.value.TlaValue.RecordOf;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * The process that takes one step, and the step's effect on the messages in flight. Messages with
 * equal values count as the same message. If the network keeps delivered messages, a message can be
 * received again. A message is lost only if the view declares the action a fault, or if no process
 * is known to take the step, and the step changes nothing else.
 *
 * @param actor the acting process, or empty if the network or an unknown process takes the step
 * @param received the messages that the acting process receives
 * @param lost the messages that are lost
 * @param removed the messages that leave the network for an unknown reason
 * @param copied the messages that the network duplicates
 * @param sent the messages that the step adds to the network, listed once for each added copy. In a
 *     spec without a network, a step that has a route is itself the message
 * @param inFlight the messages in flight after the step, each with its number of copies
 */
public record Exchange(
    Optional<String> actor,
    List<RecordOf> received,
    List<RecordOf> lost,
    List<RecordOf> removed,
    List<RecordOf> copied,
    List<RecordOf> sent,
    SortedMap<TlaValue, Integer> inFlight) {

  /**
   * Examines a step between two states.
   *
   * @param node the node that has logged the step, if there is one
   */
  public static Exchange of(
      Roles roles,
      ActionCall action,
      Optional<String> node,
      Map<String, TlaValue> from,
      Map<String, TlaValue> to) {
    SortedMap<TlaValue, Integer> before = roles.byChannel(from);
    SortedMap<TlaValue, Integer> after = roles.byChannel(to);
    List<RecordOf> gone = bagDifference(before, after);
    List<RecordOf> added = bagDifference(after, before);
    ActionKind kind = roles.kind(action);
    boolean changesOnlyMessages =
        (gone.isEmpty() != added.isEmpty())
            && (gone.isEmpty() ? to : from)
                .entrySet().stream()
                    .filter(each -> !Objects.equals(from.get(each.getKey()), to.get(each.getKey())))
                    .map(each -> Map.ofEntries(each))
                    .noneMatch(variable -> roles.byChannel(variable).isEmpty());
    Optional<String> actor;
    if (kind == ActionKind.LOSS && !gone.isEmpty()) {
      actor = Optional.empty();
    } else if (roles.declaresActor(action)) {
      actor = roles.lane(action);
    } else if (changesOnlyMessages
        && node.isEmpty()
        && added.stream().map(Roles::withoutChannel).allMatch(action.arguments()::contains)
        && before.keySet().containsAll(added)
        && !roles.isOfProcess(action)) {
      // The step only removes messages, or only copies the message that it is given.
      actor = Optional.empty();
    } else {
      actor =
          Optional.ofNullable(from.get("pc"))
              .filter(pc -> !(pc instanceof TlaValue.SetOf))
              .flatMap(pc -> byCounter(action, pc, to.getOrDefault("pc", pc)))
              .or(() -> guessActor(roles, action, gone, added))
              .or(() -> node.filter(_ -> !kind.isFault() || kind == ActionKind.CRASH));
    }
    List<RecordOf> received = new ArrayList<>();
    List<RecordOf> copied = new ArrayList<>();
    if (actor.isEmpty()) {
      added.stream().filter(message -> before.containsKey(message)).forEach(copied::add);
      added.removeAll(copied);
    } else if (roles.areKnown() ? kind != ActionKind.CRASH : !kind.isFault()) {
      received.addAll(roles.received(action, actor.get(), before, gone));
      for (RecordOf message : gone) {
        if (!received.contains(message) && roles.canArriveAt(message, actor.get())) {
          received.add(message);
        }
      }
    }
    gone.removeAll(received);
    roles.asMessage(action).filter(_ -> actor.isPresent()).ifPresent(added::add);
    boolean isLoss =
        (kind.isFault() && roles.declaresKinds())
            || (changesOnlyMessages && actor.isEmpty() && !roles.isOfProcess(action));
    List<RecordOf> none = List.of();
    return new Exchange(
        actor, received, isLoss ? gone : none, isLoss ? none : gone, copied, added, after);
  }

  /** Returns whether the network takes the step, and only loses messages in it. */
  public boolean isLoss() {
    return actor.isEmpty() && !lost.isEmpty() && copied.isEmpty() && sent.isEmpty();
  }

  /** Returns the only process whose program counter changes, or is at a label without arguments. */
  private static Optional<String> byCounter(ActionCall action, TlaValue before, TlaValue after) {
    TlaValue label = TlaValue.of(action.toString());
    List<TlaValue> keys =
        before.equals(after)
            ? ValueChange.entries(before).stream()
                .filter(entry -> entry.getValue().equals(label))
                .map(Map.Entry::getKey)
                .toList()
            : ValueChange.of(before, after).parts().stream().map(ValueChange.Part::key).toList();
    return only(keys, key -> Optional.of(key).filter(Roles::isAtom).map(Roles::word));
  }

  /**
   * Returns the receiver of the removed messages, or else the process that the action names, or
   * else the sender of the added messages. In {@code SendTo(r)}, r names only the receiver.
   */
  private static Optional<String> guessActor(
      Roles roles, ActionCall action, List<RecordOf> gone, List<RecordOf> added) {
    Optional<String> named = roles.lane(action);
    if (roles.kind(action).isFault() || roles.hasFixedLane(action)) {
      return named;
    }
    return only(gone, roles::to)
        .or(() -> named.filter(lane -> !only(added, roles::to).equals(named)))
        .or(() -> only(added, roles::from))
        .or(() -> named);
  }

  /** Returns the name that all items have, if there is one. */
  private static <T> Optional<String> only(
      Collection<T> items, Function<T, Optional<String>> name) {
    List<Optional<String>> names = items.stream().map(name).distinct().toList();
    return names.size() == 1 ? names.getFirst() : Optional.empty();
  }

  /** Returns the bag difference {@code more - less}, with one element for each extra copy. */
  private static List<RecordOf> bagDifference(
      SortedMap<TlaValue, Integer> more, SortedMap<TlaValue, Integer> less) {
    List<RecordOf> found = new ArrayList<>();
    more.forEach(
        (message, copies) -> {
          for (int copy = less.getOrDefault(message, 0); copy < copies; copy++) {
            found.add((RecordOf) message);
          }
        });
    return found;
  }
}
