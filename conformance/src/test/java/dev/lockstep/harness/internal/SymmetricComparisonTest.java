package dev.lockstep.harness.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.commitment.twophasecommit.Coordinator;
import dev.lockstep.commitment.twophasecommit.Message;
import dev.lockstep.commitment.twophasecommit.Participant;
import dev.lockstep.conformance.Cluster;
import dev.lockstep.conformance.Comparison;
import dev.lockstep.conformance.ComparisonOptions;
import dev.lockstep.conformance.ComparisonReport;
import dev.lockstep.conformance.Constants;
import dev.lockstep.conformance.Divergence;
import dev.lockstep.conformance.Transition;
import dev.lockstep.conformance.World;
import dev.lockstep.conformance.internal.commitment.twophasecommit.TwoPhaseCommitBinding;
import dev.lockstep.core.NodeId;
import dev.lockstep.core.Step;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.check.Checker;
import dev.lockstep.tlc.internal.settings.CheckOptions;
import dev.lockstep.tlc.internal.settings.CheckRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tests the comparison of code and spec for models with a symmetry, a view or constraints. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SymmetricComparisonTest {

  private static final TwoPhaseCommitBinding BINDING = new TwoPhaseCommitBinding();
  private static final Protocol PROTOCOL = Catalog.load().protocol("two-phase-commit");

  private static final String NO_LOSS =
      """
      SPECIFICATION Spec
      CONSTANT RM = {rm1, rm2, rm3}
      CONSTANT LoseMessage <- NeverOf
      CHECK_DEADLOCK FALSE
      """;

  private static final ComparisonOptions EVERY_MEMBER = ComparisonOptions.DEFAULT.withMembers(1);

  private final SpecFiles files = Catalog.load().extract(PROTOCOL);
  private Spec whole;
  private Spec symmetric;
  private Collection<NodeId> rm;

  @BeforeAll
  void load() throws Exception {
    whole = Spec.load(source(NO_LOSS));
    symmetric = Spec.load(source(NO_LOSS + "SYMMETRY Symmetry\n"));
    rm = new Constants(whole.constants()).nodes("RM");
  }

  @AfterAll
  void close() {
    whole.close();
    symmetric.close();
    files.close();
  }

  private SpecSource source(String config) {
    return new SpecSource("MCTwoPhaseCommit", List.of(files.directory()), "the test's", config);
  }

  @Test
  @Tag("ci")
  void one_world_of_each_symmetry_class_and_a_sample_of_the_others_are_compared() throws Exception {
    ComparisonReport all =
        compare(whole, TwoPhaseCommitBinding.cluster(rm), ComparisonOptions.DEFAULT);
    ComparisonReport classes =
        compare(symmetric, TwoPhaseCommitBinding.cluster(rm), ComparisonOptions.DEFAULT);
    assertThat(all.verdict()).isEqualTo(Verdict.HOLDS);
    assertThat(classes.verdict()).isEqualTo(Verdict.HOLDS);
    assertThat(classes.symmetric()).isTrue();
    assertThat(classes.states()).isEqualTo(classes.worlds());
    assertThat(classes.states()).isBetween(all.states() / 6, all.states() / 3);
    assertThat(classes.members()).isBetween(1L, (all.states() - classes.states()) / 4);
    assertThat(classes.actions()).containsOnlyKeys(all.actions().keySet());
    ComparisonReport checked = compare(symmetric, TwoPhaseCommitBinding.cluster(rm), EVERY_MEMBER);
    assertThat(checked.states() + checked.members()).isEqualTo(all.states());
  }

  @Test
  void worlds_that_differ_only_by_names_are_in_one_class() throws Exception {
    Cluster<Message> cluster = TwoPhaseCommitBinding.cluster(rm).without(List.of("LoseMessage"));
    WorldFingerprinter<Message> identities =
        new WorldFingerprinter<>(cluster.nodes(), symmetric.reduction().permutations());
    Set<World<Message>> worlds = new HashSet<>(Set.of(cluster.initial()));
    List<World<Message>> queue = new ArrayList<>(worlds);
    Set<Long> exact = new HashSet<>();
    Set<Long> classes = new HashSet<>();
    for (int i = 0; i < queue.size(); i++) {
      WorldFingerprinter.Identity identity = identities.neighbourhoodOf(queue.get(i)).identity();
      exact.add(identity.exact());
      classes.add(identity.ofClass());
      for (Transition<Message> transition : cluster.transitions(queue.get(i))) {
        if (worlds.add(transition.target())) {
          queue.add(transition.target());
        }
      }
    }
    assertThat(exact).hasSize(worlds.size()).hasSize(5224);
    long asTlcCounts =
        Checker.search(
                source(NO_LOSS + "SYMMETRY Symmetry\n"),
                CheckRequest.builder().options(CheckOptions.deterministic()).build())
            .distinct();
    assertThat(classes).hasSize(Math.toIntExact(asTlcCounts));
  }

  @Test
  void the_report_does_not_depend_on_the_threads() throws Exception {
    ComparisonReport one =
        compare(symmetric, TwoPhaseCommitBinding.cluster(rm), ComparisonOptions.DEFAULT);
    for (int threads = 2; threads <= 4; threads++) {
      assertThat(
              compare(
                  symmetric,
                  TwoPhaseCommitBinding.cluster(rm),
                  ComparisonOptions.DEFAULT.withThreads(threads)))
          .usingRecursiveComparison()
          .ignoringFields("elapsed", "threads")
          .isEqualTo(one);
    }
  }

  /**
   * Returns a cluster whose coordinator sends Commit to the participant {@code refuses} after it
   * has aborted, but only if exactly the participants {@code voted} have prepared.
   */
  private Cluster<Message> asymmetric(String refuses, String... voted) {
    Set<NodeId> votes = new TreeSet<>();
    List.of(voted).forEach(name -> votes.add(new NodeId(name)));
    return TwoPhaseCommitBinding.cluster(
        rm,
        new Coordinator(rm) {
          @Override
          protected Step<State, Message> tmRcvAborted(State state, NodeId r) {
            Step<State, Message> step = super.tmRcvAborted(state, r);
            return r.name().equals(refuses) && state.tmPrepared().equals(votes)
                ? new Step<>(step.action(), step.state(), List.of(new Message.Commit(r)))
                : step;
          }
        },
        Participant::new);
  }

  @Test
  void asymmetric_code_is_found_when_its_special_names_are_explored() throws Exception {
    ComparisonReport report = compare(symmetric, asymmetric("rm3", "rm1", "rm2"), EVERY_MEMBER);
    assertThat(report.verdict()).isEqualTo(Verdict.VIOLATED);
    assertThat(report.divergence().orElseThrow().kind()).isEqualTo(Divergence.Kind.OTHER_STATE);
  }

  @Test
  @Tag("ci")
  void a_fault_outside_the_representative_of_a_class_is_found_by_checking_its_members()
      throws Exception {
    Cluster<Message> wrong = asymmetric("rm1", "rm2", "rm3");
    ComparisonReport unchecked =
        compare(symmetric, wrong, ComparisonOptions.DEFAULT.withMembers(Integer.MAX_VALUE));
    assertThat(unchecked.verdict()).isEqualTo(Verdict.HOLDS);
    ComparisonReport checked = compare(symmetric, wrong, EVERY_MEMBER);
    assertThat(checked.verdict()).isEqualTo(Verdict.VIOLATED);
    Divergence divergence = checked.divergence().orElseThrow();
    assertThat(divergence.action().orElseThrow()).hasToString("TMRcvAborted(rm1)");
    assertThat(divergence.length())
        .isEqualTo(
            compare(whole, wrong, ComparisonOptions.DEFAULT).divergence().orElseThrow().length());
  }

  @Test
  @Tag("ci")
  void states_outside_a_constraint_are_explored_in_neither_code_nor_spec() throws Exception {
    for (String symmetry : List.of("", "SYMMETRY Symmetry\n")) {
      SpecSource bounded = source(NO_LOSS + symmetry + "CONSTRAINT RMsUp\n");
      try (Spec spec = Spec.load(bounded)) {
        ComparisonReport report =
            compare(spec, TwoPhaseCommitBinding.cluster(rm), ComparisonOptions.DEFAULT);
        assertThat(report.verdict()).isEqualTo(Verdict.HOLDS);
        assertThat(report.states())
            .isEqualTo(
                Checker.search(
                        bounded,
                        CheckRequest.builder().options(CheckOptions.deterministic()).build())
                    .distinct())
            .isLessThan(5224);
      }
    }
  }

  @Test
  void a_view_or_an_action_constraint_is_rejected_with_advice() throws Exception {
    for (String line : List.of("VIEW vars", "ACTION_CONSTRAINT TypeOK")) {
      try (Spec reduced = Spec.load(source(NO_LOSS + line + "\n"))) {
        assertThatThrownBy(
                () ->
                    compare(reduced, TwoPhaseCommitBinding.cluster(rm), ComparisonOptions.DEFAULT))
            .isInstanceOf(SpecException.class)
            .hasMessageContaining(line.substring(0, line.indexOf(' ')))
            .hasMessageContaining("Put bounds in a CONSTRAINT");
      }
    }
  }

  private static ComparisonReport compare(
      Spec spec, Cluster<Message> cluster, ComparisonOptions options) throws Exception {
    return Comparison.run(spec, BINDING, cluster.without(List.of("LoseMessage")), options);
  }
}
