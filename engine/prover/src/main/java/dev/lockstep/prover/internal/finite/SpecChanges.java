package dev.lockstep.prover.internal.finite;

import dev.lockstep.prover.internal.proof.Claim;
import dev.lockstep.prover.internal.proof.Proof;
import dev.lockstep.prover.internal.symbolic.TranslationException;
import dev.lockstep.prover.internal.translation.TermSyntax;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecState;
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

/**
 * The replacements with which a configuration describes another spec than the module does. These
 * are all replacements except bounds. A bound replaces an infinite set with one of its subsets.
 *
 * @param labels the names of the replaced definitions, or the text of the entries
 * @param hasTemporal whether one of the replacements is a temporal formula
 */
public record SpecChanges(List<String> labels, boolean hasTemporal) {

  static final SpecChanges NONE = new SpecChanges(List.of(), false);

  /**
   * Returns the replacements that cannot be shown to be bounds.
   *
   * @param exact the constants for which the sets are compared, if any were found
   */
  static SpecChanges among(
      List<Replacement> replacements, Optional<SmallModelConfig> exact, TheoremGroup group) {
    List<Replacement> changes = new ArrayList<>(replacements);
    exact.ifPresent(config -> changes.removeAll(bounds(replacements, config, group)));
    return new SpecChanges(
        changes.stream().map(Replacement::label).toList(),
        changes.stream().anyMatch(SpecChanges::isTemporal));
  }

  /** Returns the note that explains why the configured spec is neither proved nor violated. */
  public String explanation() {
    return ("The proof does not cover the spec that the configuration describes, because that"
            + " replaces %s. To prove the module's own definitions, use a configuration without"
            + " these replacements.")
        .formatted(String.join(", ", labels));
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

  private static List<Replacement> bounds(
      List<Replacement> replacements, SmallModelConfig exact, TheoremGroup group) {
    Map<Replacement, List<Term>> conditions = new LinkedHashMap<>();
    replacements.forEach(
        one -> inclusions(one, exact.proof()).ifPresent(all -> conditions.put(one, all)));
    if (conditions.isEmpty()) {
      return List.of();
    }
    List<Claim> claims =
        conditions.values().stream()
            .flatMap(List::stream)
            .map(formula -> new Claim("the bound", Claim.Kind.INITIALLY, formula, false))
            .toList();
    try (TlcModel model = new TlcModel(exact, group.withClaims(claims))) {
      List<Replacement> bounds = new ArrayList<>();
      for (Map.Entry<Replacement, List<Term>> one : conditions.entrySet()) {
        if (allHold(one.getValue(), one.getKey(), model, exact)) {
          bounds.add(one.getKey());
        }
      }
      return bounds;
    } catch (SpecException | TranslationException beyondTlc) {
      return List.of();
    }
  }

  private static boolean allHold(
      List<Term> inclusions, Replacement replacement, TlcModel model, SmallModelConfig exact) {
    try {
      if (replacement.value().isEmpty()) {
        SpecState any = model.state(Map.of());
        return model.allHold(inclusions, any, any);
      }
      // TLC cannot know a definition and its assigned value at once, so the solver compares them.
      Map<String, TlaValue> values = new HashMap<>(model.constants());
      values.put(replacement.label(), replacement.value().get());
      return inclusions.stream()
          .allMatch(one -> AssumptionProver.proves(exact.solver().orElseThrow(), one, values));
    } catch (SpecException | BoundedUniverse.TooLargeException undecided) {
      return false;
    }
  }

  /**
   * Returns the constant formulas that must hold if a replacement is a bound. The result is empty
   * if no such formulas can show that it is one.
   */
  private static Optional<List<Term>> inclusions(Replacement replacement, Proof proof) {
    InfiniteSetNarrowing narrowing = new InfiniteSetNarrowing(proof.module(), Set.of());
    if (replacement.originals().isEmpty()
        || (replacement.substitute().isEmpty() && replacement.value().isEmpty())) {
      return Optional.empty();
    }
    List<Term> inclusions = new ArrayList<>();
    for (Definition original : replacement.originals()) {
      int arity = replacement.substitute().map(one -> one.parameters().size()).orElse(0);
      if (!narrowing.isInfinite(original.body()) || arity != original.parameters().size()) {
        return Optional.empty();
      }
      for (Term.Call use : uses(original, proof)) {
        Term subset =
            replacement
                .substitute()
                .<Term>map(one -> new Term.Call(one, use.arguments(), use.place()))
                .orElseGet(() -> TermBuilders.constant(replacement.label()));
        inclusions.add(TermBuilders.operation(Operator.SUBSETEQ, subset, use));
      }
    }
    return inclusions.stream()
            .allMatch(one -> TermSyntax.isConstant(one) && !TermSyntax.hasFreeNames(one))
        ? Optional.of(inclusions)
        : Optional.empty();
  }

  /** Returns the calls of a definition for which it is compared with its replacement. */
  private static List<Term.Call> uses(Definition set, Proof proof) {
    Term.Place place = set.body().place();
    if (set.parameters().isEmpty()) {
      return List.of(new Term.Call(set, List.of(), place));
    }
    if (set.name().matches("(.*!)?Seq")) {
      // The actual arguments of Seq are often infinite, and it treats all elements alike.
      Term sample = TermBuilders.operation(Operator.SET, new Term.Text("any element", place));
      return List.of(new Term.Call(set, List.of(sample), place));
    }
    return proof.theorems().stream()
        .flatMap(theorem -> TermSyntax.callsOf(set, theorem.statement().formula()).stream())
        .distinct()
        .toList();
  }
}
