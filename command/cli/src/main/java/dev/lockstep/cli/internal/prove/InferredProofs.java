package dev.lockstep.cli.internal.prove;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.cli.internal.error.ExitCode;
import dev.lockstep.cli.internal.output.CommandOutput;
import dev.lockstep.cli.internal.output.ProgressLine;
import dev.lockstep.cli.internal.shutdown.GracefulStop;
import dev.lockstep.cli.internal.verdict.AssessedVerdict;
import dev.lockstep.cli.internal.verdict.VerdictRule;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.common.internal.text.TextStyle;
import dev.lockstep.prover.internal.infer.InferenceResult;
import dev.lockstep.prover.internal.infer.InferenceRun;
import dev.lockstep.prover.internal.run.ObligationRunner;
import dev.lockstep.prover.internal.run.ProofResult;
import dev.lockstep.prover.internal.run.ProofSource;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Runs {@code prove --infer} on specs, saves the proof modules, and reports the results. */
final class InferredProofs {

  private final CommandOutput output;
  private final VerdictRule rule;
  private final InferenceOptions options;
  private final ObligationRunner solving;
  private final Path folder;
  private final List<Verdict> verdicts = new ArrayList<>();
  private final ArrayNode proofs = JsonNodeFactory.instance.arrayNode();
  private boolean disagrees;

  InferredProofs(
      CommandOutput output,
      VerdictRule rule,
      InferenceOptions options,
      ObligationRunner solving,
      Path folder) {
    this.output = output;
    this.rule = rule;
    this.options = options;
    this.solving = solving;
    this.folder = folder;
  }

  /** Infers the proof of one spec, and returns the module that the prover checked, if any. */
  Optional<InferenceResult.Checked> infer(String name, ProofSource source, GracefulStop stop)
      throws IOException, SpecException {
    InferenceResult result;
    output.phases().end();
    try (ProgressLine progress = output.progress()) {
      InferenceRun run =
          new InferenceRun(
              source,
              folder,
              solving,
              (task, done, total) -> progress.show(done, total, name + ": " + task));
      stop.onStopRequested(run::stop);
      result = run.result(options.budget());
    }
    Optional<Path> file = Optional.empty();
    if (result.checked().isPresent()) {
      String text = result.checked().get().text();
      Path target = folder.resolve(result.checked().get().module() + ".tla");
      file = output.save(target, () -> write(target, text)) ? Optional.of(target) : file;
    }
    Optional<ProofResult> check = result.checked().map(InferenceResult.Checked::result);
    AssessedVerdict assessment =
        check
            .filter(ProofResult::partlyProved)
            .map(ProveCommand::partlyProved)
            .orElseGet(
                () ->
                    rule.assess(
                        result.verdict(), check.map(ProofResult::warnings).orElse(List.of())));
    if (!output.isJson()) {
      if (!verdicts.isEmpty()) {
        output.line("");
      }
      show(name, result, assessment, file);
    }
    put(proofs.addObject().put("name", name), result, assessment, file);
    verdicts.add(assessment.verdict());
    disagrees |= check.flatMap(ProofResult::disagreement).isPresent();
    return result.checked();
  }

  /** Creates a file, unless it already has this text. It fails instead of replacing a file. */
  private static void write(Path file, String text) throws IOException {
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS) && Files.readString(file).equals(text)) {
      return;
    }
    Path partial = file.resolveSibling(file.getFileName() + "." + UUID.randomUUID());
    try {
      Files.move(Files.writeString(partial, text), file);
    } finally {
      Files.deleteIfExists(partial);
    }
  }

  private void show(
      String name, InferenceResult result, AssessedVerdict assessment, Optional<Path> file) {
    ProveText text = new ProveText(output);
    if (result.checked().isPresent()) {
      ProofResult check = result.checked().get().result();
      text.show(name, check, assessment, solving.seed(), result.elapsed());
    } else {
      TextStyle style = output.style();
      output.line(
          "%s  %s (seed %s, %s)"
              .formatted(
                  style.strong(name),
                  result.violation().isPresent()
                      ? style.bad("violated")
                      : style.unsure("not proved"),
                  solving.seed(),
                  TextFormats.duration(result.elapsed())));
    }
    if (!result.lemmas().isEmpty()) {
      boolean proved =
          result.verdict() == Verdict.HOLDS
              || result.checked().filter(one -> one.result().partlyProved()).isPresent();
      text.printLemmas(proved ? "inferred:" : "inferred so far, not proved:", result.lemmas());
    }
    result
        .violation()
        .ifPresent(
            run -> {
              output.line("  this run breaks " + run.claim() + ":");
              text.printStates(run, "initially");
            });
    result
        .open()
        .ifPresent(
            step -> {
              output.line("  open: " + step.claim());
              text.printStates(step, "in the state");
              output.line(
                  "  If no run reaches the state before this step, define an invariant that"
                      + " excludes it, and add it with --invariant.");
            });
    result.notes().forEach(note -> output.line("  " + note));
    file.ifPresent(path -> output.line("  proof module: " + path));
    output.out().flush();
  }

  private static void put(
      ObjectNode node, InferenceResult result, AssessedVerdict assessment, Optional<Path> file) {
    result
        .checked()
        .ifPresentOrElse(
            checked -> ProveJson.put(node, checked.result(), assessment),
            () -> assessment.addTo(node));
    node.put("seconds", result.elapsed().toMillis() / 1000.0);
    result.violation().ifPresent(run -> ProveJson.put(node.putObject("violation"), run));
    ArrayNode notes = node.withArray("notes");
    result.notes().forEach(notes::add);
    ObjectNode inference = ProveJson.putInference(node, result);
    file.ifPresent(path -> inference.put("file", path.toString()));
  }

  /** Prints the JSON document, if one is wanted, and returns the exit code. */
  int finish() {
    Verdict verdict = Verdict.worstOf(verdicts);
    if (output.isJson()) {
      ObjectNode document =
          output.document(verdict).put("seed", solving.seed()).put("effort", solving.effort());
      output.print(document.set("proofs", proofs));
    }
    return disagrees ? ExitCode.INTERNAL_ERROR : verdict.exitCode();
  }
}
