package dev.lockstep.tlc.internal.term;

import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Parses modules into terms. This class is thread-safe. */
public final class ModuleTrees {
  private ModuleTrees() {}

  /**
   * Parses a module and all modules that it uses, without evaluating anything.
   *
   * @param module the name of the module, without {@code .tla}
   * @param directories the directories that are searched for modules, before the standard modules
   * @param overrides maps names of constants and definitions to the definitions that replace them,
   *     like {@code <-} in a configuration
   * @throws SpecException if a module is missing or has an error, or an override is invalid
   */
  public static ModuleTree parse(
      String module, List<Path> directories, Map<String, String> overrides) throws SpecException {
    SpecSource source = new SpecSource(module, directories, "the overrides", "");
    try {
      // Use reflection, because a public class in that package would become API that has to be
      // kept.
      Method read =
          Class.forName("dev.lockstep.tlc.TlcWorld")
              .getDeclaredMethod("read", String.class, List.class, Object[].class);
      read.setAccessible(true);
      return (ModuleTree)
          read.invoke(
              null,
              "ModuleReader",
              List.of(SpecSource.class, Map.class),
              new Object[] {source, overrides});
    } catch (ReflectiveOperationException e) {
      switch (e.getCause()) {
        case SpecException refused -> throw refused;
        case RuntimeException failure -> throw failure;
        case Error failure -> throw failure;
        case null, default -> throw new LinkageError("the engine cannot be reached", e);
      }
    }
  }
}
