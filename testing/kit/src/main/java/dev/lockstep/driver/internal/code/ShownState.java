package dev.lockstep.driver.internal.code;

import dev.lockstep.driver.internal.ShownValue;
import dev.lockstep.trace.internal.LoggedValue;
import dev.lockstep.trace.internal.Place;
import java.util.AbstractMap;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One observation of a Java driver. Most observations repeat one that has already been compared
 * with the same state. The judge recognises them by their {@link #content}, so the map is built
 * only when it is read. It must not be changed. This class is not thread-safe.
 */
@SuppressWarnings("JdkObsolete") // the judge takes any observation as a SortedMap
public final class ShownState extends AbstractMap<Place, LoggedValue>
    implements SortedMap<Place, LoggedValue> {

  private final List<Place> places;
  private final ShownValue[] values;
  private @Nullable SortedMap<Place, LoggedValue> sorted;

  /** Creates the observation in which each place has the value at its index. */
  ShownState(List<Place> places, ShownValue[] values) {
    this.places = places;
    this.values = values;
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

  private SortedMap<Place, LoggedValue> sorted() {
    if (sorted == null) {
      sorted = new TreeMap<>();
      for (int i = 0; i < values.length; i++) {
        sorted.put(places.get(i), values[i].logged());
      }
    }
    return sorted;
  }

  @Override
  public Set<Entry<Place, LoggedValue>> entrySet() {
    return sorted().entrySet();
  }

  @Override
  public boolean containsKey(@Nullable Object place) {
    return sorted().containsKey(place);
  }

  @Override
  public @Nullable LoggedValue get(@Nullable Object place) {
    return sorted().get(place);
  }

  @Override
  public @Nullable Comparator<? super Place> comparator() {
    return null;
  }

  @Override
  public SortedMap<Place, LoggedValue> subMap(Place from, Place to) {
    return sorted().subMap(from, to);
  }

  @Override
  public SortedMap<Place, LoggedValue> headMap(Place to) {
    return sorted().headMap(to);
  }

  @Override
  public SortedMap<Place, LoggedValue> tailMap(Place from) {
    return sorted().tailMap(from);
  }

  @Override
  public Place firstKey() {
    return sorted().firstKey();
  }

  @Override
  public Place lastKey() {
    return sorted().lastKey();
  }
}
