package dev.lockstep.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ManualCounterTest {

  @Test
  @Tag("ci")
  void the_counter_example_in_the_manual_compiles(@TempDir Path folder) throws IOException {
    String rest =
        Files.readString(Path.of("../../docs/how-to/run-a-raft-service.md")).split("```java", 2)[1];
    Path source =
        Files.writeString(folder.resolve("Counter.java"), rest.substring(0, rest.indexOf("```")));
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(
                    null,
                    null,
                    null,
                    "-proc:none",
                    "-cp",
                    System.getProperty("java.class.path"),
                    source.toString()))
        .isZero();
  }
}
