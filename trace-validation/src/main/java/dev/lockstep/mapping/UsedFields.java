package dev.lockstep.mapping;

import dev.lockstep.formats.internal.Json;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the fields of a foreign log that no part of an event is taken from. */
final class UsedFields {

  /** Some elements of an array show that it has more than those that are used. */
  private static final int MAX_ELEMENTS = 3;

  /** Most lines have the same fields, of which so many are remembered. */
  private static final int MAX_REPORTED = 1000;

  private final Map<String, UsedFields> inner = new HashMap<>();
  private final Set<String> reported = new HashSet<>();
  private boolean used;

  private UsedFields() {}

  UsedFields(List<FieldPath> paths) {
    paths.forEach(this::add);
  }

  private void add(FieldPath path) {
    UsedFields node = this;
    for (String key : path.keys()) {
      node = node.inner.computeIfAbsent(key, ignored -> new UsedFields());
    }
    node.used = true;
  }

  /** Says whether {@code line} has no field besides those that are used. */
  boolean hasAll(Json.Fields line) {
    return inner.keySet().containsAll(line.values().keySet());
  }

  /** Returns how many of the fields at the top of {@code line} are used and not empty. */
  int count(Json.Fields line) {
    int count = 0;
    for (Map.Entry<String, Json> field : line.values().entrySet()) {
      count += inner.containsKey(field.getKey()) && !JsonValues.isNothing(field.getValue()) ? 1 : 0;
    }
    return count;
  }

  void report(Json.Fields line, Translator translator) {
    report(line, List.of(), translator);
  }

  private void report(Json value, List<String> way, Translator translator) {
    if (value instanceof Json.Fields fields) {
      fields.values().forEach((key, field) -> report(key, field, way, translator));
    } else if (value instanceof Json.Items items) {
      int unused = 0;
      for (int index = 0; index < items.values().size() && unused < MAX_ELEMENTS; index++) {
        String key = Integer.toString(index);
        unused += inner.containsKey(key) ? 0 : 1;
        report(key, items.values().get(index), way, translator);
      }
    }
  }

  private void report(String key, Json value, List<String> way, Translator translator) {
    UsedFields node = inner.get(key);
    if (node != null && !node.used) {
      node.report(value, new FieldPath(way).then(List.of(key)).keys(), translator);
    } else if (node == null && !reported.contains(key)) {
      translator.unused(new FieldPath(way).then(List.of(key)).toString());
      if (reported.size() < MAX_REPORTED) {
        reported.add(key);
      }
    }
  }
}
