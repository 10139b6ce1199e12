package dev.lockstep.tlc.engine.internal.interpreted;

import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.engine.internal.TlcInternals;
import dev.lockstep.tlc.engine.internal.loading.BundledModules;
import dev.lockstep.tlc.engine.internal.loading.ConfigTokens;
import dev.lockstep.tlc.engine.internal.loading.Diagnostics;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import tla2sany.parser.SyntaxTreeNode;
import tla2sany.parser.Token;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.AbortException;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.StringNode;
import tlc2.tool.impl.FastTool;
import tlc2.tool.impl.SpecProcessor;
import tlc2.value.impl.StringValue;
import util.UniqueString;

/**
 * Implements the section {@code _POSSIBLE} of a configuration for a TLC that lacks it. The section
 * names predicates that must be true in at least one state or step of the search. Each predicate
 * gets a constraint that counts it and excludes nothing, and a postcondition that reads the count.
 */
final class PossibleConditions {

  private final SpecProcessor processor;
  private final int toolId;
  private final SpecSource source;

  private PossibleConditions(FastTool tool, SpecSource source) {
    this.processor = tool.getSpecProcessor();
    this.toolId = tool.getId();
    this.source = source;
  }

  /**
   * Returns the postconditions for the section, which have the names of its predicates.
   *
   * @param isForSearch whether to add the constraints to the model
   * @throws SpecException if a name is not that of a state predicate or an action
   */
  static List<OpDefNode> install(FastTool tool, SpecSource source, boolean isForSearch)
      throws SpecException {
    PossibleConditions section = new PossibleConditions(tool, source);
    List<OpDefNode> postconditions = new ArrayList<>();
    for (Token name : ConfigTokens.possibleForLockstep(source.config())) {
      OpDefNode predicate = section.predicate(name);
      if (isForSearch) {
        section.addConstraint(predicate);
      }
      postconditions.add(section.postcondition(predicate));
    }
    return postconditions;
  }

  private OpDefNode predicate(Token name) throws SpecException {
    OpDefNode definition = processor.getRootModule().getOpDef(name.image);
    if (definition == null
        || definition.getArity() > 0
        || definition.getBody() == null
        || definition.getLevel() > LevelConstants.ActionLevel) {
      throw Diagnostics.undefinedName(
          source,
          name,
          "%s names %s after _POSSIBLE, but module %s has no such state predicate or action"
                  .formatted(source.configName(), name.image, source.module())
              + " without parameters");
    }
    return definition;
  }

  /** Adds a constraint after the user's own, so that it counts only what those allow. */
  private void addConstraint(OpDefNode predicate) {
    boolean isAction = predicate.getLevel() == LevelConstants.ActionLevel;
    ExprNode[] old = isAction ? processor.getActionConstraints() : processor.getModelConstraints();
    ExprNode[] constraints = Arrays.copyOf(old, old.length + 1);
    constraints[old.length] =
        call(predicate, operator("_Track"), call(predicate, predicate), nameOf(predicate));
    TlcInternals.set(
        SpecProcessor.class,
        isAction ? "actionConstraints" : "modelConstraints",
        processor,
        constraints);
  }

  private OpDefNode postcondition(OpDefNode predicate) {
    return new OpDefNode(
        predicate.getName(),
        ASTConstants.UserDefinedOpKind,
        new FormalParamNode[0],
        /* localness= */ true,
        call(predicate, operator("_CheckName"), nameOf(predicate)),
        processor.getRootModule(),
        /* symbolTable= */ null,
        predicate.getTreeNode(),
        /* defined= */ true,
        /* src= */ null);
  }

  private OpDefNode operator(String name) {
    ModuleNode module =
        processor
            .getModuleTbl()
            .getModuleNode(UniqueString.uniqueStringOf(BundledModules.POSSIBLE));
    return module.getOpDef(name);
  }

  private ExprNode nameOf(OpDefNode predicate) {
    StringNode name = new StringNode(new SyntaxTreeNode(predicate.getName()), /* strip= */ false);
    // TLC attaches the value to each literal of a spec while it loads the spec.
    name.setToolObject(toolId, new StringValue(predicate.getName()));
    return name;
  }

  /** Returns the application of an operator. Messages give it the position of the predicate. */
  private ExprNode call(OpDefNode predicate, OpDefNode operator, ExprNode... arguments) {
    try {
      OpApplNode call =
          new OpApplNode(
              operator, arguments, predicate.getBody().getTreeNode(), processor.getRootModule());
      call.levelCheck(1);
      return call;
    } catch (AbortException e) {
      throw TlcInternals.incompatibleTlc(e);
    }
  }
}
