package dev.lockstep.consensus.raft;

import dev.lockstep.core.Composed;
import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * A Raft log, which consists of a snapshot and the entries that follow it. Indexes start at 1.
 *
 * <p>A log shares its entries with the log that it was derived from. Appending an entry allocates a
 * few small objects, regardless of the length of the log. Creating a view of a range of entries
 * allocates one object. The entries that a snapshot has replaced are released once they outnumber
 * the remaining entries.
 *
 * <p>Instances are immutable and thread-safe.
 *
 * @see "Raft.tla, log, snapshot and the helpers LastIndex, TermAt and EntriesAfter"
 */
public final class Log implements Composed {

  private static final int HASHED_ENTRIES = 8;

  /** The log with no entries and no snapshot. */
  public static final Log EMPTY = startingWith(Snapshot.NONE);

  private final Snapshot snapshot;

  /** The entries, preceded by {@code from} compacted entries that have not yet been released. */
  private final Entries all;

  private final int from;

  /**
   * The indexes of the configuration entries, latest first. They are tracked because every step of
   * a server needs the latest configuration.
   */
  private final @Nullable ConfigurationMark configurations;

  /** A node in the linked list of the indexes of configuration entries. */
  private record ConfigurationMark(long index, @Nullable ConfigurationMark previous) {}

  private Log(
      Snapshot snapshot, Entries all, int from, @Nullable ConfigurationMark configurations) {
    this.snapshot = snapshot;
    this.all = all;
    this.from = from;
    this.configurations = configurations;
  }

  /** Returns a log that starts with {@code snapshot} and has no entries. */
  public static Log startingWith(Snapshot snapshot) {
    return new Log(snapshot, Entries.EMPTY, 0, null);
  }

  /** Returns the snapshot, which replaces all entries before the first one in {@link #entries}. */
  public Snapshot snapshot() {
    return snapshot;
  }

  /** Returns the index of the last entry, which may be in the snapshot, or 0 if there is none. */
  public long lastIndex() {
    return snapshot.index() + size();
  }

  /** Returns the term of the last entry, which may be in the snapshot, or 0 if there is none. */
  public long lastTerm() {
    return termAt(lastIndex());
  }

  /**
   * Returns the term of the entry at {@code index}.
   *
   * @param index the index of the snapshot, or of an entry after it
   * @throws IndexOutOfBoundsException if the log has no such entry
   */
  public long termAt(long index) {
    return index == snapshot.index() ? snapshot.term() : at(index).term();
  }

  /**
   * Returns the entry at {@code index}.
   *
   * @param index the index of an entry after the snapshot
   * @throws IndexOutOfBoundsException if the log has no such entry
   */
  public Entry at(long index) {
    if (index <= snapshot.index() || index > lastIndex()) {
      throw new IndexOutOfBoundsException("no entry " + index + " in " + this);
    }
    return all.get(from + (int) (index - snapshot.index()) - 1);
  }

  /**
   * Returns a view of the {@code count} entries that follow {@code index}, without copying them.
   *
   * @param index the index of the entry that precedes the range
   * @param count the number of entries
   * @throws IndexOutOfBoundsException if the log does not have all of these entries
   */
  public List<Entry> after(long index, int count) {
    if (index < snapshot.index() || count < 0 || index + count > lastIndex()) {
      throw new IndexOutOfBoundsException(
          "no " + count + " entries after entry " + index + " in " + this);
    }
    return new EntryRange(all, from + (int) (index - snapshot.index()), count);
  }

  /** Returns all entries after the snapshot, without copying them. */
  public List<Entry> entries() {
    return after(snapshot.index(), size());
  }

  /** Returns this log with {@code entry} appended. */
  public Log append(Entry entry) {
    ConfigurationMark marks =
        Configurations.isConfiguration(entry.value())
            ? new ConfigurationMark(lastIndex() + 1, configurations)
            : configurations;
    return new Log(snapshot, all.append(entry), from, marks);
  }

  /** Returns this log with {@code entries} appended. */
  public Log append(List<Entry> entries) {
    Log log = this;
    for (Entry entry : entries) {
      log = log.append(entry);
    }
    return log;
  }

  /**
   * Returns this log without the entries after {@code index}.
   *
   * @throws IndexOutOfBoundsException if {@code index} is less than the snapshot's index or greater
   *     than the last index
   */
  public Log upTo(long index) {
    if (index < snapshot.index() || index > lastIndex()) {
      throw new IndexOutOfBoundsException("no entry " + index + " in " + this);
    }
    if (index == lastIndex()) {
      return this;
    }
    ConfigurationMark marks = configurations;
    while (marks != null && marks.index() > index) {
      marks = marks.previous();
    }
    return new Log(snapshot, all.first(from + (int) (index - snapshot.index())), from, marks);
  }

  /**
   * Returns this log with {@code newer} as its snapshot, which replaces the entries up to the
   * snapshot's index.
   *
   * @throws IndexOutOfBoundsException if that index is less than the current snapshot's index or
   *     greater than the last index
   */
  public Log compact(Snapshot newer) {
    if (newer.index() < snapshot.index() || newer.index() > lastIndex()) {
      throw new IndexOutOfBoundsException("no entry " + newer.index() + " in " + this);
    }
    int start = from + (int) (newer.index() - snapshot.index());
    return start > all.size() - start
        ? startingWith(newer).append(new EntryRange(all, start, all.size() - start))
        : new Log(newer, all, start, configurations);
  }

  /**
   * Returns the index of the latest entry after the snapshot whose value is a configuration of the
   * given class, or 0 if there is none.
   */
  long configurationIndex(Class<?> kind) {
    for (ConfigurationMark mark = configurations;
        mark != null && mark.index() > snapshot.index();
        mark = mark.previous()) {
      if (kind.isInstance(at(mark.index()).value())) {
        return mark.index();
      }
    }
    return 0;
  }

  private int size() {
    return all.size() - from;
  }

  @Override
  public List<Object> content() {
    return List.of(snapshot, entries());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other
        || (other instanceof Log that
            && size() == that.size()
            && snapshot.equals(that.snapshot)
            && entries().equals(that.entries()));
  }

  /** Hashes the snapshot, the size and only the last few entries, to avoid scanning a long log. */
  @Override
  public int hashCode() {
    int h = snapshot.hashCode();
    for (int i = Math.max(from, all.size() - HASHED_ENTRIES); i < all.size(); i++) {
      h = 31 * h + all.get(i).hashCode();
    }
    return 31 * h + size();
  }

  @Override
  public String toString() {
    return entries() + " after " + snapshot.index();
  }

  /** An unmodifiable view of a range of entries. */
  private static final class EntryRange extends AbstractList<Entry>
      implements RandomAccess, Composed {
    private final Entries entries;
    private final int start;
    private final int size;

    EntryRange(Entries entries, int start, int size) {
      this.entries = entries;
      this.start = start;
      this.size = size;
    }

    @Override
    public Object content() {
      return subList(0, size);
    }

    @Override
    public Entry get(int index) {
      if (index < 0 || index >= size) {
        throw new IndexOutOfBoundsException(
            "index " + index + " is out of bounds for size " + size);
      }
      return entries.get(start + index);
    }

    @Override
    public int size() {
      return size;
    }
  }
}
