package dev.lockstep.prover.internal.lemma;

import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.prover.internal.formula.Formula;
import dev.lockstep.tlc.internal.term.Term;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The quantifiers (slots) of a lemma, together with all literals over their names. A <em>row</em>
 * is the bit set of the literals that hold in one state, for one value of each bound name. If no
 * row of a reachable state contains all of some literals, the negation of their conjunction is a
 * lemma.
 *
 * <p>A search can have millions of rows with thousands of literals each. A row therefore only
 * refers to the bits of its parts, which an {@link Observation} shares among many rows and
 * templates.
 */
final class Template {

  /** The number of bindings beyond which a state gives no further rows. */
  private static final int MAX_BINDINGS = 1_000;

  private static final int LITERAL_COST = 10;
  private static final int SLOT_COST = 2;
  private static final int SIMPLE_ATOM_COST = 1;

  /** The extra cost of a literal that makes the lemma claim that something exists. */
  private static final int EXISTENCE_COST = 5;

  /**
   * The extra cost of a premise about the size of a set. A lemma with such a premise often holds
   * only because the instances are small, and the solver can rarely refute it.
   */
  private static final int COUNTING_COST = 15;

  /**
   * The literals of a group, applied to some of the slots.
   *
   * @param index the position of this part in a row
   * @param offset the number of its first literal
   */
  private record Part(AtomGroup group, List<Integer> slots, int index, int offset) {}

  private final List<Range> ranges;
  private final List<Part> parts = new ArrayList<>();
  private final List<Part> partOfLiteral = new ArrayList<>();
  private final int words;
  private final List<long[][]> rows = new ArrayList<>();
  private final Set<Long> known = new HashSet<>();
  private int absorbed;

  Template(List<Range> ranges, Vocabulary vocabulary) {
    this.ranges = ranges;
    for (int subset = 0; subset < (1 << ranges.size()); subset++) {
      List<Integer> slots = BitSet.valueOf(new long[] {subset}).stream().boxed().toList();
      if (slots.size() <= Vocabulary.MAX_ATOM_SLOTS) {
        AtomGroup group = vocabulary.group(slots.stream().map(ranges::get).toList());
        if (group.literals() > 0) {
          parts.add(new Part(group, slots, parts.size(), partOfLiteral.size()));
          partOfLiteral.addAll(Collections.nCopies(group.literals(), parts.getLast()));
        }
      }
    }
    this.words = partOfLiteral.size() / Long.SIZE + 1;
  }

  /** Returns the distinct rows of a list of states that only ever grows. */
  List<long[][]> rowsOfAll(List<Observation> states) {
    for (; absorbed < states.size(); absorbed++) {
      for (long[][] row : rows(states.get(absorbed), false)) {
        if (known.add(hash(row))) {
          rows.add(row);
        }
      }
    }
    return rows;
  }

  private static long hash(long[][] row) {
    long hash = 0;
    for (long[] part : row) {
      for (long word : part) {
        hash = Value.mix(hash + word + 1);
      }
    }
    return hash;
  }

  /** Returns the rows of a state. If {@code sorted}, it omits those that only permute the slots. */
  List<long[][]> rows(Observation state, boolean sorted) {
    int count = Math.min(state.bindings(ranges), MAX_BINDINGS);
    if (count == 0) {
      return List.of();
    }
    int[] sizes = ranges.stream().mapToInt(range -> state.elements(range).size()).toArray();
    long[][][] bits =
        parts.stream().map(one -> state.literals(one.group())).toArray(long[][][]::new);
    List<long[][]> found = new ArrayList<>();
    int[] chosen = new int[sizes.length];
    for (int number = 0; number < count; number++) {
      boolean ascends = true;
      for (int slot = sizes.length - 1, rest = number; slot >= 0; rest /= sizes[slot--]) {
        chosen[slot] = rest % sizes[slot];
        ascends &=
            slot + 1 == sizes.length
                || !ranges.get(slot).equals(ranges.get(slot + 1))
                || chosen[slot] <= chosen[slot + 1];
      }
      if (ascends || !sorted) {
        found.add(row(bits, sizes, chosen));
      }
    }
    return found;
  }

  private long[][] row(long[][][] bits, int[] sizes, int[] chosen) {
    long[][] row = new long[bits.length][];
    for (int i = 0; i < bits.length; i++) {
      Part part = parts.get(i);
      int number = 0;
      for (int k = 0; k < part.slots().size(); k++) {
        int slot = part.slots().get(k);
        number = number * sizes[slot] + chosen[slot];
      }
      row[i] = bits[i][number];
    }
    return row;
  }

  /** Returns a new array with one bit for each literal that a row contains. */
  long[] pack(long[][] row) {
    long[] packed = new long[words];
    for (Part part : parts) {
      int word = part.offset() / Long.SIZE;
      int shift = part.offset() % Long.SIZE;
      long carry = packed[word];
      for (long bits : row[part.index()]) {
        packed[word++] = carry | (bits << shift);
        carry = shift == 0 ? 0 : bits >>> -shift;
      }
      if (carry != 0) {
        packed[word] = carry;
      }
    }
    return packed;
  }

  /** Returns whether one of these rows contains all of these literals. */
  boolean anyHasAll(List<long[][]> someRows, int[] literals) {
    for (long[][] row : someRows) {
      int held = 0;
      while (held < literals.length && has(row, literals[held])) {
        held++;
      }
      if (held == literals.length) {
        return true;
      }
    }
    return false;
  }

  private boolean has(long[][] row, int literal) {
    Part part = partOfLiteral.get(literal);
    return HittingSets.has(row[part.index()], literal - part.offset());
  }

  /** Returns a bit for each literal that reads no variables other than these. */
  long[] literalsOver(BitSet variables) {
    long[] mask = new long[words];
    for (int literal = 0; literal < partOfLiteral.size(); literal++) {
      Part part = partOfLiteral.get(literal);
      BitSet others = (BitSet) part.group().variablesOf(literal - part.offset()).clone();
      others.andNot(variables);
      if (others.isEmpty()) {
        mask[literal >> 6] |= 1L << literal;
      }
    }
    return mask;
  }

  /** Returns a bit for each literal whose atom costs little, such as a plain comparison. */
  long[] simpleLiterals() {
    long[] mask = new long[words];
    for (int literal = 0; literal < partOfLiteral.size(); literal++) {
      Part part = partOfLiteral.get(literal);
      if (part.group().atomOf(literal - part.offset()).cost() <= SIMPLE_ATOM_COST) {
        mask[literal >> 6] |= 1L << literal;
      }
    }
    return mask;
  }

  /** Returns a measure of how complicated the lemma with these literals is. */
  int cost(int[] literals) {
    int cost = SLOT_COST * ranges.size();
    for (int literal : literals) {
      Part part = partOfLiteral.get(literal);
      TypedTerm atom = part.group().atomOf(literal - part.offset());
      boolean claimsExistence =
          atom.formula().unfolded() instanceof Formula.Binder binder
              && (binder.kind() == Term.Binder.Kind.EXISTS) != isPositive(literal);
      cost += LITERAL_COST + atom.cost() + (claimsExistence ? EXISTENCE_COST : 0);
      if (isPositive(literal) && part.group().counts(literal - part.offset())) {
        cost += COUNTING_COST;
      }
    }
    return cost;
  }

  private static boolean isPositive(int literal) {
    return literal % 2 == 0;
  }

  /** Returns the lemma that no binding of the slots makes all these literals true. */
  Formula lemma(int[] literals) {
    Clause clause =
        new Clause(
            IntStream.range(0, ranges.size()).mapToObj(i -> ranges.get(i).bounds(i)).toList());
    for (int literal : literals) {
      Part part = partOfLiteral.get(literal);
      Map<Formula.Local, Formula.Local> names = new HashMap<>();
      for (int i = 0; i < part.slots().size(); i++) {
        names.putAll(part.group().ranges().get(i).renaming(i, part.slots().get(i)));
      }
      clause.forbid(
          part.group().atomOf(literal - part.offset()).renamed(names, 0), isPositive(literal));
    }
    return clause.formula();
  }
}
