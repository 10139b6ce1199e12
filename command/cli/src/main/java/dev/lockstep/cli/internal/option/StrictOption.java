package dev.lockstep.cli.internal.option;

import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.output.Verdicts;
import java.util.List;
import picocli.CommandLine.Option;

/** The option {@code --strict}, as a mixin. Its rule is {@link Assessment#strict}. */
public final class StrictOption {

  private enum Warning implements Diagnostic.Code {
    COLLECTED_BY_VERB
  }

  @Option(
      names = "--strict",
      description =
          "Treat warnings as errors: a result that holds with a warning is inconclusive (exit code"
              + " 3). Warnings report omissions in the input and anything that was not checked.")
  boolean strict;

  /** Returns whether {@code --strict} is given. */
  public boolean isStrict() {
    return strict;
  }

  /**
   * Returns the final verdict of a verb that collects its warnings itself, such as {@code verify}.
   * A verb that has a request passes {@link #isStrict} to it instead.
   */
  public Assessment assess(Verdict found, List<String> warnings) {
    return Assessment.of(
            Verdicts.outcomeOf(found),
            warnings.stream().map(Warning.COLLECTED_BY_VERB::with).toList())
        .strict(strict);
  }
}
