package dev.lockstep.prover.internal.infer;

import com.google.common.collect.Sets;
import dev.lockstep.prover.internal.proof.DefaultSpec;
import dev.lockstep.prover.internal.proof.Proof;
import dev.lockstep.prover.internal.proof.ProofObligations;
import dev.lockstep.prover.internal.symbolic.TranslationException;
import dev.lockstep.prover.internal.translation.KindGuess;
import dev.lockstep.prover.internal.translation.TermSyntax;
import dev.lockstep.tlc.internal.spec.Configuration;
import dev.lockstep.tlc.internal.term.ModuleTree;
import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The properties that inference is asked to prove, by their names in the user's module.
 *
 * @param spec the spec, as a name or a formula
 * @param invariants the state predicates that must always hold
 * @param properties the action properties and refinements
 * @param isOfTheorems whether the user asked for the module's theorems, and named no invariant
 * @param assumptions the assumptions that the proof module states in addition to those of the spec
 */
record InferenceGoal(
    String spec,
    List<String> invariants,
    List<String> properties,
    boolean isOfTheorems,
    List<String> assumptions) {

  /**
   * Returns the named invariants, or else those of the configuration, or else the safety properties
   * that the module's theorems claim about one spec without further premises.
   *
   * @throws TranslationException if there is no goal, or a name is not that of an invariant
   */
  static InferenceGoal of(ModuleTree module, Configuration config, List<String> named) {
    List<String> invariants = named.isEmpty() ? config.names(Configuration.INVARIANT) : named;
    if (invariants.isEmpty()) {
      return ofTheorems(module);
    }
    DefaultSpec spec = DefaultSpec.forInvariants(module, config);
    var unusedCheck = spec.theorem(module, invariants);
    return new InferenceGoal(
        spec.text(),
        invariants.stream().distinct().toList(),
        List.of(),
        /* isOfTheorems= */ false,
        List.of());
  }

  private static InferenceGoal ofTheorems(ModuleTree module) {
    Optional<String> spec = Optional.empty();
    Set<String> invariants = new LinkedHashSet<>();
    Set<String> properties = new LinkedHashSet<>();
    for (ModuleTree.Statement theorem : module.theorems()) {
      Term formula = theorem.formula();
      if (!theorem.place().module().equals(module.name())
          || !TermSyntax.is(formula, Operator.IMPLIES)) {
        continue;
      }
      Optional<String> premise = nameOf(TermSyntax.operand(formula, 0), module);
      for (Term claim : TermSyntax.conjuncts(TermSyntax.operand(formula, 1))) {
        if (premise.isPresent()
            && (spec.isEmpty() || spec.equals(premise))
            && isProvable(module, theorem, claim)) {
          spec = premise;
          nameOf(claim, module).ifPresent(properties::add);
          if (claim instanceof Term.Operation always && always.operator() == Operator.ALWAYS) {
            TermSyntax.conjuncts(always.operands().getFirst())
                .forEach(one -> nameOf(one, module).ifPresent(invariants::add));
          }
        }
      }
    }
    if (spec.isEmpty() || (invariants.isEmpty() && properties.isEmpty())) {
      throw new TranslationException(
          new Term.Place(module.name(), 1, 1),
          "--infer needs a theorem of the form Spec => []Inv, in which both formulas have names."
              + " Add such a theorem, or name an invariant with --invariant.");
    }
    return new InferenceGoal(
        spec.get(),
        List.copyOf(invariants),
        List.copyOf(properties),
        /* isOfTheorems= */ true,
        List.of());
  }

  private static boolean isProvable(ModuleTree module, ModuleTree.Statement theorem, Term claim) {
    Term alone =
        new Term.Operation(
            Operator.IMPLIES,
            List.of(TermSyntax.operand(theorem.formula(), 0), claim),
            claim.place());
    try {
      var _ = Proof.of(module.withTheorems(List.of(theorem.withFormula(alone))));
      return TermSyntax.isTemporal(claim)
          && !TermSyntax.hasLiveness(claim)
          && !TermSyntax.mentions(claim, TermSyntax::isBeyondSearch);
    } catch (TranslationException unsupported) {
      return false;
    }
  }

  /** Returns the name of a term, unless it is not visible to other modules, as in a LET. */
  private static Optional<String> nameOf(Term term, ModuleTree module) {
    return term instanceof Term.Call call && call.arguments().isEmpty()
        ? Optional.of(call.definition().name())
            .filter(name -> call.definition().equals(module.definitions().get(name)))
        : Optional.empty();
  }

  /**
   * Returns this goal under the assumptions that a proof adds to its spec, except those that use a
   * definition of the proof.
   */
  InferenceGoal withAssumptionsOf(ModuleTree proof, ModuleTree module) {
    Set<String> own = Sets.difference(proof.definitions().keySet(), module.definitions().keySet());
    Predicate<Term> isOwn =
        term -> term instanceof Term.Call call && own.contains(call.definition().name());
    List<String> added =
        proof.assumptions().stream()
            .filter(one -> one.place().module().equals(proof.name()))
            .filter(one -> !TermSyntax.mentions(one.formula(), isOwn))
            .map(ModuleTree.Statement::text)
            .toList();
    return new InferenceGoal(spec, invariants, properties, isOfTheorems, added);
  }

  /**
   * Returns this goal with a type for the elements of each untyped constant set, if a collection
   * mixes them with other values. The prover could not tell these apart.
   */
  InferenceGoal withElementTypes(ProofObligations plain, Configuration config) {
    List<String> all = new ArrayList<>(assumptions);
    if (plain.system().mixesOpaqueValues()) {
      for (KindGuess guess : plain.guesses()) {
        if (guess.equals(KindGuess.set(guess.name()))) {
          boolean ofNumbers =
              config.constants().get(guess.name()) instanceof TlaValue.SetOf set
                  && set.elements().stream().anyMatch(TlaValue.Int.class::isInstance);
          all.add(guess.name() + (ofNumbers ? " \\subseteq Int" : " \\cap Int = {}"));
        }
      }
    }
    return new InferenceGoal(spec, invariants, properties, isOfTheorems, all);
  }

  /** Returns the names of all invariants and properties. */
  List<String> names() {
    return Stream.concat(invariants.stream(), properties.stream()).toList();
  }
}
