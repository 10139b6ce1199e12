package dev.lockstep.prover.internal.lemma;

import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.prover.internal.concrete.Code;
import dev.lockstep.prover.internal.concrete.FormulaCompiler;
import dev.lockstep.prover.internal.concrete.Frame;
import dev.lockstep.prover.internal.concrete.State;
import dev.lockstep.prover.internal.concrete.Symbols;
import dev.lockstep.prover.internal.formula.Formulas;
import dev.lockstep.tlc.internal.term.Operator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * The atoms that use the names of all slots of a list of ranges, compiled for evaluation. Atom
 * {@code i} has two literals: {@code 2i} says that it is true, and {@code 2i + 1} that it is false.
 * Neither holds if one of its guards is false. Groups are compared by identity.
 */
final class AtomGroup {

  private static final int BINDINGS_PER_TEST = 4;
  private static final int BATCH = 64;

  private enum Outcome {
    TRUE,
    FALSE,
    UNGUARDED,
    UNDEFINED
  }

  private record Compiled(TypedTerm atom, BitSet variables, boolean counts, Code guard, Code code) {

    Outcome outcome(Frame frame) {
      try {
        return !guard.holds(frame)
            ? Outcome.UNGUARDED
            : code.holds(frame) ? Outcome.TRUE : Outcome.FALSE;
      } catch (EvaluationException undefined) {
        return Outcome.UNDEFINED;
      }
    }
  }

  /** The outcomes of an atom in the tests so far. */
  private static final class Signature {
    private final Compiled atom;
    private final Set<Outcome> seen = EnumSet.noneOf(Outcome.class);
    private long plain;
    private long negated;

    Signature(Compiled atom) {
      this.atom = atom;
    }

    void add(Frame test) {
      if (!seen.contains(Outcome.UNDEFINED)) {
        Outcome outcome = atom.outcome(test);
        seen.add(outcome);
        plain =
            Value.mix(plain + (outcome == Outcome.UNGUARDED ? 3 : outcome == Outcome.TRUE ? 1 : 2));
        negated =
            Value.mix(
                negated + (outcome == Outcome.UNGUARDED ? 3 : outcome == Outcome.TRUE ? 2 : 1));
      }
    }

    /**
     * Returns a hash that the atom shares with its negation, unless it is undefined or constant.
     */
    Optional<Long> hash() {
      return seen.contains(Outcome.TRUE)
              && seen.contains(Outcome.FALSE)
              && !seen.contains(Outcome.UNDEFINED)
          ? Optional.of(Math.min(plain, negated))
          : Optional.empty();
    }
  }

  private record Test(State state, List<Value[]> binding) {}

  private final List<Range> ranges;
  private final int[][] places;
  private final Frame frame;
  private final List<Compiled> atoms = new ArrayList<>();

  /**
   * Keeps the first candidates that are always defined in the test states, are not constant there,
   * and differ there from each earlier candidate and its negation.
   */
  AtomGroup(
      List<Range> ranges,
      List<TypedTerm> candidates,
      int maxAtoms,
      List<Observation> testStates,
      Symbols symbols,
      SplittableRandom random) {
    FormulaCompiler compiler = new FormulaCompiler(symbols);
    this.ranges = ranges;
    this.places = new int[ranges.size()][];
    Arrays.setAll(places, i -> ranges.get(i).locals(i).stream().mapToInt(compiler::slot).toArray());
    List<Compiled> compiled = candidates.stream().map(atom -> compile(atom, compiler)).toList();
    this.frame = compiler.frame();
    List<Test> tests = tests(testStates, random);
    Set<Long> signatures = new HashSet<>();
    for (int first = 0; first < candidates.size() && atoms.size() < maxAtoms; first += BATCH) {
      List<Signature> batch =
          compiled.stream().skip(first).limit(BATCH).map(Signature::new).toList();
      // Atoms that are evaluated one after another in a state share the values of definitions.
      for (Test test : tests) {
        Frame bound = bind(test.state(), test.binding());
        batch.forEach(signature -> signature.add(bound));
      }
      for (Signature signature : batch) {
        if (atoms.size() < maxAtoms && signature.hash().filter(signatures::add).isPresent()) {
          atoms.add(signature.atom);
        }
      }
    }
  }

  private static Compiled compile(TypedTerm atom, FormulaCompiler compiler) {
    return new Compiled(
        atom,
        atom.formula().variables(),
        atom.formula().mentions(part -> part.is(Operator.CARDINALITY)),
        compiler.compile(Formulas.and(atom.guards())),
        compiler.compile(atom.formula()));
  }

  private List<Test> tests(List<Observation> states, SplittableRandom random) {
    List<Test> tests = new ArrayList<>();
    for (Observation state : states) {
      int count = state.bindings(ranges);
      for (int i = 0; i < Math.min(count, BINDINGS_PER_TEST); i++) {
        int index = count <= BINDINGS_PER_TEST ? i : random.nextInt(count);
        tests.add(new Test(state.state(), state.binding(ranges, index)));
      }
    }
    return tests;
  }

  private Frame bind(State state, List<Value[]> binding) {
    for (int slot = 0; slot < places.length; slot++) {
      for (int i = 0; i < places[slot].length; i++) {
        frame.bind(places[slot][i], binding.get(slot)[i]);
      }
    }
    return frame.in(state);
  }

  List<Range> ranges() {
    return ranges;
  }

  int literals() {
    return 2 * atoms.size();
  }

  TypedTerm atomOf(int literal) {
    return atoms.get(literal / 2).atom();
  }

  /** Returns whether a literal uses the size of a set. */
  boolean counts(int literal) {
    return atoms.get(literal / 2).counts();
  }

  BitSet variablesOf(int literal) {
    return atoms.get(literal / 2).variables();
  }

  /** Returns a bit for each literal that holds in a state, with these values of the names. */
  long[] evaluate(State state, List<Value[]> binding) {
    long[] bits = new long[(literals() + Long.SIZE - 1) / Long.SIZE];
    Frame bound = bind(state, binding);
    for (int i = 0; i < atoms.size(); i++) {
      Outcome outcome = atoms.get(i).outcome(bound);
      if (outcome == Outcome.TRUE || outcome == Outcome.FALSE) {
        int literal = 2 * i + (outcome == Outcome.TRUE ? 0 : 1);
        bits[literal >> 6] |= 1L << literal;
      }
    }
    return bits;
  }
}
