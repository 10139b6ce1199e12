package dev.lockstep.mapping;

import dev.lockstep.catalog.Nearest;
import dev.lockstep.formats.internal.FieldType;
import dev.lockstep.formats.internal.Format;
import dev.lockstep.formats.internal.Shape;
import dev.lockstep.trace.LoggedValue;
import dev.lockstep.trace.TraceException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Where the parts of an event are in a log that others write.
 *
 * @param where which lines are events; empty for all
 * @param at where the parts are that are at one place, by their name in the mapping file
 * @param arguments where the arguments are that have names
 * @param state where values are, by the name of the field
 * @param runs which lines start a run; if none do, the file is one run
 * @param format how the log is written
 * @param types what fields are, however they are written
 * @param defaults what absent fields stand for
 * @param unnamed what a line without a name is, if the mapping says so
 * @param oneOfBatch whether the other elements of an array that the name is in are no events
 * @param preset whether it is built in, so that a log may lack some of its fields
 */
record Layout(
    List<Condition> where,
    SortedMap<String, FieldPath> at,
    SortedMap<String, FieldPath> arguments,
    SortedMap<String, FieldPath> state,
    Optional<Runs> runs,
    Format format,
    List<Typed> types,
    List<Default> defaults,
    Optional<UnnamedLines.Rule> unnamed,
    boolean oneOfBatch,
    boolean preset) {

  /** The parts of {@link #at}. */
  static final List<String> PARTS =
      List.of("name", "node", "clock", "vector", "sent", "received", "args", "state");

  /**
   * How lines say that a run starts.
   *
   * @param where which lines do; they are no events
   * @param constants where they have values of constants, by the constant's name
   */
  record Runs(List<Condition> where, SortedMap<String, FieldPath> constants) {}

  /** The type of a field, whose path stands in the mapping file as {@code word}. */
  record Typed(FieldPath field, Word word, FieldType type) {}

  /** The value of an absent field, whose path stands in the mapping file as {@code word}. */
  record Default(FieldPath field, Word word, LoggedValue value) {}

  Layout {
    where = List.copyOf(where);
    at = Collections.unmodifiableSortedMap(new TreeMap<>(at));
    arguments = Collections.unmodifiableSortedMap(new TreeMap<>(arguments));
    state = Collections.unmodifiableSortedMap(new TreeMap<>(state));
  }

  Layout asPreset() {
    return new Layout(
        where, at, arguments, state, runs, format, types, defaults, unnamed, oneOfBatch, true);
  }

  boolean hasState() {
    return at.containsKey("state") || !state.isEmpty();
  }

  /** Returns the fields that it names, and where those are that {@code translator} asks for. */
  List<FieldPath> paths(Translator translator) {
    List<FieldPath> paths = new ArrayList<>(at.values());
    paths.addAll(arguments.values());
    paths.addAll(state.values());
    List<Condition> conditions = new ArrayList<>(where);
    runs.ifPresent(starts -> conditions.addAll(starts.where()));
    runs.ifPresent(starts -> paths.addAll(starts.constants().values()));
    for (Condition condition : conditions) {
      paths.add(condition.path());
      for (Reference reference : condition.oneOf()) {
        if (reference instanceof Reference.Field field) {
          paths.add(field.path());
        }
      }
    }
    translator.references().forEach(path -> paths.add(resolve(path)));
    if (!at.containsKey("state")) {
      mappedByPath(translator).forEach(path -> paths.add(resolve(path)));
    }
    return paths;
  }

  /** Returns the names in {@link #arguments} whose fields nothing has made use of so far. */
  List<String> unusedArguments(Translator translator) {
    List<FieldPath> paths = paths(translator);
    return arguments.entrySet().stream()
        .filter(argument -> !preset && !translator.wasAsked(argument.getValue()))
        // It is among the paths itself.
        .filter(argument -> paths.stream().filter(argument.getValue()::overlaps).count() == 1)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the fields that have a place in the spec, but no name in {@link #state}. */
  List<FieldPath> mappedByPath(Translator translator) {
    return translator.rules().mapped().stream()
        .filter(path -> !state.containsKey(path.keys().getFirst()))
        .toList();
  }

  /** Returns what records have to look like. An event is known by its name, or by its values. */
  Shape shape(Translator translator) {
    List<FieldPath> anchors = new ArrayList<>();
    if (at.containsKey("name")) {
      anchors.add(at.get("name"));
    } else {
      anchors.addAll(state.values());
      at.forEach(
          (part, path) -> {
            if (part.equals("state") || !hasState()) {
              anchors.add(path);
            }
          });
    }
    Map<List<String>, FieldType> byPath = new LinkedHashMap<>();
    types.forEach(typed -> byPath.put(field(typed.field(), typed.word()).keys(), typed.type()));
    return new Shape(
        anchors.stream().map(FieldPath::keys).toList(),
        paths(translator).stream().map(FieldPath::keys).toList(),
        byPath);
  }

  /** Returns where the field is that {@code types} or {@code defaults} names as {@code word}. */
  FieldPath field(FieldPath path, Word word) {
    FieldPath node = at.get("node");
    return node != null && word.text().equals(Reference.NODE) ? node : resolve(path);
  }

  /** Returns the fields that decide whether a line is an event or starts a run. */
  List<FieldPath> selectingFields() {
    List<FieldPath> fields = new ArrayList<>();
    Optional.ofNullable(at.get("name")).ifPresent(fields::add);
    where.forEach(condition -> fields.add(condition.path()));
    runs.ifPresent(
        starts -> {
          starts.where().forEach(condition -> fields.add(condition.path()));
          fields.addAll(starts.constants().values());
        });
    return fields;
  }

  /**
   * Checks that every type and default is of a field that is used, since a slip would go unnoticed.
   */
  void checkFields(String file, Translator translator) throws TraceException {
    List<FieldPath> paths = paths(translator);
    for (Typed typed : types) {
      checkUsed(typed.field(), typed.word(), paths, file);
    }
    for (Default given : defaults) {
      checkUsed(given.field(), given.word(), paths, file);
    }
  }

  private void checkUsed(FieldPath path, Word word, List<FieldPath> used, String file)
      throws TraceException {
    if (used.stream().noneMatch(field(path, word)::overlaps)) {
      throw new TraceException(
          file,
          word.line(),
          word.column(),
          "the mapping uses no field "
              + Nearest.shortened(word.text())
              + Nearest.hint(
                  word.text(), used.stream().map(FieldPath::toString).distinct().toList()),
          null);
    }
  }

  /** Returns where a field is that the mapping calls {@code path}. */
  FieldPath resolve(FieldPath path) {
    String first = path.keys().getFirst();
    FieldPath named = arguments.getOrDefault(first, state.get(first));
    if (named != null) {
      return named.then(path.keys().subList(1, path.keys().size()));
    }
    FieldPath list = at.get("args");
    return first.equals("args") && list != null
        ? list.then(path.keys().subList(1, path.keys().size()))
        : path;
  }
}
