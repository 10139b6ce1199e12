package dev.lockstep.driver.internal.run;

import dev.lockstep.calls.internal.CallSpec;
import dev.lockstep.common.internal.result.Strictness;
import dev.lockstep.driver.internal.Declarations;
import dev.lockstep.driver.internal.DriveProgress;
import dev.lockstep.driver.internal.PathLength;
import dev.lockstep.driver.internal.ReplayedStep;
import dev.lockstep.driver.internal.WalkPlan;
import dev.lockstep.driver.internal.code.CodeUnderTest;
import dev.lockstep.driver.internal.contract.DriverException;
import dev.lockstep.driver.internal.contract.Freedom;
import dev.lockstep.driver.internal.contract.TrialOptions;
import dev.lockstep.driver.internal.judge.TlaCallSpec;
import dev.lockstep.kit.internal.Budget;
import dev.lockstep.paths.internal.BoundedModel;
import dev.lockstep.paths.internal.Cover;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.trace.internal.Scenario;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A test of code against a bounded model. Its defaults are those of {@code lockstep drive}.
 * Instances are immutable and thread-safe.
 */
public final class DriveRequest {

  /** The default limit on the number of the spec's states. */
  public static final long DEFAULT_MAX_STATES = 5_000_000;

  /** The default time limit, in seconds. */
  public static final int DEFAULT_BUDGET_SECONDS = 3_600;

  final TrialOptions options;
  final Strictness strict;
  final Optional<WalkPlan> plan;

  final Declarations declared;
  final boolean isToldStart;

  private DriveRequest(TrialOptions options, Builder builder) {
    this.options = options;
    this.strict = builder.strict;
    this.plan = builder.plan;
    this.declared = builder.declared;
    this.isToldStart = builder.isToldStart;
  }

  /** Returns a builder with the defaults. */
  public static Builder builder() {
    return new Builder();
  }

  /**
   * Drives the code along paths that cover the model, or along the walks of the plan.
   *
   * @throws IllegalArgumentException if paths of the maximum length cannot cover the model
   */
  public DriveResult run(BoundedModel model, CodeUnderTest code, Consumer<DriveProgress> progress)
      throws DriverException, SpecException {

    return new DriveEngine(this, model, code).run(progress);
  }

  /** Drives the code along the steps of one scenario. */
  public ReplayResult replay(
      BoundedModel model, CodeUnderTest code, Scenario scenario, Consumer<ReplayedStep> audience)
      throws DriverException, SpecException {

    return new DriveEngine(this, model, code).replay(scenario, audience);
  }

  /** Binds the code as {@link #run} does, and returns the specification of its calls. */
  public CallSpec<?> callSpec(BoundedModel model, CodeUnderTest code, TlaCallSpec.Methods methods)
      throws DriverException, SpecException {

    return new DriveEngine(this, model, code).callSpec(methods);
  }

  /** A builder of requests. This class is not thread-safe. */
  public static final class Builder {
    private Budget budget =
        new Budget(DEFAULT_MAX_STATES, Duration.ofSeconds(DEFAULT_BUDGET_SECONDS));
    private long maxSteps = Long.MAX_VALUE;
    private Cover cover = Cover.EDGES;
    private int maxLength = PathLength.BY_MODEL;
    private long seed;
    private long moreSteps = TrialOptions.BY_SIZE;
    private Freedom freedom = Freedom.NONE;
    private boolean probe = true;
    private boolean keepGoing;
    private Strictness strict = Strictness.DEFAULT;
    private Optional<WalkPlan> plan = Optional.empty();

    private Declarations declared = Declarations.NONE;
    private boolean isToldStart = true;

    private Builder() {}

    /** Adds internal actions, and other endings of calls. */
    public Builder declare(Declarations more) {
      this.declared = declared.and(more);
      return this;
    }

    /** Sets whether the code is told its initial state. If not, it may begin in any. */
    public Builder toldStart(boolean isTold) {
      this.isToldStart = isTold;
      return this;
    }

    /** Sets the limits on the states of the spec and on the time of the whole drive. */
    public Builder budget(Budget budget) {
      this.budget = budget;
      return this;
    }

    /** Sets the maximum number of steps that the code is asked to take. */
    public Builder maxSteps(long maxSteps) {
      this.maxSteps = maxSteps;
      return this;
    }

    /** Sets what the paths must cover. */
    public Builder cover(Cover cover) {
      this.cover = cover;
      return this;
    }

    /** Sets the maximum number of steps in a path. */
    public Builder maxLength(int maxLength) {
      this.maxLength = maxLength;
      return this;
    }

    /** Sets the seed that selects the paths. */
    public Builder seed(long seed) {
      this.seed = seed;
      return this;
    }

    /** Sets the number of steps on extra paths. */
    public Builder moreSteps(long moreSteps) {
      this.moreSteps = moreSteps;
      return this;
    }

    /** Sets the intended differences between code and spec. */
    public Builder freedom(Freedom freedom) {
      this.freedom = freedom;
      return this;
    }

    /** Sets whether steps that the spec forbids are tried. */
    public Builder probe(boolean probe) {
      this.probe = probe;
      return this;
    }

    /** Sets whether the drive continues after a difference. */
    public Builder keepGoing(boolean keepGoing) {
      this.keepGoing = keepGoing;
      return this;
    }

    /** Sets whether a drive that holds with a warning is inconclusive. */
    public Builder strict(Strictness strict) {
      this.strict = strict;
      return this;
    }

    /** Sets the walks that are taken instead of paths that cover the model. */
    public Builder plan(WalkPlan plan) {
      this.plan = Optional.of(plan);
      return this;
    }

    /** Returns the request. */
    public DriveRequest build() {
      return new DriveRequest(
          new TrialOptions(
              budget, cover, maxLength, seed, maxSteps, probe, freedom, moreSteps, keepGoing),
          this);
    }
  }
}
