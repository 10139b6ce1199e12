package dev.lockstep.mapping.internal.sources;

import dev.lockstep.formats.internal.ElementSelectors;
import dev.lockstep.formats.internal.Json;
import dev.lockstep.mapping.internal.rules.FieldPath;
import dev.lockstep.mapping.internal.translation.EventTranslator;
import dev.lockstep.mapping.internal.translation.JsonValueConverter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A trie of the fields that a mapping uses. It finds the fields of a foreign log that are not used.
 */
final class UsedFields {

  /**
   * The maximum number of unused elements that are reported for an array. A few are enough to show
   * that there are more.
   */
  private static final int MAX_ELEMENTS = 3;

  /**
   * The maximum number of reported fields that are remembered. Most lines have the same fields,
   * which need not be reported again.
   */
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
      // Any element of the array may be the selected one.
      if (ElementSelectors.isSelector(key)) {
        break;
      }
      node = node.inner.computeIfAbsent(key, ignored -> new UsedFields());
    }
    node.used = true;
  }

  /** Returns whether {@code line} has only fields that are used. */
  boolean hasOnlyUsedFields(Json.Fields line) {
    return inner.keySet().containsAll(line.values().keySet());
  }

  /** Returns the number of top-level fields of {@code line} that are used and not empty. */
  int count(Json.Fields line) {
    int count = 0;
    for (Map.Entry<String, Json> field : line.values().entrySet()) {
      count +=
          inner.containsKey(field.getKey()) && !JsonValueConverter.isNullOrEmpty(field.getValue())
              ? 1
              : 0;
    }
    return count;
  }

  void report(Json.Fields line, EventTranslator translator) {
    report(line, List.of(), translator);
  }

  private void report(Json value, List<String> path, EventTranslator translator) {
    if (value instanceof Json.Fields fields) {
      fields.values().forEach((key, field) -> report(key, field, path, translator));
    } else if (value instanceof Json.Items items) {
      int unused = 0;
      for (int index = 0; index < items.values().size() && unused < MAX_ELEMENTS; index++) {
        String key = Integer.toString(index);
        unused += inner.containsKey(key) ? 0 : 1;
        report(key, items.values().get(index), path, translator);
      }
    }
  }

  private void report(String key, Json value, List<String> path, EventTranslator translator) {
    UsedFields node = inner.get(key);
    if (node != null && !node.used) {
      node.report(value, new FieldPath(path).then(List.of(key)).keys(), translator);
    } else if (node == null && !reported.contains(key)) {
      translator.recordUnused(new FieldPath(path).then(List.of(key)).toString());
      if (reported.size() < MAX_REPORTED) {
        reported.add(key);
      }
    }
  }
}
