package dev.lockstep.prover.internal.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.catalog.internal.Breakable;
import dev.lockstep.catalog.internal.PinnedProof;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.prover.internal.proof.Obligation;
import dev.lockstep.prover.internal.proof.ProofObligations;
import dev.lockstep.prover.internal.solver.SmtSolver;
import dev.lockstep.prover.internal.tactic.AttemptPortfolio;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("protocol")
final class CatalogProofsTest {

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("dev.lockstep.prover.internal.run.CatalogProofs#toProve")
  void the_theorems_are_proved(String protocol) throws Exception {
    try (SpecFiles files = CatalogProofs.files(protocol)) {
      assertProved(ProofSource.of(files), List.of());
    }
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("dev.lockstep.prover.internal.run.CatalogProofs#livenessToProve")
  void liveness_is_proved(String protocol) throws Exception {
    try (SpecFiles files = CatalogProofs.files(protocol)) {
      // The clock of a durable promise never stops in a fair run, so no finite model has one.
      assertProved(
          ProofSource.ofLiveness(files).orElseThrow(),
          protocol.equals("durable-promise")
              ? List.of(ResultCode.INCOMPLETE_CROSS_CHECK)
              : List.of());
    }
  }

  private static void assertProved(ProofSource source, List<ResultCode> warnings) throws Exception {
    try (SmtSolver solver = SmtSolver.bundled()) {
      ProofFindings result =
          new ProofRun(source, CatalogProofs.solving(solver), (what, done, all) -> {}).result();

      assertThat(result.open()).extracting(open -> open.obligation().title()).isEmpty();
      assertThat(result.disagreement()).isEmpty();
      assertThat(result.verdict()).as("%s", result.notes()).isEqualTo(Verdict.HOLDS);
      assertThat(result.warnings()).extracting(Diagnostic::code).isEqualTo(warnings);
      assertThat(result.modelChecks()).isNotEmpty();
    }
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("dev.lockstep.prover.internal.run.CatalogProofs#all")
  @Tag("ci")
  void pinned_summary_matches_the_theorems(String protocol) throws Exception {
    try (SpecFiles files = CatalogProofs.files(protocol)) {
      assertThat(PinnedProof.of(CatalogProofs.CATALOG, files.protocol()))
          .as("`./lockstep pin %s` writes it", protocol)
          .contains(ProofStatements.summary(files, Breakable.of(files)));
    }
  }

  /** The proofs of the stores end at OrderedObject. One of them also checks the step from there. */
  static Stream<String> storeWithOrderedObject() {
    return CatalogProofs.onlyIfLong().filter("cap-register"::equals);
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("storeWithOrderedObject")
  void an_ordered_object_is_linearizable(String protocol) throws Exception {
    Path chapter = Path.of("../../specs", CatalogProofs.CATALOG.protocol(protocol).chapter());
    String config = "OrderedObjectProof.cfg";
    SpecSource spec =
        new SpecSource(
            "OrderedObjectProof",
            List.of(chapter),
            config,
            Files.readString(chapter.resolve(config)));
    try (SmtSolver solver = SmtSolver.bundled()) {
      ProofSource source =
          new ProofSource(
              spec, Map.of(), Optional.of("OrderedObject"), List.of(), ProofSource.Part.MAIN);
      ProofFindings result =
          new ProofRun(source, CatalogProofs.solving(solver), (what, done, all) -> {}).result();

      assertThat(result.open()).extracting(open -> open.obligation().title()).isEmpty();
      assertThat(result.verdict()).as("%s", result.notes()).isEqualTo(Verdict.HOLDS);
      assertThat(result.warnings()).isEmpty();
    }
  }

  static Stream<String> wireProtocols() {
    return CatalogProofs.onlyIfLong()
        .filter(Set.of("two-phase-commit-wire", "raft-wire")::contains);
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("wireProtocols")
  void a_protocol_sends_only_what_its_wire_spec_allows(String protocol) throws Exception {
    try (SpecFiles files = CatalogProofs.files(protocol);
        SmtSolver solver = SmtSolver.bundled()) {
      ProofSource source = ProofSource.onWire(files).orElseThrow();
      ProofFindings result =
          new ProofRun(source, CatalogProofs.solving(solver), (what, done, all) -> {}).result();

      assertThat(result.open()).extracting(open -> open.obligation().title()).isEmpty();
      assertThat(result.verdict()).as("%s", result.notes()).isEqualTo(Verdict.HOLDS);
      assertThat(result.warnings()).isEmpty();
    }
  }

  /**
   * The first mistake is that of the twin {@code raft-without-quorum}. The second lets Raft receive
   * a message that has not left, and the others make RaftWire too strict.
   */
  static Stream<Arguments> mistakesOnTheWire() {
    return wireProtocols().noneMatch("raft-wire"::equals)
        ? Stream.empty()
        : Stream.of(
            Arguments.of("Raft", "> Cardinality(voters)", ">= 0", "P!WinnerIsFirst"),
            Arguments.of("RaftOnWire", "msgs \\ outbox", "msgs", "ResponsesFollowRequests"),
            Arguments.of(
                "RaftWire",
                "\\/ u = term /\\ i \\in At(led, u).voters",
                "\\/ u = term",
                "Wire!Breaks"),
            Arguments.of(
                "LeaderLogs",
                "IF n <= At(logs, own.jump).base",
                "IF n > At(logs, own.jump).base",
                "Wire!TermAt"));
  }

  @ParameterizedTest(name = "{2} in {0}", allowZeroInvocations = true)
  @MethodSource("mistakesOnTheWire")
  void a_mistake_leaves_an_obligation_of_raft_on_the_wire_open(
      String module, String right, String wrong, String subject) throws Exception {
    try (SpecFiles files = CatalogProofs.files("raft-wire");
        SmtSolver solver = SmtSolver.bundled();
        ProverThreadPool worker = new ProverThreadPool(1)) {
      Path file = files.directory().resolve(module + ".tla");
      assertThat(file).content().containsOnlyOnce(right);
      Files.writeString(file, Files.readString(file).replace(right, wrong));
      ProofSource source = ProofSource.onWire(files).orElseThrow();
      AttemptPortfolio portfolio = new AttemptPortfolio(solver, 2, 0);
      Callable<Boolean> isOpen =
          () -> {
            for (Obligation obligation :
                ProofObligations.of(source.parse(), Set.of(), /* useContracts= */ true).all()) {
              if (obligation.subject().equals(subject) && !portfolio.prove(obligation).proved()) {
                return true;
              }
            }
            return false;
          };

      assertThat(ProverThreadPool.await(worker.start(isOpen))).isTrue();
    }
  }
}
