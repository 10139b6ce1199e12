package dev.lockstep.prover.internal.lemma;

import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.prover.internal.concrete.ConcreteSpec;
import dev.lockstep.prover.internal.concrete.Expression;
import dev.lockstep.prover.internal.concrete.State;
import dev.lockstep.prover.internal.formula.Formula;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds a lemma that is false in one state and true in all positive states, which are those that no
 * lemma may exclude. For speed, the search tests candidates only in a small sample of these states,
 * the <em>core</em>. It then checks the best candidate in all positive states, and adds a state
 * that refutes it to the core.
 */
public final class LemmaSearch {

  /** The maximum numbers of literals and slots of a lemma. {@code literals} is at least 2. */
  public record Size(int literals, int slots) {}

  private static final int FIRST_CORE = 40;
  private static final int MAX_TEMPLATES = 120;
  private static final int MAX_TARGET_ROWS = 60;
  private static final int MAX_ROUNDS = 25;

  /** The reduction of a lemma's cost if it excludes all states that resemble the target. */
  private static final int GENERALITY_BONUS = 40;

  /** The rank of a lemma that is so simple and general that no larger size is tried. */
  private static final int GOOD_RANK = -6;

  /** The number of sizes that are tried in the hope of a lemma that is more general. */
  private static final int MAX_SIZES_TRIED = 3;

  private record Candidate(Template template, BitSet literals, int knownRows, double rank) {}

  private record Found(Expression lemma, Candidate candidate) {}

  private final ConcreteSpec spec;
  private final Vocabulary vocabulary;
  private final List<Size> sizes;
  private final List<State> positives;
  private final List<Observation> core = new ArrayList<>();
  private final Map<List<Range>, Template> templates = new HashMap<>();
  private final Set<Formula> rejected = new HashSet<>();

  /** Creates a search that tries these sizes in order. */
  public LemmaSearch(
      ConcreteSpec spec,
      Vocabulary vocabulary,
      List<Size> sizes,
      List<State> reachable,
      SplittableRandom random) {
    this.spec = spec;
    this.vocabulary = vocabulary;
    this.sizes = sizes;
    this.positives = new ArrayList<>(reachable);
    random
        .ints(FIRST_CORE, 0, reachable.size())
        .distinct()
        .forEach(index -> core.add(new Observation(reachable.get(index))));
  }

  /** Adds states that no later lemma may exclude. */
  public void admit(List<State> states) {
    positives.addAll(states);
  }

  /** Prevents a lemma from being found again. */
  public void reject(Formula lemma) {
    rejected.add(lemma);
  }

  /**
   * Returns a lemma that excludes a state.
   *
   * @param similar states that are bad for the same reason; a lemma that excludes more is preferred
   * @param variables the variables that the lemma may read
   */
  public Optional<Expression> excluding(State state, List<State> similar, BitSet variables) {
    Observation target = new Observation(state);
    List<Observation> others = similar.stream().map(Observation::new).toList();
    Optional<Found> best = Optional.empty();
    for (int i = 0; i < sizes.size(); i++) {
      List<Template> fitting = templates(i, target, variables);
      for (int round = 0; round < MAX_ROUNDS; round++) {
        List<Candidate> candidates = new ArrayList<>();
        for (Template template : fitting) {
          EvaluationException.throwIfInterrupted();
          addCandidates(template, target, others, variables, sizes.get(i).literals(), candidates);
        }
        double toBeat = best.map(one -> one.candidate().rank()).orElse(Double.MAX_VALUE);
        candidates.removeIf(candidate -> candidate.rank() >= toBeat);
        candidates.sort(Comparator.comparingDouble(Candidate::rank));
        int before = core.size();
        Optional<Found> found = firstTrue(candidates, state);
        best = found.isPresent() ? found : best;
        if (found.isPresent() || core.size() == before) {
          break;
        }
        fitting = candidates.stream().map(Candidate::template).distinct().toList();
      }
      if (best.isPresent()
          && (best.get().candidate().rank() <= GOOD_RANK || i + 1 >= MAX_SIZES_TRIED)) {
        break;
      }
    }
    return best.map(Found::lemma);
  }

  /** Returns the true lemmas that have one simple literal and at most one slot. */
  public List<Expression> simpleFacts() {
    List<Expression> facts = new ArrayList<>();
    for (int slots = 0; slots <= 1; slots++) {
      for (List<Range> ranges : multisets(vocabulary.ranges(), slots)) {
        EvaluationException.throwIfInterrupted();
        Template template = templates.computeIfAbsent(ranges, key -> new Template(key, vocabulary));
        List<long[][]> rows = template.rowsOfAll(core);
        BitSet.valueOf(template.simpleLiterals()).stream()
            .mapToObj(literal -> new int[] {literal})
            .filter(literals -> !template.anyHasAll(rows, literals))
            .map(template::lemma)
            .filter(formula -> !rejected.contains(formula))
            .map(spec::compile)
            .filter(lemma -> refutation(lemma).isEmpty())
            .forEach(facts::add);
      }
    }
    return facts;
  }

  /** Returns the templates of a size that no earlier size has covered, fewest slots first. */
  private List<Template> templates(int index, Observation target, BitSet variables) {
    Size size = sizes.get(index);
    int covered =
        sizes.stream()
            .limit(index)
            .filter(earlier -> earlier.literals() >= size.literals())
            .mapToInt(Size::slots)
            .max()
            .orElse(-1);
    List<Range> ranges =
        vocabulary.ranges().stream()
            .filter(range -> range.variables().stream().allMatch(variables::get))
            .filter(range -> !target.elements(range).isEmpty())
            .toList();
    return IntStream.rangeClosed(covered + 1, size.slots())
        .boxed()
        .flatMap(slots -> multisets(ranges, slots).stream())
        .limit(MAX_TEMPLATES)
        .map(slots -> templates.computeIfAbsent(slots, key -> new Template(slots, vocabulary)))
        .toList();
  }

  private static List<List<Range>> multisets(List<Range> ranges, int size) {
    if (size == 0) {
      return List.of(List.of());
    }
    List<List<Range>> all = new ArrayList<>();
    for (int first = 0; first < ranges.size(); first++) {
      for (List<Range> rest : multisets(ranges.subList(first, ranges.size()), size - 1)) {
        all.add(Stream.concat(Stream.of(ranges.get(first)), rest.stream()).toList());
      }
    }
    return all;
  }

  private void addCandidates(
      Template template,
      Observation target,
      List<Observation> others,
      BitSet variables,
      int size,
      List<Candidate> candidates) {
    List<long[]> rows = template.rowsOfAll(core).stream().map(template::pack).toList();
    long[] mask = template.literalsOver(variables);
    long[] simple = template.simpleLiterals();
    Set<BitSet> tried = new HashSet<>();
    Set<BitSet> distinct = new HashSet<>();
    List<List<long[][]>> otherRows = new ArrayList<>();
    int fruitful = 0;
    for (long[][] targetRow : template.rows(target, true)) {
      long[] row = template.pack(targetRow);
      Arrays.setAll(row, i -> row[i] & mask[i]);
      if (fruitful >= MAX_TARGET_ROWS || !tried.add(BitSet.valueOf(row))) {
        continue;
      }
      List<int[]> sets = HittingSets.separating(row, rows, size, simple);
      fruitful += sets.isEmpty() ? 0 : 1;
      for (int[] literals : sets) {
        BitSet set = IntStream.of(literals).collect(BitSet::new, BitSet::set, BitSet::or);
        if (distinct.add(set)) {
          if (otherRows.isEmpty()) {
            others.forEach(other -> otherRows.add(template.rows(other, false)));
          }
          long excluded =
              otherRows.stream().filter(some -> template.anyHasAll(some, literals)).count();
          double generality = (1.0 + excluded) / (1 + others.size());
          double rank = template.cost(literals) - GENERALITY_BONUS * generality;
          candidates.add(new Candidate(template, set, rows.size(), rank));
        }
      }
    }
  }

  private Optional<Found> firstTrue(List<Candidate> candidates, State target) {
    for (Candidate candidate : candidates) {
      EvaluationException.throwIfInterrupted();
      Template template = candidate.template();
      List<long[][]> rows = template.rowsOfAll(core);
      int[] literals = candidate.literals().stream().toArray();
      if (template.anyHasAll(rows.subList(candidate.knownRows(), rows.size()), literals)) {
        continue;
      }
      Formula formula = template.lemma(literals);
      if (!rejected.contains(formula)) {
        Expression lemma = spec.compile(formula);
        Optional<State> refutation = refutation(lemma);
        if (refutation.isEmpty() && !lemma.holdsIn(target)) {
          return Optional.of(new Found(lemma, candidate));
        }
        rejected.add(formula);
        refutation.ifPresent(state -> core.add(new Observation(state)));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns a positive state in which a lemma fails. It skips through the list, because
   * neighbouring states are alike.
   */
  private Optional<State> refutation(Expression lemma) {
    int stride = 64;
    for (int first = 0; first < stride; first++) {
      for (int i = first; i < positives.size(); i += stride) {
        if (!lemma.holdsIn(positives.get(i))) {
          return Optional.of(positives.get(i));
        }
      }
    }
    return Optional.empty();
  }
}
