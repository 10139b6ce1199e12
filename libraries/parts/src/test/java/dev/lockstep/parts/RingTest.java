package dev.lockstep.parts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.lockstep.partitioning.consistenthashing.RingTable.Move;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RingTest {

  private static final List<String> KEYS =
      IntStream.range(0, 1_000).mapToObj(i -> "key" + i).toList();

  /** A node that has more data than its name. */
  private record Server(String name, int port) {}

  private static List<String> names(int count) {
    return IntStream.range(0, count).mapToObj(i -> "node" + i).toList();
  }

  private static Ring<String> ring(List<String> names) {
    return Ring.<String>named(Function.identity()).withAll(names);
  }

  private final List<String> copied = new ArrayList<>();

  private void copy(String key, String from, String to) {
    copied.add(key + " from " + from + " to " + to);
  }

  @Test
  void the_readme_example_copies_the_keys_of_the_new_node() {
    List<String> keys = KEYS;

    Ring<String> ring = Ring.of("berlin", "madrid", "oslo");
    String home = ring.owner("apple");
    List<String> replicas = ring.owners("apple", 2);

    Ring<String> next = ring.with("rome");
    for (Move<String> move : ring.movesTo(next)) {
      keys.stream()
          .filter(key -> move.contains(Ring.position(key)))
          .forEach(key -> copy(key, move.from(), move.to()));
    }
    ring = next;

    assertThat(replicas).hasSize(2).startsWith(home);
    assertThat(copied)
        .hasSize((int) keys.stream().filter(key -> next.owner(key).equals("rome")).count())
        .hasSizeBetween(150, 350)
        .allMatch(line -> line.endsWith(" to rome"));
    assertThat(ring.nodes()).containsExactly("berlin", "madrid", "oslo", "rome");
  }

  @Test
  void the_readme_example_gives_each_replica_its_copy() {
    List<String> keys = KEYS;
    Ring<String> ring = Ring.of("berlin", "madrid", "oslo");
    Ring<String> next = ring.with("rome");

    for (String key : keys) {
      List<String> holders = ring.owners(key, 2);
      next.owners(key, 2).stream()
          .filter(node -> !holders.contains(node))
          .forEach(node -> copy(key, holders.getFirst(), node));
    }

    assertThat(copied)
        .hasSize((int) keys.stream().filter(key -> next.owners(key, 2).contains("rome")).count())
        .hasSizeBetween(400, 600)
        .allMatch(line -> line.endsWith(" to rome"));
  }

  /**
   * A change of the hash function would move the keys of every application that uses the class. The
   * numbers are the published test vectors of FNV-1a, and {@code SplittableRandom} supplies the
   * finalizer of SplitMix64.
   */
  @Test
  void the_positions_of_known_keys_never_change() {
    long gamma = 0x9E3779B97F4A7C15L;
    Map.of("", 0xCBF29CE484222325L, "a", 0xAF63DC4C8601EC8CL, "foobar", 0x85944171F73967E8L)
        .forEach(
            (key, fnv) ->
                assertThat(Ring.position(key))
                    .isEqualTo(new SplittableRandom(fnv - gamma).nextLong()));
    Ring<String> ring = Ring.of("berlin", "madrid", "oslo");
    assertThat(ring.owners("apple", 3)).containsExactly("berlin", "madrid", "oslo");
    assertThat(ring.owners("zürich", 3)).containsExactly("madrid", "oslo", "berlin");
  }

  @Property(tries = 50)
  @net.jqwik.api.Tag("ci")
  void rings_with_the_same_nodes_agree_regardless_of_their_history(
      @ForAll @IntRange(min = 1, max = 20) int count, @ForAll Random random) {
    List<String> names = new ArrayList<>(names(count));
    Ring<String> ring = ring(names);

    Collections.shuffle(names, random);
    Ring<String> other = Ring.of("gone");
    for (String name : names) {
      other = other.with(name, 3).with(name);
    }
    other = other.without("gone");

    assertThat(other).isEqualTo(ring);
    for (String key : KEYS) {
      assertThat(other.owners(key, count)).isEqualTo(ring.owners(key, count));
    }
  }

  @Property(tries = 50)
  @net.jqwik.api.Tag("ci")
  void keys_move_only_to_a_node_that_joins_and_the_arcs_say_which(
      @ForAll @IntRange(min = 1, max = 20) int count,
      @ForAll @IntRange(min = 1, max = 5) int weight) {
    Ring<String> ring = ring(names(count));
    Ring<String> next = ring.with("new", weight);

    List<Move<String>> joining = ring.movesTo(next);
    List<Move<String>> leaving = next.movesTo(ring);

    assertThat(joining).allMatch(move -> move.to().equals("new"));
    assertThat(leaving).allMatch(move -> move.from().equals("new"));
    for (String key : KEYS) {
      String before = ring.owner(key);
      String after = next.owner(key);
      assertThat(joining.stream().filter(move -> move.contains(Ring.position(key))).toList())
          .as(key)
          .hasSize(before.equals(after) ? 0 : 1)
          .allMatch(move -> move.from().equals(before) && move.to().equals(after));
    }
  }

  @Property(tries = 50)
  void the_next_node_takes_over_a_key_when_its_owner_leaves(
      @ForAll @IntRange(min = 2, max = 20) int count) {
    Ring<String> ring = ring(names(count));
    for (String key : KEYS.subList(0, 50)) {
      List<String> owners = ring.owners(key, count);
      assertThat(owners).hasSize(count).doesNotHaveDuplicates().startsWith(ring.owner(key));
      assertThat(ring.without(owners.getFirst()).owners(key, count))
          .isEqualTo(owners.subList(1, count));
    }
  }

  @Test
  void keys_are_spread_evenly() {
    long seed = Long.getLong("seed", 1);
    Random random = new Random(seed);
    List<String> names = Stream.generate(() -> "n" + random.nextLong()).limit(10).toList();
    List<String> keys = Stream.generate(() -> "k" + random.nextLong()).limit(100_000).toList();

    assertThat(maxByMean(keys, ring(names)::owner)).as("seed %d", seed).isLessThan(1.6);
    assertThat(maxByMean(keys, new Rendezvous<>(names, name -> name)::owner))
        .as("seed %d", seed)
        .isLessThan(1.08);
    assertThat(maxByMean(keys, key -> JumpHash.bucket(Ring.position(key), 10)))
        .as("seed %d", seed)
        .isLessThan(1.08);
  }

  private static double maxByMean(List<String> keys, Function<String, ?> owner) {
    IntSummaryStatistics loads =
        keys.stream()
            .collect(Collectors.groupingBy(owner, Collectors.summingInt(key -> 1)))
            .values()
            .stream()
            .mapToInt(load -> load)
            .summaryStatistics();
    return loads.getMax() / loads.getAverage();
  }

  @Test
  void a_node_with_a_higher_weight_has_more_keys() {
    Ring<String> ring =
        Ring.<String>named(Function.identity()).withAll(Map.of("small", 1, "large", 9));
    long large = KEYS.stream().filter(key -> ring.owner(key).equals("large")).count();
    assertThat(large).isBetween(850L, 950L);
  }

  @Test
  void a_node_is_known_by_its_name() {
    Ring<Server> ring = Ring.named(Server::name).with(new Server("a", 1)).with(new Server("b", 1));

    Ring<Server> moved = ring.with(new Server("a", 2));

    assertThat(moved.nodes()).containsExactly(new Server("a", 2), new Server("b", 1));
    for (String key : KEYS) {
      assertThat(moved.owner(key).name()).isEqualTo(ring.owner(key).name());
    }
    assertThat(ring.movesTo(moved)).isEmpty();
    assertThat(ring.movesTo(moved.with(new Server("c", 1))))
        .isNotEmpty()
        .allMatch(move -> move.to().name().equals("c"));
    assertThat(moved.without(new Server("a", 3)).nodes()).containsExactly(new Server("b", 1));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ring.withAll(List.of(new Server("c", 1), new Server("c", 2))))
        .withMessageContaining("two nodes have the name c");
  }

  @Test
  @Tag("ci")
  void a_ring_handles_thousands_of_nodes() {
    List<String> names = names(5_000);
    Ring<String> ring = ring(names);
    Ring<String> less = ring.without("node17");

    Map<String, String> moved = new TreeMap<>();
    for (String key : KEYS) {
      if (!ring.owner(key).equals(less.owner(key))) {
        moved.put(key, ring.owner(key));
      }
    }
    assertThat(ring.nodes()).hasSize(5_000);
    assertThat(moved.values()).allMatch("node17"::equals);
    assertThat(ring.movesTo(less)).hasSizeBetween(100, 128);
  }

  @Test
  void bad_input_is_explained() {
    Ring<String> empty = Ring.of();
    assertThatIllegalStateException()
        .isThrownBy(() -> empty.owner("key"))
        .withMessageContaining("the ring has no nodes");
    assertThatIllegalStateException().isThrownBy(() -> empty.movesTo(Ring.of("a")));
    assertThatIllegalStateException().isThrownBy(() -> Ring.of("a").movesTo(empty));
    assertThat(empty.owners("key", 3)).isEmpty();
    assertThatIllegalArgumentException()
        .isThrownBy(() -> empty.with("a", 0))
        .withMessageContaining("the weight of a has to be between 1 and 1000, not 0");
    assertThatIllegalArgumentException().isThrownBy(() -> empty.owners("key", -1));
  }
}
