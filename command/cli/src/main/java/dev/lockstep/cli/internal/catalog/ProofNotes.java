package dev.lockstep.cli.internal.catalog;

import dev.lockstep.catalog.Catalog;
import dev.lockstep.catalog.ProofSummary;
import dev.lockstep.catalog.Protocol;
import dev.lockstep.catalog.internal.PinnedProof;
import dev.lockstep.cli.internal.error.ProgramName;
import dev.lockstep.cli.internal.output.CommandOutput;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Formats the notes about proofs that the subcommands {@code list}, {@code verify} and {@code pin}
 * print or write. None of these subcommands runs a solver.
 */
final class ProofNotes {
  private static final Pattern TABLE =
      Pattern.compile("(?s)(?<=<!-- proofs -->).*(?=<!-- /proofs -->)");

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
        ProgramName.substitute(
                "  only `lockstep prove %s` checks the proof; liveness and the Java code have none")
            .formatted(protocol.name()));
  }

  /**
   * Returns a page of the manual with the table of all proofs between its markers. A page without
   * the markers is returned unchanged.
   */
  static String withTable(String page, Catalog catalog) {
    StringBuilder table =
        new StringBuilder(
            "\n\n| protocol | properties with a proof | only model checked |\n|---|---|---|\n");
    for (Protocol protocol : catalog.protocols()) {
      PinnedProof.of(catalog, protocol)
          .ifPresent(proof -> table.append(row(protocol, proof)).append('\n'));
    }
    return TABLE.matcher(page).replaceFirst(Matcher.quoteReplacement(table + "\n"));
  }

  /** Returns a row with the numbers of properties. The linked page has their names and premises. */
  private static String row(Protocol protocol, PinnedProof proof) {
    ProofSummary summary = proof.summary();
    return "| [%s](../../specs/%s/%s/RESULTS.md#proof) | %s | %s |"
        .formatted(
            protocol.name(),
            protocol.chapter(),
            protocol.name(),
            summary.theorems().stream()
                .flatMap(theorem -> theorem.properties().stream())
                .distinct()
                .count(),
            summary.onlyModelChecked().size());
  }
}
