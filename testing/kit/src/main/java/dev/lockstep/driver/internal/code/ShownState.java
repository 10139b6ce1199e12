package dev.lockstep.driver.internal.code;

import dev.lockstep.driver.internal.ShownValue;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Place;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One observation of a Java driver. Most observations repeat one that has already been compared
 * with the same state, and the judge recognises them by their {@link #content}. Instances are not
 * changed after their creation.
 */
public final class ShownState {

  private final List<Place> places;
  private final ShownValue[] values;
  final SortedMap<Place, LoggedValue> logged = new TreeMap<>();

  /** Creates the observation in which each place has the value at its index. */
  ShownState(List<Place> places, ShownValue[] values) {
    this.places = places;
    this.values = values;
    for (int i = 0; i < values.length; i++) {
      logged.put(places.get(i), values[i].logged());
    }
  }

  /** Returns the places, which are the same object as long as the driver shows the same ones. */
  public List<Place> places() {
    return places;
  }

  /** Returns a compact copy for {@link #hasContent}, or null if some value has no snapshot. */
  public @Nullable Object content() {
    @Nullable Object[] content = new Object[values.length + 1];
    for (int i = 0; i < values.length; i++) {
      content[i] = values[i].snapshot();
      if (content[i] == null) {
        return null;
      }
    }
    content[values.length] = places;
    return content;
  }

  /** Returns whether the driver has shown the same Java values as in an earlier observation. */
  @SuppressWarnings("ReferenceEquality") // see places()
  public boolean hasContent(@Nullable Object earlier) {
    if (!(earlier instanceof Object[] content) || content[content.length - 1] != places) {
      return false;
    }
    for (int i = 0; i < values.length; i++) {
      if (!content[i].equals(values[i].snapshot())) {
        return false;
      }
    }
    return true;
  }

  Map<Place, ShownValue> shown() {
    Map<Place, ShownValue> shown = new LinkedHashMap<>();
    for (int i = 0; i < values.length; i++) {
      shown.put(places.get(i), values[i]);
    }
    return shown;
  }
}
