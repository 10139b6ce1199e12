package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.common.internal.result.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Checks that Java programs which were written against a release still compile and run, and that
 * the API grows only on purpose. The lists of signatures are committed, so the test needs no
 * history of the repository; docs/dev/releasing.md says how to renew them.
 */
class ReleasedApiTest {

  private static final Path RELEASED = Path.of("src/test/resources/released-api.txt");
  private static final Path UNRELEASED = Path.of("src/test/resources/unreleased-api.txt");
  private static final Path PRESENT = Path.of("target/api.txt");
  private static final Path ADDED = Path.of("target/unreleased-api.txt");

  private static ApiSignatures released;
  private static ApiSignatures present;
  private static ApiSignatures added;

  @BeforeAll
  static void readSignatures() throws Exception {
    released = ApiSignatures.parse(Files.readAllLines(RELEASED));
    present = ApiSignatures.ofClassPath();
    added = released.additions(present);
    Files.write(PRESENT, present.lines());
    Files.write(ADDED, added.lines());
  }

  @Test
  void no_public_class_or_method_of_a_release_is_gone_or_has_changed() {
    assertThat(released.types()).hasSizeGreaterThan(1000);
    assertThat(released.types().keySet()).noneMatch(name -> name.contains(".internal."));
    assertThat(released.breakingChanges(present)).isEmpty();
  }

  @Test
  void every_addition_since_the_last_release_is_in_the_committed_list() throws IOException {
    assertThat(added.lines())
        .as(
            "Public API stays for ever. Move what users do not need to an internal package. Then"
                + " copy %s to %s",
            ADDED.toAbsolutePath(), UNRELEASED.toAbsolutePath())
        .containsExactlyElementsOf(Files.readAllLines(UNRELEASED));
  }

  @Test
  void no_new_signature_names_an_internal_type() {
    assertThat(added.usesOfInternalTypes()).isEmpty();
  }

  @Test
  void no_new_type_has_the_simple_name_of_another() {
    assertThat(released.newTypesWithTakenNames(present))
        .as("These names are ambiguous in a program that imports two packages with *")
        .isEmpty();
  }

  @Test
  void a_simple_name_is_taken_by_top_level_types_only() {
    List<String> before = List.of("a.Call", "b.Call", "a.Log", "a.Log$Entry");
    List<String> after = new ArrayList<>(before);
    after.addAll(List.of("b.Log", "b.Entry", "b.Step", "c.Step"));

    assertThat(ApiSignatures.parse(before).newTypesWithTakenNames(ApiSignatures.parse(after)))
        .containsExactly("b.Log", "b.Step", "c.Step");
  }

  @Test
  void a_new_method_is_an_addition() {
    assertThat(api(Store.class).additions(api(ExtendedStore.class)).lines())
        .containsExactly("Type", "  clear(): void");
  }

  @Test
  void an_internal_type_is_found_as_a_type_argument_and_as_a_supertype() {
    assertThat(api(Store.class).additions(api(InternalStore.class)).usesOfInternalTypes())
        .contains(
            "Type: results(): List<common.internal.result.Result>",
            "Type: is a common.internal.result.Result");
  }

  @Test
  void a_changed_method_and_a_new_abstract_method_break_programs() {
    assertThat(changes(Store.class, ChangedStore.class))
        .containsExactlyInAnyOrder(
            "Type has lost: get(String): List<String>",
            "Type has lost: put(String): void",
            "Type now requires put(String) throws java.io.IOException",
            "Type now requires clear()");
  }

  @Test
  void a_default_method_and_a_move_to_a_supertype_break_nothing() {
    assertThat(changes(Store.class, ExtendedStore.class)).isEmpty();
  }

  @Test
  void a_new_component_breaks_record_patterns_even_if_the_old_constructor_stays() {
    assertThat(changes(Point.class, WiderPoint.class))
        .containsExactly("Type has lost: record(int x)");
  }

  private static List<String> changes(Class<?> before, Class<?> after) {
    return api(before).breakingChanges(api(after));
  }

  private static ApiSignatures api(Class<?> type) {
    return new ApiSignatures(new TreeMap<>(Map.of("Type", ApiSignatures.describe(type))));
  }

  interface Store {
    List<String> get(String key);

    void put(String key);
  }

  interface ChangedStore {
    List<Integer> get(String key);

    void put(String key) throws IOException;

    void clear();
  }

  interface ExtendedStore extends Store {
    default void clear() {}
  }

  interface InternalStore extends Store, Result {
    List<Result> results();
  }

  record Point(int x) {}

  record WiderPoint(int x, int y) {
    WiderPoint(int x) {
      this(x, 0);
    }
  }
}
