package dev.lockstep.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Specs and configurations that TLC accepts")
class AcceptedSpecsTest {

  private static final String CONFIG =
      "SPECIFICATION Spec\nCONSTANT Limit = 3\nINVARIANT Bounded\n";

  @TempDir Path directory;

  private List<String> warnings(String module, String config, Charset charset) throws Exception {
    Path tla = Files.write(directory.resolve("Counter.tla"), module.getBytes(charset));
    Path cfg = Files.write(directory.resolve("Counter.cfg"), config.getBytes(charset));
    try (Spec spec = Spec.load(SpecSource.ofFiles(tla, cfg, List.of()))) {
      assertThat(spec.invariants()).containsExactly("Bounded");
      assertThat(TestSpecs.explore(spec)).isEqualTo(new TestSpecs.Count(4, 5));
      return spec.warnings();
    }
  }

  @ParameterizedTest(name = "may end in {0}")
  @ValueSource(
      strings = {
        "\\* no newline",
        "(* no end",
        "\\* (* no start",
        "(* one (* in *) another *)",
        "\u001a",
        "\t"
      })
  void a_configuration_may_end_in_a_comment_or_a_control_character(String last) throws Exception {
    assertThat(warnings(TestSpecs.COUNTER, CONFIG + last, StandardCharsets.UTF_8)).isEmpty();
  }

  @Test
  void a_spec_that_is_loaded_for_any_purpose_warns_of_a_single_choice() throws Exception {
    String body = "EXTENDS Apalache\nVARIABLE x\nInit == x = 0\nNext == x' = Guess({1, 2})\n";

    try (Spec spec = Spec.load(TestSpecs.sourceOf(directory, "M", body, "INIT Init NEXT Next"))) {
      assertThat(spec.warnings()).singleElement().asString().contains("only one value of Guess");
    }
  }

  @Test
  void files_may_have_a_byte_order_mark_and_windows_line_endings() throws Exception {
    String module =
        "\uFEFF" + TestSpecs.COUNTER.replace("\n", "\r\n").replace("Limit >", "Limit\t>");
    String config = "\uFEFF" + CONFIG.replace("\n", "\r\n").replace(" = ", "\t=\t");
    assertThat(warnings(module, config, StandardCharsets.UTF_8)).isEmpty();
  }

  @Test
  void comments_may_have_accents_in_another_encoding() throws Exception {
    String module = TestSpecs.COUNTER.replace("VARIABLE", "\\* d\u00e9j\u00e0 vu\nVARIABLE");
    assertThat(warnings(module, "\\* fa\u00e7ade\n" + CONFIG, StandardCharsets.ISO_8859_1))
        .isEmpty();
  }

  /**
   * If the files were read as UTF-8, both accented letters would become the same replacement
   * character.
   */
  @ParameterizedTest(name = "may be in {0}")
  @ValueSource(
      strings = {
        "ISO-8859-1",
        "windows-1252",
        "UTF-16",
        "x-UTF-16LE-BOM",
        "X-UTF-32BE-BOM",
        "X-UTF-32LE-BOM"
      })
  void strings_in_another_encoding_give_a_warning_unless_it_is_unicode(String encoding)
      throws Exception {
    Charset charset = Charset.forName(encoding);
    String module =
        TestSpecs.COUNTER.replace(
            "====", "ASSUME \"\u00e9\" # \"\u00e8\" /\\ Word = \"\u00e9\"\n====");
    String declared = module.replaceFirst("VARIABLE", "CONSTANT Word\nVARIABLE");
    assertThat(warnings(declared, CONFIG + "CONSTANT Word = \"\u00e9\"\n", charset))
        .hasSize(encoding.contains("UTF") ? 0 : 2)
        .allMatch(warning -> warning.contains("a string is not in UTF-8"));
  }

  @Test
  void an_invalid_byte_is_located_after_text_before_the_header() throws Exception {
    String title = "Caf\u00e9 \"\u00e9\" and a long title\n";
    String module =
        title + TestSpecs.COUNTER.replace("====", "ASSUME \"a\" # \"b\" \\* \u00e9\n====");
    int line = (int) module.substring(0, module.indexOf("ASSUME \"a") + 1).lines().count();

    assertThat(warnings(module, CONFIG, StandardCharsets.ISO_8859_1)).isEmpty();
    assertThat(warnings(module.replace("\"b\"", "\"\u00e9\""), CONFIG, StandardCharsets.ISO_8859_1))
        .singleElement()
        .asString()
        .contains(":" + line + ": a string is not in UTF-8");
  }

  @Test
  void a_value_for_an_unknown_constant_gives_a_warning() throws Exception {
    assertThat(warnings(TestSpecs.COUNTER, CONFIG + "CONSTANT Size = 7", StandardCharsets.UTF_8))
        .singleElement()
        .asString()
        .contains("gives Size a value")
        .contains("no constant and no definition of that name");
  }

  @ParameterizedTest(name = "may give a constant another value before: {0}")
  @ValueSource(strings = {"Limit = 4", "Limit = {a, b}"})
  void two_different_values_for_a_constant_give_a_warning(String other) throws Exception {
    assertThat(
            warnings(
                TestSpecs.COUNTER, "CONSTANT " + other + "\n" + CONFIG, StandardCharsets.UTF_8))
        .singleElement()
        .asString()
        .contains("gives Limit several values");
  }

  @Test
  void a_configuration_may_repeat_the_value_of_a_constant() throws Exception {
    assertThat(warnings(TestSpecs.COUNTER, "CONSTANT Limit = 3\n" + CONFIG, StandardCharsets.UTF_8))
        .isEmpty();
  }

  @Test
  void a_spec_may_have_proofs_although_tlaps_is_not_installed() throws Exception {
    String proof = "THEOREM Limit \\in Nat => Limit + 1 > Limit BY SMTT(20), Isa, PTL\n====";
    String module = TestSpecs.COUNTER.replace("Naturals", "Naturals, TLAPS").replace("====", proof);
    assertThat(warnings(module, CONFIG, StandardCharsets.UTF_8)).isEmpty();
  }

  @Test
  void a_proof_may_cite_theorems_of_the_tlaps_library() throws Exception {
    String proof =
        """
        THEOREM Limit \\in Nat BY FS_EmptySet, NatInduction, SeqDef, WFMin
        Plus(before, k) == before + k
        THEOREM ASSUME NEW f, NatInductiveDefHypothesis(f, 0, Plus)
                PROVE  NatInductiveDefConclusion(f, 0, Plus)
        BY NatInductiveDef
        ====\
        """;
    String modules =
        "Naturals, FiniteSetTheorems, NaturalsInduction, SequenceTheorems, WellFoundedInduction";
    String module = TestSpecs.COUNTER.replace("Naturals", modules).replace("====", proof);
    assertThat(warnings(module, CONFIG, StandardCharsets.UTF_8)).isEmpty();
  }

  @Test
  void the_definitions_of_the_tlaps_library_are_added_only_if_the_spec_lacks_them()
      throws Exception {
    String proof =
        """
        PreImage == 1
        ASSUME OpToRel(<, 1..2) = {<<1, 2>>} /\\ Range(<<PreImage>>) = {1}
        ASSUME StrictSubsetOrdering({1}) = {<<{}, {1}>>}
        ASSUME TransitiveClosureOn({}, {}) = {} /\\ SetLessThan(2, {<<1, 2>>}, 1..2) = {1}
        ASSUME LexPairOrdering({<<1, 2>>}, {}, 1..2, {0}) = {<<<<1, 0>>, <<2, 0>>>>}
        ASSUME LexProductOrdering({<<1, 2>>}, 1..2, 1) = {<<<<1>>, <<2>>>>}
        THEOREM IsWellFoundedOn({}, FiniteSubsetsOf(Nat)) /\\ IsTransitivelyClosedOn({}, {})
        BY NatInduction, Bags_Union
        DEF WFDefOn, OpDefinesFcn, WFInductiveDefines, WFInductiveUnique
        ====\
        """;
    String module =
        TestSpecs.COUNTER
            .replace("Naturals", "FiniteSetTheorems, BagsTheorems")
            .replace("====", proof);
    assertThat(warnings(module, CONFIG, StandardCharsets.UTF_8)).isEmpty();
  }

  @Test
  void an_algorithm_that_changed_after_its_translation_gives_a_warning() throws Exception {
    String algorithm =
        """
        (* --algorithm step
        variables k = 0;
        begin Add: k := 1;
        end algorithm; *)
        \\* BEGIN TRANSLATION (chksum(pcal) = "1" /\\ chksum(tla) = "2")
        Add == TRUE
        \\* END TRANSLATION
        ====\
        """;
    String module = TestSpecs.COUNTER.replace("====", algorithm);
    assertThat(warnings(module, CONFIG, StandardCharsets.UTF_8))
        .singleElement()
        .asString()
        .contains("Counter.tla: the PlusCal algorithm and its translation differ");
  }

  @Test
  void an_imported_module_may_follow_the_root_module_in_its_file() throws Exception {
    String module =
        TestSpecs.COUNTER.replace("Naturals", "Appended")
            + "\n---- MODULE Appended ----\nEXTENDS Naturals\n====\n";
    assertThat(warnings(module, CONFIG, StandardCharsets.UTF_8)).isEmpty();
  }

  @Test
  void a_spec_may_supply_its_own_tlaps_module() throws IOException, SpecException {
    TestSpecs.writeModule(directory, "TLAPS", "Mine == 2");
    String module =
        TestSpecs.COUNTER
            .replace("Naturals", "Naturals, TLAPS")
            .replace("Small == n < 2", "Small == n < Mine");
    try (Spec spec = Spec.load(TestSpecs.source(directory, "Counter", module, CONFIG))) {
      assertThat(spec.holds("Small", spec.initialStates().getFirst())).isTrue();
    }
  }
}
