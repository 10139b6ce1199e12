package dev.lockstep.diagram.internal;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.spec.ActionCall;
import dev.lockstep.tlc.internal.spec.ExtendedModules;
import dev.lockstep.tlc.internal.spec.SpecOutline.Relation;
import dev.lockstep.value.TlaValue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Decides which values of a spec are nodes, for the lanes of all diagrams and the cards of the
 * state view. The nodes are those that the view declares. Otherwise they are the domain of {@code
 * pc}, and the sets that are named like processes. If there are none, they are the domains of
 * variables that are not named like data. Instances are immutable and thread-safe.
 */
public final class Nodes {

  /** A set of nodes, or of candidates. The name is the set's text in the spec, or empty. */
  public record Family(String name, List<String> nodes) {
    private boolean hasNumbers() {
      return !nodes.isEmpty() && nodes.getFirst().matches("-?\\d+");
    }
  }

  /** No nodes. */
  public static final Nodes NONE = new Nodes();

  private static final Predicate<String> PROCESSES =
      names(
          "\\w*(node|proc(ess(or)?)?|server|replica|client|thread|worker|peer|acceptor|proposer"
              + "|learner|participant|coordinator|leader|follower|agent|host|site|member|manager"
              + "|producer|consumer|reader|writer|sender|receiver|broker|validator)|actor|rm|tm");
  private static final Predicate<String> DATA =
      names(
          "\\w*(key|value|slot|ballot|term|round|addr(ess)?|item|object|position|index|colou?r"
              + "|page|resource|register|lock|file|account)|k|v|val|id|data|adr");

  private final List<Family> families = new ArrayList<>();
  private final List<String> variables = new ArrayList<>();

  /** For each action, the texts of the sets from which its arguments are drawn. */
  private final Map<String, List<String>> ranges = new HashMap<>();

  private Nodes() {}

  /** Finds the nodes of a spec with the given view, in the first state of a run. */
  public Nodes(Spec spec, JsonNode hints, Map<String, TlaValue> state) {
    spec.outline().next().ifPresent(next -> addRanges(next, Map.of()));
    String text = text(spec);
    FieldOrder records = FieldOrder.in(List.of(text));
    List<Family> sets = new ArrayList<>();
    spec.constants().forEach((name, value) -> sets.add(new Family(name, elements(value))));
    ranges.values().stream()
        .flatMap(List::stream)
        .distinct()
        .filter(name -> PROCESSES.test(name) && !spec.constants().containsKey(name))
        .sorted()
        .forEach(name -> sets.add(named(spec, name, state)));
    Map<String, Family> domains = new LinkedHashMap<>();
    for (String variable : spec.variables()) {
      TlaValue value = state.getOrDefault(variable, TlaValue.of(0));
      List<String> keys = keys(value);
      // A sequence or a record is a function of nodes only if the spec builds it as a function.
      Matcher built =
          Pattern.compile(
                  "\\b%s\\s*(?:=\\s*\\[\\s*(\\w+)\\s*\\\\in|\\\\in\\s*\\[)([^\\[\\]]+?)\\|?->"
                      .formatted(variable))
              .matcher(text);
      String bound = built.find() ? String.valueOf(built.group(1)) : "";
      Optional<Family> equal = sets.stream().filter(set -> set.nodes.equals(keys)).findFirst();
      Family domain =
          bound.isEmpty()
              ? equal.orElse(new Family("", keys))
              : new Family(built.group(2).replaceAll("\\s", ""), keys);
      boolean isFunction =
          value instanceof TlaValue.RecordOf record
              ? equal.isPresent() || records.of(record).isEmpty()
              : !domain.hasNumbers();
      if (!keys.isEmpty() && (isFunction || !bound.isEmpty() || variable.equals("pc"))) {
        domains.put(variable, domain);
        if (bound.equals("self") || variable.equals("pc")) {
          variables.add(variable);
        } else if (DATA.test(bound) && !PROCESSES.test(domain.name)) {
          domains.remove(variable);
        }
      }
    }
    for (JsonNode declared : hints.path("nodes")) {
      String name = declared.asText();
      families.add(domains.getOrDefault(name, named(spec, name, state)));
    }
    if (!hints.has("nodes")) {
      guess(sets, domains);
    }
    domains.keySet().stream()
        .filter(variable -> families.contains(domains.get(variable)))
        .forEach(variables::add);
  }

  private void guess(List<Family> sets, Map<String, Family> domains) {
    List<Family> all = new ArrayList<>(domains.values());
    all.addAll(sets);
    all.stream().filter(each -> PROCESSES.test(each.name)).forEach(this::add);
    if (domains.containsKey("pc") && !families.contains(domains.get("pc"))) {
      families.add(domains.get("pc"));
    }
    boolean areKnown = !families.isEmpty();
    List<Family> others =
        domains.values().stream()
            .filter(each -> !DATA.test(each.name))
            // A single function of numbers is more often an array than the state of nodes.
            .filter(each -> !each.hasNumbers() || Collections.frequency(all, each) > 1)
            .toList();
    Predicate<Family> acts =
        each -> ranges.values().stream().anyMatch(range -> range.indexOf(each.name) == 0);
    for (Family each : others) {
      if (areKnown ? overlaps(each) : acts.test(each) || others.stream().noneMatch(acts)) {
        add(each);
      }
    }
  }

  /** Adds a family, unless it has numbers that already stand for other nodes. */
  private void add(Family family) {
    if (!family.nodes.isEmpty()
        && !families.contains(family)
        && !(family.hasNumbers() && overlaps(family))) {
      families.add(family);
    }
  }

  private boolean overlaps(Family family) {
    return families.stream().anyMatch(other -> !Collections.disjoint(other.nodes, family.nodes));
  }

  /** Returns the sets of nodes. A node may be in several. */
  public List<Family> families() {
    return List.copyOf(families);
  }

  /** Returns the variables that the spec builds as functions of a set of nodes. */
  public List<String> variables() {
    return variables.stream().distinct().toList();
  }

  boolean contains(String word) {
    return families.stream().anyMatch(family -> family.nodes.contains(word));
  }

  /** Returns the first argument that is a node, and not a number that only equals one. */
  Optional<String> among(ActionCall action) {
    List<String> sets = ranges.getOrDefault(action.name(), List.of());
    for (int index = 0; index < action.arguments().size(); index++) {
      TlaValue argument = action.arguments().get(index);
      String set = index < sets.size() ? sets.get(index) : "";
      if (contains(Roles.word(argument))
          && (!(argument instanceof TlaValue.Int)
              || (set.matches("\\w+")
                  ? families.stream().anyMatch(family -> family.name.equals(set))
                  : index == 0))) {
        return Optional.of(Roles.word(argument));
      }
    }
    return Optional.empty();
  }

  private void addRanges(Relation relation, Map<String, String> bound) {
    Map<String, String> inner = new HashMap<>(bound);
    switch (relation) {
      case Relation.Choice choice -> choice.branches().forEach(each -> addRanges(each, bound));
      case Relation.Let let -> addRanges(let.body(), bound);
      case Relation.Bounded bounded -> addRanges(bounded.bounded(), bound);
      case Relation.Unnamed _ -> {}
      case Relation.Exists exists -> {
        for (String each : exists.bounds()) {
          String[] sides = each.split(" \\\\in ", 2);
          String set = sides[1].replaceAll("\\s", "");
          // PlusCal's self is a process, whatever the name of its set.
          List.of(sides[0].split(", ", -1))
              .forEach(
                  name -> inner.put(name, name.equals("self") && !PROCESSES.test(set) ? "" : set));
        }
        addRanges(exists.body(), inner);
      }
      case Relation.Call call -> {
        List<String> sets = call.arguments().stream().map(a -> bound.getOrDefault(a, "")).toList();
        ranges.putIfAbsent(call.operator(), sets);
        if (call.inside().isPresent()) {
          List<String> names = call.inside().get().parameters();
          IntStream.range(0, Math.min(names.size(), sets.size()))
              .forEach(index -> inner.put(names.get(index), sets.get(index)));
          addRanges(call.inside().get().body(), inner);
        }
      }
    }
  }

  /** Returns the elements or keys of a constant, a variable or a definition. */
  public static Family named(Spec spec, String name, Map<String, TlaValue> state) {
    try {
      TlaValue value = state.getOrDefault(name, spec.constants().get(name));
      value = value == null ? spec.evaluate(name, spec.state(state)) : value;
      List<String> nodes = value instanceof TlaValue.SetOf ? elements(value) : keys(value);
      return new Family(state.containsKey(name) ? "" : name, nodes);
    } catch (SpecException | IllegalArgumentException e) {
      // The name is local, or the state is incomplete. The run is drawn without these nodes.
      return new Family(name, List.of());
    }
  }

  /** Returns the elements of a set of atoms, as words. Other values have none. */
  public static List<String> elements(TlaValue value) {
    return value instanceof TlaValue.SetOf(var set) && set.stream().allMatch(Roles::isAtom)
        ? set.stream().map(Roles::word).toList()
        : List.of();
  }

  private static List<String> keys(TlaValue value) {
    return value instanceof TlaValue.SetOf
        ? List.of()
        : elements(
            TlaValue.set(ValueChange.entries(value).stream().map(Map.Entry::getKey).toList()));
  }

  private static String text(Spec spec) {
    StringBuilder text = new StringBuilder();
    try {
      for (Path module : spec.outline().modules()) {
        text.append(ExtendedModules.withoutComments(SpecSource.text(module)));
      }
    } catch (IOException e) {
      // A module has been removed since it was loaded, so fewer variables are known as functions.
    }
    return text.toString();
  }

  private static Predicate<String> names(String stems) {
    return Pattern.compile("(?i)(?:" + stems + ")(e?s)?_?(set|ids?|names?)?").asMatchPredicate();
  }
}
