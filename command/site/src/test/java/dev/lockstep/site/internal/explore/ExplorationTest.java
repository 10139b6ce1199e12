package dev.lockstep.site.internal.explore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.site.internal.playground.LivePlayground;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which playground {@code lockstep explore PROTOCOL --start STEPS} opens. */
@Tag("ci")
final class ExplorationTest {

  @ParameterizedTest
  @CsvSource({
    "raft, '', 0.k110zs.ty9euc.bkqol.vnia5b.nwbpar, election",
    "lamport-clock, '', 0, two",
    "lamport-clock, run, 0, run",
    "lamport-clock, '', 0.other, run",
    "lamport-clock, '', '', run"
  })
  void steps_without_a_name_keep_the_playground_of_earlier_releases_if_it_allows_them(
      String protocol, String name, String steps, String expected) throws Exception {
    Exploration exploration =
        new Exploration(Exploration.Kind.PROTOCOL, "", List.of(protocol, name), steps);
    try (LivePlayground playground = exploration.open()) {
      assertThat(new ObjectMapper().readTree(playground.about(List.of())).get("name").asText())
          .isEqualTo(expected);
    }
  }
}
