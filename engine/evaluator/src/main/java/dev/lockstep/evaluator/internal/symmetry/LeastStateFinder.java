package dev.lockstep.evaluator.internal.symmetry;

import dev.lockstep.evaluator.internal.value.Functions;
import dev.lockstep.evaluator.internal.value.Sets;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.evaluator.internal.value.ValueOrder;
import java.util.HashMap;
import java.util.Map;

/**
 * Finds the least state, in TLC's order of values, among all permutations of a state under the
 * model's symmetry. If a model has both a symmetry and a view, TLC applies the view to that least
 * state. Values of different kinds are ordered as in the TLC patch {@code MixedPermutations}. This
 * class is not thread-safe.
 */
public final class LeastStateFinder {

  /** The memory for one cache entry, including its key and the header of its array. */
  private static final int ENTRY_BYTES = 80;

  private final PermutationGroup group;
  private final long memoryBytes;

  /**
   * Maps the hash of a value to the images of that value, indexed by permutation. Images are
   * computed on demand.
   */
  private final Map<Long, Value[]> cache = new HashMap<>();

  private final Value[][] images;
  private final Value[] least;
  private long bytes;

  public LeastStateFinder(PermutationGroup group, int variables, long memoryBytes) {
    this.group = group;
    this.memoryBytes = memoryBytes;
    this.images = new Value[variables][];
    this.least = new Value[variables];
  }

  /** Returns the least permutation of a state. The next call overwrites the returned array. */
  public Value[] of(Value[] values, int offset) {
    for (int i = 0; i < images.length; i++) {
      if (images[i] == null || !images[i][0].is(values[offset + i])) {
        images[i] = imagesOf(values[offset + i]);
      }
    }
    int best = 0;
    for (int permutation = 1; permutation < group.order(); permutation++) {
      if (compare(permutation, best) < 0) {
        best = permutation;
      }
    }
    for (int i = 0; i < least.length; i++) {
      least[i] = image(images[i], best);
    }
    return least;
  }

  /** Returns the image of a state under the group's permutation with the given number. */
  public Value[] permuted(Value[] state, int permutation) {
    Value[] image = new Value[state.length];
    for (int i = 0; i < state.length; i++) {
      image[i] = permutation == 0 ? state[i] : imageOfItem(state[i], permutation);
    }
    return image;
  }

  private int compare(int one, int other) {
    for (Value[] variable : images) {
      Value left = image(variable, one);
      Value right = image(variable, other);
      if (!left.is(right)) {
        return ValueOrder.compareAnyKinds(left, right);
      }
    }
    return 0;
  }

  private Value[] imagesOf(Value value) {
    Value[] known = cache.get(value.hash());
    if (known == null) {
      charge(ENTRY_BYTES + (long) Integer.BYTES * (group.order() + value.weight()));
      known = new Value[group.order()];
      known[0] = value;
      cache.put(value.hash(), known);
    }
    return known;
  }

  private void charge(long more) {
    bytes += more;
    if (bytes > memoryBytes) {
      cache.clear();
      bytes = more;
    }
  }

  private Value image(Value[] known, int permutation) {
    if (known[permutation] == null) {
      known[permutation] = permute(known[0], permutation);
    }
    return known[permutation];
  }

  private Value imageOfItem(Value item, int permutation) {
    return item.isAtom() ? permuteAtom(item, permutation) : image(imagesOf(item), permutation);
  }

  private Value permuteAtom(Value atom, int permutation) {
    int point = group.pointOf(atom);
    return point < 0 ? atom : group.value(group.image(permutation, point));
  }

  private Value permute(Value value, int permutation) {
    if (value.isAtom()) {
      return permuteAtom(value, permutation);
    }
    Value[] items = value.items();
    Value[] permuted = new Value[items.length];
    Value image;
    if (value.kind() == Value.SET || value.isSequence() || ValueOrder.isRecord(value)) {
      for (int i = 0; i < items.length; i++) {
        permuted[i] = imageOfItem(items[i], permutation);
      }
      image = value.kind() == Value.SET ? Sets.of(permuted) : Functions.withValues(value, permuted);
    } else {
      Value[] keys = value.domain().items();
      Value domain = imageOfItem(value.domain(), permutation);
      for (int i = 0; i < items.length; i++) {
        int index = Sets.indexOf(domain.items(), imageOfItem(keys[i], permutation));
        permuted[index] = imageOfItem(items[i], permutation);
      }
      image = Value.function(domain, permuted);
    }
    if (image.is(value)) {
      return value;
    }
    charge(ENTRY_BYTES + (long) Integer.BYTES * items.length);
    return image;
  }
}
