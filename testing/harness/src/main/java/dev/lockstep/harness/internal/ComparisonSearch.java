package dev.lockstep.harness.internal;

import static dev.lockstep.kit.internal.Tasks.since;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.conformance.Binding;
import dev.lockstep.conformance.CheckpointException;
import dev.lockstep.conformance.Cluster;
import dev.lockstep.conformance.Comparison;
import dev.lockstep.conformance.Comparison.Progress;
import dev.lockstep.conformance.ComparisonOptions;
import dev.lockstep.conformance.ComparisonReport;
import dev.lockstep.conformance.Divergence;
import dev.lockstep.conformance.World;
import dev.lockstep.harness.internal.WorldExpansion.CodeStep;
import dev.lockstep.harness.internal.WorldExpansion.Mismatch;
import dev.lockstep.harness.internal.WorldExpansion.Source;
import dev.lockstep.harness.internal.WorldFingerprinter.Hidden;
import dev.lockstep.harness.internal.WorldFingerprinter.Identity;
import dev.lockstep.kit.internal.Budget;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.sessions.CrossCheckedSpec;
import dev.lockstep.tlc.internal.sessions.SymmetryClasses;
import dev.lockstep.tlc.internal.spec.Reduction;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The breadth-first search of a {@link Comparison}. This class is not thread-safe.
 *
 * @param <M> the message type of the protocol
 */
public final class ComparisonSearch<M> {

  /** The maximum queue length up to which a queued world keeps its spec state. */
  private static final int MAX_QUEUED_WITH_STATE = 1 << 17;

  private static final Diagnostic HIDDEN_CONTENT =
      ResultCode.HIDDEN_CONTENT.with(
          "equal states of the code keep differing in the order of a set or in a field that"
              + " equals ignores. If that cannot influence a step, implement Composed and leave it"
              + " out of the content");

  private static final Duration CHECKPOINT_INTERVAL = Duration.ofSeconds(30);

  private final Spec spec;
  private final Binding<M> binding;
  private final Cluster<M> cluster;
  private final ComparisonOptions options;
  private final WorldEncoder<M> encoding;
  private final WorldFingerprinter<M> identities;
  private final WorldIndex worlds;
  private final StepMatcher<M> matcher;
  private final DivergenceExplainer<M> finder;
  private final ComparisonCounters counters;
  private final boolean symmetric;
  private final ToLongFunction<SpecState> stateClasses;
  private final ArrayDeque<Source<M>> queue = new ArrayDeque<>();
  private final long start = System.nanoTime();

  /** The limit of the second search, which is empty in the first. */
  private final Optional<ContentLimit> contentLimit;

  /**
   * When new comparisons began, in nanoseconds. Catching up with a checkpoint does not count
   * against the budget.
   */
  private long budgetStartNanos = start;

  /** The checkpoint, if the comparison was interrupted before it had caught up with it. */
  private Optional<Checkpoint> unreachedCheckpoint = Optional.empty();

  private long initialStates;
  private long expanded;
  private long rolling;
  private int depth;
  private Duration elapsedBeforeResume = Duration.ZERO;
  private Duration elapsedAtLastSave = Duration.ZERO;

  private ComparisonSearch(
      Spec spec,
      Binding<M> binding,
      Cluster<M> cluster,
      ComparisonOptions options,
      Optional<ContentLimit> contentLimit)
      throws SpecException {
    Reduction reduction = reduction(spec);
    this.spec = spec;
    this.binding = binding;
    this.contentLimit = contentLimit;
    this.cluster = cluster;
    this.options = options;
    this.symmetric = !reduction.permutations().isEmpty();
    this.worlds = new WorldIndex(symmetric ? options.members() : 0);
    this.stateClasses = SymmetryClasses.hasherOf(spec);
    this.encoding = new WorldEncoder<>(spec, binding);
    this.identities = new WorldFingerprinter<>(cluster.nodes(), reduction.permutations());
    this.matcher =
        new StepMatcher<>(
            spec, cluster, encoding, identities, worlds, symmetric, contentLimit.isPresent());
    this.finder = new DivergenceExplainer<>(spec, cluster, encoding, worlds);
    this.counters = new ComparisonCounters(binding.latitude());
  }

  private static Reduction reduction(Spec spec) throws SpecException {
    Reduction reduction = spec.reduction();
    if (reduction.view() || spec.hasActionConstraints()) {
      throw new SpecException(
          spec.module(),
          0,
          0,
          "code cannot be compared with a model that has a "
              + (reduction.view() ? "VIEW" : "ACTION_CONSTRAINT")
              + ": TLC then visits other states than the code does. Put bounds in"
              + " a CONSTRAINT, or in the actions of the model's module",
          null);
    }
    return reduction;
  }

  /** Performs a comparison. */
  public static <M> ComparisonReport run(
      Spec spec, Binding<M> binding, Cluster<M> cluster, ComparisonOptions options)
      throws SpecException, CheckpointException {
    return new ComparisonSearch<>(spec, binding, cluster, options, Optional.empty()).run();
  }

  private ComparisonReport run() throws SpecException, CheckpointException {
    Optional<Divergence> divergence = start();
    if (divergence.isPresent()) {
      return report(divergence, Optional.empty());
    }
    try (ExpansionPool<M> pool = new ExpansionPool<>(matcher, options.threads())) {
      if (options.resume().isPresent()) {
        Checkpoint from = options.resume().get();
        if (!resume(pool, from)) {
          return reportInterruptedResume(from);
        }
      }
      while (pool.hasWork() || !queue.isEmpty()) {
        pool.feed(queue, Long.MAX_VALUE, /* withSpec= */ true);
        for (WorldExpansion<M> expansion : pool.next()) {
          Optional<Diagnostic> exhausted = exhausted();
          if (exhausted.isPresent()) {
            return unfinished(exhausted.get(), save().orElse(""));
          }
          divergence = merge(expansion);
          if (divergence.isPresent()) {
            return deleteCheckpoint(report(divergence, Optional.empty()));
          }
        }
        options.listener().accept(progress(pool.waiting(), /* resuming= */ false));
        if (elapsed().minus(elapsedAtLastSave).compareTo(CHECKPOINT_INTERVAL) > 0) {
          save();
        }
      }
    }
    return matcher.hasMergedContents() && contentLimit.isEmpty()
        ? searchByContent()
        : deleteCheckpoint(report(Optional.empty(), Optional.empty()));
  }

  /** Runs the second search, within the rest of the budget. */
  private ComparisonReport searchByContent() throws SpecException, CheckpointException {
    Optional<String> unsaved = save();
    ComparisonSearch<M> second =
        new ComparisonSearch<>(
            spec,
            binding,
            cluster,
            ComparisonOptions.DEFAULT
                .withBudget(options.budget())
                .withThreads(options.threads())
                .withListener(options.listener())
                .withStop(options.stop())
                .withMembers(options.members()),
            Optional.of(ContentLimit.beyond(worlds.size(), depth)));
    second.budgetStartNanos = budgetStartNanos;
    second.elapsedBeforeResume = elapsed();
    ComparisonReport report = second.run();
    return report
        .reason()
        .map(why -> unfinished(why, unsaved.orElse("")))
        .orElseGet(() -> deleteCheckpoint(report));
  }

  private Optional<Diagnostic> exhausted() {
    if (contentLimit.isPresent() && contentLimit.get().isExceeded(worlds.size(), depth)) {
      return Optional.of(HIDDEN_CONTENT);
    }
    return options.stop().getAsBoolean()
        ? Optional.of(Budget.INTERRUPTED)
        : options.budget().reasonToStop(worlds.states(), since(budgetStartNanos));
  }

  private Optional<Divergence> start() throws SpecException {
    World<M> world = cluster.initial();
    SpecState state;
    try {
      state = encoding.state(world);
    } catch (IllegalArgumentException e) {
      return Optional.of(finder.inexpressibleInitialState(String.valueOf(e.getMessage())));
    }
    List<SpecState> wanted = spec.initialStates();
    initialStates = wanted.size();
    if (!wanted.equals(List.of(state))) {
      return Optional.of(finder.differentInitialState(world, wanted));
    }
    WorldFingerprinter<M>.Neighbourhood first = identities.neighbourhoodOf(world);
    Hidden hidden = first.hidden(world, first.identity());
    Identity identity = matcher.storedIdentity(first.identity(), hidden);
    long key = encoding.key(world);
    worlds.add(identity.ofClass(), hidden.ofClass(), key, stateClass(state, key));
    markSampled(identity);
    queue.add(new Source<>(worlds.addRoot(), world, 0, state, true, Source.FIRST));
    return Optional.empty();
  }

  /** Merges an expansion into the results. Expansions arrive in search order. */
  private Optional<Divergence> merge(WorldExpansion<M> merged) throws SpecException {
    WorldExpansion<M> expansion =
        differsFromItsClass(merged) ? matcher.expandCodeAndSpec(merged.source()) : merged;
    int missing = 0;
    for (Mismatch<M> mismatch : expansion.mismatches()) {
      if (mismatch instanceof Mismatch.SpecOnly<M>(SpecStep step)
          && counters.mayLeaveOut(step.action().name())) {
        counters.leftOut(step.action().name());
        missing++;
      } else {
        // The verdict depends on the steps of the spec, so TLC recomputes them.
        CrossCheckedSpec.checkingEveryAnswer(spec)
            .successors(encoding.state(expansion.source().world()));
        return Optional.of(finder.explain(expansion, mismatch));
      }
    }
    if (expansion.source().counts()) {
      counters.count(expansion, missing);
    }
    follow(expansion);
    return Optional.empty();
  }

  /**
   * Returns whether a world takes other steps than the first member of its symmetry class, which is
   * known to match the spec.
   */
  private boolean differsFromItsClass(WorldExpansion<M> expansion) {
    Source<M> source = expansion.source();
    return source.isMember()
        && (!expansion.mismatches().isEmpty()
            || expansion.signature() != worlds.signature(source.memberOf()));
  }

  private void follow(WorldExpansion<M> expansion) throws SpecException {
    Source<M> source = expansion.source();
    expanded++;
    if (symmetric && !source.isMember()) {
      worlds.addSignature(expansion.signature());
    }
    rolling = HashMixer.of(rolling, expansion.stepKeys().length);
    for (long stepKey : expansion.stepKeys()) {
      rolling = HashMixer.of(rolling, stepKey);
    }
    for (CodeStep<M> step : expansion.leads()) {
      Identity identity = step.identity();
      int known = worlds.find(identity.ofClass());
      if (known < 0) {
        addClass(source, matcher.completed(step));
        continue;
      }
      matcher.noteMerge(known, step.hidden());
      if (worlds.addIfSampled(identity.exact())) {
        counters.countMember();
        enqueue(source, step, /* counts= */ false, known);
      }
    }
  }

  /** Adds the target of a step as the first world of its class, if it satisfies the constraints. */
  private void addClass(Source<M> source, CodeStep<M> step) {
    if (step.isWithin()) {
      long stateClass = stateClass(step.state(), step.key());
      boolean firstOfItsState =
          worlds.add(step.identity().ofClass(), step.hidden(), step.key(), stateClass);
      markSampled(step.identity());
      enqueue(source, step, firstOfItsState, Source.FIRST);
    }
  }

  /** Returns the symmetry class of a state, which is its key if there is no symmetry. */
  private long stateClass(@Nullable SpecState state, long key) {
    return symmetric ? stateClasses.applyAsLong(Objects.requireNonNull(state)) : key;
  }

  private void enqueue(Source<M> source, CodeStep<M> step, boolean counts, int memberOf) {
    if (memberOf == Source.FIRST) {
      depth = Math.max(depth, source.depth() + 1);
    }
    queue.add(
        new Source<>(
            worlds.addReached(source.number(), step.index()),
            step.transition().target(),
            source.depth() + 1,
            queue.size() < MAX_QUEUED_WITH_STATE ? step.state() : null,
            counts,
            memberOf));
  }

  /** Marks the first world of a class as sampled, because it is compared in any case. */
  private void markSampled(Identity identity) {
    worlds.addIfSampled(identity.exact());
  }

  // Resuming from a checkpoint.

  /** Catches up with a checkpoint. Returns false if the comparison is interrupted before that. */
  private boolean resume(ExpansionPool<M> pool, Checkpoint from)
      throws SpecException, CheckpointException {
    if (!from.model().equals(options.model())) {
      throw new CheckpointException(
          "it belongs to another comparison: to " + from.model() + ", not to " + options.model());
    }
    elapsedBeforeResume = from.elapsed();
    elapsedAtLastSave = elapsedBeforeResume;
    while (expanded < from.expanded() && (pool.hasWork() || !queue.isEmpty())) {
      pool.feed(queue, from.expanded() - expanded, /* withSpec= */ false);
      for (WorldExpansion<M> expansion : pool.next()) {
        if (!expansion.mismatches().isEmpty()) {
          throw codeChangedException();
        }
        follow(expansion);
      }
      options.listener().accept(progress(pool.waiting(), /* resuming= */ true));
      if (options.stop().getAsBoolean()) {
        return false;
      }
    }
    if (expanded != from.expanded()
        || rolling != from.rolling()
        || worlds.size() != from.worlds()
        || worlds.states() != from.states()) {
      throw codeChangedException();
    }
    counters.resume(from);
    budgetStartNanos = System.nanoTime();
    return true;
  }

  /** Reports an interruption during the catch-up. The checkpoint is still the latest progress. */
  private ComparisonReport reportInterruptedResume(Checkpoint from) {
    counters.resume(from);
    unreachedCheckpoint = Optional.of(from);
    return unfinished(
        Budget.INTERRUPTED, " before it had caught up with the checkpoint" + save(from).orElse(""));
  }

  private static CheckpointException codeChangedException() {
    return new CheckpointException(
        "the code no longer takes the steps that it took then, so the comparison has to start"
            + " anew");
  }

  /**
   * Saves a checkpoint. If that fails, returns a remark for the report instead of throwing, so that
   * the verdict is not lost.
   */
  private Optional<String> save() {
    elapsedAtLastSave = elapsed();
    return save(
        new Checkpoint(
            options.model(),
            expanded,
            worlds.size(),
            worlds.states(),
            rolling,
            counters.edges(),
            counters.members(),
            counters.actions(),
            counters.leftOut(),
            elapsed()));
  }

  private Optional<String> save(Checkpoint checkpoint) {
    if (options.checkpoint().isPresent()) {
      try {
        checkpoint.write(options.checkpoint().get());
      } catch (IOException e) {
        return Optional.of(", and its checkpoint cannot be written: " + e.getMessage());
      }
    }
    return Optional.empty();
  }

  /** Deletes the checkpoint of a finished comparison, and returns {@code report}. */
  private ComparisonReport deleteCheckpoint(ComparisonReport report) {
    if (options.checkpoint().isPresent()) {
      try {
        Files.deleteIfExists(options.checkpoint().get());
      } catch (IOException e) {
        // The file stays. Resuming from it gives the same verdict again.
        return report;
      }
    }
    return report;
  }

  // Progress and reports.

  private Progress progress(long waiting, boolean resuming) {
    return new Progress(
        worlds.states(), counters.edges(), queue.size() + waiting, depth, resuming, elapsed());
  }

  /** Adds a remark about the checkpoint to the reason, unless resuming cannot help. */
  private ComparisonReport unfinished(Diagnostic why, String remark) {
    return report(
        Optional.empty(),
        Optional.of(
            why.is(ResultCode.HIDDEN_CONTENT) ? why : why.code().with(why.text() + remark)));
  }

  private ComparisonReport report(Optional<Divergence> divergence, Optional<Diagnostic> exhausted) {
    Verdict verdict =
        divergence.isPresent()
            ? Verdict.VIOLATED
            : exhausted.isPresent() ? Verdict.INCONCLUSIVE : Verdict.HOLDS;
    Set<String> never = new TreeSet<>(spec.actionLabels());
    never.removeAll(counters.actions().keySet());
    never.removeAll(cluster.leftOut());
    return new ComparisonReport(
        verdict,
        initialStates,
        unreachedCheckpoint.map(Checkpoint::states).orElse((long) worlds.states()),
        unreachedCheckpoint.map(Checkpoint::worlds).orElse((long) worlds.size()),
        counters.edges(),
        depth,
        counters.actions(),
        new ArrayList<>(never),
        counters.latitude(),
        symmetric ? OptionalInt.of(options.members()) : OptionalInt.empty(),
        counters.members(),
        worlds.bytes(),
        elapsed(),
        options.threads(),
        divergence,
        exhausted);
  }

  private Duration elapsed() {
    return elapsedBeforeResume.plus(since(start));
  }
}
