package dev.lockstep.mutants.internal;

import static dev.lockstep.kit.internal.Tasks.since;

import dev.lockstep.catalog.internal.Model;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.conformance.Binding;
import dev.lockstep.harness.internal.LoadedModel;
import dev.lockstep.kit.internal.Budget;
import dev.lockstep.mutants.internal.KillLayer.Finding;
import dev.lockstep.mutants.internal.KillLayer.Subject;
import dev.lockstep.mutation.internal.MutatedModule;
import dev.lockstep.mutation.internal.SpecMutant;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.spec.TemporaryDirectory;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Checks whether a fault that is only in the spec is detected. To do so, it pairs the correct code
 * with a wrong version of its spec. A layer (a kind of check) that compares code and spec can find
 * such a fault, but a layer that runs only the code cannot.
 */
public final class SpecOnly {

  private SpecOnly() {}

  /**
   * Checks a wrong spec and the correct code with one layer.
   *
   * @param files the files of the protocol
   * @param model the model for both spec and code
   */
  public static <M> Finding look(
      SpecFiles files,
      Model model,
      Binding<M> binding,
      SpecMutant mutant,
      KillLayer layer,
      Budget budget) {
    long start = System.nanoTime();
    try (TemporaryDirectory directory = TemporaryDirectory.create("lockstep-mutant-")) {
      MutatedModule.of(mutant).write(directory.path());
      try (LoadedModel<M> loaded =
          LoadedModel.load(
              files, MutatedModule.in(directory.path(), files.model(model)), model, binding)) {
        return layer.look(new Subject<>(loaded, loaded.cluster(), Optional.empty()), budget);
      }
    } catch (SpecException e) {
      return new Finding(false, since(start), OptionalInt.empty(), "TLC cannot evaluate it");
    }
  }
}
