package dev.lockstep.diagram.internal;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.catalog.internal.Nearest;
import dev.lockstep.tlc.SpecException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Checks the form of one file of hints for the state view, and the names that it uses. */
final class ViewHintsCheck {

  /** A check of the JSON value at a place such as {@code variables.log.prefix}. */
  @FunctionalInterface
  private interface Rule {
    void check(String place, JsonNode value) throws SpecException;
  }

  private static final List<String> COLOURS =
      List.of("green", "amber", "red", "blue", "purple", "teal", "pink", "grey");
  private static final List<String> FORMS =
      List.of("badge", "term", "tag", "boxes", "table", "plain", "folded");

  private final String file;
  private final Map<String, JsonLocation> places;
  private final Collection<String> variables;
  private final Collection<String> constants;
  private final Collection<String> definitions;
  private final List<SpecException> unknown = new ArrayList<>();

  ViewHintsCheck(
      String file,
      Map<String, JsonLocation> places,
      Collection<String> variables,
      Collection<String> constants,
      Collection<String> definitions) {
    this.definitions = definitions;
    this.file = file;
    this.places = places;
    this.variables = variables;
    this.constants = constants;
  }

  /**
   * Returns an error for each name in {@code hints} that the spec does not have.
   *
   * @throws SpecException if the hints do not have the right form
   */
  List<SpecException> unknownNames(JsonNode hints) throws SpecException {
    Rule ofVariable =
        object(
            Map.ofEntries(
                Map.entry("label", this::text),
                Map.entry("show", oneOf(FORMS)),
                Map.entry("when", this::condition),
                Map.entry("hideEmpty", this::flag),
                Map.entry("none", listOf(this::atom)),
                Map.entry("fields", listOf(this::text)),
                Map.entry("keys", this::text),
                Map.entry("colour", this::text),
                Map.entry("prefix", this::path),
                Map.entry("offset", this::offset),
                Map.entry("by", this::text),
                Map.entry("paged", this::flag)));
    object(
            Map.ofEntries(
                Map.entry("nodes", listOf(this::nodes)),
                Map.entry("cards", mapOf(listOf(this::variable))),
                Map.entry("shared", this::text),
                Map.entry("network", listOf(this::variable)),
                Map.entry("routes", mapOf(object(Map.of("from", this::text, "to", this::text)))),
                Map.entry("channels", oneOf(List.of("from-to", "to-from"))),
                Map.entry("down", this::condition),
                Map.entry("faulty", this::nodes),
                Map.entry("actions", byAction(oneOf(ActionKind.words()))),
                Map.entry("actors", byAction(this::actor)),
                Map.entry("none", listOf(this::atom)),
                Map.entry("colours", mapOf(oneOf(COLOURS))),
                Map.entry(
                    "ring",
                    object(
                        Map.of("label", this::text, "owners", this::path, "points", this::path))),
                Map.entry(
                    "graph",
                    object(
                        Map.of(
                            "label",
                            this::text,
                            "nodes",
                            this::path,
                            "edges",
                            mapOf(listOf(this::comparisons))))),
                Map.entry(
                    "logs",
                    object(
                        Map.of(
                            "label",
                            this::text,
                            "confirmed",
                            this::path,
                            "sent",
                            this::path,
                            "mark",
                            this::text))),
                Map.entry("variables", byPath(ofVariable))))
        .check("", hints);
    return List.copyOf(unknown);
  }

  private Rule object(Map<String, Rule> members) {
    return (place, value) -> {
      require(value.isObject(), place, "a JSON object");
      for (Map.Entry<String, JsonNode> member : value.properties()) {
        Rule rule = members.get(member.getKey());
        if (rule == null) {
          throw error(
              inside(place, member.getKey()),
              "%s has the unknown member \"%s\"%s"
                  .formatted(
                      subject(place),
                      Nearest.shortened(member.getKey()),
                      Nearest.hint(member.getKey(), new TreeSet<>(members.keySet()))));
        }
        check(rule, place, member);
      }
    };
  }

  private Rule mapOf(Rule rule) {
    return (place, value) -> {
      require(value.isObject(), place, "a JSON object");
      for (Map.Entry<String, JsonNode> member : value.properties()) {
        check(rule, place, member);
      }
    };
  }

  private static void check(Rule rule, String place, Map.Entry<String, JsonNode> member)
      throws SpecException {
    if (!member.getValue().isNull()) {
      rule.check(inside(place, member.getKey()), member.getValue());
    }
  }

  private Rule byPath(Rule rule) {
    return (place, value) -> {
      mapOf(rule).check(place, value);
      value.fieldNames().forEachRemaining(path -> notePath(inside(place, path), path));
    };
  }

  private Rule byAction(Rule rule) {
    return (place, value) -> {
      mapOf(rule).check(place, value);
      value
          .fieldNames()
          .forEachRemaining(name -> note(inside(place, name), name, definitions, "action"));
    };
  }

  private void actor(String place, JsonNode value) throws SpecException {
    require(
        value.isTextual() && value.asText().matches("\\$[1-9]|(?!\\$).*"),
        place,
        "the name of a card, an argument from $1 to $9, or \"\" for none");
  }

  private Rule listOf(Rule rule) {
    return (place, value) -> {
      require(value.isArray(), place, "a list in square brackets");
      for (int index = 0; index < value.size(); index++) {
        rule.check(place + "[" + index + "]", value.get(index));
      }
    };
  }

  private Rule oneOf(List<String> words) {
    return (place, value) ->
        require(words.contains(value.asText()), place, "one of " + String.join(", ", words));
  }

  private void condition(String place, JsonNode value) throws SpecException {
    Rule values =
        (at, given) -> (given.isArray() ? listOf(this::atom) : (Rule) this::atom).check(at, given);
    byPath(values).check(place, value);
  }

  private void comparisons(String place, JsonNode value) throws SpecException {
    for (String comparison : value.asText().split(", ", -1)) {
      require(comparison.matches("\\S+ [=<] \\S+"), place, "like \"a.$from = $k, $k < b.$to\"");
      Stream.of(comparison.split(" ", -1))
          .filter(side -> Character.isLetter(side.charAt(0)))
          .forEach(side -> notePath(place, side));
    }
  }

  private void text(String place, JsonNode value) throws SpecException {
    require(value.isTextual(), place, "a string");
  }

  private void flag(String place, JsonNode value) throws SpecException {
    require(value.isBoolean(), place, "true or false");
  }

  private void atom(String place, JsonNode value) throws SpecException {
    require(
        value.isTextual() || value.isInt() || value.isBoolean(),
        place,
        "a string, an integer, true or false");
  }

  private void offset(String place, JsonNode value) throws SpecException {
    require(value.isInt() || value.isTextual(), place, "an integer or the name of a variable");
    if (value.isTextual()) {
      path(place, value);
    }
  }

  private void path(String place, JsonNode value) throws SpecException {
    text(place, value);
    notePath(place, value.asText());
  }

  private void variable(String place, JsonNode value) throws SpecException {
    text(place, value);
    note(place, value.asText(), variables, "variable");
  }

  private void nodes(String place, JsonNode value) throws SpecException {
    text(place, value);
    List<String> names = Stream.concat(constants.stream(), variables.stream()).toList();
    if (!definitions.contains(value.asText())) {
      note(place, value.asText(), names, "constant or variable");
    }
  }

  private void notePath(String place, String path) {
    note(place, path.split("\\.", -1)[0], variables, "variable");
  }

  private void note(String place, String name, Collection<String> known, String kind) {
    if (!known.contains(name)) {
      unknown.add(
          error(
              place,
              "%s names \"%s\", but the spec has no such %s%s"
                  .formatted(
                      subject(place), Nearest.shortened(name), kind, Nearest.hint(name, known))));
    }
  }

  private void require(boolean holds, String place, String expected) throws SpecException {
    if (!holds) {
      throw error(place, subject(place) + " must be " + expected);
    }
  }

  /** Returns the place of a member of the object at {@code place}. */
  static String inside(String place, String member) {
    return place.isEmpty() ? member : place + "." + member;
  }

  private static String subject(String place) {
    return place.isEmpty() ? "the file of hints" : "the hint " + Nearest.shortened(place);
  }

  private SpecException error(String place, String message) {
    JsonLocation start = places.get(place);
    return start == null
        ? new SpecException(file, 1, 1, message, null)
        : new SpecException(file, start.getLineNr(), start.getColumnNr(), message, null);
  }
}
