package dev.lockstep.mapping;

import dev.lockstep.trace.JsonLine;
import dev.lockstep.trace.TraceException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * How the answers of one name find their requests.
 *
 * @param request the name of the requests
 * @param key for fields of the request, the fields of the answer that have the same values
 * @param fields what is kept of a request; its answer has these as {@code request.NAME}
 * @param prefer which of several requests with one key are meant, if it holds for any
 * @param restart the event after which a sender may use its keys again
 */
record JoinRule(
    String request,
    SortedMap<FieldPath, FieldPath> key,
    SortedMap<String, Template> fields,
    List<Condition> prefer,
    Optional<Restart> restart) {

  /**
   * The restart of whoever sends requests.
   *
   * @param key for fields of its requests, the fields of this event that have the same values
   */
  record Restart(String event, SortedMap<FieldPath, FieldPath> key) {}

  /** Whether a request with the answer's key came before it. */
  static final String FOUND = "found";

  /** Whether the sender of the request has restarted since. */
  static final String RESTARTED = "restarted";

  /** The field under which an answer has what was kept of its request. */
  static final String REQUEST = "request";

  private static final List<String> FIELDS = List.of(REQUEST, "key", "fields", "prefer", "restart");

  static JoinRule read(JsonLine json, String answer, TemplateFile templates) throws TraceException {
    List<String> request = new ArrayList<>();
    SortedMap<FieldPath, FieldPath> key = new TreeMap<>();
    SortedMap<String, Template> fields = new TreeMap<>();
    List<Condition> prefer = new ArrayList<>();
    List<Restart> restart = new ArrayList<>();
    json.object(
        answer,
        field -> {
          switch (field) {
            case REQUEST -> request.add(json.string(field));
            case "key" -> readKey(json, key);
            case "fields" -> json.object(field, name -> fields.put(name, templates.read(name)));
            case "prefer" -> prefer.addAll(templates.conditions(field));
            case "restart" -> restart.add(restart(json, field));
            default -> throw MappingFile.unknown(json, field, FIELDS);
          }
        });
    if (request.isEmpty() || key.isEmpty() || fields.isEmpty()) {
      throw json.failAtLast(
          "a join needs \"request\", the name of the requests, \"key\", the fields in which request"
              + " and answer agree, and \"fields\", what to keep of the request",
          null);
    }
    return new JoinRule(request.getFirst(), key, fields, prefer, restart.stream().findFirst());
  }

  private static Restart restart(JsonLine json, String name) throws TraceException {
    List<String> event = new ArrayList<>();
    SortedMap<FieldPath, FieldPath> key = new TreeMap<>();
    json.object(
        name,
        field -> {
          switch (field) {
            case "event" -> event.add(json.string(field));
            case "key" -> readKey(json, key);
            default -> throw MappingFile.unknown(json, field, List.of("event", "key"));
          }
        });
    if (event.isEmpty() || key.isEmpty()) {
      throw json.failAtLast(
          "a restart needs \"event\", its name, and \"key\", the fields in which it agrees with the"
              + " requests of that sender",
          null);
    }
    return new Restart(event.getFirst(), key);
  }

  private static void readKey(JsonLine json, SortedMap<FieldPath, FieldPath> key)
      throws TraceException {
    json.object(
        "key", name -> key.put(MappingFile.parsedPath(json, name), MappingFile.path(json, name)));
  }

  /**
   * Returns the conditions of {@link #prefer} that compare a field of the request with one of the
   * answer.
   */
  List<Condition> links() {
    return prefer.stream()
        .filter(
            link -> fieldsOf(link).anyMatch(this::gives) && !fieldsOf(link).allMatch(this::gives))
        .toList();
  }

  /** Returns the fields of the answer that the {@link #links} compare. */
  List<FieldPath> linkFields() {
    return links().stream().flatMap(JoinRule::fieldsOf).filter(path -> !gives(path)).toList();
  }

  /**
   * Returns the fields that are kept of a request as they are. An answer may repeat them, as it
   * does a term.
   */
  List<FieldPath> keptFields() {
    return fields.values().stream()
        .flatMap(
            template ->
                template instanceof Template.Of of
                        && of.reference() instanceof Reference.Field field
                    ? Stream.of(field.path())
                    : Stream.empty())
        .toList();
  }

  private static Stream<FieldPath> fieldsOf(Condition condition) {
    return Stream.concat(
        Stream.of(condition.path()),
        condition.oneOf().stream()
            .flatMap(
                value ->
                    value instanceof Reference.Field field
                        ? Stream.of(field.path())
                        : Stream.empty()));
  }

  /** Says whether {@code path} is what the join itself knows, with or without a request. */
  static boolean isStatus(FieldPath path) {
    return path.keys().equals(List.of(REQUEST, FOUND))
        || path.keys().equals(List.of(REQUEST, RESTARTED));
  }

  /** Says whether {@code path} is in what is kept of the request, and so not in the log. */
  boolean gives(FieldPath path) {
    List<String> keys = path.keys();
    return keys.size() > 1 && keys.getFirst().equals(REQUEST) && fields.containsKey(keys.get(1));
  }
}
