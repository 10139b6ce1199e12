package dev.lockstep.site;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.site.internal.build.Site;
import dev.lockstep.tlc.internal.spec.TemporaryDirectory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/** The catalog and the options from which the tests generate sites. */
final class SiteFixtures {

  private static @Nullable Path clockSite;

  private SiteFixtures() {}

  /** Returns a site with the playgrounds of Lamport's clock, which the tests of one JVM share. */
  static synchronized Path clockSite() throws Exception {
    if (clockSite == null) {
      TemporaryDirectory directory = TemporaryDirectory.create("lockstep-site-");
      Path site = directory.path().resolve("site");
      Catalog catalog = projectCatalog();
      Site.makeWithPlaygrounds(
          catalog,
          List.of(catalog.protocol("lamport-clock")),
          site,
          optionsWithoutRuns(),
          summary -> {});
      clockSite = site;
    }
    return clockSite;
  }

  /** Returns the JSON in the script of a search index. */
  static String searchIndexJson(String script) throws IOException {
    byte[] bytes = Base64.getDecoder().decode(script.split("\"", -1)[1]);
    return new String(new GZIPInputStream(new ByteArrayInputStream(bytes)).readAllBytes(), UTF_8);
  }

  static Catalog projectCatalog() {
    return Catalog.of(List.of(Path.of("../..", "specs")));
  }

  static Site.Options optionsWithoutRuns() {
    return new Site.Options(/* withRuns= */ false, 1, progress -> {}, Map.of());
  }
}
