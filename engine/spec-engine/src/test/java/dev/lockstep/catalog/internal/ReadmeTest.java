package dev.lockstep.catalog.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ReadmeTest {

  private static final Path INDEX = Path.of("../../specs", PromiseStatus.FILE);

  static Stream<Protocol> protocols() {
    return Catalog.load().protocols().stream();
  }

  @ParameterizedTest
  @MethodSource("protocols")
  @Tag("ci")
  void the_results_page_of_a_protocol_matches_its_pinned_results(Protocol protocol)
      throws Exception {
    Path folder = Path.of("../..", "specs", protocol.chapter(), protocol.name());
    Path file = folder.resolve(ResultsPage.FILE);
    String command = "`./lockstep pin %s` writes it".formatted(protocol.name());
    assertThat(file).as(command).exists();
    String results = Files.readString(file);

    assertThat(protocol.models()).isNotEmpty();
    assertThat(protocol.models())
        .allSatisfy(
            model -> {
              assertThat(model.distinct()).isNotEqualTo(OptionalLong.empty());
              assertThat(model.total()).isNotEqualTo(OptionalLong.empty());
            });
    List<Breakable> properties;
    Optional<PromiseStatus> promise;
    try (SpecFiles files = Catalog.load().extract(protocol)) {
      properties = Breakable.of(files);
      promise = PromiseStatus.of(files, properties, Catalog.load().proof(protocol));
    }
    ResultsPage page = ResultsPage.of(protocol, properties, results);
    PinnedProof.of(Catalog.load(), protocol)
        .ifPresent(proof -> page.put(proof.summary(), proof.module().orElseThrow()));
    assertThat(results).as(command).isEqualTo(page.text());
    assertThat(properties)
        .as("each property has a wrong version that breaks it where it holds, or else a reason")
        .allMatch(property -> property.witness().isPresent() != property.reason().isPresent());
    String readme = Files.readString(folder.resolve(PromiseStatus.FILE));
    String index = Files.readString(INDEX);
    assertThat(readme).contains("](RESULTS.md");
    assertThat(readme)
        .as(command)
        .isEqualTo(promise.map(p -> p.inPage(readme)).orElse(PromiseStatus.removeFrom(readme)));
    assertThat(index).as(command).isEqualTo(promise.map(p -> p.inIndex(index)).orElse(index));
  }

  @ParameterizedTest
  @MethodSource("protocols")
  void no_table_of_mutants_has_survivors_or_a_false_alarm(Protocol protocol) {
    assertThat(Path.of("../..", "specs", protocol.chapter(), protocol.name(), ResultsPage.FILE))
        .content()
        .as("`./lockstep pin %s --mutants` measures the tables again", protocol.name())
        .doesNotContain("SURVIVORS", "FALSE ALARM");
  }

  @ParameterizedTest
  @MethodSource("protocols")
  void the_list_by_chapter_links_to_the_page_of_each_protocol(Protocol protocol) throws Exception {
    String link = "](%s/%s/README.md)".formatted(protocol.chapter(), protocol.name());

    assertThat(Files.readAllLines(INDEX))
        .filteredOn(line -> line.contains(link))
        .as("an item of a list, and the row that `pin` writes for the promise in models.json")
        .anyMatch(line -> line.matches(" *(\\d+\\.|-) .*"))
        .anyMatch(line -> line.startsWith("| ["));
  }
}
