package dev.lockstep.tlc.engine.internal.operators;

import dev.lockstep.evaluator.internal.search.SearchPosition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tlc2.tool.Action;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateInfo;
import tlc2.tool.impl.FastTool;
import tlc2.util.FP64;
import tlc2.util.IdThread;
import tlc2.value.RandomEnumerableValues;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.Value;

/**
 * A search or a simulation as the spec sees it through {@code TLCGet} and {@code TLCSet}. A
 * subclass supplies the settings and the statistics, and {@link #start} makes it the current check
 * of this class loader. The values of its maps may be strings, numbers, Boolean values, TLC's
 * values, or lists and maps of these.
 */
public abstract class RunningCheck {

  /**
   * The behaviour that violates a property.
   *
   * @param states the states, each with TLC's description of the action that led to it
   * @param loopsBackTo the index of the state that follows the last one, if the behaviour is a loop
   */
  public record Counterexample(List<TLCStateInfo> states, OptionalInt loopsBackTo) {}

  private static volatile @Nullable RunningCheck current;

  private final FastTool tool;
  private final int workers;
  private final long startNanos = System.nanoTime();

  /** The system properties that the spec has set. Other checks in this JVM must not see them. */
  final Map<String, String> properties = new ConcurrentHashMap<>();

  /** The runs that {@code Trace} has returned, by the fingerprints of their last states. */
  final Map<Long, TraceValues.Link> traces = new ConcurrentHashMap<>();

  private volatile Registers registers;
  private volatile @Nullable Counterexample counterexample;

  protected RunningCheck(FastTool tool, int workers) {
    this.tool = tool;
    this.workers = workers;
    this.registers = new Registers(workers);
  }

  /** Returns the current check, or null if the spec is being loaded or only answers queries. */
  public static @Nullable RunningCheck current() {
    return current;
  }

  /** Makes this the current check, with empty registers. */
  public final void start() {
    registers = new Registers(workers);
    properties.clear();
    traces.clear();
    counterexample = null;
    current = this;
  }

  /**
   * Returns the counterexample. It is present only while the postconditions are evaluated after a
   * violation.
   */
  public final Optional<Counterexample> counterexample() {
    return Optional.ofNullable(counterexample);
  }

  /** Sets the result of {@link #counterexample}. */
  public final void setCounterexample(@Nullable Counterexample counterexample) {
    this.counterexample = counterexample;
  }

  /** Returns the registers of all workers. */
  public final Registers registers() {
    return registers;
  }

  /** Replaces the registers, usually with an earlier {@link Registers#copy}. */
  public final void setRegisters(Registers registers) {
    this.registers = registers;
  }

  /** Returns the fields of {@code TLCGet("config")} that depend on the kind of check. */
  protected abstract Map<String, Object> settings();

  /**
   * Returns the fields of {@code TLCGet("stats")} other than {@code duration} and {@code worker}.
   */
  protected abstract Map<String, Object> statistics();

  /**
   * Returns {@code TLCGet(name)} for "diameter", "distinct", "generated" or "queue", or null if
   * this kind of check has no such count.
   */
  protected abstract @Nullable Long count(String name);

  /** Ends the check, as {@code TLCSet("exit", TRUE)} requests. */
  protected abstract void exit();

  /** Returns the record that stands for the last state of a run in {@code CounterExample}. */
  protected RecordValue shown(List<TLCState> run, TLCState next) {
    return new RecordValue(run.getLast());
  }

  /** Returns the action that led to a state of this thread's run, if the check records it. */
  protected Optional<Action> actionAtLevel(int level) {
    return Optional.empty();
  }

  /** Returns the value of {@code Trace} in a state, if the check records this thread's run. */
  protected Optional<Value> trace(TLCState state) {
    return Optional.empty();
  }

  /** Returns whether the argument of {@code TLCDefer} is ever evaluated. */
  public boolean defersEvaluations() {
    return false;
  }

  /** Arranges for {@code evaluation} to run if the check takes the step to {@code state}. */
  protected void defer(TLCState state, Runnable evaluation) {}

  /** Returns whether this thread only repeats an evaluation. {@code TLCSet} then has no effect. */
  protected boolean isExplaining() {
    return false;
  }

  /**
   * Returns the number of the calling worker. The result is {@link Registers#ALL_WORKERS} if the
   * caller evaluates an assumption, an initial state or a postcondition.
   */
  protected int worker() {
    SearchPosition position = SearchPosition.current();
    return position == null ? IdThread.GetId(Registers.ALL_WORKERS) : position.worker();
  }

  final FastTool tool() {
    return tool;
  }

  final long seconds() {
    return (System.nanoTime() - startNanos) / 1_000_000_000;
  }

  final Map<String, Object> allSettings() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("deadlock", tool.getModelConfig().getCheckDeadlock());
    fields.put("worker", workers);
    fields.put("seed", Long.toString(RandomEnumerableValues.getSeed()));
    fields.put("fingerprint", Long.toString(FP64.getIrredPoly()));
    fields.put("install", CheckerRecords.installation());
    fields.putAll(settings());
    return fields;
  }

  final Map<String, Object> allStatistics() {
    Map<String, Object> fields = new LinkedHashMap<>(statistics());
    fields.put("duration", seconds());
    fields.put("worker", Math.max(0, worker()));
    return fields;
  }
}
