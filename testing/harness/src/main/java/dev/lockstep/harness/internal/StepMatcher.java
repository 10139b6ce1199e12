package dev.lockstep.harness.internal;

import dev.lockstep.conformance.Cluster;
import dev.lockstep.conformance.Transition;
import dev.lockstep.harness.internal.WorldEncoder.Label;
import dev.lockstep.harness.internal.WorldExpansion.CodeStep;
import dev.lockstep.harness.internal.WorldExpansion.Mismatch;
import dev.lockstep.harness.internal.WorldExpansion.Source;
import dev.lockstep.harness.internal.WorldFingerprinter.Hidden;
import dev.lockstep.harness.internal.WorldFingerprinter.Identity;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.EngineErrors;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.spec.SpecStep;
import java.util.ArrayList;
import java.util.List;

/**
 * Computes the steps that the code can take from a world (a state of the cluster) and the steps
 * that the spec allows there, and matches the two sets. The methods do not modify the state of the
 * search, so several threads can expand worlds in parallel.
 */
final class StepMatcher<M> {

  /** The first this many worlds are all expanded twice, to detect nondeterministic code. */
  private static final int FULLY_RECHECKED_WORLDS = 1 << 12;

  /** After that, one in this many worlds is expanded twice. Must be a power of two. */
  private static final int RECHECK_SAMPLE_RATE = 8;

  private final Spec spec;
  private final Cluster<M> cluster;
  private final WorldEncoder<M> encoding;
  private final WorldFingerprinter<M> identities;
  private final WorldIndex worlds;
  private final boolean symmetric;
  private final boolean constrained;
  private final boolean byContent;
  private volatile boolean hasMergedContents;

  /**
   * Creates a matcher.
   *
   * @param byContent whether worlds that differ only in hidden content form separate classes
   */
  StepMatcher(
      Spec spec,
      Cluster<M> cluster,
      WorldEncoder<M> encoding,
      WorldFingerprinter<M> identities,
      WorldIndex worlds,
      boolean symmetric,
      boolean byContent) {
    this.spec = spec;
    this.cluster = cluster;
    this.encoding = encoding;
    this.identities = identities;
    this.worlds = worlds;
    this.symmetric = symmetric;
    this.constrained = spec.reduction().constraints();
    this.byContent = byContent;
    if (byContent) {
      identities.expectHiddenContent();
    }
  }

  /** Returns whether worlds with different hidden content have been put into one class. */
  boolean hasMergedContents() {
    return hasMergedContents;
  }

  /** Records that a world with the given hidden content belongs to a known class. */
  void noteMerge(int known, long hidden) {
    if (worlds.hidden(known) != hidden) {
      hasMergedContents = true;
    }
  }

  /** Returns the identity under which the search stores a world. */
  Identity storedIdentity(Identity identity, Hidden hidden) {
    if (hidden.breaksSymmetry()) {
      hasMergedContents = true;
    }
    return byContent
        ? new Identity(
            identity.exact() + hidden.exact(),
            identity.ofClass() + hidden.ofClass(),
            identity.permuted(),
            identity.statuses(),
            identity.network())
        : identity;
  }

  /** Expands worlds, and returns the results in the same order. */
  List<WorldExpansion<M>> expand(List<Source<M>> sources, boolean withSpec) throws SpecException {
    List<WorldExpansion<M>> expansions = new ArrayList<>(sources.size());
    for (Source<M> source : sources) {
      expansions.add(
          withSpec && !source.isMember() ? expandCodeAndSpec(source) : expandCodeOnly(source));
    }
    return expansions;
  }

  /** Compares the steps of code and spec from a world. */
  WorldExpansion<M> expandCodeAndSpec(Source<M> source) throws SpecException {
    SpecState state = source.state() == null ? encoding.state(source.world()) : source.state();
    List<SpecStep> specSteps = spec.successors(state);
    cluster
        .modelBounds()
        .ifPresent(bounds -> bounds.remember(source.world(), spec, state, specSteps));
    long[] keys = WorldEncoder.targetKeys(state, specSteps);
    List<Mismatch<M>> mismatches = new ArrayList<>(0);
    boolean[] taken = new boolean[keys.length];
    WorldFingerprinter<M>.Neighbourhood neighbourhood = identities.neighbourhoodOf(source.world());
    List<CodeStep<M>> codeSteps = codeSteps(source, neighbourhood, mismatches);
    for (int i = 0; i < codeSteps.size(); i++) {
      codeSteps.set(i, match(codeSteps.get(i), specSteps, keys, taken, mismatches));
    }
    for (int i = 0; i < taken.length; i++) {
      if (!taken[i]) {
        mismatches.add(new Mismatch.SpecOnly<>(specSteps.get(i)));
      }
    }
    return expansion(source, neighbourhood, codeSteps, specSteps, mismatches);
  }

  /**
   * Computes only the steps of the code. This suffices if the world was compared before a
   * checkpoint, or if another member of its symmetry class was compared.
   */
  private WorldExpansion<M> expandCodeOnly(Source<M> source) throws SpecException {
    List<Mismatch<M>> mismatches = new ArrayList<>(0);
    WorldFingerprinter<M>.Neighbourhood neighbourhood = identities.neighbourhoodOf(source.world());
    List<CodeStep<M>> codeSteps = codeSteps(source, neighbourhood, mismatches);
    // The targets of a member are known by the time that it is merged, unless the code is wrong.
    for (int i = 0; i < codeSteps.size() && !source.isMember(); i++) {
      codeSteps.set(i, completed(codeSteps.get(i)));
    }
    return expansion(source, neighbourhood, codeSteps, List.of(), mismatches);
  }

  private WorldExpansion<M> expansion(
      Source<M> source,
      WorldFingerprinter<M>.Neighbourhood neighbourhood,
      List<CodeStep<M>> codeSteps,
      List<SpecStep> specSteps,
      List<Mismatch<M>> mismatches) {
    long[] stepKeys = new long[codeSteps.size()];
    List<CodeStep<M>> leads = new ArrayList<>();
    for (int i = 0; i < stepKeys.length; i++) {
      CodeStep<M> step = codeSteps.get(i);
      stepKeys[i] = WorldEncoder.stepKey(step.label(), step.key());
      if (!step.isKnown() || worlds.isNewSample(step.identity().exact())) {
        leads.add(step);
      }
    }
    String[] actions = new String[specSteps.size()];
    for (int i = 0; i < actions.length; i++) {
      actions[i] = specSteps.get(i).action().name();
    }
    return new WorldExpansion<>(
        source,
        stepKeys,
        leads,
        actions,
        mismatches.isEmpty() ? List.of() : specSteps,
        mismatches,
        symmetric ? neighbourhood.signature(codeSteps) : 0);
  }

  /** Adds the target state to a step that lacks it, if it is needed to follow the step. */
  CodeStep<M> completed(CodeStep<M> step) throws SpecException {
    return (symmetric || constrained) && !step.isKnown() && step.state() == null
        ? withTargetState(step, encoding.state(step.transition().target()))
        : step;
  }

  private List<CodeStep<M>> codeSteps(
      Source<M> source,
      WorldFingerprinter<M>.Neighbourhood neighbourhood,
      List<Mismatch<M>> mismatches) {
    List<Transition<M>> transitions = transitions(source, neighbourhood, mismatches);
    if (byContent) {
      transitions = identities.withResentMessages(transitions);
    }
    Identity[] targets = new Identity[transitions.size()];
    Hidden[] contents = new Hidden[targets.length];
    for (int i = 0; i < targets.length; i++) {
      Identity identity = neighbourhood.identity(transitions.get(i).target());
      contents[i] = neighbourhood.hidden(transitions.get(i), identity);
      targets[i] = storedIdentity(identity, contents[i]);
    }
    if (!hasMergedContents && identities.withResentMessages(transitions).size() > targets.length) {
      hasMergedContents = true;
    }
    // The index is too large for the processor's cache. In a loop of their own, lookups overlap.
    int[] classes = new int[targets.length];
    for (int i = 0; i < targets.length; i++) {
      classes[i] = worlds.find(targets[i].ofClass());
    }
    List<CodeStep<M>> steps = new ArrayList<>(targets.length);
    for (int i = 0; i < targets.length; i++) {
      Transition<M> transition = transitions.get(i);
      try {
        steps.add(codeStep(i, transition, targets[i], contents[i], classes[i]));
      } catch (IllegalArgumentException e) {
        mismatches.add(
            new Mismatch.NoSuchState<>(transition.action(), String.valueOf(e.getMessage())));
      }
    }
    return steps;
  }

  private List<Transition<M>> transitions(
      Source<M> source,
      WorldFingerprinter<M>.Neighbourhood neighbourhood,
      List<Mismatch<M>> mismatches) {
    try {
      List<Transition<M>> transitions = cluster.transitions(source.world());
      boolean again =
          source.number() < FULLY_RECHECKED_WORLDS
              || (neighbourhood.identity().exact() & (RECHECK_SAMPLE_RATE - 1)) == 0;
      if (again && !cluster.transitions(source.world()).equals(transitions)) {
        mismatches.add(new Mismatch.NotAFunction<>());
      } else if (neighbourhood.isModified()) {
        mismatches.add(
            new Mismatch.CodeFailed<>(
                new IllegalStateException(
                    "a step modifies a state or a message in place, but both must be immutable")));
      }
      return transitions;
    } catch (EngineErrors.Disagreement notOfTheCode) {
      throw notOfTheCode;
    } catch (RuntimeException e) {
      mismatches.add(new Mismatch.CodeFailed<>(e));
      return List.of();
    }
  }

  private CodeStep<M> codeStep(
      int index, Transition<M> transition, Identity identity, Hidden content, int known) {
    long hidden = content.ofClass();
    Label label = encoding.label(transition.action());
    if (known >= 0) {
      noteMerge(known, hidden);
    }
    // A variable may show hidden content, and the members of a symmetry class have different keys.
    boolean hasKey = known >= 0 && !symmetric && worlds.hidden(known) == hidden;
    long key;
    if (hasKey) {
      key = worlds.key(known);
    } else if (content.exact() == 0) {
      key = encoding.key(transition.target(), identity, known >= 0);
    } else {
      key = encoding.key(transition.target());
    }
    return new CodeStep<>(index, transition, label, identity, hidden, key, known >= 0, null, true);
  }

  /**
   * Marks the steps of the spec that match a step of the code. If the target world is new, the
   * result carries the spec's target state.
   */
  private CodeStep<M> match(
      CodeStep<M> step,
      List<SpecStep> specSteps,
      long[] keys,
      boolean[] taken,
      List<Mismatch<M>> mismatches)
      throws SpecException {
    int found = -1;
    for (int i = 0; i < keys.length; i++) {
      if (keys[i] == step.key() && step.label().is(specSteps.get(i).action())) {
        taken[i] = true;
        found = i;
      }
    }
    if (found < 0) {
      mismatches.add(new Mismatch.CodeOnly<>(step));
      return step;
    }
    return step.isKnown() ? step : withTargetState(step, specSteps.get(found).target());
  }

  private CodeStep<M> withTargetState(CodeStep<M> step, SpecState state) throws SpecException {
    return new CodeStep<>(
        step.index(),
        step.transition(),
        step.label(),
        step.identity(),
        step.hidden(),
        step.key(),
        /* isKnown= */ false,
        state,
        !constrained || spec.withinConstraints(state));
  }
}
