package dev.lockstep.driver.internal;

import dev.lockstep.tlc.internal.definitions.LiteralParser;
import dev.lockstep.tlc.internal.names.ActionNames;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A run in a notation that is short enough to paste into a test. Each line has steps in TLA+ syntax
 * that are separated by semicolons, and may begin with a number of repetitions, as in {@code 128 *
 * Put(a, 'x'); Ack}. Strings have single or double quotes. The line {@code #3} selects the third
 * initial state. The argument {@code -} is a choice that the step does not make.
 *
 * @param start the index of the initial state
 */
public record StepScript(int start, List<ActionCall> calls) {
  private static final int MAX_PERIOD = 8;
  private static final int MAX_STEPS = 10_000_000;

  /** Returns the lines as Java string literals that are separated by commas. */
  public String toJava() {
    List<String> lines = new ArrayList<>();
    if (start > 0 || calls.isEmpty()) {
      lines.add("#" + (start + 1));
    }
    int at = 0;
    while (at < calls.size()) {
      int period = 1;
      int times = 1;
      for (int size = 1; size <= MAX_PERIOD; size++) {
        int end = at + size;
        while (end < calls.size() && calls.get(end).equals(calls.get(end - size))) {
          end++;
        }
        int repeats = (end - at) / size;
        if (repeats > 2 && repeats * size > times * period) {
          period = size;
          times = repeats;
        }
      }
      lines.add((times > 1 ? times + " * " : "") + line(calls.subList(at, at + period)));
      at += times * period;
    }
    return lines.stream().map(StepScript::literal).collect(Collectors.joining(", "));
  }

  /** Returns a line as a Java string literal. */
  public static String literal(String line) {
    return '"' + line.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  /** Returns the line that has these steps. */
  public static String line(List<ActionCall> calls) {
    return calls.stream().map(StepScript::text).collect(Collectors.joining("; "));
  }

  private static String text(ActionCall call) {
    String text = call.toString();
    return text.contains("'") || text.contains("\\") ? text : text.replace('"', '\'');
  }

  /**
   * Parses lines.
   *
   * @throws IllegalArgumentException if a line is malformed
   */
  public static StepScript parse(List<String> lines, Set<String> modelValues) {
    int start = 0;
    List<ActionCall> calls = new ArrayList<>();
    for (String line : lines) {
      LiteralParser parser = new LiteralParser(line, modelValues::contains);
      if (parser.skip("#")) {
        start = parser.number() - 1;
        parser.expect(LiteralParser.END);
        continue;
      }
      int times = 1;
      if (parser.isAtNumber()) {
        times = parser.number();
        parser.expect("*");
      }
      List<ActionCall> group = parser.list(() -> call(parser), ";", LiteralParser.END);
      if (times < 1 || calls.size() + (long) times * group.size() > MAX_STEPS) {
        throw parser.expected("from 1 to " + MAX_STEPS + " steps");
      }
      Collections.nCopies(times, group).forEach(calls::addAll);
    }
    return new StepScript(start, calls);
  }

  /** Parses a TLA+ literal. Any text that does not begin like one is a string. */
  public static TlaValue parseValue(String text, Set<String> modelValues) {
    if (!text.matches("-?\\d+|TRUE|FALSE|(<<|[{\\[('\"]).*")) {
      return TlaValue.of(text);
    }
    LiteralParser parser = new LiteralParser(text, modelValues::contains);
    TlaValue value = parser.value();
    parser.expect(LiteralParser.END);
    return value;
  }

  private static ActionCall call(LiteralParser parser) {
    return new ActionCall(
        parser.next(),
        parser.skip("(") ? parser.list(() -> argument(parser), ",", ")") : List.of());
  }

  private static TlaValue argument(LiteralParser parser) {
    return parser.skip(ActionNames.NO_CHOICE.toString()) ? ActionNames.NO_CHOICE : parser.value();
  }
}
