package dev.lockstep.history.transaction;

/**
 * Which cycles a level forbids. A variant of a level for sessions or real time differs from it in
 * {@code order} alone.
 *
 * @param order what orders transactions besides their reads and writes
 */
record Rules(Cycles cycles, Anomaly.Order order) {

  /** What a forbidden cycle is made of. */
  enum Cycles {
    /** Writes. */
    WRITES,
    /** Writes and reads of them. */
    DEPENDENCIES,
    /** Anti-dependencies as well, but no two in a row (Cerone and Gotsman 2016). */
    NONADJACENT,
    /** Anything. */
    ALL
  }

  static Rules of(Consistency level) {
    return switch (level) {
      case READ_UNCOMMITTED -> new Rules(Cycles.WRITES, Anomaly.Order.NONE);
      case READ_COMMITTED -> new Rules(Cycles.DEPENDENCIES, Anomaly.Order.NONE);
      case SNAPSHOT_ISOLATION -> new Rules(Cycles.NONADJACENT, Anomaly.Order.NONE);
      case REPEATABLE_READ, SERIALIZABLE -> new Rules(Cycles.ALL, Anomaly.Order.NONE);
      case STRONG_SESSION_SERIALIZABLE -> new Rules(Cycles.ALL, Anomaly.Order.PROCESS);
      case STRICT_SERIALIZABLE -> new Rules(Cycles.ALL, Anomaly.Order.REALTIME);
    };
  }

  /** Says whether edges of this type can be part of a forbidden cycle. */
  boolean counts(Edge.Type type) {
    return switch (type) {
      case WW -> true;
      case WW_SEEN, WR -> cycles != Cycles.WRITES;
      case RW -> ordersVersions();
      case PROCESS -> order != Anomaly.Order.NONE;
      case REALTIME -> order == Anomaly.Order.REALTIME;
    };
  }

  /**
   * Says whether the order of versions has to be sought. Without anti-dependencies, versions can
   * follow any topological order of their writers.
   */
  boolean ordersVersions() {
    return cycles == Cycles.NONADJACENT || cycles == Cycles.ALL;
  }

  /** Says whether a transaction reads at one moment and writes at a later one. */
  boolean hasSnapshots() {
    return cycles == Cycles.NONADJACENT;
  }
}
