package dev.lockstep.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.tlc.ModelChecker.Result;
import dev.lockstep.tlc.internal.settings.CheckSettings;
import dev.lockstep.tlc.internal.settings.CheckSettings.Flag;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests temporal properties under a symmetry that is kept, and under a view that is unsound. */
@Tag("ci")
class LivenessUnderReductionTest extends SmallModelTestBase {

  private static final String TOKEN =
      """
      CONSTANT P
      VARIABLES holder, done
      vars == <<holder, done>>
      Sym == Permutations(P)
      Pass == holder' \\in P \\ {holder} /\\ done' = done
      Finish(p) == p \\notin done /\\ done' = done \\cup {p} /\\ holder' = holder
      Init == holder \\in P /\\ done = {}
      Passing == Init /\\ [][Pass]_vars /\\ WF_vars(Pass)
      Finishing == Init /\\ [][\\E p \\in P : Finish(p)]_vars /\\ \\A p \\in P : WF_vars(Finish(p))
      AllDone == <>(done = P)
      EachHolds == \\A p \\in P : []<>(holder = p)
      """;

  private static final String HIDDEN =
      """
      VARIABLES bit, count
      Next == bit' = 1 - bit /\\ count' = (count + 1) % 6
      Spec == bit = 0 /\\ count = 0 /\\ [][Next]_<<bit, count>> /\\ WF_bit(Next)
      View == bit
      StaysLow == <>[](count < 4)
      Returns == []<>(count < 4)
      """;

  @ParameterizedTest
  @EnumSource(names = {"LOCKSTEP", "TLC"})
  void a_model_that_holds_has_the_counts_of_the_symmetry(Engine engine) throws Exception {
    Result result = symmetric("Finishing PROPERTY AllDone", engine);

    assertThat(result.verdict()).isEqualTo(Verdict.HOLDS);
    assertThat(result.distinct()).isEqualTo(4);
    assertThat(result.warnings()).contains(CheckSettings.SYMMETRY_WITH_LIVENESS_WARNING);
  }

  @ParameterizedTest
  @EnumSource(names = {"LOCKSTEP", "TLC"})
  void a_loop_through_a_permutation_is_shown_as_a_real_behaviour(Engine engine) throws Exception {
    Result result = symmetric("Passing PROPERTY AllDone", engine);

    assertThat(result.property()).contains("AllDone");
    assertThat(result.trace()).hasSize(2);
    assertThat(result.loopsBackTo()).hasValue(0);
  }

  @ParameterizedTest
  @EnumSource(names = {"LOCKSTEP", "TLC"})
  void a_loop_that_exists_only_under_the_symmetry_is_no_violation(Engine engine) throws Exception {
    Result result = symmetric("Passing PROPERTY EachHolds", engine);

    assertThat(result.verdict()).isEqualTo(Verdict.HOLDS);
    assertThat(result.distinct()).isEqualTo(1);
    assertThat(result.warnings()).anyMatch(warning -> warning.contains("again without SYMMETRY"));
  }

  @ParameterizedTest
  @EnumSource(names = {"AUTO", "TLC"})
  void a_property_of_a_hidden_variable_is_decided_without_the_view(Engine engine) throws Exception {
    Result violated =
        check(source(HIDDEN, "SPECIFICATION Spec VIEW View PROPERTY StaysLow"), engine);
    Result holds = check(source(HIDDEN, "SPECIFICATION Spec VIEW View PROPERTY Returns"), engine);

    assertThat(violated.property()).contains("StaysLow");
    assertThat(violated.trace()).hasSize(6);
    assertThat(holds.verdict()).isEqualTo(Verdict.HOLDS);
  }

  private Result symmetric(String config, Engine engine) throws Exception {
    SpecSource source =
        source(TOKEN, "SPECIFICATION " + config + " CONSTANT P = {a, b} SYMMETRY Sym");
    return CheckSettings.DEFAULT
        .with(Flag.SYMMETRY_WITH_LIVENESS)
        .<Result, Exception, Exception>during(() -> check(source, engine));
  }
}
