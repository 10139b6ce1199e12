package dev.lockstep.prover.internal.smt;

import dev.lockstep.prover.internal.smt.AxiomSchemas.Strength;
import java.util.ArrayList;
import java.util.List;

/**
 * The axiom schemas for sums. A sum is represented by a <em>weighting</em>: a function that gives
 * each element of the set its summand, and all other values 0. A weighting is summable if only
 * finitely many weights differ from 0, and the axioms speak only of such weightings.
 */
public final class SumSchemas {
  private static final String SORT_PREFIX = "WeightsOf";

  private static final String SIGNS =
      """
      (declare-fun weight@ (SORTS SET) Int)
      (declare-fun total@ (SET) Int)
      (declare-fun summable@ (SET) Bool)
      (declare-fun natural@ (SET) Bool)
      (assert (forall ((v SET)) (! (=> (summable@ v) (and
          (=> (> (total@ v) 0) (exists ([x]) (> (weight@ <x> v) 0)))
          (or (and (natural@ v) (>= (total@ v) 0)) (exists ([x]) (< (weight@ <x> v) 0)))))
        :pattern ((total@ v)))))
      ; If no summand is negative, none exceeds the sum.
      (assert (forall ((v SET) [x]) (! (=> (and (summable@ v) (natural@ v)) (<= (weight@ <x> v) (total@ v)))
        :pattern ((weight@ <x> v) (total@ v)))))
      """;

  private static final String DIFFERENCES =
      """
      ; The greater of two sums has a greater summand.
      (assert (forall ((v SET) (w SET)) (! (=> (and (summable@ v) (summable@ w) (> (total@ v) (total@ w)))
          (exists ([x]) (> (weight@ <x> v) (weight@ <x> w))))
        :pattern ((total@ v) (total@ w)))))
      ; If two sums differ in only one summand, they differ by as much as it does.
      (assert (forall ((v SET) (w SET)) (! (=> (and (summable@ v) (summable@ w) (distinct v w) (>= (total@ v) (total@ w)))
        (or (and (= (total@ v) (total@ w))
                 (forall ([z]) (! (= (weight@ <z> v) (weight@ <z> w)) :pattern ((weight@ <z> v) (weight@ <z> w)))))
          (exists ([x]) (and (distinct (weight@ <x> v) (weight@ <x> w))
            (or (and (= (- (total@ v) (total@ w)) (- (weight@ <x> v) (weight@ <x> w)))
                     (forall ([z]) (! (=> {x#z} (= (weight@ <z> v) (weight@ <z> w))) :pattern ((weight@ <z> v) (weight@ <z> w)))))
              (exists ([y]) (and {x#y} (distinct (weight@ <y> v) (weight@ <y> w)))))))))
        :pattern ((total@ v) (total@ w)))))
      """;

  private static final String SPLITS =
      """
      ; A sum of sums is the sum of the added summands.
      (assert (forall ((u SET) (v SET) (w SET))
        (! (=> (and (summable@ u) (summable@ v) (summable@ w) (distinct (total@ u) (+ (total@ v) (total@ w))))
          (exists ([x]) (distinct (weight@ <x> u) (+ (weight@ <x> v) (weight@ <x> w)))))
        :pattern ((total@ u) (total@ v) (total@ w)))))
      """;

  private SumSchemas() {}

  /** Returns the sort of the weightings of tuples with the given components. */
  public static Sort weightingsOf(List<Sort> components) {
    return new Sort(SORT_PREFIX + Sort.setOf(components).name(), components);
  }

  public static Expr weight(List<Expr> components, Expr weighting) {
    List<Expr> operands = new ArrayList<>(components);
    operands.add(weighting);
    return AxiomSchemas.ofSet("weight", Sort.INT, operands);
  }

  public static Expr total(Expr weighting) {
    return AxiomSchemas.ofSet("total", Sort.INT, List.of(weighting));
  }

  public static Expr summable(Expr weighting) {
    return AxiomSchemas.ofSet("summable", Sort.BOOL, List.of(weighting));
  }

  static boolean isWeighting(Sort sort) {
    return sort.name().startsWith(SORT_PREFIX);
  }

  static String of(Sort sort, Strength strength) {
    return AxiomSchemas.instantiate(
        switch (strength) {
          case BASIC -> SIGNS;
          case QUORUMS, PAIRS -> SIGNS + DIFFERENCES;
          case SIZES, ALL, TRIPLES, UNIONS -> SIGNS + DIFFERENCES + SPLITS;
        },
        sort);
  }
}
