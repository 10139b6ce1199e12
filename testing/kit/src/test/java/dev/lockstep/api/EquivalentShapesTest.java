package dev.lockstep.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.api.ShapedSpec.Rule;
import dev.lockstep.api.ShapedSpec.State;
import dev.lockstep.tlc.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that the verdicts on logs and drivers do not depend on the shape of the next-state
 * relation. Each seed gives one spec, which is written in four equivalent forms.
 */
@Tag("ci")
class EquivalentShapesTest {
  private static final int RUN_LENGTH = 12;
  private static final String HEADER =
      "{\"lockstep-trace\":1,\"spec\":\"Shaped\",\"constants\":{}}";

  @TempDir Path folder;

  /** A call in a state, which its guard may forbid. */
  record Attempt(State state, Rule rule, int k) {
    boolean isAllowed() {
      return rule.guard().holds().test(state, k);
    }

    State target() {
      return rule.effect().next().apply(state, k);
    }
  }

  /** An implementation of the spec, which is wrong in at most one attempt. */
  record Code(Optional<Attempt> fault) {

    /** Returns the next state, or nothing if the code refuses the attempt. */
    Optional<State> answer(Attempt attempt) {
      if (fault.equals(Optional.of(attempt))) {
        return Optional.of(attempt.isAllowed() ? attempt.target().plus(1) : attempt.target());
      }
      return attempt.isAllowed() ? Optional.of(attempt.target()) : Optional.empty();
    }
  }

  static LongStream seeds() {
    int count = System.getProperty("lockstep.level", "quick").equals("long") ? 200 : 6;
    long first = Long.getLong("seed", 1);
    return LongStream.range(first, first + Integer.getInteger("lockstep.shapes.seeds", count));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void the_shape_of_next_changes_no_verdict(long seed) throws IOException {
    Random random = new Random(new SplittableRandom(seed).nextLong());
    ShapedSpec spec = new ShapedSpec(random);
    List<Attempt> run = randomRun(spec);
    // The faults are a wrong effect and a missing guard.
    List<Code> versions =
        List.of(
            new Code(Optional.empty()),
            new Code(run.reversed().stream().filter(Attempt::isAllowed).findFirst()),
            new Code(run.reversed().stream().filter(each -> !each.isAllowed()).findFirst()));
    for (int depth = 0; depth <= 3; depth++) {
      String prefix = depth > 0 && random.nextInt(3) == 0 ? "I!" : "";
      Path module = spec.write(folder.resolve("depth" + depth), depth, prefix);
      Design design = Design.ofFile(module);
      String text = Files.readString(module.resolveSibling("Base.tla")) + Files.readString(module);
      for (Code code : versions) {
        Verdict expected = code.fault().isPresent() ? Verdict.VIOLATED : Verdict.HOLDS;
        String context = "-Dseed=%d, %s%n%s".formatted(seed, code, text);
        Path log = Files.write(folder.resolve("run.ndjson"), log(run, code, prefix));
        Supplier<Machine> driver =
            () -> prefix.isEmpty() ? new Plain(spec, code) : new Instantiated(spec, code);

        assertVerdict(expected, () -> design.validate(log), context);
        assertVerdict(expected, () -> design.drive(driver), context);
      }
    }
  }

  private static void assertVerdict(Verdict expected, Supplier<Result> check, String context) {
    Result result;
    try {
      result = check.get();
    } catch (IllegalArgumentException e) {
      throw new AssertionError(context + e.getMessage(), e);
    }
    assertThat(result.verdict()).as("%s%s", context, result).isEqualTo(expected);
  }

  /** Returns random attempts, of which the allowed ones form a behaviour. */
  private static List<Attempt> randomRun(ShapedSpec spec) {
    // Every guard allows the argument 1 in the initial state, so the behaviour has a step.
    List<Attempt> run = new ArrayList<>();
    run.add(new Attempt(State.INITIAL, spec.pick(spec.rules()), 1));
    while (run.size() < RUN_LENGTH) {
      Attempt last = run.getLast();
      State state = last.isAllowed() ? last.target() : last.state();
      run.add(new Attempt(state, spec.pick(spec.rules()), spec.pick(ShapedSpec.ARGUMENTS)));
    }
    return run;
  }

  private static List<String> log(List<Attempt> run, Code code, String prefix) {
    List<String> lines = new ArrayList<>(List.of(HEADER));
    for (Attempt attempt : run) {
      code.answer(attempt)
          .map(
              target ->
                  "{\"action\":\"%s%s\",\"args\":[%d],\"state\":{\"x\":%d,\"s\":%s}}"
                      .formatted(
                          prefix, attempt.rule().name(), attempt.k(), target.x(), target.s()))
          .ifPresent(lines::add);
    }
    return lines;
  }

  /** The part of a driver that does not depend on the names of the actions. */
  abstract static class Machine {
    private final List<Rule> rules;
    private final Code code;
    private State state = State.INITIAL;

    Machine(ShapedSpec spec, Code code) {
      this.rules = spec.rules();
      this.code = code;
    }

    boolean take(int rule, int k) {
      Optional<State> next = code.answer(new Attempt(state, rules.get(rule), k));
      state = next.orElse(state);
      return next.isPresent();
    }

    @Variable
    int x() {
      return state.x();
    }

    @Variable
    Set<Integer> s() {
      return state.s();
    }
  }

  static final class Plain extends Machine {
    Plain(ShapedSpec spec, Code code) {
      super(spec, code);
    }

    @Action
    boolean left(int k) {
      return take(0, k);
    }

    @Action
    boolean middle(int k) {
      return take(1, k);
    }

    @Action
    boolean right(int k) {
      return take(2, k);
    }
  }

  static final class Instantiated extends Machine {
    Instantiated(ShapedSpec spec, Code code) {
      super(spec, code);
    }

    @Action("I!Left")
    boolean left(int k) {
      return take(0, k);
    }

    @Action("I!Middle")
    boolean middle(int k) {
      return take(1, k);
    }

    @Action("I!Right")
    boolean right(int k) {
      return take(2, k);
    }
  }
}
