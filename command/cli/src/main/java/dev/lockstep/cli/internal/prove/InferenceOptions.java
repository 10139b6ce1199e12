package dev.lockstep.cli.internal.prove;

import static dev.lockstep.cli.internal.option.OptionChecks.rejectIf;

import dev.lockstep.cli.internal.error.InputException;
import dev.lockstep.prover.internal.request.ProofRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of {@code prove --infer}. */
final class InferenceOptions {

  @Option(
      names = "--infer",
      description =
          "Find the type invariant and the missing lemmas, write them as a proof module, and check"
              + " that module.")
  boolean infer;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description =
          "With --infer, write the proof module to DIR (default: the folder of the spec, or the"
              + " current folder for a PROTOCOL). No file is replaced.")
  Optional<Path> out = Optional.empty();

  @Option(
      names = "--budget-seconds",
      paramLabel = "N",
      description =
          "With --infer, stop work on a spec after N seconds; its result is then inconclusive"
              + " (default: "
              + ProofRequest.DEFAULT_INFERENCE_SECONDS
              + ").")
  Optional<Long> budgetSeconds = Optional.empty();

  void check() throws InputException {
    rejectIf(
        !infer && (out.isPresent() || budgetSeconds.isPresent()),
        "--out and --budget-seconds require --infer");
    rejectIf(budget().toSeconds() < 1, "--budget-seconds must be at least 1");
  }

  Duration budget() {
    return Duration.ofSeconds(budgetSeconds.orElse(ProofRequest.DEFAULT_INFERENCE_SECONDS));
  }

  /** Returns the folder for the proof module, and throws if it cannot be written. */
  Path folder(Optional<Path> spec) throws InputException {
    Path folder = out.or(() -> spec.map(Path::getParent)).orElse(Path.of(""));
    if (!Files.isDirectory(folder) || !Files.isWritable(folder)) {
      throw InputException.in(folder.toAbsolutePath(), "the proof module cannot be written here")
          .hint("Name an existing, writable folder with --out.");
    }
    return folder;
  }
}
