package dev.lockstep.site.internal.playground;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Maps;
import com.google.common.hash.Hashing;
import dev.lockstep.diagram.internal.ActionKind;
import dev.lockstep.diagram.internal.Exchange;
import dev.lockstep.diagram.internal.Roles;
import dev.lockstep.report.internal.ValueTable;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.value.TlaValue;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An action with its arguments, and its place in a picture of the state. A {@link StepFinder} makes
 * one instance for each call and message, so instances are compared by identity, which is fast.
 */
final class Call {

  private final ActionCall action;
  private final String id;
  private final ActionKind kind;
  private final Optional<String> actor;
  private final Optional<TlaValue> message;
  private final Map<List<Object>, Call> variants = new HashMap<>();

  /**
   * Creates a call that concerns no message.
   *
   * @param actor the node that takes the action, if there is one
   */
  Call(ActionCall action, ActionKind kind, Optional<String> actor) {
    this(action, kind, actor, Optional.empty());
  }

  private Call(
      ActionCall action, ActionKind kind, Optional<String> actor, Optional<TlaValue> message) {
    this.action = action;
    this.id = idOf(action.toString());
    this.kind = kind;
    this.actor = actor;
    this.message = message;
  }

  /** Returns at most six letters and digits, which are the same in every run of the program. */
  static String idOf(String text) {
    int hash = Hashing.murmur3_32_fixed().hashString(text, StandardCharsets.UTF_8).asInt();
    return Integer.toString(hash >>> 1, Character.MAX_RADIX);
  }

  /** Returns this call as one that receives or loses the given message. */
  Call concerning(TlaValue inFlight) {
    return variant(kind, actor, Optional.of(inFlight));
  }

  /**
   * Returns this call with the actor that its effect shows, and with the message, if it has one.
   */
  Call as(Exchange effect, Optional<TlaValue> inFlight) {
    return variant(effect.isLoss() ? ActionKind.LOSS : kind, effect.actor(), inFlight);
  }

  private Call variant(ActionKind sort, Optional<String> node, Optional<TlaValue> inFlight) {
    return sort == kind && node.equals(actor) && inFlight.isEmpty()
        ? this
        : variants.computeIfAbsent(
            List.of(sort, node, inFlight), _ -> new Call(action, sort, node, inFlight));
  }

  ActionCall action() {
    return action;
  }

  String id() {
    return id;
  }

  /** Returns whether the action is a loss, a crash or a similar fault. */
  boolean isFault() {
    return kind.isFault();
  }

  /** Returns whether the action loses a message. */
  boolean isLoss() {
    return kind == ActionKind.LOSS;
  }

  boolean isCrash() {
    return kind == ActionKind.CRASH;
  }

  /** Returns whether the action ends a fault. */
  boolean isRepair() {
    return kind == ActionKind.REPAIR;
  }

  Optional<String> actor() {
    return actor;
  }

  Optional<TlaValue> message() {
    return message.map(Roles::withoutChannel);
  }

  /** Returns the members that steps and refusals share, with the message's channel if known. */
  ObjectNode json(ValueTable values) {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("action", action.name());
    ArrayNode arguments = json.putArray("args");
    action.arguments().forEach(argument -> arguments.add(values.indexOf(argument)));
    json.put("actor", actor.orElse(null)).put("kind", kind.word());
    if (message.orElse(null) instanceof TlaValue.RecordOf placed
        && Roles.withoutChannel(placed) instanceof TlaValue.RecordOf plain) {
      Maps.filterKeys(placed.fields(), field -> !plain.fields().containsKey(field))
          .forEach((_, channel) -> json.put("channel", Roles.word(channel)));
    }
    return json.put("message", message().map(values::indexOf).orElse(null));
  }
}
