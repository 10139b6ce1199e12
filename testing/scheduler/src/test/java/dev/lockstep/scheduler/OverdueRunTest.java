package dev.lockstep.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scheduler.internal.host.Command;
import dev.lockstep.scheduler.internal.run.RunOptions;
import dev.lockstep.scheduler.internal.run.RunResult;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A run must end when its real time is over, even if its threads keep taking steps. */
class OverdueRunTest {
  private static final AtomicInteger COUNT = new AtomicInteger();

  @Test
  void a_run_that_outlasts_its_real_time_is_cut_off_and_names_the_running_thread() {
    RunResult result =
        Scenarios.run(
            RunOptions.forLibrary(1).withMaxRealMillis(0),
            hosts -> hosts.add("n1").start(Command.of("spin", OverdueRunTest::spin)).waitFor());

    assertThat(result.ending()).isEqualTo(RunResult.Ending.STEP_LIMIT);
    assertThat(result.message()).contains("main on n1 is running", "OverdueRunTest.spin");
  }

  private static int spin() {
    while (COUNT.incrementAndGet() > 0) {}
    return 0;
  }
}
