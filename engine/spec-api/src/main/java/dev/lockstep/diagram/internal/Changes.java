package dev.lockstep.diagram.internal;

import dev.lockstep.diagram.internal.ValueChange.Kind;
import dev.lockstep.diagram.internal.ValueChange.Part;
import dev.lockstep.tlc.internal.MessageText;
import dev.lockstep.value.TlaValue;
import dev.lockstep.value.TlaValue.SetOf;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Describes the differences between two consecutive states. Each line shows one of the smallest
 * parts of a variable that changed, such as {@code rmState[rm1]: "working" -> "prepared"} or {@code
 * msgs: + [rm |-> rm1, type |-> "Commit"]}.
 */
public final class Changes {

  private static final int MAX_STRING_LENGTH = 100;

  private final List<String> lines = new ArrayList<>();

  private Changes() {}

  /** Returns a line for each change, in the order of the variables in {@code after}. */
  public static List<String> between(Map<String, TlaValue> before, Map<String, TlaValue> after) {
    Changes changes = new Changes();
    after.forEach(
        (variable, value) ->
            changes.add(variable, ValueChange.of(before.getOrDefault(variable, value), value)));
    return List.copyOf(changes.lines);
  }

  private void add(String path, ValueChange change) {
    List<TlaValue> added = change.values(Kind.ADDED);
    List<TlaValue> removed = change.values(Kind.REMOVED);
    if (change.isSplice() && change.isAtEnd() && (added.isEmpty() || removed.isEmpty())) {
      added.forEach(element -> lines.add(path + ": append " + element));
      // If nothing is left, the states do not tell from which end the elements were taken.
      String end = change.after().equals(new TlaValue.SequenceOf(List.of())) ? "" : "last ";
      removed.forEach(element -> lines.add(path + ": remove " + end + element));
    } else if (change.isSplice() && added.isEmpty() && change.parts().getFirst().index() == 0) {
      removed.forEach(element -> lines.add(path + ": remove first " + element));
    } else if (change.isSplice() || change.isReplacement()) {
      int room = change.after() instanceof TlaValue.Str ? MAX_STRING_LENGTH : Integer.MAX_VALUE;
      String before = MessageText.contrast(change.before(), change.after(), room);
      lines.add(
          path
              + ": "
              + before
              + " -> "
              + MessageText.contrast(change.after(), change.before(), room));
    } else if (change.after() instanceof SetOf) {
      added.forEach(element -> lines.add(path + ": + " + element));
      removed.forEach(element -> lines.add(path + ": - " + element));
    } else {
      List<String> gone = new ArrayList<>();
      for (Part part : change.parts()) {
        String inside = path + change.selector(part);
        switch (part.kind()) {
          case ADDED -> lines.add(inside + ": new " + part.change().after());
          case REMOVED -> gone.add(inside + ": gone");
          case CHANGED -> add(inside, part.change());
        }
      }
      lines.addAll(gone);
    }
  }
}
