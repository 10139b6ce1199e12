package dev.lockstep.tlc.engine.internal.recording;

import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.internal.settings.CheckRequest.GraphDump;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ExprNode;
import tlc2.tool.Action;
import tlc2.tool.EvalControl;
import tlc2.tool.TLCState;
import tlc2.util.Context;
import tlc2.value.impl.BoolValue;

/**
 * Writes the file of TLC's {@code -dump} for one search: a list of the states, or their graph. A
 * method that fails to write throws an {@link UncheckedIOException} to end the search, and {@link
 * #finish} then throws the cause. This class is thread-safe.
 */
final class StateDump {

  private static final int SECONDS_BETWEEN_SNAPSHOTS = 1;

  private final LoadedSpec spec;
  private final Set<String> format;
  private final DumpFile file;
  private final @Nullable DotText dot;
  private long states;
  private long nextSnapshotNanos = System.nanoTime();
  private boolean isClosed;
  private @Nullable IOException failure;

  StateDump(LoadedSpec spec, GraphDump request) throws IOException {
    this.spec = spec;
    this.format = request.format();
    this.file = new DumpFile(request.file());
    this.dot = format.contains("dot") ? new DotText(format) : null;
    if (dot != null) {
      file.write(dot.beginning());
    }
  }

  /** Returns whether the edges show the arguments of their actions. */
  boolean showsArguments() {
    return dot != null && format.contains("actionlabels");
  }

  /** Returns whether the dump includes the steps that violate a constraint. */
  boolean showsExcludedSteps() {
    return dot != null && format.contains("constrained");
  }

  /** Adds an initial state that has not been added before. */
  synchronized void addInitial(long id, TLCState state) {
    write(dot == null ? listed(state) : dot.initialNode(id, label(state)));
  }

  /**
   * Adds a step within the constraints.
   *
   * @param discovered the target of the step if it is new, and otherwise null
   */
  synchronized void addStep(long from, long to, Action action, @Nullable TLCState discovered) {
    if (dot != null) {
      write(
          dot.edge(from, to, action, null)
              + (discovered == null
                  ? ""
                  : dot.node(from, to, label(discovered), discovered.toString())));
    } else if (discovered != null) {
      write(listed(discovered));
    }
  }

  /** Adds a step once for each constraint that it violates. */
  synchronized void addExcludedStep(
      long from, long to, Action action, TLCState source, TLCState target) {
    if (dot == null) {
      return;
    }
    for (ExprNode constraint : violatedConstraints(source, target)) {
      String edge = dot.edge(from, to, action, constraint);
      if (!edge.isEmpty()) {
        write(edge + dot.excludedNode(to, label(target), target.toString()));
      }
    }
  }

  private List<ExprNode> violatedConstraints(TLCState source, TLCState target) {
    List<ExprNode> onStates = List.of(spec.tool().getModelConstraints());
    List<ExprNode> onSteps = List.of(spec.tool().getActionConstraints());
    boolean isOnlyOne = onStates.size() + onSteps.size() == 1;
    return Stream.concat(
            onStates.stream().filter(each -> isOnlyOne || isFalse(each, target, TLCState.Empty)),
            onSteps.stream().filter(each -> isOnlyOne || isFalse(each, source, target)))
        .toList();
  }

  private boolean isFalse(ExprNode constraint, TLCState state, TLCState next) {
    try {
      return spec.tool().eval(constraint, Context.Empty, state, next, EvalControl.Clear)
              instanceof BoolValue truth
          && !truth.val;
    } catch (RuntimeException e) {
      // The search has stopped at an earlier constraint, which may guard this one.
      return false;
    }
  }

  /** Adds the stuttering step that a check of temporal properties gives to each state. */
  synchronized void addStuttering(long id) {
    if (dot != null && format.contains("stuttering")) {
      write(dot.stutteringEdge(id));
    }
  }

  private String listed(TLCState state) {
    states++;
    return "State " + states + ":\n" + state + "\n";
  }

  private String label(TLCState state) {
    return spec.aliasText(state).orElseGet(state::toString);
  }

  private void write(String text) {
    try {
      if (failure != null) {
        throw failure;
      } else if (isClosed) {
        return;
      }
      file.write(text);
      if (dot != null
          && format.contains("snapshot")
          && System.nanoTime() - nextSnapshotNanos >= 0) {
        file.snapshot(dot.ending());
        nextSnapshotNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS_BETWEEN_SNAPSHOTS);
      }
    } catch (IOException e) {
      failure = e;
      throw new UncheckedIOException(e);
    }
  }

  /** Completes the file, unless the dump is already closed. */
  synchronized void finish() throws IOException {
    try {
      if (!isClosed && failure == null) {
        if (dot != null) {
          if (format.contains("snapshot")) {
            file.snapshot(dot.ending());
          }
          file.write(dot.ending());
        }
        file.finish();
      }
    } catch (IOException e) {
      failure = e;
    }
    discard();
  }

  /** Deletes what has not been completed, and throws the first failure if there was one. */
  synchronized void discard() throws IOException {
    isClosed = true;
    file.discard();
    if (failure != null) {
      throw failure;
    }
  }
}
