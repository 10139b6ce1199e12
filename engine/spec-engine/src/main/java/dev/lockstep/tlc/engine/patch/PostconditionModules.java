package dev.lockstep.tlc.engine.patch;

import dev.lockstep.tlc.engine.internal.TlcInternals;
import dev.lockstep.tlc.internal.LoadingPurpose;
import tla2sany.modanalyzer.ModulePointer;
import tla2sany.modanalyzer.ParseUnit;
import tla2sany.modanalyzer.SpecObj;
import tla2sany.semantic.Errors;
import tla2sany.utilities.Vector;

/**
 * Makes the parser load the modules of the postconditions that the command line names, and the
 * module for {@code _POSSIBLE}. The root module need not import them, and does not see their
 * definitions.
 */
@Only17
final class PostconditionModules {

  private PostconditionModules() {}

  @After("tla2sany.modanalyzer.SpecObj.findOrCreateParsedUnit")
  @SuppressWarnings("unchecked") // The vector holds the names of modules.
  static ParseUnit parsed(
      ParseUnit unit, SpecObj spec, String name, Errors errors, boolean isRoot) {
    if (isRoot && spec.getResolver() instanceof LoadingPurpose loading) {
      for (String module : loading.postconditionModules()) {
        Vector<String> extended =
            (Vector<String>)
                TlcInternals.call(
                    TlcInternals.method(ModulePointer.class, "getNamesOfModulesExtended"),
                    unit.getRootModule());
        if (extended != null && !module.equals(unit.getName()) && !extended.contains(module)) {
          extended.addElement(module);
        }
      }
    }
    return unit;
  }
}
