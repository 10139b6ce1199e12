package dev.lockstep.prover.internal.smt;

import dev.lockstep.prover.internal.smt.Expr.Op;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Writes one query in SMT-LIB. Symbols are named in the order in which they occur in the query. The
 * text of the query therefore does not depend on anything else that was translated, and neither
 * does the solver's answer. This class is not thread-safe.
 */
public final class SmtScript {
  private final Function<Expr, List<List<Expr>>> triggers;
  private final Map<Object, String> names = new HashMap<>();
  private final Map<String, Integer> nameCounts = new HashMap<>();
  private final Set<Sort> sorts = new LinkedHashSet<>();
  private final Set<Expr> atoms = new LinkedHashSet<>();
  private final Set<Object> schemas = new HashSet<>();
  private int witnessCost;
  private boolean hasPagedKeys;
  private final StringBuilder declarations = new StringBuilder();
  private final StringBuilder assertions = new StringBuilder();

  /** Creates a script that lets the solver choose the triggers. */
  public SmtScript() {
    this(quantifier -> List.of());
  }

  /**
   * Creates a script in which {@code triggers} supplies the alternative triggers for each universal
   * quantifier.
   */
  public SmtScript(Function<Expr, List<List<Expr>>> triggers) {
    this.triggers = triggers;
  }

  /**
   * Returns the given formulas, followed by the definitions of all symbols that they use, directly
   * or indirectly.
   */
  public static List<Expr> withDefinitions(List<Expr> formulas) {
    List<Expr> all = new ArrayList<>(formulas);
    Set<Symbol> seen = new HashSet<>();
    for (int i = 0; i < all.size(); i++) {
      for (Expr term : all.get(i).subterms()) {
        if (term.label() instanceof Symbol symbol
            && seen.add(symbol)
            && !symbol.definition().isTrue()) {
          all.add(symbol.definition());
        }
      }
    }
    return all;
  }

  /**
   * Asserts the formulas, and gives the weight {@code cost} to each of their universal quantifiers
   * that has an existential one inside. A cost of 0 leaves the weight to the solver.
   */
  public SmtScript assume(List<Expr> formulas, int cost) {
    witnessCost = cost;
    assume(formulas);
    witnessCost = 0;
    return this;
  }

  /** Returns whether a script gives a weight to some quantifier. */
  public static boolean hasWitnessCosts(String script) {
    return script.contains(" :weight ");
  }

  /** Asserts the formulas. */
  public SmtScript assume(List<Expr> formulas) {
    for (Expr formula : formulas) {
      assertions.append("(assert ");
      write(formula, assertions);
      assertions.append(")\n");
    }
    return this;
  }

  /** Returns the text of a term, and declares the symbols that occur in it. */
  public String text(Expr term) {
    StringBuilder text = new StringBuilder();
    write(term, text);
    return text.toString();
  }

  /** Returns the whole query, which ends with {@code (check-sat)}. */
  public String query(AxiomSchemas.Strength strength) {
    StringBuilder out = new StringBuilder("(set-logic ALL)\n");
    sorts.forEach(sort -> out.append("(declare-sort ").append(sort.name()).append(" 0)\n"));
    sorts.stream()
        .filter(sort -> !sort.components().isEmpty())
        .forEach(
            sort ->
                out.append(
                    SumSchemas.isWeighting(sort)
                        ? SumSchemas.of(sort, strength)
                        : AxiomSchemas.ofSets(sort, strength)));
    if (schemas.contains("remainder")) {
      out.append(AxiomSchemas.ofRemainders(strength));
    }
    if (schemas.contains("isString")) {
      out.append("(declare-fun isString (Atom) Bool)\n");
    }
    if (schemas.contains("quotient")) {
      out.append(AxiomSchemas.ofQuotients(strength, hasPagedKeys));
    }
    out.append(declarations);
    if (atoms.size() > 1) {
      out.append(
          atoms.stream()
              .map(names::get)
              .collect(Collectors.joining(" ", "(assert (distinct ", "))\n")));
    }
    if (schemas.contains("isString")) {
      atoms.forEach(
          atom ->
              out.append(
                  "(assert (= (isString %s) %s))\n"
                      .formatted(names.get(atom), AxiomSchemas.isString(atom))));
    }
    return out.append(assertions).append("(check-sat)\n").toString();
  }

  private void write(Expr term, StringBuilder out) {
    switch (term.op()) {
      case LITERAL -> out.append(literal(term));
      case VARIABLE ->
          out.append(
              term.label() instanceof Quantifiers.BoundName(int height, int index)
                  ? "?" + term.sort().name() + "." + height + "." + index
                  : declare(term, "some", List.of(), term.sort()));
      case FORALL, EXISTS, LAMBDA -> binder(term, out);
      case TRIGGERED -> write(term.operand(0), out);
      default -> {
        hasPagedKeys |= isPagedAccess(term);
        out.append(term.operands().isEmpty() ? "" : "(").append(operator(term));
        for (Expr operand : term.operands()) {
          write(operand, out.append(' '));
        }
        out.append(term.operands().isEmpty() ? "" : ")");
      }
    }
  }

  /** Returns whether a term applies a function to a number and to a quotient of that number. */
  private static boolean isPagedAccess(Expr term) {
    return term.op() == Op.APPLY
        && term.operands().stream()
            .anyMatch(page -> page.op() == Op.DIV && term.operands().contains(page.operand(0)));
  }

  private String literal(Expr term) {
    if (term.sort().equals(Sort.ATOM)) {
      atoms.add(term);
      return declare(term, "is." + term.label(), List.of(), Sort.ATOM);
    }
    return term.label() instanceof BigInteger n && n.signum() < 0
        ? "(- " + n.negate() + ")"
        : term.label().toString();
  }

  private String operator(Expr term) {
    return switch (term.op()) {
      case APPLY ->
          declare(term.label(), term.label().toString(), Expr.sorts(term.operands()), term.sort());
      case SCHEMA -> {
        schemas.add(term.label());
        yield term.label().toString();
      }
      case DIV -> {
        schemas.add("quotient");
        yield "quotient";
      }
      case EQ -> "=";
      case AT_MOST -> "<=";
      case SUM -> "+";
      case TIMES -> "*";
      default -> term.op().name().toLowerCase(Locale.ROOT);
    };
  }

  private void binder(Expr term, StringBuilder out) {
    out.append('(').append(operator(term)).append(" (");
    term.bound()
        .forEach(
            variable ->
                out.append('(')
                    .append(text(variable))
                    .append(' ')
                    .append(sort(variable.sort()))
                    .append(')'));
    List<List<Expr>> patterns =
        term.body().op() == Op.TRIGGERED
            ? List.of(List.of(term.body().operand(1)))
            : term.op() == Op.FORALL ? triggers.apply(term) : List.of();
    write(term.body(), out.append(patterns.isEmpty() ? ") " : ") (! "));
    for (List<Expr> pattern : patterns) {
      out.append(
          pattern.stream().map(this::text).collect(Collectors.joining(" ", " :pattern (", ")")));
    }
    if (witnessCost > 0
        && !patterns.isEmpty()
        && term.subterms().stream().anyMatch(part -> part.op() == Op.EXISTS)) {
      out.append(" :weight ").append(witnessCost);
    }
    out.append(patterns.isEmpty() ? ")" : "))");
  }

  private String declare(Object key, String wanted, List<Sort> parameters, Sort sort) {
    String name = names.get(key);
    if (name == null) {
      // The dollar sign avoids clashes with the solver's own names. The tilde separates symbols
      // that have the same name.
      String plain = "$" + wanted.replaceAll("[^A-Za-z0-9.!]", "_");
      int count = nameCounts.merge(plain, 1, Integer::sum);
      name = count == 1 ? plain : plain + "~" + count;
      names.put(key, name);
      String signature = parameters.stream().map(this::sort).collect(Collectors.joining(" "));
      declarations.append("(declare-fun " + name + " (" + signature + ") " + sort(sort) + ")\n");
    }
    return name;
  }

  private String sort(Sort sort) {
    if (!sort.equals(Sort.BOOL) && !sort.equals(Sort.INT) && sorts.add(sort)) {
      sort.components().forEach(this::sort);
    }
    return sort.name();
  }
}
