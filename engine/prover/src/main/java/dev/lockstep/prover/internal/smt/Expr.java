package dev.lockstep.prover.internal.smt;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An SMT term or formula in negation normal form. Instances are created by {@link Logic}, {@link
 * Arithmetic} and {@link Quantifiers}. Formulas that differ only in the names of their bound
 * variables are equal. Instances are immutable and thread-safe.
 */
public final class Expr {

  /** The operator at the root of an expression. */
  public enum Op {
    /** A boolean, a number or an atom. Different literals denote different values. */
    LITERAL,
    VARIABLE,
    /** The application of a {@link Symbol}. */
    APPLY,
    /** The application of a function that the {@link AxiomSchemas} declare. */
    SCHEMA,
    NOT,
    AND,
    OR,
    ITE,
    EQ,
    AT_MOST,
    SUM,
    TIMES,
    DIV,
    MOD,
    /**
     * A universal quantifier. As in the next two operators, the operands are the bound variables
     * followed by the body.
     */
    FORALL,
    EXISTS,
    /**
     * A formula with parameters, used only for comparison and instantiation. It never occurs in a
     * script.
     */
    LAMBDA,
    /**
     * A formula with a trigger. The first operand is the formula, and the second is the term whose
     * occurrences make the solver instantiate it.
     */
    TRIGGERED
  }

  private static final AtomicLong VARIABLES = new AtomicLong();

  private final Op op;
  private final Object label;
  private final Sort sort;
  private final List<Expr> operands;
  private final int hash;
  private final int height;
  private final List<Expr> free;

  /**
   * The cached result of {@link Logic#not}. A race is harmless, because all threads compute equal
   * values.
   */
  @Nullable Expr negation;

  /**
   * An object that this expression shares only with expressions that were found equal to it.
   * Without it, a comparison would visit a shared subterm once for each path that leads to it. A
   * race only causes a comparison to be repeated.
   */
  private @Nullable Object equalityToken;

  Expr(Op op, Sort sort, List<Expr> operands) {
    this(op, "", sort, operands);
  }

  Expr(Op op, Object label, Sort sort, List<Expr> operands) {
    this.op = op;
    this.label = label;
    this.sort = sort;
    this.operands = List.copyOf(operands);
    int mixed = (op.hashCode() * 31 + label.hashCode()) * 31 + this.operands.hashCode();
    mixed = mixed * 31 + sort.name().hashCode();
    this.hash = Integer.rotateLeft(mixed * 0x9E3779B9, 13);
    int highest = label instanceof Quantifiers.BoundName bound ? bound.height() : 0;
    List<Expr> variables = List.of();
    for (int i = 0; i < this.operands.size(); i++) {
      Expr operand = this.operands.get(i);
      highest = Math.max(highest, operand.height);
      variables = union(variables, operand.free);
    }
    if (isBinder()) {
      variables = new ArrayList<>(variables);
      variables.removeAll(bound());
    }
    this.height = highest;
    this.free = op == Op.VARIABLE ? List.of(this) : List.copyOf(variables);
  }

  /** Returns the union of two lists, which is one of them if the other adds nothing. */
  private static List<Expr> union(List<Expr> first, List<Expr> second) {
    if (first.isEmpty()) {
      return second;
    }
    List<Expr> all = null;
    for (int i = 0; i < second.size(); i++) {
      if (!first.contains(second.get(i))) {
        if (all == null) {
          all = new ArrayList<>(first);
        }
        all.add(second.get(i));
      }
    }
    return all == null ? first : all;
  }

  /** Returns a fresh variable. If it remains free, a script treats it as a constant. */
  public static Expr variable(Sort sort) {
    return new Expr(Op.VARIABLE, VARIABLES.incrementAndGet(), sort, List.of());
  }

  public static List<Expr> variables(List<Sort> sorts) {
    return sorts.stream().map(Expr::variable).toList();
  }

  /**
   * Returns the atom for a string, or for any other object, which then represents a model value.
   */
  public static Expr atom(Object name) {
    return new Expr(Op.LITERAL, name, Sort.ATOM, List.of());
  }

  public static List<Sort> sorts(List<Expr> terms) {
    return terms.stream().map(Expr::sort).toList();
  }

  public Op op() {
    return op;
  }

  /** Returns the value of a literal, or the function that is applied. */
  public Object label() {
    return label;
  }

  public Sort sort() {
    return sort;
  }

  public List<Expr> operands() {
    return operands;
  }

  public Expr operand(int index) {
    return operands.get(index);
  }

  public boolean isTrue() {
    return label.equals(true);
  }

  public boolean isFalse() {
    return label.equals(false);
  }

  public boolean isBinder() {
    return op == Op.FORALL || op == Op.EXISTS || op == Op.LAMBDA;
  }

  /** Returns whether this is the application of an uninterpreted function. */
  public boolean isApplication() {
    return op == Op.APPLY || op == Op.SCHEMA;
  }

  public List<Expr> bound() {
    return operands.subList(0, operands.size() - 1);
  }

  public Expr body() {
    return operands.getLast();
  }

  /** Returns the free variables in the order of their first occurrence. */
  public List<Expr> free() {
    return free;
  }

  /**
   * Returns an upper bound on the nesting depth of binders in this expression, or 0 if it has no
   * bound variable.
   */
  public int height() {
    return height;
  }

  /**
   * Returns the operands if the given operator is at the root. Otherwise, returns a list of just
   * this expression.
   */
  public List<Expr> split(Op operator) {
    return op == operator ? operands : List.of(this);
  }

  /** Returns this expression and all its subterms, without duplicates, in pre-order. */
  public Set<Expr> subterms() {
    Set<Expr> all = new LinkedHashSet<>();
    addSubterms(all);
    return all;
  }

  private void addSubterms(Set<Expr> all) {
    if (all.add(this)) {
      operands.forEach(operand -> operand.addSubterms(all));
    }
  }

  /** Returns whether this expression has the same value in all states. */
  public boolean isRigid() {
    return subterms().stream()
        .noneMatch(e -> e.label instanceof Symbol symbol && !symbol.isRigid());
  }

  /**
   * Returns this expression with {@code change} applied to each operand, and simplifies the result.
   * The bound variables of a binder are not changed.
   */
  public Expr map(UnaryOperator<Expr> change) {
    if (isBinder()) {
      return Quantifiers.withBody(this, change.apply(body()));
    }
    List<Expr> next = new ArrayList<>(operands);
    next.replaceAll(change);
    if (next.equals(operands)) {
      return this;
    }
    return switch (op) {
      case NOT -> Logic.not(next.get(0));
      case AND -> Logic.and(next);
      case OR -> Logic.or(next);
      case ITE -> Logic.ite(next.get(0), next.get(1), next.get(2));
      case EQ -> Logic.eq(next.get(0), next.get(1));
      case AT_MOST -> Arithmetic.atMost(next.get(0), next.get(1));
      case SUM -> next.stream().reduce(Arithmetic.ZERO, Arithmetic::plus);
      case TIMES -> Arithmetic.times(next.get(0), next.get(1));
      default -> new Expr(op, label, sort, next);
    };
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other || (other instanceof Expr that && hash == that.hash && matches(that));
  }

  private boolean matches(Expr that) {
    Object own = equalityToken;
    Object theirs = that.equalityToken;
    if (own != null && own.equals(theirs)) {
      return true;
    }
    if (op != that.op
        || !label.equals(that.label)
        || !sort.equals(that.sort)
        || !operands.equals(that.operands)) {
      return false;
    }
    Object shared = theirs != null ? theirs : own != null ? own : new Object();
    equalityToken = shared;
    that.equalityToken = shared;
    return true;
  }

  @Override
  public int hashCode() {
    return hash;
  }

  @Override
  public String toString() {
    return new SmtScript().text(this);
  }
}
