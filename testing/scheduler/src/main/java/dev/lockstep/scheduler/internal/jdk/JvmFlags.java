package dev.lockstep.scheduler.internal.jdk;

import java.util.List;

/** The options of HotSpot and of the JDK that the scheduler relies on. */
public final class JvmFlags {
  /** The property with the folder of the hosts. Only a JVM that simulates hosts has it. */
  public static final String HOSTS_FOLDER = "lockstep.scheduler.hostsFolder";

  public static final boolean SIMULATES_HOSTS = System.getProperty(HOSTS_FOLDER) != null;

  public static final List<String> REQUIRED =
      List.of(
          "-XX:+IgnoreUnrecognizedVMOptions",
          "-XX:-PrintWarnings",
          "-XX:+UnlockExperimentalVMOptions",
          "-XX:+UnlockDiagnosticVMOptions",
          // The optimising compiler otherwise assumes that the current thread does not change.
          "-XX:DisableIntrinsic=_setCurrentThread",
          // The JVM's own locks pin a continuation, so that their owner is not preempted.
          "-XX:LockingMode=1",
          "-Djdk.io.useMonitors=true",
          // A run must not depend on the machine, the collector or the compiler.
          "-XX:ActiveProcessorCount=2",
          "-Djava.util.concurrent.ForkJoinPool.common.parallelism=4",
          "-XX:-OmitStackTraceInFastThrow",
          // The JDK would otherwise keep every abandoned virtual thread.
          "-Djdk.trackAllThreads=false");

  public static final List<String> FOR_HOSTS =
      List.of(
          // An object that is hashed where no hook runs, as at the JVM's start, always gets 1.
          "-XX:hashCode=2",
          // FileMappings calls functions of C.
          "--enable-native-access=ALL-UNNAMED",
          // The simulated network has only IPv4, and of the selectors only the one that calls poll.
          "-Djava.net.preferIPv4Stack=true",
          "-Djava.nio.channels.spi.SelectorProvider=sun.nio.ch.PollSelectorProvider");

  private JvmFlags() {}
}
