package dev.lockstep.harness.internal;

import static dev.lockstep.kit.internal.Tasks.since;

import dev.lockstep.conformance.Binding;
import dev.lockstep.conformance.Cluster;
import dev.lockstep.conformance.Comparison;
import dev.lockstep.conformance.Transition;
import dev.lockstep.conformance.World;
import dev.lockstep.harness.internal.ExplorationReport.Violation;
import dev.lockstep.kit.internal.Budget;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.EngineErrors;
import dev.lockstep.tlc.internal.spec.SpecState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Model checks the code alone. It searches all worlds (global states) of a cluster breadth first,
 * and checks the spec's invariants in each. Steps are not compared with the spec, so code that
 * deviates from the spec but keeps its invariants passes.
 *
 * <p>As in a {@link Comparison}, a second search follows if equal worlds differ in hidden content.
 *
 * @param <M> the message type of the protocol
 */
final class Exploration<M> {

  /** The property that is violated if a core throws an exception. */
  private static final String NO_EXCEPTION = "no exception";

  /** The property that is violated if a world has no counterpart in the spec. */
  private static final String STATE_OF_SPEC = "a state of the spec";

  /**
   * The maximum size of the cache of checked worlds. A world with its messages takes about 1 kB.
   */
  private static final int MAX_CACHED_WORLDS = 50_000;

  private final Spec spec;
  private final Cluster<M> cluster;
  private final List<String> invariants;
  private final WorldEncoder<M> encoding;
  private final Set<World<M>> sound;
  private final boolean constrained;
  private final ContentHasher contents = new ContentHasher();
  private final Map<Object, Reached<M>> reached = new HashMap<>();

  /** A world, with the hash of its hidden content or else 0. */
  private record Reached<M>(World<M> world, long hidden, int depth) {}

  private Exploration(
      Spec spec,
      Binding<M> binding,
      Cluster<M> cluster,
      List<String> invariants,
      Set<World<M>> sound) {
    this.sound = sound;
    this.spec = spec;
    this.cluster = cluster;
    this.invariants = invariants;
    this.encoding = new WorldEncoder<>(spec, binding);
    this.constrained = spec.reduction().constraints();
  }

  /**
   * Explores {@code cluster}.
   *
   * @param invariants names of state predicates of the spec
   * @param sound a cache of worlds in which these invariants of this spec are known to hold; this
   *     method adds to it, up to a size limit
   * @throws SpecException if TLC cannot evaluate an invariant
   */
  static <M> ExplorationReport run(
      Spec spec,
      Binding<M> binding,
      Cluster<M> cluster,
      List<String> invariants,
      Set<World<M>> sound,
      Budget budget)
      throws SpecException {
    return new Exploration<>(spec, binding, cluster, invariants, sound)
        .run(budget, System.nanoTime(), Optional.empty());
  }

  /** Searches the worlds. With a limit, the search distinguishes them by their hidden content. */
  private ExplorationReport run(Budget budget, long start, Optional<ContentLimit> limit)
      throws SpecException {
    ArrayDeque<Reached<M>> queue = new ArrayDeque<>();
    Reached<M> source = new Reached<>(cluster.initial(), hidden(cluster.initial()), 0);
    reached.clear();
    reached.put(key(source, limit), source);
    queue.add(source);
    boolean hasMergedContents = false;
    while (!queue.isEmpty()) {
      source = queue.remove();
      if (budget.reached(reached.size(), since(start)).isPresent()
          || (limit.isPresent() && limit.get().isExceeded(reached.size(), source.depth()))) {
        return report(Verdict.INCONCLUSIVE, start, Optional.empty());
      }
      Optional<Violation> violation = findViolation(source);
      if (violation.isPresent()) {
        return report(Verdict.VIOLATED, start, violation);
      }
      if (constrained && !spec.withinConstraints(encoding.state(source.world()))) {
        continue;
      }
      try {
        List<Transition<M>> transitions = cluster.transitions(source.world());
        if (source.hidden() != 0 || !transitions.stream().allMatch(Exploration::sendsOnlyPlain)) {
          transitions = contents.withResentMessages(transitions);
        }
        for (Transition<M> transition : transitions) {
          World<M> target = transition.target();
          boolean isPlain =
              source.hidden() == 0 && ContentHasher.isPlainStep(source.world(), transition);
          Reached<M> next = new Reached<>(target, isPlain ? 0 : hidden(target), source.depth() + 1);
          Reached<M> known = reached.putIfAbsent(key(next, limit), next);
          if (known == null) {
            queue.add(next);
          } else {
            hasMergedContents |= known.hidden() != next.hidden();
          }
        }
      } catch (EngineErrors.Disagreement notOfTheCode) {
        throw notOfTheCode;
      } catch (RuntimeException _) {
        return report(
            Verdict.VIOLATED, start, Optional.of(new Violation(NO_EXCEPTION, source.depth())));
      }
    }
    return hasMergedContents
        ? run(budget, start, Optional.of(ContentLimit.beyond(reached.size(), source.depth())))
        : report(Verdict.HOLDS, start, Optional.empty());
  }

  private static boolean sendsOnlyPlain(Transition<?> step) {
    return ContentHasher.isPlain(step.sent(), null);
  }

  private static Object key(Reached<?> at, Optional<ContentLimit> limit) {
    return limit.isPresent() ? List.of(at.world(), at.hidden()) : at.world();
  }

  private long hidden(World<M> world) {
    List<Object> parts =
        new ArrayList<>(Arrays.asList(WorldFingerprinter.partsOf(world.network())));
    for (int node = 0; node < world.nodes().size(); node++) {
      parts.add(world.status(node));
    }
    return ContentHasher.isPlain(parts, null) ? 0 : contents.hash(parts, 0);
  }

  private Optional<Violation> findViolation(Reached<M> at) throws SpecException {
    if (at.hidden() == 0 && sound.contains(at.world())) {
      return Optional.empty();
    }
    SpecState state;
    try {
      state = encoding.state(at.world());
    } catch (IllegalArgumentException _) {
      return Optional.of(new Violation(STATE_OF_SPEC, Math.max(0, at.depth() - 1)));
    }
    for (String invariant : invariants) {
      if (!spec.holds(invariant, state)) {
        return Optional.of(new Violation(invariant, at.depth()));
      }
    }
    if (at.hidden() == 0 && sound.size() < MAX_CACHED_WORLDS) {
      sound.add(at.world());
    }
    return Optional.empty();
  }

  private ExplorationReport report(Verdict verdict, long start, Optional<Violation> violation) {
    return new ExplorationReport(verdict, since(start), violation);
  }
}
