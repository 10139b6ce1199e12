package dev.lockstep.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.fixtures.HeadlessBrowser;
import dev.lockstep.site.internal.build.Site;
import dev.lockstep.site.internal.graph.GraphPage;
import dev.lockstep.site.internal.html.PageTemplate;
import dev.lockstep.site.internal.project.SiteMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the site's pages in a browser, which loads them from disk. Needs {@code
 * -Dlockstep.browser=PATH}, where PATH is the Chromium executable.
 */
@Tag("browser")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
final class BrowserTest {

  private static final String FOLDER = "specs/time/lamport-clock/";

  @TempDir static Path directory;

  private static Path site;

  @BeforeAll
  static void generateSite() throws Exception {
    Catalog catalog = Catalog.of(List.of(Path.of("../..", "specs")));
    site = directory.resolve("site");
    Site.make(
        catalog,
        List.of(catalog.protocol("lamport-clock"), catalog.protocol("recovery")),
        site,
        new Site.Options(/* withRuns= */ true, 1, progress -> {}, Map.of()));
  }

  @Test
  void no_page_is_wider_than_a_phone_screen() throws Exception {
    for (String page :
        List.of(
            SiteMap.FRONT_PAGE,
            PageTemplate.SEARCH,
            "readme.html",
            FOLDER + "index.html",
            FOLDER + "side-by-side.html",
            FOLDER + "LamportClock.tla.html",
            FOLDER + "runs/index.html")) {
      List<String> results =
          runScript(
              page,
              500,
              "said.push(document.documentElement.scrollWidth <= innerWidth, innerWidth <= 500);");
      assertThat(results).as(page).containsExactly("true", "true");
    }
  }

  @Test
  void a_state_graph_shows_its_initial_state_on_a_phone_screen() throws Exception {
    List<String> results =
        runScript(
            "specs/failure/recovery/" + GraphPage.NAME,
            500,
            """
            const state = document.querySelector(".initial").getBoundingClientRect();
            said.push(state.left >= 0 && state.right <= innerWidth);
            """);

    assertThat(results).containsExactly("true");
  }

  @Test
  void a_counterexample_can_be_stepped_through_with_the_keyboard() throws Exception {
    List<String> results =
        runScript(
            FOLDER + "runs/receive-without-max.html",
            1200,
            """
            said.push(document.querySelector("h1").textContent);
            said.push(document.querySelector(".stop.mistake h3").textContent);
            said.push(document.querySelectorAll(".definitions mark").length > 0, /\\blog/.test(document.body.innerText));
            press("End");
            said.push(document.querySelector(".row.selected").className);
            document.querySelectorAll("#home, #what a").forEach((link) => said.push(link.getAttribute("href")));
            """);

    assertThat(results.get(0)).isEqualTo("violated receive-without-max");
    assertThat(results.get(1)).contains("This is the mistake.");
    assertThat(results.subList(2, 4)).containsExactly("true", "false");
    assertThat(results.get(4)).contains("kind-5");
    assertThat(results.subList(5, results.size()))
        .hasSize(4)
        .startsWith("../../../../index.html")
        .allSatisfy(link -> assertThat(site.resolve(FOLDER + "runs").resolve(link)).exists());
  }

  private static List<String> runScript(String page, int width, String script)
      throws IOException, InterruptedException {
    Path file = site.resolve(page);
    Path probe = file.resolveSibling("probe.html");
    Files.writeString(
        probe,
        Files.readString(file)
            .replaceFirst("<meta http-equiv=\"Content-Security-Policy\"[^>]*>", "")
            .replace("</body>", probe(script)));
    String dom =
        HeadlessBrowser.dom(
            directory.resolve("profile"),
            probe.toUri().toString(),
            "--window-size=" + width + ",800",
            "--virtual-time-budget=2000");
    String start = "<pre id=\"said\">";
    assertThat(dom).contains(start);
    String results = dom.substring(dom.indexOf(start) + start.length());
    return List.of(results.substring(0, results.indexOf("</pre>")).split("\n"));
  }

  /**
   * Returns a script element that runs {@code script} and appends its results to the page, where
   * the browser's DOM dump shows them.
   */
  private static String probe(String script) {
    return """
    <script>
    addEventListener("load", () => {
      const said = [];
      const press = (key) => document.activeElement.dispatchEvent(
        new KeyboardEvent("keydown", { key, bubbles: true, cancelable: true }));
      %s
      const result = document.createElement("pre");
      result.id = "said";
      result.textContent = said.join("\\n");
      document.body.append(result);
    });
    </script></body>\
    """
        .formatted(script);
  }
}
