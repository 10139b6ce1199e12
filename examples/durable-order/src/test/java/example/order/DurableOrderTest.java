package example.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.catalog.Catalog;
import dev.lockstep.corpus.LogReport;
import dev.lockstep.corpus.LogValidator;
import dev.lockstep.mapping.Mapping;
import dev.lockstep.search.SearchOptions;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.trace.TraceReader;
import dev.lockstep.validation.RunSpecs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the example behaves as its README describes. */
@Tag("ci")
class DurableOrderTest {

  @Test
  void kills_do_not_change_the_receipt_and_each_effect_happens_once(@TempDir Path folder)
      throws IOException, SQLException, InterruptedException, SpecException {
    DriverManager.getConnection("jdbc:h2:" + folder.resolve("8/orders")).close();

    DurableOrder.Receipt one = DurableOrder.run(7, folder.resolve("7"));
    DurableOrder.Receipt other = DurableOrder.run(8, folder.resolve("8"));

    assertThat(one).isEqualTo(other);
    assertThat(DurableOrder.run(8, folder.resolve("8"))).isEqualTo(other);
    assertThat(folder.resolve("7/orders.db")).exists();
    assertThat(folder.resolve("8/orders.db")).as("an existing H2 file stays in use").doesNotExist();
    for (String seed : List.of("7", "8")) {
      List<String> lines = Files.readAllLines(folder.resolve(seed).resolve("effects.txt"));
      assertThat(lines.stream().filter(line -> line.startsWith("effect")))
          .containsExactly(
              "effect payment order-17/charge: 4999 cents",
              "effect shipping order-17/ship: Think Distributed Systems");
      assertConformsToSpec(folder.resolve(seed).resolve("order.ndjson"));
    }
  }

  /** Validates the log, as {@code lockstep validate durable-execution} does. */
  private static void assertConformsToSpec(Path log) throws IOException, SpecException {
    Catalog catalog = Catalog.load();
    try (RunSpecs specs =
        RunSpecs.of(catalog, catalog.protocol("durable-execution"), new TreeMap<>())) {
      LogReport report =
          new LogValidator(specs, Mapping.NONE, SearchOptions.DEFAULT)
              .validate(log.toString(), () -> TraceReader.open(log));
      assertThat(report.verdict()).as("%s: %s", log, report).contains(Verdict.HOLDS);
    }
  }
}
