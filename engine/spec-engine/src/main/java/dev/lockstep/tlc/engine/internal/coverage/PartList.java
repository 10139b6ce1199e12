package dev.lockstep.tlc.engine.internal.coverage;

import static dev.lockstep.tlc.internal.MessageText.truncate;

import dev.lockstep.tlc.engine.internal.TlcNodes;
import dev.lockstep.tlc.engine.internal.syntax.AlgorithmMap;
import dev.lockstep.tlc.engine.internal.syntax.ConditionalBranch;
import dev.lockstep.tlc.engine.internal.syntax.SourceText;
import dev.lockstep.tlc.engine.internal.syntax.SpecDefinitions;
import dev.lockstep.tlc.internal.spec.Part;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tla2sany.st.Location;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.FastTool;

/**
 * The parts (guards, disjuncts and branches) of one action, collected from the syntax tree. This
 * class visits the same nodes as {@link PartTracer}. It records which subtrees contain parts, so
 * that the tracer can skip the subtrees that contain none.
 */
final class PartList {

  private static final int MAX_TEXT_LENGTH = 160;

  private final FastTool tool;
  private final String action;
  private final IdentityHashMap<SemanticNode, Map<Part.Kind, Part>> parts = new IdentityHashMap<>();
  private final IdentityHashMap<SemanticNode, Part> reasons = new IdentityHashMap<>();
  private final Map<Part, Part> distinct = new HashMap<>();
  private final Set<SemanticNode> nodesWithParts = TlcNodes.newIdentitySet();
  private final Set<OpDefNode> visitedAsFormula = new HashSet<>();
  private final Set<OpDefNode> visitedAsValue = new HashSet<>();
  private final Set<OpDefNode> inProgress = new HashSet<>();

  PartList(FastTool tool, String action) {
    this.tool = tool;
    this.action = action;
  }

  Collection<Part> all() {
    return distinct.keySet();
  }

  /** Returns the part of the given kind at {@code node}, or null if there is none. */
  @Nullable Part part(Part.Kind kind, SemanticNode node) {
    return parts.getOrDefault(node, Map.of()).get(kind);
  }

  /** Returns whether {@code node} contains any parts. */
  boolean hasParts(SemanticNode node) {
    return nodesWithParts.contains(node);
  }

  /** Returns a conjunct of a condition as a part. It does not count for the coverage. */
  Part reason(SemanticNode node) {
    return reasons.computeIfAbsent(node, added -> newPart(Part.Kind.GUARD, added));
  }

  private Part newPart(Part.Kind kind, SemanticNode node) {
    Location place = AlgorithmMap.origin(node.getLocation());
    return new Part(
        action,
        kind,
        String.valueOf(place.source()),
        place.beginLine(),
        place.beginColumn(),
        truncate(SourceText.of(node), MAX_TEXT_LENGTH));
  }

  void add(Part.Kind kind, SemanticNode node) {
    Part part = newPart(kind, node);
    Part known = distinct.putIfAbsent(part, part);
    parts.computeIfAbsent(node, ignored -> new HashMap<>()).put(kind, known == null ? part : known);
  }

  /**
   * Returns whether a definition may contain parts. A recursive definition that is still being
   * visited is assumed to contain some.
   */
  private boolean mayHaveParts(OpDefNode definition) {
    return inProgress.contains(definition) || hasParts(definition.getBody());
  }

  private static boolean eagerOr(boolean one, boolean other) {
    return one || other;
  }

  private boolean mark(SemanticNode node, boolean found) {
    if (found) {
      nodesWithParts.add(node);
    }
    return found;
  }

  /** Collects the parts of a formula that a step makes true, and returns whether there are any. */
  boolean visitFormula(SemanticNode node) {
    boolean found =
        switch (node) {
          case LabelNode label -> visitFormula(label.getBody());
          case LetInNode let -> visitFormula(let.getBody());
          case SubstInNode instance -> visitFormula(instance.getBody());
          case OpApplNode application -> visitFormula(application);
          default -> visitConjunct(node);
        };
    return mark(node, found);
  }

  private boolean visitFormula(OpApplNode application) {
    ExprOrOpArgNode[] arguments = application.getArgs();
    return switch (TlcNodes.opcode(application)) {
      case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land -> {
        boolean found = false;
        for (ExprOrOpArgNode conjunct : arguments) {
          found |= visitFormula(conjunct);
        }
        yield found;
      }
      case ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor -> {
        for (ExprOrOpArgNode disjunct : arguments) {
          add(Part.Kind.DISJUNCT, disjunct);
          visitFormula(disjunct);
        }
        yield true;
      }
      case ToolGlobals.OPCODE_be, ToolGlobals.OPCODE_bf ->
          eagerOr(visitDomains(application), visitFormula(arguments[0]));
      case ToolGlobals.OPCODE_ite, ToolGlobals.OPCODE_case -> visitBranches(application, true);
      case 0 -> {
        OpDefNode definition = SpecDefinitions.expandable(tool, application);
        if (definition == null) {
          yield visitConjunct(application);
        }
        boolean found = visitValues(arguments);
        if (visitedAsFormula.add(definition)) {
          inProgress.add(definition);
          visitFormula(definition.getBody());
          inProgress.remove(definition);
        }
        yield eagerOr(found, mayHaveParts(definition));
      }
      default -> visitConjunct(application);
    };
  }

  private boolean visitConjunct(SemanticNode node) {
    if (isGuard(node)) {
      add(Part.Kind.GUARD, node);
      visitValue(node);
      return true;
    }
    return visitValue(node);
  }

  static boolean isGuard(SemanticNode node) {
    return node instanceof LevelNode levelled
        && levelled.getLevel() <= LevelConstants.VariableLevel;
  }

  private boolean visitBranches(OpApplNode application, boolean formula) {
    for (ConditionalBranch branch : ConditionalBranch.of(application)) {
      if (branch.condition() != null) {
        visitValue(branch.condition());
      }
      add(branch.kind(), branch.body());
      boolean ignored = formula ? visitFormula(branch.body()) : visitValue(branch.body());
    }
    return true;
  }

  /**
   * Collects the parts of an expression that is evaluated for its value, and returns whether there
   * are any.
   */
  private boolean visitValue(SemanticNode node) {
    boolean found =
        switch (node) {
          case LabelNode label -> visitValue(label.getBody());
          case LetInNode let -> visitValue(let.getBody());
          case SubstInNode instance -> visitValue(instance.getBody());
          case OpApplNode application -> visitValue(application);
          default -> false;
        };
    return mark(node, found);
  }

  private boolean visitValue(OpApplNode application) {
    ExprOrOpArgNode[] arguments = application.getArgs();
    return switch (TlcNodes.opcode(application)) {
      case ToolGlobals.OPCODE_ite, ToolGlobals.OPCODE_case -> visitBranches(application, false);
      case ToolGlobals.OPCODE_prime,
          ToolGlobals.OPCODE_unchanged,
          ToolGlobals.OPCODE_enabled,
          ToolGlobals.OPCODE_uc ->
          false;
      case ToolGlobals.OPCODE_bc -> visitDomains(application);
      case 0 -> {
        boolean found = visitValues(arguments);
        OpDefNode definition = SpecDefinitions.expandable(tool, application);
        if (definition != null) {
          if (visitedAsValue.add(definition)) {
            inProgress.add(definition);
            visitValue(definition.getBody());
            inProgress.remove(definition);
          }
          found |= mayHaveParts(definition);
        }
        yield found;
      }
      default -> eagerOr(visitDomains(application), visitValues(arguments));
    };
  }

  private boolean visitValues(ExprOrOpArgNode[] nodes) {
    boolean found = false;
    for (ExprOrOpArgNode node : nodes) {
      if (node != null) {
        found |= visitValue(node);
      }
    }
    return found;
  }

  private boolean visitDomains(OpApplNode application) {
    boolean found = false;
    ExprNode[] domains = application.getBdedQuantBounds();
    if (domains != null) {
      for (ExprNode domain : domains) {
        found |= visitValue(domain);
      }
    }
    return found;
  }
}
