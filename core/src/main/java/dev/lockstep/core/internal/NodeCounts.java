package dev.lockstep.core.internal;

import static java.util.Objects.requireNonNull;

import dev.lockstep.core.Composed;
import dev.lockstep.core.NodeId;
import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map from nodes to counts, sorted by name. It holds the entries of a vector clock or
 * of a replicated counter. A missing node counts as 0.
 *
 * <p>The counts are stored in blocks. A change of one count copies only its block and the array of
 * blocks, and shares the other blocks and the array of nodes with the original.
 *
 * <p>A method such as {@code remove} throws only if it would have an effect, so a public class
 * wraps this map with {@link Collections#unmodifiableSortedMap} before it returns it.
 */
@SuppressWarnings("JdkObsolete") // The records that hold counts declare them as a SortedMap.
public final class NodeCounts extends AbstractMap<NodeId, Long>
    implements SortedMap<NodeId, Long>, Composed {

  /** The map without entries. */
  public static final NodeCounts EMPTY = of(new NodeId[0], new long[0]);

  private static final int BLOCK_SIZE = 64;

  private final NodeId[] nodes;
  private final long[][] blocks;

  /** No count is below this one, which spares most calls of {@link #allAtLeast} a scan. */
  private final long lowerBound;

  private NodeCounts(NodeId[] nodes, long[][] blocks, long lowerBound) {
    this.nodes = nodes;
    this.blocks = blocks;
    this.lowerBound = lowerBound;
  }

  @Override
  public Object content() {
    return Collections.unmodifiableSortedMap(this);
  }

  /** Returns a map with the given entries. It ignores the order of the given map. */
  public static NodeCounts copyOf(Map<NodeId, Long> counts) {
    if (counts instanceof NodeCounts immutable) {
      return immutable;
    }
    SortedMap<NodeId, Long> sorted = new TreeMap<>();
    sorted.putAll(counts);
    return of(
        sorted.keySet().toArray(NodeId[]::new),
        sorted.values().stream().mapToLong(Long::longValue).toArray());
  }

  /** Creates a map from sorted nodes, and from an array that begins with their counts. */
  private static NodeCounts of(NodeId[] nodes, long[] counts) {
    long[][] blocks = new long[(nodes.length + BLOCK_SIZE - 1) / BLOCK_SIZE][];
    for (int block = 0; block < blocks.length; block++) {
      int from = block * BLOCK_SIZE;
      blocks[block] = Arrays.copyOfRange(counts, from, Math.min(from + BLOCK_SIZE, nodes.length));
    }
    long least = Long.MAX_VALUE;
    for (int index = 0; index < nodes.length; index++) {
      least = Math.min(least, counts[index]);
    }
    return new NodeCounts(nodes, blocks, least);
  }

  /** Returns the count of a node, or 0 if it has no entry. */
  public long count(NodeId node) {
    int index = indexOf(node);
    return index < 0 ? 0 : countAt(index);
  }

  /** Returns whether no entry has a count below {@code least}. */
  public boolean allAtLeast(long least) {
    return lowerBound >= least || values().stream().allMatch(count -> count >= least);
  }

  /**
   * Returns a map in which the count of a node is greater by {@code more}.
   *
   * @throws ArithmeticException if the count overflows
   */
  public NodeCounts plus(NodeId node, long more) {
    int index = indexOf(requireNonNull(node));
    if (index < 0) {
      return max(of(new NodeId[] {node}, new long[] {more}));
    }
    // Cloning takes longer than creating an array of a constant length.
    long[][] changed = blocks.length == 1 ? new long[1][] : blocks.clone();
    long[] block = blocks[index / BLOCK_SIZE].clone();
    block[index % BLOCK_SIZE] = Math.addExact(countAt(index), more);
    changed[index / BLOCK_SIZE] = block;
    return new NodeCounts(nodes, changed, Math.min(lowerBound, block[index % BLOCK_SIZE]));
  }

  /** Returns a map with the nodes of both maps, each with the greater of its counts. */
  public NodeCounts max(NodeCounts other) {
    NodeId[] union = new NodeId[nodes.length + other.nodes.length];
    long[] counts = new long[union.length];
    int size = 0;
    for (int own = 0, theirs = 0; own < nodes.length || theirs < other.nodes.length; size++) {
      int order = compareNodes(own, other, theirs);
      union[size] = order <= 0 ? nodes[own] : other.nodes[theirs];
      long ownCount = order <= 0 ? countAt(own++) : Long.MIN_VALUE;
      long theirCount = order >= 0 ? other.countAt(theirs++) : Long.MIN_VALUE;
      counts[size] = Math.max(ownCount, theirCount);
    }
    return of(size == nodes.length ? nodes : Arrays.copyOf(union, size), counts);
  }

  /** Returns whether some node has a greater count in this map than in the other. */
  public boolean exceedsSomewhere(NodeCounts other) {
    for (int own = 0, theirs = 0; own < nodes.length || theirs < other.nodes.length; ) {
      int order = compareNodes(own, other, theirs);
      long ownCount = order <= 0 ? countAt(own++) : 0;
      long theirCount = order >= 0 ? other.countAt(theirs++) : 0;
      if (ownCount > theirCount) {
        return true;
      }
    }
    return false;
  }

  /** Compares the nodes at two indexes. The end of a map comes after all nodes. */
  private int compareNodes(int own, NodeCounts other, int theirs) {
    if (own == nodes.length || theirs == other.nodes.length) {
      return own == nodes.length ? 1 : -1;
    }
    return compare(nodes[own], other.nodes[theirs]);
  }

  @SuppressWarnings("ReferenceEquality") // Related maps and their callers share their nodes.
  private static int compare(NodeId one, NodeId other) {
    return one == other ? 0 : one.compareTo(other);
  }

  private int indexOf(NodeId node) {
    return Arrays.binarySearch(nodes, node, NodeCounts::compare);
  }

  private long countAt(int index) {
    return blocks[index / BLOCK_SIZE][index % BLOCK_SIZE];
  }

  @Override
  public int size() {
    return nodes.length;
  }

  @Override
  public boolean containsKey(@Nullable Object key) {
    return key instanceof NodeId node && indexOf(node) >= 0;
  }

  @Override
  public @Nullable Long get(@Nullable Object key) {
    int index = key instanceof NodeId node ? indexOf(node) : -1;
    return index < 0 ? null : countAt(index);
  }

  @Override
  public Set<Entry<NodeId, Long>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public int size() {
        return nodes.length;
      }

      @Override
      public Iterator<Entry<NodeId, Long>> iterator() {
        return new AbstractList<Entry<NodeId, Long>>() {
          @Override
          public int size() {
            return nodes.length;
          }

          @Override
          public Entry<NodeId, Long> get(int index) {
            return Map.entry(nodes[index], countAt(index));
          }
        }.iterator();
      }
    };
  }

  @Override
  public @Nullable Comparator<? super NodeId> comparator() {
    return null;
  }

  @Override
  public NodeId firstKey() {
    return keyAt(0);
  }

  @Override
  public NodeId lastKey() {
    return keyAt(nodes.length - 1);
  }

  private NodeId keyAt(int index) {
    if (nodes.length == 0) {
      throw new NoSuchElementException("no node has a count");
    }
    return nodes[index];
  }

  @Override
  public SortedMap<NodeId, Long> subMap(NodeId from, NodeId to) {
    return asTree().subMap(from, to);
  }

  @Override
  public SortedMap<NodeId, Long> headMap(NodeId to) {
    return asTree().headMap(to);
  }

  @Override
  public SortedMap<NodeId, Long> tailMap(NodeId from) {
    return asTree().tailMap(from);
  }

  private SortedMap<NodeId, Long> asTree() {
    return Collections.unmodifiableSortedMap(new TreeMap<>(this));
  }
}
