package dev.lockstep.formats.internal;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What was left out or assumed in a log, with how often and where first. */
public final class Notes {

  private record Seen(long times, int first) {}

  private final Map<String, Seen> notes = new LinkedHashMap<>();

  /** Counts one more case of {@code what}, a sentence in which nothing comes from the log. */
  public void add(String what, int line) {
    notes.merge(what, new Seen(1, line), (seen, one) -> new Seen(seen.times() + 1, seen.first()));
  }

  /** Returns a sentence for each. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    notes.forEach(
        (what, seen) ->
            warnings.add(
                "line "
                    + seen.first()
                    + (seen.times() == 1 ? "" : " and " + (seen.times() - 1) + " more")
                    + ": "
                    + what));
    return warnings;
  }
}
