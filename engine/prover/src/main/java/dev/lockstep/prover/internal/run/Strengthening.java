package dev.lockstep.prover.internal.run;

import dev.lockstep.prover.internal.finite.SmallModel;
import dev.lockstep.prover.internal.proof.Candidates;
import dev.lockstep.prover.internal.proof.Claim;
import dev.lockstep.prover.internal.proof.Obligation;
import dev.lockstep.prover.internal.proof.ProofOutline;
import dev.lockstep.prover.internal.proof.SideLemma;
import dev.lockstep.prover.internal.run.RequestedProof.Translated;
import dev.lockstep.prover.internal.symbolic.TranslationException;
import dev.lockstep.prover.internal.tactic.ObligationOutcome;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.Configuration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Completes a proof with the other invariants and lemmas of its module, by the Houdini algorithm
 * (Flanagan and Leino). It assumes all candidates, drops those whose obligations fail, and repeats.
 *
 * <p>Nothing here is trusted. The result is an ordinary proof, in which each remaining candidate
 * has its own obligations.
 */
final class Strengthening {
  private final RequestedProof request;
  private final ProofOutline outline;
  private final List<Candidates> stages;
  private final ObligationRunner solving;
  private final ProofRun.Listener listener;
  private final Map<Obligation, ObligationOutcome> outcomes =
      Collections.synchronizedMap(new IdentityHashMap<>());

  /** The title of the open obligation of each candidate that the solver could not prove. */
  private final Map<String, String> dropped = new LinkedHashMap<>();

  private List<Claim> violated = List.of();

  /** The title of the obligation that failed last. It is the most likely one to fail again. */
  private String suspect = "";

  Strengthening(
      RequestedProof request,
      Configuration config,
      ObligationRunner solving,
      ProofRun.Listener listener) {
    this.request = request;
    this.outline = request.outline();
    this.stages = Candidates.of(request.module(), config, outline);
    this.solving = solving;
    this.listener = listener;
  }

  /** Returns the outcomes of the obligations that were attempted, so that none is solved twice. */
  Map<Obligation, ObligationOutcome> outcomes() {
    return outcomes;
  }

  /** Returns a sentence for each candidate that was dropped although no run violated it. */
  List<String> notes() {
    return dropped.entrySet().stream()
        .map(
            one ->
                "The proof cannot use %s, because this is open: %s."
                    .formatted(one.getKey(), one.getValue()))
        .toList();
  }

  /**
   * Returns a proof whose theorems have no open obligation, if the plain proof or one with
   * candidates is such a proof. Returns empty at once if there are no candidates.
   *
   * @param model the small model of the plain proof
   */
  Optional<Translated> search(SmallModel model) throws SpecException, InterruptedException {
    if (stages.isEmpty()) {
      return Optional.empty();
    }
    List<Obligation> open = attempt(request.plain(), obligation -> false);
    if (open.isEmpty()) {
      return Optional.of(request.plain());
    }
    listener.onProgress("testing the module's other invariants", 0, 0);
    violated =
        model.violatedAmong(
            Stream.concat(outline.goals().stream(), stages.getLast().withConjuncts().stream())
                .toList(),
            outline.base());
    if (outline.goals().stream().anyMatch(this::isViolated)) {
      return Optional.empty();
    }
    int tried = 0;
    for (Candidates stage : stages) {
      Candidates candidates = stage.without(this::isViolated);
      if (candidates.size() > tried) {
        tried = candidates.size();
        Optional<Translated> found = search(candidates, open.getFirst());
        if (found.isPresent()) {
          return found;
        }
      }
    }
    return Optional.empty();
  }

  private boolean isViolated(Claim claim) {
    return violated.stream().anyMatch(claim::is);
  }

  /**
   * Returns the plain proof together with the module's type invariants. Without them, a failed
   * proof would report open obligations that have nothing to do with its invariants.
   */
  Translated withTypes() {
    if (stages.isEmpty() || outline.goals().stream().anyMatch(this::isViolated)) {
      return request.plain();
    }
    Candidates types =
        stages
            .getFirst()
            .without(one -> isViolated(one) || dropped.containsKey(one.name()))
            .types();
    return types.size() == 0 ? request.plain() : translate(types, Set.of()).orElse(request.plain());
  }

  private Optional<Translated> translate(Candidates candidates, Set<String> derived) {
    try {
      return Optional.of(request.translate(outline.strengthened(candidates, derived)));
    } catch (TranslationException refusal) {
      return Optional.empty();
    }
  }

  /**
   * Runs the algorithm on a set of candidates. A goal is either proved by induction, or derived
   * from the other invariants within one state. If one way fails, the other is tried.
   *
   * @param first the obligation that failed in the plain proof
   */
  private Optional<Translated> search(Candidates all, Obligation first)
      throws SpecException, InterruptedException {
    Candidates candidates = all.acceptedBy(some -> translate(some, Set.of()).isPresent());
    Set<String> derivable =
        outline.goals().stream()
            .filter(goal -> !goal.isType() && !outline.hasLemma(goal))
            .map(Claim::name)
            .collect(Collectors.toCollection(HashSet::new));
    Set<String> derived = new HashSet<>();
    if (first.kind() == Obligation.Kind.STEP && derivable.contains(first.subject())) {
      derived.add(first.subject());
    }
    while (candidates.size() > 0) {
      Optional<Translated> round = translate(candidates, derived);
      if (round.isEmpty()) {
        break;
      }
      Candidates current = candidates;
      List<Obligation> open =
          attempt(round.get(), one -> isOfLemma(one, current) || isOfInvariant(one, current));
      if (open.isEmpty()) {
        return round;
      }
      for (Obligation failed : open) {
        String subject = failed.subject();
        if (isOfLemma(failed, current)) {
          candidates = candidates.withoutLemma(subject);
        } else if (isOfInvariant(failed, current)) {
          candidates = candidates.without(claim -> claim.name().equals(subject));
          dropped.putIfAbsent(subject, failed.title());
        } else if (failed.kind() == Obligation.Kind.DEFINED || !derivable.remove(subject)) {
          return Optional.empty();
        } else if (!derived.remove(subject)) {
          derived.add(subject);
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isOfLemma(Obligation obligation, Candidates candidates) {
    return (obligation.kind() == Obligation.Kind.LEMMA
            || obligation.kind() == Obligation.Kind.DEFINED)
        && candidates.hasLemma(obligation.subject());
  }

  private static boolean isOfInvariant(Obligation obligation, Candidates candidates) {
    return candidates.invariants().stream()
        .anyMatch(one -> one.name().equals(obligation.subject()));
  }

  /**
   * Attempts the obligations of a proof, and returns the first open one of each candidate. It stops
   * at the first open obligation of a goal. The goals come first, because fewer candidates would
   * not prove what all of them together cannot.
   */
  private List<Obligation> attempt(Translated proof, Predicate<Obligation> isOfCandidate)
      throws SpecException, InterruptedException {
    Set<String> skipped = ConcurrentHashMap.newKeySet();
    proof.proof().sideLemmas().stream().map(SideLemma::subject).forEach(skipped::add);
    List<Obligation> ordered =
        proof.obligations().ofSafety().stream()
            .sorted(
                Comparator.comparing((Obligation one) -> !one.title().equals(suspect))
                    .thenComparing(isOfCandidate::test))
            .toList();
    List<Obligation> open = new ArrayList<>();
    List<Obligation> done = new ArrayList<>();
    solving.run(
        ordered,
        outcomes,
        obligation -> skipped.contains(obligation.subject()),
        outcome -> {
          Obligation obligation = outcome.obligation();
          done.add(obligation);
          listener.onProgress(obligation.title(), done.size(), ordered.size());
          if (outcome.proved()) {
            return true;
          }
          open.add(obligation);
          skipped.add(obligation.subject());
          if (!isOfCandidate.test(obligation)) {
            suspect = obligation.title();
          }
          return isOfCandidate.test(obligation);
        });
    return open;
  }
}
