package dev.lockstep.formats.internal;

import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Reads variants whose name is the key of an object, as Rust writes an enum by default. Paths need
 * fixed names, so {@code {"Put": {"v": 5}}} becomes {@code {"tag": "Put", "value": {"v": 5}}}. A
 * bare string is a variant without fields.
 */
public final class TaggedValues {

  /** The field that gets the name of the variant. */
  public static final String TAG = "tag";

  /** The field that gets the content of the variant. */
  public static final String VALUE = "value";

  private TaggedValues() {}

  static Json.Fields withoutFields(String name, LogPosition position) {
    return Json.Fields.empty(position).with(TAG, Json.string(name, position));
  }

  /**
   * Moves the variant in {@code object} to the fixed fields, unless that has already been done.
   *
   * @param isVariant selects the variant if the object has further keys
   */
  static void open(Json.Fields object, Predicate<String> isVariant) {
    if (object.values().containsKey(TAG)) {
      return;
    }
    List<String> keys =
        object.values().keySet().stream().filter(key -> !key.startsWith("lockstep-")).toList();
    if (keys.isEmpty() || keys.size() < object.values().size()) {
      return;
    }
    List<String> variants = keys.size() == 1 ? keys : keys.stream().filter(isVariant).toList();
    if (variants.size() == 1) {
      object.add(VALUE, Objects.requireNonNull(object.values().remove(variants.getFirst())));
      object.add(TAG, Json.string(variants.getFirst(), object.position()));
    } else {
      object.add(
          TAG,
          new Json.Unreadable(
              "it is not clear which of the keys "
                  + String.join(", ", keys)
                  + " names the variant; give exactly one of them a rule in \"actions\"",
              object.position()));
    }
  }
}
