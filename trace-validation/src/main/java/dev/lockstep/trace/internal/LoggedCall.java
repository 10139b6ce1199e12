package dev.lockstep.trace.internal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * An action of the spec with its arguments, as a log gives them. {@code toString} prints {@code ?}
 * for an argument that was not logged.
 *
 * @param action the name of the action
 * @param arguments the arguments, in which {@link LoggedValue.Nothing} stands for an argument that
 *     was not logged; empty if no argument was logged
 * @param like additional patterns that the arguments must match; the key is the position of the
 *     argument, counted from 0
 */
public record LoggedCall(
    String action, Optional<List<LoggedValue>> arguments, SortedMap<Integer, ValuePattern> like) {

  private static final String OR = " or ";

  /**
   * Copies the arguments and the patterns.
   *
   * @throws IllegalArgumentException if there is a pattern for a position that the arguments lack
   */
  public LoggedCall {
    arguments = arguments.map(List::copyOf);
    like =
        like.isEmpty()
            ? Collections.emptySortedMap()
            : Collections.unmodifiableSortedMap(new TreeMap<>(like));
    if (!like.isEmpty()
        && (like.firstKey() < 0 || like.lastKey() >= arguments.map(List::size).orElse(0))) {
      throw new IllegalArgumentException(
          "patterns for the positions " + like.keySet() + " of the arguments " + arguments);
    }
  }

  /** Creates a call without patterns. */
  public LoggedCall(String action, Optional<List<LoggedValue>> arguments) {
    this(action, arguments, Collections.emptySortedMap());
  }

  /** Returns the call of {@code action} with unknown arguments. */
  public static LoggedCall of(String action) {
    return new LoggedCall(action, Optional.empty());
  }

  /** Returns the call of {@code action} with {@code arguments}. */
  public static LoggedCall of(String action, List<LoggedValue> arguments) {
    return new LoggedCall(action, Optional.of(arguments));
  }

  /**
   * Returns the call that stands for any one of several calls. Its action is their names joined by
   * "or". It has one argument for each of them, which is the array of that call's arguments.
   *
   * @throws IllegalArgumentException if the list is empty
   */
  public static LoggedCall oneOf(List<LoggedCall> calls) {
    List<LoggedCall> all = calls.stream().flatMap(call -> call.alternatives().stream()).toList();
    if (all.isEmpty()) {
      throw new IllegalArgumentException("a choice needs at least one call");
    }
    if (all.size() == 1) {
      return all.getFirst();
    }
    List<LoggedValue> arguments = new ArrayList<>();
    SortedMap<Integer, ValuePattern> like = new TreeMap<>();
    for (LoggedCall call : all) {
      SortedMap<Place, ValuePattern> patterns = new TreeMap<>();
      call.like.forEach(
          (index, pattern) -> patterns.put(Place.of(String.valueOf(index + 1)), pattern));
      if (!patterns.isEmpty()) {
        like.put(arguments.size(), new ValuePattern.With(patterns));
      }
      arguments.add(
          call.arguments
              .<LoggedValue>map(LoggedValue.Items::new)
              .orElseGet(LoggedValue.Nothing::new));
    }
    return new LoggedCall(
        all.stream().map(LoggedCall::action).collect(Collectors.joining(OR)),
        Optional.of(arguments),
        like);
  }

  /**
   * Returns this call with unknown values for the last arguments that it lacks, such as results.
   */
  public LoggedCall paddedTo(int arity) {
    List<LoggedValue> all = new ArrayList<>(arguments.orElse(List.of()));
    while (all.size() < arity) {
      all.add(new LoggedValue.Nothing());
    }
    return new LoggedCall(action, Optional.of(all), like);
  }

  /** Returns the calls that were given to {@link #oneOf}, or else only this call. */
  public List<LoggedCall> alternatives() {
    if (!action.contains(OR)) {
      return List.of(this);
    }
    String[] names = action.split(OR, -1);
    List<LoggedValue> all =
        arguments.orElse(Collections.nCopies(names.length, new LoggedValue.Nothing()));
    if (names.length != all.size()
        || !all.stream()
            .allMatch(
                one -> one instanceof LoggedValue.Items || one instanceof LoggedValue.Nothing)) {
      return List.of(this);
    }
    List<LoggedCall> calls = new ArrayList<>();
    for (int number = 0; number < names.length; number++) {
      Optional<List<LoggedValue>> own =
          all.get(number) instanceof LoggedValue.Items items
              ? Optional.of(items.values())
              : Optional.empty();
      SortedMap<Integer, ValuePattern> patterns = new TreeMap<>();
      for (int index = 0; index < own.map(List::size).orElse(0); index++) {
        ValuePattern pattern =
            like.get(number) instanceof ValuePattern.With with
                ? with.parts().get(Place.of(String.valueOf(index + 1)))
                : null;
        if (pattern != null) {
          patterns.put(index, pattern);
        }
      }
      calls.add(new LoggedCall(names[number], own, patterns));
    }
    return List.copyOf(calls);
  }

  @Override
  public String toString() {
    List<LoggedCall> alternatives = alternatives();
    if (alternatives.size() > 1) {
      return alternatives.stream().map(LoggedCall::toString).collect(Collectors.joining(OR));
    }
    List<LoggedValue> values = arguments.orElse(List.of());
    List<String> texts = new ArrayList<>();
    for (LoggedValue value : values) {
      texts.add(
          value instanceof LoggedValue.Nothing
              ? like.getOrDefault(texts.size(), ValuePattern.any()).toString()
              : value.toString());
    }
    return texts.isEmpty() ? action : action + "(" + String.join(", ", texts) + ")";
  }
}
