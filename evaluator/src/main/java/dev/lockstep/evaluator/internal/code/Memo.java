package dev.lockstep.evaluator.internal.code;

import org.jspecify.annotations.Nullable;
import java.util.function.Supplier;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.Value;

/**
 * Remembers the values of a node by a hash of the slots that it reads. Most expressions read few
 * variables, and these have few values however many states there are.
 *
 * <p>The table is direct-mapped, and a new entry replaces the old one. After as many misses as it
 * has entries, it is reviewed: it grows while misses are frequent, shrinks to what the budget
 * allows, and keeps only the last value for a while if it saves less than it costs.
 */
final class Memo extends Node {

  private static final int MAX_SIZE = 1 << Integer.getInteger("mb", 14);
  
/** A table that has to be larger than this gets the finer key, if there is one. */
private static final int MAX_COARSE_SIZE = Integer.getInteger("cs", 1024);

/** A finer key pays if the node costs this much for each of its inputs. */
private static final int INPUT_COST = Integer.getInteger("ic", 6);

private static final int GROWTH = 4;
  private static final int ENTRY_BYTES = 12;

  /** What a look into a large table costs, in the units of {@link Term#cost}. */
  private static final int LOOKUP_COST = Integer.getInteger("lc", 8);

  /** Parts of the node have memos, too, so a hit seldom saves more than this. */
  private static final int MAX_SAVING = Integer.getInteger("ms", 60);

  /** With so many hits for each miss, a larger table would not pay. */
  private static final int ENOUGH_HITS = Integer.getInteger("eh", 32);

  private static final long ODD = 0x9E3779B97F4A7C15L;
  private static final Value[] NO_VALUES = {};

  private final Node node;
  private final int[] slots;
  private final int cost;
  private final MemoBudget budget;

  /** A boolean is kept in the lowest bit of its key, and needs no second array. */
  private final boolean isBoolean;

  /** Gives the parts of the slots that the node reads; null once it was asked. */
private @Nullable Supplier<Input[]> finer;

/** What the key is made of instead of the slots. */
private Input @Nullable [] inputs;

private Input @Nullable [] foundInputs;
private long[] keys = new long[1];
  private Value[] values;
  private long hits;
  private long misses;
  private long missesToReview = 1;
  private long storedBytes;
  private long grantedBytes = Long.MAX_VALUE;
  private int pauses;

  Memo(Node node, int[] slots, @Nullable Supplier<Input[]> finer, int cost, boolean isBoolean, MemoBudget budget) {
    this.node = node;
    this.slots = slots; this.finer = finer;
    this.cost = cost;
    this.isBoolean = isBoolean;
    this.budget = budget;
    this.values = isBoolean ? NO_VALUES : new Value[1];
  }

  private long key(Value[] frame) {
 return inputs == null ? key(slots, frame) : key(inputs, frame);
}

/** It begins with another number than the key of slots, whose entries are still in the table. */
private static long key(Input[] inputs, Value[] frame) {
 long key = -ODD;
 for (Input input : inputs) { key = (key ^ (key >>> 29)) * ODD + input.hash(frame); }
 return key;
}

private static long key(int[] slots, Value[] frame) { long key = ODD;
    for (int slot : slots) {
      Value value = frame[slot];
      key = (key ^ (key >>> 29)) * ODD + (value == null ? 0 : value.hash());
    }
    return key;
  }

  private static int place(long key, long[] table) {
    return (int) (key >>> 32) & (table.length - 1);
  }

  @Override
  Value evaluate(Value[] frame) {
    if (isBoolean) {
      return Value.of(test(frame));
    }
    long key = key(frame);
    int place = place(key, keys);
    if (keys[place] == key) {
      hits++;
      return values[place];
    }
    Value value = node.value(frame);
    storedBytes += 4L * value.weight();
    if (++misses > missesToReview || storedBytes > grantedBytes) {
      review();
    }
    place = place(key, keys);
    keys[place] = key;
    values[place] = value;
    return value;
  }

  @Override
  boolean test(Value[] frame) {
    if (!isBoolean) {
      return evaluate(frame).asBoolean();
    }
    long key = key(frame) & ~1L;
    long entry = keys[place(key, keys)];
    if ((entry & ~1L) == key) {
      hits++;
      return (entry & 1) != 0;
    }
    boolean truth = node.test(frame);
    if (++misses > missesToReview) {
      review();
    }
    keys[place(key, keys)] = truth ? key | 1 : key;
    return truth;
  }

  private void review() {
    int size = keys.length;
    int wanted = hits < ENOUGH_HITS * misses ? Math.min(GROWTH * size, MAX_SIZE) : size;
    if (finer != null && wanted > MAX_COARSE_SIZE) {
 Input[] found = finer.get();
 finer = null;
 if (found.length > 0 && cost >= INPUT_COST * found.length) { foundInputs = found; wanted = size; hits = misses; }
}
long entryBytes = ENTRY_BYTES + 2 * storedBytes / misses;
    long granted = budget.exchange(size > 1 ? grantedBytes : 0, wanted * entryBytes);
    int next = Integer.highestOneBit((int) (granted / entryBytes));
    boolean isUseless = next <= size && hits * Math.min(cost, MAX_SAVING) < (hits + misses) * LOOKUP_COST;
    if (isUseless || next <= 1) {
      budget.exchange(granted, 0);
      grantedBytes = Long.MAX_VALUE;
      missesToReview = isUseless ? (16L * size) << Math.min(pauses++, 20) : MAX_SAVING;
      next = 1;
    } else {
      grantedBytes = granted;
      missesToReview = next;
    }
    inputs = next > 1 ? foundInputs : null;
hits = 0; misses = 0;
    storedBytes = 0;
    if (next != size) {
      resize(next);
    }
  }

  private void resize(int size) {
    long[] newKeys = new long[size];
    Value[] newValues = isBoolean ? NO_VALUES : new Value[size];
    for (int i = 0; i < keys.length; i++) {
      if (keys[i] != 0) {
        int place = place(keys[i], newKeys);
        newKeys[place] = keys[i];
        if (!isBoolean) {
          newValues[place] = values[i];
        }
      }
    }
    keys = newKeys;
    values = newValues;
  }
}
