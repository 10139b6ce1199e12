package dev.lockstep.tlc.engine.internal.explanation;

import static dev.lockstep.tlc.engine.internal.TlcNodes.opcode;

import dev.lockstep.tlc.engine.internal.explanation.CauseFinder.Cause;
import dev.lockstep.tlc.engine.internal.reads.ReadScope.BoundExpression;
import dev.lockstep.tlc.engine.internal.syntax.AlgorithmMap;
import dev.lockstep.tlc.engine.internal.syntax.SourceText;
import dev.lockstep.tlc.internal.spec.Conjunct;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.st.Location;
import tlc2.tool.ToolGlobals;

/** Describes formulas as {@link Conjunct}s, with location, text, values, notes and causes. */
final class ConjunctDescriptions {

  /** The maximum length, in characters, of a formula that serves as its own summary. */
  private static final int MAX_SUMMARY_LENGTH = 72;

  /**
   * The maximum number of steps shown of the path to a cause. The last steps are the most useful.
   */
  private static final int MAX_PATH_STEPS = 5;

  private final FormulaEvaluator formulas;
  private final FormulaNotes notes;

  ConjunctDescriptions(FormulaEvaluator formulas) {
    this.formulas = formulas;
    this.notes = new FormulaNotes(formulas);
  }

  /** Describes a formula by its truth value and the given notes, without looking for causes. */
  Conjunct describe(
      BoundExpression formula, boolean truth, List<String> remarks, GuardScore progress) {
    String text = SourceText.of(formula.node());
    var values = NamedValues.all(formulas, formula);
    return conjunct(formula, text, truth, values, remarks, text, progress, List.of());
  }

  /**
   * Describes a false formula with its causes.
   *
   * @param before the preceding conjuncts about the next state
   * @param progress the score that the action has reached before this formula
   */
  Conjunct describeFalse(
      BoundExpression formula, List<BoundExpression> before, GuardScore progress) {
    CauseFinder search = new CauseFinder(formulas);
    CauseFinder.Found found = search.findCauses(formula, before, progress);
    List<Cause> causes = found.nearest();
    if (causes.getFirst().formula().equals(formula)) {
      return describe(
          formula, false, notes.of(formula, false, before), causes.getFirst().progress());
    }
    List<String> remarks = new ArrayList<>(notes.ofQuantifier(formula));
    if (search.hasGivenUp()) {
      remarks.add("the nearest of the first %d alternatives:".formatted(found.count()));
    } else if (found.count() > causes.size()) {
      remarks.add("the nearest %d of %d alternatives:".formatted(causes.size(), found.count()));
    }
    return conjunct(
        formula,
        SourceText.of(formula.node()),
        false,
        NamedValues.all(formulas, formula),
        remarks,
        summary(formula.node()),
        causes.getFirst().progress(),
        causes.stream().map(this::cause).toList());
  }

  /** Describes a false formula like {@link #describeFalse}, but with only the values it selects. */
  Conjunct describeViolation(BoundExpression formula) {
    Conjunct whole = describeFalse(formula, List.of(), GuardScore.NONE);
    return whole.causes().isEmpty()
        ? cause(new Cause(formula, false, List.of(), List.of(), GuardScore.NONE))
        : whole;
  }

  private Conjunct cause(Cause cause) {
    BoundExpression formula = cause.formula();
    List<String> remarks = new ArrayList<>();
    List<Supplier<String>> path = cause.path();
    if (!path.isEmpty()) {
      remarks.add(
          path.stream()
              .skip(Math.max(0, path.size() - MAX_PATH_STEPS))
              .map(Supplier::get)
              .collect(Collectors.joining(", ", path.size() > MAX_PATH_STEPS ? "…, " : "", "")));
    }
    remarks.addAll(notes.of(formula, cause.negated(), cause.before()));
    String form = cause.negated() ? "~(%s)" : "%s";
    String text = SourceText.of(formula.node());
    boolean fits = FormulaNotes.text(formula.node()).equals(text);
    return conjunct(
        formula,
        form.replace("%s", text),
        false,
        NamedValues.operands(formulas, formula),
        remarks,
        form.replace("%s", fits ? text : summary(formula.node())),
        cause.progress(),
        List.of());
  }

  /**
   * Returns a one-line summary of a formula. A formula that is long or contains assignments is
   * abbreviated, because its causes show the relevant parts.
   */
  private static String summary(SemanticNode formula) {
    String text = SourceText.of(formula);
    if (text.length() <= MAX_SUMMARY_LENGTH && !text.contains("'") && !text.contains("UNCHANGED")) {
      return text;
    }
    if (!(formula instanceof OpApplNode application)) {
      return "LET … IN …";
    }
    SemanticNode[] parts = application.getArgs();
    return switch (opcode(application)) {
      case ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor -> "each alternative of a disjunction";
      case ToolGlobals.OPCODE_be, ToolGlobals.OPCODE_bf ->
          text.substring(0, Math.max(0, text.lastIndexOf(SourceText.of(parts[0])))) + "…";
      case ToolGlobals.OPCODE_implies -> FormulaNotes.text(parts[0]) + " => …";
      case ToolGlobals.OPCODE_ite -> "IF " + FormulaNotes.text(parts[0]) + " THEN … ELSE …";
      case ToolGlobals.OPCODE_case -> "CASE …";
      default -> FormulaNotes.text(formula);
    };
  }

  private static Conjunct conjunct(
      BoundExpression formula,
      String text,
      boolean truth,
      SortedMap<String, TlaValue> values,
      List<String> remarks,
      String summary,
      GuardScore progress,
      List<Conjunct> causes) {
    Location location = AlgorithmMap.origin(formula.node().getLocation());
    return new Conjunct(
        String.valueOf(location.source()),
        location.beginLine(),
        location.beginColumn(),
        text,
        truth,
        Collections.unmodifiableSortedMap(values),
        remarks,
        summary,
        progress.held(),
        progress.remainder(),
        causes);
  }
}
