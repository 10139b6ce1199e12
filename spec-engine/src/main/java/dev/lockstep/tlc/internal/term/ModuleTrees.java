package dev.lockstep.tlc.internal.term;

import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.TlcWorld;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Parses modules into terms. Thread-safe. */
public final class ModuleTrees {
  private ModuleTrees() {}

  /**
   * Parses a module with all that it uses, and evaluates nothing.
   *
   * @param module its name, without {@code .tla}
   * @param directories where modules are looked for, before the standard ones
   * @param overrides for names of constants and definitions, the definitions that replace them, as
   *     with {@code <-} in a configuration
   * @throws SpecException if a module is missing or wrong, or an override does not fit
   */
  public static ModuleTree parse(
      String module, List<Path> directories, Map<String, String> overrides) throws SpecException {
    SpecSource source = new SpecSource(module, directories, "the overrides", "");
    return (ModuleTree)
        TlcWorld.read("ModuleReader", List.of(SpecSource.class, Map.class), source, overrides);
  }
}
