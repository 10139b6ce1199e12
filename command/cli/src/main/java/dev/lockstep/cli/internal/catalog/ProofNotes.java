package dev.lockstep.cli.internal.catalog;

import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.PinnedProof;
import dev.lockstep.catalog.internal.ProofSummary;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.cli.internal.error.ProgramName;
import dev.lockstep.cli.internal.output.CommandOutput;
import java.util.Optional;

/**
 * Formats the notes about proofs that the subcommands {@code list} and {@code verify} print.
 * Neither subcommand runs a solver.
 */
final class ProofNotes {
  private ProofNotes() {}

  static void print(Catalog catalog, Protocol protocol, CommandOutput output) {
    if (!catalog.hasProof(protocol)) {
      output.line("  no proof: all properties are only model checked");
      return;
    }
    Optional<PinnedProof> proof = PinnedProof.of(catalog, protocol);
    if (proof.isPresent()) {
      ProofSummary summary = proof.get().summary();
      output.line("  with a proof: " + summary.theoremsText(""));
      proof
          .get()
          .otherModule(protocol)
          .ifPresent(
              module ->
                  output.line(
                      "  the proof is about the module %s; the protocol's spec is %s"
                          .formatted(module, protocol.spec())));
      output.line("  only model checked: " + summary.onlyModelCheckedText(""));
    }
    output.line(
        ProgramName.substitute("  only `lockstep prove %s` checks the proof; %s none")
            .formatted(
                protocol.name(),
                proof.filter(one -> one.summary().provesLiveness()).isPresent()
                    ? "the Java code has"
                    : "liveness and the Java code have"));
  }
}
