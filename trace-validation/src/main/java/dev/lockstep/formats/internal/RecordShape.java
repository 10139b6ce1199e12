package dev.lockstep.formats.internal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The paths and types of the fields that a mapping uses. These paths and types determine how a
 * record of the log is read. If a path continues past a field that holds a string, the string is
 * parsed as a nested record. The path {@code a.b} finds a field {@code b} inside a field {@code a},
 * and also a single field whose name is {@code "a.b"}. A field with a declared type is converted to
 * that type.
 *
 * <p>An <em>anchor</em> is a field by which events are recognized, such as the event name.
 */
public final class RecordShape {

  /** The key that stands for each element of an array. */
  public static final String EACH = "*";

  private static final class Node {
    final Map<String, Node> inner = new LinkedHashMap<>();
    boolean isAskedFor;
    @Nullable FieldType type;
  }

  private static final Pattern QUOTED_AT_END = Pattern.compile("\"([^\"\\\\]++)\"\\s*+$");
  private static final Node NOTHING = new Node();

  /**
   * The maximum number of keys into which a dotted name is split. The last key keeps any further
   * dots, which bounds the nesting of values.
   */
  private static final int MAX_KEYS = 32;

  private final Node root = new Node();
  private final List<List<String>> anchors;
  private final Set<String> anchorNames = new LinkedHashSet<>();
  private final List<List<String>> paths;
  private final Set<String> variants;

  /**
   * Creates a shape that may have variants. The type of the empty path is that of the whole record.
   *
   * @param anchors the fields of which every event has at least one, such as its name. The list
   *     must not be empty
   * @param paths all fields that the mapping uses
   * @param variants the names by which a variant is told from the other keys of its object
   */
  public RecordShape(
      List<List<String>> anchors,
      List<List<String>> paths,
      Map<List<String>, FieldType> types,
      Set<String> variants) {
    this.variants = Set.copyOf(variants);
    this.anchors = List.copyOf(anchors);
    this.paths = List.copyOf(paths);
    for (List<String> anchor : anchors) {
      anchorNames.add(String.join(".", anchor));
      anchorNames.add(anchor.getFirst());
    }
    paths.forEach(path -> node(ElementSelectors.asEach(path)).isAskedFor = true);
    types.forEach((path, type) -> node(ElementSelectors.asEach(path)).type = type);
    types.forEach((path, type) -> shareType(root, ElementSelectors.asEach(path), type));
    if (isTagged()) {
      anchorNames.addAll(variants);
    }
  }

  /** Gives the type of each element also to the elements that some path names by their position. */
  private static void shareType(Node node, List<String> path, FieldType type) {
    if (path.isEmpty()) {
      node.type = node.type == null ? type : node.type;
      return;
    }
    List<String> rest = path.subList(1, path.size());
    if (path.getFirst().equals(EACH)) {
      node.inner.values().forEach(inner -> shareType(inner, rest, type));
    } else {
      shareType(node.inner.computeIfAbsent(path.getFirst(), ignored -> new Node()), rest, type);
    }
  }

  /** Returns whether each record is a {@linkplain TaggedValues variant}. */
  boolean isTagged() {
    return root.type == FieldType.TAGGED;
  }

  /** Returns the name of the variant without fields that a line consists of, or ends with. */
  Optional<String> bareVariant(String line) {
    Matcher name = QUOTED_AT_END.matcher(line);
    return isTagged()
            && name.find()
            && (line.substring(0, name.start()).isBlank()
                || (line.indexOf('{') < 0 && variants.contains(name.group(1))))
        ? Optional.of(name.group(1))
        : Optional.empty();
  }

  /** Opens the variant that a record is, if records are variants. */
  void openVariant(Json.Fields record) {
    if (isTagged()) {
      openVariant(record, root);
    }
  }

  private void openVariant(Json.Fields object, Node node) {
    boolean hasKnown = !Collections.disjoint(variants, object.values().keySet());
    TaggedValues.open(
        object, key -> hasKnown ? variants.contains(key) : !node.inner.containsKey(key));
  }

  private Node node(List<String> path) {
    Node node = root;
    for (String key : path) {
      node = node.inner.computeIfAbsent(key, ignored -> new Node());
    }
    return node;
  }

  List<List<String>> anchors() {
    return anchors;
  }

  List<List<String>> paths() {
    return paths;
  }

  /** Returns the name of the first anchor in quotes, for messages. */
  String anchor() {
    return "\"" + anchorNames.iterator().next() + "\"";
  }

  /** Returns whether a top-level field called {@code name} is an anchor or leads to one. */
  boolean isAnchor(String name) {
    int dot = name.indexOf('.');
    return anchorNames.contains(name) || (dot > 0 && anchorNames.contains(name.substring(0, dot)));
  }

  boolean hasAnchor(Json.Fields fields) {
    for (String name : fields.values().keySet()) {
      if (isAnchor(name)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether {@code text}, which is malformed JSON, contains the field names of an anchor.
   */
  boolean mentionsAnchor(String text) {
    return mentionsVariant(text)
        || anchors.stream()
            .anyMatch(
                anchor ->
                    mentions(text, String.join(".", anchor))
                        || (mentions(text, anchor.getFirst())
                            && mentionsInside(text, anchor.getLast())));
  }

  /**
   * Returns whether {@code text}, which is malformed JSON, contains the name of a top-level field
   * that the mapping uses.
   */
  boolean mentionsField(String text) {
    return root.inner.keySet().stream().anyMatch(name -> mentions(text, name))
        || mentionsVariant(text);
  }

  /**
   * Also finds the name inside a string, because a path may lead into a record that is embedded as
   * escaped JSON or as logfmt.
   */
  private static boolean mentionsInside(String text, String name) {
    return mentions(text, name)
        || text.contains("\\\"" + name + "\\\"")
        || text.contains(name + "=");
  }

  private boolean mentionsVariant(String text) {
    return isTagged() && variants.stream().anyMatch(name -> mentions(text, name));
  }

  static boolean mentions(String text, String name) {
    return text.contains("\"" + name + "\":") || text.contains("\"" + name + "\" :");
  }

  /**
   * Returns whether the mapping uses a top-level field called {@code name}, or a field inside it.
   */
  boolean asksFor(String name) {
    return root.inner.containsKey(name) || !splitIfUsed(root, name).isEmpty();
  }

  /**
   * Returns whether the mapping uses a field whose name begins with {@code start} and is longer.
   */
  boolean asksForLonger(String start) {
    return paths.stream()
        .map(path -> String.join(".", path))
        .anyMatch(name -> name.length() > start.length() && name.startsWith(start));
  }

  /** Converts {@code value} as if it had been read from a record at {@code path}. */
  public Json typed(List<String> path, Json value) {
    Node node = root;
    FieldType outer = null;
    for (String key : path) {
      FieldType type = node.type == null ? outer : node.type;
      outer = forParts(type);
      node = inner(node, key);
    }
    return apply(value, node, outer);
  }

  /**
   * Parses embedded records, nests dotted names and converts types in {@code record}, in place, so
   * that the paths find their values.
   */
  void apply(Json.Fields record) {
    apply(record, root, null);
  }

  private Json apply(Json value, Node node, @Nullable FieldType outer) {
    FieldType type = node.type == null ? outer : node.type;
    if (node.inner.isEmpty() && type == null) {
      return value;
    }
    Json opened = value;
    if (value.asText().isPresent() && type != null && type.isNotation()) {
      opened = type.convert(value);
    } else if (value.asText().isPresent() && !node.inner.isEmpty()) {
      opened = EmbeddedRecords.open(value, node.inner.keySet());
    }
    if (type == FieldType.TAGGED && opened instanceof Json.Fields variant) {
      openVariant(variant, node);
    }
    FieldType inside = forParts(type);
    switch (opened) {
      case Json.Fields fields -> applyToFields(fields, node, inside);
      case Json.Items items -> {
        for (int index = 0; index < items.values().size(); index++) {
          Node inner = node.inner.get(Integer.toString(index - items.values().size()));
          inner =
              inner == null || node.inner.containsKey(Integer.toString(index))
                  ? inner(node, Integer.toString(index))
                  : inner;
          items.values().set(index, apply(items.values().get(index), inner, inside));
        }
      }
      default -> opened = inside == null ? opened : inside.convert(opened);
    }
    return opened;
  }

  private static @Nullable FieldType forParts(@Nullable FieldType type) {
    return type == null || type.isNotation() ? null : type;
  }

  private void applyToFields(Json.Fields fields, Node node, @Nullable FieldType outer) {
    nest(fields, node);
    for (var all = fields.values().entrySet().iterator(); all.hasNext(); ) {
      Map.Entry<String, Json> field = all.next();
      Node inner = inner(node, field.getKey());
      FieldType type = inner.type == null ? outer : inner.type;
      if (type != null && type.isAbsent(field.getValue())) {
        all.remove();
      } else {
        field.setValue(apply(field.getValue(), inner, outer));
      }
    }
  }

  private static Node inner(Node node, String key) {
    Node inner = node.inner.get(key);
    return inner == null ? node.inner.getOrDefault(EACH, NOTHING) : inner;
  }

  /**
   * Moves fields with dotted names, such as {@code "msg.to"}, into nested objects, where the path
   * {@code msg.to} finds them.
   */
  private static void nest(Json.Fields fields, Node node) {
    List<String> dotted = List.of();
    for (String name : fields.values().keySet()) {
      if (name.indexOf('.') >= 0 && !node.inner.containsKey(name)) {
        dotted = dotted.isEmpty() ? new ArrayList<>() : dotted;
        dotted.add(name);
      }
    }
    for (String name : dotted) {
      List<String> path = splitIfUsed(node, name);
      Json.Fields here = fields;
      for (int at = 0; at < path.size() - 1 && here != null; at++) {
        Json inner =
            here.values()
                .computeIfAbsent(path.get(at), key -> Json.Fields.empty(fields.position()));
        here = inner instanceof Json.Fields object ? object : null;
      }
      if (!path.isEmpty() && here != null) {
        here.add(path.getLast(), Objects.requireNonNull(fields.values().remove(name)));
      }
    }
  }

  /**
   * Splits a dotted name into its keys if the mapping uses that path or a prefix of it. Returns an
   * empty list if the name departs from all used paths.
   */
  private static List<String> splitIfUsed(Node from, String name) {
    List<String> keys = List.of(name.split("\\.", MAX_KEYS));
    Node node = from;
    for (String key : keys) {
      node = node.inner.get(key);
      if (node == null) {
        return List.of();
      }
      if (node.isAskedFor) {
        break;
      }
    }
    return keys;
  }
}
