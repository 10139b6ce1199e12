package dev.lockstep.tlc.engine.internal.names;

import dev.lockstep.tlc.engine.internal.TlcNodes;
import dev.lockstep.tlc.engine.internal.syntax.Connectives;
import dev.lockstep.tlc.engine.internal.syntax.ContextualFormula;
import dev.lockstep.tlc.engine.internal.syntax.InstancePrefix;
import dev.lockstep.tlc.engine.internal.syntax.InstancePrefix.Name;
import dev.lockstep.tlc.engine.internal.syntax.SpecDefinitions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.FastTool;
import tlc2.value.impl.LazyValue;

/**
 * Reduces the many forms of a formula to the few that matter for the names of steps. This class is
 * thread-safe.
 */
final class Shapes {

  sealed interface Shape {}

  /** A conjunction. A {@code LET}, a label, an instance or a parameter has a single conjunct. */
  record All(List<Formula> parts) implements Shape {}

  record Any(List<Formula> parts) implements Shape {}

  /** A bounded quantifier. The context of its body does not bind its names yet. */
  record Quantifier(OpApplNode node, boolean isExistential, Formula body) implements Shape {}

  /**
   * An application of an operator of the spec.
   *
   * @param names the written name, followed by its aliases. A {@code LAMBDA} has none
   * @param definition the definition, or null if the configuration replaces it by a value
   */
  record Application(List<Name> names, @Nullable OpDefNode definition, @Nullable Formula body)
      implements Shape {}

  /** A formula that only TLC can evaluate, such as an equation or a negation. */
  record Other() implements Shape {}

  private final FastTool tool;
  private final Connectives connectives;

  Shapes(FastTool tool) {
    this.tool = tool;
    this.connectives = new Connectives(tool);
  }

  Shape of(Formula formula) {
    if (!(formula.node() instanceof OpApplNode node)) {
      ContextualFormula body = formula.contextual().unwrapped(tool, tool.getId());
      return body == null
          ? new Other()
          : new All(List.of(formula.part(body.node(), body.context())));
    }
    int opcode = TlcNodes.opcode(node);
    return switch (opcode) {
      case 0 -> application(formula, node);
      case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land, ToolGlobals.OPCODE_nop ->
          new All(Stream.of(node.getArgs()).map(formula::part).toList());
      case ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor ->
          new Any(Stream.of(node.getArgs()).map(formula::part).toList());
      case ToolGlobals.OPCODE_be, ToolGlobals.OPCODE_bf ->
          new Quantifier(node, opcode == ToolGlobals.OPCODE_be, formula.part(node.getArgs()[0]));
      default -> {
        OpApplNode rewritten = connectives.rewrite(node);
        yield rewritten == null ? new Other() : of(formula.part(rewritten));
      }
    };
  }

  private Shape application(Formula formula, OpApplNode node) {
    Object meaning = tool.lookup(node.getOperator(), formula.context(), false);
    if (meaning instanceof LazyValue argument && !(node.getOperator() instanceof OpDefNode)) {
      return new All(List.of(formula.part(argument.expr, argument.con)));
    }
    OpDefNode definition =
        meaning instanceof OpDefNode found && SpecDefinitions.isExpandable(found) ? found : null;
    OpDefNode operator = node.getOperator() instanceof OpDefNode written ? written : definition;
    if (operator == null || !SpecDefinitions.isUserDefined(operator)) {
      return new Other();
    }
    if (meaning instanceof LazyValue) {
      // TLC has bound a definition of a LET to its own body.
      definition = operator;
    }
    List<Name> names = names(formula.prefix(), node, operator, definition);
    if (definition == null) {
      return new Application(names, null, null);
    }
    return new Application(
        names,
        definition,
        new Formula(
            definition.getBody(),
            tool.getOpContext(definition, node.getArgs(), formula.context(), false),
            formula.prefix().enter(node, operator)));
  }

  private List<Name> names(
      InstancePrefix prefix, OpApplNode node, OpDefNode operator, @Nullable OpDefNode definition) {
    if (operator.getName().toString().equals("LAMBDA")) {
      return List.of();
    }
    List<Name> names = new ArrayList<>(List.of(InstancePrefix.written(node, operator)));
    Name qualified = prefix.qualified(node, operator, tool.getSpecProcessor().getRootModule());
    if (qualified != null) {
      names.add(qualified);
    }
    if (definition != null && !definition.getName().equals(operator.getName())) {
      names.add(InstancePrefix.written(node, definition));
    }
    if (node.getOperator() instanceof OpDeclNode declared) {
      // The configuration or an instance gives a constant operator its definition.
      Name given = names.getFirst();
      names.add(new Name(declared.getName().toString(), given.parameters(), given.arguments()));
    }
    return names;
  }

  /** Returns the names that a bounded quantifier binds, in source order. */
  static List<FormalParamNode> boundBy(OpApplNode quantifier) {
    return Stream.of(quantifier.getBdedQuantSymbolLists()).flatMap(Stream::of).toList();
  }
}
