package dev.lockstep.cli.internal.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class ProofNotesTest {

  @Test
  void the_manual_gives_a_reason_for_exactly_the_protocols_without_a_proof() throws IOException {
    String page = Files.readString(Path.of("../../docs/reference/protocols.md"));
    String reasons = page.substring(page.indexOf("| protocol | reason |"));
    Catalog catalog = Catalog.load();

    assertThat(catalog.protocols())
        .allSatisfy(
            protocol ->
                assertThat(reasons.contains("| `" + protocol.name() + "` |"))
                    .as(protocol.name())
                    .isNotEqualTo(catalog.hasProof(protocol)));
  }

  @Test
  void list_distinguishes_proved_properties_from_model_checked_ones() {
    assertThat(CommandRun.of("list", "2pc").out())
        .containsPattern("with a proof: TypeOK, .*OneDecision")
        .containsPattern("only model checked: .*AllCommit");
    assertThat(CommandRun.of("list", "paxos").out()).contains("(if NothingIsLost)");
    assertThat(CommandRun.of("list", "raft-node").out()).contains("no proof");
  }
}
