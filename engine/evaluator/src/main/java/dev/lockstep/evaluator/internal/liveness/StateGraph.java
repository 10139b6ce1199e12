package dev.lockstep.evaluator.internal.liveness;

import dev.lockstep.common.internal.IntList;
import java.nio.IntBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;

/**
 * The graph of the reachable states, which are numbered, and the steps between them. The label of
 * an edge is the set of propositions that are true of the step or of its source state. Labels are
 * numbered too, and equal labels share a number.
 *
 * <p>A state that is only known as the target of an edge has no edges, not even a stuttering step.
 * No infinite run passes through it, so every run of an incomplete graph is a run of the model.
 *
 * <p>Any thread may add states. Any thread may read the graph while no states are being added.
 */
final class StateGraph implements AutoCloseable {

  /** The index of the stuttering step among the edges of each state. */
  static final int STUTTERING = 0;

  /**
   * The number of states up to which their table fits in the processor's cache, so that prefetching
   * is unnecessary.
   */
  private static final int CACHED_STATES = 1 << 15;

  private final int labelWords;
  private final long tableBytes;
  private final KeyNumbering states = new KeyNumbering(1);
  private final KeyNumbering labels;
  private final IntList initial = new IntList();

  /**
   * One row for each state: the number of its edges, followed by the target and the label of each
   * edge.
   */
  private final PagedIntRows rows;

  private long[] addresses = new long[16];
  private int expanded;

  /**
   * Creates an empty graph.
   *
   * @param edgeBytes the heap budget for edges. Further edges are written to a file in {@code
   *     folder}
   * @param tableBytes the heap budget for states and labels. If it is exceeded, {@link #add} throws
   *     {@link OutOfMemoryError}, because the garbage collector would thrash for minutes before the
   *     JVM did
   */
  StateGraph(int labelWords, Path folder, long edgeBytes, long tableBytes) {
    this.tableBytes = tableBytes;
    this.labelWords = labelWords;
    this.labels = new KeyNumbering(labelWords);
    this.rows = new PagedIntRows(folder, edgeBytes);
    // The row at address 0 serves for all states that have not been added.
    rows.begin(1);
    rows.append(0);
  }

  synchronized void addInitial(long key) {
    initial.add(states.number(new long[] {key}, 0));
  }

  /**
   * Adds a batch of states. Batching reduces contention between workers.
   *
   * @param batch for each state, the number of its edges, followed by the target's key and the
   *     label's words for each edge. The first edge is the stuttering step, whose target identifies
   *     the state
   */
  synchronized void add(long[] batch, int length) {
    if (states.size() > CACHED_STATES) {
      prefetch(batch, length);
    }
    for (int at = 0; at < length; ) {
      at = addState(batch, at);
    }
    if (states.bytes() + labels.bytes() + (long) Long.BYTES * addresses.length > tableBytes) {
      throw new OutOfMemoryError("the graph of states has outgrown its share of the heap");
    }
  }

  private void prefetch(long[] batch, int length) {
    for (int at = 0; at < length; ) {
      for (long left = batch[at++]; left > 0; left--, at += 1 + labelWords) {
        states.prefetch(batch, at);
      }
    }
  }

  private int addState(long[] batch, int start) {
    int degree = (int) batch[start];
    int at = start + 1;
    int state = states.number(batch, at);
    if (state >= addresses.length) {
      addresses = Arrays.copyOf(addresses, IntList.grownLength(state));
    }
    addresses[state] = rows.begin(1 + 2 * degree);
    rows.append(degree);
    for (int edge = 0; edge < degree; edge++, at += 1 + labelWords) {
      rows.append(edge == STUTTERING ? state : states.number(batch, at));
      rows.append(labels.number(batch, at + 1));
    }
    expanded++;
    return at;
  }

  /** Returns whether the target state of every edge has been added. */
  boolean isComplete() {
    return expanded == states.size();
  }

  int size() {
    return states.size();
  }

  int[] initial() {
    return initial.toArray();
  }

  long key(int state) {
    return states.key(state)[0];
  }

  int labelWords() {
    return labelWords;
  }

  int labels() {
    return labels.size();
  }

  BitSet label(int number) {
    return BitSet.valueOf(labels.key(number));
  }

  @Override
  public void close() {
    rows.close();
  }

  /** A reader for the edges of one state at a time. This class is not thread-safe. */
  final class Edges {
    private IntBuffer page = IntBuffer.allocate(0);
    private int offset;

    /** Selects a state, and returns the number of its edges. */
    int open(int state) {
      long address = state < addresses.length ? addresses[state] : 0;
      page = rows.page(address);
      offset = PagedIntRows.offset(address);
      return page.get(offset);
    }

    int target(int edge) {
      return page.get(offset + 1 + 2 * edge);
    }

    int label(int edge) {
      return page.get(offset + 2 + 2 * edge);
    }
  }
}
