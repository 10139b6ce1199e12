package dev.lockstep.evaluator.internal.value;

import org.jspecify.annotations.Nullable;

/**
 * The items of a collection, generated one at a time instead of being held in memory. The items
 * come in the order in which TLC enumerates them.
 */
public abstract class LazyItems {

  /** A position in one pass over the items. */
  public interface Cursor {
    /** Returns the next item, or null if there are no more. */
    @Nullable Value next();
  }

  private final double size;

  /** Creates a collection with at most {@code size} items. */
  protected LazyItems(double size) {
    this.size = size;
  }

  /**
   * Returns an upper bound of the number of items. The bound is exact for the collections that the
   * methods of this class create, provided that it is exact for their parts and fits in an int.
   */
  public final double size() {
    return size;
  }

  /** Begins a pass over the items. */
  public abstract Cursor cursor();

  /** Returns the items of an array. The array is not copied. */
  public static LazyItems of(Value[] items) {
    return new LazyItems(items.length) {
      @Override
      public Cursor cursor() {
        return new Cursor() {
          private int index;

          @Override
          public @Nullable Value next() {
            return index < items.length ? items[index++] : null;
          }
        };
      }
    };
  }

  /** Returns the elements of {@code low .. high}. */
  public static LazyItems range(int low, int high) {
    return new LazyItems(Math.max(0, (long) high - low + 1)) {
      @Override
      public Cursor cursor() {
        return new Cursor() {
          private long integer = low;

          @Override
          public @Nullable Value next() {
            if ((integer & 0xFFF) == 0) {
              EvaluationException.throwIfInterrupted();
            }
            return integer <= high ? Value.of((int) integer++) : null;
          }
        };
      }
    };
  }

  /** Returns the elements of {@code SUBSET set}, in sorted order. */
  public static LazyItems subsets(Value set) {
    int count = set.elements().length;
    return subsets(set.items, 0, count, Math.scalb(1.0, count));
  }

  /** Returns the subsets of a set that have the given size, in sorted order. */
  public static LazyItems subsets(Value set, int size) {
    int count = set.elements().length;
    if (size < 0 || size > count) {
      return of(new Value[0]);
    }
    double subsets = 1;
    for (int i = 1; i <= Math.min(size, count - size); i++) {
      subsets = subsets * (count + 1 - i) / i;
    }
    return subsets(set.items, size, size, subsets);
  }

  private static LazyItems subsets(Value[] elements, int minSize, int maxSize, double count) {
    return new LazyItems(count) {
      @Override
      public Cursor cursor() {
        return new SubsetCursor(elements, minSize, maxSize);
      }
    };
  }

  /**
   * Returns all functions on {@code domain} that map each key to an item of the factor at the key's
   * index. The last key varies fastest, so the result is sorted if the factors are.
   */
  public static LazyItems product(Value domain, LazyItems[] factors) {
    double size = 1;
    for (LazyItems factor : factors) {
      size = size == 0 || factor.size == 0 ? 0 : size * factor.size;
    }
    return new LazyItems(size) {
      @Override
      public Cursor cursor() {
        return new ProductCursor(domain, factors);
      }
    };
  }

  /** Returns the items of one part after the other. */
  public static LazyItems concatenation(LazyItems[] parts) {
    double size = 0;
    for (LazyItems part : parts) {
      size += part.size;
    }
    return new LazyItems(size) {
      @Override
      public Cursor cursor() {
        Cursor[] cursors = new Cursor[parts.length];
        for (int i = 0; i < parts.length; i++) {
          cursors[i] = parts[i].cursor();
        }
        return new Cursor() {
          private int part;

          @Override
          public @Nullable Value next() {
            for (; part < cursors.length; part++) {
              Value item = cursors[part].next();
              if (item != null) {
                return item;
              }
            }
            return null;
          }
        };
      }
    };
  }

  /** Returns all items. Their number must be exactly the {@link #size}. */
  public final Value[] toArray() {
    Value[] items = new Value[Sets.checkedSize((long) size)];
    Cursor cursor = cursor();
    int count = 0;
    for (Value item = cursor.next(); item != null; item = cursor.next()) {
      items[count++] = item;
    }
    return items;
  }

  /** Generates subsets by increasing size, and those of one size in lexicographic order. */
  private static final class SubsetCursor implements Cursor {
    private final Value[] elements;
    private final int maxSize;

    /** The indexes of the elements of the next subset, in ascending order. */
    private int[] chosen;

    SubsetCursor(Value[] elements, int minSize, int maxSize) {
      this.elements = elements;
      this.maxSize = maxSize;
      this.chosen = firstIndexes(minSize);
    }

    private static int[] firstIndexes(int count) {
      int[] indexes = new int[count];
      for (int i = 0; i < count; i++) {
        indexes[i] = i;
      }
      return indexes;
    }

    @Override
    public @Nullable Value next() {
      int size = chosen.length;
      if (size > maxSize) {
        return null;
      }
      EvaluationException.throwIfInterrupted();
      Value[] subset = new Value[size];
      for (int i = 0; i < size; i++) {
        subset[i] = elements[chosen[i]];
      }
      int moved = size - 1;
      while (moved >= 0 && chosen[moved] == elements.length - size + moved) {
        moved--;
      }
      if (moved < 0) {
        chosen = firstIndexes(size + 1);
      } else {
        for (int i = moved, index = chosen[moved]; i < size; i++) {
          chosen[i] = ++index;
        }
      }
      return Value.sortedSet(subset);
    }
  }

  /**
   * Generates the functions of a product. Like TLC, it reads the factors one function ahead, so it
   * meets every error in a factor that TLC meets.
   */
  private static final class ProductCursor implements Cursor {
    private final Value domain;
    private final LazyItems[] factors;
    private final Cursor[] cursors;

    /** The values of the next function. */
    private final Value[] values;

    private boolean isDone;

    ProductCursor(Value domain, LazyItems[] factors) {
      this.domain = domain;
      this.factors = factors;
      this.cursors = new Cursor[factors.length];
      this.values = new Value[factors.length];
      restartFrom(0);
    }

    private void restartFrom(int first) {
      for (int i = first; i < factors.length; i++) {
        cursors[i] = factors[i].cursor();
        isDone |= !advance(i);
      }
    }

    private boolean advance(int factor) {
      Value item = cursors[factor].next();
      if (item != null) {
        values[factor] = item;
      }
      return item != null;
    }

    @Override
    public @Nullable Value next() {
      if (isDone) {
        return null;
      }
      EvaluationException.throwIfInterrupted();
      Value function = Value.function(domain, Sets.copy(values, values.length));
      int moved = factors.length - 1;
      while (moved >= 0 && !advance(moved)) {
        moved--;
      }
      if (moved < 0) {
        isDone = true;
      } else {
        restartFrom(moved + 1);
      }
      return function;
    }
  }
}
