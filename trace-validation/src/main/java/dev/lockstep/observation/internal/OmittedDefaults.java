package dev.lockstep.observation.internal;

import dev.lockstep.observation.EventFilter;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecState;
import dev.lockstep.tlc.internal.TimeLimit;
import dev.lockstep.trace.LoggedCall;
import dev.lockstep.trace.LoggedValue;
import dev.lockstep.trace.Place;
import dev.lockstep.trace.internal.KeyText;
import dev.lockstep.trace.internal.values.ValueParts;
import dev.lockstep.value.TlaValue;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Recognises a value that differs from the spec's only because it omits default entries, as a
 * program's map or record often does. A match never makes a run hold: it only shows that a
 * difference may be no fault of the system.
 *
 * <p>The default of an entry is its initial value. If that is not a blank value such as 0 or {@code
 * Nil}, blank values count too. A function has no defaults if its domain changes within a sample of
 * the spec's states. This class is not thread-safe.
 */
public final class OmittedDefaults {

  private static final int MAX_EXPANDED_STATES = 100;
  private static final int MAX_SAMPLED_STATES = 2000;
  private static final List<TlaValue> BLANK =
      List.of(
          TlaValue.of(0),
          TlaValue.of(false),
          TlaValue.set(List.of()),
          TlaValue.sequence(List.of()));

  /** The values that one part of the state has initially, and in the sample. */
  private record History(
      List<TlaValue> initial, Supplier<Stream<TlaValue>> sampled, boolean isElement) {

    History at(TlaValue key) {
      Function<TlaValue, Stream<TlaValue>> image =
          value -> Stream.ofNullable(ValueParts.image(value, key));
      return new History(
          initial.stream().flatMap(image).distinct().toList(),
          () -> sampled.get().flatMap(image),
          false);
    }

    History elements() {
      return new History(
          List.of(), () -> sampled.get().flatMap(one -> ValueParts.elements(one).stream()), true);
    }

    boolean keepsDomainOf(TlaValue value) {
      Set<TlaValue> domain = ValueParts.entries(value).keySet();
      // The records in a collection, such as messages, may be of several types.
      return (isElement && value instanceof TlaValue.RecordOf)
          || (all(initial.stream(), domain) && all(sampled.get(), domain));
    }

    private static boolean all(Stream<TlaValue> values, Set<TlaValue> domain) {
      return values
          .filter(ValueParts::isFunction)
          .allMatch(one -> ValueParts.entries(one).keySet().equals(domain));
    }
  }

  private final Spec spec;
  private final BiPredicate<LoggedValue, TlaValue> comparison;
  private final boolean arraysMayBeMaps;
  private final List<SpecState> starts;
  private final Set<SpecState> sample = new HashSet<>();

  /**
   * Creates a check.
   *
   * @param comparison compares the values that are present
   * @param arraysMayBeMaps whether a map with the keys 1..n is shown as an array, as by a driver
   */
  public OmittedDefaults(
      Spec spec,
      List<SpecState> initialStates,
      BiPredicate<LoggedValue, TlaValue> comparison,
      boolean arraysMayBeMaps) {
    this.spec = spec;
    this.starts = initialStates.subList(0, Math.min(initialStates.size(), MAX_SAMPLED_STATES));
    this.comparison = comparison;
    this.arraysMayBeMaps = arraysMayBeMaps;
  }

  /** Returns whether an argument is {@code value} without some blank fields. */
  public boolean matches(LoggedValue logged, TlaValue value) {
    return matches(logged, value, new History(List.of(), Stream::empty, true));
  }

  /**
   * Returns whether {@code logged} is the value at a place without some defaults, or is a null for
   * an entry that a map would lack.
   */
  public boolean matches(LoggedValue logged, Place place, SpecState state) {
    TlaValue value = state.get(place.variable());
    History history = history(place.variable(), state);
    for (int index = 0; index < place.path().size(); index++) {
      if (!(place.path().get(index) instanceof Place.Key key) || !ValueParts.isFunction(value)) {
        return false;
      }
      Map.Entry<TlaValue, TlaValue> entry = ValueParts.entry(value, key.text()).orElse(null);
      if (entry == null) {
        return isNull(logged) && !history.keepsDomainOf(value);
      }
      if (index == place.path().size() - 1
          && standsForDefault(logged, entry.getValue(), history.at(entry.getKey()))) {
        return history.keepsDomainOf(value);
      }
      history = history.at(entry.getKey());
      value = entry.getValue();
    }
    return matches(logged, value, history);
  }

  private boolean matches(LoggedValue logged, TlaValue value, History history) {
    if (comparison.test(logged, value)) {
      return true;
    }
    if (logged instanceof LoggedValue.Fields fields) {
      return entriesMatch(fields.values(), value, history);
    }
    if (!(logged instanceof LoggedValue.Items(List<LoggedValue> items))) {
      return false;
    }
    List<TlaValue> elements = List.copyOf(ValueParts.elements(value));
    BiPredicate<LoggedValue, TlaValue> fits = (item, one) -> matches(item, one, history.elements());
    if (value instanceof TlaValue.SetOf) {
      return elements.size() <= items.size()
          && items.stream().allMatch(item -> elements.stream().anyMatch(e -> fits.test(item, e)))
          && elements.stream().allMatch(e -> items.stream().anyMatch(item -> fits.test(item, e)));
    }
    int size = ValueParts.entries(value).size();
    if (history.initial().stream().allMatch(one -> ValueParts.entries(one).size() != size)) {
      return value instanceof TlaValue.SequenceOf
          && size == items.size()
          && IntStream.range(0, size).allMatch(i -> fits.test(items.get(i), elements.get(i)));
    }
    Map<String, LoggedValue> fields = new LinkedHashMap<>();
    items.forEach(item -> fields.put(Integer.toString(fields.size() + 1), item));
    return (arraysMayBeMaps || size == items.size() || elements.isEmpty())
        && entriesMatch(fields, value, history);
  }

  /** Returns whether a value for a variable lacks keys that the variable always has. */
  public boolean lacksKeys(String variable, TlaValue value) {
    return lacksKeys(value, history(variable, starts.getFirst()));
  }

  private static boolean lacksKeys(TlaValue value, History history) {
    if (history.initial().isEmpty() || !ValueParts.isFunction(value)) {
      return false;
    }
    TlaValue initial = history.initial().getFirst();
    Map<TlaValue, TlaValue> entries = ValueParts.entries(value);
    return (entries.size() < ValueParts.entries(initial).size() && history.keepsDomainOf(initial))
        || entries.entrySet().stream()
            .anyMatch(entry -> lacksKeys(entry.getValue(), history.at(entry.getKey())));
  }

  private History history(String variable, SpecState near) {
    return new History(
        starts.stream().map(start -> start.get(variable)).distinct().toList(),
        () -> sample(near).stream().map(one -> one.get(variable)),
        false);
  }

  private boolean entriesMatch(Map<String, LoggedValue> fields, TlaValue value, History history) {
    Map<TlaValue, TlaValue> omitted = ValueParts.entries(value);
    boolean isWhole = omitted.size() == fields.size();
    for (Map.Entry<String, LoggedValue> field : fields.entrySet()) {
      Optional<TlaValue> key = find(field.getKey(), omitted.keySet());
      TlaValue image = key.map(omitted::remove).orElse(null);
      if (image == null) {
        return false;
      }
      History inner = history.at(key.orElseThrow());
      if (!matches(field.getValue(), image, inner)) {
        isWhole = false;
        if (!standsForDefault(field.getValue(), image, inner)) {
          return false;
        }
      }
    }
    return ValueParts.isFunction(value)
        && omitted.entrySet().stream()
            .allMatch(entry -> isDefault(entry.getValue(), history.at(entry.getKey())))
        && (isWhole || history.keepsDomainOf(value));
  }

  private Optional<TlaValue> find(String text, Collection<TlaValue> keys) {
    LoggedValue shown = KeyText.parse(text).map(LoggedValue::of).orElse(new LoggedValue.Text(text));
    return keys.stream()
        .filter(key -> LoggedValue.keyText(key).equals(text))
        .findFirst()
        .or(() -> keys.stream().filter(key -> comparison.test(shown, key)).findFirst());
  }

  /**
   * Returns whether {@code logged} is a null in place of a default. A program has one value for all
   * nulls, so a value that cannot belong in this entry counts as a null.
   */
  private boolean standsForDefault(LoggedValue logged, TlaValue value, History history) {
    if (logged instanceof LoggedValue.Nothing) {
      return isDefault(value, history);
    }
    return history.initial().equals(List.of(value))
        && (isNull(logged)
            ? history.sampled().get().noneMatch(logged::matches)
            : logged.equals(new LoggedValue.Whole(0))
                && history.sampled().get().noneMatch(TlaValue.Int.class::isInstance));
  }

  private static boolean isNull(LoggedValue logged) {
    return logged instanceof LoggedValue.Nothing
        || (logged instanceof LoggedValue.Text text
            && ValueParts.isNone(TlaValue.of(text.value())));
  }

  private boolean isDefault(TlaValue value, History history) {
    List<TlaValue> initial = history.initial();
    return initial.equals(List.of(value))
        || (isBlank(value) && !(initial.size() == 1 && isBlank(initial.getFirst())));
  }

  private boolean isBlank(TlaValue value) {
    return ValueParts.isNone(value)
        || BLANK.contains(value)
        || (value instanceof TlaValue.ModelValue model
            && value.equals(spec.constants().get(model.name())));
  }

  /** Returns states near the initial ones, and near the state of the first call. */
  private Set<SpecState> sample(SpecState near) {
    if (!sample.isEmpty()) {
      return sample;
    }
    Deque<SpecState> open = new ArrayDeque<>(starts);
    open.addFirst(near);
    sample.addAll(open);
    int limit = sample.size() + MAX_SAMPLED_STATES;
    for (int n = 0; n < MAX_EXPANDED_STATES && sample.size() < limit && !open.isEmpty(); n++) {
      // Alternating between both ends reaches both near and distant states.
      SpecState from = n % 2 == 0 ? open.removeFirst() : open.removeLast();
      for (String action : spec.actions().keySet()) {
        TimeLimit.check();
        try {
          spec.successors(from, new EventFilter(LoggedCall.of(action))).stream()
              .map(step -> step.target())
              .filter(sample::add)
              .forEach(open::addLast);
        } catch (SpecException e) {
          // An action whose parameters cannot be enumerated is left out of the sample.
        }
      }
    }
    return sample;
  }
}
