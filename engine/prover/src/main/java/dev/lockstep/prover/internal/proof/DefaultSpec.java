package dev.lockstep.prover.internal.proof;

import dev.lockstep.prover.internal.symbolic.TranslationException;
import dev.lockstep.prover.internal.translation.FairnessAnalysis;
import dev.lockstep.prover.internal.translation.TermSyntax;
import dev.lockstep.tlc.internal.spec.Configuration;
import dev.lockstep.tlc.internal.term.Definition;
import dev.lockstep.tlc.internal.term.ModuleTree;
import dev.lockstep.tlc.internal.term.Operator;
import dev.lockstep.tlc.internal.term.Term;
import dev.lockstep.tlc.internal.term.Term.Place;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The spec of a module, for claims that do not name one.
 *
 * @param text the formula in TLA+, valid in any module that extends this one
 */
public record DefaultSpec(Term formula, String text) {

  /** A spec with its extra temporal conjuncts, which may forbid runs that Init and Next allow. */
  private record Candidate(Specification spec, Set<Term> restrictions) {
    static Optional<Candidate> of(Term formula, ModuleTree module) {
      return Specification.of(formula)
          .map(spec -> of(spec, Specification.temporalConjuncts(formula), module));
    }

    static Candidate of(Specification spec, List<Term> conjuncts, ModuleTree module) {
      return new Candidate(
          spec,
          conjuncts.stream()
              .filter(TermSyntax::isTemporal)
              .filter(
                  one ->
                      !Specification.isActionProperty(one)
                          || !TermSyntax.operand(TermSyntax.operand(one, 0), 0).equals(spec.next()))
              .filter(one -> !FairnessAnalysis.isFairnessOf(one, spec.next(), module))
              .map(TermSyntax::unfold)
              .collect(Collectors.toSet()));
    }
  }

  /**
   * Returns the configuration's {@code SPECIFICATION}, or its {@code INIT} and {@code NEXT}.
   * Without these, returns the module's {@code Spec}, or else its {@code Init} and {@code Next}, or
   * else its only definition that is a spec.
   *
   * @throws TranslationException if there is no such spec
   */
  public static DefaultSpec of(ModuleTree module, Configuration config) {
    Optional<String> spec = config.names("SPECIFICATION").stream().findFirst();
    Optional<String> init = config.names("INIT").stream().findFirst();
    Optional<String> next = config.names("NEXT").stream().findFirst();
    if (spec.isPresent()) {
      return named(module, spec.get());
    }
    if (init.isPresent() || next.isPresent()) {
      return composed(module, init.orElse("Init"), next.orElse("Next"));
    }
    if (module.definitions().containsKey("Spec")) {
      return named(module, "Spec");
    }
    if (module.definitions().keySet().containsAll(List.of("Init", "Next"))) {
      return composed(module, "Init", "Next");
    }
    List<String> specs = List.copyOf(definedSpecs(module).keySet());
    if (specs.size() == 1) {
      return named(module, specs.getFirst());
    }
    throw new TranslationException(
        start(module),
        "this module defines neither Spec, nor Init and Next. Name the spec in a configuration,"
            + " with SPECIFICATION, or with INIT and NEXT.");
  }

  /**
   * Returns the spec for which invariants are proved. This is the result of {@link #of}, unless
   * that spec is merely inherited and an extending module has another. The theorems of the
   * extending modules then decide.
   *
   * @throws TranslationException if there is no spec, or if the choice is ambiguous
   */
  public static DefaultSpec forInvariants(ModuleTree module, Configuration config) {
    DefaultSpec usual = of(module, config);
    String home = usual.formula.place().module();
    if (home.equals(module.name())
        || Stream.of("SPECIFICATION", "INIT", "NEXT")
            .anyMatch(keyword -> !config.names(keyword).isEmpty())) {
      return usual;
    }
    Candidate inherited = Candidate.of(usual.formula, module).orElseThrow();
    Set<String> extending = modulesAfter(home, module);
    Map<String, Candidate> defined = definedSpecs(module);
    List<ModuleTree.Statement> theorems =
        module.theorems().stream()
            .filter(theorem -> extending.contains(theorem.place().module()))
            .flatMap(theorem -> StatementParts.of(theorem).stream())
            .toList();
    if (theorems.stream()
        .anyMatch(
            one -> TermSyntax.mentions(one.formula(), DefaultSpec::hasParameterizedPremise))) {
      throw ambiguity(module, usual, "a theorem whose spec or premise has parameters");
    }
    List<Candidate> stated =
        theorems.stream().flatMap(one -> specOf(one, module).stream()).toList();
    List<Candidate> candidates =
        stated.isEmpty()
            ? defined.values().stream()
                .filter(one -> extending.contains(one.spec.module()))
                .toList()
            : stated;
    BiPredicate<Candidate, Candidate> same =
        (a, b) ->
            a.spec.isSameAs(b.spec) && (stated.isEmpty() || a.restrictions.equals(b.restrictions));
    if (candidates.stream().allMatch(one -> same.test(inherited, one))) {
      return usual;
    }
    List<String> matching =
        defined.entrySet().stream()
            .filter(
                one ->
                    !stated.isEmpty()
                        && stated.stream().allMatch(spec -> same.test(one.getValue(), spec)))
            .map(Map.Entry::getKey)
            .toList();
    if (!matching.isEmpty()) {
      // These specs may differ in their fairness, so prefer one that a theorem names.
      List<String> names = stated.stream().map(one -> one.spec.name()).toList();
      return named(
          module,
          matching.stream().filter(names::contains).findFirst().orElse(matching.getFirst()));
    }
    Specification other =
        candidates.stream()
            .filter(one -> !same.test(inherited, one))
            .findFirst()
            .orElseThrow()
            .spec;
    throw ambiguity(
        module,
        usual,
        inherited.spec.isSameAs(other)
            ? "a theorem about a spec with other conjuncts"
            : "the spec " + other.name());
  }

  private static TranslationException ambiguity(
      ModuleTree module, DefaultSpec inherited, String other) {
    return new TranslationException(
        start(module),
        ("this module inherits %s from %s, but also has %s. Name the spec in a"
                + " configuration, with SPECIFICATION, or with INIT and NEXT.")
            .formatted(inherited.text, inherited.formula.place().module(), other));
  }

  /** Returns whether a premise constrains the steps, and has arguments or bound names. */
  private static boolean hasParameterizedPremise(Term formula) {
    return TermSyntax.is(formula, Operator.IMPLIES)
        && Specification.temporalConjuncts(TermSyntax.operand(formula, 0)).stream()
            .map(TermSyntax::unfold)
            .filter(premise -> TermSyntax.mentions(premise, Specification::isActionProperty))
            .anyMatch(premise -> premise instanceof Term.Call || TermSyntax.hasFreeNames(premise));
  }

  /** Returns the root module, and the modules whose definitions follow those of the given one. */
  private static Set<String> modulesAfter(String first, ModuleTree module) {
    Stream<String> later =
        module.definitions().entrySet().stream()
            .filter(one -> !one.getKey().contains("!"))
            .map(one -> one.getValue().body().place().module())
            .distinct()
            .dropWhile(name -> !name.equals(first))
            .skip(1);
    return Stream.concat(later, Stream.of(module.name())).collect(Collectors.toSet());
  }

  private static Map<String, Candidate> definedSpecs(ModuleTree module) {
    Map<String, Candidate> specs = new LinkedHashMap<>();
    for (Map.Entry<String, Definition> one : module.definitions().entrySet()) {
      if (!one.getKey().contains("!") && one.getValue().parameters().isEmpty()) {
        Candidate.of(Terms.call(one.getValue()), module)
            .ifPresent(spec -> specs.put(one.getKey(), spec));
      }
    }
    return specs;
  }

  private static Optional<Candidate> specOf(ModuleTree.Statement statement, ModuleTree module) {
    try {
      Theorem theorem = Theorem.of(statement);
      if (!theorem.liveness().isEmpty()) {
        return Optional.empty();
      }
      Specification spec = theorem.specifications().getFirst();
      // Histories and named premises are not part of the spec.
      List<Term> conjuncts =
          TermSyntax.conjuncts(TermSyntax.operand(statement.formula(), 0)).stream()
              .filter(one -> Specification.of(one).map(spec::isSameAs).orElse(true))
              .filter(one -> !Claim.isName(one) || !theorem.conditions().contains(one))
              .flatMap(one -> Specification.temporalConjuncts(one).stream())
              .toList();
      return Optional.of(Candidate.of(spec, conjuncts, module));
    } catch (TranslationException unsupported) {
      return Optional.empty();
    }
  }

  private static DefaultSpec named(ModuleTree module, String name) {
    Term formula = use(module, name, "the spec");
    if (Specification.of(formula).isEmpty()) {
      throw new TranslationException(
          formula.place(),
          name
              + " does not have the form Init /\\ [][Next]_vars, or has it only inside an operator"
              + " with parameters. Write it in that form, or name another spec in a"
              + " configuration, with SPECIFICATION, or with INIT and NEXT.");
    }
    return new DefaultSpec(formula, name);
  }

  private static DefaultSpec composed(ModuleTree module, String init, String next) {
    Term step = use(module, next, "the next-state relation");
    Place place = step.place();
    Term variables =
        new Term.Operation(
            Operator.TUPLE,
            module.variables().stream().<Term>map(name -> new Term.Variable(name, place)).toList(),
            place);
    String text =
        "%s /\\ [][%s]_<<%s>>".formatted(init, next, String.join(", ", module.variables()));
    Term formula =
        Terms.apply(
            Operator.AND,
            use(module, init, "the initial condition"),
            Terms.apply(Operator.ALWAYS, Terms.apply(Operator.STEP_OR_STUTTER, step, variables)));
    return new DefaultSpec(Terms.call(new Definition(text, List.of(), formula)), text);
  }

  /**
   * Returns the theorem that the definitions with the given names are invariants of this spec.
   *
   * @throws TranslationException if a name is not that of a state predicate
   */
  public ModuleTree.Statement theorem(ModuleTree module, List<String> invariants) {
    List<Term> predicates =
        invariants.stream().distinct().map(name -> invariant(module, name)).toList();
    return new ModuleTree.Statement(
        Terms.apply(Operator.IMPLIES, formula, Terms.apply(Operator.ALWAYS, Terms.and(predicates))),
        "%s => [](%s)".formatted(text, String.join(" /\\ ", invariants)),
        start(module));
  }

  private static Term invariant(ModuleTree module, String name) {
    Term predicate = use(module, name, "the invariant");
    if (TermSyntax.isTemporal(predicate) || TermSyntax.isAction(predicate)) {
      throw new TranslationException(
          predicate.place(),
          name
              + " is not a state predicate, so it cannot be an invariant. State an action property"
              + " or a refinement as THEOREM Spec => Property.");
    }
    return predicate;
  }

  private static Term use(ModuleTree module, String name, String role) {
    Definition definition = module.definitions().get(name);
    if (definition == null) {
      throw new TranslationException(
          start(module),
          "%s %s is not defined in this module. Check its spelling, or define it."
              .formatted(role, name));
    }
    if (!definition.parameters().isEmpty()) {
      throw new TranslationException(
          definition.body().place(),
          "%s %s has parameters. Name a definition without parameters.".formatted(role, name));
    }
    return Terms.call(definition);
  }

  static Place start(ModuleTree module) {
    return new Place(module.name(), 1, 1);
  }
}
