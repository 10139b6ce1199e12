package dev.lockstep.diagram.internal;

import dev.lockstep.diagram.internal.TextRows.Event;
import dev.lockstep.diagram.internal.TextRows.Fault;
import dev.lockstep.diagram.internal.TextRows.Loss;
import dev.lockstep.diagram.internal.TextRows.Note;
import dev.lockstep.diagram.internal.TextRows.ProcessStep;
import dev.lockstep.diagram.internal.TextRows.Send;
import dev.lockstep.tlc.internal.spec.TraceStep;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Draws a run as a sequence diagram in text. Each process has a lane, and time runs downwards. Each
 * step has a numbered row, followed by an arrow for each message that it sends. A message may be
 * received much later than it was sent, so the receiving step shows the number of the sending step.
 *
 * <pre>
 *      tm                   rm1
 *  2   ● TMPrepare          │
 *      ├─Prepare───────────▶│
 *  3   │                    ▶ RMPrepare ←2
 *      │◀──────────Prepared─┤
 *  4   ╳ TMCrash            │
 * </pre>
 */
public final class SequenceDiagram {

  private static final int MIN_LANE_WIDTH = 9;
  private static final int LABEL_PADDING = 2;
  private final List<String> lanes;
  private final int margin;
  private final int laneWidth;
  private final int width;
  private final Set<String> crashedLanes = new HashSet<>();
  private final List<String> lines = new ArrayList<>();

  private SequenceDiagram(List<String> lanes, int margin, int laneWidth, int width) {
    this.lanes = lanes;
    this.margin = margin;
    this.laneWidth = laneWidth;
    this.width = width;
  }

  /**
   * Returns the diagram as lines without line terminators. The result is empty if no acting process
   * can be identified.
   *
   * @param loopsBackTo the index of the step that follows the last one, if the run is infinite
   * @param width the width of the diagram in characters; longer labels are truncated
   */
  public static List<String> lines(
      List<TraceStep> steps, OptionalInt loopsBackTo, Roles roles, int width) {
    Optional<String> end =
        loopsBackTo.isPresent()
            ? Optional.of(ChangeTable.describeLoop(loopsBackTo.getAsInt(), steps.size()))
            : Optional.empty();
    TextRows rows = new TextRows(steps, 2, List.of(), roles);
    return drawing(rows, steps.size(), width, end).lines();
  }

  /**
   * Returns the diagram of a run whose first action is numbered as step 1.
   *
   * @param steps the initial state, followed by the steps
   * @param mishaps the faults that are not steps, in the order in which they occurred
   * @param roles determines the acting process of each step, and the sender and receiver of each
   *     message
   * @param width the width of the diagram in characters; longer labels are truncated
   */
  public static Drawing of(List<TraceStep> steps, List<Mishap> mishaps, Roles roles, int width) {
    return drawing(
        new TextRows(steps, 1, mishaps, roles), steps.size() - 1, width, Optional.empty());
  }

  private static Drawing drawing(TextRows scene, int last, int width, Optional<String> end) {
    List<String> lanes = scene.lanes();
    if (lanes.isEmpty()) {
      return new Drawing("", List.of(), "");
    }
    int margin = Integer.toString(last).length() + 2;
    String indent = " ".repeat(margin);
    SequenceDiagram drawing =
        new SequenceDiagram(lanes, margin, laneWidth(scene, lanes, width - margin), width);
    drawing.draw(scene.events());
    end.ifPresent(text -> drawing.lines.add(indent + text));
    return new Drawing(drawing.heads(), drawing.lines, indent + legend(scene.events()));
  }

  /** Returns a legend for the symbols that the diagram uses. */
  private static String legend(List<Event> events) {
    Set<String> marks = new TreeSet<>();
    for (Event event : events) {
      switch (event) {
        case ProcessStep act ->
            marks.add(
                switch (act.kind()) {
                  case LOCAL -> "1● acts";
                  case RECEIPT -> "2▶ acts on a message (← the step that sent it)";
                  case CRASH -> "3╳ crashes";
                  case RESTART -> "4○ restarts";
                });
        case Loss ignored -> marks.add("5✗ a message is lost");
        case Fault ignored -> marks.add("6! another fault");
        case Send ignored -> {}
        case Note ignored -> marks.add("7·· a step in no lane");
      }
    }
    return marks.stream().map(mark -> mark.substring(1)).collect(Collectors.joining("   "));
  }

  /** Returns the lane width that the longest label needs, limited by the available width. */
  private static int laneWidth(TextRows scene, List<String> lanes, int availableWidth) {
    int wanted = MIN_LANE_WIDTH;
    for (String lane : lanes) {
      wanted = Math.max(wanted, lane.length() + LABEL_PADDING);
    }
    for (Event event : scene.events()) {
      wanted =
          Math.max(
              wanted,
              switch (event) {
                // A label in the last lane can use the rest of the line.
                case ProcessStep act when act.lane().equals(lanes.getLast()) -> 0;
                case ProcessStep act -> 2 + act.label().length() + LABEL_PADDING;
                case Send send -> 2 + send.label().length() + 3;
                case Loss loss -> 2 + loss.label().length() + 3;
                case Note ignored -> 0;
                case Fault ignored -> 0;
              });
    }
    return Math.max(MIN_LANE_WIDTH, Math.min(wanted, availableWidth / lanes.size()));
  }

  private String heads() {
    StringBuilder heads = new StringBuilder(" ".repeat(margin));
    for (String lane : lanes) {
      heads.append(lane).append(" ".repeat(Math.max(1, laneWidth - lane.length())));
    }
    return heads.toString().stripTrailing();
  }

  private void draw(List<Event> events) {
    for (Event event : events) {
      switch (event) {
        case ProcessStep act -> draw(act);
        case Send send -> draw(send);
        case Loss loss -> draw(loss);
        case Note note -> {
          Row row = row(note.step());
          row.line(margin, column(lanes.getLast()), '·');
          row.write(margin, "·· " + note.text() + " ··", width);
          lines.add(row.toString());
        }
        case Fault fault -> draw(fault);
      }
    }
  }

  private void draw(ProcessStep act) {
    String mark =
        switch (act.kind()) {
          case LOCAL -> "●";
          case RECEIPT -> "▶";
          case CRASH -> "╳";
          case RESTART -> "○";
        };
    Row row = row(act.step());
    int at = column(act.lane());
    boolean last = act.lane().equals(lanes.getLast());
    row.write(at, mark + " " + act.label(), last ? width : at + laneWidth - 1);
    lines.add(row.toString());
    switch (act.kind()) {
      case CRASH -> crashedLanes.add(act.lane());
      case RESTART -> crashedLanes.remove(act.lane());
      case LOCAL, RECEIPT -> {}
    }
  }

  /**
   * Draws one row for the receivers on the right and one for those on the left. Each arrow extends
   * to the farthest receiver.
   */
  private void draw(Send send) {
    int from = column(send.from());
    int[] right =
        send.to().stream().mapToInt(this::column).filter(x -> x > from).sorted().toArray();
    int[] left = send.to().stream().mapToInt(this::column).filter(x -> x < from).sorted().toArray();
    if (right.length > 0) {
      int end = right[right.length - 1];
      Row row = row(0);
      row.line(from + 1, end - 1, '─');
      row.set(from, '├');
      for (int x : right) {
        row.set(x - 1, '▶');
      }
      row.set(end, bar(end));
      row.write(from + 2, send.label(), right[0] - 2);
      lines.add(row.toString());
    }
    if (left.length > 0) {
      Row row = row(0);
      row.line(left[0] + 1, from - 1, '─');
      row.set(from, '┤');
      for (int x : left) {
        row.set(x + 1, '◀');
      }
      row.set(left[0], bar(left[0]));
      int availableWidth = from - left[left.length - 1] - 4;
      String label = Row.truncate(send.label(), availableWidth);
      row.write(from - 1 - label.length(), label, from - 1);
      lines.add(row.toString());
    }
    if (right.length == 0 && left.length == 0) {
      Row row = row(0);
      row.write(from, "├─" + send.label() + "─↩", from + laneWidth - 1);
      lines.add(row.toString());
    }
  }

  private void draw(Loss loss) {
    int from = column(loss.from());
    int to = column(loss.to());
    Row row = row(loss.step());
    if (from < to) {
      row.line(from + 1, to - 1, '┄');
      row.set(to - 1, '✗');
      row.write(from + 2, loss.label(), to - 2);
    } else if (to < from) {
      row.line(to + 1, from - 1, '┄');
      row.set(to + 1, '✗');
      String label = Row.truncate(loss.label(), from - to - 4);
      row.write(from - 1 - label.length(), label, from - 1);
    } else {
      row.write(from, "┄" + loss.label() + "┄✗", from + laneWidth - 1);
    }
    lines.add(row.toString());
  }

  /**
   * Draws a fault in a row of its own. Its text may cross other lanes, on the side that has enough
   * space.
   */
  private void draw(Fault fault) {
    Row row = row(0);
    if (lanes.contains(fault.node())) {
      int at = column(fault.node());
      int before = at - fault.text().length() - 1;
      if (at + 2 + fault.text().length() > width && before > margin) {
        row.write(before, fault.text() + " !", width);
      } else {
        row.write(at, "! " + fault.text(), width);
      }
    } else {
      row.write(margin, "! " + fault.node() + ": " + fault.text(), width);
    }
    lines.add(row.toString());
  }

  private int column(String lane) {
    return margin + lanes.indexOf(lane) * laneWidth;
  }

  private char bar(int column) {
    return crashedLanes.contains(lanes.get((column - margin) / laneWidth)) ? '┊' : '│';
  }

  /** Returns a row that shows only the lanes and, unless it is 0, the step number. */
  private Row row(int step) {
    Row row = new Row();
    if (step > 0) {
      String number = Integer.toString(step);
      row.write(margin - 2 - number.length(), number, margin);
    }
    for (String lane : lanes) {
      row.set(column(lane), bar(column(lane)));
    }
    return row;
  }

  /** A row of characters that grows to the right. */
  private static final class Row {

    private char[] cells = new char[0];

    void set(int column, char cell) {
      if (column >= cells.length) {
        int old = cells.length;
        cells = Arrays.copyOf(cells, column + 1);
        Arrays.fill(cells, old, cells.length, ' ');
      }
      cells[column] = cell;
    }

    void write(int column, String text, int end) {
      String fitting = truncate(text, end - column);
      for (int i = 0; i < fitting.length(); i++) {
        set(column + i, fitting.charAt(i));
      }
    }

    /**
     * Draws a horizontal line between two columns, both inclusive, across the lanes between them.
     */
    void line(int from, int to, char stroke) {
      for (int column = from; column <= to; column++) {
        boolean lane = column < cells.length && (cells[column] == '│' || cells[column] == '┊');
        set(column, !lane || stroke == '·' ? stroke : stroke == '─' ? '┼' : cells[column]);
      }
    }

    static String truncate(String text, int availableWidth) {
      if (text.length() <= availableWidth) {
        return text;
      }
      return availableWidth < 2 ? "" : text.substring(0, availableWidth - 1) + "…";
    }

    @Override
    public String toString() {
      return new String(cells).stripTrailing();
    }
  }
}
