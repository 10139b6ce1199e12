package dev.lockstep.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MembersTest {

  private static Value value(String edn) throws HistoryException {
    return Histories.of("0i write " + edn).operations().getFirst().argument();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "nil",
        "true",
        "-3",
        "1.5",
        "1e30",
        ":a",
        "-",
        "\"\"",
        "[]",
        "{}",
        "\"a, \\\"b\\\\n} \\n\"",
        "[1 [\"]\" nil] {:a 1, :b 2}]",
        "{\"}\" {1 [2 3]}, :b 2}"
      })
  void a_map_gives_back_its_keys_and_values(String edn) throws Exception {
    assertThat(value("{" + edn + " 7, :z " + edn + "}").members())
        .contains(Map.of(value(edn), value("7"), value(":z"), value(edn)));
  }

  @Test
  void a_text_that_looks_like_a_map_has_no_members() throws Exception {
    assertThat(value("\"{1 2}\"").members()).isEmpty();
  }

  @Test
  void instants_are_equal_only_if_they_are_the_same_moment() throws Exception {
    assertThat(value("{#inst \"2020-01-01T01:30:00.000001+01:30\" 1}").members().orElseThrow())
        .containsKey(value("#inst \"2020-01-01T00:00:00.000001Z\""))
        .doesNotContainKey(value("#inst \"2020-01-01T00:00:00.000002Z\""));
  }
}
