package dev.lockstep.site.internal.drawing;

import dev.lockstep.diagram.internal.MessageFlight.Fate;
import dev.lockstep.site.internal.drawing.PictureRows.Arrow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Draws the arrows of a sequence diagram, and finds a free place on each arrow for its label. If
 * there is none, the label is left out; the text of the sending step also names the message.
 */
final class ArrowLayer {

  /** The distance from the centre of a step's mark at which an arrow ends. */
  private static final int CLEARANCE = 11;

  /** The number of points along an arrow at which its label is tried. */
  private static final int POINTS = 40;

  /**
   * The distances of a curve's control point from the straight line, in the order of preference.
   */
  private static final List<Integer> BENDS =
      List.of(0, 16, -16, 32, -32, 48, -48, 64, -64, 96, -96);

  /**
   * A part of an arrow: a quadratic curve whose control point lies {@code bend} beside its middle.
   */
  private record Line(Arrow arrow, int x1, int y1, int x2, int y2, int bend) {

    Line(Arrow arrow, int x1, int y1, int x2, int y2) {
      this(arrow, x1, y1, x2, y2, 0);
    }

    double controlX() {
      return (x1 + x2) / 2.0 + bend * (y2 - y1) / length();
    }

    double controlY() {
      return (y1 + y2) / 2.0 - bend * (x2 - x1) / length();
    }

    /** Returns the distance from the control point to the end, which gives the head's direction. */
    double lastLeg() {
      return Math.hypot(x2 - controlX(), y2 - controlY());
    }

    double length() {
      return Math.sqrt((double) (x2 - x1) * (x2 - x1) + (double) (y2 - y1) * (y2 - y1));
    }

    /** Returns the box around a point, which is given as a fraction of the line's length. */
    Box at(double fraction, int width, int height) {
      double aside = 2 * fraction * (1 - fraction) * bend / length();
      return Box.around(
          (int) Math.round(x1 + fraction * (x2 - x1) + aside * (y2 - y1)),
          (int) Math.round(y1 + fraction * (y2 - y1) - aside * (x2 - x1)),
          width,
          height);
    }

    boolean crosses(Box box) {
      for (int i = 0; i <= length(); i += 4) {
        if (at(i / length(), 2, 2).overlaps(box)) {
          return true;
        }
      }
      return false;
    }
  }

  private final Box area;
  private final List<Box> occupied;
  private final List<Box> marks;
  private final List<Integer> lifelines;
  private final List<Line> lines = new ArrayList<>();
  private final Svg strokes = new Svg();

  /**
   * Creates an empty layer.
   *
   * @param area the area in which labels must stay
   * @param occupied the areas that labels must not cover
   * @param marks the marks of the steps, through which no arrow may run
   * @param lifelines the horizontal positions of the lifelines
   */
  ArrowLayer(Box area, List<Box> occupied, List<Box> marks, List<Integer> lifelines) {
    this.marks = List.copyOf(marks);
    this.area = area;
    this.occupied = new ArrayList<>(occupied);
    this.lifelines = List.copyOf(lifelines);
  }

  /** Adds the arrow of a message between two points on lifelines. */
  void add(Arrow arrow, int x1, int y1, int x2, int y2) {
    int side = x2 > x1 || (x1 == x2 && x1 == lifelines.getFirst()) ? 1 : -1;
    Line line =
        switch (arrow.fate()) {
          case RECEIVED, SENT -> new Line(arrow, x1, y1, x2, y2);
          case LOST -> new Line(arrow, x1, y1, x2 + (x1 == x2 ? side : -side) * 28, y2);
          case UNDER_WAY, REMOVED -> stub(arrow, x1, y1, x2, side);
        };
    String style =
        switch (arrow.fate()) {
          case RECEIVED, SENT -> "arrow";
          case LOST -> "lost";
          case UNDER_WAY, REMOVED -> "arrow dash";
        };
    if (line.x1() == line.x2()) {
      // A message of a node to itself makes a detour, so that the lifeline does not hide it.
      line = new Line(arrow, x1 + side * 36, (y1 + y2) / 2, x2, y2);
      strokes.line(x1, y1, line.x1(), line.y1(), style);
    }
    int clearance = arrow.fate() == Fate.RECEIVED ? CLEARANCE : 0;
    line = aroundMarks(line);
    double end = 1 - clearance / (2 * line.lastLeg());
    Box tip = line.at(end, 0, 0);
    if (line.bend() == 0) {
      strokes.line(line.x1(), line.y1(), tip.x(), tip.y(), style);
    } else {
      long controlX = Math.round(line.x1() + end * (line.controlX() - line.x1()));
      long controlY = Math.round(line.y1() + end * (line.controlY() - line.y1()));
      strokes.path(
          "M%s %sQ%s %s %s %s"
              .formatted(line.x1(), line.y1(), controlX, controlY, tip.x(), tip.y()),
          style);
    }
    if (arrow.fate() == Fate.LOST) {
      strokes.path("M%s %sl10 10m0-10l-10 10".formatted(tip.x() - 5, tip.y() - 5), style);
    } else {
      drawHead(line, tip);
    }
    occupied.add(Box.around(tip.x(), tip.y(), 14, 12));
    lines.add(line);
  }

  /** Bends a line away from the marks of other steps, which would seem to pass its message on. */
  private Line aroundMarks(Line line) {
    List<Box> others =
        marks.stream()
            .filter(mark -> !mark.overlaps(line.at(0, 2, 2)) && !mark.overlaps(line.at(1, 2, 2)))
            .map(mark -> new Box(mark.x() - 2, mark.y() - 2, mark.width() + 4, mark.height() + 4))
            .toList();
    return BENDS.stream()
        .map(bend -> new Line(line.arrow(), line.x1(), line.y1(), line.x2(), line.y2(), bend))
        .filter(bent -> others.stream().noneMatch(bent::crosses))
        .findFirst()
        .orElse(line);
  }

  /** Returns a line that points towards the receiver, and ends before it reaches the lifeline. */
  private static Line stub(Arrow arrow, int x1, int y1, int x2, int side) {
    int reach = Math.max(30, Math.abs(x2 - x1) - 30);
    return new Line(arrow, x1, y1, x1 + side * reach, y1 + 16);
  }

  private void drawHead(Line line, Box tip) {
    double dx = (line.x2() - line.controlX()) / line.lastLeg();
    double dy = (line.y2() - line.controlY()) / line.lastLeg();
    strokes.path(
        "M%s %sl%s %sl%s %sz"
            .formatted(
                tip.x(),
                tip.y(),
                Math.round(-9 * dx + 4 * dy),
                Math.round(-9 * dy - 4 * dx),
                Math.round(-8 * dy),
                Math.round(8 * dx)),
        "accent");
  }

  /** Draws all arrows with their labels. */
  void draw(Svg svg) {
    svg.add(strokes);
    List<Line> ordered = new ArrayList<>(lines);
    // A short arrow has few places for its label, so it chooses first.
    ordered.sort(
        Comparator.comparing((Line line) -> line.arrow().fate()).thenComparingDouble(Line::length));
    for (Line line : ordered) {
      place(line)
          .ifPresent(
              box -> {
                occupied.add(box);
                svg.rectangle(box, 4, "ground");
                svg.text(
                    box.x() + box.width() / 2,
                    box.y() + box.height() / 2,
                    Font.SMALL,
                    line.arrow().fate() == Fate.LOST ? "mid bad" : "mid accent",
                    line.arrow().label());
              });
    }
  }

  /** Returns the free place that covers the fewest other lines and is nearest to the middle. */
  private Optional<Box> place(Line line) {
    int width = Font.SMALL.width(line.arrow().label()) + 2;
    Optional<Box> best = Optional.empty();
    double lowest = Double.MAX_VALUE;
    for (int shift : new int[] {0, -14, 14}) {
      for (int i = 2; i < POINTS - 1; i++) {
        Box onLine = line.at((double) i / POINTS, width, Font.SMALL.lineHeight());
        Box box = new Box(onLine.x(), onLine.y() + shift, width, onLine.height());
        if (isFree(box)) {
          double cost = Math.abs((double) i / POINTS - 0.5) + (shift == 0 ? 0 : 1.5);
          cost +=
              2 * lines.stream().filter(other -> !other.equals(line) && other.crosses(box)).count();
          cost += 0.6 * lifelines.stream().filter(x -> x > box.x() && x < box.x() + width).count();
          if (cost < lowest) {
            lowest = cost;
            best = Optional.of(box);
          }
        }
      }
    }
    return best;
  }

  private boolean isFree(Box box) {
    return box.x() >= area.x()
        && box.x() + box.width() <= area.x() + area.width()
        && box.y() >= area.y()
        && box.y() + box.height() <= area.y() + area.height()
        && occupied.stream().noneMatch(box::overlaps);
  }
}
