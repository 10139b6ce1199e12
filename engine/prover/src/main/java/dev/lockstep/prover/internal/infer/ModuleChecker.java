package dev.lockstep.prover.internal.infer;

import dev.lockstep.prover.internal.run.InferenceOrigin;
import dev.lockstep.prover.internal.run.ObligationRunner;
import dev.lockstep.prover.internal.run.ProofFindings;
import dev.lockstep.prover.internal.run.ProofRun;
import dev.lockstep.prover.internal.run.ProofSource;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes proof modules to a temporary folder, and gives them to the prover. */
final class ModuleChecker {

  private final ProofSource base;
  private final Path scratch;
  private final Optional<Path> destination;
  private final ObligationRunner solving;
  private final ProofRun.Listener listener;

  /** Creates a checker. The folder in which the module will be saved, if any, is only read here. */
  ModuleChecker(
      ProofSource base,
      Path scratch,
      Optional<Path> destination,
      ObligationRunner solving,
      ProofRun.Listener listener) {
    this.base = base;
    this.scratch = scratch;
    this.destination = destination;
    this.solving = solving;
    this.listener = listener;
  }

  /** Writes a module, and returns its source. */
  ProofSource write(ProofModule module) {
    try {
      String name = freeName(module);
      Files.writeString(scratch.resolve(name + ".tla"), module.text(name));
      SpecSource spec = base.spec();
      return new ProofSource(
          new SpecSource(
              name,
              Stream.concat(Stream.of(scratch), spec.directories().stream()).toList(),
              spec.configName(),
              spec.config()),
          base.overrides(),
          base.protocolSpec(),
          List.of(),
          base.part());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the first name whose file does not exist, or already has the module's text. */
  private String freeName(ProofModule module) throws IOException {
    for (int number = 1; ; number++) {
      String name = base.spec().module() + "Inferred" + (number == 1 ? "" : number);
      if (destination.isEmpty()) {
        return name;
      }
      byte[] text = module.text(name).getBytes(StandardCharsets.UTF_8);
      Path file = destination.get().resolve(name + ".tla");
      if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)
          || (Files.isRegularFile(file)
              && Files.isReadable(file)
              && Arrays.equals(Files.readAllBytes(file), text))) {
        return name;
      }
    }
  }

  /**
   * Checks a module. A failed obligation costs far more than a proved one, so the check ends at the
   * first, and a quick check makes only one round of attempts.
   */
  InferenceResult.Checked check(ProofModule module, boolean quick) throws SpecException {
    ProofSource source = write(module);
    String name = source.spec().module();
    ObligationRunner runner =
        new ObligationRunner(
            solving.solver(), quick ? 1 : solving.effort(), solving.seed(), solving.jobs(), 1);
    InferenceOrigin origin =
        new InferenceOrigin(base.spec().module(), module.goal().spec(), sourceOf(module.goal()));
    ProofFindings result = new ProofRun(source, runner, listener).ofInferredProof(origin).result();
    return new InferenceResult.Checked(name, module.text(name), result);
  }

  private InferenceOrigin.Goal sourceOf(InferenceGoal goal) {
    if (base.protocolSpec().isPresent()) {
      return InferenceOrigin.Goal.PROTOCOL;
    }
    if (goal.isOfTheorems()) {
      return InferenceOrigin.Goal.THEOREMS;
    }
    return base.invariants().isEmpty()
        ? InferenceOrigin.Goal.CONFIGURED_INVARIANTS
        : InferenceOrigin.Goal.NAMED_INVARIANTS;
  }
}
