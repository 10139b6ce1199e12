package dev.lockstep.testbed;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lockstep.scheduler.internal.run.Event;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Writes the events of a run on hosts in their order, as text and as a page. */
final class Timeline {

  static final String TEXT = "timeline.txt";
  static final String PAGE = "timeline.html";

  /** The output of the programs is folded after this many characters. */
  private static final int MAX_UNFOLDED_CHARS = 2 << 20;

  private static final int MAX_REPEATS = 3;

  /**
   * A place on the time line that a report names.
   *
   * @param kind the kind of the row that ends with the text, or {@code time} for the first row at
   *     or after so many seconds
   */
  record Mark(String kind, String text) {
    static Mark ofCall(int line) {
      return new Mark("call", "(line " + line + ")");
    }

    static Mark ofMessage(long line) {
      return new Mark("spec", "(line " + line + " of " + Run.MESSAGES + ")");
    }

    static Mark ofTime(long nanos) {
      return new Mark("time", seconds(nanos));
    }
  }

  private Timeline() {}

  /** Writes a line for each line of an event: the seconds, the host, the kind and the text. */
  static void write(Path folder, List<Event> events) throws IOException {
    StringBuilder text = new StringBuilder();
    Map<String, Integer> repeats = new HashMap<>();
    for (Event event : events) {
      String host = event.host().isEmpty() ? "-" : event.host();
      String start = "%11s %-4s %-7s ".formatted(seconds(event.nanos()), host, word(event));
      boolean isOutput = event.kind() == Event.Kind.OUTPUT || event.kind() == Event.Kind.EXCEPTION;
      for (String line : event.text().lines().toList()) {
        boolean folds = isOutput && text.length() > MAX_UNFOLDED_CHARS;
        int count = folds ? repeats.merge(host + " " + line, 1, Integer::sum) : 0;
        if (count <= MAX_REPEATS) {
          text.append(start).append(line);
          text.append(count == MAX_REPEATS ? " (further copies are left out)\n" : "\n");
        }
      }
    }
    // Unlike writeString, this replaces half of a surrogate pair that a program has printed.
    Files.write(folder.resolve(TEXT), text.toString().getBytes(UTF_8));
  }

  /** Writes the page with a report and the folder's time line. It opens at the first mark. */
  static void writePage(Path folder, String title, String report, List<Mark> marks)
      throws IOException {
    String[] parts;
    try (InputStream in = Objects.requireNonNull(Timeline.class.getResourceAsStream(PAGE))) {
      parts = new String(in.readAllBytes(), UTF_8).split("@TEXT@", -1);
    }
    String places =
        marks.stream()
            .map(mark -> mark.kind() + " " + mark.text())
            .collect(Collectors.joining("\n"));
    List<String> texts =
        List.of(title, title, report, places, Files.readString(folder.resolve(TEXT)));
    StringBuilder page = new StringBuilder(parts[0]);
    for (int i = 0; i < texts.size(); i++) {
      page.append(texts.get(i).replace("&", "&amp;").replace("<", "&lt;")).append(parts[i + 1]);
    }
    Files.write(folder.resolve(PAGE), page.toString().getBytes(UTF_8));
  }

  static String seconds(long nanos) {
    return BigDecimal.valueOf(nanos / 1_000, 6).toPlainString();
  }

  private static String word(Event event) {
    return switch (event.kind()) {
      case START -> "start";
      case EXIT -> "exit";
      case EXCEPTION, REFUSAL -> "error";
      case OUTPUT, NATIVE_LIBRARY -> "log";
      case FAULT -> "fault";
      case LOST_WRITE -> "lost";
      case BUSY -> "busy";
      case CALL -> "call";
      case TRACE -> "spec";
      case NOTE -> "note";
    };
  }
}
