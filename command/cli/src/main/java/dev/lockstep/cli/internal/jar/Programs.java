package dev.lockstep.cli.internal.jar;

import dev.lockstep.cli.internal.jar.entry.Entry;
import dev.lockstep.cli.internal.tlc.TlcMain;
import dev.lockstep.tlc.internal.UserProcess;
import java.io.File;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * Runs a program of {@code tla2tools.jar}, after {@link Entry} has provided a suitable JVM and a
 * class loader that sees only this jar. TLC's classes in the jar are already patched.
 */
public final class Programs {

  /** The package of the programs that use TLC's classes. Other modules may not refer to it. */
  private static final String ENGINE = "dev.lockstep.tlc.engine.internal.programs.";

  private Programs() {}

  /**
   * Runs a program and exits the JVM with its exit code.
   *
   * @param words the name of the program's main class in TLC's jar, and then its arguments
   */
  public static void main(String[] words) throws Throwable {
    Long parent = Long.getLong(Entry.PARENT);
    if (parent != null) {
      ParentWatch.start(parent);
    }
    System.setProperty("lockstep.patched", "true");
    // The programs look for modules and operators on the class path that the user has given.
    System.setProperty("java.class.path", System.getProperty(Entry.CLASS_PATH, ""));
    String[] arguments = Arrays.copyOfRange(words, 1, words.length);
    for (int i = 0; i < arguments.length; i++) {
      arguments[i] = UserProcess.fileName(arguments[i]);
    }
    switch (words[0]) {
      case "tlc2.TLC" -> TlcMain.main(arguments);
      case "tla2sany.SANY" -> runInEngine("SanyProgram", arguments);
      case "tla2sany.xml.XMLExporter" -> runInEngine("XmlExportProgram", arguments);
      case "pcal.trans" -> runInEngine("PlusCalProgram", arguments);
      case "tlc2.REPL" -> {
        System.err.println(
            "lockstep: this tla2tools.jar does not support tlc2.REPL. Use TLC's own jar for it, or"
                + " check a module with ASSUME PrintT(expression).");
        System.exit(1);
      }
      case "training" -> System.exit(TrainingRun.checkAll() ? 0 : 1);
      default -> throw new IllegalArgumentException("there is no program " + words[0]);
    }
  }

  private static void runInEngine(String name, String[] arguments) throws Throwable {
    Programs.class.getClassLoader().setDefaultAssertionStatus(false);
    try {
      Object code =
          Class.forName(ENGINE + name)
              .getMethod("run", List.class, List.class)
              .invoke(null, List.of(arguments), classPath());
      System.exit((Integer) Objects.requireNonNull(code));
    } catch (InvocationTargetException e) {
      throw Objects.requireNonNull(e.getCause());
    }
  }

  /** Returns the entries of the class path that exist. */
  private static List<Path> classPath() {
    List<Path> entries = new ArrayList<>();
    for (String name : System.getProperty("java.class.path", "").split(File.pathSeparator, -1)) {
      File entry = new File(name).getAbsoluteFile();
      if (entry.exists() && Files.isReadable(entry.toPath())) {
        entries.add(entry.toPath());
      }
    }
    return entries;
  }
}
