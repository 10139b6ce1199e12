package dev.lockstep.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.Model;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.conformance.internal.time.lamportclock.LamportClockBinding;
import dev.lockstep.conformance.internal.time.lamportclock.LamportClockBinding.ClockOf;
import dev.lockstep.core.NodeId;
import dev.lockstep.core.Step;
import dev.lockstep.harness.internal.Limits;
import dev.lockstep.harness.internal.LoadedModel;
import dev.lockstep.kit.internal.Budget;
import dev.lockstep.time.lamportclock.LamportClock;
import dev.lockstep.time.lamportclock.Message;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the guards of an {@code MC} module bound the code, so that they need no copy in Java.
 */
class ModelBoundsTest {

  private static final Protocol PROTOCOL = Catalog.load().protocol("lamport-clock");
  private static final Model SMALL = PROTOCOL.model("small");

  /** The value of {@code MaxClock} in the model {@code small}. */
  private static final int MAX_CLOCK = 2;

  @Test
  void a_cluster_without_bounds_has_the_states_of_the_model() throws Exception {
    ComparisonReport report = compare(process -> unbounded(process, LamportClock::new));

    assertThat(report.verdict()).isEqualTo(Verdict.HOLDS);
    assertThat(report.states()).isEqualTo(SMALL.distinct().orElseThrow());
  }

  @Test
  void the_bounds_of_a_model_replace_those_of_simulations() throws Exception {
    ComparisonReport report =
        compare(process -> LamportClockBinding.cluster(process, 1, LamportClock::new));

    assertThat(report.verdict()).isEqualTo(Verdict.HOLDS);
    assertThat(report.states()).isEqualTo(SMALL.distinct().orElseThrow());
  }

  @Test
  void a_constraint_replaces_the_bounds_of_simulations(@TempDir Path directory) throws Exception {
    Files.writeString(
        directory.resolve("Constrained.tla"),
        """
        ---- MODULE Constrained ----
        EXTENDS LamportClock
        Low == \\A p \\in Process : clock[p] <= 2
        ====
        """);
    try (SpecFiles files = Catalog.load().extract(PROTOCOL)) {
      List<Path> path = new ArrayList<>(files.model(SMALL).directories());
      path.addFirst(directory);
      String config = "INIT Init NEXT Next CONSTANT Process = {p1, p2, p3} CONSTRAINT Low";
      SpecSource source = new SpecSource("Constrained", path, "Constrained.cfg", config);
      try (LoadedModel<Message> loaded =
          LoadedModel.load(files, source, SMALL, new LamportClockBinding())) {
        Cluster<Message> code =
            LamportClockBinding.cluster(loaded.constants().nodes("Process"), 1, LamportClock::new);

        ComparisonReport report =
            loaded.compare(loaded.restrict(code), Budget.UNLIMITED, 2).comparison();

        assertThat(report.verdict()).isEqualTo(Verdict.HOLDS);
        assertThat(report.states()).isEqualTo(SMALL.distinct().orElseThrow());
      }
    }
  }

  @Test
  void a_replacement_in_a_comment_does_not_disable_an_action() throws Exception {
    try (SpecFiles files = Catalog.load().extract(PROTOCOL)) {
      SpecSource small = files.model(SMALL);
      String config = small.config() + "(* (* nested *)\n Tick <- Never *) \\* Send <- Never\n";
      SpecSource source = new SpecSource(small.module(), small.directories(), "My.cfg", config);
      try (LoadedModel<Message> loaded =
          LoadedModel.load(files, source, SMALL, new LamportClockBinding())) {
        assertThat(loaded.cluster().leftOut()).isEmpty();
      }
    }
  }

  @Test
  void a_cluster_keeps_its_explicit_bounds() throws Exception {
    Limits<Message> noTicks = (world, action) -> !action.name().equals("Tick");

    ComparisonReport report =
        compare(process -> unbounded(process, LamportClock::new).bounded(noTicks));

    assertThat(report.divergence().map(Divergence::kind)).contains(Divergence.Kind.NOT_TAKEN);
  }

  @Test
  void a_bound_does_not_hide_a_step_that_the_protocol_forbids() throws Exception {
    ComparisonReport report = compare(process -> unbounded(process, WritesToItselfAtTheBound::new));

    Divergence divergence = report.divergence().orElseThrow();
    assertThat(divergence.kind()).isEqualTo(Divergence.Kind.NOT_ALLOWED);
    assertThat(divergence.action().orElseThrow()).hasToString("Send(p1, p1)");
  }

  @Test
  void a_cluster_is_usable_after_its_model_is_closed() throws Exception {
    Cluster<Message> cluster;
    List<Transition<Message>> first;
    try (SpecFiles files = Catalog.load().extract(PROTOCOL);
        LoadedModel<Message> loaded = LoadedModel.load(files, SMALL, new LamportClockBinding())) {
      cluster = loaded.cluster();
      first = cluster.transitions(cluster.initial());
    }

    assertThat(cluster.transitions(cluster.initial())).isNotEmpty().isEqualTo(first);
  }

  private static ComparisonReport compare(Function<Collection<NodeId>, Cluster<Message>> code)
      throws Exception {
    try (SpecFiles files = Catalog.load().extract(PROTOCOL);
        LoadedModel<Message> loaded = LoadedModel.load(files, SMALL, new LamportClockBinding())) {
      Cluster<Message> cluster = loaded.restrict(code.apply(loaded.constants().nodes("Process")));
      return loaded.compare(cluster, Budget.UNLIMITED, 2).comparison();
    }
  }

  private static Cluster<Message> unbounded(Collection<NodeId> process, ClockOf clock) {
    Cluster.Builder<Message> cluster =
        Cluster.on(MessageSet.to((Message message) -> List.of(message.to())).consuming());
    process.forEach(p -> cluster.node(p, clock.create(p, process)));
    return cluster.build();
  }

  private static final class WritesToItselfAtTheBound extends LamportClock {

    private final Input toItself;
    private final NodeId p;

    WritesToItselfAtTheBound(NodeId p, Collection<NodeId> process) {
      super(p, process);
      this.p = p;
      this.toItself = new Input.Send(p);
    }

    @Override
    public List<Input> localInputs(State state) {
      List<Input> inputs = new ArrayList<>(super.localInputs(state));
      inputs.add(toItself);
      return inputs;
    }

    @Override
    public Optional<Step<State, Message>> step(State state, Input input) {
      return input.equals(toItself) && state.clock() == MAX_CLOCK
          ? Optional.of(send(state, p))
          : super.step(state, input);
    }
  }
}
