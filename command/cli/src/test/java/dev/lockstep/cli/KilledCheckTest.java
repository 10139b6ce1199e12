package dev.lockstep.cli;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.fixtures.TestJvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Kills a check with SIGKILL in each of its phases, and resumes it. */
@Tag("long")
@EnabledOnOs(value = OS.LINUX, disabledReason = "other systems report new files too late")
class KilledCheckTest {

  @TempDir Path folder;

  @Test
  @Timeout(900)
  void a_check_that_is_killed_repeatedly_reaches_the_pinned_counts() throws Exception {
    killWhenCreated("run", "--checkpoint");
    killAfter("checkpoint of");
    killAfter("recovering");
    killWhenCreated("next", "--recover");
    killAfter("checkpoint of");

    Process last = start("--recover", "-Xmx64m", 2);
    JsonNode document = new ObjectMapper().readTree(last.getInputStream().readAllBytes());

    // The command compares the counts with the pinned ones.
    assertThat(last.waitFor()).as("%s", document).isZero();
    assertThat(document.findPath("engine").asText()).isEqualTo("lockstep");
    assertThat(document.findPath("recovered").asLong()).isPositive();
    assertThat(folder.toFile().list()).containsExactly("lockstep.lock");
  }

  private void killAfter(String note) throws IOException, InterruptedException {
    Process check = start("--recover", "-Xmx512m", 1);
    try {
      assertThat(check.errorReader(StandardCharsets.UTF_8).lines().anyMatch(l -> l.contains(note)))
          .as("the check has noted: %s", note)
          .isTrue();
    } finally {
      check.destroyForcibly().waitFor();
    }
  }

  private void killWhenCreated(String name, String option)
      throws IOException, InterruptedException {
    try (WatchService watcher = folder.getFileSystem().newWatchService()) {
      folder.register(watcher, ENTRY_CREATE);
      Process check = start(option, "-Xmx512m", 1);
      try {
        for (boolean isCreated = false; !isCreated; ) {
          WatchKey key = watcher.take();
          isCreated =
              key.pollEvents().stream().anyMatch(event -> Path.of(name).equals(event.context()));
          key.reset();
        }
      } finally {
        check.destroyForcibly().waitFor();
      }
    }
  }

  private Process start(String option, String heap, int workers) throws IOException {
    List<String> command = new ArrayList<>(List.of(TestJvm.JAVA, "-XX:TieredStopAtLevel=1", heap));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Start.class.getName()));
    command.addAll(List.of("check", "lamport-clock", "--model=free-large", "--format=json"));
    command.addAll(List.of("--workers=" + workers, "--checkpoint-seconds=1"));
    command.add(option + "=" + folder);
    return new ProcessBuilder(command).start();
  }
}
