package dev.lockstep.diagram.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.lockstep.catalog.internal.Diagram;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.names.ActionNames;
import dev.lockstep.tlc.internal.sessions.InspectableSpec;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.value.TlaValue;
import dev.lockstep.value.TlaValue.FunctionOf;
import dev.lockstep.value.TlaValue.Int;
import dev.lockstep.value.TlaValue.ModelValue;
import dev.lockstep.value.TlaValue.RecordOf;
import dev.lockstep.value.TlaValue.SequenceOf;
import dev.lockstep.value.TlaValue.Str;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Determines which process an action names, which values are messages, and who sends and receives
 * each message. A protocol of the catalog declares these facts in its {@link Diagram}, and any spec
 * can declare them in its view. The rest is guessed from {@link Nodes}, {@link MessageFields} and
 * the names of actions and variables. Instances are immutable and thread-safe.
 */
public final class Roles {

  /** The names of variables that hold messages in flight. */
  public static final Pattern NETWORK =
      Pattern.compile("(?i)msg|message|^net|network|chan(nel)?s?$|^chan(nel)?[^g]|inbox|mailbox");

  /**
   * The names of variables that keep messages which are no longer in flight, or facts about them.
   */
  public static final Pattern NOT_IN_FLIGHT =
      Pattern.compile(
          "(?i)hist|log|seen|rcvd|recvd|received|delivered|processed|handled|acked|lost|dropped"
              + "|count|ids?$|^sent$");

  private static final Pattern INITIALS = Pattern.compile("^[A-Z]{2,}(?=[A-Z][a-z])");
  private static final Pattern RECEIPT =
      Pattern.compile("(?i)rcv|recv|receiv|handle|deliver|process");
  private static final String ANY = "*";

  /** The field that tells equal messages in different channels apart. No spec can write it. */
  private static final String CHANNEL = "@channel";

  /**
   * The maximum size of a set of nodes whose idle processes get a lane. In a larger set, only the
   * processes that act get one.
   */
  private static final int MAX_SET_SIZE_FOR_IDLE_LANES = 12;

  private static final Comparator<String> NATURAL =
      Comparator.comparing(Roles::withoutDigits)
          .thenComparingInt(String::length)
          .thenComparing(Comparator.naturalOrder());

  private final Optional<Diagram> diagram;
  private final JsonNode hints;
  private final Nodes nodes;

  /** The processes that have a fixed name, in the order of their lanes. */
  private final List<String> fixed;

  private Roles(Optional<Diagram> diagram, JsonNode hints, Nodes nodes, List<String> guessed) {
    this.diagram = diagram;
    this.hints = hints;
    this.nodes = nodes;
    this.fixed = diagram.map(known -> List.copyOf(known.actors().values())).orElse(guessed);
  }

  /** Returns the roles that {@code diagram} declares, for a spec that has no view. */
  public static Roles of(Optional<Diagram> diagram) {
    return new Roles(diagram, MissingNode.getInstance(), Nodes.NONE, List.of());
  }

  /** Returns the roles in a run from {@code start}. Initials such as TM may name one process. */
  public static Roles of(Optional<Diagram> diagram, Spec spec, Map<String, TlaValue> start) {
    JsonNode hints =
        spec instanceof InspectableSpec loaded ? hints(loaded.source()) : MissingNode.getInstance();
    // The initials of an action without parameters, as in TMCommit, can only name one process.
    List<String> single =
        ActionNames.principalActions(spec).entrySet().stream()
            .filter(action -> action.getValue().isEmpty())
            .flatMap(action -> initials(action.getKey()).stream())
            .toList();
    return new Roles(diagram, hints, new Nodes(spec, hints, start), single);
  }

  /** Returns the roles of a spec, which is loaded only if they must be guessed. */
  public static Roles of(
      Optional<Diagram> diagram, SpecSource source, Map<String, TlaValue> start) {
    if (diagram.isPresent()) {
      return new Roles(diagram, hints(source), Nodes.NONE, List.of());
    }
    try (Spec spec = Spec.load(source)) {
      return of(diagram, spec, start);
    } catch (SpecException e) {
      // A run can be shown without its nodes.
      return of(diagram);
    }
  }

  private static JsonNode hints(SpecSource source) {
    try {
      return ViewHints.withAnyNames(source);
    } catch (SpecException e) {
      // The reports and the playground say what is wrong with the view.
      return MissingNode.getInstance();
    }
  }

  /** Returns whether the roles are declared by a diagram instead of being guessed. */
  public boolean areKnown() {
    return diagram.isPresent();
  }

  /** Returns the kind of an action. */
  public ActionKind kind(ActionCall action) {
    return ActionKind.of(hints, action.name());
  }

  boolean declaresKinds() {
    return hints.has("actions");
  }

  /** Returns whether the diagram or the view says which process takes an action, if any. */
  public boolean declaresActor(ActionCall action) {
    return diagram.isPresent() || hints.path("actors").has(action.name());
  }

  /** Returns whether the view or the name of an action says that it is no fault of the network. */
  boolean isOfProcess(ActionCall action) {
    return kind(action) == ActionKind.CRASH
        || (!kind(action).isFault()
            && diagram.isEmpty()
            && (declaresKinds() || hasFixedLane(action) || RECEIPT.matcher(action.name()).find()));
  }

  boolean hasFixedLane(ActionCall action) {
    return initials(action.name()).filter(fixed::contains).isPresent();
  }

  private static Optional<String> initials(String action) {
    return INITIALS.matcher(action).results().findFirst().map(MatchResult::group);
  }

  /**
   * Returns the given lanes together with the other nodes of the same sets. A process that never
   * acts still matters to the run.
   */
  public Set<String> withIdle(Set<String> lanes) {
    Set<String> all = new HashSet<>(lanes);
    for (Nodes.Family family : nodes.families()) {
      if (family.nodes().size() <= MAX_SET_SIZE_FOR_IDLE_LANES
          && !Collections.disjoint(family.nodes(), lanes)) {
        all.addAll(family.nodes());
      }
    }
    return all;
  }

  /**
   * Returns the lanes in display order: first the processes with a fixed name, then the nodes, and
   * then the lanes that appear only in messages or in the log, such as the network.
   */
  public List<String> ordered(Collection<String> lanes) {
    Comparator<String> nodesFirst = Comparator.comparing(lane -> !nodes.contains(lane));
    return Stream.concat(
            fixed.stream().filter(lanes::contains),
            lanes.stream().sorted(nodesFirst.thenComparing(NATURAL)))
        .distinct()
        .toList();
  }

  /**
   * Returns the process that an action names. If the states of the step are known, {@link
   * Exchange#actor} is more exact.
   */
  public Optional<String> lane(ActionCall action) {
    if (!declaresActor(action)) {
      return initials(action.name())
          .filter(fixed::contains)
          .or(() -> nodes.among(action))
          .or(
              () ->
                  action.arguments().stream()
                      .filter(argument -> argument instanceof RecordOf && !kind(action).isFault())
                      .flatMap(argument -> to((RecordOf) argument).stream())
                      .findFirst());
    }
    return Optional.ofNullable(hints.path("actors").path(action.name()).textValue())
        .or(() -> actor(action).flatMap(actor -> diagram.map(known -> known.actors().get(actor))))
        .filter(place -> !place.isEmpty())
        .flatMap(
            place ->
                place.startsWith("$")
                    ? argument(action, Integer.parseInt(place.substring(1)))
                    : Optional.of(place));
  }

  /**
   * Returns the longest declared prefix of the action's name. The prefix identifies the acting
   * process.
   */
  private Optional<String> actor(ActionCall action) {
    return diagram.stream()
        .flatMap(known -> known.actors().keySet().stream())
        .filter(actor -> actor.equals(ANY) || action.name().startsWith(actor))
        .max(Comparator.<String>comparingInt(actor -> actor.equals(ANY) ? 0 : actor.length()));
  }

  private static Optional<String> argument(ActionCall action, int number) {
    return action.arguments().size() >= number && isAtom(action.arguments().get(number - 1))
        ? Optional.of(word(action.arguments().get(number - 1)))
        : Optional.empty();
  }

  /** Returns the messages in flight, each with the number of its copies. */
  public SortedMap<TlaValue, Integer> messages(Map<String, TlaValue> state) {
    SortedMap<TlaValue, Integer> found = new TreeMap<>(TlaValue.ORDER);
    byChannel(state).forEach((message, n) -> found.merge(withoutChannel(message), n, Integer::sum));
    return found;
  }

  /** Returns the messages in flight. If a guessed one names no receiver, it gets its channel. */
  SortedMap<TlaValue, Integer> byChannel(Map<String, TlaValue> state) {
    SortedMap<TlaValue, Integer> found = new TreeMap<>(TlaValue.ORDER);
    state.forEach(
        (variable, value) -> {
          if (isNetwork(variable, value)) {
            collect(TlaValue.sequence(List.of(value)), "", found);
          }
        });
    return found;
  }

  private boolean isNetwork(String variable, TlaValue value) {
    if (diagram.isPresent()) {
      return diagram.get().network().equals(variable);
    }
    return hints.has("network")
        ? hints.path("network").valueStream().anyMatch(name -> name.asText().equals(variable))
        : !NOT_IN_FLIGHT.matcher(variable).find()
            && (NETWORK.matcher(variable).find() || hasOnlyEnvelopes(value));
  }

  /** Returns whether a value has only collections of records with a type and both endpoints. */
  private boolean hasOnlyEnvelopes(TlaValue value) {
    Predicate<TlaValue> isEnvelope =
        part ->
            part instanceof RecordOf m
                && type(m).isPresent()
                && from(m).isPresent()
                && to(m).isPresent();
    return !isAtom(value)
        && !(value instanceof TlaValue.Bool)
        && ValueChange.entries(value).stream()
            .allMatch(
                entry ->
                    isEnvelope.test(value instanceof SequenceOf ? entry.getValue() : entry.getKey())
                        || hasOnlyEnvelopes(entry.getValue()));
  }

  /** Returns a message of an {@link Exchange} as the spec has it. */
  public static TlaValue withoutChannel(TlaValue message) {
    if (!(message instanceof RecordOf record && record.fields().containsKey(CHANNEL))) {
      return message;
    }
    SortedMap<String, TlaValue> fields = new TreeMap<>(record.fields());
    fields.remove(CHANNEL);
    return new RecordOf(fields);
  }

  /** Collects the messages in sets, sequences and bags, including those of each channel. */
  private void collect(TlaValue value, String channel, Map<TlaValue, Integer> found) {
    for (Map.Entry<TlaValue, TlaValue> entry : ValueChange.entries(value)) {
      int copies = value instanceof FunctionOf && entry.getValue() instanceof Int(int n) ? n : -1;
      TlaValue part = copies < 0 ? entry.getValue() : entry.getKey();
      if (copies != 0 && part instanceof RecordOf record && isMessage(record)) {
        if (diagram.isEmpty() && to(record).isEmpty()) {
          SortedMap<String, TlaValue> fields = new TreeMap<>(record.fields());
          fields.put(CHANNEL, TlaValue.of(channel));
          part = new RecordOf(fields);
        }
        found.merge(part, Math.abs(copies), Integer::sum);
      } else if (copies != 0 && !isAtom(part)) {
        collect(part, channel + "/" + entry.getKey(), found);
      }
    }
  }

  /**
   * Returns whether the record is a message. A route for any type also matches the records that
   * hold channels by sender, so a message must have a type, both endpoints, or a field that names
   * its sender, as a broadcast has.
   */
  private boolean isMessage(RecordOf record) {
    return route(record)
        .map(
            route ->
                type(record).isPresent()
                    || (from(record).isPresent()
                        && (to(record).isPresent() || route.from().startsWith("$"))))
        .orElseGet(() -> diagram.isEmpty() && MessageFields.isMessage(record));
  }

  /**
   * Returns the message that a step of a wire spec stands for. Such a spec has routes but no
   * network. The type is the action's name, and the fields are the numbered arguments.
   */
  Optional<RecordOf> asMessage(ActionCall action) {
    SortedMap<String, TlaValue> fields = new TreeMap<>(Map.of("type", TlaValue.of(action.name())));
    action.arguments().forEach(argument -> fields.put(String.valueOf(fields.size()), argument));
    return diagram
        .filter(known -> known.network().isEmpty())
        .map(_ -> new RecordOf(fields))
        .filter(message -> from(message).isPresent() && to(message).isPresent());
  }

  /** Returns the label of a message, which is its type if it has one. */
  public String label(RecordOf message) {
    return type(message).orElse("message");
  }

  private Optional<String> type(RecordOf message) {
    return MessageFields.word(message, diagram.isEmpty() ? MessageFields.TYPES : List.of("type"));
  }

  /** Returns the sender that the message names, if it names one. */
  public Optional<String> from(RecordOf message) {
    return endpoint(route(message).map(Diagram.Route::from), MessageFields.SENDERS, message);
  }

  /** Returns the receiver that the message names, if it names one. */
  public Optional<String> to(RecordOf message) {
    return endpoint(route(message).map(Diagram.Route::to), MessageFields.RECEIVERS, message);
  }

  private Optional<Diagram.Route> route(RecordOf message) {
    String type = type(message).orElse(ANY);
    if (diagram.isPresent()) {
      Map<String, Diagram.Route> routes = diagram.get().messages();
      return Optional.ofNullable(routes.getOrDefault(type, routes.get(ANY)));
    }
    JsonNode routes = hints.path("routes");
    return Optional.ofNullable(routes.get(routes.has(type) ? type : ANY))
        .map(route -> new Diagram.Route(route.path("from").asText(), route.path("to").asText()));
  }

  private Optional<String> endpoint(Optional<String> place, List<String> usual, RecordOf message) {
    if (place.orElse("").isEmpty()) {
      return MessageFields.word(message, diagram.isEmpty() ? usual : List.of());
    }
    return place.get().startsWith("$")
        ? MessageFields.word(message, List.of(place.get().substring(1)))
        : place;
  }

  /**
   * Returns whether a message can arrive at {@code lane}. A message that names no receiver can
   * arrive at any lane.
   */
  boolean canArriveAt(RecordOf message, String lane) {
    return to(message).map(lane::equals).orElse(true);
  }

  /**
   * Returns the messages that {@code action} receives. These are its arguments that are in flight.
   * If there are none, the message type is taken from the catalog or guessed from the names, and
   * the other arguments select a message of that type. If several messages remain, the result is
   * those that leave the network.
   *
   * @param gone the messages that may leave the network in this step
   */
  public List<RecordOf> received(
      ActionCall action,
      String lane,
      SortedMap<TlaValue, Integer> inFlight,
      Collection<? extends TlaValue> gone) {
    Optional<String> declared = diagram.map(known -> known.receipts().get(action.name()));
    if (declared.filter(String::isEmpty).isPresent()) {
      // The action takes its message from a local buffer, although a copy may still be in flight.
      return List.of();
    }
    List<RecordOf> named =
        inFlight.keySet().stream()
            .filter(message -> action.arguments().contains(withoutChannel(message)))
            .map(RecordOf.class::cast)
            .filter(message -> canArriveAt(message, lane))
            .toList();
    if (!named.isEmpty()
        || !(diagram.isPresent() ? declared.isPresent() : RECEIPT.matcher(action.name()).find())) {
      // Equal messages may be in the channels of other processes.
      return named.size() > action.arguments().stream().filter(RecordOf.class::isInstance).count()
          ? named.stream().filter(gone::contains).toList()
          : named;
    }
    List<String> others =
        action.arguments().stream().map(Roles::word).filter(word -> !word.equals(lane)).toList();
    List<RecordOf> possible =
        inFlight.keySet().stream()
            .map(RecordOf.class::cast)
            .filter(message -> canArriveAt(message, lane))
            .filter(
                message ->
                    declared.isPresent()
                        ? type(message).equals(declared)
                            && (others.isEmpty()
                                || from(message).filter(others::contains).isPresent())
                        : isNamedBy(action, lane, message))
            .toList();
    return possible.size() <= 1 ? possible : possible.stream().filter(gone::contains).toList();
  }

  /** Returns whether an action names the type of a message, and all nodes in it. */
  private boolean isNamedBy(ActionCall action, String lane, RecordOf message) {
    String name = action.name().toLowerCase(Locale.ROOT);
    return type(message).filter(type -> name.contains(type.toLowerCase(Locale.ROOT))).isPresent()
        && message.fields().values().stream()
            .filter(field -> nodes.contains(word(field)) && !word(field).equals(lane))
            .allMatch(action.arguments()::contains);
  }

  /** Returns whether a value is a string, a model value or an integer. */
  static boolean isAtom(TlaValue value) {
    return value instanceof Str || value instanceof ModelValue || value instanceof Int;
  }

  /** Returns the lane name for a value, which is its text without quotation marks. */
  public static String word(TlaValue value) {
    return value instanceof Str string ? string.value() : value.toString();
  }

  private static String withoutDigits(String name) {
    return name.replaceAll("[0-9]+", "");
  }
}
