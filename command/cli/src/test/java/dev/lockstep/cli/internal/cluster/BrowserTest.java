package dev.lockstep.cli.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.fixtures.HeadlessBrowser;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the report of a cluster run in Chromium, with the report's content security policy in
 * force.
 */
@Tag("browser")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
final class BrowserTest {

  @TempDir static Path folder;

  @BeforeAll
  static void run() {
    String script =
        "echo '</script><b>log' >&2; while read -r line; do reply | sed 's/\"echo\":\"/&<b>/';"
            + " done";
    assertThat(ShellNode.run(folder.resolve("run"), ShellNode.INIT + script).exitCode())
        .isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({
    "summary, violated</span> history, <path class=\"ok\" d=\"M",
    "summary, (<a href=\"#messages-, </a>)",
    "timeline, <canvas, echo_ok echo=\"&lt;b&gt;",
    "messages, <line class=\"message hot\", \"echo\":",
    "stderr, <summary>n0, &lt;/script&gt;&lt;b&gt;log"
  })
  void each_view_is_rendered_and_text_from_nodes_is_escaped(
      String view, String firstFragment, String secondFragment) throws Exception {
    String address = folder.resolve("run/report.html").toUri() + "#" + view;
    String page = HeadlessBrowser.dom(folder.resolve(view), address);

    assertThat(page.substring(page.indexOf("<main"), page.indexOf("</main>")))
        .contains(firstFragment, secondFragment)
        .doesNotContain("<b>");
  }
}
