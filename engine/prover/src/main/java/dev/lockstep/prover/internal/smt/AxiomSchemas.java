package dev.lockstep.prover.internal.smt;

import dev.lockstep.prover.internal.smt.Expr.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The axiom schemas for the cardinality of sets and for remainders. Each axiom has its side
 * conditions as premises, so the solver must prove them wherever it uses the axiom.
 */
public final class AxiomSchemas {

  /**
   * The selection of axioms that a script includes, from fewest to most. Axioms that introduce new
   * elements slow the solver down.
   */
  public enum Strength {
    BASIC,
    QUORUMS,
    SIZES,
    ALL,
    /** Compares the sizes of any two sets, including the finite bounds of the spec. */
    PAIRS,
    /** Also relates any three sets, as majorities of a set in the state require. */
    TRIPLES,
    /** Also bounds the size of unions, and of the intersection of two quorums. */
    UNIONS;

    /** Returns whether a script also includes the relevant {@link SchemaInstance}s. */
    public boolean usesInstances() {
      return compareTo(PAIRS) >= 0;
    }
  }

  private static final String SETS =
      """
      (declare-fun member@ (SORTS SET) Bool)
      (declare-fun size@ (SET) Int)
      (declare-fun finite@ (SET) Bool)
      (declare-fun constant@ (SET) Bool)
      (declare-fun subset@ (SET SET) Bool)
      ; No size is negative; that of an infinite set is never used, and taken to be 0.
      (assert (forall ((s SET)) (! (>= (size@ s) 0) :pattern ((size@ s)))))
      (assert (forall ((s SET) [x]) (! (=> (and (finite@ s) (member@ <x> s)) (>= (size@ s) 1))
        :pattern ((member@ <x> s) (finite@ s)))))
      """;

  private static final String SUBSETS =
      """
      (assert (forall ((s SET) (u SET)) (! (or (subset@ s u) (exists ([x]) (and (member@ <x> s) (not (member@ <x> u)))))
        :pattern ((subset@ s u)))))
      """;

  private static final String QUORUMS =
      SUBSETS
          + """
          ; Two subsets that together are larger than their finite superset intersect.
          (assert (forall ((s SET) (t SET) (u SET))
            (! (=> (and (finite@ u) (subset@ s u) (subset@ t u) (> (+ (size@ s) (size@ t)) (size@ u)))
                   (exists ([x]) (and (member@ <x> s) (member@ <x> t))))
            :pattern ((size@ s) (size@ t) (SUPERSET u)))))
          """;

  private static final String SIZES =
      """
      (assert (forall ((s SET)) (! (=> (> (size@ s) 0) (exists ([x]) (member@ <x> s))) :pattern ((size@ s)))))
      ; A subset of a finite set is finite and no larger, and smaller if it lacks an element.
      (assert (forall ((s SET) (u SET))
        (! (=> (and (finite@ u) (subset@ s u)) (and (finite@ s) (<= (size@ s) (size@ u))))
        :pattern ((size@ s) (size@ u)))))
      (assert (forall ((s SET) (u SET) [x])
        (! (=> (and (finite@ u) (subset@ s u) (member@ <x> u) (not (member@ <x> s))) (< (size@ s) (size@ u)))
        :pattern ((subset@ s u) (member@ <x> u)) :pattern ((subset@ s u) (member@ <x> s)))))
      """;

  private static final String NEIGHBOURS =
      """
      ; A set that is larger than a finite one by two has two elements that this one lacks.
      (assert (forall ((s SET) (t SET)) (! (=> (and (finite@ t) (> (size@ s) (+ (size@ t) 1)))
          (exists ([x] [y]) (and {x#y}
            (member@ <x> s) (member@ <y> s) (not (member@ <x> t)) (not (member@ <y> t)))))
        :pattern ((size@ s) (size@ t)))))
      """;

  private static final String COUNTED =
      """
      (assert (forall ((s SET)) (! (=> (> (size@ s) 0) (finite@ s)) :pattern ((size@ s)))))
      """;

  // The predicate gives each pair of sets one common element, and not one for each superset.
  private static final String MAJORITIES =
      """
      (declare-fun meet@ (SET SET) Bool)
      (assert (forall ((s SET) (t SET)) (! (=> (meet@ s t) (exists ([x]) (and (member@ <x> s) (member@ <x> t))))
        :pattern ((meet@ s t)))))
      (assert (forall ((s SET) (t SET) (u SET))
        (! (=> (and (> (+ (size@ s) (size@ t)) (size@ u)) (finite@ u) (subset@ s u) (subset@ t u)) (meet@ s t))
        :pattern ((size@ s) (size@ t) (size@ u)))))
      """;

  private static final String UNIONS =
      """
      ; A set that is larger than two finite sets together has an element that both lack.
      (assert (forall ((s SET) (t SET) (u SET))
        (! (=> (and (> (size@ u) (+ (size@ s) (size@ t))) (finite@ s) (finite@ t))
               (exists ([x]) (and (member@ <x> u) (not (member@ <x> s)) (not (member@ <x> t)))))
        :pattern ((size@ s) (size@ t) (size@ u)))))
      ; Two subsets that overlap in more elements than a set has share an element outside that set.
      (assert (forall ((s SET) (t SET) (u SET) (f SET))
        (! (=> (and (> (+ (size@ s) (size@ t)) (+ (size@ u) (size@ f))) (finite@ u) (finite@ f) (subset@ s u) (subset@ t u))
               (exists ([x]) (and (member@ <x> s) (member@ <x> t) (not (member@ <x> f)))))
        :pattern ((size@ s) (size@ t) (size@ u) (constant@ u) (size@ f)))))
      """;

  private static final String REMAINDERS =
      """
      (declare-fun remainder (Int Int) Int)
      (assert (forall ((a Int) (n Int)) (! (=> (> n 0) (and (<= 0 (remainder a n)) (< (remainder a n) n)
          (=> (and (<= 0 a) (< a n)) (= (remainder a n) a))
          (=> (and (<= n a) (< a (* 2 n))) (= (remainder a n) (- a n)))))
        :pattern ((remainder a n)))))
      (assert (forall ((a Int) (b Int) (n Int))
        (! (=> (and (< a b) (<= b (+ a n))) (= (= (remainder a n) (remainder b n)) (= b (+ a n))))
        :pattern ((remainder a n) (remainder b n)))))
      """;

  private static final String EXACT_REMAINDERS =
      """
      (assert (forall ((a Int) (n Int)) (! (=> (> n 0) (= (remainder a n) (mod a n))) :pattern ((remainder a n)))))
      """;

  private AxiomSchemas() {}

  public static Expr member(List<Expr> components, Expr set) {
    List<Expr> operands = new ArrayList<>(components);
    operands.add(set);
    return ofSet("member", Sort.BOOL, operands);
  }

  public static Expr size(Expr set) {
    return ofSet("size", Sort.INT, List.of(set));
  }

  public static Expr finite(Expr set) {
    return ofSet("finite", Sort.BOOL, List.of(set));
  }

  /**
   * Returns a formula that is always true. Its occurrence lets the solver use the set as the
   * superset in the quorum axiom.
   */
  public static Expr constant(Expr set) {
    return ofSet("constant", Sort.BOOL, List.of(set));
  }

  public static Expr isString(Expr atom) {
    return atom.op() == Op.LITERAL
        ? Logic.truth(atom.label() instanceof String)
        : new Expr(Op.SCHEMA, "isString", Sort.BOOL, List.of(atom));
  }

  /** Returns whether a script counts or sums the elements of some set. */
  public static boolean countsIn(String script) {
    return script.contains("(declare-fun size.") || script.contains("(declare-fun total.");
  }

  public static boolean isRemainder(Expr term) {
    return term.op() == Op.SCHEMA && term.label().equals("remainder");
  }

  static Expr remainder(Expr a, Expr divisor) {
    return new Expr(Op.SCHEMA, "remainder", Sort.INT, List.of(a, divisor));
  }

  static Expr ofSet(String name, Sort sort, List<Expr> operands) {
    return new Expr(Op.SCHEMA, name + "." + operands.getLast().sort().name(), sort, operands);
  }

  static String ofRemainders(Strength strength) {
    return strength == Strength.ALL ? REMAINDERS + EXACT_REMAINDERS : REMAINDERS;
  }

  /**
   * Returns the declaration of {@code \div}. If quotients select pages, as in {@code f[k \div
   * n][k]}, most attempts leave them uninterpreted, because their values rarely matter and each of
   * them slows the arithmetic down.
   */
  static String ofQuotients(Strength strength, boolean selectPages) {
    return selectPages && strength.compareTo(Strength.ALL) < 0
        ? "(declare-fun quotient (Int Int) Int)\n"
        : "(define-fun quotient ((a Int) (n Int)) Int (div a n))\n";
  }

  static String ofSets(Sort sort, Strength strength) {
    String text =
        switch (strength) {
          case BASIC -> SETS;
          case QUORUMS -> SETS + QUORUMS.replace("SUPERSET", "constant@");
          case SIZES -> SETS + QUORUMS.replace("SUPERSET", "constant@") + SIZES;
          case ALL -> SETS + QUORUMS.replace("SUPERSET", "size@") + SIZES + NEIGHBOURS;
          case PAIRS -> SETS + SUBSETS + SIZES + NEIGHBOURS + COUNTED;
          case TRIPLES -> SETS + SUBSETS + SIZES + NEIGHBOURS + COUNTED + MAJORITIES;
          case UNIONS -> SETS + SUBSETS + SIZES + COUNTED + MAJORITIES + UNIONS;
        };
    return instantiate(text, sort);
  }

  /**
   * Fills in a schema for a sort. In the schema, {@code [x]} declares the components of an element,
   * {@code <x>} lists them, and <code>{x#y}</code> says that two elements differ.
   */
  static String instantiate(String schema, Sort sort) {
    String text = schema;
    List<String> elements = List.of("x", "y", "z");
    for (String element : elements) {
      text =
          text.replace(
                  "[" + element + "]",
                  each(sort, i -> "(" + element + i + " " + sort.components().get(i).name() + ")"))
              .replace("<" + element + ">", each(sort, i -> element + i));
      for (String other : elements) {
        String differences = each(sort, i -> "(distinct " + element + i + " " + other + i + ")");
        text = text.replace("{" + element + "#" + other + "}", "(or false " + differences + ")");
      }
    }
    return text.replace("SORTS", each(sort, i -> sort.components().get(i).name()))
        .replace("SET", sort.name())
        .replace("@", "." + sort.name());
  }

  private static String each(Sort sort, Function<Integer, String> component) {
    return IntStream.range(0, sort.components().size())
        .boxed()
        .map(component)
        .collect(Collectors.joining(" "));
  }
}
