package dev.lockstep.benchmarks;

import dev.lockstep.tlc.engine.internal.operators.SequenceOperators;
import dev.lockstep.tlc.engine.internal.operators.SetOperators;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;

/**
 * Gives unchanged TLC the Java operators of Lockstep's modules. Its users have those of
 * CommunityModules, so it would be unfair to make it evaluate their definitions.
 */
final class BundledOperators {

  /** TLC looks for a class of this name. In our jar, every other benchmark would load it, too. */
  private static final String INDEX =
      """
      package tlc2.overrides;
      public class TLCOverrides implements ITLCOverrides {
        public Class<?>[] get() {
          return new Class<?>[] {%s.class, %s.class};
        }
      }
      """
          .formatted(SetOperators.class.getName(), SequenceOperators.class.getName());

  private BundledOperators() {}

  /** Compiles the index into a new folder in {@code parent}, and returns a class path for TLC. */
  static String classPath(Path parent) throws IOException {
    Path folder = Files.createTempDirectory(parent, "operators");
    String path =
        Command.origin(tlc2.TLC.class) + ":" + Command.origin(SetOperators.class) + ":" + folder;
    Path source = Files.writeString(folder.resolve("TLCOverrides.java"), INDEX);
    String[] arguments = {"-proc:none", "-cp", path, "-d", folder.toString(), source.toString()};
    if (ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments) != 0) {
      throw new IOException("cannot compile " + source);
    }
    return path;
  }
}
