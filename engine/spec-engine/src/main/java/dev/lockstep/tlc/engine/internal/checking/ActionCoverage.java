package dev.lockstep.tlc.engine.internal.checking;

import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.engine.internal.TlcInternals;
import dev.lockstep.tlc.engine.internal.interpreted.ActionRoute;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.engine.internal.interpreted.NextRelation;
import dev.lockstep.tlc.engine.internal.interpreted.OperatorUses;
import dev.lockstep.tlc.engine.internal.interpreted.SideEffects;
import dev.lockstep.tlc.engine.internal.syntax.AlgorithmMap;
import dev.lockstep.tlc.internal.result.ActionCount;
import dev.lockstep.tlc.internal.spec.ActionFilter;
import dev.lockstep.tlc.internal.spec.CheckException.Place;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.SemanticNode;
import tla2sany.st.Location;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.Worker;
import tlc2.tool.impl.FastTool;
import tlc2.tool.queue.IStateQueue;
import tlc2.util.Context;

/**
 * Collects statistics for each action: how often it was evaluated, how many steps it produced, how
 * many of these steps led outside the model's constraints, and how long the evaluation took. TLC's
 * own coverage statistics are coarser. TLC splits the next-state relation into actions without
 * looking at any state, so it treats the whole body of {@code \E m \in msgs} as one action. This
 * class instead uses the actions of {@link NextRelation}, with the names that the rest of Lockstep
 * uses. This class is thread-safe.
 */
public final class ActionCoverage {

  private static final int ROW_BYTES = 4 * Long.BYTES;

  private record ActionKey(String action, Place place) {}

  private record Counters(
      int row, LongAdder tried, LongAdder steps, LongAdder outside, LongAdder nanos) {
    Counters(int row) {
      this(row, new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder());
    }
  }

  /**
   * The counts of one worker of Lockstep's engine. Only that worker writes them, without
   * synchronization, so they are exact once the search has ended.
   */
  public static final class Tally {
    private final long[] tried;
    private final long[] steps;
    private final long[] outside;
    private final long[] nanos;

    private Tally(int rows) {
      tried = new long[rows];
      steps = new long[rows];
      outside = new long[rows];
      nanos = new long[rows];
    }

    public void addAttempts(int row, long count) {
      tried[row] += count;
    }

    public void addStep(int row, boolean isInModel) {
      steps[row]++;
      if (!isInModel) {
        outside[row]++;
      }
    }

    public void addNanos(int row, long duration) {
      nanos[row] += duration;
    }
  }

  private final List<Tally> tallies = new CopyOnWriteArrayList<>();
  private final Method setPredecessor = TlcInternals.setPredecessorMethod();
  private final LoadedSpec spec;
  private final FastTool tool;
  private final NextRelation next;
  private final Map<ActionKey, Counters> byName = new LinkedHashMap<>();
  private final IdentityHashMap<NextRelation.Leaf, Counters> byLeaf = new IdentityHashMap<>();
  private final ReleasedRows released = new ReleasedRows();
  private volatile boolean isMerged;

  /** The counts from a checkpoint of TLC. */
  private volatile @Nullable Tally ofTlc;

  public ActionCoverage(LoadedSpec spec) {
    this.spec = spec;
    this.tool = spec.tool();
    this.next = spec.next();
    next.forEachLeaf(
        (label, leaf) -> {
          Counters counters =
              byName.computeIfAbsent(
                  key(spec, label, leaf.formula()), name -> new Counters(byName.size()));
          byLeaf.put(leaf, counters);
          ActionKey whole = key(spec, leaf.whole().label(), leaf.whole().formula());
          released.add(whole.action(), whole.place(), counters.row());
        });
  }

  private static ActionKey key(LoadedSpec spec, String label, SemanticNode formula) {
    Location at = AlgorithmMap.origin(formula.getLocation());
    return new ActionKey(
        label, new Place(spec.diagnostics().fileOf(at.source()), at.beginLine(), at.beginColumn()));
  }

  /**
   * Rejects a spec whose steps TLC's own checker cannot count. Each step is evaluated a second time
   * in order to count it, which must not have side effects.
   */
  public static void checkRepeatable(LoadedSpec spec) throws SpecException {
    SideEffects uses = new SideEffects(spec);
    uses.rejectIfPresent(
        uses.writes().or(uses::draws).or(uses::output),
        "so a step may change when TLC evaluates it a second time for counting: check without"
            + " coverage, or simulate");
  }

  /** Returns the index of a leaf's row in the {@link #counts}. */
  public int rowOf(NextRelation.Leaf leaf) {
    return Objects.requireNonNull(byLeaf.get(leaf)).row();
  }

  /** Returns a new tally, which is included in the {@link #counts}. */
  public Tally newTally() {
    Tally tally = new Tally(byName.size());
    tallies.add(tally);
    return tally;
  }

  /**
   * Removes the tallies of Lockstep's engine from the {@link #counts}, because their search was
   * abandoned.
   */
  public void discardTallies() {
    tallies.removeIf(tally -> !tally.equals(ofTlc));
    isMerged = isMerged && ofTlc != null;
  }

  /**
   * Evaluates a leaf of the next-state relation, updates its counters, and returns the successor
   * states.
   */
  public StateVec evaluate(NextRelation.Leaf leaf, Context context, TLCState from) {
    Counters counters = Objects.requireNonNull(byLeaf.get(leaf));
    long start = System.nanoTime();
    StateVec found = tool.getNextStates(leaf.action(), context, from);
    counters.nanos().add(System.nanoTime() - start);
    counters.tried().increment();
    counters.steps().add(found.size());
    return found;
  }

  /** Counts a step of a leaf that leaves the constraints. */
  public void countOutsideConstraints(NextRelation.Leaf leaf) {
    Objects.requireNonNull(byLeaf.get(leaf)).outside().increment();
  }

  /**
   * Makes a TLC worker count the steps of each state after it has processed the state, that is,
   * when it dequeues the next one. The worker must not have been started yet.
   */
  public void instrument(Worker worker, IStateQueue queue, PrintBuffer printed) {
    InvocationHandler counting =
        new InvocationHandler() {
          private @Nullable TLCState last;

          @Override
          public @Nullable Object invoke(
              Object proxy, Method method, Object @Nullable [] arguments) {
            if (!method.getName().equals("sDequeue")) {
              return TlcInternals.call(method, queue, arguments);
            }
            TLCState processed = last;
            if (processed != null) {
              printed.runMuted(() -> count(processed));
            }
            last = queue.sDequeue();
            return last;
          }
        };
    Class<?>[] types = {IStateQueue.class};
    TlcInternals.set(
        Worker.class,
        "squeue",
        worker,
        Proxy.newProxyInstance(IStateQueue.class.getClassLoader(), types, counting));
  }

  private void count(TLCState from) {
    try {
      next.walk(
          from,
          ActionFilter.ALL,
          (leaf, context, path) -> {
            StateVec found = evaluate(leaf, context, from);
            for (int i = 0; i < found.size(); i++) {
              TLCState to = found.elementAt(i);
              TlcInternals.call(setPredecessor, to, from);
              if (!tool.isInModel(to) || !tool.isInActions(from, to)) {
                countOutsideConstraints(leaf);
              }
            }
          });
    } catch (SpecException | RuntimeException | StackOverflowError e) {
      // TLC has already hit the same error, and reports it as the result of the check.
    }
  }

  /**
   * Returns the counts for a checkpoint. No worker may be running. The last byte says whether the
   * rows are merged, and tells these counts from those of the {@link ReleasedRows}.
   */
  public byte[] toBytes() {
    List<ActionCount> counts = rows();
    ByteBuffer bytes = ByteBuffer.allocate(counts.size() * ROW_BYTES + 1);
    for (ActionCount count : counts) {
      bytes.putLong(count.tried()).putLong(count.steps()).putLong(count.outside());
      bytes.putLong(count.time().toNanos());
    }
    return bytes.put((byte) (isMerged ? 1 : 0)).array();
  }

  /**
   * Adds the counts that were saved in a checkpoint of the same model.
   *
   * @param isOfTlc whether TLC continues these counts. Otherwise a fallback to TLC discards them
   */
  public void read(InputStream in, boolean isOfTlc) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(in.readAllBytes());
    boolean isReleased = bytes.limit() % ROW_BYTES == 0;
    List<Integer> rows =
        isReleased ? released.firstParts() : IntStream.range(0, byName.size()).boxed().toList();
    if (bytes.limit() / ROW_BYTES != rows.size()) {
      throw new IOException("its coverage has other actions; recover without coverage");
    }
    Tally tally = newTally();
    ofTlc = isOfTlc ? tally : null;
    for (int row : rows) {
      for (long[] column : List.of(tally.tried, tally.steps, tally.outside, tally.nanos)) {
        column[row] += bytes.getLong();
      }
    }
    isMerged = isReleased ? released.isAnySplit() : bytes.get() != 0;
  }

  /** Returns whether the counts have fewer rows than usual, because their checkpoint has. */
  public boolean isMerged() {
    return isMerged;
  }

  /** Returns the current counts, in the order in which the actions appear in the spec. */
  public List<ActionCount> counts() {
    return isMerged ? released.merge(rows()) : rows();
  }

  /** Returns the actions on the paths to the rows that have steps, and those that they apply. */
  public Set<String> liveActions() {
    List<ActionCount> rows = rows();
    return ActionRoute.all(next, new OperatorUses(spec)).stream()
        .filter(route -> rows.get(rowOf(route.leaf())).happened())
        .flatMap(route -> route.actions().stream())
        .collect(Collectors.toSet());
  }

  private List<ActionCount> rows() {
    return byName.entrySet().stream().map(row -> count(row.getKey(), row.getValue())).toList();
  }

  private ActionCount count(ActionKey key, Counters counters) {
    int row = counters.row();
    return new ActionCount(
        key.action(),
        key.place(),
        counters.tried().sum() + sumOfTallies(tally -> tally.tried[row]),
        counters.steps().sum() + sumOfTallies(tally -> tally.steps[row]),
        counters.outside().sum() + sumOfTallies(tally -> tally.outside[row]),
        Duration.ofNanos(counters.nanos().sum() + sumOfTallies(tally -> tally.nanos[row])));
  }

  private long sumOfTallies(ToLongFunction<Tally> count) {
    return tallies.stream().mapToLong(count).sum();
  }
}
