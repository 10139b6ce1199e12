package dev.lockstep.transactions.writeaheadlogcheckpoint;

/**
 * The checkpoint under way, in memory. Immutable.
 *
 * @param stage how far it is
 * @param begin the number of its first record, or 0
 * @param tables its copy of the tables; empty before the copy
 */
public record Checkpoint(Stage stage, int begin, Tables tables) {

  /** How far a checkpoint is. */
  public enum Stage {
    /** None is under way. */
    NONE,
    /** Its first record is in the log. */
    BEGUN,
    /** It has copied the tables. */
    COPIED,
    /** The copy is in the log, but the master record does not name it yet. */
    ENDED
  }
}
