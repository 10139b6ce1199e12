package dev.lockstep.tlc.engine.internal.loading;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpenJarsTest {

  @Test
  void an_entry_can_be_read_before_and_after_the_jars_are_closed(@TempDir Path folder)
      throws IOException {
    Path jar = folder.resolve("library.jar");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      zip.putNextEntry(new ZipEntry("A.tla"));
      zip.write(new byte[] {1, 2});
    }
    OpenJars jars = new OpenJars();

    assertThat(jars.read(jar, "B.tla")).isEmpty();
    assertThat(jars.read(jar, "A.tla").orElseThrow()).containsExactly(1, 2);
    jars.close();
    assertThat(jars.read(jar, "A.tla").orElseThrow()).containsExactly(1, 2);
  }
}
