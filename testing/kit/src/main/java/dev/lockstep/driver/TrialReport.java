package dev.lockstep.driver;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.common.internal.text.TextOutput;
import dev.lockstep.driver.internal.summary.DriveWarnings;
import dev.lockstep.kit.internal.Tasks;
import dev.lockstep.tlc.Verdict;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The result of a {@link Trial}.
 *
 * @param model the display name of the model
 * @param states the number of states that the code was in, out of {@code allStates}
 * @param allStates the number of states of the model that are reachable with the supported actions
 * @param edges the number of the spec's steps that the code took, out of {@code allEdges}
 * @param allEdges the number of the spec's steps between the states that {@code allStates} counts
 * @param notSupported the number of the model's steps that were skipped because of the actions in
 *     {@code unsupported}
 * @param actions for each action, the number of steps taken and the total number of steps
 * @param paths the number of paths that were walked
 * @param steps the total number of steps that the code was asked to take
 * @param forbiddenTried the number of attempts at a step that the spec forbids
 * @param forbiddenStates the number of states in which all forbidden steps were tried
 * @param withoutEffect the number of forbidden steps that the code accepted without any effect
 * @param beyondTried the number of attempts at a step that the spec allows but the bounds of the
 *     model exclude
 * @param enabledAsked the number of states in which the code reported the steps that it would
 *     accept
 * @param observed the variables that were observed
 * @param neverObserved the variables that were never observed
 * @param unsupported the actions that the code does not support, with reasons
 * @param freedom the deviations from the spec that the code was allowed
 * @param leftOpen for each action that may be refused, how often the code refused it. An entry
 *     whose key begins with {@code #} has the count 0, and holds one of the {@link #warnings}
 * @param notTaken the steps of the spec that the code legitimately did not take, by reason
 * @param finding the first difference between code and spec, if there is one
 * @param cut whether a budget ran out before all states of the model were known. If so, the paths
 *     were limited by the budget rather than by the model
 * @param exhausted the limit that was reached, if any
 * @param elapsed the running time
 * @param otherWays the extra paths that were walked after all steps of the spec were covered
 * @param notApplicable the number of forbidden steps that the code could not be asked to take.
 *     These steps say nothing about the code
 * @param driving the part of the running time in which the code was driven, which excludes
 *     exploring the spec and shortening runs
 * @param more the further differences between code and spec, one per action, if the trial continued
 *     after the first difference
 */
public record TrialReport(
    String model,
    long states,
    long allStates,
    long edges,
    long allEdges,
    long notSupported,
    SortedMap<String, Coverage> actions,
    long paths,
    long steps,
    long forbiddenTried,
    long forbiddenStates,
    long withoutEffect,
    long beyondTried,
    long enabledAsked,
    List<String> observed,
    List<String> neverObserved,
    SortedMap<String, String> unsupported,
    Freedom freedom,
    SortedMap<String, Long> leftOpen,
    NotTaken notTaken,
    Optional<Finding> finding,
    boolean cut,
    Optional<String> exhausted,
    Duration elapsed,
    OtherWaysTaken otherWays,
    long notApplicable,
    Duration driving,
    List<Finding> more) {

  /**
   * The coverage of one action.
   *
   * @param taken the number of its steps that were taken
   * @param all the total number of its steps
   */
  public record Coverage(long taken, long all) {}

  /**
   * The numbers of the spec's steps that the code did not take. They are counted only if the trial
   * walked all paths.
   *
   * @param refused steps that the code refused and was allowed to refuse
   * @param behind steps that are reachable only through refused steps
   * @param notChosen steps that the code never chose, because the action has other outcomes
   */
  public record NotTaken(long refused, long behind, long notChosen) {}

  /**
   * The extra paths that were walked to reveal hidden state, which depends on how the code reached
   * a state of the spec.
   *
   * @param ways the number of extra paths
   * @param steps the number of steps on these paths, which are included in the report's total
   * @param seed the seed that determined the paths
   */
  public record OtherWaysTaken(long ways, long steps, long seed) {

    /** No extra path was walked. */
    public static final OtherWaysTaken NONE = new OtherWaysTaken(0, 0, 0);
  }

  /** Creates a report without extra paths, in which every step was applicable. */
  public TrialReport(
      String model,
      long states,
      long allStates,
      long edges,
      long allEdges,
      long notSupported,
      SortedMap<String, Coverage> actions,
      long paths,
      long steps,
      long forbiddenTried,
      long forbiddenStates,
      long withoutEffect,
      long beyondTried,
      long enabledAsked,
      List<String> observed,
      List<String> neverObserved,
      SortedMap<String, String> unsupported,
      Freedom freedom,
      SortedMap<String, Long> leftOpen,
      NotTaken notTaken,
      Optional<Finding> finding,
      boolean cut,
      Optional<String> exhausted,
      Duration elapsed) {
    this(
        model,
        states,
        allStates,
        edges,
        allEdges,
        notSupported,
        actions,
        paths,
        steps,
        forbiddenTried,
        forbiddenStates,
        withoutEffect,
        beyondTried,
        enabledAsked,
        observed,
        neverObserved,
        unsupported,
        freedom,
        leftOpen,
        notTaken,
        finding,
        cut,
        exhausted,
        elapsed,
        OtherWaysTaken.NONE,
        0,
        elapsed,
        List.of());
  }

  /** Copies the collections. */
  public TrialReport {
    actions = Collections.unmodifiableSortedMap(new TreeMap<>(actions));
    observed = List.copyOf(observed);
    neverObserved = List.copyOf(neverObserved);
    unsupported = Collections.unmodifiableSortedMap(new TreeMap<>(unsupported));
    more = List.copyOf(more);
    leftOpen = Collections.unmodifiableSortedMap(new TreeMap<>(leftOpen));
  }

  /** Returns all differences, in the order in which they were found. */
  public List<Finding> findings() {
    return Stream.concat(finding.stream(), more.stream()).toList();
  }

  /**
   * Returns the verdict: violated if there is a difference, otherwise inconclusive if a budget ran
   * out, and otherwise holds.
   */
  public Verdict verdict() {
    if (finding.isPresent()) {
      return Verdict.VIOLATED;
    }
    return exhausted.isPresent() ? Verdict.INCONCLUSIVE : Verdict.HOLDS;
  }

  /**
   * Returns one sentence for each thing that weakens the verdict. The reasons that make
   * <i>holds</i> almost meaningless come first, followed by everything that was not checked, such
   * as a variable that the adapter omitted. The list is empty if the verdict is <i>violated</i>.
   */
  public List<String> warnings() {
    return Diagnostic.texts(DriveWarnings.ofCover(TrialReports.summary(this)));
  }

  /** Returns the number of steps that the code took per second. */
  public long stepsPerSecond() {
    return Tasks.perSecond(steps, driving);
  }

  /** Returns this result as {@code lockstep drive} prints it. */
  @Override
  public String toString() {
    return model
        + "  "
        + TextFormats.word(verdict())
        + "\n  "
        + String.join("\n  ", TrialText.lines(this, TextOutput.DEFAULT_COLUMNS));
  }
}
