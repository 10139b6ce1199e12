package dev.lockstep.draft.internal;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;

/**
 * The structure of a log: the fields that name an event, its sender and its receiver, the members
 * of the system, and the events that are replies to others.
 */
final class LogShape {

  /** The field of an event that lists the members. */
  record Members(String event, String path, Set<String> names) {}

  /**
   * The request that an event answers.
   *
   * @param key maps fields of the request to the equal fields of the reply. It is empty if the
   *     messages have no ids
   * @param reusesIds whether several requests have the same key
   */
  record Request(String event, Map<String, String> key, boolean reusesIds) {}

  /** The field that names the logger, and the loggers that write events. */
  record Loggers(String path, Set<String> names) {
    boolean wrote(Map<String, JsonNode> line) {
      JsonNode logger = line.get(path);
      return logger != null && names.contains(logger.asText());
    }
  }

  private static final int MAX_NAMES = 200;

  final Sample sample;
  final String name;
  private final boolean showsSteps;
  final Optional<Loggers> loggers;
  final Optional<String> sender;
  final Optional<String> receiver;
  final Map<String, Sample> events;
  final Optional<Members> members;
  final Map<String, Request> requests = new HashMap<>();
  private final Map<String, List<String>> idsByEvent = new HashMap<>();

  LogShape(Sample all, String name, List<SpecShape.Action> actions) {
    this.loggers = findLoggers(all, name, actions);
    this.sample =
        loggers
            .map(chosen -> new Sample(all.lines().stream().filter(chosen::wrote).toList()))
            .orElse(all);
    this.name = name;
    this.showsSteps = sample.paths().stream().anyMatch(LogShape::isState);
    this.events = sample.groupBy(name);
    Optional<String> from = endpoint("sender");
    Optional<String> to = endpoint("receiver");
    List<String> pair = from.isEmpty() || to.isEmpty() ? endpointsByValues() : List.of();
    if (!pair.isEmpty()
        && (from.equals(Optional.of(pair.getLast())) || to.equals(Optional.of(pair.getFirst())))) {
      pair = pair.reversed();
    }
    this.sender = pair.isEmpty() ? from : Optional.of(pair.getFirst());
    this.receiver = pair.isEmpty() ? to : Optional.of(pair.getLast());
    this.members = findMembers();
    for (String event : events.keySet()) {
      requestById(event)
          .or(() -> showsSteps() ? Optional.empty() : requestByName(event))
          .ifPresent(found -> requests.put(event, found));
    }
  }

  /** Selects the loggers that have written something like the name of an action. */
  private static Optional<Loggers> findLoggers(
      Sample all, String name, List<SpecShape.Action> actions) {
    return best(
            all.paths(),
            path ->
                path.equals(name) || !all.all(path, JsonNode::isTextual) ? 0 : rank(path, "logger"))
        .map(
            path -> {
              Map<String, Sample> byLogger = all.groupBy(path);
              byLogger
                  .values()
                  .removeIf(
                      lines ->
                          lines.texts(name).stream()
                              .noneMatch(text -> resemblesAction(text, actions)));
              return new Loggers(path, byLogger.keySet());
            })
        .filter(found -> !found.names().isEmpty());
  }

  /** Returns the share of the lines in which a field holds something like an action's name. */
  static double shareOfActions(Sample sample, String path, List<SpecShape.Action> actions) {
    return sample.groupBy(path).entrySet().stream()
            .filter(group -> resemblesAction(group.getKey(), actions))
            .mapToInt(group -> group.getValue().lines().size())
            .sum()
        / (double) Math.max(1, sample.lines().size());
  }

  static boolean resemblesAction(String text, List<SpecShape.Action> actions) {
    Set<String> words = Words.of(text);
    return actions.stream()
        .anyMatch(action -> Words.similarity(Words.of(action.name()), words) > 0.5);
  }

  /** Returns the field that most likely holds the names of the events. */
  static Optional<String> nameField(Sample sample, List<SpecShape.Action> actions) {
    // The messages of other loggers may all differ.
    boolean hasLoggers = sample.paths().stream().anyMatch(path -> rank(path, "logger") > 0);
    List<Set<String>> known = actions.stream().map(action -> Words.of(action.name())).toList();
    return best(
        sample.paths(),
        path -> {
          Set<String> names = sample.texts(path);
          if (!sample.all(path, JsonNode::isTextual)
              || (names.size() > MAX_NAMES && !(hasLoggers && rank(path, "name") > 0))) {
            return 0;
          }
          long matching =
              names.stream()
                  .map(Words::of)
                  .filter(words -> known.stream().anyMatch(k -> Words.similarity(k, words) > 0.4))
                  .count();
          return sample.share(path) * (rank(path, "name") + matching);
        });
  }

  /** Returns the first candidate with the highest score, provided that this score is positive. */
  static <T> Optional<T> best(Iterable<T> candidates, ToDoubleFunction<T> score) {
    Optional<T> best = Optional.empty();
    double highest = 0;
    for (T candidate : candidates) {
      double value = score.applyAsDouble(candidate);
      if (value > highest) {
        highest = value;
        best = Optional.of(candidate);
      }
    }
    return best;
  }

  /** Returns whether the lines are steps of nodes, with their state, rather than bare messages. */
  boolean showsSteps() {
    return showsSteps;
  }

  /** Returns whether a field is inside an object with the state of a node. */
  static boolean isState(String path) {
    return path.startsWith("state.") || path.contains(".state.");
  }

  /** Returns the lines of an event. */
  Sample lines(String event) {
    return events.getOrDefault(event, new Sample(List.of()));
  }

  /** Returns whether a field holds the name, the sender or the receiver of an event. */
  boolean isEnvelope(String path) {
    return path.equals(name)
        || sender.equals(Optional.of(path))
        || receiver.equals(Optional.of(path));
  }

  /** Returns whether the event is sometimes sent by or to a node that is not a member. */
  boolean involvesOutsiders(String event) {
    return members.isPresent()
        && !members.get().event().equals(event)
        && !members.get().names().containsAll(endpoints(lines(event)));
  }

  /** Returns whether {@code names} is a single node that takes part in every message. */
  boolean isHub(List<String> names) {
    return names.size() == 1
        && receiver.isPresent()
        && sample.lines().stream()
            .map(line -> endpoints(new Sample(List.of(line))))
            .allMatch(ends -> ends.size() < 2 || ends.contains(names.getFirst()));
  }

  /** Returns a field and its value that select exactly the lines with a name, if others exist. */
  Optional<Map.Entry<String, JsonNode>> selector() {
    Sample named =
        new Sample(sample.lines().stream().filter(line -> line.containsKey(name)).toList());
    return named.lines().getFirst().entrySet().stream()
        .filter(field -> field.getValue().isTextual() && !field.getValue().asText().startsWith("$"))
        .filter(field -> !field.getKey().equals(name) && sample.share(name) < 1)
        .filter(
            field ->
                sample.lines().stream()
                    .allMatch(
                        line ->
                            line.containsKey(name)
                                == field.getValue().equals(line.get(field.getKey()))))
        .findFirst();
  }

  Set<String> endpoints(Sample lines) {
    Set<String> names = new LinkedHashSet<>();
    sender.ifPresent(path -> names.addAll(lines.texts(path)));
    receiver.ifPresent(path -> names.addAll(lines.texts(path)));
    return names;
  }

  private static double rank(String path, String role) {
    String leaf = Sample.leaf(path).toLowerCase(Locale.ROOT).replaceFirst("(?<=...)_?id$", "");
    int position = Words.role(role).indexOf(leaf);
    return position < 0 ? 0 : 1 - position / 100.0;
  }

  private Optional<String> endpoint(String role) {
    return best(
        sample.paths(),
        path ->
            sample.all(path, JsonNode::isValueNode) && !path.equals(name) && !isOfProcess(path)
                ? rank(path, role) * sample.share(path)
                : 0);
  }

  /** Finds two frequent fields that take their values from one set. */
  private List<String> endpointsByValues() {
    List<String> paths =
        sample.paths().stream()
            .filter(path -> !path.equals(name))
            .filter(path -> sample.share(path) > 0.8 && sample.all(path, JsonNode::isTextual))
            .toList();
    for (String a : paths) {
      for (String b : paths.subList(paths.indexOf(a) + 1, paths.size())) {
        if (sample.texts(a).stream().filter(sample.texts(b)::contains).count() > 1) {
          return List.of(a, b);
        }
      }
    }
    return List.of();
  }

  private Optional<Members> findMembers() {
    Set<String> endpoints = endpoints(sample);
    for (Map.Entry<String, Sample> event : events.entrySet()) {
      for (Map.Entry<String, JsonNode> field : event.getValue().lines().getFirst().entrySet()) {
        Set<String> names = new LinkedHashSet<>();
        field.getValue().forEach(element -> names.add(element.asText()));
        if (names.stream().filter(endpoints::contains).count() > 1
            && event.getValue().values(field.getKey()).stream().distinct().count() == 1) {
          return Optional.of(new Members(event.getKey(), field.getKey(), names));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns whether the name of a field suggests the id of a message. */
  static boolean isId(String path) {
    return Words.suggest(Words.split(Sample.leaf(path)), "id");
  }

  private List<String> ids(String event) {
    return idsByEvent.computeIfAbsent(event, this::findIds);
  }

  private List<String> findIds(String event) {
    Sample lines = lines(event);
    Set<String> nodes = endpoints(sample);
    return lines.paths().stream()
        .filter(path -> isId(path) && !isEnvelope(path))
        .filter(path -> lines.share(path) > 0.9)
        .filter(path -> lines.all(path, value -> value.isNumber() || value.isTextual()))
        .filter(path -> !lines.all(path, v -> v.isTextual() && nodes.contains(v.asText())))
        .filter(path -> !Words.suggest(Words.of(String.join(" ", lines.texts(path))), "positive"))
        .sorted(Comparator.comparing(path -> !Words.of(path).contains(Words.REPLY)))
        .toList();
  }

  /** Finds the event whose id nearly all lines of {@code reply} repeat in the other direction. */
  private Optional<Request> requestById(String reply) {
    List<Request> candidates = new ArrayList<>();
    List<String> replyIds = ids(reply);
    boolean saysReply = Words.ofStep(reply).contains(Words.REPLY);
    for (String replyId : replyIds) {
      boolean refers = saysReply || Words.of(replyId).contains(Words.REPLY);
      for (String request : events.keySet()) {
        for (String id : request.equals(reply) ? List.<String>of() : ids(request)) {
          // Counters of different nodes coincide by chance, so a name must support the match.
          if (!Words.of(id).contains(Words.REPLY)
              && (refers || (replyIds.size() == 1 && !id.equals(replyId)))) {
            Map<String, String> key = new LinkedHashMap<>();
            if (sender.isPresent() && receiver.isPresent()) {
              if (lines(reply).share(receiver.get()) > 0) {
                key.put(sender.get(), receiver.get());
              }
              key.put(receiver.get(), sender.get());
            }
            key.put(id, replyId);
            List<Map<String, JsonNode>> lines = lines(request).lines();
            long keys = lines.stream().map(line -> key(line, key.keySet())).distinct().count();
            candidates.add(new Request(request, key, keys < lines.size()));
          }
        }
      }
    }
    return best(
        candidates,
        request -> {
          double share = answeredShare(reply, request);
          return share < 0.8
              ? 0
              : share + Words.similarity(Words.of(reply), Words.of(request.event()));
        });
  }

  private double answeredShare(String reply, Request request) {
    Set<List<String>> asked = new HashSet<>();
    int answered = 0;
    for (Map<String, JsonNode> line : sample.lines()) {
      if (isEvent(line, request.event())) {
        asked.add(key(line, request.key().keySet()));
      } else if (isEvent(line, reply) && asked.contains(key(line, request.key().values()))) {
        answered++;
      }
    }
    return answered / (double) lines(reply).lines().size();
  }

  boolean isEvent(Map<String, JsonNode> line, String event) {
    JsonNode value = line.get(name);
    return value != null && value.asText().equals(event);
  }

  static List<String> key(Map<String, JsonNode> line, Iterable<String> paths) {
    List<String> key = new ArrayList<>();
    paths.forEach(path -> key.add(String.valueOf(line.get(path))));
    return key;
  }

  /** Returns the words of an event's name, except those that mean request or reply. */
  private static Set<String> subject(String event) {
    Set<String> words = new HashSet<>();
    Words.split(event).forEach(word -> words.addAll(Words.of(word)));
    words.removeAll(Set.of(Words.REQUEST, Words.REPLY));
    return words;
  }

  private Optional<Request> requestByName(String reply) {
    if (!Words.of(reply).contains(Words.REPLY)) {
      return Optional.empty();
    }
    return best(
            events.keySet(),
            event ->
                Words.of(event).contains(Words.REPLY)
                    ? 0
                    : Words.similarity(subject(reply), subject(event)) - 0.5)
        .map(event -> new Request(event, Map.of(), false));
  }

  /** Returns whether a field only names the one process that has written the log. */
  private boolean isOfProcess(String path) {
    return rank(path, "process") > 0 && sample.texts(path).size() == 1;
  }
}
