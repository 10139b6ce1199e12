package dev.lockstep.site.internal.playground;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.catalog.internal.Diagram;
import dev.lockstep.diagram.internal.Roles;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.value.TlaValue;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Compares the captions of steps with what the steps have changed. */
final class CaptionCheck {

  /** Matches the verbs with which the specs say that a node sends a message. */
  private static final Pattern SENDING =
      Pattern.compile(
          "\\b((re)?sends|tells|replies|answers|acknowledges|forwards|relays|broadcasts|announces"
              + "|informs|notifies|asks|passes \\S+( \\S+)? on)\\b(?! no(thing)?\\b)");

  /** Matches the verbs with which the specs say that a node changes its state. */
  private static final Pattern CHANGING =
      Pattern.compile(
          "\\b(raises|stores|appends|adopts|becomes|updates|undoes|applies|installs|records"
              + "|votes (for|in|yes)|promises to|commits|decides|ends)\\b");

  /** Matches the words with which a sentence says that it need not apply. */
  private static final Pattern CONDITION =
      Pattern.compile("(?i)\\b((?<!even )if|unless|otherwise|once|when|any|may)\\b");

  /** The variables that a step changes apart from the network, and the messages that it adds. */
  private record Effect(Set<String> variables, Set<String> sent) {}

  private final Playground playground;
  private final Roles roles;
  private final String network;
  private final JsonNode actions;
  private final Map<List<Object>, Integer> counts = new HashMap<>();
  private final SortedMap<String, Set<String>> effects = new TreeMap<>();
  private final Set<String> problems = new HashSet<>();

  /** The pairs of an action and a pattern such that some step has done what the verbs say. */
  private final Set<List<Object>> abilities = new HashSet<>();

  /** The problems that count only if their action has a certain ability. */
  private final Map<String, List<Object>> suspects = new HashMap<>();

  CaptionCheck(Playground playground, Optional<Diagram> diagram) throws SpecException {
    this.playground = playground;
    this.roles = Roles.of(diagram);
    this.network = diagram.map(Diagram::network).orElse("");
    this.actions = playground.describe().path("actions");
  }

  /** Compares a step with its caption. Steps that are alike are only sampled. */
  void check(SpecState from, Choices.Edge edge) throws SpecException {
    Call call = edge.step().call();
    String action = call.action().name();
    Effect effect = effect(from, edge.target());
    if (Integer.bitCount(counts.merge(List.of(action, effect), 1, Integer::sum)) > 1) {
      return;
    }
    String caption =
        playground
            .captioned(from, edge)
            .caption()
            .orElseGet(() -> actions.path(action).path("meaning").asText());
    boolean changes = !effect.variables().isEmpty();
    boolean sends = !effect.sent().isEmpty() || resends(from, call);
    effects
        .computeIfAbsent(action + " \"" + caption + "\"", added -> new TreeSet<>())
        .add(effect.variables() + (sends ? " sends " + effect.sent() : ""));
    String says = ", but says \"" + caption + "\"";
    if (caption.startsWith(Captions.NO_CHANGE)) {
      if (changes) {
        problems.add(action + " changes " + effect.variables() + says);
      }
    } else if (!changes
        && effect.sent().isEmpty()
        && !call.isFault()
        && call.message().isPresent()) {
      problems.add(action + " only consumes its message" + says);
    } else {
      if (!sends && claims(SENDING, caption)) {
        suspects.put(action + " sends nothing" + says, List.of(action, SENDING));
      }
      if (!changes && claims(CHANGING, caption)) {
        suspects.put(action + " changes no variable" + says, List.of(action, CHANGING));
      }
    }
    if (sends) {
      abilities.add(List.of(action, SENDING));
    }
    if (changes) {
      abilities.add(List.of(action, CHANGING));
    }
  }

  /**
   * Returns the false captions. If no step of an action does what a verb says, the verb is about
   * something that the spec leaves out, such as the request of a client.
   */
  Set<String> problems() {
    Set<String> all = new TreeSet<>(problems);
    suspects.keySet().stream()
        .filter(problem -> abilities.contains(suspects.get(problem)))
        .forEach(all::add);
    return all;
  }

  /** Returns a line for each caption with the effects of its steps. */
  List<String> report() {
    return effects.entrySet().stream()
        .map(each -> "caption of " + each.getKey() + " " + each.getValue())
        .toList();
  }

  private static boolean claims(Pattern verbs, String caption) {
    return Arrays.stream(caption.split("\\. "))
        .anyMatch(text -> verbs.matcher(text).find() && !CONDITION.matcher(text).find());
  }

  private Effect effect(SpecState from, SpecState to) {
    Effect effect = new Effect(new TreeSet<>(), new TreeSet<>());
    playground.spec().variables().stream()
        .filter(name -> !name.equals(network) && !from.agreesOn(name, to))
        .forEach(effect.variables()::add);
    Map<TlaValue, Integer> before = roles.messages(from.values());
    roles
        .messages(to.values())
        .forEach(
            (message, copies) -> {
              if (copies > before.getOrDefault(message, 0)) {
                effect.sent().add(roles.label((TlaValue.RecordOf) message));
              }
            });
    return effect;
  }

  /**
   * Returns whether a call sends a message that is already in flight, which leaves no trace in a
   * set. The call is repeated in a network that holds only the message that it receives.
   */
  private boolean resends(SpecState from, Call call) throws SpecException {
    if (!(from.values().get(network) instanceof TlaValue.SetOf)) {
      return false;
    }
    Map<String, TlaValue> values = new HashMap<>(from.values());
    values.put(network, TlaValue.set(call.message().stream().toList()));
    SpecState quiet = playground.spec().state(values);
    return playground.possible(quiet).stream()
        .filter(edge -> edge.step().call().action().equals(call.action()))
        .anyMatch(edge -> !effect(quiet, edge.target()).sent().isEmpty());
  }
}
