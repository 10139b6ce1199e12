package dev.lockstep.cli.internal.jar.entry;

import java.io.File;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipFile;

/**
 * The archives for class data sharing in the user's cache folder, one for each pair of jar and JDK.
 *
 * <p>Creating an archive takes longer than a small check. It is therefore created at the second
 * start of a jar, so that a CI job that starts the jar once does not pay for it. Separate processes
 * create it, because a JVM that fails to write an archive changes its exit code.
 */
final class StartupCache {

  private static final long TRAINING_TIMEOUT_SECONDS = 60;

  /** The age at which the files of other jars are deleted, and a failed training is repeated. */
  private static final long MAX_AGE_MILLIS = 7L * 24 * 60 * 60 * 1000;

  private StartupCache() {}

  /** Returns the JVM options that select the archive, or none if there is no archive. */
  static List<String> options(Jdk jdk, File jar) throws InterruptedException {
    File folder = folder();
    try {
      File archive = new File(folder, key(jdk, jar) + ".jsa");
      // The JVM treats a path separator in this option as a list of archives.
      if (folder.isAbsolute() && !archive.getPath().contains(File.pathSeparator)) {
        if (!archive.isFile() && isDue(folder, archive)) {
          create(jdk, jar, archive);
        }
        if (archive.isFile()) {
          return Collections.singletonList(select(jdk, archive));
        }
      }
      return Collections.emptyList();
    } catch (IOException e) {
      // The folder may be read-only or full. The programs also work without an archive.
      return Collections.emptyList();
    }
  }

  private static File folder() {
    String cache = System.getenv("XDG_CACHE_HOME");
    if (cache == null || !new File(cache).isAbsolute()) {
      String home = System.getenv("HOME");
      cache = (home == null ? System.getProperty("user.home") : home) + "/.cache";
    }
    return new File(cache, "lockstep/tla2tools");
  }

  /**
   * Returns a name that changes whenever the JVM would reject the archive. It includes the digest
   * of the jar, because two builds can have the same size and modification time.
   */
  private static String key(Jdk jdk, File jar) throws IOException {
    StringBuilder files = new StringBuilder(describe(jdk.program())).append(describe(jar));
    for (File neighbour : Entry.neighbours(jar)) {
      files.append(describe(neighbour));
    }
    try (ZipFile zip = new ZipFile(jar)) {
      return Long.toHexString(zip.getEntry(Entry.DIGEST).getCrc())
          + "-"
          + jdk.version
          + "-"
          + Integer.toHexString(files.toString().hashCode());
    }
  }

  private static String describe(File file) {
    return file + " " + file.length() + " " + file.lastModified() + "\n";
  }

  /** Records this start, and returns whether this process is the one to create the archive. */
  private static boolean isDue(File folder, File archive) throws IOException {
    folder.mkdirs();
    File[] files = folder.listFiles();
    for (File file : files == null ? new File[0] : files) {
      if (System.currentTimeMillis() - file.lastModified() > MAX_AGE_MILLIS) {
        file.delete();
      }
    }
    return !new File(archive + ".started").createNewFile()
        && new File(archive + ".log").createNewFile();
  }

  /**
   * Archives the classes that a training run loads. Java 25 and later also link these classes and
   * their lambdas ahead of time, and store which methods the run has compiled.
   */
  private static void create(Jdk jdk, File jar, File archive)
      throws IOException, InterruptedException {
    File unfinished = new File(archive + ".new");
    File recording = new File(archive + ".classes");
    File log = new File(archive + ".log");
    try {
      // With the options of each second call, Java only writes the archive.
      if (jdk.storesProfiles()) {
        String configuration = "-XX:AOTConfiguration=" + recording;
        train(jdk, jar, log, "-XX:AOTMode=record", configuration);
        train(jdk, jar, log, "-XX:AOTMode=create", configuration, select(jdk, unfinished));
      } else {
        train(jdk, jar, log, "-XX:DumpLoadedClassList=" + recording);
        String list = "-XX:SharedClassListFile=" + recording;
        train(jdk, jar, log, "-Xshare:dump", list, select(jdk, unfinished));
      }
      unfinished.renameTo(archive);
    } finally {
      recording.delete();
      unfinished.delete();
    }
  }

  private static String select(Jdk jdk, File archive) {
    return (jdk.storesProfiles() ? "-XX:AOTCache=" : "-XX:SharedArchiveFile=") + archive;
  }

  private static void train(Jdk jdk, File jar, File log, String... options)
      throws IOException, InterruptedException {
    List<String> files =
        jdk.storesProfiles()
            ? Arrays.asList("record-profiles")
            : Arrays.asList("first-tier", "class-list");
    ProcessBuilder command =
        SecondJvm.command(jdk, jar, files, Arrays.asList(options), Arrays.asList("training"));
    command.environment().remove("LOCKSTEP_TLC");
    command.environment().remove("LOCKSTEP_ENGINE");
    Process training = command.redirectErrorStream(true).redirectOutput(log).start();
    try {
      if (!training.waitFor(TRAINING_TIMEOUT_SECONDS, TimeUnit.SECONDS)
          || training.exitValue() != 0) {
        throw new IOException("the training has failed; see " + log);
      }
    } finally {
      training.destroyForcibly();
    }
  }
}
