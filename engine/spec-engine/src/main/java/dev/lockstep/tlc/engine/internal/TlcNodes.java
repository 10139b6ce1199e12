package dev.lockstep.tlc.engine.internal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.Subst;
import tlc2.tool.BuiltInOPs;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.util.Vect;

/** Static helpers for the nodes of TLC's syntax tree and for the lists in which TLC keeps them. */
public final class TlcNodes {
  private TlcNodes() {}

  /**
   * Returns the code of the applied operator in {@link ToolGlobals}, or 0 if it is not built in.
   */
  public static int opcode(OpApplNode application) {
    return BuiltInOPs.getOpCode(application.getOperator().getName());
  }

  /** Returns whether a node is a conjunction, written as a list or with the infix operator. */
  public static boolean isConjunction(OpApplNode node) {
    return opcode(node) == ToolGlobals.OPCODE_cl || opcode(node) == ToolGlobals.OPCODE_land;
  }

  /** Returns whether a node is a disjunction, written as a list or with the infix operator. */
  public static boolean isDisjunction(OpApplNode node) {
    return opcode(node) == ToolGlobals.OPCODE_dl || opcode(node) == ToolGlobals.OPCODE_lor;
  }

  /** Returns the applied definition, or null if the operator is built in or has no body. */
  public static @Nullable OpDefNode definition(Tool tool, OpApplNode application, Context context) {
    return tool.lookup(application.getOperator(), context, false) instanceof OpDefNode definition
            && definition.getBody() != null
            && BuiltInOPs.getOpCode(definition.getName()) == 0
        ? definition
        : null;
  }

  /** Returns the children of a node, without the nulls that TLC has for absent ones. */
  public static List<SemanticNode> children(SemanticNode node) {
    List<SemanticNode> present = new ArrayList<>();
    SemanticNode[] children = node.getChildren();
    for (int i = 0; children != null && i < children.length; i++) {
      if (children[i] != null) {
        present.add(children[i]);
      }
    }
    return present;
  }

  /** Returns the context inside an instance that has the given substitutions. */
  public static Context substituted(Tool tool, List<Subst> substitutions, Context outer) {
    Context inner = outer;
    for (Subst one : substitutions) {
      inner = inner.cons(one.getOp(), tool.getVal(one.getExpr(), outer, false));
    }
    return inner;
  }

  /** Copies one of TLC's vectors, whose elements have the given type. Null counts as empty. */
  public static <T> List<T> toList(@Nullable Vect<?> vector, Class<T> type) {
    List<T> elements = new ArrayList<>();
    for (int i = 0; vector != null && i < vector.size(); i++) {
      elements.add(type.cast(vector.elementAt(i)));
    }
    return elements;
  }

  /** Returns a new set that compares its elements by identity. */
  public static <T> Set<T> newIdentitySet() {
    return Collections.newSetFromMap(new IdentityHashMap<>());
  }
}
