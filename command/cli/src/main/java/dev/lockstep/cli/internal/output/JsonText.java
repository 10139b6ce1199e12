package dev.lockstep.cli.internal.output;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.StringWriter;
import java.util.Map;

/**
 * Prints a JSON document exactly as {@link JsonNode#toPrettyString} does. That method creates an
 * {@code ObjectMapper}, whose 300 classes would slow down the start of every command.
 */
final class JsonText {

  private JsonText() {}

  /** Returns the indented text of a document. */
  static String of(JsonNode document) {
    StringWriter text = new StringWriter();
    try (JsonGenerator out = new JsonFactory().createGenerator(text).useDefaultPrettyPrinter()) {
      write(document, out);
    } catch (IOException e) {
      // The document has a rare kind of value, or exceeds a limit. Jackson handles both.
      return document.toPrettyString();
    }
    return text.toString();
  }

  private static void write(JsonNode node, JsonGenerator out) throws IOException {
    if (node.isObject()) {
      out.writeStartObject();
      for (Map.Entry<String, JsonNode> member : node.properties()) {
        out.writeFieldName(member.getKey());
        write(member.getValue(), out);
      }
      out.writeEndObject();
    } else if (node.isArray()) {
      out.writeStartArray();
      for (JsonNode element : node) {
        write(element, out);
      }
      out.writeEndArray();
    } else if (node.isNull()) {
      out.writeNull();
    } else if (node.isTextual() || node.isNumber() || node.isBoolean()) {
      // These nodes do not use the provider of serializers.
      node.serialize(out, null);
    } else {
      throw new IOException("this value needs an ObjectMapper: " + node.getNodeType());
    }
  }
}
