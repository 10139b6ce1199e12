package dev.lockstep.raft.internal.backup;

import static java.util.Objects.requireNonNull;

import dev.lockstep.raft.internal.io.LogPosition;
import dev.lockstep.raft.internal.storage.FolderScan;
import dev.lockstep.raft.internal.storage.SalvagedEntry;
import dev.lockstep.raft.internal.wire.EntryPayload;
import java.io.IOException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The intact entries of several folders of one cluster. By Raft's Log Matching property, an index
 * and a term identify an entry together with all entries before it. The entries therefore form a
 * tree, in which the log of each node is a branch, and the entries of a term are consecutive.
 */
final class EntryTree {

  /**
   * The log that ends with a given entry. Some of its entries may be intact in no folder.
   *
   * @param ends the last index of each term, with that term
   * @param assumed the indexes whose preceding entry is very likely, but not certain
   * @param detached the indexes whose preceding entry is unknown
   */
  record Branch(
      NavigableMap<Long, Long> ends, NavigableSet<Long> assumed, NavigableSet<Long> detached) {

    /** Returns the entry with an index. Beyond the end, the last term is taken to continue. */
    LogPosition at(long index) {
      long end = Math.min(index, ends.lastKey());
      return new LogPosition(ends.ceilingEntry(end).getValue(), index);
    }

    LogPosition end() {
      return at(ends.lastKey());
    }

    boolean contains(LogPosition entry) {
      return entry.index() <= ends.lastKey() && at(entry.index()).equals(entry);
    }
  }

  private record Copy(FolderScan folder, SalvagedEntry entry) {}

  private final NavigableMap<LogPosition, Copy> copies = new TreeMap<>();
  private final Set<LogPosition> committed = new TreeSet<>();

  /** The lowest index that is known to have each term. */
  private final NavigableMap<Long, Long> firstIndexes = new TreeMap<>(Map.of(0L, 0L));

  /** Adds the entries of a folder. */
  void add(FolderScan folder) throws IOException {
    committed.addAll(folder.snapshotRecords().keySet());
    folder.snapshotRecords().keySet().forEach(this::addPosition);
    for (SalvagedEntry entry : folder.entries()) {
      addPosition(entry.position());
      Copy known = copies.get(entry.position());
      if (known != null && known.entry().payloadHash() != entry.payloadHash()) {
        throw new IOException(
            "%s and %s have different entries with index %s and term %s, as if a copy of the cluster had run separately: leave one of them out"
                .formatted(
                    known.folder().describe(),
                    folder.describe(),
                    entry.position().index(),
                    entry.position().term()));
      }
      if (known == null || certainty(entry) > certainty(known.entry())) {
        copies.put(entry.position(), new Copy(folder, entry));
      }
    }
  }

  private static int certainty(SalvagedEntry entry) {
    if (entry.isLinked()) {
      return 2;
    }
    return entry.gap() == SalvagedEntry.Gap.ONE_RECORD ? 1 : 0;
  }

  /** Records that an entry has existed. */
  void addPosition(LogPosition entry) {
    firstIndexes.merge(entry.term(), entry.index(), Math::min);
  }

  /** Returns the entries that are intact in some folder. */
  NavigableSet<LogPosition> intact() {
    return copies.navigableKeySet();
  }

  byte[] payload(LogPosition entry) throws IOException {
    Copy copy = requireNonNull(copies.get(entry));
    return copy.folder().payload(copy.entry());
  }

  /** Returns the log that ends with an entry that was added. */
  Branch branchTo(LogPosition end) throws IOException {
    Branch branch = new Branch(new TreeMap<>(Map.of(0L, 0L)), new TreeSet<>(), new TreeSet<>());
    for (LogPosition last = end; last.index() > 0; ) {
      branch.ends().put(last.index(), last.term());
      LogPosition first =
          new LogPosition(last.term(), requireNonNull(firstIndexes.get(last.term())));
      last = first.index() == 0 ? LogPosition.START : predecessor(first, branch);
    }
    return branch;
  }

  /** Returns the last entry of the previous term, and records in the branch how certain that is. */
  private LogPosition predecessor(LogPosition first, Branch branch) throws IOException {
    long index = first.index() - 1;
    Copy copy = copies.get(first);
    if (copy == null) {
      return latestAt(index, first.term(), LogPosition.START);
    }
    SalvagedEntry entry = copy.entry();
    if (entry.isLinked()) {
      return entry.previous();
    }
    if (EntryPayload.isRequests(payload(first))) {
      // A term begins with an empty entry, so the missing entry has the same term.
      return latestAt(index - 1, first.term(), LogPosition.START);
    }

    boolean isNarrow = entry.gap() == SalvagedEntry.Gap.ONE_RECORD;
    LogPosition seen =
        new LogPosition(entry.previous().term(), Math.min(entry.previous().index(), index - 1));
    LogPosition guess = latestAt(index, first.term(), isNarrow ? seen : LogPosition.START);
    // The damage could hide a whole term. That is unlikely if it covers a single record, if the
    // terms are consecutive, or if the earlier term ends exactly where the later one begins.
    boolean endsTerm = guess.equals(copies.lowerKey(LogPosition.above(guess.term())));
    boolean isLikely =
        (isNarrow || guess.term() == first.term() - 1 || endsTerm) && mayFollow(guess.term(), seen);
    (isLikely ? branch.assumed() : branch.detached()).add(first.index());
    return guess;
  }

  /**
   * Returns the entry of the highest lower term that may have an index in a log with an earlier
   * entry.
   */
  private LogPosition latestAt(long index, long belowTerm, LogPosition earlier) {
    for (Map.Entry<Long, Long> term :
        firstIndexes.headMap(belowTerm, false).descendingMap().entrySet()) {
      if (term.getValue() <= index
          && mayFollow(term.getKey(), earlier)
          && committed.stream()
              .allMatch(each -> each.index() > index || mayFollow(term.getKey(), each))) {
        return new LogPosition(term.getKey(), index);
      }
    }
    return new LogPosition(0, index);
  }

  private boolean mayFollow(long term, LogPosition entry) {
    return term == entry.term()
        || (term > entry.term() && requireNonNull(firstIndexes.get(term)) > entry.index());
  }
}
