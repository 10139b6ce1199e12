package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.catalog.Catalog;
import dev.lockstep.catalog.Protocol;
import dev.lockstep.catalog.SpecFiles;
import dev.lockstep.conformance.Bindings;
import dev.lockstep.testing.ProtocolTest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Every scenario beside a spec says what happens. With {@code -Dlockstep.golden=rewrite} it is made
 * to say so instead: read the difference before you commit it.
 */
@Execution(ExecutionMode.CONCURRENT)
class GoldenScenariosTest {

  private static final boolean REWRITE = "rewrite".equals(System.getProperty("lockstep.golden"));

  @ProtocolTest
  void the_scenarios_are_what_happens(String name) throws Exception {
    Catalog catalog = Catalog.load();
    Protocol protocol = catalog.protocol(name);
    Path folder = Path.of("../specs", protocol.chapter(), name, "scenarios");
    try (SpecFiles files = catalog.extract(protocol)) {
      for (String scenario : catalog.scenarios(protocol).keySet()) {
        isWhatHappens(folder.resolve(scenario + ".txt"), files);
      }
    }
  }

  private static void isWhatHappens(Path file, SpecFiles files) throws Exception {
    String text = Files.readString(file);
    Played played = Player.play(files, Scenario.parse(text));
    if (REWRITE) {
      Files.write(file, played.text().getBytes(StandardCharsets.UTF_8));
      return;
    }
    assertThat(played.differences()).as("%s", file).isEmpty();
    assertThat(played.text()).as("%s", file).isEqualTo(text);
    if (isWrong(text)) {
      assertThat(text)
          .as("wrong code does what the spec forbids, or cannot do what it allows")
          .containsAnyOf("FORBIDDEN", "impossible: nothing leads to it");
    } else {
      assertThat(text).as("right code does nothing forbidden").doesNotContain("FORBIDDEN");
    }
  }

  private static boolean isWrong(String text) {
    return text.contains("\n> code ");
  }

  @Test
  void every_protocol_with_code_has_two_scenarios_each_of_which_says_what_it_is_about() {
    Catalog catalog = Catalog.load();
    assertThat(Bindings.all())
        .allSatisfy(
            binding -> {
              Map<String, String> scenarios =
                  catalog.scenarios(catalog.protocol(binding.protocol()));
              assertThat(scenarios).as(binding.protocol()).hasSizeGreaterThanOrEqualTo(2);
              assertThat(scenarios.values())
                  .allSatisfy(text -> assertThat(Scenario.parse(text).about()).endsWith("."));
            });
  }
}
