package dev.lockstep.api;

import dev.lockstep.race.internal.CallReport;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;

/**
 * Lends schedulers' JVMs to races, because starting one takes longer than many a race. A race has
 * no context of JUnit that could close them, so they end with this JVM. This class is thread-safe.
 */
final class RaceJvms {
  private static final Map<ClassLoader, Queue<ConcurrentTestJvm>> IDLE = new ConcurrentHashMap<>();

  static {
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> IDLE.values().forEach(jvms -> jvms.forEach(ConcurrentTestJvm::close)),
                "lockstep-race-jvms"));
  }

  private RaceJvms() {}

  /** Calls a function with a JVM that has the class path of a test, and may still be starting. */
  static CallReport with(Class<?> test, Function<ConcurrentTestJvm, CallReport> race) {
    Queue<ConcurrentTestJvm> idle =
        IDLE.computeIfAbsent(test.getClassLoader(), _ -> new ConcurrentLinkedQueue<>());
    ConcurrentTestJvm jvm = idle.poll();
    if (jvm == null) {
      jvm = new ConcurrentTestJvm(test, /* runsJUnit= */ false);
      jvm.startEarly();
    }
    try {
      return race.apply(jvm);
    } finally {
      idle.add(jvm);
    }
  }
}
