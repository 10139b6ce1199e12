package dev.lockstep.tlc.engine.internal.reduction;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The parts of the variables whose values can be recovered from the value of a VIEW. */
final class VisibleParts {

  /**
   * A variable or a part of it, such as {@code log[i].term} or {@code Len(log)}.
   *
   * @param selectors the variable's name, followed by field names, {@link #ANY} and {@link #SIZE}
   */
  record Part(List<String> selectors) {

    /** The selector for an argument of a function that is not a literal string. */
    static final String ANY = "[]";

    /** The selector for the domain or the length of a function. */
    static final String SIZE = "#";

    static Part of(String variable) {
      return new Part(List.of(variable));
    }

    String variable() {
      return selectors.getFirst();
    }

    Part select(String selector) {
      return new Part(Stream.concat(selectors.stream(), Stream.of(selector)).toList());
    }

    private boolean contains(Part other) {
      return selectors.size() <= other.selectors.size()
          && IntStream.range(0, selectors.size())
              .allMatch(i -> includes(selectors.get(i), other.selectors.get(i)));
    }

    private boolean mayOverlap(Part other) {
      return IntStream.range(0, Math.min(selectors.size(), other.selectors.size()))
          .allMatch(
              i ->
                  includes(selectors.get(i), other.selectors.get(i))
                      || includes(other.selectors.get(i), selectors.get(i)));
    }

    private static boolean includes(String selector, String other) {
      return selector.equals(other) || (selector.equals(ANY) && !other.equals(SIZE));
    }
  }

  /** A part that the view shows, apart from those that an {@code EXCEPT} overwrites. */
  private record Shown(Part part, List<Part> overwritten) {}

  private final List<Shown> shown = new ArrayList<>();

  /** The variables that the view uses in another way, as in {@code x % 2}. */
  private final Set<String> summarised = new HashSet<>();

  void add(Part part, List<Part> overwritten) {
    shown.add(new Shown(part, overwritten));
  }

  void addSummarised(String variable) {
    summarised.add(variable);
  }

  boolean areSummarised(Set<String> variables) {
    return summarised.containsAll(variables);
  }

  /** Returns whether the view determines the whole value of a part. */
  boolean isVisible(Part part) {
    return shown.stream()
        .anyMatch(
            each ->
                (each.part().contains(part) || isDomainOf(part, each.part()))
                    && each.overwritten().stream().noneMatch(part::mayOverlap));
  }

  /**
   * Returns whether {@code part} is the domain of a function of which the view shows each value.
   */
  private static boolean isDomainOf(Part part, Part value) {
    int last = part.selectors().size() - 1;
    return part.selectors().get(last).equals(Part.SIZE)
        && new Part(part.selectors().subList(0, last)).select(Part.ANY).contains(value)
        && value.selectors().get(last).equals(Part.ANY);
  }

  /** Returns whether a part has no influence on the value of the view. */
  boolean isHidden(Part part) {
    return !summarised.contains(part.variable())
        && shown.stream()
            .allMatch(
                each ->
                    !each.part().mayOverlap(part)
                        || each.overwritten().stream().anyMatch(gap -> gap.contains(part)));
  }
}
