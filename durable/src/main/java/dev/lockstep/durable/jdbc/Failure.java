package dev.lockstep.durable.jdbc;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.lockstep.durable.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Why something was rejected, as it is recorded. The mapper of the user has no part in that.
 *
 * @param type the name of the class of the exception; null if somebody said it in words
 * @param stack where it was thrown, the innermost frame first
 */
record Failure(@Nullable String type, String message, List<String> stack, @Nullable Failure cause) {

  /** How many of the first exceptions of a chain are kept, and how many of the last. */
  private static final int AT_EACH_END = 10;

  /** Where to stop in a chain that {@code getCause} makes up as it goes. */
  private static final int LONGEST_CHAIN = 10_000;

  private static final ObjectMapper MAPPER = new ObjectMapper();

  static {
    Json.allowLongTexts(MAPPER);
  }

  Failure(@Nullable String type, String message) {
    this(type, message, List.of(), null);
  }

  /** Returns what is recorded if somebody says why in words. */
  static Value because(String why) {
    return new Value(new Failure(null, why).stored());
  }

  static Failure of(Throwable problem) {
    List<Throwable> chain = new ArrayList<>();
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Throwable next = problem;
    while (next != null && chain.size() < LONGEST_CHAIN && seen.add(next)) {
      chain.add(next);
      next = next.getCause();
    }
    if (chain.size() > 2 * AT_EACH_END) {
      chain.subList(AT_EACH_END, chain.size() - AT_EACH_END).clear();
    }
    Failure failure = null;
    for (Throwable one : chain.reversed()) {
      failure =
          new Failure(
              one instanceof RecordedException was ? was.type() : one.getClass().getName(),
              Objects.requireNonNullElse(one.getMessage(), ""),
              RecordedException.frames(one),
              failure);
    }
    return Objects.requireNonNull(failure);
  }

  /** Returns the same with more words in its message. */
  Failure adding(String words) {
    return new Failure(type, message + words, stack, cause);
  }

  /**
   * Returns the text for the tables. Processes with an earlier version of the library, which may
   * share the tables, fail an execution over any field but "type" and "message". Of a field that is
   * there twice they take the last, so a first "message" has the whole failure.
   */
  String stored() {
    if (!hasDetails()) {
      return Json.storable(json());
    }
    return Json.storable(
        "{\"message\":%s,\"message\":%s,\"type\":%s}"
            .formatted(new TextNode(json()), new TextNode(message), tree().get("type")));
  }

  /**
   * Reads what is stored, and never fails. Earlier versions wrote it with the mapper of the user,
   * which may have spelled the fields otherwise, or wrapped them.
   */
  static Failure read(String stored) {
    String type = null;
    String message = null;
    try (JsonParser parser = MAPPER.createParser(stored)) {
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        String field = token == JsonToken.VALUE_STRING ? parser.currentName() : null;
        field = field == null ? "" : field.toLowerCase(Locale.ROOT);
        if (field.contains("message")) {
          if (message != null) {
            return fromTree(MAPPER.readTree(message));
          }
          message = parser.getText();
        } else if (field.contains("type") && !field.startsWith("@")) {
          type = parser.getText();
        }
      }
    } catch (IOException e) {
      return new Failure(null, stored);
    }
    return new Failure(type, message != null ? message : type != null ? "" : stored);
  }

  /** Returns what is stored as JSON for users, which has each field once. */
  static String shown(String stored) {
    Failure failure = read(stored);
    return failure.hasDetails() ? failure.json() : stored;
  }

  private boolean hasDetails() {
    return cause != null || !stack.isEmpty();
  }

  private String json() {
    return tree().toString();
  }

  private ObjectNode tree() {
    ObjectNode tree = MAPPER.createObjectNode().put("type", type).put("message", message);
    if (!stack.isEmpty()) {
      stack.forEach(tree.putArray("stack")::add);
    }
    if (cause != null) {
      tree.set("cause", cause.tree());
    }
    return tree;
  }

  private static Failure fromTree(JsonNode tree) {
    List<String> stack = new ArrayList<>();
    tree.path("stack").forEach(frame -> stack.add(frame.asText()));
    return new Failure(
        tree.path("type").textValue(),
        tree.path("message").asText(),
        stack,
        tree.has("cause") ? fromTree(tree.path("cause")) : null);
  }

  /** Returns the type and the message, without the causes. */
  String headline() {
    return type == null ? message : message.isEmpty() ? type : type + ": " + message;
  }

  /** Returns the headline, and those of the causes that it does not quote already. */
  @Override
  public String toString() {
    String text = headline();
    for (Failure next = cause; next != null; next = next.cause) {
      if (!text.contains(next.message.isEmpty() ? next.headline() : next.message)) {
        text = text.concat("; caused by " + next.headline());
      }
    }
    return text;
  }
}
