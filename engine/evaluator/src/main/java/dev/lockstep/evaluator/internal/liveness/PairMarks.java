package dev.lockstep.evaluator.internal.liveness;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Numbers the {@link StreettPair}s of all cases of a formula, and caches their values for each
 * label of a graph. The cases share the fairness conditions, which are thus evaluated only once for
 * a label. This class is thread-safe.
 */
final class PairMarks {

  /**
   * The numbers of the Streett pairs whose request is true of a step, and of those whose response
   * is true of it.
   */
  record Marks(BitSet requests, BitSet responses) {}

  private final StateGraph graph;
  private final List<StreettPair> pairs = new ArrayList<>();
  private final Map<LtlFormula, Integer> numbers = new HashMap<>();

  /** The cache. Threads may race on an entry, because marks are complete before they are stored. */
  private final Marks[] marksOfLabel;

  /** Numbers the conjuncts of the given formulas that are Streett pairs. */
  PairMarks(StateGraph graph, List<LtlFormula> formulas) {
    this.graph = graph;
    this.marksOfLabel = new Marks[graph.labels()];
    for (LtlFormula formula : formulas) {
      for (LtlFormula conjunct : formula.operands(LtlFormula.Kind.AND)) {
        StreettPair pair = numbers.containsKey(conjunct) ? null : StreettPair.of(conjunct);
        if (pair != null) {
          numbers.put(conjunct, pairs.size());
          pairs.add(pair);
        }
      }
    }
  }

  boolean isPair(LtlFormula conjunct) {
    return numbers.containsKey(conjunct);
  }

  int number(LtlFormula pair) {
    return Objects.requireNonNull(numbers.get(pair));
  }

  /** Returns whether the response of a pair is false, so that no accepted loop has its request. */
  boolean isUnanswerable(int pair) {
    return pairs.get(pair).response().equals(LtlFormula.FALSE);
  }

  Marks of(int label) {
    Marks known = marksOfLabel[label];
    return known != null ? known : mark(label);
  }

  private Marks mark(int label) {
    BitSet propositions = graph.label(label);
    long[] requests = new long[Math.ceilDiv(pairs.size(), Long.SIZE)];
    long[] responses = new long[requests.length];
    for (int i = 0; i < pairs.size(); i++) {
      StreettPair pair = pairs.get(i);
      requests[i / Long.SIZE] |= pair.request().holds(propositions) ? 1L << i : 0;
      responses[i / Long.SIZE] |= pair.response().holds(propositions) ? 1L << i : 0;
    }
    Marks marks = new Marks(BitSet.valueOf(requests), BitSet.valueOf(responses));
    marksOfLabel[label] = marks;
    return marks;
  }
}
