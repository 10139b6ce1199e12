package dev.lockstep.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.lockstep.scheduler.internal.host.Callback;
import dev.lockstep.scheduler.internal.host.Command;
import dev.lockstep.scheduler.internal.host.JdkStatics;
import dev.lockstep.scheduler.internal.host.ProcessHooks;
import dev.lockstep.scheduler.internal.host.SimulatedProcess;
import dev.lockstep.scheduler.internal.launch.ScheduledJvm;
import dev.lockstep.scheduler.internal.run.RunOptions;
import dev.lockstep.scheduler.internal.run.RunResult;
import dev.lockstep.scheduler.internal.runtime.StaticState;
import java.io.Serializable;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.rmi.Remote;
import java.rmi.RemoteException;
import java.rmi.registry.LocateRegistry;
import java.rmi.server.UnicastRemoteObject;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import java.util.stream.Stream;
import javax.management.Attribute;
import javax.management.MBeanFeatureInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses those parts of the JDK in several processes that have static threads, pools or caches. */
class JdkServicesTest {
  public interface Service extends Remote {
    String host() throws RemoteException;
  }

  static final class HostService implements Service {
    @Override
    public String host() {
      return SimulatedProcess.current().host().name();
    }
  }

  static final class Traced {
    static final String STACK = callers(Stream.of(new Throwable().getStackTrace()));
    static final String WALKED =
        StackWalker.getInstance().walk(frames -> frames.findFirst().orElseThrow()).getMethodName();

    static String describe() {
      return STACK + " " + WALKED;
    }
  }

  @Test
  @Tag("ci")
  void the_continuation_of_an_asynchronous_request_runs_on_the_host_that_sent_it() {
    Object seen =
        Scenarios.output(
            1,
            hosts -> {
              hosts.add("db").start(Command.idle("db")).call(JdkServicesTest::serveHttp);
              SimulatedProcess one = hosts.add("n1").start(Command.idle("one"));
              SimulatedProcess two = hosts.add("n2").start(Command.idle("two"));
              Callback<String> send = JdkServicesTest::sendAsync;
              return one.call(send) + two.call(send) + one.restart().call(send);
            });
    assertThat(seen).isEqualTo("n1n2n1");
  }

  private static String serveHttp() throws Exception {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLocalHost(), 8080), 0);
    server.createContext("/", exchange -> exchange.sendResponseHeaders(200, -1));
    server.start();
    return "";
  }

  private static String sendAsync() throws Exception {
    HttpRequest request = HttpRequest.newBuilder(URI.create("http://db:8080/")).build();
    return HttpClient.newHttpClient()
        .sendAsync(request, BodyHandlers.discarding())
        .thenApply(_ -> SimulatedProcess.current().host().name())
        .get(10, TimeUnit.SECONDS);
  }

  @Test
  @Tag("ci")
  void each_process_exports_its_own_remote_objects() {
    Scenarios.Script script =
        hosts -> {
          SimulatedProcess one = hosts.add("n1").start(Command.idle("one"));
          SimulatedProcess two = hosts.add("n2").start(Command.idle("two"));
          one.call(JdkServicesTest::export);
          two.call(JdkServicesTest::export);
          String before = one.call(() -> ask("n2")) + two.call(() -> ask("n1"));
          one.restart().call(JdkServicesTest::export);
          Thread.sleep(60_000);
          return before + two.call(() -> ask("n1"));
        };
    assertThat(Scenarios.output(1, script)).isEqualTo("n2n1n1");
    assertThat(Scenarios.output(2, script)).isEqualTo("n2n1n1");
  }

  private static String export() throws Exception {
    LocateRegistry.createRegistry(1099)
        .bind("service", UnicastRemoteObject.exportObject(new HostService(), 0));
    return "";
  }

  private static String ask(String host) throws Exception {
    return ((Service) LocateRegistry.getRegistry(host, 1099).lookup("service")).host();
  }

  @Test
  @Tag("long")
  void a_process_can_initialise_each_of_its_classes_and_fields_of_the_jdk()
      throws ClassNotFoundException {
    List<String> options = new ArrayList<>();
    for (String name :
        Stream.concat(JdkStatics.classes().stream(), JdkStatics.fields().stream()).toList()) {
      Class<?> type = owner(name);
      options.add(
          "--add-opens=%s/%s=ALL-UNNAMED"
              .formatted(type.getModule().getName(), type.getPackageName()));
    }
    Scenarios.Script script =
        hosts -> hosts.add("n1").start(Command.idle("one")).call(JdkServicesTest::initializeAll);
    try (ScheduledJvm jvm = Scenarios.newJvm(options.toArray(new String[0]))) {
      RunResult result = jvm.run(Scenarios.ScriptTask.class, script, RunOptions.forLibrary(1));
      assertThat(result.ending()).as(result.message()).isEqualTo(RunResult.Ending.COMPLETED);
    }
  }

  private static String initializeAll() throws ReflectiveOperationException {
    for (String name : new TreeSet<>(JdkStatics.classes())) {
      Method initializer = owner(name).getDeclaredMethod(StaticState.INITIALIZER);
      initializer.setAccessible(true);
      initializer.invoke(null);
    }
    for (String name : new TreeSet<>(JdkStatics.fields())) {
      // HttpsClient inherits its cache of connections.
      Class<?> type = name.endsWith("HttpsClient.kac") ? owner(name).getSuperclass() : owner(name);
      Field field = type.getDeclaredField(name.substring(name.indexOf('.') + 1));
      field.setAccessible(true);
      Object own = ProcessHooks.get(field.get(null), name);
      if (own != null && !field.getType().isPrimitive()) {
        var _ = field.getType().cast(own);
      }
    }
    return "";
  }

  private static Class<?> owner(String name) throws ClassNotFoundException {
    String type = name.replaceFirst("\\..*", "").replace('/', '.');
    return Class.forName(type, false, JdkServicesTest.class.getClassLoader());
  }

  @Test
  @SuppressWarnings({"deprecation", "removal"}) // Apache HttpClient makes this call.
  void the_options_of_sockets_are_those_of_a_real_process(@TempDir Path real) throws Throwable {
    Scenarios.compare(
        real,
        _ ->
            jdk.net.Sockets.supportedOptions(Socket.class).stream()
                .map(Object::toString)
                .sorted()
                .toList()
                .toString());
  }

  @Test
  @Tag("ci")
  void the_platforms_beans_exist_and_their_figures_never_change() {
    Serializable first = Scenarios.simulated(1, _ -> readBeans());
    assertThat(first.toString())
        .contains("Name = 1000@n1", "type=Threading", "type=GarbageCollector", "used = 536870912");
    assertThat(Scenarios.simulated(1, _ -> readBeans())).isEqualTo(first);
  }

  private static String readBeans() throws Exception {
    MBeanServer server = ManagementFactory.getPlatformMBeanServer();
    var seen = new TreeMap<ObjectName, Object>();
    for (ObjectName name : server.queryNames(new ObjectName("java.*:*"), null)) {
      String[] attributes =
          Stream.of(server.getMBeanInfo(name).getAttributes())
              .map(MBeanFeatureInfo::getName)
              .toArray(String[]::new);
      List<String> values = new ArrayList<>();
      for (Attribute value : server.getAttributes(name, attributes).asList()) {
        values.add(
            value.getValue() instanceof Object[] || value.getValue() instanceof long[]
                ? value.getName()
                : value.toString());
      }
      seen.put(name, values);
    }
    MemoryMXBean memory =
        ManagementFactory.newPlatformMXBeanProxy(
            server, "java.lang:type=Memory", MemoryMXBean.class);
    boolean wasVerbose = memory.isVerbose();
    memory.setVerbose(true);
    return seen + " " + wasVerbose + memory.isVerbose() + memory.getHeapMemoryUsage();
  }

  /** Reading the certificates creates a logger of the JDK, but only once in a JVM. */
  @Test
  @Tag("long")
  void the_first_use_of_tls_in_a_jvm_creates_no_further_thread() {
    Scenarios.Script script =
        hosts -> {
          // After this, the JDK no longer postpones the creation of its own loggers.
          hosts.add("n1").start(Command.idle("one")).call(() -> Logger.getLogger("a").getName());
          return hosts.add("n2").start(Command.idle("two")).call(JdkServicesTest::idAfterTls);
        };
    try (ScheduledJvm jvm = Scenarios.newJvm()) {
      RunOptions options = RunOptions.forLibrary(1);
      ClassLoader loader = getClass().getClassLoader();
      Object first = jvm.run(Scenarios.ScriptTask.class, script, options).output(loader);
      assertThat(jvm.run(Scenarios.ScriptTask.class, script, options).output(loader))
          .isEqualTo(first);
    }
  }

  private static long idAfterTls() throws Exception {
    SSLContext.getDefault();
    return new Thread(() -> {}).threadId();
  }

  @Test
  void the_hosts_file_names_the_simulated_hosts() {
    assertThat(Scenarios.simulated(1, _ -> Files.readString(Path.of("/etc/hosts"))))
        .isEqualTo("127.0.0.1 localhost\n127.0.0.11 n1\n");
  }

  @Test
  void a_thread_can_wait_in_a_reference_queue(@TempDir Path real) throws Throwable {
    Object seen =
        Scenarios.compare(
            real,
            folder -> {
              var queue = new ReferenceQueue<Path>();
              var reference = new WeakReference<>(folder, queue);
              boolean wasEmpty = queue.remove(1) == null;
              var _ = CompletableFuture.runAsync(reference::enqueue);
              return wasEmpty && reference.equals(queue.remove());
            });
    assertThat(seen).isEqualTo(true);
  }

  @Test
  void the_initialiser_of_a_reused_class_has_the_stack_of_a_fresh_one() {
    RunResult result =
        Scenarios.run(
            RunOptions.forLibrary(1).withReuse(RunOptions.Reuse.CODE),
            hosts -> {
              SimulatedProcess process = hosts.add("n1").start(Command.idle("one"));
              return process.call(JdkServicesTest::describeInitializer)
                  + ", "
                  + process.restart().call(JdkServicesTest::describeInitializer);
            });
    String fresh = describeInitializer();
    assertThat(result.output(getClass().getClassLoader())).isEqualTo(fresh + ", " + fresh);
  }

  private static String describeInitializer() {
    return Traced.describe();
  }

  private static String callers(Stream<StackTraceElement> stack) {
    return stack.limit(2).map(StackTraceElement::getMethodName).toList().toString();
  }
}
