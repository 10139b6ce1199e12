package dev.lockstep.tlc;

import java.util.Optional;

/**
 * What a search found, and which engine found it.
 *
 * @param engine {@link Engine#LOCKSTEP} or {@link Engine#TLC}
 * @param fallback why {@link Engine#AUTO} left the search to TLC, if it did
 */
public record EngineResult(SearchResult search, Engine engine, Optional<String> fallback) {

  /** Returns the verdict, with its counts and its counterexample. */
  public ModelChecker.Result result() {
    return search.result();
  }
}
