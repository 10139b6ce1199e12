package dev.lockstep.prover.internal.finite;

import dev.lockstep.prover.internal.proof.Proof;
import dev.lockstep.prover.internal.symbolic.TranslationException;
import dev.lockstep.prover.internal.translation.SequenceSets;
import dev.lockstep.prover.internal.translation.TermBuilders;
import dev.lockstep.prover.internal.translation.TermSyntax;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.SpecState;
import dev.lockstep.tlc.internal.term.Definition;
import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The replacements with which a configuration describes another spec than the module does. These
 * are all replacements except bounds. A bound replaces an infinite set with one of its subsets.
 *
 * @param labels the names of the replaced definitions, or the text of the entries
 * @param hasTemporal whether one of the replacements is a temporal formula
 * @param mayAllBeBounds whether each label is listed only because its inclusion is undecided
 * @param bounds the labels of the other replacements, which are known to be bounds
 */
public record SpecChanges(
    List<String> labels, boolean hasTemporal, boolean mayAllBeBounds, List<String> bounds) {

  static final SpecChanges NONE = new SpecChanges(List.of(), false, true, List.of());

  /**
   * Returns the replacements that cannot be shown to be bounds. A value that breaks the condition
   * of an unbounded {@code CHOOSE} counts as such a replacement.
   *
   * @param given the values that the configuration gives to constants and unbounded choices
   * @param exact the constants for which the sets are compared, if any were found
   */
  static SpecChanges among(
      SmallModelConfig given,
      List<Replacement> replacements,
      Optional<SmallModelConfig> exact,
      TheoremGroup group) {
    List<Replacement> candidates =
        replacements.stream().filter(one -> replacesInfiniteSet(one, given.proof())).toList();
    Map<Replacement, Boolean> isSubset =
        exact.map(config -> decideInclusions(candidates, config, group)).orElse(Map.of());
    List<String> labels = new ArrayList<>();
    List<String> bounds = new ArrayList<>();
    replacements.forEach(
        one -> (isSubset.getOrDefault(one, false) ? bounds : labels).add(one.label()));
    List<String> choices =
        given.mayBreakChoices()
            ? invalidChoices(exact.map(given::completedFrom).orElse(given), group)
            : List.of();
    labels.addAll(choices);
    return new SpecChanges(
        List.copyOf(labels),
        replacements.stream().anyMatch(SpecChanges::isTemporal),
        choices.isEmpty() && candidates.equals(replacements) && !isSubset.containsValue(false),
        List.copyOf(bounds));
  }

  /** Returns the note for a violating run, if the configuration has bounds. */
  public Optional<String> ignoredBoundsNote() {
    String note =
        "This run ignores the configuration's bounds (%s), so lockstep check may not find it."
            .formatted(String.join(", ", bounds));
    return bounds.isEmpty() ? Optional.empty() : Optional.of(note);
  }

  /** Returns the note that explains why the configured spec is neither proved nor violated. */
  public String explanation() {
    return ("The configuration replaces %s, and the proof covers only the original %s. To prove the"
            + " module as written, use a configuration without %s.")
        .formatted(
            String.join(", ", labels),
            labels.size() == 1 ? "definition" : "definitions",
            labels.size() == 1 ? "this replacement" : "these replacements");
  }

  /** Returns the note for a run that violates the module as it is written. */
  public String explanation(ProofCounterexample run) {
    return ("%s is false for the module as written, but the configuration describes another spec,"
            + " because it replaces %s. Use lockstep check for that spec.")
        .formatted(run.claim(), String.join(", ", labels));
  }

  private static boolean isTemporal(Replacement replacement) {
    return replacement.originals().stream().map(Definition::body).anyMatch(TermSyntax::isTemporal)
        || replacement.substitute().filter(one -> TermSyntax.isTemporal(one.body())).isPresent();
  }

  private static List<String> invalidChoices(SmallModelConfig config, TheoremGroup group) {
    try (TlcModel model = new TlcModel(config, group.withClaims(List.of()))) {
      return model.invalidChoices();
    } catch (SpecException | TranslationException beyondTlc) {
      return List.of(); // The search for a witness warns that it cannot use these values.
    }
  }

  private static boolean replacesInfiniteSet(Replacement replacement, Proof proof) {
    InfiniteSetNarrowing narrowing = new InfiniteSetNarrowing(proof.module(), Set.of());
    int arity = replacement.substitute().map(one -> one.parameters().size()).orElse(0);
    return !replacement.originals().isEmpty()
        && (replacement.substitute().isPresent() || replacement.value().isPresent())
        && replacement.originals().stream()
            .allMatch(one -> narrowing.isInfinite(one.body()) && one.parameters().size() == arity);
  }

  /** Returns whether each replacement is a subset of its original, and omits the undecided ones. */
  private static Map<Replacement, Boolean> decideInclusions(
      List<Replacement> replacements, SmallModelConfig exact, TheoremGroup group) {
    Map<Replacement, Term> inclusions = new LinkedHashMap<>();
    List<Term> users = new ArrayList<>();
    exact.proof().theorems().forEach(one -> users.add(one.statement().formula()));
    replacements.forEach(one -> one.substitute().map(Definition::body).ifPresent(users::add));
    replacements.forEach(one -> inclusions.put(one, inclusion(one, users, group.place())));
    inclusions
        .values()
        .removeIf(one -> !TermSyntax.isConstant(one) || TermSyntax.hasFreeNames(one));
    if (inclusions.isEmpty()) {
      return Map.of();
    }
    List<Term> formulas = List.copyOf(inclusions.values());
    // The model evaluates premises as they are written, whereas it may weaken claims.
    try (TlcModel model =
        new TlcModel(
            exact,
            new TheoremGroup(
                group.place(), formulas, List.of(), List.of(), List.of(), List.of()))) {
      Map<Replacement, Boolean> decided = new HashMap<>();
      inclusions.forEach(
          (one, formula) ->
              decide(formula, one, model, exact).ifPresent(holds -> decided.put(one, holds)));
      return decided;
    } catch (SpecException | TranslationException beyondTlc) {
      return Map.of();
    }
  }

  private static Optional<Boolean> decide(
      Term inclusion, Replacement replacement, TlcModel model, SmallModelConfig exact) {
    if (replacement.value().isPresent()) {
      // In TLC, S = {…} hides the original definition of S, so the solver checks the inclusion
      // instead.
      return askSolver(inclusion, replacement, model, exact);
    }
    try {
      SpecState any = model.state(Map.of());
      return Optional.of(model.holds(inclusion, any, any));
    } catch (SpecException beyondTlc) {
      return askSolver(inclusion, replacement, model, exact);
    }
  }

  private static Optional<Boolean> askSolver(
      Term inclusion, Replacement replacement, TlcModel model, SmallModelConfig exact) {
    try {
      Map<String, TlaValue> values = new HashMap<>(model.constants());
      replacement.value().ifPresent(value -> values.put(replacement.label(), value));
      return Stream.of(inclusion, TermBuilders.operation(Operator.NOT, inclusion))
          .filter(one -> AssumptionProver.proves(exact.solver().orElseThrow(), one, values))
          .findFirst()
          .map(inclusion::equals);
    } catch (SpecException | BoundedUniverse.TooLargeException undecided) {
      return Optional.empty();
    }
  }

  /** Returns the formula which says that a replacement is a subset of the original in every use. */
  private static Term inclusion(Replacement replacement, List<Term> users, Term.Place place) {
    List<Term> all = new ArrayList<>();
    for (Definition set : replacement.originals()) {
      if (set.parameters().isEmpty()) {
        all.add(inclusionAt(new Term.Call(set, List.of(), place), replacement));
      } else if (!set.name().matches("(.*!)?Seq") || !SequenceSets.isSeq(set)) {
        users.forEach(one -> all.addAll(inclusionsIn(one, set, replacement)));
      } else if (replacement.substitute().filter(SequenceSets::isSubsetOfSeq).isEmpty()) {
        // The actual arguments of Seq are often infinite. The free name leaves this undecided.
        Term any = new Term.Local(set.parameters().getFirst(), List.of(), place);
        all.add(inclusionAt(new Term.Call(set, List.of(any), place), replacement));
      }
    }
    return new Term.Operation(all.isEmpty() ? Operator.TRUE : Operator.AND, all, place);
  }

  private static Term inclusionAt(Term.Call use, Replacement replacement) {
    Term subset =
        replacement
            .substitute()
            .<Term>map(one -> new Term.Call(one, use.arguments(), use.place()))
            .orElseGet(() -> TermBuilders.constant(replacement.label()));
    return TermBuilders.operation(Operator.SUBSETEQ, subset, use);
  }

  /**
   * Returns an inclusion for each call of a set in a term, quantified over the names bound around
   * it.
   */
  private static List<Term> inclusionsIn(Term term, Definition set, Replacement replacement) {
    if (TermSyntax.callsOf(set, term).isEmpty()) {
      return List.of();
    }
    List<Term> all = new ArrayList<>();
    for (Term part : TermSyntax.parts(term)) {
      for (Term inner : inclusionsIn(part, set, replacement)) {
        all.add(
            term instanceof Term.Binder binder
                    && part.equals(binder.body())
                    && TermSyntax.hasFreeNames(inner)
                ? new Term.Binder(Term.Binder.Kind.FORALL, binder.bounds(), inner, term.place())
                : inner);
      }
    }
    if (term instanceof Term.Call call) {
      if (call.definition().equals(set)) {
        all.add(inclusionAt(call, replacement));
      }
      for (Term inner : inclusionsIn(call.definition().body(), set, replacement)) {
        all.add(TermSyntax.hasFreeNames(inner) ? TermBuilders.withBody(call, inner) : inner);
      }
    }
    return all.stream().distinct().toList();
  }
}
