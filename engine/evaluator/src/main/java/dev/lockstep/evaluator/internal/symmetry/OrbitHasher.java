package dev.lockstep.evaluator.internal.symmetry;

import dev.lockstep.evaluator.internal.value.Value;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Computes a hash that is the same for all permutations of a state, that is, for its whole orbit
 * under a symmetry group. This class is not thread-safe.
 *
 * <p>For a small group, the state is hashed under every permutation, and the result is based on the
 * smallest of these hashes.
 *
 * <p>For a large group, only a few permutations are tried, usually one or two. They are selected as
 * follows:
 *
 * <ol>
 *   <li>Each point (a model value that the group permutes) gets a signature. To compute it, the
 *       state is hashed with that point marked and with all other points treated as
 *       indistinguishable.
 *   <li>The permutations that sort the points by their signatures are selected.
 * </ol>
 *
 * <p>Permuting a state renames its points but does not change their signatures. The selected
 * permutations therefore lead to the same states, whichever state of the orbit they start from.
 */
public final class OrbitHasher {

  /**
   * The maximum size of a group for which trying all permutations is cheaper than computing
   * signatures.
   */
  private static final int MAX_SMALL_ORDER = 12;

  private record Signatures(RenamingHasher hashes, SortingPermutations sorting) {}

  private final int order;
  private final RenamingHasher permuted;
  private final @Nullable Signatures signatures;

  public OrbitHasher(PermutationGroup group, int variables, long memoryBytes) {
    long share = memoryBytes / 2;
    boolean isSmall = group.order() <= MAX_SMALL_ORDER;
    this.order = group.order();
    this.permuted = new RenamingHasher(group, images(group), isSmall ? order : 1, variables, share);
    this.signatures =
        isSmall
            ? null
            : new Signatures(
                new RenamingHasher(group, marks(group), group.degree(), variables, share),
                new SortingPermutations(group));
  }

  private static long[][] images(PermutationGroup group) {
    long[][] names = new long[group.degree()][group.order()];
    for (int point = 0; point < names.length; point++) {
      for (int permutation = 0; permutation < group.order(); permutation++) {
        names[point][permutation] = group.value(group.image(permutation, point)).hash();
      }
    }
    return names;
  }

  private static long[][] marks(PermutationGroup group) {
    long[][] names = new long[group.degree()][group.degree()];
    for (int point = 0; point < names.length; point++) {
      Arrays.fill(names[point], group.value(0).hash());
      names[point][point] = group.value(1).hash();
    }
    return names;
  }

  /** Returns the hash of a state's orbit. */
  public long of(Value[] values, int offset) {
    long least =
        signatures == null ? leastOfAll(values, offset) : leastOfSorted(signatures, values, offset);
    // Mix again, because the minimum of several hashes is not uniformly distributed.
    return Value.mix(least);
  }

  private long leastOfAll(Value[] values, int offset) {
    long[] hashes = permuted.of(values, offset, 0);
    long least = hashes[0];
    for (int i = 1; i < order; i++) {
      least = Math.min(least, hashes[i]);
    }
    return least;
  }

  private long leastOfSorted(Signatures by, Value[] values, int offset) {
    int count = by.sorting().find(by.hashes().of(values, offset, 0));
    long least = Long.MAX_VALUE;
    for (int i = 0; i < count; i++) {
      least = Math.min(least, permuted.of(values, offset, by.sorting().get(i))[0]);
    }
    return least;
  }
}
