package dev.lockstep.prover.internal.finite;

import dev.lockstep.prover.internal.proof.Proof;
import dev.lockstep.prover.internal.solver.SmtSolver;
import dev.lockstep.prover.internal.translation.TermBuilders;
import dev.lockstep.prover.internal.translation.TermSyntax;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.spec.Configuration;
import dev.lockstep.tlc.internal.term.Definition;
import dev.lockstep.tlc.internal.term.ModuleTree;
import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import dev.lockstep.value.TlaValue;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The constants, overrides and constraints with which TLC evaluates a proof.
 *
 * @param overrides the overrides that were in effect when the proof was parsed. The meaning of the
 *     proof depends on them
 * @param values the values that are assigned to constants and definitions
 * @param replacements the replacements ({@code <-}) of constants and definitions that come from the
 *     configuration file
 * @param otherConstants the assignments for single modules or arguments that are in effect
 * @param solver the solver for the assumptions that TLC cannot evaluate
 */
record SmallModelConfig(
    Proof proof,
    SpecSource source,
    Map<String, String> overrides,
    Map<String, TlaValue> values,
    Map<String, String> replacements,
    List<String> otherConstants,
    List<String> constraints,
    Optional<SmtSolver> solver) {

  static SmallModelConfig of(Proof proof, SpecSource source, Map<String, String> overrides)
      throws SpecException {
    Configuration given = Configuration.of(source);
    Map<String, TlaValue> values = new LinkedHashMap<>(given.constants());
    Map<String, String> replacements = new TreeMap<>(given.replacements());
    choices(proof).stream()
        .filter(name -> !replacements.containsKey(name))
        .forEach(name -> values.putIfAbsent(name, new TlaValue.ModelValue(name)));
    values.keySet().removeAll(overrides.keySet());
    replacements.keySet().removeAll(overrides.keySet());
    return new SmallModelConfig(
        proof,
        source,
        overrides,
        values,
        replacements,
        List.of(),
        given.names("CONSTRAINT"),
        Optional.empty());
  }

  /**
   * Returns a copy without the values and replacements that would change the meaning of the proof.
   */
  SmallModelConfig exact() {
    return filter(
        name ->
            isConstant(name)
                || definition(name).filter(SmallModelConfig::isModelValue).isPresent());
  }

  /**
   * Returns whether the proof uses several definitions of the form {@code CHOOSE x : x \notin S}. A
   * model gives them different values, although in TLA+ they may be equal.
   */
  boolean separatesChoices() {
    return usedChoices().size() > 1;
  }

  /**
   * Returns the condition {@code None \notin S} for each definition {@code None == CHOOSE x : x
   * \notin S}, keyed by name. TLC accepts whatever value it is given for such a definition, without
   * checking this condition.
   */
  Map<String, Term> choiceConditions() {
    Map<String, Term> conditions = new LinkedHashMap<>();
    for (String name : usedChoices()) {
      Definition choice = definition(name).orElseThrow();
      Term excluded = TermSyntax.operand(choice.body(), 0);
      if (TermSyntax.isConstant(excluded)
          && !TermSyntax.mentions(excluded, Term.Unsupported.class::isInstance)) {
        conditions.put(
            name,
            TermBuilders.operation(
                Operator.NOT_IN, new Term.Call(choice, List.of(), excluded.place()), excluded));
      }
    }
    return conditions;
  }

  /**
   * Returns whether this configuration may give values that break a {@link #choiceConditions choice
   * condition}.
   */
  boolean mayBreakChoices() {
    return !equals(withoutConstants()) && !choiceConditions().isEmpty();
  }

  /** Returns a copy that takes the values that this configuration omits from {@code other}. */
  SmallModelConfig completedFrom(SmallModelConfig other) {
    return with(other.filter(name -> !names().contains(name)).values);
  }

  private List<String> usedChoices() {
    List<Term> formulas =
        Stream.concat(proof.module().assumptions().stream(), proof.module().theorems().stream())
            .map(ModuleTree.Statement::formula)
            .toList();
    return choices(proof).stream()
        .filter(
            name -> {
              Definition choice = definition(name).orElseThrow();
              return formulas.stream()
                  .anyMatch(
                      formula ->
                          TermSyntax.mentions(
                              formula,
                              part ->
                                  part instanceof Term.Call call
                                      && call.definition().equals(choice)));
            })
        .toList();
  }

  /**
   * Returns the names of the definitions with an unbounded {@code CHOOSE} to which a configuration
   * can give a value.
   */
  private static List<String> choices(Proof proof) {
    return proof.module().definitions().entrySet().stream()
        .filter(one -> isModelValue(one.getValue()) && !one.getKey().contains("!"))
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Returns the definitions that this configuration replaces, although the proof is about their
   * original text.
   */
  List<String> replacedDefinitions() {
    Set<String> exact = exact().names();
    return names().stream()
        .filter(name -> !exact.contains(name) && definition(name).isPresent())
        .sorted()
        .toList();
  }

  /** Returns a copy that also has the replaced definitions of {@code other}. */
  SmallModelConfig withDefinitionsOf(SmallModelConfig other) {
    SmallModelConfig replaced = other.filter(other.replacedDefinitions()::contains);
    Map<String, String> all = new TreeMap<>(replacements);
    all.putAll(replaced.replacements);
    return new SmallModelConfig(
        proof,
        source,
        overrides,
        with(replaced.values).values,
        all,
        otherConstants,
        constraints,
        solver);
  }

  /**
   * Returns a copy that has no values for constants, and a fresh model value for each unbounded
   * {@code CHOOSE}.
   */
  SmallModelConfig withoutConstants() {
    Map<String, TlaValue> fresh = new LinkedHashMap<>();
    choices(proof).stream()
        .filter(name -> !overrides.containsKey(name))
        .forEach(name -> fresh.put(name, new TlaValue.ModelValue(name)));
    return filter(name -> !isConstant(name) && !fresh.containsKey(name)).with(fresh);
  }

  SmallModelConfig withOtherConstants(List<String> assignments) {
    return new SmallModelConfig(
        proof, source, overrides, values, replacements, assignments, constraints, solver);
  }

  SmallModelConfig with(SmtSolver prover) {
    return new SmallModelConfig(
        proof,
        source,
        overrides,
        values,
        replacements,
        otherConstants,
        constraints,
        Optional.of(prover));
  }

  SmallModelConfig with(Map<String, TlaValue> constants) {
    Map<String, TlaValue> all = new LinkedHashMap<>(constants);
    all.putAll(values);
    return new SmallModelConfig(
        proof, source, overrides, all, replacements, otherConstants, constraints, solver);
  }

  /** Returns the names of the constants and definitions that have a value or a replacement. */
  Set<String> names() {
    return Stream.concat(values.keySet().stream(), replacements.keySet().stream())
        .collect(Collectors.toSet());
  }

  /** Returns the {@link #names}, and those of the definitions replaced in a single module. */
  Set<String> overriddenNames() {
    Set<String> all = new HashSet<>(names());
    Replacement.allOf(this).forEach(one -> one.originals().forEach(old -> all.add(old.name())));
    return all;
  }

  Optional<Definition> definition(String name) {
    return Optional.ofNullable(proof.module().definitions().get(name));
  }

  /** Returns the text of a configuration with the given sections, such as {@code INIT}. */
  String text(Map<String, List<String>> sections) {
    SortedMap<String, String> all = new TreeMap<>(replacements);
    all.putAll(overrides);
    return new Configuration(
            new LinkedHashMap<>(values), all, otherConstants, new TreeMap<>(sections), false)
        .text();
  }

  private SmallModelConfig filter(Predicate<String> kept) {
    Map<String, TlaValue> someValues = new LinkedHashMap<>(values);
    Map<String, String> someReplacements = new TreeMap<>(replacements);
    someValues.keySet().removeIf(kept.negate());
    someReplacements.keySet().removeIf(kept.negate());
    return new SmallModelConfig(
        proof,
        source,
        overrides,
        someValues,
        someReplacements,
        otherConstants,
        constraints,
        solver);
  }

  private boolean isConstant(String name) {
    return proof.module().constants().contains(name);
  }

  static boolean isModelValue(Definition definition) {
    return definition.parameters().isEmpty()
        && definition.body() instanceof Term.Operation body
        && body.operator() == Operator.CHOOSE_OUTSIDE;
  }
}
