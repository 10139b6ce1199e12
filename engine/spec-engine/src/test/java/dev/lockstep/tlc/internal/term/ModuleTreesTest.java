package dev.lockstep.tlc.internal.term;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.TestSpecs;
import dev.lockstep.tlc.internal.term.Term.Place;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ModuleTreesTest {
  private final Path folder;

  ModuleTreesTest(@TempDir Path folder) {
    this.folder = folder;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          <<~TRUE, x /\\ y, x \\/ y, x => y, x <=> y>>; TUPLE(NOT(TRUE), AND(x, y), OR(x, y), IMPLIES(x, y), EQUIVALENT(x, y))
          {x = y, x # y, x < y, x =< y, x > y, x >= y}; SET(EQUAL(x, y), NOT_EQUAL(x, y), LESS(x, y), AT_MOST(x, y), GREATER(x, y), AT_LEAST(x, y))
          (-x + (y - 1))..((x * 2) \\div (y % 3)); RANGE(PLUS(NEGATE(x), MINUS(y, 1)), DIV(TIMES(x, 2), MOD(y, 3)))
          {\\hFF, 12345678901234567890, "a\\"b"}; SET(255, 12345678901234567890, "a"b")
          (Nat \\cup Int) \\ (STRING \\cap BOOLEAN); SET_MINUS(CUP(NAT, INT), CAP(STRING, BOOLEAN))
          UNION x \\subseteq SUBSET (DOMAIN y); SUBSETEQ(UNION(x), POWER_SET(DOMAIN(y)))
          x \\X y \\X (x \\X y); PRODUCT(x, y, PRODUCT(x, y))
          (x \\X y) \\X x; PRODUCT(PRODUCT(x, y), x)
          IF IsFiniteSet(x) THEN Cardinality(x) ELSE Len(x); IF(IS_FINITE_SET(x), CARDINALITY(x), LEN(x))
          Append(Tail(x), Head(x)) \\o SubSeq(x, 1, 2) ∈ Seq(y); IN(CONCAT(APPEND(TAIL(x), HEAD(x)), SUB_SEQ(x, 1, 2)), SEQ(y))
          CASE x -> 1 [] y -> 2 [] OTHER -> 3; CASE(x, 1, y, 2, 3)
          [a |-> x[1, 2].b] \\notin [a : [x -> y]]; NOT_IN(RECORD("a", APPLY(APPLY(x, TUPLE(1, 2)), "b")), RECORD_SET("a", FUNCTION_SET(x, y)))
          [x EXCEPT ![1, 2].a = @]; [x(TUPLE(1, 2), "a") := x(TUPLE(1, 2), "a")]
          [x EXCEPT ![1] = 2, ![3] = @]; [[x(1) := 2](3) := [x(1) := 2](3)]
          [x EXCEPT ![1] = [@ EXCEPT ![@] = @]]; [x(1) := [x(1)(x(1)) := x(1)(x(1))]]
          \\A a, b \\in x, <<c, d>> \\in y : \\E e \\in a : d; FORALL[a in x, b in x, [c, d] in y] EXISTS[e in a] d
          {CHOOSE <<b>> \\in a : b : a \\in {<<c, d>> \\in x : c}}; MAP[a in FILTER[[c, d] in x] c] CHOOSE[[b] in a] b
          LET f[a \\in x] == a IN label :: f; FUNCTION[a in x] a
          LET F(G(_, _)) == G(1, 2) IN {F( + ), F(\\cup), F(LAMBDA a, b : b)}; SET(PLUS(1, 2), CUP(1, 2), 2)
          [][x' \\/ UNCHANGED y]_x /\\ <><<y'>>_x; AND(ALWAYS(STEP_OR_STUTTER(OR(PRIME(x), UNCHANGED(y)), x)), EVENTUALLY(STEP_AND_CHANGE(PRIME(y), x)))
          WF_x(y') ~> SF_x(y'); LEADS_TO(WEAK_FAIRNESS(x, PRIME(y)), STRONG_FAIRNESS(x, PRIME(y)))
          BagToSet(1 :> 2); DOMAIN(FUNCTION[x in SET(1)] 2)
          Range(y); MAP[key in DOMAIN(y)] APPLY(y, key)
          CHOOSE a : a \\notin x; CHOOSE_OUTSIDE(x)
          CHOOSE a : a \\notin LET S == {a} IN S; <CHOOSE without a set>
          (CHOOSE <<a>> : a \\notin x); <CHOOSE without a set>
          {2 ^ x, PrintT(1), RandomElement(x)}; SET(POWER(2, x), TRUE, <the operator RandomElement>)
          FoldLeft(-, 0, x); FOLD_SEQUENCE(LAMBDA MINUS(result, element), 0, x)
          SetToSeq(x); FOLD_LEFT(LAMBDA APPEND(result, element), TUPLE, LAMBDA CHOOSE[x in left] TRUE, x)
          SetToSortSeq(x, <); <the operator SetToSortSeq>
          {ENABLED (x'), 1.5, \\E a : a}; SET(ENABLED(PRIME(x)), <the real number 1.5>, <a quantifier without a set>)
          LET RECURSIVE F(_) F(a) == F(a) IN F(1); RECURSIVE_CALL(LAMBDA F[a], 1)
          LET f[a \\in x] == f[a] IN f; FUNCTION[a in x] RECURSIVE_CALL(LAMBDA CASE(IN(a, x), f[a]), a)
          LET f[a \\in x] == DOMAIN f IN f; <the recursive function f>
          LET F(a) == a + 1 IN F(2)!1; <the name of a subexpression>
          LET F == x + 1 IN F!1; <the name of a subexpression>
          """)
  @Tag("ci")
  void an_expression_becomes_its_term(String expression, String term) throws Exception {
    write(
        "Root",
        "EXTENDS Integers, Sequences, FiniteSets, Bags, Functions, SequencesExt",
        "VARIABLES x, y",
        "E == " + expression);
    assertThat(unfolded("E")).isEqualTo(term);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          I == INSTANCE Base WITH c <- <<c>>, v <- c  E == <<I!Both, Both>>;
          I(p) == INSTANCE Base WITH v <- p  E == I(I(4)!Both)!Use(I(5)!Use(6));
          I(p) == INSTANCE Middle WITH m <- <<p>>  E == I(4)!B(5)!Use(I(6)!Nested);
          I(p) == INSTANCE Unnamed WITH u <- p  E == I(4)!Use(5);
          INSTANCE Hidden WITH h <- 4  E == <<Shown, Both>>;
          F(a) == LET I(p) == INSTANCE Base WITH v <- <<a, p>> IN I(a)!Use(4)  E == F(F(5));
          I(p) == INSTANCE Free  E == <<I(4)!Twice(5), I(6)!Fixed!Use(7), I(8)!ViaLet(9)>>;
          I(p) == INSTANCE Higher WITH Op <- LAMBDA a : <<a, p>>  E == I(4)!Passed;
          Op(a) == <<a, v>>  INSTANCE Higher  E == Passed;
          I == INSTANCE Base WITH c <- 4  F(G(_)) == G(5)  E == F(I!Use);
          New == <<v, v, v>>  E == Use(4); Both
          New == <<v>>  I == INSTANCE Base WITH v <- 4  E == <<I!Both, I!Use(5)>>; Both
          New == <<c>>  I == INSTANCE Base WITH c <- 4  E == <<v, I!Use(5)>>; Both
          New == 7  I == INSTANCE Base WITH c <- <<c>>  E == I!Use(c); c
          CONSTANT Op(_)  New(a) == <<a, c>>  I == INSTANCE Higher  E == <<v, I!Passed>>; Op
          INSTANCE Middle WITH m <- v  New == 4  E == <<v, Nested, Outer>>; Nested
          """)
  void instances_and_overrides_have_the_same_meaning_as_in_tlc(
      String text, @Nullable String replaced) throws Exception {
    write(
        "Base",
        "CONSTANT c",
        "VARIABLE v",
        "Both == <<c, v>>",
        "Use(a) == LET b == <<a>> IN <<b, Both>>");
    write(
        "Middle",
        "VARIABLE m",
        "B(q) == INSTANCE Base WITH c <- q, v <- m",
        "Nested == B(3)!Use(m)",
        "Outer == <<Nested>>");
    write("Unnamed", "CONSTANT u", "INSTANCE Base WITH c <- u, v <- <<u>>");
    write("Hidden", "CONSTANT h", "LOCAL INSTANCE Unnamed WITH u <- h", "Shown == Use(3)");
    write(
        "Free",
        "Twice(a) == <<a, a>>",
        "Fixed == INSTANCE Unnamed WITH u <- 3",
        "ViaLet(a) == LET J == INSTANCE Unnamed WITH u <- a IN J!Both");
    write("Higher", "CONSTANT Op(_)", "LOCAL Apply(G(_)) == G(3)", "Passed == Op(Apply(Op))");
    write("Root", "EXTENDS Base", text, "Init == v = 2", "Next == v' = v");
    String constants =
        ("c".equals(replaced) ? "" : "c = 1 ") + (replaced == null ? "" : replaced + " <- New");
    ModuleTree tree = parse(replaced == null ? Map.of() : Map.of(replaced, "New"));
    String value =
        ExpandedTermPrinter.of(definition(tree, "E").body())
            .replace("TUPLE(", "<<")
            .replace(")", ">>")
            .replace('c', '1')
            .replace('v', '2');
    try (Spec spec =
        Spec.load(
            new SpecSource(
                "Root", List.of(folder), "test", "INIT Init NEXT Next CONSTANTS " + constants))) {
      assertThat(value).isEqualTo(spec.evaluate("E", spec.initialStates().getFirst()).toString());
    }
  }

  /**
   * TLC behaves differently in this case: it evaluates a substituted operator under the instance's
   * substitutions.
   */
  @Test
  void a_substituted_operator_keeps_the_meaning_of_its_names() throws Exception {
    write("Base", "CONSTANT c");
    write("Higher", "EXTENDS Base", "CONSTANT Op(_)", "Use == Op(c)");
    write(
        "Root",
        "EXTENDS Base",
        "CONSTANT Op(_)",
        "New(a) == <<a, c>>",
        "I == INSTANCE Higher WITH c <- 4");
    assertThat(ExpandedTermPrinter.of(definition(parse(Map.of("Op", "New")), "I!Use").body()))
        .isEqualTo("TUPLE(4, c)");
  }

  @Test
  void each_use_of_a_definition_under_one_substitution_is_the_same_object() throws Exception {
    write(
        "Base",
        "CONSTANT c",
        "ASSUME Known == c",
        "A == c",
        "B == A",
        "C == Known",
        "D == LET d == c IN d");
    write(
        "Root",
        "I(p) == INSTANCE Base WITH c <- p",
        "INSTANCE Base WITH c <- 1",
        "J == INSTANCE Base WITH c <- 2",
        "E == I(2)!A",
        "F == I(3)!Known",
        "G == J!D!:!d",
        "Old == 1",
        "New == 2",
        "H == Old");
    ModuleTree tree = parse(Map.of("Old", "New"));
    Map.of("I!B", "I!A", "E", "I!A", "B", "A", "I!C", "I!Known", "F", "I!Known", "H", "Old")
        .forEach(
            (user, used) ->
                assertThat(((Term.Call) definition(tree, user).body()).definition())
                    .isSameAs(definition(tree, used))
                    .hasToString(used));
    assertThat(unfolded("F")).isEqualTo("3");
    assertThat(unfolded("G")).isEqualTo("<the name of a subexpression>");
    assertThat(tree.assumptions()).isEmpty();
  }

  @Test
  void declarations_and_statements_are_listed_once_and_in_source_order() throws Exception {
    write(
        "Base",
        "CONSTANTS z, a, F(_), gone",
        "VARIABLES y, b",
        "ASSUME Named == z = (* why *)",
        "  a",
        "LEMMA F(1)");
    write("Left", "EXTENDS Base");
    write(
        "Root",
        "EXTENDS Left, Base",
        "CONSTANT k",
        "ASSUME k",
        "One == 1",
        "THEOREM ASSUME NEW n(_) PROVE n(1)");
    ModuleTree tree = parse(Map.of("gone", "One"));
    assertThat(tree.constants()).containsExactly("z", "a", "k");
    assertThat(tree.variables()).containsExactly("y", "b");
    assertThat(tree.assumptions())
        .map(each -> each.place() + " " + each.text())
        .containsExactly("Base.tla:4:1 z = a", "Root.tla:4:1 k");
    assertThat(tree.theorems())
        .map(ModuleTree.Statement::formula)
        .containsExactly(
            new Term.Unsupported("the constant operator F", new Place("Base", 6, 7), true),
            new Term.Unsupported(
                "NEW for anything but a constant value", new Place("Root", 6, 16)));
  }

  @Test
  void only_the_standard_modules_have_built_in_operators() throws Exception {
    write(
        "Root",
        "a + b == b",
        "Len(s) == s",
        "N == INSTANCE Naturals",
        "E == {Len(1 + 2), N!+(1, 2)}");
    assertThat(unfolded("E")).isEqualTo("SET(2, PLUS(1, 2))");
    write("Naturals", "a + b == a");
    assertThat(unfolded("E"))
        .isEqualTo("SET(2, <the operator + of a module Naturals that TLC evaluates in Java>)");
  }

  @ParameterizedTest
  @CsvSource({
    "public Object Size(), SET(1)",
    "public static Object create(), SET(1)",
    "public static Object Size(), SET(<the operator Size of a module Stock that TLC evaluates in"
        + " Java>)"
  })
  void a_class_with_the_name_of_a_module_matters_only_if_it_has_an_operator(
      String method, String expected) throws Exception {
    write("Stock", "Size == 1");
    write("Root", "INSTANCE Stock", "E == {Size}");
    Path code =
        Files.writeString(
            folder.resolve("Stock.java"), "public class Stock { " + method + " { return 2; } }");
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, code.toString()))
        .isZero();

    assertThat(unfolded("E")).isEqualTo(expected);
  }

  @Test
  void a_class_in_a_package_is_ignored_beside_its_module() throws Exception {
    write("Root", "Size == 1", "E == {Size}");
    Path code = Files.writeString(folder.resolve("Root.java"), "package app; class Root {}");
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, code.toString()))
        .isZero();

    assertThat(unfolded("E")).isEqualTo("SET(1)");
  }

  @Test
  void an_override_that_uses_what_it_replaces_is_unsupported() throws Exception {
    write("Root", "Old == 1", "New == {Old}");
    assertThat(ExpandedTermPrinter.of(definition(parse(Map.of("Old", "New")), "Old").body()))
        .isEqualTo("SET(<the recursive override of Old>)");
  }

  @ParameterizedTest
  @CsvSource({
    "Z, A, no constant and no definition Z",
    "A, Z, no definition Z",
    "A, A, itself replaced",
    "A, F, parameters differ",
    "c, A, depends on variables"
  })
  void an_invalid_override_is_rejected(String name, String other, String reason) throws Exception {
    write("Root", "CONSTANT c", "VARIABLE v", "A == v", "F(a) == a");
    assertThatThrownBy(() -> parse(Map.of(name, other)))
        .isInstanceOf(SpecException.class)
        .hasMessageContaining(reason);
  }

  @ParameterizedTest
  @CsvSource({
    "E == ), does not parse",
    "E == z, Unknown operator",
    "EXTENDS Gone, no Gone.tla",
    "VARIABLE v ASSUME v, Level error"
  })
  void an_invalid_module_is_rejected_with_its_line(String text, String reason) throws Exception {
    write("Root", text);
    assertThatThrownBy(() -> parse(Map.of()))
        .hasMessageContaining(reason)
        .isInstanceOfSatisfying(SpecException.class, e -> assertThat(e.line()).isEqualTo(2));
  }

  @Test
  void a_missing_module_is_rejected() {
    assertThatThrownBy(() -> parse(Map.of())).hasMessage("there is no module Root in " + folder);
  }

  private void write(String module, String... lines) {
    TestSpecs.writeModule(folder, module, String.join("\n", lines));
  }

  private ModuleTree parse(Map<String, String> overrides) throws SpecException {
    return ModuleTrees.parse("Root", List.of(folder), overrides);
  }

  private String unfolded(String name) throws SpecException {
    return ExpandedTermPrinter.of(definition(parse(Map.of()), name).body());
  }

  private static Definition definition(ModuleTree tree, String name) {
    return Objects.requireNonNull(tree.definitions().get(name), name);
  }
}
