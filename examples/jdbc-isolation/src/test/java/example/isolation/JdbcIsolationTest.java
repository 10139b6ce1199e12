package example.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.api.Result;
import example.isolation.JdbcIsolation.Setting;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JdbcIsolationTest {

  private static final long SEED = 1;

  @ParameterizedTest
  @CsvSource({
    "READ_UNCOMMITTED, read-uncommitted, G1a",
    "READ_COMMITTED, strong-read-committed, lost update",
    "REPEATABLE_READ, strong-snapshot-isolation, write skew",
    "SERIALIZABLE, strong-snapshot-isolation, write skew"
  })
  void each_isolation_setting_of_h2_gives_the_expected_level(
      Setting setting, String level, String anomaly, @TempDir Path folder) throws Exception {
    Result result = JdbcIsolation.measure(JdbcIsolation.H2, setting, SEED, folder);

    result.assertHolds();
    assertThat(result.toString()).contains("(strongest: " + level + ",", "\n  " + anomaly + " (");
  }

  @Test
  void the_same_seed_gives_the_same_history() throws Exception {
    assertThat(Workload.run(JdbcIsolation.H2, Setting.SERIALIZABLE.code, SEED))
        .isEqualTo(Workload.run(JdbcIsolation.H2, Setting.SERIALIZABLE.code, SEED));
  }
}
