package dev.lockstep.tlc.engine.internal.simulation;

import dev.lockstep.tlc.Search;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.engine.internal.evaluation.SideEffects;
import dev.lockstep.tlc.internal.evaluation.Session;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import tlc2.tool.TLCState;

/**
 * The walk that varies its {@link Bias}, and goes on from the rare states of its {@link Corpus}.
 *
 * <p>Behaviours are added to the corpus in the order of their numbers. Each time, the start of the
 * behaviour that comes {@link #LAG} later is drawn. So that many can be under way at once, and none
 * depends on which worker is faster.
 */
final class SwarmWalk implements Walk<SwarmBehaviour> {

  /**
   * What all behaviours have in common.
   *
   * @param hasSideEffects whether a step depends on more than its state, so that it cannot be
   *     repeated, and may matter although it changes no variable
   * @param maxPrefix the most moves that a behaviour repeats
   */
  record Settings(Actions actions, boolean hasSideEffects, int maxPrefix, boolean hasListener) {}

  private record Ended(SwarmBehaviour behaviour, boolean hasFinding) {}

  private static final int LAG = 64;
  private static final int MAX_PREFIX = 500;
  private static final long POLL_MILLIS = 20;

  private final TlcModel model;
  private final List<TLCState> initial;
  private final Actions actions;
  private final Settings settings;
  private final Optional<Predicate<Search.Behaviour>> listener;
  private final Map<Long, Prefix> starts = new ConcurrentHashMap<>();
  private final AtomicLongArray taken;

  // Changed only with the monitor.
  private final Corpus corpus;
  private final Map<Long, Ended> waiting = new HashMap<>();
  private volatile long added;
  private volatile boolean isOver;
  private long generated;
  private int depth;

  /**
   * Prepares the walk.
   *
   * @param initial has the initial states before the first behaviour begins
   * @throws SpecException if a weight is for no action
   */
  SwarmWalk(TlcModel model, List<TLCState> initial, Search.Swarm plan) throws SpecException {
    this.model = model;
    this.initial = initial;
    this.actions = new Actions(model.spec(), plan.weights());
    this.listener = plan.listener();
    SideEffects uses = new SideEffects(model.spec());
    boolean hasSideEffects = uses.needsChecker();
    int maxPrefix =
        hasSideEffects ? 0 : (int) Math.min(MAX_PREFIX, (plan.simulation().depth() - 1L) * 3 / 4);
    this.settings = new Settings(actions, hasSideEffects, maxPrefix, listener.isPresent());
    this.corpus = new Corpus(new SplittableRandom(plan.simulation().seed()).split());
    this.taken = new AtomicLongArray(actions.size());
  }

  @Override
  public boolean await(long number, BooleanSupplier isNeedless) throws InterruptedException {
    if (number > added + LAG) {
      synchronized (this) {
        while (number > added + LAG && !isOver && !isNeedless.getAsBoolean()) {
          wait(POLL_MILLIS);
        }
      }
    }
    return !isOver && !isNeedless.getAsBoolean();
  }

  @Override
  public SwarmBehaviour begin(
      long number, RandomGenerator random, CompiledModel compiled, Session session) {
    Prefix start = start(number, random);
    Cursor cursor = cursor(start.initial(), compiled, session);
    return new SwarmBehaviour(settings, number, start, cursor, random);
  }

  @Override
  public SwarmBehaviour begin(long number, RandomGenerator random) {
    Prefix start = start(number, random);
    return new SwarmBehaviour(settings, number, start, cursor(start.initial()), random);
  }

  private Prefix start(long number, RandomGenerator random) {
    Prefix drawn = starts.get(number);
    return drawn != null
        ? drawn
        : new Prefix(
            0, random.nextInt(initial.size()), List.of(), Bias.random(actions.size(), random));
  }

  private Cursor cursor(int first, CompiledModel compiled, Session session) {
    return new CompiledCursor(compiled, session, actions.nesting(), initial.get(first));
  }

  private Cursor cursor(int first) {
    return new TlcCursor(model, actions.nesting(), initial.get(first));
  }

  @Override
  public synchronized void ended(long number, SwarmBehaviour behaviour, boolean hasFinding) {
    starts.remove(number);
    waiting.put(number, new Ended(behaviour, hasFinding));
    while (!isOver) {
      long next = added + 1;
      Ended ended = waiting.remove(next);
      if (ended == null) {
        break;
      }
      count(ended.behaviour());
      isOver = ended.hasFinding() || !tell(ended.behaviour());
      corpus.add(ended.behaviour());
      corpus.draw().ifPresent(prefix -> starts.put(next + LAG, prefix));
      added = next;
    }
    notifyAll();
  }

  private boolean tell(SwarmBehaviour behaviour) {
    return listener.isEmpty() || listener.get().test(behaviour.forListener());
  }

  private void count(SwarmBehaviour behaviour) {
    generated += behaviour.generated();
    List<Move> moves = behaviour.moves();
    depth = Math.max(depth, moves.size() + 1);
    for (Move move : moves.subList(behaviour.repeated(), moves.size())) {
      taken.incrementAndGet(move.disjunct().action());
    }
  }

  @Override
  public synchronized Optional<Counts> counts() {
    return isOver ? Optional.of(new Counts(added, generated, depth)) : Optional.empty();
  }

  @Override
  public Map<String, Long> steps() {
    Map<String, Long> steps = new LinkedHashMap<>();
    for (int action = 0; action < actions.size(); action++) {
      steps.put(actions.name(action), taken.get(action));
    }
    return steps;
  }
}
