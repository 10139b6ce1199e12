package dev.lockstep.tlc.internal.loader;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Set;

/**
 * Replaces names in the class files of TLC, so that TLC can share a JVM with other code.
 *
 * <p>TLC assumes that it is alone in its JVM. It exits the JVM on fatal errors, leaves threads
 * running, opens a port through which other machines can query its fingerprint set, registers
 * MBeans under fixed names, starts the flight recorder, has finalizers close files that are already
 * closed, and loads the user's classes with the wrong class loader.
 *
 * <p>A class of TLC that does one of these things is changed when it is loaded. Either its
 * references to the JDK class involved are redirected to a harmless replacement, or a method that
 * the JVM would call, such as a finalizer, is renamed. Only names in the constant pool change,
 * never TLC's code.
 *
 * <p>Names are also replaced for three other purposes: to let a name in a configuration stand for
 * any value, to keep TLC from dropping bits of the characters in strings, and to start faster.
 */
final class Remappings {

  private static final String BRIDGE_PACKAGE = TlcClassLoader.ENGINE.replace('.', '/');
  private static final String ENTRY_PACKAGE = BRIDGE_PACKAGE + "internal/entry/";
  private static final Map<String, String> NO_EXIT =
      Map.of("java/lang/System", ENTRY_PACKAGE + "CheckSystem");
  private static final Map<String, String> FINGERPRINTS =
      Map.of("tlc2/util/FP64", ENTRY_PACKAGE + "WholeLetters$Fingerprints");
  private static final Map<String, String> FLIGHT_RECORDER =
      Map.of("jdk/jfr/Event", ENTRY_PACKAGE + "UnrecordedEvent");
  private static final Map<String, String> REMOTE =
      Map.of("java/rmi/server/UnicastRemoteObject", ENTRY_PACKAGE + "CheckLocalObject");

  /**
   * Disables a finalizer. Closing a file passes its buffer on to the next file. If the finalizer
   * closed the file again during another run, two files would share the buffer.
   */
  private static final Map<String, String> NO_FINALIZER = Map.of("finalize", "finalizeNever");

  /**
   * Disables a catch clause. If memory runs out while its node table grows, TLC retries with a
   * table that it has already half emptied, and then checks temporal properties without the lost
   * nodes.
   */
  private static final Map<String, String> NO_RETRY =
      Map.of("java/lang/OutOfMemoryError", "java/lang/UnknownError");

  /** The class that prints TLC's messages. */
  private static final String MESSAGES = "tlc2.output.MP";

  private static final Map<String, String> MESSAGE_FORMATS =
      Map.of(
          "java/text/SimpleDateFormat", BRIDGE_PACKAGE + "internal/MessageFormats$Times",
          "Ljava/text/SimpleDateFormat;", "L" + BRIDGE_PACKAGE + "internal/MessageFormats$Times;",
          "java/text/DecimalFormat", BRIDGE_PACKAGE + "internal/MessageFormats$Numbers",
          "Ljava/text/DecimalFormat;", "L" + BRIDGE_PACKAGE + "internal/MessageFormats$Numbers;");

  private static final Map<String, Map<String, String>> BY_CLASS =
      Map.ofEntries(
          Map.entry(MESSAGES, MESSAGE_FORMATS),
          Map.entry("tlc2.tool.fp.FPSet", REMOTE),
          Map.entry("tlc2.tool.fp.MultiFPSet", REMOTE),
          Map.entry("util.TLAFlightRecorder$MessageEvent", FLIGHT_RECORDER),
          Map.entry("util.TLAFlightRecorder$ProgressEvent", FLIGHT_RECORDER),
          Map.entry("tlc2.tool.fp.DiskFPSet", NO_FINALIZER),
          Map.entry("tlc2.tool.TLCTrace", NO_EXIT),
          Map.entry("tlc2.tool.ConcurrentTLCTrace", NO_EXIT),
          Map.entry("tlc2.tool.liveness.LiveCheck", NO_EXIT),
          Map.entry("tlc2.tool.liveness.NodePtrTable", NO_RETRY),
          // A random choice must give the same value each time that it is made in a state, or
          // counterexamples cannot be reconstructed. TLC ensures that only for its own checker
          // class.
          Map.entry(
              "tlc2.value.RandomEnumerableValues$1",
              Map.of("tlc2/tool/ModelChecker", ENTRY_PACKAGE + "CheckedModel")),
          Map.entry(
              "tlc2.tool.liveness.LiveWorker",
              Map.of("java/util/concurrent/Executors", ENTRY_PACKAGE + "CheckExecutors")),
          Map.entry(
              "tlc2.tool.impl.ModelConfig",
              Map.of("tlc2/value/impl/ModelValue", ENTRY_PACKAGE + "ConfigNames")),
          Map.entry(
              "tlc2.tool.impl.Spec",
              Map.of("tlc2/tool/impl/TLAClass", ENTRY_PACKAGE + "OperatorClasses")),
          Map.entry(
              "tlc2.module.TLCGetSet",
              Map.of("tlc2/tool/SimulationWorker", ENTRY_PACKAGE + "SimulationThread")),
          Map.entry("tlc2.value.impl.StringValue", FINGERPRINTS),
          Map.entry("tlc2.value.impl.RecordValue", FINGERPRINTS),
          Map.entry(
              "util.BufferedDataOutputStream",
              Map.of(
                  "java/io/FilterOutputStream",
                  ENTRY_PACKAGE + "WholeLetters$Out",
                  "writeString",
                  "writeLowBytes")),
          Map.entry(
              "util.BufferedDataInputStream",
              Map.of(
                  "java/io/FilterInputStream",
                  ENTRY_PACKAGE + "WholeLetters$In",
                  "readString",
                  "readLowBytes")),
          Map.entry("tlc2.util.StatePoolReader", NO_EXIT),
          Map.entry("tlc2.util.StatePoolWriter", NO_EXIT),
          Map.entry("tlc2.tool.queue.StateQueue", NO_EXIT),
          Map.entry("tlc2.tool.queue.DiskStateQueue", NO_EXIT),
          Map.entry(
              "tlc2.tool.management.TLCStandardMBean",
              Map.of("java/lang/management/ManagementFactory", ENTRY_PACKAGE + "CheckBeans")));

  private static final int MAGIC = 0xCAFEBABE;
  private static final int UTF8 = 1;

  private Remappings() {}

  /** Returns the names of the classes in which names are replaced. */
  static Set<String> classes() {
    return BY_CLASS.keySet();
  }

  /**
   * Like {@link #apply(String, byte[])}, for a class of the given TLC. Another release than the
   * bundled one keeps the JDK's formats, because it may call methods that the replacements lack.
   */
  static byte[] apply(String name, byte[] bytes, TlcJars tlc) {
    return name.equals(MESSAGES) && !tlc.isBundled() ? bytes : apply(name, bytes);
  }

  /**
   * Returns the bytes of the class {@code name} with its names replaced. Most classes are
   * unchanged.
   */
  static byte[] apply(String name, byte[] bytes) {
    Map<String, String> names = BY_CLASS.get(name);
    if (names == null) {
      return bytes;
    }
    try {
      return rename(bytes, names);
    } catch (IOException e) {
      throw new UncheckedIOException("the class " + name + " is malformed", e);
    }
  }

  /** Copies a class file, replacing whole strings in its constant pool. */
  private static byte[] rename(byte[] bytes, Map<String, String> names) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    ByteArrayOutputStream copy = new ByteArrayOutputStream(bytes.length + 64);
    DataOutputStream out = new DataOutputStream(copy);
    int magic = in.readInt();
    if (magic != MAGIC) {
      throw new IOException("not a class file");
    }
    out.writeInt(magic);
    out.writeInt(in.readInt());
    int constants = in.readUnsignedShort();
    out.writeShort(constants);
    for (int i = 1; i < constants; i++) {
      int tag = in.readUnsignedByte();
      out.writeByte(tag);
      if (tag == UTF8) {
        String text = in.readUTF();
        out.writeUTF(names.getOrDefault(text, text));
        continue;
      }
      out.write(in.readNBytes(length(tag)));
      if (tag == 5 || tag == 6) {
        // A long or a double takes two entries of the constant pool.
        i++;
      }
    }
    in.transferTo(out);
    return copy.toByteArray();
  }

  /**
   * Returns the length in bytes of a constant after its tag. See the JVM specification, section
   * 4.4.
   */
  private static int length(int tag) throws IOException {
    return switch (tag) {
      case 3, 4, 9, 10, 11, 12, 17, 18 -> 4;
      case 5, 6 -> 8;
      case 7, 8, 16, 19, 20 -> 2;
      case 15 -> 3;
      default -> throw new IOException("an unknown kind of constant: " + tag);
    };
  }
}
