package dev.lockstep.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.site.internal.build.Site;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class GeneratedDocumentTest {

  @Test
  @Tag("ci")
  void a_document_without_a_file_gets_a_page_and_a_link_on_the_front_page(@TempDir Path folder)
      throws Exception {
    Catalog catalog = SiteFixtures.projectCatalog();
    Path site = folder.resolve("site");
    Map<String, String> generated = Map.of("docs/reference/extra.md", "# Extra\n\nA sentence.\n");

    Site.make(
        catalog,
        List.of(catalog.protocol("lamport-clock")),
        site,
        new Site.Options(/* withRuns= */ false, 1, progress -> {}, generated));

    assertThat(site.resolve("index.html")).content().contains("docs/reference/extra.html\">Extra<");
    assertThat(site.resolve("docs/reference/extra.html")).content().contains("A sentence.");
  }
}
