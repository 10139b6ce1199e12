package dev.lockstep.raft.internal.storage;

import dev.lockstep.raft.internal.io.LogPosition;
import dev.lockstep.raft.internal.wire.EntryPayload;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The state that the intact records of a log describe. A gap between the records may hide any
 * change, so this class also tracks which parts of the state are certain.
 */
final class SalvagedLog {

  /** An entry, with the number of gaps that precede its record. */
  record Slot(
      LogPosition position,
      RecordLocation location,
      int gaps,
      int payloadHash,
      boolean hasRequests) {
    long index() {
      return position.index();
    }

    long term() {
      return position.term();
    }
  }

  final NavigableMap<Long, Slot> entries = new TreeMap<>();
  @Nullable ChangeRecord identity;
  @Nullable ChangeRecord snapshot;
  @Nullable ChangeRecord vote;
  long highestTerm;

  /** All intact records of entries, including those that later changes have replaced. */
  final List<SalvagedEntry> allEntries = new ArrayList<>();

  /** The metadata in all intact records of snapshots. */
  final Map<LogPosition, byte[]> allSnapshots = new TreeMap<>();

  /** The terms whose entries were overwritten with an entry of a lower term. */
  final Set<Long> abandonedTerms = new TreeSet<>();

  private boolean isLastGapOneRecord;
  private int gaps;
  private boolean isTermCertain = true;
  private boolean isEndCertain = true;

  /** The index of the next entry if the latest gap hides one entry and nothing else, or 0. */
  private long explainingIndex;

  void apply(ChangeRecord change, RecordLocation location) {
    highestTerm = Math.max(highestTerm, change.term());
    switch (change.kind()) {
      case START -> {}
      case IDENTITY -> identity = change;
      case VOTE -> {
        vote = change;
        isTermCertain = true;
      }
      case ENTRY -> {
        isTermCertain |= change.index() == explainingIndex;
        for (Slot old : entries.tailMap(change.index()).values()) {
          if (old.term() > change.term()) {
            abandonedTerms.add(old.term());
          }
        }
        abandonedTerms.remove(change.term());
        entries.tailMap(change.index()).clear();
        byte[] payload = change.data();
        Slot slot =
            new Slot(
                change.position(),
                location,
                gaps,
                Arrays.hashCode(payload),
                EntryPayload.isRequests(payload));
        remember(slot, end(), gapAfterEnd());
        entries.put(change.index(), slot);
        isEndCertain = true;
      }
      case CLEAR -> {
        entries.clear();
        isEndCertain = true;
      }
      case SNAPSHOT -> {
        snapshot = change;
        allSnapshots.put(change.position(), change.data());
        entries.headMap(change.index(), true).clear();
        Slot next = entries.get(change.index() + 1);
        if (next != null && next.term() > change.term()) {
          // The record of the entry before it may have been in a segment that is now deleted.
          remember(next, start(), SalvagedEntry.Gap.NONE);
        }
      }
    }
    explainingIndex = 0;
  }

  private void remember(Slot slot, LogPosition previous, SalvagedEntry.Gap gap) {
    allEntries.add(
        new SalvagedEntry(
            slot.position(),
            previous,
            gap,
            slot.payloadHash(),
            slot.hasRequests(),
            slot.location()));
  }

  /** Returns the damage after the record of the last entry. */
  SalvagedEntry.Gap gapAfterEnd() {
    // A snapshot is committed, so no gap can have overwritten it.
    int count = entries.isEmpty() ? 0 : gaps - entries.lastEntry().getValue().gaps();
    if (count == 0) {
      return SalvagedEntry.Gap.NONE;
    }
    return count == 1 && isLastGapOneRecord
        ? SalvagedEntry.Gap.ONE_RECORD
        : SalvagedEntry.Gap.UNKNOWN;
  }

  /** Records a gap that hides exactly one record, or else any number of records. */
  void skip(boolean isOneRecord) {
    explainingIndex = isOneRecord && isTermCertain && isEndCertain ? end().index() + 2 : 0;
    gaps++;
    isLastGapOneRecord = isOneRecord;
    isTermCertain = false;
    isEndCertain = false;
  }

  void skipUnknown() {
    skip(false);
  }

  /** Returns whether no gap can hide a term above {@link #highestTerm}. */
  boolean isTermCertain() {
    return isTermCertain;
  }

  /** Returns the end of the log, unless a gap may hide it. */
  Optional<LogPosition> certainEnd() {
    return isEndCertain ? Optional.of(end()) : Optional.empty();
  }

  LogPosition start() {
    return snapshot == null ? LogPosition.START : snapshot.position();
  }

  LogPosition end() {
    return entries.isEmpty() ? start() : entries.lastEntry().getValue().position();
  }

  /**
   * Returns the index up to which the entries after the snapshot are complete, and no gap can have
   * overwritten them. By Raft's Log Matching property, an entry is still in the log if a later
   * entry of its term is, or if the entry that was appended directly to it is.
   *
   * @param top the end of the log if it is known, and otherwise the node's term with any index
   */
  long certainIndex(LogPosition top) {
    long certainIndex = Long.MAX_VALUE;
    long certainTerm = top.term();
    Slot next = null;
    NavigableMap<Long, Slot> candidates = entries.headMap(top.index(), true);
    for (Slot slot : candidates.descendingMap().values()) {
      if (slot.gaps() == gaps
          || slot.term() == certainTerm
          || (next != null && next.gaps() == slot.gaps() && next.index() == slot.index() + 1)) {
        certainTerm = slot.term();
        next = slot;
      } else {
        certainIndex = slot.index() - 1;
      }
    }
    long index = start().index();
    while (index < certainIndex && candidates.containsKey(index + 1)) {
      index++;
    }
    return index;
  }
}
