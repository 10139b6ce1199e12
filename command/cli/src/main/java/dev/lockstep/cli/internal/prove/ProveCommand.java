package dev.lockstep.cli.internal.prove;

import static dev.lockstep.cli.internal.option.OptionChecks.rejectIf;
import static dev.lockstep.cli.internal.option.OptionChecks.requireJobCount;
import static dev.lockstep.prover.internal.request.ProofRequest.MAX_EFFORT;
import static dev.lockstep.prover.internal.request.ProofRequest.MAX_OPEN_OBLIGATIONS;
import static dev.lockstep.prover.internal.request.ProofRequest.MAX_SEED;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.catalog.internal.Breakable;
import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.PinnedProof;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.cli.internal.error.ExitCode;
import dev.lockstep.cli.internal.error.InputException;
import dev.lockstep.cli.internal.option.SpecOptions;
import dev.lockstep.cli.internal.option.StrictOption;
import dev.lockstep.cli.internal.option.WorkerCount;
import dev.lockstep.cli.internal.output.CommandOutput;
import dev.lockstep.cli.internal.output.ProgressLine;
import dev.lockstep.cli.internal.shutdown.GracefulStop;
import dev.lockstep.prover.internal.infer.InferenceResult;
import dev.lockstep.prover.internal.infer.InferenceRun;
import dev.lockstep.prover.internal.request.ProofFiles;
import dev.lockstep.prover.internal.request.ProofRequest;
import dev.lockstep.prover.internal.request.ProofResult;
import dev.lockstep.prover.internal.request.Prover;
import dev.lockstep.prover.internal.run.ProofFindings;
import dev.lockstep.prover.internal.run.ProofSource;
import dev.lockstep.prover.internal.run.ProofStatements;
import dev.lockstep.prover.internal.solver.SolverException;
import dev.lockstep.prover.internal.symbolic.TranslationException;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.term.Term;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verb {@code prove}, which checks inductive proofs with an SMT solver. */
@Command(
    name = "prove",
    header = "Prove that a spec is safe for any number of nodes.",
    description = {
      "A proof is a TLA+ module that extends the spec, and has theorems such as THEOREM Spec =>"
          + " [](TypeOK /\\ Inv). An SMT solver checks that the invariants hold initially, and that"
          + " every action preserves them. Action properties, refinement and liveness can also be"
          + " proved, but the correctness of code cannot.",
      "If the proof fails, the verdict is inconclusive; usually an invariant is missing. The"
          + " verdict is violated only if a counterexample from an initial state is found. An"
          + " optional configuration gives small values of the constants for that search.",
      "Each proved theorem is also model checked with these values. If the two results disagree,"
          + " Lockstep or the solver has a bug, and the exit code is 70."
    },
    footer = {
      "  lockstep prove MyProof.tla",
      "  lockstep prove My.tla --invariant Safety --infer",
      "  lockstep prove My.tla --invariant Inv",
      "  lockstep prove two-phase-commit",
      "  lockstep prove paxos --emit obligations"
    })
public final class ProveCommand implements Callable<Integer> {

  @Mixin CommandOutput output;

  @Parameters(
      arity = "0..*",
      paramLabel = "PROTOCOL",
      description =
          "Protocols of the catalog, or your .tla file (default: all protocols that have a proof).")
  List<String> names = List.of();

  @Mixin SpecOptions specOptions;

  @Mixin StrictOption strictness;

  @Mixin InferenceOptions inference;

  @Option(
      names = "--invariant",
      paramLabel = "NAME",
      description =
          "Prove this invariant of the module that --spec names, instead of the module's theorems."
              + " May be repeated.")
  List<String> invariants = List.of();

  @Option(
      names = "--all",
      description =
          "Try all proof obligations. By default, the command stops once "
              + MAX_OPEN_OBLIGATIONS
              + " of them have failed.")
  boolean all;

  @Option(
      names = "--effort",
      paramLabel = "N",
      description =
          "The number of rounds of attempts for each proof obligation. Each round doubles the"
              + " solver's limits (default: ${DEFAULT-VALUE}).")
  int effort = ProofRequest.DEFAULT_EFFORT;

  @Option(
      names = "--seed",
      paramLabel = "S",
      description = "The seed of the solver and of random runs (default: ${DEFAULT-VALUE}).")
  int seed;

  @Option(
      names = "--solver",
      paramLabel = "COMMAND",
      description =
          "A solver that reads SMT-LIB from standard input, such as cvc5 (default: the bundled"
              + " Z3).")
  Optional<String> solverCommand = Optional.empty();

  @Option(
      names = "--emit",
      paramLabel = "DIR",
      description = "Write the proof obligations that were tried to DIR/MODULE, as SMT-LIB.")
  Optional<Path> emit = Optional.empty();

  @Option(
      names = {"-j", "--workers"},
      converter = WorkerCount.class,
      paramLabel = "N",
      description =
          "The number of solvers that run at the same time (default: one for each processor).")
  int jobs = Runtime.getRuntime().availableProcessors();

  private final List<ProofResult> results = new ArrayList<>();

  @Override
  public Integer call() throws InputException, IOException, SpecException {
    checkOptions();
    Optional<SpecSource> spec = specOptions.sourceWithOptionalConfig();
    try (GracefulStop interruption = GracefulStop.watch()) {
      if (spec.isPresent()) {
        prove(
            spec.get().module(),
            ProofSource.of(spec.get()).withInvariants(invariants),
            interruption);
      } else {
        Catalog catalog = Catalog.load();
        for (Protocol protocol : chosen(catalog)) {
          try (SpecFiles files = catalog.extract(protocol)) {
            proveProtocol(files, interruption);
          }
        }
      }
    }
    List<Verdict> outcomes = results.stream().map(one -> one.assessment().verdict()).toList();
    Verdict verdict = Verdict.worstOf(outcomes);
    if (output.isJson()) {
      ObjectNode document = output.document(verdict).put("seed", seed).put("effort", effort);
      results.stream().map(ProofResult::toJson).forEach(document.putArray("proofs")::add);
      output.print(document);
    } else if (results.size() > 1 && !inference.infer) {
      output.line("");
      output.line(
          Collections.frequency(outcomes, Verdict.HOLDS) + " of " + results.size() + " proved");
    }
    return results.stream().anyMatch(result -> result.disagreement().isPresent())
        ? ExitCode.INTERNAL_ERROR
        : verdict.exitCode();
  }

  private void proveProtocol(SpecFiles files, GracefulStop interruption)
      throws InputException, IOException, SpecException {
    String name = files.protocol().name();
    if (inference.infer) {
      prove(name, InferenceRun.sourceOf(files, invariants), interruption);
      return;
    }
    prove(name, ProofSource.of(files), interruption);
    for (ProofSource further : ProofSource.further(files)) {
      prove(further.spec().module(), further, interruption);
    }
  }

  private void checkOptions() throws InputException {
    requireJobCount("--workers", jobs);
    rejectIf(effort < 1 || effort > MAX_EFFORT, "--effort must be from 1 to " + MAX_EFFORT);
    rejectIf(seed < 0 || seed > MAX_SEED, "--seed must be from 0 to " + MAX_SEED);
    rejectIf(specOptions.isGiven() && !names.isEmpty(), "a PROTOCOL and --spec exclude each other");
    inference.check();
    rejectIf(
        inference.infer && !specOptions.isGiven() && names.isEmpty(),
        "--infer requires a PROTOCOL or --spec");
    rejectIf(
        !specOptions.isGiven() && !inference.infer && !invariants.isEmpty(),
        "--invariant requires --spec or --infer");
    if (emit.isPresent() && Files.isRegularFile(emit.get())) {
      throw InputException.in(emit.get(), "--emit needs a directory, but this is a file");
    }
  }

  /** Splits a command into words, unless it is the path of a file, which may contain spaces. */
  private static List<String> words(String command) {
    return Files.isRegularFile(Path.of(command))
        ? List.of(command)
        : Stream.of(command.split("\\s+")).filter(word -> !word.isEmpty()).toList();
  }

  private List<Protocol> chosen(Catalog catalog) throws InputException {
    List<Protocol> protocols =
        names.isEmpty()
            ? catalog.protocols().stream().filter(catalog::hasProof).toList()
            : names.stream().map(catalog::protocol).distinct().toList();
    if (protocols.isEmpty()) {
      throw InputException.of("no protocol has a proof").hint("Name one of your own with --spec.");
    }
    for (Protocol protocol : protocols) {
      if (!inference.infer && !catalog.hasProof(protocol)) {
        throw InputException.of(
                "%s has no proof: there is no %s.tla"
                    .formatted(protocol.name(), protocol.proofModule()))
            .hint("`lockstep list` marks the protocols that have one.");
      }
    }
    return protocols;
  }

  private void prove(String name, ProofSource source, GracefulStop interruption)
      throws InputException, SpecException {
    ProofRequest.Builder request =
        ProofRequest.builder(source)
            .name(name)
            .strict(strictness.get())
            .effort(effort)
            .seed(seed)
            .jobs(jobs)
            .triesAll(all)
            .inferenceBudget(inference.budget());
    solverCommand.map(ProveCommand::words).ifPresent(request::solver);
    Optional<Path> folder =
        inference.infer ? Optional.of(inference.folder(specOptions.spec)) : Optional.empty();
    if (folder.isPresent()) {
      request.inferFor(folder.get());
      output.phases().end();
    }
    ProofResult result;
    try (ProgressLine progress = output.progress()) {
      result =
          Prover.prove(
              request.build(),
              (task, done, total) -> progress.show(done, total, name + ": " + task),
              interruption::onStopRequested);
    } catch (TranslationException refusal) {
      throw toInputException(source, refusal);
    } catch (SolverException e) {
      throw InputException.from(e);
    }
    Optional<InferenceResult.Checked> inferred = result.inferredModule();
    String module = inferred.map(InferenceResult.Checked::module).orElse(source.spec().module());
    if (inferred.isPresent()) {
      Path file = folder.orElseThrow().resolve(module + ".tla");
      result =
          output.save(file, () -> ProofFiles.create(file, inferred.get().text()))
              ? result.savedAs(file)
              : result;
    }
    show(result);
    results.add(result);
    result.findings().ifPresent(found -> emit(module, found));
  }

  private void show(ProofResult result) {
    if (!output.isJson()) {
      if (!results.isEmpty()) {
        output.line("");
      }
      result.print(output);
      output.out().flush();
    }
    if (result.disagreement().isPresent()) {
      output.note(
          "the solver proved %s, but the model checker violates it. This is a bug of lockstep%s. Please report it with the modules and the run."
              .formatted(
                  result.disagreement().get().claim(),
                  solverCommand.isPresent() ? " or of the solver" : ""));
    }
  }

  private void emit(String module, ProofFindings result) {
    if (emit.isPresent()) {
      Path directory = emit.get().resolve(module);
      output.save(directory, () -> ScriptFiles.write(result.outcomes(), directory));
    }
  }

  /** Returns the statements of a protocol's proof, without checking the proof. */
  public static PinnedProof summary(SpecFiles files, List<Breakable> properties)
      throws InputException, IOException, SpecException {
    try {
      return ProofStatements.summary(files, properties);
    } catch (TranslationException refusal) {
      throw toInputException(ProofSource.of(files), refusal);
    }
  }

  private static InputException toInputException(ProofSource source, TranslationException refusal) {
    Term.Place place = refusal.place();
    return InputException.at(
        source.file(place.module()).toString(), place.line(), place.column(), refusal.problem());
  }
}
