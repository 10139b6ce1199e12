package dev.lockstep.tlc.engine.internal.symmetry;

import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.engine.internal.interpreted.TlcValues;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.AtNode;
import tla2sany.semantic.DecimalNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.NumeralNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.StringNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tlc2.module.Integers;
import tlc2.module.Naturals;
import tlc2.module.Strings;
import tlc2.tool.BuiltInOPs;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.IntervalValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.OpRcdValue;
import tlc2.value.impl.OpValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.SetCupValue;
import tlc2.value.impl.SetDiffValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.SetOfFcnsValue;
import tlc2.value.impl.SetOfRcdsValue;
import tlc2.value.impl.SetOfTuplesValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.SubsetValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.UserValue;
import tlc2.value.impl.Value;
import util.Assert.TLCRuntimeException;

/**
 * Scans the formulas of a model for everything that can distinguish one atom (a string or a model
 * value) from another: the values of constants, string literals, and asymmetric operators.
 *
 * <p>The operators of TLA+ treat all atoms alike, so a formula distinguishes atoms only through its
 * literals and constants. The exception is {@code CHOOSE}, for which TLC takes the first suitable
 * element in its own order. An operator that is implemented in Java may be asymmetric too. This
 * class knows which Java operators of the standard modules are asymmetric.
 *
 * <p>A definition without parameters, variables and bound names has a single value, which TLC
 * computes when it loads the spec. Such a value is treated like any other constant: only the value
 * matters, not the operators in the definition. So {@code Leader == CHOOSE n \in Node : TRUE}
 * distinguishes one node, and leaves the others interchangeable.
 */
public final class FormulaDependencies {

  private final FastTool tool;
  private final TlcValues values;
  private final Set<SymbolNode> visited = new HashSet<>();
  private final Set<SymbolNode> visitedInValue = new HashSet<>();
  private final List<TlaValue> constants = new ArrayList<>();

  private final Set<String> literals = new TreeSet<>();
  private @Nullable String obstacle;
  private @Nullable String stringOperator;
  private @Nullable String libraryCall;

  FormulaDependencies(FastTool tool, TlcValues values) {
    this.tool = tool;
    this.values = values;
  }

  /** Returns the constant values on which the formulas depend. */
  List<TlaValue> constants() {
    return constants;
  }

  /**
   * Returns finite values such that every renaming that preserves them also preserves a constant,
   * or empty if none are known. For a constant that can be enumerated, that is its own value.
   */
  public static Optional<List<TlaValue>> sourcesOf(
      LoadedSpec spec, Value constant, @Nullable SymbolNode name) {
    FormulaDependencies found = new FormulaDependencies(spec.tool(), spec.values());
    if (found.addParts(constant)) {
      return Optional.of(found.constants);
    } else if (name == null) {
      return Optional.empty();
    }
    found.constants.clear();
    found.apply(name, name, false);
    return found.obstacle == null ? Optional.of(found.constants) : Optional.empty();
  }

  /** Records a value, or else the sets from which it is built, and returns whether that worked. */
  private boolean addParts(Value value) {
    Optional<TlaValue> listed = enumerated(value);
    listed.ifPresent(constants::add);
    return listed.isPresent()
        || switch (value) {
          case SetOfRcdsValue records -> Stream.of(records.values).allMatch(this::addParts);
          case SetOfTuplesValue product -> Stream.of(product.sets).allMatch(this::addParts);
          case SetOfFcnsValue functions -> addParts(functions.domain) && addParts(functions.range);
          case SetCupValue union -> addParts(union.set1) && addParts(union.set2);
          case SetDiffValue difference -> addParts(difference.set1) && addParts(difference.set2);
          case SubsetValue subsets -> addParts(subsets.set);
          case UserValue infinite ->
              infinite.userObj instanceof Naturals
                  || infinite.userObj instanceof Integers
                  || infinite.userObj instanceof Strings;
          default -> false;
        };
  }

  /** Returns the string literals in the formulas, including field names. */
  Set<String> literals() {
    return literals;
  }

  /**
   * Returns a description, with location, of the first construct that may distinguish any two
   * atoms.
   */
  Optional<String> obstacle() {
    return Optional.ofNullable(obstacle);
  }

  /**
   * Returns a description, with location, of the first operator that may inspect the characters of
   * a string.
   */
  Optional<String> stringOperator() {
    return Optional.ofNullable(stringOperator);
  }

  /** Adds the dependencies of the definition {@code root}. */
  void add(OpDefNode root) {
    resolve(root, root, false);
  }

  /** Adds the dependencies of the formula {@code root}. */
  void add(SemanticNode root) {
    walk(root, false);
  }

  /**
   * Walks a formula.
   *
   * @param inValue whether the formula is part of a definition whose value has already been
   *     recorded
   */
  private void walk(@Nullable SemanticNode node, boolean inValue) {
    switch (node) {
      case null -> {
        // OTHER has no guard.
      }
      case OpApplNode application -> walk(application, inValue);
      case OpArgNode argument -> apply(argument.getOp(), argument, inValue);
      case LetInNode let -> walk(let.getBody(), inValue);
      case LabelNode label -> walk(label.getBody(), inValue);
      case SubstInNode instance -> {
        for (Subst substitution : instance.getSubsts()) {
          walk(substitution.getExpr(), inValue);
        }
        walk(instance.getBody(), inValue);
      }
      case StringNode string -> {
        if (!inValue) {
          literals.add(string.getRep().toString());
        }
      }
      case NumeralNode ignored -> {
        // Numbers do not distinguish atoms.
      }
      case DecimalNode ignored -> {
        // Numbers do not distinguish atoms.
      }
      case AtNode ignored -> {
        // Refers to a part of the enclosing EXCEPT, which is walked anyway.
      }
      default -> recordObstacle("an unusual expression at " + location(node));
    }
  }

  private void walk(OpApplNode application, boolean inValue) {
    for (SemanticNode argument : application.getArgs()) {
      walk(argument, inValue);
    }
    for (SemanticNode domain : application.getBdedQuantBounds()) {
      walk(domain, inValue);
    }
    boolean[] tuples = application.isBdedQuantATuple();
    for (int i = 0; tuples != null && i < tuples.length; i++) {
      if (tuples[i]) {
        recordStringOperator("a tuple of bound names", application, inValue);
      }
    }
    apply(application.getOperator(), application, inValue);
  }

  private void apply(SymbolNode operator, SemanticNode site, boolean inValue) {
    switch (BuiltInOPs.getOpCode(operator.getName())) {
      case ToolGlobals.OPCODE_bc, ToolGlobals.OPCODE_uc -> {
        if (!inValue) {
          recordObstacle(describe("CHOOSE", site));
        }
        return;
      }
      case 0 -> {
        // Not a built-in operator; handled below.
      }
      default -> {
        return;
      }
    }
    switch (operator.getKind()) {
      case ASTConstants.VariableDeclKind,
          ASTConstants.FormalParamKind,
          ASTConstants.BoundSymbolKind -> {
        // The value of such a name comes from the state, or is walked where the name is bound.
      }
      case ASTConstants.BuiltInKind -> {
        if (operator.getName().toString().equals("STRING")) {
          recordStringOperator("STRING", site, inValue);
        }
      }
      case ASTConstants.ConstantDeclKind, ASTConstants.UserDefinedOpKind ->
          resolve(operator, site, inValue);
      default ->
          recordObstacle("an unusual operator, " + operator.getName() + ", at " + location(site));
    }
  }

  /** Examines the meaning of a constant or a definition, which the configuration may override. */
  private void resolve(SymbolNode operator, SemanticNode site, boolean inValue) {
    if (!(inValue ? visitedInValue : visited).add(operator)) {
      return;
    }
    Object found = tool.lookup(operator, Context.Empty, false);
    switch (found) {
      case OpDefNode definition -> {
        if (definition.equals(operator)) {
          enter(definition, site, inValue);
        } else {
          resolve(definition, site, inValue);
        }
      }
      case OpRcdValue ignored ->
          recordObstacle(
              operator.getName() + ", a table of the configuration, at " + location(site));
      case OpValue ignored -> visitJavaOperator(operator, site, inValue);
      case UserValue ignored when isStandard(operator) ->
          visitJavaOperator(operator, site, inValue);
      case Value value -> visitConstant(operator, value, inValue);
      default -> {
        // For a constant of an instantiated module, the substitution was walked at the instance.
        if (!(operator instanceof OpDeclNode)) {
          recordObstacle("an unusual operator, " + operator.getName() + ", at " + location(site));
        }
      }
    }
  }

  private void enter(OpDefNode definition, SemanticNode site, boolean inValue) {
    String outer = libraryCall;
    if (!site.isStandardModule()) {
      libraryCall = definition.getName() + " at " + location(site);
    }
    walk(definition.getBody(), inValue);
    libraryCall = outer;
  }

  /**
   * Describes a construct and its location. Inside a standard module, it describes the call in the
   * spec that led there instead.
   */
  private String describe(String description, SemanticNode site) {
    return site.isStandardModule() && libraryCall != null
        ? libraryCall
        : description + " at " + location(site);
  }

  /** Examines an operator that is implemented in Java. */
  private void visitJavaOperator(SymbolNode operator, SemanticNode site, boolean inValue) {
    if (isReplaced(tool, operator)) {
      followReplacement(operator, site, inValue);
      return;
    }
    switch (JavaOperatorSymmetry.classify(operator)) {
      case SYMMETRIC -> {
        // The operator does not distinguish atoms.
      }
      case INSPECTS_STRINGS -> recordStringOperator(operator.getName().toString(), site, inValue);
      case CHOOSES -> {
        if (!inValue) {
          recordObstacle(describe(operator.getName().toString(), site));
        }
      }
      case UNKNOWN ->
          recordObstacle(describe(operator.getName() + ", which TLC evaluates in Java,", site));
    }
  }

  private void recordStringOperator(String description, SemanticNode site, boolean inValue) {
    if (!inValue && stringOperator == null) {
      stringOperator = describe(description, site);
    }
  }

  /**
   * Records a symbol that has a constant value. If the value is too large to be enumerated, the
   * text of the definition is examined instead.
   */
  private void visitConstant(SymbolNode operator, Value value, boolean inValue) {
    if (inValue) {
      walkText(operator, true);
      return;
    }
    Optional<TlaValue> listed = enumerated(value);
    if (listed.isPresent()) {
      constants.add(listed.get());

      walkText(operator, true);
    } else if (isOverriddenInJava(operator)) {
      visitJavaOperator(operator, operator, false);
    } else if (operator instanceof OpDefNode && !isReplaced(tool, operator)) {
      walkText(operator, false);
    } else {
      followReplacement(operator, operator, false);
    }
  }

  private static boolean isStandard(SymbolNode operator) {
    return operator instanceof OpDefNode definition && definition.getSource().isStandardModule();
  }

  /** Returns whether the value of a definition may come from Java instead of from its text. */
  private boolean isOverriddenInJava(SymbolNode operator) {
    return operator instanceof OpDefNode definition
        && definition.getSource().getBody().getToolObject(tool.getId()) != null;
  }

  /** Returns whether the configuration may replace a name with a definition, in any module. */
  public static boolean isReplaced(FastTool tool, SymbolNode operator) {
    return tool.getModelConfig().getOverrides().containsKey(operator.getName().toString())
        || tool.getModelConfig().getOverrides().containsKey(sourceName(operator))
        || isReplacedInModule(tool, operator);
  }

  private static boolean isReplacedInModule(FastTool tool, SymbolNode operator) {
    Map<?, ?> byModule = tool.getModelConfig().getModOverrides();
    return byModule.values().stream()
        .anyMatch(replaced -> ((Map<?, ?>) replaced).containsKey(sourceName(operator)));
  }

  /** Returns the name of a symbol without the prefixes of instances. */
  private static String sourceName(SymbolNode operator) {
    String name = operator.getName().toString();
    return name.substring(name.lastIndexOf('!') + 1);
  }

  /**
   * Examines the definition by which the configuration replaces a name. This is needed if the name
   * has no enumerable value, because neither its value nor its own text then tells what it means.
   */
  private void followReplacement(SymbolNode operator, SemanticNode site, boolean inValue) {
    String name = operator.getName().toString();
    String replacement = tool.getModelConfig().getOverrides().get(name);
    OpDefNode definition =
        replacement == null ? null : tool.getSpecProcessor().getRootModule().getOpDef(replacement);
    if (definition == null || isReplacedInModule(tool, operator) || isReplaced(tool, definition)) {
      recordObstacle(name + ", which the configuration replaces, at " + location(site));
    } else {
      resolve(definition, site, inValue);
    }
  }

  /**
   * Walks the definition from which a value was computed, because it may call an operator whose
   * result does not depend on its arguments alone.
   */
  private void walkText(SymbolNode operator, boolean inValue) {
    if (operator instanceof OpDefNode definition) {
      walk(definition.getBody(), inValue);
    }
  }

  private Optional<TlaValue> enumerated(Value value) {
    TlcValues.Materialized settled = TlcValues.tryMaterialize(value);
    if (!settled.isComplete()) {
      return Optional.empty();
    }
    return switch (settled.value()) {
      case BoolValue known -> Optional.of(values.fromTlc(known));
      case StringValue known -> Optional.of(values.fromTlc(known));
      case ModelValue known -> Optional.of(values.fromTlc(known));
      case IntValue known -> Optional.of(values.fromTlc(known));
      case IntervalValue known -> Optional.of(values.fromTlc(known));
      case SetEnumValue known -> tryConvert(known);
      case TupleValue known -> tryConvert(known);
      case RecordValue known -> tryConvert(known);
      case FcnRcdValue known -> tryConvert(known);
      default -> Optional.empty();
    };
  }

  private Optional<TlaValue> tryConvert(Value value) {
    try {
      return Optional.of(values.fromTlc(value));
    } catch (IllegalArgumentException | TLCRuntimeException e) {
      // The value contains an infinite set.
      return Optional.empty();
    }
  }

  /** Records a construct that may distinguish any two atoms, unless one is already recorded. */
  void recordObstacle(String description) {
    if (obstacle == null) {
      obstacle = description;
    }
  }

  private static String location(SemanticNode node) {
    return node.getLocation().source() + " line " + node.getLocation().beginLine();
  }
}
