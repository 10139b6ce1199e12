package dev.lockstep.cluster.internal.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cluster.internal.protocol.Message;
import dev.lockstep.cluster.internal.protocol.MessageJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RunJournalTest {

  @Test
  void a_message_is_lost_only_if_no_copy_of_it_arrived(@TempDir Path path) throws IOException {
    RunFolder folder = new RunFolder(path);
    RunManifest manifest =
        new RunManifest(1, "echo", 2, 1, 1, List.of(), List.of(), false, false, List.of(), null);
    byte[] body = MessageJson.bytes(MessageJson.MAPPER.readTree("{\"x\": 0.10000000000000000010}"));
    try (RunJournal journal = new RunJournal(folder, manifest, () -> 7)) {
      journal.event(RunEvent.DROP, journal.message("n0", "c1", "n1", body));
      journal.event(RunEvent.DROP, journal.message("n0", "n0", "n1", body));
      journal.event(RunEvent.DELIVER, 1);
      journal.end(List.of(), 2);
    }
    List<Message> read = new ArrayList<>();

    assertThat(folder.messages())
        .hasContent(
            """
            {"time":7,"src":"c1","via":"n0","dest":"n1","body":{"x":0.10000000000000000010}}
            {"time":7,"src":"n0","dest":"n1","body":{"x":0.10000000000000000010},"lost":true}
            """);
    assertThat(folder.readMessages(read::add))
        .isEqualTo(Objects.requireNonNull(folder.readManifest().end()).messagesCrc32());
    assertThat(read).extracting(Message::src).containsExactly("n0", "n0");
  }
}
