package dev.lockstep.tlc.engine.internal.syntax;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;

/**
 * The instances through which a formula was reached. The body of {@code L(i)!Next} applies {@code
 * Set(x)}, which the root module calls {@code L!Set(i, x)}.
 *
 * @param text the prefix of the names, such as {@code L!}
 * @param arguments the arguments of the instances
 * @param modules the instantiated module and the modules that it extends
 */
public record InstancePrefix(
    @Nullable InstancePrefix outer,
    String text,
    List<ExprOrOpArgNode> arguments,
    Set<String> modules) {

  /** The prefix outside all instances. */
  public static final InstancePrefix NONE = new InstancePrefix(null, "", List.of(), Set.of());

  /** A name for an application of an operator, and the arguments that belong to that name. */
  public record Name(String text, List<String> parameters, List<ExprOrOpArgNode> arguments) {}

  /** Returns the name of an application as it is written. */
  public static Name written(OpApplNode application, OpDefNode operator) {
    List<String> parameters = new ArrayList<>();
    for (var formal : operator.getParams()) {
      parameters.add(formal.getName().toString());
    }
    return new Name(
        operator.getName().toString(), List.copyOf(parameters), List.of(application.getArgs()));
  }

  /** Returns the name of an application in the root module, or null if it is the written one. */
  public @Nullable Name qualified(OpApplNode application, OpDefNode operator, ModuleNode root) {
    InstancePrefix prefix = at(operator);
    if (prefix.outer == null) {
      return null;
    }
    Name written = written(application, operator);
    String name = prefix.text + written.text();
    List<ExprOrOpArgNode> all = new ArrayList<>(prefix.arguments);
    all.addAll(written.arguments());
    OpDefNode declared = root.getOpDef(name);
    if (declared != null && declared.getArity() == all.size()) {
      return new Name(name, written(application, declared).parameters(), List.copyOf(all));
    }
    // The root module cannot see a local definition.
    List<String> parameters = new ArrayList<>();
    prefix.arguments.forEach(argument -> parameters.add(SourceText.of(argument)));
    parameters.addAll(written.parameters());
    return new Name(name, List.copyOf(parameters), List.copyOf(all));
  }

  /** Returns the prefix in the body of an applied operator. */
  public InstancePrefix enter(OpApplNode application, OpDefNode operator) {
    String name = operator.getName().toString();
    int end = name.lastIndexOf('!') + 1;
    if (end == 0) {
      return this;
    }
    OpDefNode source = source(operator);
    Set<String> visible = visibleIn(source.getOriginallyDefinedInModuleNode());
    InstancePrefix around = at(operator);
    List<ExprOrOpArgNode> all = new ArrayList<>(around.arguments);
    all.addAll(List.of(application.getArgs()).subList(0, operator.getArity() - source.getArity()));
    return new InstancePrefix(this, around.text + name.substring(0, end), all, visible);
  }

  /**
   * Returns the prefix of the next-state relation itself. It has one if the behaviour is that of an
   * instance, as in {@code Spec == I!Spec}, and no other instance of that module could be meant.
   */
  public static InstancePrefix ofRelation(SemanticNode relation, ModuleNode root) {
    if (relation instanceof SubstInNode instance) {
      return ofRelation(instance.getBody(), root);
    }
    String module = relation.getLocation().source();
    Map<String, OpDefNode> byPrefix = new HashMap<>();
    for (OpDefNode definition : root.getOpDefs()) {
      String name = definition.getName().toString();
      OpDefNode source = source(definition);
      if (name.contains("!")
          && source.getArity() == definition.getArity()
          && source.getLocation().source().equals(module)) {
        byPrefix.put(name.substring(0, name.lastIndexOf('!') + 1), source);
      }
    }
    if (byPrefix.size() != 1 || visibleIn(root).contains(module)) {
      return NONE;
    }
    Map.Entry<String, OpDefNode> only = byPrefix.entrySet().iterator().next();
    ModuleNode instantiated = only.getValue().getOriginallyDefinedInModuleNode();
    return new InstancePrefix(NONE, only.getKey(), List.of(), visibleIn(instantiated));
  }

  private static OpDefNode source(OpDefNode operator) {
    return operator.getSource().equals(operator) ? operator : source(operator.getSource());
  }

  private static Set<String> visibleIn(ModuleNode module) {
    Set<String> visible = new HashSet<>(Set.of(module.getName().toString()));
    module.getExtendedModuleSet().forEach(other -> visible.add(other.getName().toString()));
    return visible;
  }

  /**
   * Returns the prefix for the module that defines an operator. That is not the innermost one if an
   * action was passed into an instance, or stands beside it in a conjunction.
   */
  private InstancePrefix at(OpDefNode operator) {
    InstancePrefix prefix = this;
    while (prefix.outer != null && !prefix.modules.contains(operator.getLocation().source())) {
      prefix = prefix.outer;
    }
    return prefix;
  }
}
