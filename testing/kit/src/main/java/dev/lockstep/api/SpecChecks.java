package dev.lockstep.api;

import dev.lockstep.check.internal.CheckResult;
import dev.lockstep.check.internal.CheckSubject;
import dev.lockstep.check.internal.FailedCheck;
import dev.lockstep.check.internal.ModelChecks;
import dev.lockstep.check.internal.ProofService;
import dev.lockstep.check.internal.ProtocolCheckResult;
import dev.lockstep.common.internal.text.TextOutput;
import dev.lockstep.design.internal.Definition;
import dev.lockstep.design.internal.Failures;
import dev.lockstep.report.internal.RunsPage;
import dev.lockstep.report.internal.check.CheckReport;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.internal.settings.CheckOptions;
import dev.lockstep.tlc.internal.settings.CheckRequest;
import dev.lockstep.tlc.internal.spec.CheckException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;

/** Runs the two checks that concern only the spec: model checking and proof. */
final class SpecChecks {
  private SpecChecks() {}

  static Result check(Definition design) throws SpecException, IOException, InterruptedException {
    CheckOptions limits = CheckOptions.deterministic();
    limits = design.timeLimit().map(limits::withBudget).orElse(limits);
    if (design.maxStates().isPresent()) {
      limits = limits.withMaxStates(design.maxStates().getAsLong());
    }
    CheckRequest.Builder builder = CheckRequest.builder().limits(limits).strict(design.strict());
    CheckRequest request =
        (design.walks() ? builder.flags(CheckRequest.Flag.WALKS) : builder).build();
    List<CheckResult> results = new ArrayList<>();
    for (CheckSubject subject : design.subjects()) {
      try {
        results.add(ModelChecks.run(subject, request));
      } catch (CheckException e) {
        String run = TextOutput.capture(new FailedCheck(subject.title(), subject, e)::print);
        throw new IllegalArgumentException((Failures.message(e) + "\n" + run).strip(), e);
      }
    }
    String title = design.title();
    if (results.size() == 1) {
      CheckResult only = results.getFirst();
      Result result =
          Result.of(title, "check", only, file -> CheckReport.write(file, only))
              .withViolated(only.found().property().stream().toList());
      return only.found().isDeadlock()
          ? result.suggesting("Design.withoutDeadlockCheck for --no-deadlock")
          : result;
    }
    var all = new ProtocolCheckResult(design.files().orElseThrow().protocol(), results);
    return Result.of(
        title,
        "check",
        all,
        file -> RunsPage.write(file, "check", title, Map.of(), CheckReport.of(all)));
  }

  static Result prove(Definition design, List<String> invariants, Optional<Path> inferenceFolder)
      throws SpecException, IOException {
    ProofService prover =
        ServiceLoader.load(ProofService.class, ProofService.class.getClassLoader())
            .findFirst()
            .orElseThrow(
                () ->
                    new IllegalStateException(
                        "a proof needs the prover, which brings the solver Z3. Add the test"
                            + " dependency dev.lockstep:lockstep-prover, in the version of your"
                            + " other Lockstep artifacts"));
    if (design.files().isPresent()) {
      design.requireNoAddedProperties("a proof");
      Design.require(
          inferenceFolder.isEmpty(), "a protocol of the catalog has its own proof: call prove()");
      Design.require(
          invariants.isEmpty(),
          "a proof of the catalog has its own theorems: call prove() without arguments");
    }
    ProofService.Settings settings =
        new ProofService.Settings(
            design.strict(), design.timeLimit(), design.effort(), design.solver(), inferenceFolder);
    var found =
        design.files().isPresent()
            ? prover.prove(design.files().get(), settings)
            : prover.prove(design.sourceWithOptionalConfig(), invariants, settings);
    Result result = Result.ofListing(design.title(), "prove", found.assessment(), found.text());
    String method = inferenceFolder.isPresent() ? "Design.inferProof" : "Design.prove";
    return found.namesInvariantOption() ? result.suggesting(method + " for --invariant") : result;
  }
}
