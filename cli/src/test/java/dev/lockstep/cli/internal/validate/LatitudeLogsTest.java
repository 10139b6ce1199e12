package dev.lockstep.cli.internal.validate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.catalog.Catalog;
import dev.lockstep.catalog.Protocol;
import dev.lockstep.cli.CommandRun;
import dev.lockstep.validation.RunSpecs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Logs of implementations that choose otherwise than the spec, where its page lets them. */
class LatitudeLogsTest {

  @TempDir Path folder;

  static List<EndsWrong> logs() throws IOException {
    return EndsWrong.in("latitude");
  }

  @ParameterizedTest
  @MethodSource("logs")
  void a_log_holds_until_it_goes_beyond_the_latitude(EndsWrong log) throws Exception {
    Catalog catalog = Catalog.load();
    Protocol protocol = catalog.protocol(log.header().get("protocol").asText());
    try (RunSpecs specs = RunSpecs.of(catalog, protocol, new TreeMap<>())) {
      log.check(specs, folder);
    }
  }

  @Test
  void stock_tlc_says_where_it_cannot_follow() throws Exception {
    Path log = EndsWrong.of("latitude/lamport-clock-jumps").rightPart(folder);

    CommandRun run = CommandRun.of("validate", "lamport-clock", "--engine", "tlc", log.toString());

    assertThat(run.exitCode()).as("%s", run).isZero();
    assertThat(run.out()).contains("line 2 uses latitude");
  }
}
