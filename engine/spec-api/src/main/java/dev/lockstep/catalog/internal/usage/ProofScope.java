package dev.lockstep.catalog.internal.usage;

import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.PinnedProof;
import dev.lockstep.catalog.internal.ProofSummary;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.term.Definition;
import dev.lockstep.tlc.internal.term.ModuleTree;
import dev.lockstep.tlc.internal.term.ModuleTrees;
import dev.lockstep.tlc.internal.term.Term;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The definitions and constants that a protocol's proof is about. */
final class ProofScope {

  /** The places of the definitions, because another module may reuse a name. */
  private final Set<Term.Place> definitions = new HashSet<>();

  private final Set<String> freeConstants = new HashSet<>();
  private final ModuleTree spec;

  /**
   * Reads the pinned proof. The scope is empty if there is no proof, or if a theorem has a premise,
   * because a premise can rule out an action or fix a constant.
   */
  ProofScope(Catalog catalog, SpecFiles files, ModuleTree spec) throws SpecException {
    this.spec = spec;
    Protocol protocol = files.protocol();
    Optional<PinnedProof> proof = PinnedProof.of(catalog, protocol);
    if (proof.isEmpty()) {
      return;
    }
    ProofSummary summary = proof.get().summary();
    if (summary.theorems().stream()
        .filter(theorem -> !isAboutOtherSpec(theorem) && !theorem.liveness())
        .anyMatch(theorem -> !theorem.premises().isEmpty())) {
      return;
    }
    Optional<String> other = proof.get().otherModule(protocol);
    ModuleTree proved =
        other.isEmpty()
            ? spec
            : ModuleTrees.parse(other.get(), List.of(files.directory()), Map.of());
    Optional.ofNullable(proved.definitions().get(summary.specification())).ifPresent(this::add);
    if (proved.variables().containsAll(spec.variables())) {
      proved.constants().stream()
          .filter(name -> summary.assumptions().stream().noneMatch(text -> fixes(text, name)))
          .forEach(freeConstants::add);
    }
  }

  /** Returns whether the first premise of a theorem is the spec of another module. */
  private static boolean isAboutOtherSpec(ProofSummary.Statement theorem) {
    return theorem.premises().stream().limit(1).anyMatch(name -> name.matches("\\w+!\\w*Spec"));
  }

  /** Returns whether a conjunct of an assumption has the form C, ~C, C = e or C &lt;- e. */
  private static boolean fixes(String assumption, String constant) {
    return Pattern.compile("(^|/\\\\)[\\s(~]*" + constant + "[\\s)]*($|/\\\\|=(?![><])|<-)")
        .matcher(assumption)
        .find();
  }

  /** Returns whether the proved specification contains a definition of the protocol's spec. */
  boolean contains(String name) {
    Definition definition = spec.definitions().get(name);
    return definition != null && definitions.contains(definition.body().place());
  }

  boolean leavesFree(String constant) {
    return freeConstants.contains(constant);
  }

  private void add(Definition definition) {
    if (definitions.add(definition.body().place())) {
      add(definition.body());
    }
  }

  private void add(Term formula) {
    switch (formula) {
      case Term.Call call -> add(call.definition());
      case Term.Binder binder -> add(binder.body());
      case Term.Operation operation -> {
        switch (operation.operator()) {
          // Fairness conditions are left out, because they allow no step.
          case AND, OR, IF, CASE, ALWAYS, STEP_OR_STUTTER ->
              operation.operands().forEach(this::add);
          default -> {}
        }
      }
      default -> {}
    }
  }
}
