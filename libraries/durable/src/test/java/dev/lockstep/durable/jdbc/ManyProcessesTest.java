package dev.lockstep.durable.jdbc;

import static dev.lockstep.durable.jdbc.DurableFixture.LONG;
import static dev.lockstep.durable.jdbc.DurableFixture.LONG_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests several processes with many executions and leases that are too short. */
class ManyProcessesTest extends OnEachDatabase {

  private static final int EXECUTIONS = 10;

  private final Set<String> called = ConcurrentHashMap.newKeySet();

  @BeforeEach
  void recordEvents() {
    fixture.recording();
  }

  private Durable process() {
    return fixture.start(
        fixture
            .builder()
            .lease(Duration.ofMillis(60))
            // On a busy machine, any number of these short leases may expire at the same step.
            .maxLostWorkers(1000)
            .concurrency(5)
            .program(
                "p",
                Integer.class,
                Integer.class,
                (context, input) -> {
                  int one = context.run("one", Integer.class, () -> input + 1);
                  Call<Integer> call = context.call("ask", LONG, Integer.class);
                  called.add(context.id());
                  context.sleep("nap", Duration.ofMillis(input % 7));
                  int two = context.run("two", Integer.class, () -> one + 1);
                  return two + call.await();
                }));
  }

  @Test
  @Tag("long")
  void each_execution_ends_once_with_the_right_result() throws InterruptedException {
    List<Durable> processes = List.of(process(), process(), process());
    List<Handle<Integer>> handles = new ArrayList<>();
    for (int i = 0; i < EXECUTIONS; i++) {
      handles.add(processes.get(i % 3).run("many-" + i, "p", i, LONG));
    }
    for (int i = 0; i < EXECUTIONS; i++) {
      String id = "many-" + i;
      DurableFixture.until(() -> called.contains(id));
      assertThat(processes.getFirst().resolve(id, "ask", 100).isNew()).isTrue();
    }
    for (int i = 0; i < EXECUTIONS; i++) {
      assertThat(handles.get(i).get(LONG_TIMEOUT)).isEqualTo(i + 102);
      if (i % 3 == 0) {
        SpecRuns.assertIsRun(processes.getFirst(), "many-" + i);
      }
    }
  }
}
