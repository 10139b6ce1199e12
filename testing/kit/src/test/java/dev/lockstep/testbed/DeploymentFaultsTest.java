package dev.lockstep.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.history.model.Model;
import dev.lockstep.tlc.Verdict;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests graceful stops, clocks, faulty disks and upgrades on simulated hosts. */
@SuppressWarnings("SystemOut") // The time line shows the output of the simulated programs.
final class DeploymentFaultsTest {

  @TempDir Path folder;

  private TestBed<Void> bed(int nodes, Host.Setup setup) {
    return TestBed.ofHosts("test")
        .hosts("n", nodes, setup)
        .request(LineStore::request)
        .requireRecovery(Duration.ofSeconds(5))
        .clients(1)
        .seed(1)
        .runs(1)
        .shrinkTime(Duration.ZERO)
        .output(folder);
  }

  private static String timeline(TestBedResult result) throws IOException {
    return Files.readString(result.folder().resolve(Timeline.TEXT));
  }

  /** Returns the first group of each match in a text. */
  private static List<Double> numbers(String text, String regex) {
    return Pattern.compile(regex)
        .matcher(text)
        .results()
        .map(m -> Double.valueOf(m.group(1)))
        .toList();
  }

  @Test
  @Tag("ci")
  void a_graceful_stop_runs_handlers_and_hooks_and_kills_after_the_grace_period() throws Exception {
    TestBedResult result =
        bed(3, host -> host.start(() -> serveWithHook(host.number())))
            .gracePeriod(Duration.ofSeconds(2))
            .schedule("terminate n1 n2 n3\nsleep 1500")
            .run();

    assertThat(result.toString()).contains("test: holds").doesNotContain("exits");
    String timeline = timeline(result);
    assertThat(timeline)
        .containsSubsequence(
            "n1   log     closing", "n1   fault   the process exits with status 143", "have ended")
        .containsSubsequence(
            "n3   log     got SIGTERM", "n3   log     closing", "n3   fault   the process exits")
        .doesNotContain("n1   fault   the process is killed");
    assertThat(numbers(timeline, "(\\S+) n2   fault   the process (gets SIGTERM|is killed)"))
        .hasSize(2)
        .satisfies(times -> assertThat(times.get(1) - times.get(0)).isBetween(1.99, 2.01));
    assertThat(numbers(timeline, "hours (\\d+)")).hasSize(6).doesNotHaveDuplicates();
  }

  /** Serves with a shutdown hook, which hangs on host 2 and follows a signal handler on host 3. */
  private static void serveWithHook(int number) throws Exception {
    System.out.println("hours " + Duration.ofNanos(System.nanoTime()).toHours());
    Runnable hook =
        () -> {
          System.out.println("closing");
          try {
            new CountDownLatch(number == 2 ? 1 : 0).await();
          } catch (InterruptedException e) {
            throw new IllegalStateException(e);
          }
        };
    Runtime.getRuntime().addShutdownHook(new Thread(hook));
    if (number == 3) {
      logSignal();
    }
    LineStore.main(new String[0]);
  }

  /** Installs a handler that calls the previous one, as Kafka does. */
  private static void logSignal() throws ReflectiveOperationException {
    Class<?> signal = Class.forName("sun.misc.Signal");
    Class<?> type = Class.forName("sun.misc.SignalHandler");
    Object[] previous = new Object[1];
    InvocationHandler handler =
        (Object _, Method method, Object[] arguments) -> {
          System.out.println("got " + arguments[0]);
          return method.invoke(previous[0], arguments);
        };
    previous[0] =
        signal
            .getMethod("handle", signal, type)
            .invoke(
                null,
                signal.getConstructor(String.class).newInstance("TERM"),
                Proxy.newProxyInstance(
                    LineStore.class.getClassLoader(), new Class<?>[] {type}, handler));
  }

  @Test
  @Tag("long")
  void a_wall_clock_jumps_survives_a_restart_and_is_right_again_after_the_faults()
      throws Exception {
    TestBedResult result =
        bed(2, host -> host.start(DeploymentFaultsTest::serveWithClock))
            .history(Model.REGISTER)
            .request(
                client -> client.call("read", "x", null, () -> LineStore.send(client.node(), "x")))
            .schedule("set-clock n1 -60000\nsleep 300\nstop n1\nheal\nsleep 300")
            .run();

    String timeline = timeline(result);
    assertThat(result.verdict()).isEqualTo(Verdict.HOLDS);
    assertThat(numbers(timeline, "n1   log     jump (\\S+)")).containsExactly(-60.0, 60.0);
    assertThat(timeline).doesNotContain("n2   log     jump", "disagree");
  }

  /** Prints the seconds by which the wall clock jumps. */
  private static void serveWithClock() throws IOException {
    Thread.ofPlatform()
        .start(
            () -> {
              long last = System.currentTimeMillis() - System.nanoTime() / 1_000_000;
              while (true) {
                LockSupport.parkUntil(System.currentTimeMillis() + 1);
                long next = System.currentTimeMillis() - System.nanoTime() / 1_000_000;
                if (Math.abs(Instant.now().toEpochMilli() - System.currentTimeMillis()) > 100) {
                  System.out.println("the clocks disagree");
                } else if (Math.abs(next - last) > 100) {
                  System.out.println("jump " + Math.round((next - last) / 1000.0));
                }
                last = next;
              }
            });
    LineStore.main(new String[0]);
  }
}
