package dev.lockstep.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.lockstep.calls.internal.CallSpec;
import dev.lockstep.calls.internal.CallSpecs;
import dev.lockstep.calls.internal.Outcome;
import dev.lockstep.driver.internal.StepScript;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.spec.ActionCall;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import net.jqwik.api.Arbitraries;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests code against a Java class as the spec, one call at a time. */
// Lockstep calls the methods by reflection, and LinkedList is a second implementation to test.
@SuppressWarnings({"UnusedMethod", "UnusedVariable", "JdkObsolete"})
final class JavaModelTest {
  private static final Design QUEUE = Design.like(ArrayDeque::new);

  private static Result walk(Design design, Supplier<?> drivers) {
    return design.driver(drivers).steps(2_000).walk();
  }

  private static void assertRefused(ThrowingCallable call, String... parts) {
    assertThatIllegalArgumentException().isThrownBy(call).withMessageContainingAll(parts);
  }

  /** A ring buffer that forgets to unwrap its elements when it grows. */
  static class Ring {
    private Integer[] items = new Integer[4];
    private int head;
    private int size;

    boolean offer(int item) {
      if (size == items.length) {
        items = Arrays.copyOf(items, 2 * size);
      }
      items[(head + size++) % items.length] = item;
      return true;
    }

    @Nullable Integer poll() {
      if (size == 0) {
        return null;
      }
      Integer item = items[head];
      head = (head + 1) % items.length;
      size--;
      return item;
    }
  }

  @Test
  void a_failing_walk_is_shrunk_and_can_be_pasted() {
    Result result = QUEUE.walk(Ring::new);

    result.assertViolated();
    String text = result.toString();
    assertThat(text)
        .contains(
            " calls, seed 0)", "The code differs from the model at poll", "poll can only return");
    assertThat(result.report().orElseThrow()).content().contains("differs from the model at poll");
    String[] script =
        Pattern.compile("\"([^\"]*)\"")
            .matcher(text.substring(text.indexOf(".replay(")))
            .results()
            .map(match -> match.group(1))
            .toArray(String[]::new);
    // These are the shortest runs in which the head is at index 1, 2 or 3 when the buffer grows.
    assertThat(StepScript.parse(List.of(script), Set.of()).calls()).hasSizeBetween(11, 13);
    QUEUE.driver(Ring::new).replay(script).assertViolated();
    Design.like(ArrayDeque::new, "offer", "poll")
        .driver(() -> new LinkedList<>())
        .replay(script)
        .assertHolds();
  }

  @Test
  void a_drive_makes_every_call_in_the_states_that_it_names() {
    Design map = Design.like(HashMap::new, "put", "get", "remove(Object)", "keySet", "values");
    Result finite =
        Design.like(HashSet::new, "add", "remove").driver(() -> new HashSet<>()).steps(0).run();

    assertThat(finite.toString()).contains("holds", "every call made in all 8 states");
    assertThat(map.driver(() -> new HashMap<>()).steps(0).run().toString())
        .contains("holds", "all 64 states");
    assertThat(map.withMaxStates(3).drive(() -> new HashMap<>()).reasonCode())
        .contains("budget-exhausted");
  }

  @Test
  void classes_of_the_jdk_need_no_driver() {
    Design list =
        Design.like(
            ArrayList::new,
            "add(Object)",
            "remove(int)",
            "remove(Object)",
            "addAll(Collection)",
            "toArray()");
    Design map = Design.like(HashMap::new, "put", "putAll", "entrySet", "values");

    walk(list.strict(), () -> new LinkedList<>()).assertHolds();
    walk(map.strict(), () -> new TreeMap<>()).assertHolds();
    walk(Design.like(ArrayDeque::new, "offer", "poll"), () -> new PriorityQueue<>())
        .assertViolated();
  }

  @Test
  void an_exception_is_a_result_that_a_subclass_fits() {
    Design queue = Design.like(ArrayDeque::new, "add", "remove()");
    Design list = Design.like(ArrayList::new, "add(Object)", "get");

    walk(queue, () -> new ConcurrentLinkedQueue<>()).assertHolds();
    walk(list, () -> new CopyOnWriteArrayList<>()).assertHolds();
    assertThat(
            walk(Design.like(CopyOnWriteArrayList::new, "get"), () -> new ArrayList<>()).toString())
        .contains("ArrayList like CopyOnWriteArrayList  violated", "threw IndexOutOfBounds");
    assertThat(
            Outcome.threw(new NullPointerException()).fits(Outcome.threw(new RuntimeException())))
        .isFalse();
    assertThat(
            walk(queue.withArguments("add", Arrays.asList(1, null)), () -> new LinkedList<>())
                .toString())
        .contains("violated", "add(null): true", "can only throw NullPointerException");
  }

  @Test
  void a_method_that_only_throws_causes_a_warning() {
    Result result =
        walk(
            Design.like(ArrayDeque::new, "push", "size", "remove(Object)", "addAll")
                .withArguments("addAll", Arrays.asList((Object) null)),
            () -> new LinkedList<>());

    assertThat(result.warnings())
        .singleElement()
        .asString()
        .contains("addAll(Collection) never returned, but threw NullPointerException");
  }

  @Test
  void calls_without_results_do_not_hold() {
    Result result = walk(Design.like(ArrayDeque::new, "push", "clear"), () -> new LinkedList<>());

    assertThat(result.reasonCode()).contains("nothing-observed");
  }

  static class Constant {
    int size() {
      return 0;
    }
  }

  @Test
  void calls_that_change_nothing_do_not_hold_unless_the_model_has_no_state() {
    Result reads = walk(Design.like(ArrayDeque::new, "size", "pop"), () -> new LinkedList<>());

    assertThat(reads.reasonCode()).contains("nothing-observed");
    assertThat(reads.toString()).contains("only these methods are called: size(), pop()");
    walk(Design.like(Constant::new, "size"), () -> new LinkedList<>()).assertHolds();
  }

  static class Slot {
    private @Nullable Integer item;

    void put(int value) {
      Drive.assume(item == null);
      item = value;
    }

    int take() {
      Drive.assume(item != null);
      int taken = Objects.requireNonNull(item);
      item = null;
      return taken;
    }
  }

  @Test
  void a_call_that_blocks_in_the_model_is_not_made() {
    Supplier<BlockingQueue<Object>> code = () -> new LinkedBlockingQueue<>(1);
    Design plain = Design.like(Slot::new, "put", "take").strict();
    Design waiting = Design.like(() -> new ArrayBlockingQueue<>(1), "put", "take").strict();

    walk(plain, code).assertHolds();
    walk(waiting.withBlocking("put", "take"), code).assertHolds();
    assertThat(plain.driver(code).replay("put(1); put(2)").reasonCode())
        .contains("incomplete-replay");
    assertThat(
            Design.like(() -> new ArrayBlockingQueue<>(2), "put")
                .driver(code)
                .stepTimeout(Duration.ofMillis(300))
                .replay("put(1); put(2)")
                .toString())
        .contains("violated", "no answer within");
    assertRefused(
        () -> waiting.driver(code).stepTimeout(Duration.ofMillis(300)).replay("take").verdict(),
        "did not return from take.",
        "withBlocking(\"take()\")");
  }

  enum Colour {
    RED,
    GREEN
  }

  record Item(Colour colour, boolean isLarge) {}

  static final class Token {}

  static class Collector {
    static final Set<Object> SEEN = new HashSet<>();

    boolean offer(Object item) {
      SEEN.add(item);
      return true;
    }
  }

  private static Set<Object> arguments(Design design, Supplier<?> drivers, long seed) {
    Collector.SEEN.clear();
    design.driver(drivers).seed(seed).steps(300).walk().assertHolds();
    return new HashSet<>(Collector.SEEN);
  }

  @Test
  void arguments_come_from_defaults_from_the_user_or_from_jqwik() {
    class Items {
      boolean offer(Item item) {
        return new Collector().offer(item);
      }
    }
    List<Object> odd = List.of(1L, 0.5, "a\"'\\", new Token(), Duration.ofNanos(1));
    Design drawn = QUEUE.withArguments(Object.class, Arbitraries.integers().between(100, 9_999));

    assertThat(arguments(QUEUE, Collector::new, 0)).containsOnly(0, 1, 2);
    assertThat(arguments(QUEUE, Items::new, 0)).hasSize(4).contains(new Item(Colour.GREEN, true));
    assertThat(arguments(QUEUE.withArguments("offer", odd), Collector::new, 0))
        .containsExactlyInAnyOrderElementsOf(odd);
    assertThat(arguments(drawn, Collector::new, 1))
        .hasSize(8)
        .allMatch(value -> (int) value >= 100)
        .isEqualTo(arguments(drawn, Collector::new, 1))
        .isNotEqualTo(arguments(drawn, Collector::new, 2));
  }

  @Test
  void objects_without_content_are_told_apart_in_results() {
    Design tokens =
        Design.like(ArrayDeque::new, "add", "poll")
            .withArguments("add", List.of(new Token(), new Token()));

    walk(tokens, () -> new LinkedList<>()).assertHolds();
    assertThat(walk(tokens, () -> Collections.asLifoQueue(new ArrayDeque<>())).toString())
        .contains("violated", "Token#1", "Token#2");
  }

  static class Boxed {
    boolean remove(Integer item) {
      return false;
    }
  }

  static class Chosen {
    private final List<Integer> items = new ArrayList<>();

    @Action
    void add(int item) {
      items.add(item);
    }

    @Action("remove(Object)")
    boolean delete(Integer item) {
      return items.remove(/* element */ item);
    }

    void helper() {}
  }

  @Test
  void an_ambiguous_or_missing_method_is_refused() {
    Design list = Design.like(ArrayList::new);
    class Misfit {
      int isEmpty() {
        return 0;
      }

      void sise() {}

      boolean clear() {
        return true;
      }

      void ensureCapacity(long capacity) {}
    }

    walk(list, Chosen::new).assertHolds();
    assertRefused(() -> walk(list, Boxed::new), "@Action(\"remove(int)\" or \"remove(Object)\")");
    assertRefused(
        () -> walk(Design.like(ArrayList::new, "add"), () -> new LinkedList<>()),
        "add is ambiguous; write \"add(int, Object)\" or \"add(Object)\"");
    assertRefused(() -> walk(list, () -> new LinkedList<>()), "name the methods of LinkedList");
    assertRefused(
        () -> walk(list, Misfit::new),
        "isEmpty() returns int, but the model's method returns boolean",
        "clear() returns boolean, but the model's method returns void",
        "ArrayList has no method sise (did you mean size?)",
        "ensureCapacity(long) has other parameters than the model's \"ensureCapacity(int)\"");
    assertRefused(
        () -> walk(Design.like(ArrayList::new, "iterator"), () -> new LinkedList<>()),
        "the result of iterator cannot be compared");
    assertRefused(
        () -> walk(Design.like(ArrayList::new, "removeIf"), () -> new LinkedList<>()),
        "parameter 1 of removeIf(Predicate): Predicate has no default values");
  }

  @Test
  void bad_domains_are_refused() {
    Map<Design, String> designs =
        Map.of(
            QUEUE.withArguments("offer", List.of("a")),
                "has the type int, but its domain has the String a",
            QUEUE.withArguments("offer", 1, 2), "one domain for each parameter of offer(int)",
            QUEUE.withArguments("offer", 1), "a domain is a collection",
            QUEUE.withArguments("offer", List.of()), "its domain is empty",
            QUEUE.withArguments("push", List.of(1)), "withArguments names push",
            QUEUE.withArguments(long.class, List.of(1L)), "no parameter takes them");

    designs.forEach((design, message) -> assertRefused(() -> walk(design, Ring::new), message));
  }

  static class Numbering {
    private static final AtomicInteger NEXT = new AtomicInteger();

    int next() {
      return NEXT.incrementAndGet();
    }
  }

  @Test
  void a_model_that_cannot_judge_is_refused() {
    Ring single = new Ring();

    assertRefused(() -> walk(Design.like(Numbering::new), Numbering::new), "not deterministic");
    assertRefused(() -> walk(Design.like(() -> single), Ring::new), "must return a new object");
    assertRefused(() -> walk(Design.likeItself(), Ring::new), "call race");
  }

  @Test
  void methods_that_need_the_other_kind_of_spec_say_so() {
    List<ThrowingCallable> calls =
        List.of(
            () -> QUEUE.check().verdict(),
            () -> QUEUE.prove().verdict(),
            () -> QUEUE.validate(Path.of("pom.xml")).verdict(),
            () -> QUEUE.record(log -> {}).verdict(),
            () -> assertThat(QUEUE.recording()).isNull(),
            () -> QUEUE.with("Max", 1).toString(),
            () -> QUEUE.driver(Ring::new).internal("Flush").walk().verdict());

    calls.forEach(call -> assertRefused(call, "needs a TLA+ spec"));
    assertRefused(
        () -> Design.of("typed/Rack.tla").withBlocking("take").toString(), "needs a Java class");
  }

  /** A model whose states differ only in an order, in a static marker, or inside an iterator. */
  static class Subtle {
    private static final Object OPEN = new Object();
    private static final Object CLOSED = new Object();
    private final Map<Integer, Integer> recent = new LinkedHashMap<>();
    private Object marker = OPEN;
    private @Nullable Iterator<Integer> cursor;

    void touch(int key) {
      recent.putIfAbsent(key, 0);
    }

    void flip() {
      marker = marker == OPEN ? CLOSED : OPEN;
    }

    void advance() {
      cursor = cursor == null ? List.of(1, 2, 3).iterator() : cursor;
      cursor.next();
    }
  }

  private static <S> S after(CallSpec<S> spec, String script) {
    S state = spec.initialStates().getFirst();
    for (ActionCall call : StepScript.parse(List.of(script), Set.of()).calls()) {
      state = spec.steps(state, call).getFirst().target();
    }
    return state;
  }

  @Test
  void only_states_with_the_same_objects_are_merged() {
    try (CallSpec<?> spec = CallSpecs.open(Design.like(Subtle::new), Subtle.class)) {
      assertThat(after(spec, "touch(1); flip; touch(2)"))
          .isEqualTo(after(spec, "flip; touch(1); touch(2); touch(1)"))
          .isNotEqualTo(after(spec, "touch(2); flip; touch(1)"))
          .isNotEqualTo(after(spec, "touch(1); touch(2)"));
      assertThat(after(spec, "advance")).isNotEqualTo(after(spec, "advance; advance"));
    }
  }

  /**
   * Checks calls that were made one after the other, each given as a name, a value and a response.
   */
  private static Result check(Design design, Path folder, String... calls) throws IOException {
    StringBuilder log = new StringBuilder();
    String line = "{\"process\":%d,\"type\":\"%s\",\"f\":\"%s\",\"value\":%s}\n";
    for (int i = 0; i < calls.length; i++) {
      String[] parts = calls[i].replace('\'', '"').split(" ", 3);
      log.append(line.formatted(i, "invoke", parts[0], parts[1]));
      log.append(parts.length < 3 ? "" : line.formatted(i, "ok", parts[0], parts[2]));
    }
    return design.checkHistory(Files.writeString(folder.resolve("history.ndjson"), log));
  }

  @Test
  void a_history_is_checked_against_the_methods_of_the_model(@TempDir Path folder)
      throws IOException {
    Design queue = Design.like(LinkedList::new, "offer", "poll", "pop", "clear");
    Design map = Design.like(TreeMap::new, "put", "values");

    check(queue, folder, "offer 70 true", "offer [null] true", "poll null 70", "pop null null")
        .assertHolds();
    check(queue, folder, "offer 'x'", "poll null 'x'", "clear null null", "poll null null")
        .assertHolds();
    check(queue, folder, "pop null 'threw NoSuchElementException'").assertHolds();
    check(map, folder, "put [1,'a'] null", "put [2,'b'] null", "values null ['b','a']")
        .assertHolds();
    check(map, folder, "put [1,'a'] null", "put [2,'a'] null", "values null ['a']")
        .assertViolated();
    check(queue, folder, "offer 1 true", "offer 2 true", "poll null 2").assertViolated();
    check(queue, folder, "offer 1 false").assertViolated();
    check(queue, folder, "pop null null").assertViolated();
    assertRefused(
        () -> check(queue, folder, "poll null null", "peek null 1"), "ndjson:3", "peek is no call");
    assertRefused(() -> check(Design.likeItself(), folder, "poll null 1"), "give a model");
  }

  @Test
  void a_recorded_history_is_checked_against_the_model() {
    Design.like(ArrayDeque::new, "offer", "poll")
        .histories()
        .record(
            history -> {
              history.call("offer", 5, () -> true);
              history.call("poll", null, () -> 6);
            })
        .assertViolated();
  }

  @Test
  void an_exception_from_close_is_a_violation() {
    class Leaky implements AutoCloseable {
      private int open;

      boolean offer(int item) {
        return ++open > 0;
      }

      @Override
      public void close() {
        if (open > 1) {
          throw new IllegalStateException("leak");
        }
      }
    }
    Result result = walk(QUEUE, Leaky::new);

    assertThat(result.verdict()).isEqualTo(Verdict.VIOLATED);
    assertThat(result.toString()).contains("differs from the model at close");
  }
}
