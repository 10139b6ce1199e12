package dev.lockstep.tlc.internal.settings;

import dev.lockstep.tlc.internal.TimeLimit;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * The settings of a check that are not part of the Java API. Most of them correspond to options of
 * TLC's command line. They reach the checker through the calling thread (see {@link #during}), so
 * that the released signatures need not mention them. Instances are immutable and thread-safe.
 *
 * @param flags the switches that are turned on
 * @param seed the seed of the spec's random operators, if the user has chosen one
 * @param postconditions further postconditions, each written as {@code Module!Operator}
 * @param dump where to write the state graph, if at all
 * @param listener receives the events of the check while it runs
 * @param maxSetSize the size of the largest set that TLC enumerates, if it is not TLC's default
 * @param symmetryListener is told of a symmetry that the configuration does not declare. Without a
 *     listener, a check looks for one only if it has {@link Flag#USE_SYMMETRY}
 * @param cleanup receives the task that deletes the checkpoint of a check with a verdict, so that
 *     the caller can report the verdict first. By default, the task runs immediately
 * @param overlay receives the files that the spec writes, if they must not replace the user's
 */
public record CheckSettings(
    Set<Flag> flags,
    OptionalLong seed,
    List<String> postconditions,
    Optional<GraphDump> dump,
    CheckListener listener,
    OptionalInt maxSetSize,
    Optional<Consumer<SymmetryReport>> symmetryListener,
    Executor cleanup,
    Optional<FileOverlay> overlay) {

  /** The settings of a check that was started through the Java API. */
  public static final CheckSettings DEFAULT =
      new CheckSettings(
          Set.of(), OptionalLong.empty(), List.of(), Optional.empty(), CheckListener.NONE);

  /** The warning of a check in which {@link Flag#SYMMETRY_WITH_LIVENESS} has kept a symmetry. */
  public static final String SYMMETRY_WITH_LIVENESS_WARNING =
      "temporal properties were checked under SYMMETRY, which can hide violations of them";

  private static final InheritableThreadLocal<CheckSettings> CURRENT =
      new InheritableThreadLocal<>();

  /** A switch that changes how a model is checked. */
  public enum Flag {
    /** Describe the model, counterexamples and errors to the listener in TLC's terms. */
    DESCRIBE,
    /** Do not enumerate lazy values in the output of {@code Print} ({@code -terse}). */
    TERSE,
    /** Break long values of {@code PrintT} into lines for the listener, as on TLC's console. */
    WRAP_PRINTED,
    /** Describe a state by the value of the configuration's {@code VIEW} ({@code -view}). */
    SHOW_VIEW,
    /** Explore the most recently found state first, like TLC's queue {@code StateDeque}. */
    DEPTH_FIRST,
    /** Report each violation of a safety property to the listener, and go on searching. */
    CONTINUE,
    /** Check temporal properties only after the search, like TLC's {@code -lncheck final}. */
    LIVENESS_AT_END,
    /** Apply {@code SYMMETRY} even if there are temporal properties, as TLC does. */
    SYMMETRY_WITH_LIVENESS,
    /**
     * Check temporal properties up to a {@code VIEW}, as TLC does. A view that may be unsound then
     * causes a warning, and makes the check inconclusive only if there is evidence against it.
     */
    LIVENESS_UP_TO_VIEW,
    /** Accept states without a successor, whatever the configuration says ({@code -deadlock}). */
    NO_DEADLOCK,
    /**
     * Use a symmetry that the configuration does not declare, unless there are temporal properties.
     */
    USE_SYMMETRY,
    /** Count the steps of TLC's actions, for {@link CheckListener#coverageStarted}. */
    TLC_COVERAGE,
    /**
     * Check a conjunct {@code []P} of a property as an invariant even inside {@code \A}, {@code
     * LET} or an operator with arguments, as TLC 1.8 does. Otherwise it counts as a temporal
     * property, which is what existing checkpoints assume.
     */
    NESTED_INVARIANTS,
    /** Allow the operators of {@code IOUtils} that start programs. */
    RUN_PROGRAMS,
    /**
     * Fail if a class in the user's index of Java operators needs another TLC. Otherwise, the TLA+
     * definitions are used with a warning.
     */
    REQUIRE_JAVA_OPERATORS,
    /** Check without checkpoints, and warn, if the model or the directory does not allow them. */
    OPTIONAL_CHECKPOINTS,
    /** Simulate by the rules of TLC's simulator, which also checks temporal properties. */
    TLC_SIMULATION,
    /** Count the pairs of consecutive actions, for {@link SimulationStatistics#actionGraph}. */
    ACTION_GRAPH,
    /** In a simulation, choose at random inside the next-state relation ({@code -generate}). */
    GENERATE
  }

  /**
   * A request to write all reachable states to a file.
   *
   * @param file the file to write
   * @param format the words of TLC's {@code -dump}, such as {@code dot} and {@code actionlabels}.
   *     If there are none, the file lists the states in TLA+
   */
  public record GraphDump(Path file, Set<String> format) {}

  /** Copies the collections. */
  public CheckSettings {
    flags = Set.copyOf(flags);
    postconditions = List.copyOf(postconditions);
  }

  /** Creates settings without a listener for symmetries. */
  public CheckSettings(
      Set<Flag> flags,
      OptionalLong seed,
      List<String> postconditions,
      Optional<GraphDump> dump,
      CheckListener listener,
      OptionalInt maxSetSize) {
    this(
        flags,
        seed,
        postconditions,
        dump,
        listener,
        maxSetSize,
        Optional.empty(),
        Runnable::run,
        Optional.empty());
  }

  /** Creates settings with TLC's default limit on the size of sets. */
  public CheckSettings(
      Set<Flag> flags,
      OptionalLong seed,
      List<String> postconditions,
      Optional<GraphDump> dump,
      CheckListener listener) {
    this(flags, seed, postconditions, dump, listener, OptionalInt.empty());
  }

  /** Returns the settings of the check that this thread works for. */
  public static CheckSettings current() {
    CheckSettings settings = CURRENT.get();
    return settings == null ? DEFAULT : settings;
  }

  /** Returns whether a switch is turned on. */
  public boolean has(Flag flag) {
    return flags.contains(flag);
  }

  /** Returns these settings with a further switch turned on. */
  public CheckSettings with(Flag flag) {
    Set<Flag> more = EnumSet.of(flag);
    more.addAll(flags);
    return new CheckSettings(
        more, seed, postconditions, dump, listener, maxSetSize, symmetryListener, cleanup, overlay);
  }

  /** Returns these settings with a listener for symmetries. */
  public CheckSettings withSymmetryListener(Consumer<SymmetryReport> receiver) {
    return new CheckSettings(
        flags,
        seed,
        postconditions,
        dump,
        listener,
        maxSetSize,
        Optional.of(receiver),
        cleanup,
        overlay);
  }

  /** Returns these settings with another {@link #cleanup}. */
  public CheckSettings withCleanup(Executor executor) {
    return new CheckSettings(
        flags,
        seed,
        postconditions,
        dump,
        listener,
        maxSetSize,
        symmetryListener,
        executor,
        overlay);
  }

  /** Returns these settings with an {@link #overlay}. */
  public CheckSettings withOverlay(FileOverlay files) {
    return new CheckSettings(
        flags,
        seed,
        postconditions,
        dump,
        listener,
        maxSetSize,
        symmetryListener,
        cleanup,
        Optional.of(files));
  }

  /**
   * Returns whether the search is depth first, because of {@link Flag#DEPTH_FIRST} or of the system
   * property with which TLC's queue is chosen.
   */
  public boolean isDepthFirst() {
    return has(Flag.DEPTH_FIRST)
        || System.getProperty("tlc2.tool.queue.IStateQueue", "").equals("StateDeque");
  }

  /** Runs {@code work} with these settings. They also apply in the threads that it starts. */
  public <T, A extends Exception, B extends Exception> T during(TimeLimit.Work<T, A, B> work)
      throws A, B {
    CheckSettings outer = current();
    CURRENT.set(this);
    try {
      return work.run();
    } finally {
      CURRENT.set(outer);
    }
  }
}
