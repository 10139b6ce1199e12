package dev.lockstep.prover.internal.finite;

import dev.lockstep.prover.internal.translation.TermSyntax;
import dev.lockstep.tlc.internal.term.Definition;
import dev.lockstep.tlc.internal.term.Term;
import dev.lockstep.value.TlaValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An entry of a configuration that changes a definition.
 *
 * @param label the name of the definition, or the whole entry if it applies only to one module or
 *     to particular arguments
 * @param originals the definitions that are changed, or an empty list if they are not known
 * @param substitute the definition that takes their place, if the entry names one
 * @param value the value that takes their place, if the entry assigns one in all modules
 */
record Replacement(
    String label,
    List<Definition> originals,
    Optional<Definition> substitute,
    Optional<TlaValue> value) {

  private static final Pattern IN_MODULE = Pattern.compile("(\\S+) (<-|=) \\[(\\w+)\\] (.+)");
  private static final Set<String> STANDARD_SETS = Set.of("Nat", "Int", "Seq");

  static List<Replacement> allOf(SmallModelConfig config) {
    return Stream.concat(
            config.replacedDefinitions().stream().map(name -> ofName(name, config)),
            config.otherConstants().stream().flatMap(entry -> ofEntry(entry, config).stream()))
        .toList();
  }

  /** Returns whether a term is a use of a replaced definition, or of its copy in an instance. */
  boolean appliesTo(Term term) {
    return originals.stream().anyMatch(original -> isUseOf(original, term));
  }

  private static boolean isUseOf(Definition original, Term term) {
    if (term instanceof Term.Operation operation) {
      return STANDARD_SETS.contains(original.name().replaceFirst(".*!", ""))
          && TermSyntax.is(original.body(), operation.operator());
    }
    return term instanceof Term.Call call
        && call.definition().body().place().equals(original.body().place());
  }

  private static Replacement ofName(String name, SmallModelConfig config) {
    return new Replacement(
        name,
        config.definition(name).stream().toList(),
        Optional.ofNullable(config.replacements().get(name)).flatMap(config::definition),
        Optional.ofNullable(config.values().get(name)));
  }

  /** Reads an entry, unless it only gives an unbounded {@code CHOOSE} its usual model value. */
  private static Optional<Replacement> ofEntry(String entry, SmallModelConfig config) {
    Matcher parts = IN_MODULE.matcher(entry);
    if (!parts.matches()) {
      return Optional.of(new Replacement(entry, List.of(), Optional.empty(), Optional.empty()));
    }
    String name = parts.group(1);
    List<Definition> originals =
        config.proof().module().definitions().entrySet().stream()
            .filter(one -> one.getKey().equals(name) || one.getKey().endsWith("!" + name))
            .map(Map.Entry::getValue)
            .filter(
                one ->
                    STANDARD_SETS.contains(name)
                        || one.body().place().module().equals(parts.group(3)))
            .toList();
    if (parts.group(2).equals("<-")) {
      return Optional.of(
          new Replacement(entry, originals, config.definition(parts.group(4)), Optional.empty()));
    }
    return parts.group(4).equals(name)
            && !originals.isEmpty()
            && originals.stream().allMatch(SmallModelConfig::isModelValue)
        ? Optional.empty()
        : Optional.of(new Replacement(entry, originals, Optional.empty(), Optional.empty()));
  }
}
