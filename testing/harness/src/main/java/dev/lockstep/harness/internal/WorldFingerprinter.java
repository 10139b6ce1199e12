package dev.lockstep.harness.internal;

import dev.lockstep.conformance.MessageSet;
import dev.lockstep.conformance.Network;
import dev.lockstep.conformance.NodeStatus;
import dev.lockstep.conformance.Transition;
import dev.lockstep.conformance.World;
import dev.lockstep.core.NodeId;
import dev.lockstep.harness.internal.WorldExpansion.CodeStep;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/**
 * Computes 64-bit fingerprints that identify worlds. A fingerprint covers the whole world,
 * including the parts that the spec does not see. Two different worlds collide with a probability
 * of 2^-64, so {@code n} worlds contain a collision with a probability of at most {@code n² /
 * 2^65}, or 3 in a million for ten million worlds. TLC accepts the same risk for its states.
 *
 * <p>Under symmetry, worlds that differ only by a permutation of names form a class, which is
 * identified by the smallest sum of its members. The sum of a world adds one hash for each of its
 * parts, so a step changes only a few terms. The permutation is applied to the whole world and not
 * only to the spec's variables. Two worlds are therefore in one class only if the code cannot
 * distinguish them either, provided that it treats all names alike.
 *
 * <p>These fingerprints ignore what {@code equals} may ignore: the order of a set, or a field that
 * a hand-written {@code equals} omits. A second hash covers this <em>hidden content</em> (see
 * {@link ContentHasher}). It is 0 for a world that has none, which is the common case.
 *
 * <p>Most steps change only one node and the network, so the parts of a world are hashed separately
 * and recent hashes are cached.
 *
 * <p>This class is thread-safe.
 *
 * @param <M> the message type
 */
final class WorldFingerprinter<M> {

  private static final int MAX_CACHE_SIZE = 1 << 16;

  private final StructuralHasher structure;
  private final ContentHasher contents;
  private final long[][] names;
  private final PartCache parts = new PartCache(/* isMessage= */ false);
  private final PartCache messages = new PartCache(/* isMessage= */ true);

  /** Until this is set, all worlds were plain, so only the changes of a step need inspection. */
  private volatile boolean hasHiddenContent;

  /**
   * The fingerprints that identify a world.
   *
   * @param exact the fingerprint of the world itself, on which checkpoints depend
   * @param ofClass the fingerprint of its symmetry class
   * @param permuted the sums of the world under each permutation, starting with the identity
   * @param statuses the hash of the statuses of all nodes
   * @param network the hash of the network
   */
  @SuppressWarnings("ArrayRecordComponent") // there is one for each edge, and none is compared
  record Identity(long exact, long ofClass, long[] permuted, long statuses, long network) {}

  /**
   * The hashes of the hidden content of a world.
   *
   * @param exact the hash for the world itself
   * @param ofClass the hash for its symmetry class
   * @param breaksSymmetry whether a permutation changes nothing but the hidden content
   */
  record Hidden(long exact, long ofClass, boolean breaksSymmetry) {
    static final Hidden NONE = new Hidden(0, 0, false);
  }

  /** Creates a fingerprinter for the worlds of a cluster with these nodes. */
  WorldFingerprinter(List<NodeId> nodes, List<Map<String, String>> permutations) {
    List<Map<String, String>> renamings = new ArrayList<>();
    renamings.add(Map.of());
    renamings.addAll(permutations);
    this.structure = new StructuralHasher(renamings);
    this.contents = new ContentHasher(structure);
    this.names = nodes.stream().map(structure::hashes).toArray(long[][]::new);
  }

  /**
   * Returns a fingerprinter for {@code world} and its successors, which share most parts with it.
   */
  Neighbourhood neighbourhoodOf(World<M> world) {
    return new Neighbourhood(world);
  }

  /** Adds {@linkplain ContentHasher#withResentMessages variants} once hidden content was seen. */
  List<Transition<M>> withResentMessages(List<Transition<M>> steps) {
    return hasHiddenContent ? contents.withResentMessages(steps) : steps;
  }

  /** Makes this fingerprinter look for hidden content from the first step on. */
  void expectHiddenContent() {
    hasHiddenContent = true;
  }

  /** Fingerprints one world and its successors. This class is not thread-safe. */
  final class Neighbourhood {

    private final World<M> center;

    /** The term of each status, under each permutation. */
    private final long[][] statusTerms = new long[names.length][];

    /** The {@linkplain #partsOf parts} of the network, and their terms. */
    private final Object[] inFlight;

    private final long[][] inFlightTerms;
    private final long inFlightSum;
    private final long[] usedTerms;
    private final Identity identity;
    private final int checksum;

    /** The content hashes of parts under each permutation: 0 until needed, and none if plain. */
    private @Nullable IdentityHashMap<Object, long[]> hiddenTerms;

    private Neighbourhood(World<M> center) {
      this.center = center;
      long[] sums = new long[structure.renamings()];
      for (int node = 0; node < names.length; node++) {
        statusTerms[node] = new long[sums.length];
        addStatus(statusTerms[node], node, parts.get(center.status(node)));
        add(sums, statusTerms[node]);
      }
      long ofStatuses = sums[0];
      Network<M> network = center.network();
      this.inFlight = partsOf(network);
      this.inFlightTerms = new long[inFlight.length][];
      for (int i = 0; i < inFlight.length; i++) {
        inFlightTerms[i] = cacheFor(network).get(inFlight[i]);
        add(sums, inFlightTerms[i]);
      }
      this.inFlightSum = sums[0] - ofStatuses;
      this.usedTerms = termsOfCounters(center.used());
      add(sums, usedTerms);
      this.identity =
          identityOf(sums, ofStatuses, hashOf(network, inFlight, inFlightSum), usedTerms[0]);
      this.checksum = checksum();
    }

    /** Returns whether a part of the central world has been modified in place. */
    boolean isModified() {
      return checksum() != checksum;
    }

    /**
     * Hashes the central world without the hash codes that it and its network may have cached. The
     * result cannot be shared with an equal network, which may list its messages in another order.
     */
    private int checksum() {
      int sum = 0;
      for (int node = 0; node < names.length; node++) {
        sum = 31 * sum + center.status(node).hashCode();
      }
      for (Object part : inFlight) {
        sum = 31 * sum + (part instanceof Network<?> whole ? whole.messages() : part).hashCode();
      }
      return sum;
    }

    /** Returns the identity of the central world. */
    Identity identity() {
      return identity;
    }

    /** Returns the identity of {@code world}. */
    @SuppressWarnings("ReferenceEquality") // a part that a step did not change is the same object
    Identity identity(World<M> world) {
      long[] sums = identity.permuted().clone();
      for (int node = 0; node < names.length; node++) {
        NodeStatus status = world.status(node);
        if (status != center.status(node)) {
          subtract(sums, statusTerms[node]);
          addStatus(sums, node, parts.get(status));
        }
      }
      long ofStatuses = identity.statuses() + sums[0] - identity.permuted()[0];
      long ofNetwork = identity.network();
      if (world.network() != center.network()) {
        long before = sums[0];
        Object[] after = partsOf(world.network());
        replaceNetwork(sums, after, cacheFor(world.network()));
        ofNetwork = hashOf(world.network(), after, inFlightSum + sums[0] - before);
      }
      long[] used = usedTerms;
      if (world.used() != center.used()) {
        used = termsOfCounters(world.used());
        subtract(sums, usedTerms);
        add(sums, used);
      }
      return identityOf(sums, ofStatuses, ofNetwork, used[0]);
    }

    /** Replaces the terms of those parts of a network that differ from the center's. */
    @SuppressWarnings("ReferenceEquality") // a message that stays in flight is the same object
    private void replaceNetwork(long[] sums, Object[] changed, PartCache cache) {
      int next = 0;
      for (Object part : changed) {
        // A step removes at most one message. If more are gone, the rest is hashed again.
        if (next + 1 < inFlight.length && part == inFlight[next + 1]) {
          subtract(sums, inFlightTerms[next++]);
        }
        if (next < inFlight.length && part == inFlight[next]) {
          next++;
        } else {
          add(sums, cache.get(part));
        }
      }
      while (next < inFlight.length) {
        subtract(sums, inFlightTerms[next++]);
      }
    }

    /**
     * Returns the hidden content of the target of a step. The central world must have passed
     * through this method or {@link #hidden(World, Identity)}.
     */
    Hidden hidden(Transition<M> step, Identity ofTarget) {
      if (!hasHiddenContent) {
        if (ContentHasher.isPlainStep(center, step)) {
          return Hidden.NONE;
        }
        hasHiddenContent = true;
      }
      return hidden(step.target(), ofTarget);
    }

    /** Returns the hidden content of a world, under the permutations that give its smallest sum. */
    Hidden hidden(World<M> world, Identity ofWorld) {
      long exact = hiddenSum(world, 0);
      if (exact == 0) {
        return Hidden.NONE;
      }
      hasHiddenContent = true;
      long smallest = Long.MAX_VALUE;
      long largest = Long.MIN_VALUE;
      for (int i = 0; i < structure.renamings(); i++) {
        if (ofWorld.permuted()[i] == ofWorld.ofClass()) {
          long sum = i == 0 ? exact : hiddenSum(world, i);
          smallest = Math.min(smallest, sum);
          largest = Math.max(largest, sum);
        }
      }
      return new Hidden(exact, smallest, smallest != largest);
    }

    private long hiddenSum(World<M> world, int renaming) {
      long sum = 0;
      for (int node = 0; node < names.length; node++) {
        sum += hiddenTerm(names[node][renaming], world.status(node).held(), renaming);
      }
      for (Object part : partsOf(world.network())) {
        sum += hiddenTerm(0, part, renaming);
      }
      return sum;
    }

    private long hiddenTerm(long place, Object part, int renaming) {
      if (hiddenTerms == null) {
        hiddenTerms = new IdentityHashMap<>();
      }
      long[] terms =
          hiddenTerms.computeIfAbsent(
              part, any -> new long[ContentHasher.isPlain(any, null) ? 0 : structure.renamings()]);
      if (terms.length == 0) {
        return 0;
      }
      if (terms[renaming] == 0) {
        terms[renaming] = contents.hash(part, renaming);
      }
      return HashMixer.of(place, terms[renaming]);
    }

    /**
     * Returns a hash of the steps from the central world. All members of a symmetry class have the
     * same hash if their steps are equal up to renaming, because the steps are hashed under the
     * permutation that gives the world its smallest sum.
     */
    long signature(List<CodeStep<M>> steps) {
      long signature = Long.MAX_VALUE;
      for (int i = 0; i < structure.renamings(); i++) {
        if (identity.permuted()[i] == identity.ofClass()) {
          long sum = 0;
          for (CodeStep<M> step : steps) {
            sum += HashMixer.of(actionHashes(step)[i], step.identity().permuted()[i]);
          }
          signature = Math.min(signature, sum);
        }
      }
      return signature;
    }
  }

  private long[] actionHashes(CodeStep<M> step) {
    long[] known = step.label().permuted;
    if (known == null) {
      known = structure.hashes(step.transition().action());
      step.label().permuted = known;
    }
    return known;
  }

  /** Counters bypass the cache, because their {@code equals} may ignore a component. */
  private long[] termsOfCounters(Object used) {
    return used instanceof String ? parts.get(used) : structure.hashes(used);
  }

  private void addStatus(long[] sums, int node, long[] hashes) {
    for (int i = 0; i < sums.length; i++) {
      sums[i] += HashMixer.of(names[node][i], hashes[i]);
    }
  }

  /** Returns the parts of a network that have terms: the messages of a set, or else the whole. */
  static Object[] partsOf(Network<?> network) {
    return network instanceof MessageSet<?> set ? set.messages().toArray() : new Object[] {network};
  }

  private PartCache cacheFor(Network<?> network) {
    return network instanceof MessageSet ? messages : parts;
  }

  /** Returns the structural hash of a network, given the sum of the terms of its parts. */
  private static long hashOf(Network<?> network, Object[] parts, long sum) {
    return network instanceof MessageSet
        ? StructuralHasher.hashOfMessageSet(parts.length, sum)
        : sum;
  }

  private static Identity identityOf(long[] sums, long statuses, long network, long used) {
    long smallest = Long.MAX_VALUE;
    for (long sum : sums) {
      smallest = Math.min(smallest, sum);
    }
    long exact = HashMixer.of(HashMixer.of(statuses, network), used);
    return new Identity(exact, smallest, sums, statuses, network);
  }

  private static void add(long[] sums, long[] terms) {
    for (int i = 0; i < sums.length; i++) {
      sums[i] += terms[i];
    }
  }

  private static void subtract(long[] sums, long[] terms) {
    for (int i = 0; i < sums.length; i++) {
      sums[i] -= terms[i];
    }
  }

  /** Caches the hashes of parts under each permutation. Messages are mixed as in a set. */
  private final class PartCache {
    private final ConcurrentMap<Object, long[]> recent = new ConcurrentHashMap<>();
    private final boolean isMessage;
    private volatile int maxSize = MAX_CACHE_SIZE;

    PartCache(boolean isMessage) {
      this.isMessage = isMessage;
    }

    long[] get(Object part) {
      long[] known = recent.get(part);
      return known != null ? known : compute(part);
    }

    private long[] compute(Object part) {
      long[] terms = structure.hashes(part);
      for (int i = 0; isMessage && i < terms.length; i++) {
        terms[i] = HashMixer.of(terms[i]);
      }
      if (recent.size() >= maxSize) {
        // A part stays if its equals may ignore a component. Otherwise, an equal part could get
        // another hash later, and the search would never end.
        recent.keySet().removeIf(old -> !hasHiddenContent || ContentHasher.hasExactEquals(old));
        maxSize = Math.max(MAX_CACHE_SIZE, 2 * recent.size());
      }
      return recent.computeIfAbsent(part, added -> terms);
    }
  }
}
