package dev.lockstep.tlc.internal.explanation;

import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.spec.Conjunct;
import dev.lockstep.tlc.internal.spec.TraceStep;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * The reasons for a counterexample. Its sentences count the initial state as step 1.
 *
 * @param steps the counterexample, and then any step that closes its loop or fails an assertion
 * @param states the length of the counterexample without that step
 * @param sources the action of each step, by the index of the step
 * @param suspects the indexes of the steps whose actions are worth reading, latest first
 */
public record Explanation(
    List<TraceStep> steps,
    int states,
    OptionalInt loopsBackTo,
    Map<Integer, ActionSource> sources,
    List<Finding> findings,
    List<Integer> suspects) {

  /** Returns a run without reasons, but with any remarks. */
  public static Explanation none(List<TraceStep> run, OptionalInt loopsBackTo, Finding... remarks) {
    return new Explanation(run, run.size(), loopsBackTo, Map.of(), List.of(remarks), List.of());
  }

  /** A sentence, and the false conjuncts that it introduces. The kind is a word for programs. */
  public record Finding(String kind, String text, List<Conjunct> conjuncts) {

    /** The last finding of an explanation that lacks a part. */
    public static final Finding INCOMPLETE =
        new Finding(
            "incomplete", "The explanation is incomplete: a part failed or timed out.", List.of());
  }

  /** The lines of an action, counted from 1, which may be those of a label in PlusCal. */
  public record ActionSource(String module, int line, int lastLine, boolean isPlusCal) {

    /** Returns the lines with their numbers, or none if the module is not a readable file. */
    public List<String> listing(SpecSource spec) {
      for (Path directory : spec.directories()) {
        try {
          List<String> text = SpecSource.text(directory.resolve(module + ".tla")).lines().toList();
          return IntStream.rangeClosed(line, Math.min(lastLine, text.size()))
              .mapToObj(at -> "%4s  %s".formatted(at, text.get(at - 1)).stripTrailing())
              .toList();
        } catch (IOException _) {
          // The module may be in a later directory.
        }
      }
      return List.of();
    }

    @Override
    public String toString() {
      return module + ".tla:" + line;
    }
  }
}
