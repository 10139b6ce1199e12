package dev.lockstep.evaluator.internal.liveness;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A temporal formula over numbered {@link Propositions}, in negation normal form. Equality is
 * structural. Instances are immutable and thread-safe.
 */
public final class LtlFormula {

  enum Kind {
    PROPOSITION,
    NEGATION,
    AND,
    OR,
    ALWAYS,
    EVENTUALLY
  }

  public static final LtlFormula TRUE = new LtlFormula(Kind.AND, -1);
  public static final LtlFormula FALSE = new LtlFormula(Kind.OR, -1);

  final Kind kind;
  final LtlFormula[] parts;

  /** Whether this formula has no temporal operator, so that a single step decides it. */
  final boolean isPropositional;

  private final int proposition;
  private final int hash;

  private LtlFormula(Kind kind, int proposition, LtlFormula... parts) {
    this.kind = kind;
    this.proposition = proposition;
    this.parts = parts;
    boolean propositional = kind != Kind.ALWAYS && kind != Kind.EVENTUALLY;
    for (LtlFormula part : parts) {
      propositional &= part.isPropositional;
    }
    this.isPropositional = propositional;
    this.hash = 31 * (31 * Arrays.hashCode(parts) + proposition) + kind.name().hashCode();
  }

  public static LtlFormula proposition(int number) {
    return new LtlFormula(Kind.PROPOSITION, number);
  }

  public static LtlFormula and(List<LtlFormula> conjuncts) {
    return junction(Kind.AND, conjuncts);
  }

  public static LtlFormula or(List<LtlFormula> disjuncts) {
    return junction(Kind.OR, disjuncts);
  }

  private static LtlFormula junction(Kind kind, List<LtlFormula> operands) {
    List<LtlFormula> flat = new ArrayList<>();
    for (LtlFormula operand : operands) {
      flat.addAll(operand.operands(kind));
    }
    return flat.size() == 1
        ? flat.getFirst()
        : new LtlFormula(kind, -1, flat.toArray(new LtlFormula[0]));
  }

  public LtlFormula always() {
    return kind == Kind.ALWAYS ? this : new LtlFormula(Kind.ALWAYS, -1, this);
  }

  public LtlFormula eventually() {
    return kind == Kind.EVENTUALLY ? this : new LtlFormula(Kind.EVENTUALLY, -1, this);
  }

  public LtlFormula not() {
    LtlFormula[] negated = new LtlFormula[parts.length];
    for (int i = 0; i < parts.length; i++) {
      negated[i] = parts[i].not();
    }
    Kind dual =
        switch (kind) {
          case PROPOSITION -> Kind.NEGATION;
          case NEGATION -> Kind.PROPOSITION;
          case AND -> Kind.OR;
          case OR -> Kind.AND;
          case ALWAYS -> Kind.EVENTUALLY;
          case EVENTUALLY -> Kind.ALWAYS;
        };
    return new LtlFormula(dual, proposition, negated);
  }

  /**
   * Returns the conjuncts or disjuncts of this formula. If the formula is not a junction of the
   * given kind, it is its own only operand.
   */
  List<LtlFormula> operands(Kind junction) {
    return kind == junction ? List.of(parts) : List.of(this);
  }

  LtlFormula body() {
    return parts[0];
  }

  /** Returns whether this formula holds on a run in which every step has the given label. */
  boolean holds(BitSet label) {
    if (proposition >= 0) {
      return label.get(proposition) == (kind == Kind.PROPOSITION);
    }
    boolean decisive = kind == Kind.OR;
    for (LtlFormula part : parts) {
      if (part.holds(label) == decisive) {
        return decisive;
      }
    }
    return !decisive;
  }

  /**
   * Returns whether this formula has a conjunct {@code []P} that a step with the given label
   * violates. No run with such a step satisfies the formula.
   */
  public boolean excludes(BitSet label) {
    for (LtlFormula conjunct : operands(Kind.AND)) {
      if (conjunct.kind == Kind.ALWAYS
          && conjunct.body().isPropositional
          && !conjunct.body().holds(label)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the part of this formula that a finite prefix of a run can make true, whatever follows
   * the prefix. The result implies this formula, and is {@link #FALSE} if there is no such part.
   */
  public LtlFormula finitePart() {
    List<LtlFormula> finite = Arrays.stream(parts).map(LtlFormula::finitePart).toList();
    return switch (kind) {
      case PROPOSITION, NEGATION -> this;
      case ALWAYS -> FALSE;
      case EVENTUALLY -> finite.contains(FALSE) ? FALSE : finite.getFirst().eventually();
      case AND -> finite.contains(FALSE) ? FALSE : and(finite);
      case OR -> or(finite);
    };
  }

  /** Returns whether a formula is this one or occurs in it. */
  boolean contains(LtlFormula other) {
    for (LtlFormula part : parts) {
      if (part.contains(other)) {
        return true;
      }
    }
    return equals(other);
  }

  void addPropositionsTo(BitSet propositions) {
    if (proposition >= 0) {
      propositions.set(proposition);
    }
    for (LtlFormula part : parts) {
      part.addPropositionsTo(propositions);
    }
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof LtlFormula that
        && hash == that.hash
        && kind == that.kind
        && proposition == that.proposition
        && Arrays.equals(parts, that.parts);
  }

  @Override
  public int hashCode() {
    return hash;
  }

  @Override
  public String toString() {
    return kind + (proposition >= 0 ? " " + proposition : Arrays.toString(parts));
  }
}
