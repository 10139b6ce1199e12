package dev.lockstep.mapping;

import dev.lockstep.catalog.Nearest;
import dev.lockstep.formats.internal.Notes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts the events that lack a field with a value of the spec, which other events have. */
final class Omissions {

  /** A log may have any number of fields in its state, and a warning needs only some of them. */
  private static final int MAX_FIELDS = 1000;

  /** The number of events with a field, and the line of the first one without it, or 0. */
  private static final class Count {
    long present;
    int firstAbsent;
  }

  private final SortedMap<String, Count> fields = new TreeMap<>();
  private long events;
  private int firstLine;

  /** Counts the event on {@code line}, which has the fields {@code present}. */
  void add(int line, Collection<String> present) {
    if (events++ == 0) {
      firstLine = line;
    }
    for (String field : present) {
      Count count = fields.get(field);
      if (count == null && fields.size() < MAX_FIELDS) {
        count = new Count();
        count.firstAbsent = events > 1 ? firstLine : 0;
        fields.put(field, count);
      }
      if (count != null) {
        count.present++;
      }
    }
    if (present.size() < fields.size()) {
      for (Count count : fields.values()) {
        if (count.firstAbsent == 0 && count.present < events) {
          count.firstAbsent = line;
        }
      }
    }
  }

  /** Returns a sentence for each field that some events lack. */
  List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    fields.forEach(
        (field, count) -> {
          if (count.present < events) {
            warnings.add(
                Notes.sentence(
                    count.firstAbsent,
                    events - count.present,
                    "\""
                        + Nearest.shortened(field)
                        + "\" is missing, so it is not compared; if that stands for a value such as"
                        + " 0, add it to \"defaults\" in the layout"));
          }
        });
    return warnings;
  }
}
