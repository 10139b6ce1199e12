package dev.lockstep.history.picture.internal;

import dev.lockstep.history.Operation;
import dev.lockstep.history.Value;
import dev.lockstep.history.internal.verdict.ObservedWrite;
import dev.lockstep.history.linearizability.internal.Failure;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Draws a linearizability failure as an SVG timeline. Each process has a lane, and each operation
 * is a bar from its invocation to its response. The operation that cannot be linearized is
 * highlighted, and numbers show the longest linearization of the others. Events are evenly spaced,
 * regardless of their timestamps. The SVG is self-contained, and follows the viewer's light or dark
 * colour scheme.
 */
public final class Picture {

  private static final int LEFT_MARGIN = 110;
  private static final int WIDE_STEP = 110;
  private static final int NARROW_STEP = 62;

  /** The maximum number of events that are drawn with {@link #WIDE_STEP}. */
  private static final int MAX_WIDE_EVENTS = 14;

  private static final int MIN_WIDTH = 820;
  private static final int LANE_HEIGHT = 52;
  private static final int TOP_MARGIN = 64;
  private static final int BAR_HEIGHT = 24;
  private static final int MAX_LABEL = 60;

  private static final String STYLE =
      """
      svg { font: 13px system-ui, sans-serif; background: #fff; color: #1f2328 }
      text { fill: currentColor }
      .title { font-size: 15px; font-weight: 600 }
      .soft { fill: #59636e }
      .lane { stroke: #d1d9e0 }
      .bar { fill: #ddf4ff; stroke: #0969da }
      .other { fill: #f6f8fa; stroke: #818b98 }
      .bad { fill: #ffebe9; stroke: #cf222e; stroke-width: 2.5 }
      .point { fill: #0969da }
      .number { fill: #fff; font-size: 11px; text-anchor: middle }
      .wave { stroke-dasharray: 5 3 }
      @media (prefers-color-scheme: dark) {
        svg { background: #0d1117; color: #f0f6fc }
        .soft { fill: #9198a1 }
        .lane { stroke: #3d444d }
        .bar { fill: #121d2f; stroke: #4493f8 }
        .other { fill: #151b23; stroke: #9198a1 }
        .bad { fill: #25171c; stroke: #f85149 }
        .point { fill: #4493f8 }
        .number { fill: #0d1117 }
      }
      """;

  private final Failure failure;
  private final Map<Integer, Integer> columns = new HashMap<>();
  private final Map<Value, Integer> lanes = new LinkedHashMap<>();
  private final StringBuilder svg = new StringBuilder();
  private final int step;

  private Picture(Failure failure) {
    this.failure = failure;
    SortedSet<Integer> events = new TreeSet<>();
    for (Operation operation : failure.around()) {
      events.add(operation.invoked());
      if (operation.returned() != Operation.NEVER) {
        events.add(operation.returned());
      }
      lanes.putIfAbsent(operation.process(), lanes.size());
    }
    for (int event : events) {
      columns.put(event, columns.size());
    }
    step = columns.size() > MAX_WIDE_EVENTS ? NARROW_STEP : WIDE_STEP;
  }

  /** Returns the SVG text for a failure in the history with the given name. */
  public static String of(String name, Failure failure) {
    return new Picture(failure).draw(name);
  }

  private String draw(String name) {
    int width = Math.max(MIN_WIDTH, LEFT_MARGIN + step * (columns.size() + 1) + 30);
    int height = TOP_MARGIN + LANE_HEIGHT * lanes.size() + 52;
    svg.append(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%d\" height=\"%d\" viewBox=\"0 0 %d %d\" role=\"img\" data-generator=\"lockstep\">\n"
            .formatted(width, height, width, height));
    String key = failure.key().isNil() ? "" : ", key " + failure.key();
    svg.append("<title>").append(escape(name + key)).append("</title>\n");
    svg.append("<desc>").append(escape(Words.sentence(failure.stuck()))).append("</desc>\n");
    svg.append("<style>\n").append(STYLE).append("</style>\n");
    drawText(16, 24, "title", name + key + " is not linearizable");
    drawText(
        16,
        44,
        "soft",
        truncate(Words.sentence(failure.stuck()) + "; no order explains that", 140));
    lanes.forEach(
        (process, lane) -> {
          int y = TOP_MARGIN + LANE_HEIGHT * lane + LANE_HEIGHT / 2;
          svg.append(
              "<line class=\"lane\" x1=\"%d\" y1=\"%d\" x2=\"%d\" y2=\"%d\"/>\n"
                  .formatted(LEFT_MARGIN - 10, y, width - 16, y));
          // A long name keeps its end, in which such names usually differ.
          String label = "process " + process.plain();
          int start = label.length() <= 14 ? 0 : Math.max(8, label.length() - 14);
          drawText(16, y + 4, "soft", label.substring(start));
        });
    Set<Operation> window = new HashSet<>(failure.window());
    ObservedWrite.of(failure.stuck(), failure.around()).ifPresent(window::add);
    for (Operation operation : failure.around()) {
      drawBar(operation, window.contains(operation), width);
    }
    drawLinearizationPoints();
    drawText(
        16,
        height - 16,
        "soft",
        "red: cannot be explained; blue: no order explains these together; numbers: the longest"
            + " order of the rest; dashed: never answered");
    return svg.append("</svg>\n").toString();
  }

  private void drawBar(Operation operation, boolean inWindow, int width) {
    int from = x(operation.invoked());
    boolean pending = operation.returned() == Operation.NEVER;
    int to = pending ? width - 20 : x(operation.returned());
    int y = y(operation);
    String kind = operation.equals(failure.stuck()) ? "bad" : inWindow ? "bar" : "other";
    svg.append("<g><title>").append(escape(Words.line(operation))).append("</title>\n");
    svg.append(
        "<rect class=\"%s%s\" x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" rx=\"4\"/>\n"
            .formatted(kind, pending ? " wave" : "", from, y, Math.max(8, to - from), BAR_HEIGHT));
    int letters = Math.max(4, (to - from - 8) / 7);
    drawText(
        from + 5,
        y + BAR_HEIGHT - 7,
        "label",
        truncate(Words.call(operation), Math.min(letters, MAX_LABEL)));
    svg.append("</g>\n");
  }

  /** Draws each linearization point as early as the order and the operation's invocation allow. */
  private void drawLinearizationPoints() {
    Set<Operation> shown = new HashSet<>(failure.around());
    int earliest = LEFT_MARGIN;
    int number = 0;
    for (Operation operation : failure.order()) {
      if (!shown.contains(operation)) {
        continue;
      }
      int x = Math.max(earliest, x(operation.invoked()) + 9);
      earliest = x + 4;
      number++;
      int y = y(operation) - 7;
      svg.append("<circle class=\"point\" cx=\"%d\" cy=\"%d\" r=\"8\"/>\n".formatted(x, y));
      drawText(x, y + 4, "number", Integer.toString(number));
    }
  }

  private int x(int event) {
    return LEFT_MARGIN + step * columns.getOrDefault(event, 0);
  }

  private int y(Operation operation) {
    return TOP_MARGIN
        + LANE_HEIGHT * lanes.getOrDefault(operation.process(), 0)
        + (LANE_HEIGHT - BAR_HEIGHT) / 2;
  }

  private void drawText(int x, int y, String kind, String text) {
    svg.append(
        "<text class=\"%s\" x=\"%d\" y=\"%d\">%s</text>\n".formatted(kind, x, y, escape(text)));
  }

  private static String truncate(String text, int length) {
    return text.length() <= length ? text : text.substring(0, Math.max(1, length - 1)) + "…";
  }

  /** Escapes markup characters, and replaces the characters that XML does not allow. */
  private static String escape(String text) {
    StringBuilder escaped = new StringBuilder(text.length());
    text.codePoints()
        .forEach(
            point -> {
              switch (point) {
                case '<' -> escaped.append("&lt;");
                case '>' -> escaped.append("&gt;");
                case '&' -> escaped.append("&amp;");
                case '"' -> escaped.append("&quot;");
                default -> escaped.appendCodePoint(isXmlCharacter(point) ? point : 0xFFFD);
              }
            });
    return escaped.toString();
  }

  private static boolean isXmlCharacter(int point) {
    return point == '\t'
        || point == '\n'
        || point == '\r'
        || (point >= 0x20 && point <= 0xD7FF)
        || (point >= 0xE000 && point <= 0xFFFD)
        || point >= 0x10000;
  }
}
