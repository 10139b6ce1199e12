package dev.lockstep.tlc.internal.sessions;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.common.internal.result.Strictness;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.definitions.Definitions;
import dev.lockstep.tlc.internal.explanation.Explainer;
import dev.lockstep.tlc.internal.names.ActionNames;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.Configuration;
import dev.lockstep.tlc.internal.spec.Part;
import dev.lockstep.tlc.internal.spec.SpecState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A spec with the additional queries that Lockstep's own tools need, which are not part of the API.
 */
public interface InspectableSpec extends Spec, ActionNames.Source {

  /**
   * Returns whether {@code spec} defines {@code name} as an action that its next-state relation
   * never applies.
   */
  static boolean isUnusedAction(Spec spec, String name) {
    return spec instanceof InspectableSpec inspectable && inspectable.isUnusedAction(name);
  }

  /**
   * Returns whether the spec defines {@code name} as an action that its next-state relation never
   * applies.
   */
  boolean isUnusedAction(String name);

  /** Returns the {@linkplain Spec#warnings warnings} of a spec, with their codes. */
  static List<Diagnostic> warningsOf(Spec spec) {
    return spec instanceof InspectableSpec inspectable
        ? inspectable.codedWarnings()
        : spec.warnings().stream().map(ResultCode.TLC_WARNING::with).toList();
  }

  /**
   * Refuses a spec before it is checked.
   *
   * @throws SpecException if one of its warnings is an error that the user has not accepted
   */
  static void refuseErrors(List<Diagnostic> warnings, Strictness strictness) throws SpecException {
    Optional<String> refusal = strictness.refusal(warnings);
    if (refusal.isPresent()) {
      throw new SpecException("", 0, 0, refusal.get(), null);
    }
  }

  /** Returns the warnings with their codes, including those from its evaluation so far. */
  List<Diagnostic> codedWarnings();

  /** Returns the definitions whose values can be observed. */
  Definitions definitions();

  /** Returns the source from which the spec was loaded. */
  SpecSource source();

  /** Returns {@link Configuration#replacements} of the spec's configuration. */
  Map<String, String> replacements();

  /** Returns the conditions that the configuration requires of a run. */
  Requirements requirements();

  /** Returns the sources of the actions, and the reasons for violations. */
  Explainer explainer();

  /** Returns the fairness conditions of the specification. */
  Fairness fairness();

  /**
   * Returns the branches that a step takes, in the order of the spec. An ELSE is followed by the
   * first false conjunct of its condition, as a part of the kind {@code GUARD}.
   */
  List<Part> branches(SpecState from, ActionCall call, SpecState to) throws SpecException;

  /** Returns the guards of the actions as the configuration has them, with all their bounds. */
  Guards modelGuards();

  /**
   * Returns the guards of the actions without the bounds of the model. Instances that are enabled
   * in no state, such as the receipt of a message of another type, are left out.
   *
   * @param specification the name of the behaviour formula whose actions are examined. If it is
   *     empty or unknown, they are the actions of the configuration, without the guards that
   *     operators {@code MC<X>} add
   * @param originals the names of the definitions whose replacements are ignored
   */
  Guards protocolGuards(Optional<String> specification, Set<String> originals);
}
