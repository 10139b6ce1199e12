package dev.lockstep.harness.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.conformance.Binding;
import dev.lockstep.conformance.Cluster;
import dev.lockstep.conformance.Comparison;
import dev.lockstep.conformance.ComparisonOptions;
import dev.lockstep.conformance.ComparisonReport;
import dev.lockstep.conformance.Constants;
import dev.lockstep.conformance.MessageBag;
import dev.lockstep.conformance.MessageSet;
import dev.lockstep.conformance.Network;
import dev.lockstep.conformance.Variables;
import dev.lockstep.conformance.World;
import dev.lockstep.core.Action;
import dev.lockstep.core.Composed;
import dev.lockstep.core.Core;
import dev.lockstep.core.NodeId;
import dev.lockstep.core.Step;
import dev.lockstep.kit.internal.Budget;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests code whose equal states differ in their content. */
class HiddenContentTest {

  private static final NodeId NODE = new NodeId("n");
  private static final NodeId A = new NodeId("a");
  private static final NodeId B = new NodeId("b");

  private static final String MODULE =
      """
      ---- MODULE M ----
      EXTENDS TLC
      CONSTANT Name
      VARIABLE x
      Init == x = {}
      Add(v) == v \\notin x /\\ x' = x \\cup {v}
      Remove(v) == v \\in x /\\ x' = x \\ {v}
      Next == \\E v \\in Name : Add(v) \\/ Remove(v)
      Names == Permutations(Name)
      ====
      """;

  private static final List<Spec> SPECS = new ArrayList<>();

  @BeforeAll
  static void load(@TempDir Path folder) throws Exception {
    Path module = Files.writeString(folder.resolve("M.tla"), MODULE);
    for (String symmetry : List.of("", "SYMMETRY Names")) {
      String config = "CONSTANT Name = {a, b}\nINIT Init\nNEXT Next\n" + symmetry;
      Path file = Files.writeString(folder.resolve("M.cfg"), config);
      SPECS.add(Spec.load(SpecSource.ofFiles(module, file, List.of())));
    }
  }

  @AfterAll
  static void close() {
    SPECS.forEach(Spec::close);
  }

  @Test
  void a_fault_in_one_order_of_a_set_is_found() throws Exception {
    assertVerdict(ordered(set -> List.copyOf(set).equals(List.of(B, A))), Verdict.VIOLATED);
  }

  @Test
  void a_set_whose_order_is_irrelevant_holds() throws Exception {
    assertVerdict(ordered(set -> false), Verdict.HOLDS);
    ComparisonReport report = compare(ordered(set -> false), ComparisonOptions.DEFAULT);
    assertThat(List.of(report.states(), report.edges(), report.worlds()))
        .containsExactly(4L, 8L, 5L);
  }

  private static Code<Set<NodeId>> ordered(Predicate<Set<NodeId>> fails) {
    return new Code<>(Set.of(), HiddenContentTest::toggled, set -> set, fails);
  }

  @Test
  void a_fault_in_one_order_of_a_map_is_found() throws Exception {
    assertVerdict(
        new Code<Map<NodeId, Integer>>(
            Map.of(),
            (map, name) -> {
              Map<NodeId, Integer> changed = new LinkedHashMap<>(map);
              changed.compute(name, (key, old) -> old == null ? 1 : null);
              return changed;
            },
            Map::keySet,
            map -> List.copyOf(map.keySet()).equals(List.of(B, A))),
        Verdict.VIOLATED);
  }

  private record Counted(Set<NodeId> names, int steps) {
    @Override
    public final boolean equals(@Nullable Object other) {
      return other instanceof Counted that && names.equals(that.names);
    }

    @Override
    public int hashCode() {
      return names.hashCode();
    }
  }

  private static Code<Counted> counted(int max, Predicate<Counted> fails) {
    return new Code<>(
        new Counted(Set.of(), 0),
        (state, name) ->
            new Counted(
                new TreeSet<>(toggled(state.names(), name)), Math.min(state.steps() + 1, max)),
        Counted::names,
        fails);
  }

  @Test
  void a_fault_that_depends_on_an_ignored_component_is_found() throws Exception {
    var code = counted(Integer.MAX_VALUE, state -> state.steps() == 50);
    assertVerdict(code, Verdict.VIOLATED);
    assertThat(compare(code, ComparisonOptions.DEFAULT).divergence().orElseThrow().run())
        .hasSize(51);
  }

  @Test
  void an_ignored_component_with_a_bound_holds() throws Exception {
    assertVerdict(counted(20, state -> false), Verdict.HOLDS);
  }

  @Test
  void a_fault_beyond_the_limit_of_the_search_is_inconclusive() throws Exception {
    var code = counted(Integer.MAX_VALUE, state -> state.steps() == 1_000_000);
    assertVerdict(code, Verdict.INCONCLUSIVE);
    ComparisonReport report =
        Comparison.run(SPECS.getFirst(), code, code.cluster(), ComparisonOptions.DEFAULT);
    assertThat(report.reason().orElseThrow().code()).isEqualTo(ResultCode.HIDDEN_CONTENT);
    assertThat(report.exhausted().orElseThrow())
        .isEqualTo(
            "equal states of the code keep differing in the order of a set or in a field that"
                + " equals ignores. If that cannot influence a step, implement Composed and leave"
                + " it out of the content [hidden-content]");
  }

  /** A class with a cached hash code, a cycle of references, and a field that equals ignores. */
  private static final class Cached {
    private final Set<NodeId> names;
    private final Object[] last;
    private int hash;

    Cached(Set<NodeId> names, NodeId last) {
      this.names = new HashSet<>(names);
      this.last = new Object[] {last, this};
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Cached that && names.equals(that.names);
    }

    @Override
    public int hashCode() {
      if (hash == 0) {
        hash = names.hashCode();
      }
      return hash;
    }
  }

  private static Code<Cached> cached(Predicate<Cached> fails) {
    return new Code<>(
        new Cached(Set.of(), A),
        (state, name) -> new Cached(toggled(state.names, name), name),
        state -> state.names,
        fails);
  }

  @Test
  void the_fields_of_a_class_are_compared() throws Exception {
    assertVerdict(cached(state -> false), Verdict.HOLDS);
    assertVerdict(
        cached(state -> state.names.isEmpty() && state.last[0].equals(B)), Verdict.VIOLATED);
  }

  /** A state with a component that equals ignores. */
  private record Extended(Set<NodeId> names, Object extra) {
    static final Object FIRST = new Object();
    static final Object SECOND = new Object();

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Extended that && names.equals(that.names);
    }

    @Override
    public int hashCode() {
      return names.hashCode();
    }
  }

  private static Code<Extended> extended(
      Object initial, BiFunction<Object, NodeId, Object> next, Predicate<Extended> fails) {
    return new Code<>(
        new Extended(Set.of(), initial),
        (state, name) ->
            new Extended(
                new TreeSet<>(toggled(state.names(), name)), next.apply(state.extra(), name)),
        Extended::names,
        fails);
  }

  @Test
  void locks_loggers_and_memoized_values_do_not_keep_states_apart() throws Exception {
    List<Supplier<Object>> extras =
        List.of(
            Object::new,
            ReentrantLock::new,
            ReentrantReadWriteLock::new,
            () -> System.getLogger("test"),
            Logger::getAnonymousLogger,
            AtomicReference::new);
    for (Supplier<Object> extra : extras) {
      assertVerdict(
          extended(extra.get(), (old, name) -> extra.get(), state -> false), Verdict.HOLDS);
    }
  }

  @Test
  void a_fault_that_depends_on_a_constant_object_is_found() throws Exception {
    assertVerdict(
        extended(
            Extended.FIRST,
            (old, name) -> name.equals(A) ? Extended.FIRST : Extended.SECOND,
            state -> state.names().isEmpty() && state.extra().equals(Extended.SECOND)),
        Verdict.VIOLATED);
  }

  /** An empty list with a private counter that has no bound, and a field that it exposes. */
  private static final class Versioned extends AbstractList<NodeId> {
    private final int version;
    private final NodeId last;

    Versioned(int version, NodeId last) {
      this.version = version;
      this.last = last;
    }

    static Object next(Object old, NodeId name) {
      return new Versioned(((Versioned) old).version + 1, name);
    }

    NodeId last() {
      return last;
    }

    @Override
    public NodeId get(int index) {
      throw new IndexOutOfBoundsException(index);
    }

    @Override
    public int size() {
      return 0;
    }
  }

  @Test
  void the_content_of_a_collection_is_what_it_exposes() throws Exception {
    assertVerdict(extended(new Versioned(0, A), Versioned::next, state -> false), Verdict.HOLDS);
    assertVerdict(
        extended(
            new Versioned(0, A),
            Versioned::next,
            state -> state.names().isEmpty() && ((Versioned) state.extra()).last().equals(B)),
        Verdict.VIOLATED);
  }

  /** A network that never delivers, and that lists its messages in the order of their sending. */
  private record Archive(Set<Note> all) implements Network<Note> {
    @Override
    public List<Note> messages() {
      return List.copyOf(all);
    }

    @Override
    public List<Delivery<Note>> deliveries() {
      return List.of();
    }

    @Override
    public Network<Note> receive(Delivery<Note> delivery) {
      return this;
    }

    @Override
    public Network<Note> send(NodeId from, List<Note> messages) {
      Set<Note> more = new LinkedHashSet<>(all);
      more.addAll(messages);
      return new Archive(more);
    }

    @Override
    public List<Fault<Note>> faults() {
      return List.of();
    }
  }

  @Test
  void equal_networks_may_list_their_messages_in_different_orders() throws Exception {
    var code =
        new Code<Set<NodeId>>(
            Set.of(),
            (set, name) -> new TreeSet<>(toggled(set, name)),
            set -> set,
            set -> false,
            new Archive(Set.of()),
            action -> List.of(new Note(action.arguments().contains(A) ? 1 : 2, false)));
    assertThat(compare(code, ComparisonOptions.DEFAULT).verdict()).isEqualTo(Verdict.HOLDS);
  }

  private record Declared(Set<NodeId> content, int steps) implements Composed {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Declared that && content.equals(that.content);
    }

    @Override
    public int hashCode() {
      return content.hashCode();
    }
  }

  @Test
  void a_composed_value_has_only_the_content_that_it_declares() throws Exception {
    assertVerdict(
        new Code<>(
            new Declared(Set.of(), 0),
            (state, name) -> new Declared(toggled(state.content(), name), state.steps() + 1),
            Declared::content,
            state -> state.steps() < 0),
        Verdict.HOLDS);
  }

  private record Note(int number, boolean isFatal) implements Comparable<Note> {
    @Override
    public int compareTo(Note other) {
      return Integer.compare(number, other.number);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Note that && number == that.number;
    }

    @Override
    public int hashCode() {
      return number;
    }
  }

  @Test
  void a_message_is_delivered_although_an_equal_one_was_in_flight() throws Exception {
    Function<Note, List<NodeId>> recipients = note -> List.of(NODE);
    for (Network<Note> network :
        List.of(MessageSet.to(recipients), MessageBag.to(recipients).keeping(note -> true))) {
      for (boolean isFaulty : List.of(true, false)) {
        assertVerdict(
            new Code<Set<NodeId>>(
                Set.of(),
                (set, name) -> new TreeSet<>(toggled(set, name)),
                set -> set,
                set -> false,
                network,
                action -> List.of(new Note(0, isFaulty && action.name().equals("Remove")))),
            isFaulty ? Verdict.VIOLATED : Verdict.HOLDS);
      }
    }
  }

  @Test
  void a_resumed_comparison_finds_a_fault_behind_its_checkpoint(@TempDir Path folder)
      throws Exception {
    var code = counted(Integer.MAX_VALUE, state -> state.steps() == 50);
    Path file = folder.resolve("checkpoint.json");
    ComparisonOptions saving = ComparisonOptions.DEFAULT.withCheckpoint(file);
    // The first search takes four polls, so the last of these stops falls into the second.
    for (int polls : List.of(3, 10)) {
      int[] left = {polls};
      assertThat(compare(code, saving.withStop(() -> left[0]-- <= 0)).verdict())
          .isEqualTo(Verdict.INCONCLUSIVE);
      assertThat(compare(code, saving.withResume(Checkpoint.read(file))).verdict())
          .isEqualTo(Verdict.VIOLATED);
    }
  }

  private static Set<NodeId> toggled(Set<NodeId> names, NodeId name) {
    Set<NodeId> changed = new LinkedHashSet<>(names);
    if (!changed.remove(name)) {
      changed.add(name);
    }
    return Collections.unmodifiableSet(changed);
  }

  /** Compares the code without and with symmetry, and explores it alone. */
  private static void assertVerdict(Code<?> code, Verdict expected) throws Exception {
    for (Spec spec : SPECS) {
      ComparisonOptions options = ComparisonOptions.DEFAULT.withMembers(1);
      assertThat(Comparison.run(spec, code, code.cluster(), options).verdict()).isEqualTo(expected);
    }
    ExplorationReport alone =
        Exploration.run(
            SPECS.getFirst(), code, code.cluster(), List.of(), new HashSet<>(), Budget.UNLIMITED);
    assertThat(alone.verdict()).isEqualTo(expected);
  }

  private static ComparisonReport compare(Code<?> code, ComparisonOptions options)
      throws Exception {
    return Comparison.run(SPECS.getFirst(), code, code.cluster(), options);
  }

  /** One node that adds and removes names, and that throws in the states in which it fails. */
  private record Code<S>(
      S initial,
      BiFunction<S, NodeId, S> toggle,
      Function<S, Set<NodeId>> x,
      Predicate<S> fails,
      Network<Note> network,
      Function<Action, List<Note>> sent)
      implements Core<S, NodeId, Note>, Binding<Note> {

    Code(
        S initial,
        BiFunction<S, NodeId, S> toggle,
        Function<S, Set<NodeId>> x,
        Predicate<S> fails) {
      this(initial, toggle, x, fails, MessageSet.<Note>to(note -> List.of()), action -> List.of());
    }

    @Override
    public List<NodeId> localInputs(S state) {
      return List.of(A, B);
    }

    @Override
    public NodeId delivery(Note note) {
      if (note.isFatal()) {
        throw new IllegalStateException("a fault");
      }
      return NODE;
    }

    @Override
    public Optional<Step<S, Note>> step(S state, NodeId name) {
      if (name.equals(NODE)) {
        return Optional.empty();
      }
      if (fails.test(state)) {
        throw new IllegalStateException("a fault");
      }
      Action action = Action.of(x.apply(state).contains(name) ? "Remove" : "Add", name);
      return Optional.of(new Step<>(action, toggle.apply(state, name), sent.apply(action)));
    }

    @Override
    public String protocol() {
      return "test";
    }

    Cluster<Note> cluster() {
      return Cluster.on(network).node(NODE, this).build();
    }

    @Override
    public Cluster<Note> cluster(Constants constants) {
      return cluster();
    }

    @Override
    @SuppressWarnings("unchecked") // the only node has states of type S
    public SequencedMap<String, Function<World<Note>, Object>> variables() {
      return new Variables<Note>()
          .variable("x", world -> x.apply((S) world.status(NODE).held()))
          .build();
    }
  }
}
