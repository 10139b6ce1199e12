package dev.lockstep.tlc.engine.internal.symmetry;

import dev.lockstep.tlc.engine.internal.loading.BundledModules;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SymbolNode;

/**
 * Classifies the operators that are implemented in Java by whether they can distinguish one atom (a
 * string or a model value) from another.
 */
public final class JavaOperatorSymmetry {

  /** The way in which an operator treats atoms. */
  public enum Kind {
    /** The operator commutes with renaming: renaming the operands renames the result. */
    SYMMETRIC,
    /** Symmetric unless an operand is a string, which TLC treats as a sequence of characters. */
    INSPECTS_STRINGS,
    /**
     * Like {@code CHOOSE}: the result is deterministic, but depends on TLC's order of the atoms.
     */
    CHOOSES,
    /** Any other operator, such as one that is random, prints, counts, or is not part of TLC. */
    UNKNOWN
  }

  private static final Set<String> SYMMETRIC_MODULES =
      Set.of("Naturals", "Integers", "FiniteSets", "Bags");
  private static final Set<String> SYMMETRIC_TLC_OPERATORS =
      Set.of(":>", "@@", "Assert", "Print", "PrintT", "Permutations", "TLCEval");

  /** The Java operators on which Lockstep's modules are built, by kind. */
  private static final Map<Kind, Set<String>> LOCKSTEP_OPERATORS =
      Map.of(
          Kind.SYMMETRIC,
          Set.of(
              "javaBinomial",
              "javaBitAnd",
              "javaBitNot",
              "javaBitOr",
              "javaBitXor",
              "javaCopies",
              "javaFirstIndex",
              "javaFold",
              "javaGcd",
              "javaGreatest",
              "javaImage",
              "javaIndexOf",
              "javaIsInjective",
              "javaLastIndex",
              "javaLeast",
              "javaOrderings",
              "javaPicked",
              "javaReach",
              "javaReversed",
              "javaShiftRight",
              "javaSimplePaths",
              "javaSize",
              "javaSorted",
              "javaSubsets",
              "javaTally",
              "javaUnordered",
              "javaValuesAt"),
          Kind.INSPECTS_STRINGS,
          Set.of("javaCommonPrefix", "javaFlattened", "javaIsPrefix", "javaSplit"),
          Kind.CHOOSES,
          Set.of("javaFirstKeys", "javaListed"));

  private JavaOperatorSymmetry() {}

  /** Returns the kind of an operator that the configuration does not replace. */
  public static Kind classify(SymbolNode operator) {
    if (!(operator instanceof OpDefNode definition)) {
      return Kind.UNKNOWN;
    }
    OpDefNode source = definition.getSource();
    ModuleNode module = source.getOriginallyDefinedInModuleNode();
    if (module == null || !source.isStandardModule()) {
      return Kind.UNKNOWN;
    }
    String name = source.getName().toString();
    return switch (module.getName().toString()) {
      case "Sequences" -> name.equals("Seq") ? Kind.SYMMETRIC : Kind.INSPECTS_STRINGS;
      case "TLC" -> {
        if (SYMMETRIC_TLC_OPERATORS.contains(name)) {
          yield Kind.SYMMETRIC;
        }
        yield name.equals("SortSeq") ? Kind.INSPECTS_STRINGS : Kind.UNKNOWN;
      }
      case String ours when BundledModules.JAVA_OPERATOR_CLASSES.containsKey(ours) ->
          Stream.of(Kind.values())
              .filter(kind -> LOCKSTEP_OPERATORS.getOrDefault(kind, Set.of()).contains(name))
              .findFirst()
              .orElse(Kind.UNKNOWN);
      case String other -> SYMMETRIC_MODULES.contains(other) ? Kind.SYMMETRIC : Kind.UNKNOWN;
    };
  }
}
