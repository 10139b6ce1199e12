package dev.lockstep.prover.internal.request;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.check.internal.ProofService;
import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.common.internal.result.Result;
import dev.lockstep.common.internal.text.TextOutput;
import dev.lockstep.prover.internal.infer.InferenceResult;
import dev.lockstep.prover.internal.run.ProofSource;
import dev.lockstep.prover.internal.solver.SolverException;
import dev.lockstep.prover.internal.symbolic.TranslationException;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.term.Term;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Offers the prover to the Java API. This class is thread-safe. */
public final class ProofServiceProvider implements ProofService {
  @Override
  public Proof prove(SpecSource spec, List<String> invariants, Settings settings)
      throws SpecException, IOException {
    return run(spec.module(), ProofSource.of(spec).withInvariants(invariants), settings);
  }

  @Override
  public Proof prove(SpecFiles files, Settings settings) throws SpecException, IOException {
    String name = files.protocol().name();
    if (!Catalog.load().hasProof(files.protocol())) {
      throw new SpecException("", 0, 0, "the catalog has no proof of " + name, null);
    }
    List<Proof> all = new ArrayList<>(List.of(run(name, ProofSource.of(files), settings)));
    for (ProofSource further : ProofSource.further(files)) {
      all.add(run(further.spec().module(), further, settings));
    }
    return all.size() == 1 ? all.getFirst() : new Proofs(List.copyOf(all));
  }

  private static Proof run(String name, ProofSource source, Settings settings)
      throws SpecException, IOException {
    ProofRequest.Builder request =
        ProofRequest.builder(source).name(name).strict(settings.strict());
    settings.effort().ifPresent(request::effort);
    if (!settings.solver().isEmpty()) {
      request.solver(settings.solver());
    }
    settings.inferenceFolder().ifPresent(request::inferFor);
    settings.limit().ifPresent(request::inferenceBudget);
    CompletableFuture<Boolean> expired = new CompletableFuture<>();
    settings
        .limit()
        .ifPresent(
            time -> {
              var _ =
                  expired.completeOnTimeout(
                      true, TimeUnit.NANOSECONDS.convert(time), TimeUnit.NANOSECONDS);
            });
    try {
      ProofResult result =
          Prover.prove(
              request.build(),
              (activity, done, all) -> {},
              stop -> {
                var _ = expired.thenRun(stop);
              });
      if (result.disagreement().isPresent()) {
        throw new IllegalStateException(
            "the solver and the model checker disagree. This is a bug of Lockstep; please report"
                + " it.\n"
                + result.text());
      }
      if (result.inferredModule().isPresent()) {
        InferenceResult.Checked inferred = result.inferredModule().get();
        Path file = settings.inferenceFolder().orElseThrow().resolve(inferred.module() + ".tla");
        Files.createDirectories(settings.inferenceFolder().get());
        ProofFiles.create(file, inferred.text());
        return result.savedAs(file);
      }
      return result;
    } catch (TranslationException e) {
      Term.Place place = e.place();
      throw new SpecException(
          source.file(place.module()).toString(), place.line(), place.column(), e.problem(), e);
    } catch (SolverException e) {
      throw new IllegalStateException(e.getMessage(), e);
    } finally {
      expired.cancel(false);
    }
  }

  /** The proofs of one protocol, all of which must hold. */
  private record Proofs(List<Proof> parts) implements Proof {
    @Override
    public boolean namesInvariantOption() {
      return parts.stream().anyMatch(Proof::namesInvariantOption);
    }

    @Override
    public Assessment assessment() {
      return Assessment.worstOf(parts.stream().map(Result::assessment).toList());
    }

    @Override
    public void print(TextOutput output) {
      parts.forEach(part -> part.print(output));
    }

    @Override
    public ObjectNode toJson() {
      ObjectNode json = assessment().addTo(JsonNodeFactory.instance.objectNode());
      parts.stream().map(Result::toJson).forEach(json.putArray("proofs")::add);
      return json;
    }
  }
}
