package dev.lockstep.prover.internal.lemma;

import dev.lockstep.prover.internal.concrete.ConcreteSpec;
import dev.lockstep.prover.internal.concrete.State;
import dev.lockstep.prover.internal.formula.Formula;
import dev.lockstep.prover.internal.typing.StateTypes;
import dev.lockstep.prover.internal.typing.ValueType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The ranges and atoms from which lemmas are built. This class is not thread-safe. */
public final class Vocabulary {

  /** The number of slots that one atom may use. */
  static final int MAX_ATOM_SLOTS = 3;

  private static final int TEST_STATES = 200;
  private static final int MIXING_COST = 12;
  private static final int MAX_ATOMS = 192;
  private static final int MAX_RICH_ATOMS = 448;

  /** The number of candidates that are tested, for each atom that may be kept. */
  private static final int CANDIDATES_PER_ATOM = 4;

  private final ConcreteSpec spec;
  private final SplittableRandom random;
  private final boolean rich;
  private final List<Range> ranges;
  private final List<Observation> tests;
  private final AtomGenerator generator;
  private final NumberSorts sorts;
  private final Map<List<Range>, AtomGroup> groups = new HashMap<>();

  /**
   * Derives a vocabulary from the types and the text of a spec.
   *
   * @param goals the formulas that are to be proved
   * @param rich whether to include nested applications, and more arithmetic and quantifiers
   */
  public Vocabulary(
      ConcreteSpec spec,
      StateTypes types,
      List<Formula> goals,
      List<State> reachable,
      boolean rich,
      SplittableRandom random) {
    this.spec = spec;
    this.random = random;
    this.rich = rich;
    List<TypedTerm> roots = new ArrayList<>();
    spec.variables().forEach(one -> roots.add(TypedTerm.closed(one, types.typeOf(one))));
    this.ranges = RangeFinder.of(roots, spec.symbols());
    for (Formula constant : spec.constants()) {
      ValueType type = types.guesser().typeOf(types.constants().samples(constant));
      if (type.alternatives().stream().noneMatch(ValueType.SetOf.class::isInstance)) {
        roots.add(new TypedTerm(constant, type, List.of(), 0, 1));
      }
    }
    List<State> states = testStates(types, reachable, random);
    this.tests = states.stream().map(Observation::new).toList();
    List<SpecPatterns.Pattern> patterns =
        new SpecPatterns(spec.symbols(), types.guesser(), states, random)
            .in(Stream.concat(goals.stream(), Stream.of(spec.next())).toList());
    this.sorts =
        new NumberSorts(
            Stream.concat(goals.stream(), Stream.of(spec.init(), spec.next())).toList());
    this.generator = new AtomGenerator(roots, ranges, patterns, types.constants(), rich);
  }

  /** Returns states of the right types, of which some are almost reachable and others random. */
  private static List<State> testStates(
      StateTypes types, List<State> reachable, SplittableRandom random) {
    List<State> states = new ArrayList<>();
    while (states.size() < TEST_STATES) {
      State state = reachable.get(random.nextInt(reachable.size()));
      for (int i = random.nextInt(5); i > 0; i--) {
        state = types.change(state, random.nextInt(state.size()));
      }
      states.add(random.nextBoolean() ? state : types.scramble(state));
    }
    return states;
  }

  List<Range> ranges() {
    return ranges;
  }

  /**
   * Returns possible atoms, cheapest first. Those that mix sorts of numbers often hold by accident,
   * so only a rich vocabulary has them, and at a higher cost.
   */
  private List<TypedTerm> candidates(List<Range> slots, int limit) {
    List<Range.Bound> bounds =
        IntStream.range(0, slots.size())
            .boxed()
            .flatMap(slot -> slots.get(slot).bounds(slot).stream())
            .toList();
    List<TypedTerm> atoms = new ArrayList<>();
    List<TypedTerm> all = new ArrayList<>(generator.atoms(slots));
    all.sort(Comparator.comparingInt(TypedTerm::cost));
    int unmixed = 0;
    // The test of the sorts is expensive, so it is skipped for the atoms beyond the limit.
    for (int i = 0; i < all.size() && unmixed < limit; i++) {
      TypedTerm atom = all.get(i);
      if (!sorts.mixes(atom.formula(), bounds)) {
        atoms.add(atom);
        unmixed++;
      } else if (rich) {
        atoms.add(TypedTerm.condition(atom.formula(), MIXING_COST, atom));
      }
    }
    atoms.sort(Comparator.comparingInt(TypedTerm::cost));
    return atoms.stream().limit(limit).toList();
  }

  /** Returns the atoms that use all of these slots. */
  AtomGroup group(List<Range> slots) {
    int maxAtoms = rich ? MAX_RICH_ATOMS : MAX_ATOMS;
    return groups.computeIfAbsent(
        slots,
        key ->
            new AtomGroup(
                slots,
                candidates(slots, CANDIDATES_PER_ATOM * maxAtoms),
                maxAtoms,
                tests,
                spec.symbols(),
                random));
  }
}
