package dev.lockstep.mapping.internal.sources;

import dev.lockstep.tlc.Spec;
import dev.lockstep.trace.TraceException;
import dev.lockstep.trace.TraceSource;
import java.util.List;

/** A source of events that have been translated into the spec's terms by a mapping. */
public interface TranslatedSource extends TraceSource {

  /**
   * Checks that the next-state relation uses every defined action that the mapping maps to.
   *
   * @throws TraceException if an action is not used. The exception gives its position in the
   *     mapping file
   */
  void checkActionsAreUsed(Spec spec) throws TraceException;

  /** Returns the names of the variables and definitions that the rules of the mapping observe. */
  List<String> observedNames();
}
