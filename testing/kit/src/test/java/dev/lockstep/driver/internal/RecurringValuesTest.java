package dev.lockstep.driver.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.AbstractCollection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RecurringValuesTest {

  private record Box(List<Object> items) {}

  private record Bag(List<Object> things) {}

  private final ObservedValues values = new ObservedValues(Set.of());
  private @Nullable ShownValue last;

  @Test
  void equal_content_is_converted_once() {
    assertThat(values.show(new Box(new ArrayList<>(List.of(1, "a")))))
        .isSameAs(values.show(new Box(List.of(1, "a"))));
  }

  @Test
  void a_change_in_place_is_seen_however_deep_or_late_it_is() {
    for (int size : new int[] {1, 250, 251, 252, 253, 254, 255, 256, 1000}) {
      List<Object> items = new ArrayList<>(IntStream.range(0, size).boxed().toList());
      Object shown = Map.of("box", new Box(items));
      assertSameAsFresh(shown);
      items.set(size - 1, "changed");
      assertSameAsFresh(shown);

      AtomicInteger counter = new AtomicInteger();
      items.set(size - 1, counter);
      assertSameAsFresh(shown);
      counter.incrementAndGet();
      assertSameAsFresh(shown);
    }
  }

  @Test
  void values_with_the_same_atoms_in_other_shapes_are_told_apart() {
    List<Object> atoms = List.of(1, 2);
    List.of(
            atoms,
            new HashSet<>(atoms),
            new LinkedHashSet<>(atoms),
            new PriorityQueue<>(atoms),
            new HashMap<>(Map.of(1, 2)),
            new Box(atoms),
            new Bag(atoms),
            List.of(List.of(1), 2),
            List.of(atoms),
            // These two strings have the same hash code.
            List.of("Aa"),
            List.of("BB"))
        .forEach(this::assertSameAsFresh);
  }

  @Test
  void a_value_that_grows_or_shrinks_leaves_the_earlier_snapshots_intact() {
    List<Integer> items = new ArrayList<>(List.of(1, 2, 3));
    ShownValue first = values.show(items);
    last = first;
    for (int item = 4; item < 40; item++) {
      items.add(item);
      assertSameAsFresh(items);
    }
    while (!items.isEmpty()) {
      items.removeLast();
      assertSameAsFresh(items);
    }

    assertThat(values.show(List.of(1, 2, 3), last)).isSameAs(first);
  }

  @Test
  void a_view_that_can_be_read_only_once_is_converted_whole() {
    Iterator<Integer> items = List.of(1, 2).iterator();
    Object view =
        new AbstractCollection<Integer>() {
          @Override
          public int size() {
            return 2;
          }

          @Override
          public Iterator<Integer> iterator() {
            return items;
          }
        };

    assertThat(values.show(view).value()).isEqualTo(values.show(List.of(1, 2)).value());
  }

  private void assertSameAsFresh(Object value) {
    ShownValue fresh = new ObservedValues(Set.of()).show(value);
    assertThat(values.show(value)).isEqualTo(fresh);
    last = values.show(value, last);
    assertThat(last).isEqualTo(fresh);
  }
}
