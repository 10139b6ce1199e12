package dev.lockstep.tlc.engine.internal.proofterms;

import dev.lockstep.tlc.engine.internal.loading.BundledModules;
import dev.lockstep.tlc.engine.internal.loading.LinkageCheck;
import dev.lockstep.tlc.engine.internal.loading.ModuleResolver;
import dev.lockstep.tlc.internal.term.Operator;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.net.URLClassLoader;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ExternalModuleTable;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.SymbolNode;

/**
 * Classifies definitions by the module they come from. This class determines whether TLC evaluates
 * a definition as it is written, or whether the text is only a placeholder for a Java
 * implementation.
 */
final class LibraryModules {
  private final Set<ModuleNode> packed = new HashSet<>();
  private final Set<ModuleNode> bundled = new HashSet<>();
  private final Set<ModuleNode> inJava = new HashSet<>();
  private final Set<ModuleNode> parameterFree = new HashSet<>();

  LibraryModules(ExternalModuleTable modules, ModuleResolver resolver) throws IOException {
    try (URLClassLoader classes =
        new URLClassLoader(resolver.classPath(), LibraryModules.class.getClassLoader())) {
      for (ModuleNode module : modules.getModuleNodes()) {
        String name = SanyNodes.name(module);
        if (BundledModules.hasPlaceholders(name)) {
          inJava.add(module);
        } else if (resolver.isPacked(name)) {
          packed.add(module);
        } else if (Stream.of("tlc2/module/", "tlc2/overrides/")
                .anyMatch(folder -> classes.getResource(folder + name + ".class") != null)
            || (classes.getResource(name + ".class") != null && mayOverride(classes, module))) {
          // TLC finds the Java class by the module's name, so this includes a user's own
          // Naturals.tla.
          inJava.add(module);
        }
        if (resolver.isBundled(name)) {
          bundled.add(module);
        }
        if (module.getConstantDecls().length == 0 && module.getVariableDecls().length == 0) {
          parameterFree.add(module);
        }
      }
    }
  }

  /**
   * Returns whether the class with a module's name may implement one of its operators. That class
   * is often the code that the spec describes, which TLC ignores. The result type counts too,
   * because a class can register its methods under other names.
   */
  private static boolean mayOverride(ClassLoader classes, ModuleNode module) {
    List<String> operators = Stream.of(module.getOpDefs()).map(SanyNodes::name).toList();
    try {
      return Stream.of(classes.loadClass(SanyNodes.name(module)).getMethods())
          .filter(method -> Modifier.isStatic(method.getModifiers()))
          .anyMatch(
              method ->
                  operators.contains(method.getName())
                      || method.getReturnType().getName().startsWith("tlc2."));
    } catch (NoClassDefFoundError e) {
      return LinkageCheck.refersToTlc(classes.getResource(SanyNodes.name(module) + ".class"));
    } catch (ClassNotFoundException | LinkageError unreadable) {
      return true;
    }
  }

  /** Returns whether a definition is in a module that ships with TLC or Lockstep. */
  boolean isPacked(SymbolNode definition) {
    return packed.contains(SanyNodes.module(definition));
  }

  /**
   * Returns whether a definition is in a module that has no constants and no variables in scope.
   */
  boolean isParameterFree(SymbolNode definition) {
    return parameterFree.contains(SanyNodes.module(definition));
  }

  /** Returns the name that a definition has in the module TLC, or else an empty string. */
  String nameInTlc(SymbolNode definition) {
    SymbolNode source = SanyNodes.source(definition);
    boolean isInTlc = isPacked(source) && SanyNodes.name(SanyNodes.module(source)).equals("TLC");
    return isInTlc ? SanyNodes.name(source) : "";
  }

  @Nullable Operator operator(SymbolNode definition) {
    return isPacked(definition)
        ? OperatorNames.ofStandardModule(
            SanyNodes.name(SanyNodes.module(definition)), SanyNodes.name(definition))
        : null;
  }

  /**
   * Returns whether the body of a definition is its meaning, and not a placeholder for Java code.
   */
  boolean canUnfold(SymbolNode definition) {
    ModuleNode module = SanyNodes.module(definition);
    if (!packed.contains(module)) {
      return !inJava.contains(module);
    }
    return switch (SanyNodes.name(module)) {
      case "Bags" -> true;
      case "TLC" ->
          Set.of(":>", "@@", "Permutations", "TLCEval").contains(SanyNodes.name(definition));
      default -> bundled.contains(module);
    };
  }

  /** Returns a noun phrase for a definition that cannot be unfolded. */
  String describe(SymbolNode definition) {
    ModuleNode module = SanyNodes.module(definition);
    return "the operator "
        + SanyNodes.name(definition)
        + (inJava.contains(module)
            ? " of a module " + SanyNodes.name(module) + " that TLC evaluates in Java"
            : "");
  }
}
