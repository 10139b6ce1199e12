package dev.lockstep.common.internal.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Replacements for the methods of {@link JsonNode} that Jackson 2.13 lacks. */
public final class JsonNodes {

  private JsonNodes() {}

  /** Returns a copy of the members of an object in their order, or none for any other node. */
  public static List<Map.Entry<String, JsonNode>> properties(JsonNode node) {
    List<Map.Entry<String, JsonNode>> members = new ArrayList<>();
    for (Iterator<String> names = node.fieldNames(); names.hasNext(); ) {
      String name = names.next();
      members.add(Map.entry(name, node.get(name)));
    }
    return members;
  }

  /** Returns the elements of an array or the values of an object, or none for any other node. */
  public static Stream<JsonNode> values(JsonNode node) {
    return StreamSupport.stream(node.spliterator(), false);
  }

  /** Returns the member {@code name} as an object. It is added if it is missing or null. */
  public static ObjectNode withObject(ObjectNode parent, String name) {
    return parent.hasNonNull(name) ? (ObjectNode) parent.get(name) : parent.putObject(name);
  }

  /** Returns the member {@code name} as an array. It is added if it is missing or null. */
  public static ArrayNode withArray(ObjectNode parent, String name) {
    return parent.hasNonNull(name) ? (ArrayNode) parent.get(name) : parent.putArray(name);
  }
}
