package dev.lockstep.cli.internal.output;

import dev.lockstep.common.internal.text.TextOutput;
import java.util.Map;

/**
 * The properties of the terminal in which the command runs. The launcher gets them from the shell,
 * which is faster than Java and can also distinguish standard output from standard error.
 *
 * @param out whether standard output is a terminal
 * @param err whether standard error is a terminal
 * @param colour whether the environment allows colours
 * @param columns the width of the terminal
 */
public record TerminalInfo(boolean out, boolean err, boolean colour, int columns) {

  private static final int MIN_COLUMNS = 20;

  /** The value for output that goes to a file, a pipe or a test. */
  public static final TerminalInfo NONE =
      new TerminalInfo(false, false, false, TextOutput.DEFAULT_COLUMNS);

  /**
   * Returns the terminal that the launcher has detected.
   *
   * @param launcher the value of the system property {@code lockstep.terminal}: {@code out}, {@code
   *     err}, both separated by a comma, or an empty string
   * @param environment the environment variables, of which {@code NO_COLOR}, {@code TERM} and
   *     {@code COLUMNS} are used
   */
  public static TerminalInfo of(String launcher, Map<String, String> environment) {
    boolean dumb = environment.getOrDefault("TERM", "dumb").equals("dumb");
    boolean colour = !dumb && environment.getOrDefault("NO_COLOR", "").isEmpty();
    return new TerminalInfo(
        launcher.contains("out"),
        launcher.contains("err") && !dumb,
        colour,
        columns(environment.getOrDefault("COLUMNS", "")));
  }

  private static int columns(String text) {
    return text.matches("[0-9]{1,4}")
        ? Math.max(MIN_COLUMNS, Integer.parseInt(text))
        : TextOutput.DEFAULT_COLUMNS;
  }
}
