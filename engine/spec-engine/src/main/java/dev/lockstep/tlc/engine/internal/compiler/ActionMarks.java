package dev.lockstep.tlc.engine.internal.compiler;

import dev.lockstep.evaluator.internal.code.ActionTracker;
import tla2sany.semantic.SemanticNode;

/** Selects the parts of the next-state relation whose steps are labelled with a number. */
public interface ActionMarks {

  /**
   * Returns the number of a formula, or {@link ActionTracker#NONE} to look at its parts instead.
   *
   * @param operator the name of the innermost operator whose application is or contains the
   *     formula, or an empty string if there is none
   */
  int numberOf(SemanticNode formula, String operator);
}
