package dev.lockstep.trace.internal;

import dev.lockstep.catalog.internal.Nearest;
import dev.lockstep.trace.internal.gap.GapMark;
import dev.lockstep.trace.internal.reader.ValueSettings;
import dev.lockstep.trace.internal.syntax.OptionalSteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Parses an event line of trace format v1. */
final class EventLineParser {

  private static final List<String> CHANGE_FIELDS = List.of("op", "path", "args");

  private static final List<String> FIELDS =
      List.of(
          "node",
          "clock",
          "vector",
          "sent",
          "received",
          "action",
          "args",
          "steps",
          "optional",
          "refused",
          "state",
          "delta");

  /**
   * Further fields of an event. They are not enough to recognize an object as an event, because
   * other programs use such names too.
   */
  private static final List<String> FURTHER_FIELDS =
      List.of(
          "like", "claims", "hidden", "causes", "begin", "end", "outcome", "none", "empty",
          "enums");

  private final JsonLine json;
  private final CallFieldsParser single;
  private Optional<String> node = Optional.empty();
  private Optional<Long> clock = Optional.empty();
  private final SortedMap<String, Long> vector = new TreeMap<>();
  private final Map<String, Long> causes;
  private List<String> sent = List.of();
  private List<String> received = List.of();
  private Optional<List<LoggedCall>> steps = Optional.empty();
  private boolean optional;
  private Steps.Stuttering stuttering = Steps.Stuttering.NEVER;
  private Steps.Stuttering refusal = Steps.Stuttering.NEVER;
  private SortedMap<Place, LoggedValue> state = new TreeMap<>();
  private final SortedMap<String, List<Change>> delta = new TreeMap<>();
  private final List<Claim> claims = new ArrayList<>();
  private TiedSteps tied = TiedSteps.NONE;
  private Optional<String> begin = Optional.empty();
  private Optional<String> end = Optional.empty();
  private Optional<String> outcome = Optional.empty();
  private final List<Long> none = new ArrayList<>();
  private boolean requiresNil;
  private List<String> enums = List.of();

  private EventLineParser(JsonLine json, Map<String, Long> causes) {
    this.causes = causes;
    this.json = json;
    this.single = new CallFieldsParser(json);
  }

  /**
   * Returns whether the JSON object {@code text} has a field that marks it as an event, a header or
   * a gap.
   */
  static boolean hasField(String file, int line, String text) throws TraceException {
    return hasField(
            file,
            line,
            text,
            name ->
                FIELDS.contains(name)
                    || name.equals(HeaderLineParser.VERSION_FIELD)
                    || name.equals(GapMark.FIELD))
        || (hasField(file, line, text, name -> name.equals("begin") || name.equals("end"))
            && !hasField(file, line, text, name -> !FURTHER_FIELDS.contains(name)));
  }

  /** Returns whether the object on a line has a field whose name is {@code wanted}. */
  static boolean hasField(String file, int line, String text, Predicate<String> wanted)
      throws TraceException {
    try (JsonLine json = new JsonLine(file, line, text)) {
      boolean[] found = {false};
      json.object(
          "event",
          name -> {
            found[0] |= wanted.test(name);
            json.skip();
          });
      return found[0];
    }
  }

  /**
   * Parses an event, and adds its {@code causes} field to {@code causes}. Returns empty if the line
   * only begins a call.
   */
  static Optional<TraceEvent> read(
      Origin origin,
      String text,
      Map<String, Long> causes,
      OpenCalls calls,
      ValueSettings values,
      PlainJsonScanner scanner)
      throws TraceException {
    try {
      JsonLine json = new JsonLine(origin.file(), origin.line(), text, scanner);
      return new EventLineParser(json, causes).read(origin, calls, values);
    } catch (PlainJsonScanner.NotPlainException | TraceException e) {
      // No call has begun or ended yet, so the line can be read again.
      try (JsonLine json = new JsonLine(origin.file(), origin.line(), text)) {
        return new EventLineParser(json, causes).read(origin, calls, values);
      }
    }
  }

  private Optional<TraceEvent> read(Origin origin, OpenCalls calls, ValueSettings values)
      throws TraceException {
    json.acceptsLargeIntegers = values.acceptsLargeIntegers;
    json.object(
        "event",
        name -> {
          if (name.equals(GapMark.FIELD)) {
            throw TraceException.inconclusive(origin, GapMark.problem(json.string(name)));
          }
          field(name);
        });
    values.enums.addAll(enums);
    return finish(origin, calls, values);
  }

  private Optional<TraceEvent> finish(Origin origin, OpenCalls calls, ValueSettings values)
      throws TraceException {
    if (calls.hasLoss() && (begin.isPresent() || end.isPresent())) {
      return Optional.empty();
    }
    checkCall(calls);
    Optional<TraceEvent> begun = end.flatMap(calls::find);
    Optional<LoggedCall> call = single.get();
    if (call.isEmpty() && steps.isEmpty()) {
      call = begun.flatMap(start -> start.steps().calls().stream().findFirst());
    }
    Steps taken = steps(none.isEmpty() ? call : Optional.of(withNil(call, origin, values)));
    json.end();
    TraceEvent event =
        new TraceEvent(
            origin,
            node.or(() -> begun.flatMap(TraceEvent::node)),
            new Causality(clock, vector, sent, received),
            taken,
            state,
            delta,
            claims,
            tied);
    if (begin.isPresent()) {
      calls.begin(begin.get(), event);
      return Optional.empty();
    }
    if (end.isPresent()) {
      calls.end(end.get(), outcome.isEmpty(), outcome.equals(Optional.of("unknown")));
    } else {
      calls.instant();
    }
    return Optional.of(event);
  }

  private void checkCall(OpenCalls calls) throws TraceException {
    boolean hasResult =
        refusal != Steps.Stuttering.NEVER
            || optional
            || steps.isPresent()
            || !state.isEmpty()
            || !delta.isEmpty()
            || !claims.isEmpty()
            || !tied.isNone();
    String problem;
    if (begin.isPresent() && (end.isPresent() || hasResult)) {
      problem =
          "a line with \"begin\" gives only the node, the action and its arguments; write the rest"
              + " in a later line with \"end\"";
    } else if (begin.flatMap(calls::find).isPresent()) {
      problem = "a call with this id has begun and not ended; give each call an id of its own";
    } else if (end.isPresent() && end.flatMap(calls::find).isEmpty()) {
      problem =
          "no call with this id is open; an earlier line of the run must have it as \"begin\"";
    } else if (outcome.isPresent()
        && (end.isEmpty() || hasResult || !List.of("failed", "unknown").contains(outcome.get()))) {
      problem =
          "\"outcome\" is \"failed\" or \"unknown\", in a line with \"end\" and without results";
    } else {
      return;
    }
    throw json.failAtLast(problem, null);
  }

  /**
   * Replaces the arguments that {@code none} or {@code empty} lists with the mapping's value for
   * "none".
   */
  private LoggedCall withNil(Optional<LoggedCall> call, Origin origin, ValueSettings values)
      throws TraceException {
    List<LoggedValue> arguments =
        new ArrayList<>(call.flatMap(LoggedCall::arguments).orElse(List.of()));
    if (none.stream().anyMatch(index -> index < 0 || index >= arguments.size())) {
      throw json.failAtLast(
          "\"%s\" must list indexes of \"args\", counted from 0"
              .formatted(requiresNil ? "none" : "empty"),
          null);
    }
    if (values.nil.isEmpty() && !requiresNil) {
      return call.orElseThrow();
    }
    if (values.nil.isEmpty()) {
      throw TraceException.inconclusive(
          origin,
          "an argument is empty, but the spec's value for that is not known; name it with the"
              + " recorder's none(value), or as \"nil\" in a --mapping");
    }
    try (JsonLine text = new JsonLine(origin.file(), origin.line(), values.nil.get())) {
      LoggedValue nil = text.value("nil");
      none.forEach(index -> arguments.set(index.intValue(), nil));
    }
    return new LoggedCall(call.orElseThrow().action(), Optional.of(arguments), call.get().like());
  }

  private void field(String name) throws TraceException {
    switch (name) {
      case "begin" -> begin = Optional.of(json.keyText(name));
      case "end" -> end = Optional.of(json.keyText(name));
      case "outcome" -> outcome = Optional.of(json.string(name));
      case "none", "empty" -> {
        requiresNil |= name.equals("none");
        json.array(name, index -> none.add(json.integer(name)));
      }
      case "enums" -> enums = texts(name);
      case "node" -> node = Optional.of(json.string(name));
      case "clock" -> clock = Optional.of(json.integer(name));
      case "vector" -> json.object(name, other -> vector.put(other, counter(other)));
      case "causes" -> json.object(name, other -> causes.put(other, json.integer(other)));
      case "sent" -> sent = texts(name);
      case "received" -> received = texts(name);
      case "action", "args", "like" -> single.field(name);
      case "steps" -> {
        List<LoggedCall> calls = new ArrayList<>();
        json.array(name, index -> calls.add(CallFieldsParser.step(json)));
        steps = Optional.of(calls);
      }
      case "optional" -> {
        stuttering = stuttering();
        optional = stuttering != Steps.Stuttering.NEVER;
      }
      case "refused" -> refusal = refusal();
      case "state" -> state = places(json);
      case "delta" -> json.object(name, variable -> delta.put(variable, changes()));
      case "claims" -> json.array(name, index -> claims.add(PatternJson.claim(json)));
      case "hidden" -> tied = CallFieldsParser.tied(json);
      default ->
          throw unknownField(
              json,
              "event",
              name,
              Stream.concat(FIELDS.stream(), FURTHER_FIELDS.stream()).toList());
    }
  }

  private long counter(String name) throws TraceException {
    long counter = json.integer(name);
    if (counter < 0) {
      throw json.failAtLast(
          "a vector clock counts events, so " + counter + " is not possible", null);
    }
    return counter;
  }

  private List<String> texts(String name) throws TraceException {
    List<String> texts = new ArrayList<>();
    json.array(name, index -> texts.add(json.string(name)));
    return texts;
  }

  private Steps steps(Optional<LoggedCall> call) throws TraceException {
    if (steps.isPresent() && call.isPresent()) {
      throw json.fail(
          "the event has both \"action\" and \"steps\"; for several steps in one, list all of them"
              + " in \"steps\"",
          null);
    }
    if (refusal != Steps.Stuttering.NEVER) {
      if (call.isEmpty() || optional) {
        throw json.fail(
            "\"refused\" belongs to an event with \"action\", and without \"steps\" and"
                + " \"optional\"",
            null);
      }
      return new Steps(List.of(call.get()), refusal);
    }
    List<LoggedCall> calls = call.isPresent() ? List.of(call.get()) : steps.orElse(List.of());
    if (steps.isPresent() && calls.isEmpty()) {
      if (optional) {
        throw json.fail("\"steps\":[] says that there was no step; leave out \"optional\"", null);
      }
      return Steps.NONE;
    }
    return new Steps(calls, stuttering);
  }

  private Steps.Stuttering refusal() throws TraceException {
    if (!json.atString()) {
      return json.truth("refused") ? Steps.Stuttering.ALWAYS : Steps.Stuttering.NEVER;
    }
    if (!json.string("refused").equals("disabled")) {
      throw json.failAtLast("\"refused\" must be true, false or \"disabled\"", null);
    }
    return Steps.Stuttering.DISABLED;
  }

  private Steps.Stuttering stuttering() throws TraceException {
    if (!json.atString()) {
      return json.truth("optional") ? Steps.Stuttering.MAYBE : Steps.Stuttering.NEVER;
    }
    if (!json.string("optional").equals(OptionalSteps.IF_IMPOSSIBLE)) {
      throw json.failAtLast(OptionalSteps.EXPECTED, null);
    }
    return Steps.Stuttering.IF_IMPOSSIBLE;
  }

  /** Reads an object that maps places to values. */
  static SortedMap<Place, LoggedValue> places(JsonLine json) throws TraceException {
    SortedMap<Place, LoggedValue> places = new TreeMap<>();
    json.object(
        "state",
        key -> {
          Place place;
          try {
            place = Place.parse(key);
          } catch (IllegalArgumentException e) {
            throw json.failAtLast(
                "the key \""
                    + Nearest.shortened(key)
                    + "\" is not a variable or variable/path: "
                    + e.getMessage(),
                e);
          }
          if (places.containsKey(place)) {
            throw json.failAtLast(
                "the place " + Nearest.shortened(key) + " is there twice, written differently",
                null);
          }
          places.put(place, json.value(key));
        });
    return places;
  }

  private List<Change> changes() throws TraceException {
    List<Change> changes = new ArrayList<>();
    json.array("delta", index -> changes.add(change(json, false)));
    if (changes.isEmpty()) {
      throw json.failAtLast(
          "a list of changes is empty; leave the variable out, or write [{\"op\":\"Unchanged\"}]",
          null);
    }
    return changes;
  }

  /**
   * Reads one change, {@code {op, path, args}}.
   *
   * @param moreArguments whether surplus arguments are ignored instead of rejected
   */
  static Change change(JsonLine json, boolean moreArguments) throws TraceException {
    List<Change.Operator> operator = new ArrayList<>();
    List<String> path = new ArrayList<>();
    List<LoggedValue> arguments = new ArrayList<>();
    json.object(
        "delta",
        name -> {
          switch (name) {
            case "op" -> operator.add(operator(json));
            case "path" -> json.array(name, index -> path.add(json.keyText(name)));
            case "args" -> arguments.addAll(json.values(name));
            default -> throw unknownField(json, "change", name, CHANGE_FIELDS);
          }
        });
    if (operator.isEmpty()) {
      throw json.failAtLast("a change lacks \"op\", the operator", null);
    }
    int arity = operator.getFirst().arity();
    if (moreArguments && arguments.size() > arity) {
      arguments.subList(arity, arguments.size()).clear();
    }
    if (arguments.size() != arity) {
      throw json.failAtLast(
          operator.getFirst().word()
              + " takes "
              + (arity == 1 ? "1 argument" : arity + " arguments")
              + " in \"args\", not "
              + arguments.size(),
          null);
    }
    return new Change(operator.getFirst(), path, arguments);
  }

  private static Change.Operator operator(JsonLine json) throws TraceException {
    String word = json.string("op");
    Optional<Change.Operator> operator = Change.Operator.of(word);
    if (operator.isEmpty()) {
      List<String> words = Stream.of(Change.Operator.values()).map(Change.Operator::word).toList();
      throw json.failAtLast(
          "unknown operator \"" + Nearest.shortened(word) + "\"" + Nearest.hint(word, words), null);
    }
    return operator.get();
  }

  static TraceException unknownField(JsonLine json, String where, String name, List<String> known) {
    return json.failAtLast(
        "unknown field \""
            + Nearest.shortened(name)
            + "\" in the "
            + where
            + Nearest.hint(name, known),
        null);
  }
}
