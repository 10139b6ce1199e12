package dev.lockstep.scenario.internal;

import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.diagram.internal.Roles;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.TraceStep;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * An interactive scenario, in which the user chooses each command after seeing the results of the
 * previous ones. Steps can be undone, including those of the scenario that the session began with.
 *
 * <p>This class is not thread-safe.
 *
 * @see Player
 */
public final class Session implements AutoCloseable {

  private final SpecFiles files;
  private final Player player;
  private final RunRecorder recorder;
  private final List<Entry> entries = new ArrayList<>();
  private final List<String> ending;

  /**
   * A command that was played.
   *
   * @param undo restores the state before the command; empty if the command took no step
   */
  private record Entry(Scenario.Block block, List<String> results, Optional<Runnable> undo) {}

  /** Records the run. */
  private static final class RunRecorder implements Audience {

    private final List<TraceStep> run = new ArrayList<>();

    @Override
    public void begins(SpecSource spec, Map<String, TlaValue> state) {
      run.add(new TraceStep(Optional.empty(), state));
    }

    @Override
    public void takes(ActionCall action, Map<String, TlaValue> state) {
      run.add(new TraceStep(Optional.of(action), state));
    }
  }

  private Session(SpecFiles files, Player player, RunRecorder recorder, List<String> ending) {
    this.files = files;
    this.player = player;
    this.recorder = recorder;
    this.ending = ending;
  }

  /**
   * Opens a session, and plays {@code beginning} in it.
   *
   * @param files the files of the protocol, which must stay open as long as the session
   * @param beginning the constants and optionally some steps; empty for a protocol without
   *     constants
   * @throws ScenarioException if a command is invalid, or a constant is missing
   * @throws SpecException if the spec cannot be loaded or evaluated
   * @throws IllegalArgumentException if the protocol has no code
   */
  public static Session open(SpecFiles files, Scenario beginning)
      throws ScenarioException, SpecException {
    if (!beginning.blocks().isEmpty()) {
      beginning.check();
    }
    RunRecorder recorder = new RunRecorder();
    Player player = Player.of(files, Optional.of(recorder));
    Session session = new Session(files, player, recorder, beginning.ending());
    boolean isOpen = false;
    try {
      for (Scenario.Block block : beginning.blocks()) {
        session.play(block);
      }
      session.executor();
      isOpen = true;
      return session;
    } finally {
      if (!isOpen) {
        session.close();
      }
    }
  }

  private ScenarioExecutor<?> executor() throws ScenarioException, SpecException {
    return player.executor(entries.isEmpty() ? 1 : entries.getLast().block().line());
  }

  private Entry play(Scenario.Block block) throws ScenarioException, SpecException {
    if (Player.isSetUp(block)) {
      entries.add(new Entry(block, player.result(block), Optional.empty()));
      return entries.getLast();
    }
    Runnable undo = player.executor(block.line()).mark();
    int before = recorder.run.size();
    List<String> results = player.result(block);
    entries.add(
        new Entry(
            block, results, recorder.run.size() > before ? Optional.of(undo) : Optional.empty()));
    return entries.getLast();
  }

  /**
   * Plays a command. The command is added to the scenario only if it takes a step.
   *
   * @param command the command without the leading {@code >}
   * @return the output lines
   * @throws ScenarioException if the command is invalid
   */
  public List<String> play(String command) throws ScenarioException, SpecException {
    Scenario.Block block = new Scenario.Block(separatorLines(), 0, command.strip(), List.of());
    if (Player.isSetUp(block)) {
      throw new ScenarioException(
          0,
          "constants and code cannot change after the beginning; write them into a file instead");
    }
    ScenarioNotation.checkBrackets(block);
    Entry entry = play(block);
    if (entry.undo().isEmpty()) {
      entries.removeLast();
    }
    return entry.results();
  }

  /**
   * Returns an empty line before the first interactive command, to set it off from the beginning.
   */
  private List<String> separatorLines() {
    return entries.isEmpty() || entries.getLast().block().line() == 0 ? List.of() : List.of("");
  }

  /**
   * Returns the steps that can be taken next, in the order in which the code gives them. Of steps
   * that differ only in names that the run has not used yet, such as the values that a client may
   * write, it returns the first.
   */
  public List<Choice> choices() throws ScenarioException, SpecException {
    return executor().choices();
  }

  /**
   * Undoes the last step, and removes the commands after it.
   *
   * @return the command of that step, or empty if there is no step
   */
  public Optional<String> undo() {
    for (int i = entries.size() - 1; i >= 0; i--) {
      Entry entry = entries.get(i);
      if (entry.undo().isPresent()) {
        entry.undo().get().run();
        recorder.run.removeLast();
        entries.subList(i, entries.size()).clear();
        return Optional.of(entry.block().command());
      }
    }
    return Optional.empty();
  }

  /** Returns the run so far: the initial state, and the steps. */
  public List<TraceStep> run() {
    return Collections.unmodifiableList(recorder.run);
  }

  /**
   * Returns the roles for a diagram: which node takes each step, and the sender and receiver of
   * each message.
   */
  public Roles roles() throws ScenarioException, SpecException {
    return executor().roles(files, run().getFirst().state());
  }

  /**
   * Returns the spec's invariants that the protocol's models check, each with whether it holds now.
   */
  public SequencedMap<String, Boolean> invariants() throws ScenarioException, SpecException {
    return executor().invariants(files);
  }

  /** Returns the scenario as it was played, with its results. */
  public String text() {
    Scenario scenario = new Scenario(entries.stream().map(Entry::block).toList(), ending);
    return scenario.with(entries.stream().map(Entry::results).toList());
  }

  @Override
  public void close() {
    player.closeSpec();
  }
}
