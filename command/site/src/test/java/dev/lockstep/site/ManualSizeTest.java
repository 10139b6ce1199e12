package dev.lockstep.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the documentation short enough to be read. */
final class ManualSizeTest {

  private static final Path ROOT = Path.of("../..");

  @Test
  void the_readme_has_less_than_8000_bytes() throws IOException {
    assertThat(Files.size(ROOT.resolve("README.md"))).isLessThan(8_000);
  }

  @Test
  void the_manual_for_users_has_less_than_535000_bytes() throws IOException {
    try (Stream<Path> files = Files.walk(ROOT.resolve("docs"))) {
      long bytes =
          files
              .filter(
                  file ->
                      file.toString().endsWith(".md") && !file.startsWith(ROOT.resolve("docs/dev")))
              .mapToLong(file -> file.toFile().length())
              .sum();

      assertThat(bytes)
          .as("cut what other pages or comments already say, as docs/dev/manual.md describes")
          .isPositive()
          .isLessThan(535_000);
    }
  }
}
