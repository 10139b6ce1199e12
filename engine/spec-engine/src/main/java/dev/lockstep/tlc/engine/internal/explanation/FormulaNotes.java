package dev.lockstep.tlc.engine.internal.explanation;

import static dev.lockstep.tlc.engine.internal.TlcNodes.opcode;
import static dev.lockstep.tlc.internal.MessageText.contrast;
import static dev.lockstep.tlc.internal.MessageText.truncate;

import dev.lockstep.tlc.engine.internal.reads.ReadScope.BoundExpression;
import dev.lockstep.tlc.engine.internal.syntax.SourceText;
import dev.lockstep.tlc.internal.explanation.ValueDistance;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tlc2.tool.IContextEnumerator;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;
import tlc2.util.Context;
import tlc2.value.IValue;

/**
 * Writes the notes that explain why a formula is false in a state, such as the element that a set
 * lacks.
 */
final class FormulaNotes {

  /** The operators that compare numbers, under the names that the parser gives them. */
  static final Set<String> ORDERINGS = Set.of("<", ">", "\\leq", "\\geq");

  private static final int MAX_LISTED_ITEMS = 5;
  private static final int MAX_LENGTH = 160;
  private static final int MAX_DEPTH = 12;

  /**
   * The number of bindings of a false {@code \A} after which the search for further failing ones
   * stops. TLC itself stops at the first failing binding.
   */
  private static final int MAX_BINDINGS = 10_000;

  private final FormulaEvaluator formulas;

  FormulaNotes(FormulaEvaluator formulas) {
    this.formulas = formulas;
  }

  /**
   * Returns the notes on a formula.
   *
   * @param negated whether the negation of the formula is false, rather than the formula itself
   * @param before the preceding conjuncts about the next state
   */
  List<String> of(BoundExpression formula, boolean negated, List<BoundExpression> before) {
    try {
      return formulas.dependsOnNextState(formula) && !isQuantifier(formula.node())
          ? ofNextStateFormula(formula, before)
          : of(formula, negated, 0);
    } catch (RuntimeException | StackOverflowError e) {
      return List.of();
    }
  }

  /**
   * Returns the notes on a false formula whose causes are reported separately. Only quantifiers
   * have such notes.
   */
  List<String> ofQuantifier(BoundExpression formula) {
    return isQuantifier(formula.node()) ? of(formula, false, List.of()) : List.of();
  }

  private static boolean isQuantifier(SemanticNode formula) {
    return formula instanceof OpApplNode application
        && (opcode(application) == ToolGlobals.OPCODE_be
            || opcode(application) == ToolGlobals.OPCODE_bf);
  }

  /**
   * Returns notes on a false formula about the next state. The preceding conjuncts may allow
   * several next states, so one of them serves as an example.
   */
  private List<String> ofNextStateFormula(BoundExpression formula, List<BoundExpression> before) {
    TLCState next = before.isEmpty() ? null : formulas.findNextState(before);
    if (next == null
        || !(formula.node() instanceof OpApplNode comparison)
        || comparison.getArgs().length != 2) {
      return List.of();
    }
    List<String> notes = new ArrayList<>();
    for (SemanticNode side : comparison.getArgs()) {
      if (formulas.dependsOnNextState(new BoundExpression(side, formula.context()))) {
        String value = shortened(formulas.value(side, formula.context(), next));
        notes.add("by the conjuncts before it, %s can be %s".formatted(text(side), value));
      }
    }
    return notes;
  }

  private List<String> of(BoundExpression formula, boolean negated, int depth) {
    BoundExpression opened = depth < MAX_DEPTH ? formulas.expand(formula) : null;
    if (opened == null) {
      return formula.node() instanceof OpApplNode application
          ? new ApplicationNotes(formula.context(), depth).of(application, negated)
          : List.of();
    }
    List<String> notes = new ArrayList<>();
    if (formula.node() instanceof OpApplNode application) {
      notes.add(application.getOperator().getName() + " says " + text(body(opened.node())));
    }
    notes.addAll(of(opened, negated, depth + 1));
    return notes;
  }

  private static SemanticNode body(SemanticNode definition) {
    return definition instanceof SubstInNode instance ? body(instance.getBody()) : definition;
  }

  private final class ApplicationNotes {
    private final Context context;
    private final int depth;

    ApplicationNotes(Context context, int depth) {
      this.context = context;
      this.depth = depth;
    }

    private TlaValue value(SemanticNode expression) {
      return formulas.value(expression, context);
    }

    List<String> of(OpApplNode formula, boolean negated) {
      ExprOrOpArgNode[] sides = formula.getArgs();
      return switch (opcode(formula)) {
        case ToolGlobals.OPCODE_eq -> negated ? same(sides[0]) : different(sides[0], sides[1]);
        case ToolGlobals.OPCODE_noteq -> negated ? different(sides[0], sides[1]) : same(sides[0]);
        case ToolGlobals.OPCODE_in -> member(sides[0], sides[1], negated);
        case ToolGlobals.OPCODE_notin -> member(sides[0], sides[1], !negated);
        case ToolGlobals.OPCODE_subseteq -> negated ? List.of() : notIncluded(sides[0], sides[1]);
        case ToolGlobals.OPCODE_lnot ->
            FormulaNotes.this.of(new BoundExpression(sides[0], context), !negated, depth + 1);
        case ToolGlobals.OPCODE_be -> negated ? List.of() : exists(formula);
        case ToolGlobals.OPCODE_bf -> negated ? List.of() : forAll(formula);
        case 0 -> applied(formula, negated);
        default -> List.of();
      };
    }

    private List<String> same(SemanticNode side) {
      return isLiteral(side)
          ? List.of()
          : List.of("%s is %s".formatted(SourceText.of(side), shortened(value(side))));
    }

    private List<String> different(SemanticNode left, SemanticNode right) {
      TlaValue one = value(left);
      TlaValue other = value(right);
      String name = SourceText.of(left);
      if (one instanceof TlaValue.SetOf has && other instanceof TlaValue.SetOf wants) {
        return compared(name, has.elements(), wants.elements());
      }
      if (!isLiteral(right)) {
        SortedMap<TlaValue, TlaValue> has = mappings(one);
        SortedMap<TlaValue, TlaValue> wants = mappings(other);
        if (has != null && wants != null && has.keySet().equals(wants.keySet())) {
          return has.entrySet().stream()
              .filter(mapping -> !mapping.getValue().equals(wants.get(mapping.getKey())))
              .limit(MAX_LISTED_ITEMS)
              .map(
                  mapping ->
                      isNot(
                          name + "[" + mapping.getKey() + "]",
                          mapping.getValue(),
                          Objects.requireNonNull(wants.get(mapping.getKey()))))
              .toList();
        }
      }
      return List.of(
          isLiteral(left) ? isNot(SourceText.of(right), other, one) : isNot(name, one, other));
    }

    private static String isNot(String name, TlaValue has, TlaValue wants) {
      return "%s is %s, not %s"
          .formatted(name, contrast(has, wants, MAX_LENGTH), contrast(wants, has, MAX_LENGTH));
    }

    private List<String> compared(String name, SortedSet<TlaValue> has, SortedSet<TlaValue> wants) {
      List<String> notes = new ArrayList<>();
      SortedSet<TlaValue> missing = without(wants, has);
      if (!missing.isEmpty()) {
        notes.add("%s lacks %s".formatted(name, listed(missing)));
      }
      SortedSet<TlaValue> extra = without(has, wants);
      if (!extra.isEmpty()) {
        notes.add("%s has %s but should not".formatted(name, listed(extra)));
      }
      return notes;
    }

    private List<String> member(SemanticNode element, SemanticNode set, boolean negated) {
      List<String> notes = new ArrayList<>(membership(element, set, negated));
      if (!negated) {
        notes.addAll(nearestIn(set, FormulaNotes::elements, value(element)));
      }
      return notes;
    }

    /**
     * Names the element that is closest to {@code wanted}, and how the two differ. Messages are too
     * long for a reader to see at a glance why none of those in flight matches.
     */
    private List<String> nearestIn(
        SemanticNode network, Function<TlaValue, Collection<TlaValue>> contents, TlaValue wanted) {
      if (!(wanted instanceof TlaValue.RecordOf || wanted instanceof TlaValue.SequenceOf)) {
        return List.of();
      }
      Collection<TlaValue> there;
      try {
        there = contents.apply(value(network));
      } catch (RuntimeException | StackOverflowError e) {
        // A set such as Seq(S) cannot be enumerated.
        return List.of();
      }
      return there.stream()
          .min(Comparator.comparingLong(one -> ValueDistance.between(one, wanted)))
          .filter(nearest -> !nearest.equals(wanted))
          .map(
              nearest ->
                  List.of(
                      "the nearest in %s is %s".formatted(text(network), shortened(nearest)),
                      "in the nearest, " + ValueDistance.differences("", nearest, wanted)))
          .orElse(List.of());
    }

    private List<String> membership(SemanticNode element, SemanticNode set, boolean negated) {
      String name = SourceText.of(set);
      String shown = shortened(value(element));
      boolean varies = ((ExprOrOpArgNode) set).getLevel() > LevelConstants.ConstantLevel;
      if (varies && name.matches("[\\w!]+(\\[\\w+\\])?")) {
        return List.of("%s %s %s".formatted(name, negated ? "has" : "lacks", shown));
      }
      return List.of(
          isLiteral(element)
              ? "%s %s %s".formatted(name, negated ? "has" : "lacks", shown)
              : "%s is %s, which is %s %s"
                  .formatted(SourceText.of(element), shown, negated ? "in" : "not in", name));
    }

    private List<String> notIncluded(SemanticNode left, SemanticNode right) {
      if (value(left) instanceof TlaValue.SetOf has
          && value(right) instanceof TlaValue.SetOf wants) {
        SortedSet<TlaValue> missing = without(has.elements(), wants.elements());
        List<String> notes = new ArrayList<>();
        notes.add(
            "%s has %s, which %s lacks"
                .formatted(SourceText.of(left), listed(missing), SourceText.of(right)));
        if (missing.size() == 1) {
          notes.addAll(nearestIn(right, FormulaNotes::elements, missing.first()));
        }
        return notes;
      }
      return List.of();
    }

    private List<String> exists(OpApplNode quantifier) {
      int count = 0;
      IContextEnumerator bindings = formulas.bindings(quantifier, context);
      while (bindings.nextElement() != null) {
        count++;
      }
      String domains = domains(quantifier);
      return List.of(
          count == 0
              ? domains + " has no element"
              : count == 1
                  ? "the only element of %s does not fit".formatted(domains)
                  : "none of the %d elements of %s fits".formatted(count, domains));
    }

    private List<String> forAll(OpApplNode quantifier) {
      SemanticNode body = quantifier.getArgs()[0];
      if (formulas.dependsOnNextState(new BoundExpression(body, context))) {
        return List.of();
      }
      List<String> failing = new ArrayList<>();
      int count = 0;
      IContextEnumerator bindings = formulas.bindings(quantifier, context);
      Context binding = bindings.nextElement();
      for (int tried = 0; binding != null && (count == 0 || tried < MAX_BINDINGS); tried++) {
        if (!formulas.isTrue(body, binding) && ++count <= MAX_LISTED_ITEMS) {
          failing.add(describeBinding(formulas, quantifier, binding));
        }
        binding = bindings.nextElement();
      }
      String more =
          count > MAX_LISTED_ITEMS ? " and %d more".formatted(count - MAX_LISTED_ITEMS) : "";
      return List.of(
          "false for "
              + String.join("; ", failing)
              + (binding == null ? more : " and perhaps more"));
    }

    private List<String> applied(OpApplNode formula, boolean negated) {
      String operator = formula.getOperator().getName().toString();
      ExprOrOpArgNode[] sides = formula.getArgs();
      List<String> notes = new ArrayList<>();
      if (sides.length == 2 && ORDERINGS.contains(operator)) {
        List<String> both = new ArrayList<>(same(sides[0]));
        both.addAll(same(sides[1]));
        if (!both.isEmpty()) {
          notes.add(String.join(", ", both));
        }
        if (!negated && sides[0] instanceof OpApplNode copies) {
          notes.addAll(nearestCounted(copies));
        }
      } else if (sides.length == 2 && operator.equals("BagIn") && !negated) {
        notes.addAll(nearestIn(sides[1], FormulaNotes::inBag, value(sides[0])));
      }
      return notes;
    }

    /**
     * Names the closest element of a bag, if the formula tests for a message with {@code bag[m] >
     * 0} or {@code CopiesIn(m, bag) > 0}.
     */
    private List<String> nearestCounted(OpApplNode copies) {
      ExprOrOpArgNode[] operands = copies.getArgs();
      boolean applied = opcode(copies) == ToolGlobals.OPCODE_fa;
      boolean counted = operands.length == 2 && copies.getOperator().getName().equals("CopiesIn");
      return (applied || counted) && value(copies).equals(TlaValue.of(0))
          ? nearestIn(
              operands[applied ? 0 : 1], FormulaNotes::inBag, value(operands[applied ? 1 : 0]))
          : List.of();
    }
  }

  private static Collection<TlaValue> elements(TlaValue set) {
    return set instanceof TlaValue.SetOf listed ? listed.elements() : List.of();
  }

  private static Collection<TlaValue> inBag(TlaValue bag) {
    return bag instanceof TlaValue.FunctionOf function
        ? function.mappings().entrySet().stream()
            .filter(copies -> copies.getValue() instanceof TlaValue.Int count && count.value() > 0)
            .map(Map.Entry::getKey)
            .toList()
        : List.of();
  }

  /** Returns the names that a quantifier binds, with their values. */
  static String describeBinding(FormulaEvaluator formulas, OpApplNode quantifier, Context binding) {
    List<String> names = new ArrayList<>();
    for (FormalParamNode[] formals : quantifier.getBdedQuantSymbolLists()) {
      for (FormalParamNode formal : formals) {
        try {
          if (binding.lookup(formal) instanceof IValue value) {
            names.add(formal.getName() + " = " + shortened(formulas.convert(value)));
          }
        } catch (RuntimeException | StackOverflowError e) {
          names.add(formal.getName() + " = …");
        }
      }
    }
    return String.join(", ", names);
  }

  /** Returns the source text of a formula, truncated to fit into a note. */
  static String text(SemanticNode formula) {
    return truncate(SourceText.of(formula), MAX_LENGTH);
  }

  private static String domains(OpApplNode quantifier) {
    List<String> texts = new ArrayList<>();
    for (ExprNode domain : quantifier.getBdedQuantBounds()) {
      texts.add(SourceText.of(domain));
    }
    return String.join(" \\X ", texts);
  }

  /**
   * Returns whether an expression is a literal: a number, a string, a Boolean, or the empty set or
   * tuple.
   */
  private static boolean isLiteral(SemanticNode expression) {
    return SourceText.of(expression).matches("\\d+|\"[^\"]*\"|TRUE|FALSE|\\{\\}|<<>>");
  }

  private static @Nullable SortedMap<TlaValue, TlaValue> mappings(TlaValue value) {
    return switch (value) {
      case TlaValue.FunctionOf function -> function.mappings();
      case TlaValue.RecordOf record -> {
        SortedMap<TlaValue, TlaValue> mappings = new TreeMap<>(TlaValue.ORDER);
        for (Map.Entry<String, TlaValue> field : record.fields().entrySet()) {
          mappings.put(TlaValue.of(field.getKey()), field.getValue());
        }
        yield mappings;
      }
      default -> null;
    };
  }

  private static SortedSet<TlaValue> without(
      SortedSet<TlaValue> elements, Collection<TlaValue> others) {
    SortedSet<TlaValue> rest = new TreeSet<>(elements);
    rest.removeAll(others);
    return rest;
  }

  private static String listed(SortedSet<TlaValue> elements) {
    String some =
        elements.stream()
            .limit(MAX_LISTED_ITEMS)
            .map(FormulaNotes::shortened)
            .collect(Collectors.joining(", "));
    return elements.size() > MAX_LISTED_ITEMS
        ? some + " and %d more".formatted(elements.size() - MAX_LISTED_ITEMS)
        : some;
  }

  private static String shortened(TlaValue value) {
    return truncate(value.toString(), MAX_LENGTH);
  }
}
