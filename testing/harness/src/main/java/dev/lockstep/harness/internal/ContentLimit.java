package dev.lockstep.harness.internal;

/**
 * Limits a search that keeps equal worlds apart if their hidden content differs. Such a search need
 * not end, because no bound of the model applies to that content.
 */
record ContentLimit(long maxWorlds, long maxDepth) {

  /**
   * Returns the limit, given the size and the depth of a search that merges equal worlds. Even the
   * smallest limit admits the 13,700 ordered subsets of seven names, and takes seconds to reach.
   */
  static ContentLimit beyond(long worlds, long depth) {
    return new ContentLimit(50_000 + 100 * worlds, 1_000 + 10 * depth);
  }

  boolean isExceeded(long worlds, long depth) {
    return worlds > maxWorlds || depth > maxDepth;
  }
}
