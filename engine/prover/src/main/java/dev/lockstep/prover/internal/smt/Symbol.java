package dev.lockstep.prover.internal.smt;

import static dev.lockstep.prover.internal.smt.Logic.TRUE;

import dev.lockstep.prover.internal.smt.Expr.Op;
import java.util.List;
import java.util.function.Function;

/**
 * An uninterpreted function symbol. Symbols are compared by identity; the name only makes scripts
 * readable.
 */
public final class Symbol {
  private final String name;
  private final List<Sort> parameters;
  private final Sort sort;
  private final boolean rigid;
  private final Expr definition;

  /** Creates an unconstrained function. A rigid function does not depend on the state. */
  public Symbol(String name, List<Sort> parameters, Sort sort, boolean rigid) {
    this(name, parameters, sort, rigid, self -> TRUE);
  }

  /**
   * Creates a function with a definition, which is a closed formula that every script that uses the
   * function asserts. For every interpretation of the other symbols in the definition, some
   * function must satisfy it.
   */
  public Symbol(
      String name,
      List<Sort> parameters,
      Sort sort,
      boolean rigid,
      Function<Symbol, Expr> definition) {
    this.name = name;
    this.parameters = List.copyOf(parameters);
    this.sort = sort;
    this.rigid = rigid;
    this.definition = definition.apply(this);
  }

  /**
   * Returns the application of this function. The arguments must have the sorts of the parameters.
   */
  public Expr of(List<Expr> arguments) {
    if (!Expr.sorts(arguments).equals(parameters)) {
      throw new IllegalArgumentException(name + " takes " + parameters + ", not " + arguments);
    }
    return new Expr(Op.APPLY, this, sort, arguments);
  }

  public Expr of(Expr... arguments) {
    return of(List.of(arguments));
  }

  public List<Sort> parameters() {
    return parameters;
  }

  public boolean isRigid() {
    return rigid;
  }

  public Expr definition() {
    return definition;
  }

  @Override
  public String toString() {
    return name;
  }
}
