package dev.lockstep.history.transaction;

import java.util.EnumSet;
import java.util.Set;

/** What can go wrong between transactions: the phenomena of Adya (1999) and what is named since. */
public enum AnomalyKind {
  /** Writes of transactions follow each other in a circle. */
  G0("G0", "write cycle", "G0", Consistency.READ_UNCOMMITTED),
  /** A value was read that no transaction wrote. */
  UNWRITTEN_READ("unwritten read", "a value that nobody wrote", "", Consistency.READ_UNCOMMITTED),
  /** An element is twice in a list and was appended once. */
  DUPLICATE_ELEMENTS(
      "duplicate elements",
      "appended once, read twice",
      "duplicate-elements",
      Consistency.READ_UNCOMMITTED),
  /** Reads of a list that no single list can have given. */
  INCOMPATIBLE_ORDER(
      "incompatible order",
      "reads of one list that disagree",
      "incompatible-order",
      Consistency.READ_COMMITTED),
  /** A value was read that was written by a transaction that aborted. */
  G1A("G1a", "aborted read", "G1a", Consistency.READ_COMMITTED),
  /** A transaction that committed appended to what one that aborted had appended. */
  DIRTY_UPDATE(
      "dirty update",
      "a write on top of an aborted one",
      "dirty-update",
      Consistency.READ_COMMITTED),
  /** A value was read that its transaction overwrote later. */
  G1B("G1b", "intermediate read", "G1b", Consistency.READ_COMMITTED),
  /** A transaction read what it wrote only later. */
  FUTURE_READ(
      "future read", "a read of one's own later write", "future-read", Consistency.READ_COMMITTED),
  /** Transactions depend on each other's writes in a circle. */
  G1C("G1c", "circular information flow", "G1c", Consistency.READ_COMMITTED),
  /** A transaction does not see what it did or saw itself. */
  INTERNAL(
      "internal", "a transaction at odds with itself", "internal", Consistency.SNAPSHOT_ISOLATION),
  /** Two transactions read the same version of an item, and both wrote it. */
  LOST_UPDATE("lost update", "P4", "lost-update", Consistency.SNAPSHOT_ISOLATION),
  /** A cycle with one anti-dependency. */
  G_SINGLE("G-single", "read skew", "G-single-item", Consistency.SNAPSHOT_ISOLATION),
  /** A cycle of several anti-dependencies, no two of which are adjacent. */
  G_NONADJACENT("G-nonadjacent", "long fork", "G-nonadjacent-item", Consistency.SNAPSHOT_ISOLATION),
  /** A cycle of two adjacent anti-dependencies about different items. */
  WRITE_SKEW("write skew", "G2", "G2-item", Consistency.REPEATABLE_READ),
  /** Any other cycle with anti-dependencies. */
  G2("G2", "anti-dependency cycle", "G2-item", Consistency.REPEATABLE_READ),
  /** Every order of the versions has a cycle without two adjacent anti-dependencies. */
  NO_SNAPSHOTS(
      "no snapshots", "a cycle in every order of the writes", "", Consistency.SNAPSHOT_ISOLATION),
  /** Every order of the versions has a cycle. */
  NO_SERIAL_ORDER(
      "no serial order", "a cycle in every order of the writes", "", Consistency.REPEATABLE_READ);

  private final String word;
  private final String meaning;
  private final String elle;
  private final Consistency weakest;

  AnomalyKind(String word, String meaning, String elle, Consistency weakest) {
    this.word = word;
    this.meaning = meaning;
    this.elle = elle;
    this.weakest = weakest;
  }

  /** Returns its name. */
  public String word() {
    return word;
  }

  /** Returns its name in words, or its other name. */
  public String meaning() {
    return meaning;
  }

  /** Returns what Elle calls it, without a colon; an empty string if it has no name for it. */
  public String elle() {
    return elle;
  }

  /** Returns what excludes it; all that comes later in {@link Consistency} does so, too. */
  public Set<Consistency> excludedBy() {
    return EnumSet.range(weakest, Consistency.STRICT_SERIALIZABLE);
  }
}
