package dev.lockstep.mapping;

import dev.lockstep.trace.JsonLine;
import dev.lockstep.trace.TraceException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How the answers of one name find their requests.
 *
 * @param request the name of the requests
 * @param key for fields of the request, the fields of the answer that have the same values
 * @param fields what is kept of a request; its answer has these as {@code request.NAME}
 * @param prefer which of several requests with one key are meant, if it holds for any
 */
record JoinRule(
    String request,
    SortedMap<FieldPath, FieldPath> key,
    SortedMap<String, Template> fields,
    List<Condition> prefer) {

  /** The field under which an answer has what was kept of its request. */
  static final String REQUEST = "request";

  private static final List<String> FIELDS = List.of(REQUEST, "key", "fields", "prefer");

  static JoinRule read(JsonLine json, String answer, TemplateFile templates) throws TraceException {
    List<String> request = new ArrayList<>();
    SortedMap<FieldPath, FieldPath> key = new TreeMap<>();
    SortedMap<String, Template> fields = new TreeMap<>();
    List<Condition> prefer = new ArrayList<>();
    json.object(
        answer,
        field -> {
          switch (field) {
            case REQUEST -> request.add(json.string(field));
            case "key" ->
                json.object(
                    field,
                    name ->
                        key.put(MappingFile.parsedPath(json, name), MappingFile.path(json, name)));
            case "fields" -> json.object(field, name -> fields.put(name, templates.read(name)));
            case "prefer" -> prefer.addAll(templates.conditions(field));
            default -> throw MappingFile.unknown(json, field, FIELDS);
          }
        });
    if (request.isEmpty() || key.isEmpty() || fields.isEmpty()) {
      throw json.failAtLast(
          "a join needs \"request\", the name of the requests, \"key\", the fields in which request"
              + " and answer agree, and \"fields\", what to keep of the request",
          null);
    }
    return new JoinRule(request.getFirst(), key, fields, prefer);
  }

  /** Says whether {@code path} is in what is kept of the request, and so not in the log. */
  boolean gives(FieldPath path) {
    List<String> keys = path.keys();
    return keys.size() > 1 && keys.getFirst().equals(REQUEST) && fields.containsKey(keys.get(1));
  }
}
