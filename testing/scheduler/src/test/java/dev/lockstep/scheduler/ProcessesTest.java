package dev.lockstep.scheduler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scheduler.internal.host.Callback;
import dev.lockstep.scheduler.internal.host.Command;
import dev.lockstep.scheduler.internal.host.Host;
import dev.lockstep.scheduler.internal.host.SimulatedProcess;
import dev.lockstep.scheduler.internal.run.Event;
import dev.lockstep.scheduler.internal.run.RunResult;
import java.io.ByteArrayOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.ObjectInputFilter;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.rmi.server.UID;
import java.security.Security;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.logging.FileHandler;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.management.ObjectName;
import javax.management.timer.Timer;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessesTest {
  private static int counter;

  static class StaticMain {
    @SuppressWarnings("IncorrectMainMethod") // JDK 25 allows it.
    static void main(String[] arguments) {
      System.out.print(List.of(arguments));
    }
  }

  static class InstanceMain {
    void main() {
      System.err.println("an instance");
    }
  }

  static class InheritedMain extends InstanceMain {}

  @Test
  void a_scenario_sees_the_same_files_as_a_real_process(@TempDir Path real) throws Throwable {
    assertThat(
            Scenarios.compare(
                real, folder -> Files.readString(Files.writeString(folder.resolve("a"), "text"))))
        .isEqualTo("text");
  }

  @Test
  void each_process_has_its_own_static_fields_unless_it_shares_classes() {
    Object counts =
        Scenarios.output(
            1,
            hosts -> {
              SimulatedProcess one = hosts.add("n1").start(Command.idle("one"));
              SimulatedProcess two = hosts.add("n2").start(Command.idle("two"));
              one.host()
                  .start(Command.idle("three").withSharedClasses(true))
                  .call(() -> counter = 7);
              one.call(() -> ++counter);
              return List.of(
                      one.call(() -> ++counter),
                      two.call(() -> ++counter),
                      one.restart().call(() -> ++counter),
                      counter)
                  .toString();
            });
    assertThat(counts).isEqualTo("[2, 1, 1, 7]");
  }

  @Test
  void every_kind_of_main_method_runs() {
    assertThat(events(Command.main(StaticMain.class.getName(), List.of("a", "b"))))
        .containsExactly("OUTPUT [a, b]", "EXIT the process exits with status 0");
    assertThat(events(Command.main(InheritedMain.class.getName(), List.of())))
        .containsExactly("OUTPUT an instance", "EXIT the process exits with status 0");
    assertThat(events(Command.main(ProcessesTest.class.getName(), List.of())).getFirst())
        .contains("ProcessesTest has no method main");
  }

  @Test
  void a_process_outlives_a_failed_main_until_its_last_thread_ends() {
    List<String> events =
        events(
            () -> {
              Thread.ofPlatform().daemon().start(() -> printAfter(2_000, "daemon"));
              new Thread(() -> printAfter(1_000, "worker")).start();
              throw new IllegalStateException("broken");
            });
    assertThat(events)
        .startsWith("EXCEPTION main threw java.lang.IllegalStateException: broken")
        .endsWith("OUTPUT worker", "EXIT the process exits with status 1");
  }

  @Test
  void exit_runs_the_shutdown_hooks_but_halt_does_not() {
    assertThat(events(() -> endWithHook(() -> System.exit(3))))
        .containsExactly("OUTPUT hook", "EXIT the process exits with status 3");
    assertThat(events(() -> endWithHook(() -> Runtime.getRuntime().halt(4))))
        .containsExactly("EXIT the process exits with status 4");
    assertThat(events(() -> endWithHook(() -> {})))
        .containsExactly("OUTPUT finally", "OUTPUT hook", "EXIT the process exits with status 0");
  }

  private static String endWithHook(Runnable end) {
    Runtime.getRuntime().addShutdownHook(new Thread(() -> printAfter(1_000, "hook")));
    try {
      end.run();
      return "";
    } finally {
      System.out.println("finally");
    }
  }

  @Test
  void a_paused_process_stands_still_and_a_killed_one_never_goes_on() {
    RunResult result =
        Scenarios.run(
            1,
            hosts -> {
              Host host = hosts.add("n1");
              SimulatedProcess process =
                  host.start(
                      Command.of(
                          "ticker",
                          () -> {
                            while (true) {
                              printAfter(1_000, "tick");
                            }
                          }));
              Thread.sleep(1_500);
              process.pause();
              Thread.sleep(3_000);
              process.resume();
              Thread.sleep(500);
              process.restart();
              Thread.sleep(1_500);
              host.powerOff();
              Thread.sleep(5_000);
              return process.waitFor();
            });
    assertThat(result.events())
        .filteredOn(event -> event.kind() == Event.Kind.OUTPUT)
        .extracting(event -> event.host() + " " + event.nanos() / 100_000_000)
        .containsExactly("n1 10", "n1 45", "n1 60");
    assertThat(result.output(getClass().getClassLoader())).isEqualTo(SimulatedProcess.KILLED);
  }

  @Test
  void a_call_fails_if_the_process_ends_or_a_value_cannot_be_passed() {
    RunResult ended =
        Scenarios.run(
            1,
            hosts ->
                hosts
                    .add("n1")
                    .start(Command.idle("a"))
                    .call(() -> endWithHook(() -> System.exit(0))));
    assertThat(ended.message()).contains("The process on n1 has ended.");
    RunResult captured =
        Scenarios.run(
            1,
            hosts -> {
              var value = new StaticMain();
              return hosts.add("n1").start(Command.idle("a")).call(() -> value.toString());
            });
    assertThat(captured.message()).contains("StaticMain cannot be passed to or from a process");
  }

  @Test
  void a_process_has_its_own_properties_environment_and_identity() {
    Command command =
        Command.of(
                "printer",
                () -> {
                  System.out.println(System.getProperty("colour") + " " + System.getenv());
                  System.out.println(System.getProperty("lockstep.level"));
                  System.out.println(ManagementFactory.getRuntimeMXBean().getName());
                  System.out.println(ProcessHandle.current().pid());
                  System.out.println(Thread.getAllStackTraces().size());
                  return "";
                })
            .withProperties(Map.of("colour", "red"))
            .withEnvironment(Map.of("HOME", "here"));
    assertThat(events(command))
        .startsWith(
            "OUTPUT red {HOME=here}", "OUTPUT null", "OUTPUT 1000@n1", "OUTPUT 1000", "OUTPUT 1");
  }

  @Test
  @Tag("ci")
  void settings_of_the_jdk_reach_no_other_process_and_no_later_run() {
    Scenarios.Script script =
        hosts -> {
          SimulatedProcess one = hosts.add("n1").start(Command.idle("one"));
          SimulatedProcess two = hosts.add("n2").start(Command.idle("two"));
          var seen = new ArrayList<List<String>>();
          seen.add(one.call(ProcessesTest::readSettings));
          one.call(ProcessesTest::changeSettings);
          seen.add(one.call(ProcessesTest::readSettings));
          seen.add(two.call(ProcessesTest::readSettings));
          return seen;
        };
    List<?> seen = (List<?>) Scenarios.output(1, script);
    List<?> before = (List<?>) seen.get(0);
    List<?> after = (List<?>) seen.get(1);
    for (int i = 0; i < before.size(); i++) {
      assertThat(after.get(i)).as("setting " + i).isNotEqualTo(before.get(i));
    }
    assertThat(seen.get(2)).isEqualTo(before);
    assertThat(Scenarios.output(1, script)).isEqualTo(seen);
  }

  private static String changeSettings() throws Exception {
    System.setProperty("colour", "red");
    Security.setProperty("colour", "red");
    ObjectInputFilter.Config.setSerialFilter(info -> ObjectInputFilter.Status.UNDECIDED);
    HttpURLConnection.setFollowRedirects(false);
    DriverManager.setLoginTimeout(7);
    Locale.setDefault(Locale.FRANCE);
    TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
    Authenticator.setDefault(new Authenticator() {});
    Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> {});
    SSLContext.setDefault(SSLContext.getInstance("TLSv1.2"));
    Logger.getLogger("").setLevel(Level.OFF);
    Logger.getGlobal().setLevel(Level.FINE);
    ManagementFactory.getPlatformMBeanServer().registerMBean(new Timer(), new ObjectName("a:b=c"));
    System.setOut(new PrintStream(new ByteArrayOutputStream()) {});
    return "";
  }

  private static List<String> readSettings() throws Exception {
    return List.of(
        "" + System.getProperty("colour"),
        "" + Security.getProperty("colour"),
        "" + (ObjectInputFilter.Config.getSerialFilter() == null),
        "" + HttpURLConnection.getFollowRedirects(),
        "" + DriverManager.getLoginTimeout(),
        "" + Locale.getDefault(),
        TimeZone.getDefault().getID(),
        "" + (Authenticator.getDefault() == null),
        "" + (Thread.getDefaultUncaughtExceptionHandler() == null),
        SSLContext.getDefault().getProtocol(),
        "" + Logger.getLogger("").getLevel(),
        "" + Logger.getGlobal().getLevel(),
        "" + ManagementFactory.getPlatformMBeanServer().getMBeanCount(),
        System.out.getClass().getName());
  }

  @Test
  void processes_that_share_classes_share_what_those_register_in_the_jdk() {
    Object seen =
        Scenarios.output(
            1,
            hosts -> {
              Command client = Command.idle("client").withSharedClasses(true);
              hosts
                  .add("c1")
                  .start(client)
                  .call(
                      () -> {
                        DriverManager.setLoginTimeout(7);
                        return System.setProperty("colour", "red");
                      });
              return hosts
                  .add("c2")
                  .start(client)
                  .call(() -> DriverManager.getLoginTimeout() + System.getProperty("colour"));
            });
    assertThat(seen).isEqualTo("7red");
  }

  @Test
  void a_lock_on_a_literal_or_a_class_of_the_jdk_excludes_only_its_own_process() {
    Object seconds =
        Scenarios.output(
            1,
            hosts -> {
              SimulatedProcess one = hosts.add("n1").start(Command.idle("one"));
              SimulatedProcess two = hosts.add("n2").start(Command.idle("two"));
              var ends = new ArrayList<Long>();
              for (var end :
                  Stream.of(one, one, two)
                      .map(process -> process.spawn("a", () -> holdLocks("store", System.class)))
                      .toList()) {
                ends.add(end.get());
              }
              ends.sort(null);
              return ends;
            });
    assertThat(seconds).isEqualTo(List.of(1L, 1L, 2L));
  }

  private static long holdLocks(Object outer, Object inner) throws InterruptedException {
    synchronized (outer) {
      synchronized (inner) {
        Thread.sleep(1_000);
        return System.nanoTime() / 1_000_000_000;
      }
    }
  }

  @Test
  @Tag("ci")
  void a_killed_process_leaves_no_open_log_or_archive_in_the_jdk() {
    Object seen =
        Scenarios.output(
            1,
            hosts -> {
              SimulatedProcess one = hosts.add("n1").start(Command.idle("one"));
              SimulatedProcess two = hosts.add("n2").start(Command.idle("two"));
              return one.call(() -> openFiles("a"))
                  + two.call(() -> openFiles("b"))
                  + one.restart().call(() -> openFiles("c"));
            });
    assertThat(seen).isEqualTo("a false;b false;a false;");
  }

  /** Leaves a log and an archive open, and returns the archive's first content. */
  private static String openFiles(String content) throws Exception {
    Logger.getGlobal().addHandler(new FileHandler("/tmp/app.log"));
    if (!Files.exists(Path.of("/tmp/a.zip"))) {
      try (var zip = new ZipOutputStream(Files.newOutputStream(Path.of("/tmp/a.zip")))) {
        zip.putNextEntry(new ZipEntry("e"));
        zip.write(content.getBytes(UTF_8));
      }
    }
    FileSystems.newFileSystem(URI.create("jar:file:/tmp/a.zip"), Map.of());
    byte[] read = URI.create("jar:file:/tmp/a.zip!/e").toURL().openStream().readAllBytes();
    return new String(read, UTF_8) + " " + Files.exists(Path.of("/tmp/app.log.1")) + ";";
  }

  @Test
  void a_process_can_print_through_its_file_descriptors_and_sees_no_real_clock() {
    List<String> events =
        events(
            () -> {
              try (var out = new FileOutputStream(FileDescriptor.out)) {
                out.write("direct".getBytes(UTF_8));
                out.write('\n');
              }
              System.out.println(ProcessHandle.current().info().startInstant().orElseThrow());
              System.out.println(new UID().toString().replaceAll(".*?:(.*)", "$1"));
              return "";
            });
    assertThat(events)
        .startsWith("OUTPUT direct", "OUTPUT 2023-11-14T22:13:20Z", "OUTPUT 18bcfe56800:-8000");
  }

  @Test
  void the_jdks_logging_writes_to_the_processs_output() {
    assertThat(
            events(
                () -> {
                  Logger.getLogger("a").warning("careful");
                  return "";
                }))
        .contains("OUTPUT WARNING: careful");
  }

  @Test
  void a_native_library_is_named_and_nettys_fail_to_load() {
    assertThat(events(() -> load("absent"))).contains("NATIVE_LIBRARY absent");
    assertThat(events(() -> load("netty_transport_native_epoll")).getFirst())
        .contains("UnsatisfiedLinkError", "is not loaded on a simulated host");
  }

  @SuppressWarnings("restricted") // The test is about native libraries.
  private static String load(String library) {
    System.loadLibrary(library);
    return "";
  }

  @Test
  void starting_a_real_process_is_refused_with_its_place() {
    RunResult result = run(Command.of("starter", () -> new ProcessBuilder("true").start().pid()));
    assertThat(result.ending()).isEqualTo(RunResult.Ending.ESCAPED);
    assertThat(result.message()).contains("starts a process", "ProcessesTest.java");
  }

  private static void printAfter(long millis, String line) {
    try {
      Thread.sleep(millis);
      System.out.println(line);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private static List<String> events(Callback<?> main) {
    return events(Command.of("main", main));
  }

  /** Returns the events of a process after its start. */
  private static List<String> events(Command command) {
    RunResult result = run(command);
    assertThat(result.ending()).as(result.message()).isEqualTo(RunResult.Ending.COMPLETED);
    return result.events().stream()
        .skip(1)
        .map(event -> event.kind() + " " + event.text())
        .toList();
  }

  private static RunResult run(Command command) {
    return Scenarios.run(1, hosts -> hosts.add("n1").start(command).waitFor());
  }
}
