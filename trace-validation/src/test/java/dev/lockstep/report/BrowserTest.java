package dev.lockstep.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.fixtures.HeadlessBrowser;
import dev.lockstep.search.internal.SearchOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the report in a real browser, using the keyboard. It runs only with {@code
 * -Dlockstep.browser=PATH}, where PATH is the Chromium executable.
 */
@Tag("browser")
@Timeout(value = 2, unit = TimeUnit.MINUTES)
final class BrowserTest {

  /** A script that presses keys and records the selected row after each one. */
  private static final String PLAYER =
      """
      <script>
      const said = [];
      function press(key) {
        const target = document.activeElement || document.body;
        target.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true, cancelable: true }));
        said.push(key + " " + document.querySelector(".row.selected").id + location.hash);
      }
      {keys}
      const result = document.createElement("pre");
      result.id = "said";
      result.textContent = said.join("\\n");
      document.body.append(result);
      </script>
      """;

  @TempDir Path directory;

  @Test
  void every_event_is_reached_by_the_keyboard() throws Exception {
    List<String> said =
        play(
            List.of("Home", "ArrowDown", "j", "k", "PageDown", "End", "ArrowUp").stream()
                .map("press('%s');"::formatted)
                .reduce("", String::concat));

    assertThat(said.subList(0, 4))
        .containsExactly(
            "Home row-0#event-0", "ArrowDown row-1#line-2", "j row-2#line-3", "k row-1#line-2");
    assertThat(said.get(4)).doesNotContain("row-1#");
    assertThat(said.subList(5, 7))
        .containsExactly("End row-200#line-201", "ArrowUp row-199#line-200");
  }

  @Test
  void the_filter_shows_only_events_that_contain_its_text() throws Exception {
    List<String> said =
        play(
            """
            press("/");
            said.push(document.activeElement.type);
            document.activeElement.value = "trim";
            document.activeElement.dispatchEvent(new Event("input"));
            document.querySelector(".scroller").focus();
            press("Home");
            said.push(document.querySelectorAll(".row:not([aria-label*=Trim])").length);
            location.hash = "#event-3";
            """);

    assertThat(said.get(1)).isEqualTo("search");
    assertThat(said.getLast()).isEqualTo("0");
  }

  @Test
  void the_rows_of_a_log_have_its_line_numbers() throws Exception {
    assertThat(play("press('j'); said.push(document.querySelector('.row.selected').textContent);"))
        .containsExactly("j row-1#line-2", "2");
  }

  @Test
  void links_escape_and_the_focus_leave_the_reader_where_the_page_says() throws Exception {
    List<String> said =
        play(
            """
            const notice = document.querySelector("[role=status].notice");
            for (const hash of ["#line-8", "#event-8", "#event-999"]) {
              history.replaceState(null, "", hash);
              dispatchEvent(new Event("hashchange"));
              said.push(document.querySelector(".row.selected").textContent + (notice.hidden ? "" : " " + notice.textContent));
            }
            document.querySelector(".heading input").focus();
            document.activeElement.click();
            said.push(document.activeElement.type + " " + document.activeElement.checked);
            press("/");
            document.activeElement.value = "trim";
            document.activeElement.dispatchEvent(new Event("input"));
            press("Enter");
            press("Escape");
            said.push(document.querySelector(".row").ariaSetSize);
            """);

    assertThat(said)
        .startsWith("8", "9", "9 This report does not show event 999.", "checkbox true")
        .endsWith("201");
  }

  @ParameterizedTest
  @ValueSource(ints = {1440, 500})
  void every_label_is_whole_and_within_the_pane(int width) throws Exception {
    List<String> said =
        play(
            width,
            """
            press("End");
            const pane = document.querySelector(".scroller");
            const edge = pane.getBoundingClientRect().left + pane.clientWidth;
            const labels = [...document.querySelectorAll(".drawing text")];
            const cutOff = (label) => label.getBoundingClientRect().right > edge || label.textContent.includes("…");
            said.push(labels.length, "cut off: " + labels.filter(cutOff).map((label) => label.textContent));
            """);

    assertThat(Integer.parseInt(said.get(1))).isGreaterThan(10);
    assertThat(said.getLast()).isEqualTo("cut off: ");
  }

  @Test
  void a_message_in_a_state_is_written_as_in_the_diagram() throws Exception {
    List<String> said =
        play("press('j'); said.push(document.querySelector('.state ins').textContent);");

    assertThat(said.getLast()).matches("Item\\(from [abc], nr 0, to [abc]\\)");
  }

  private List<String> play(String script) throws Exception {
    return play(1200, script);
  }

  private List<String> play(int width, String script) throws Exception {
    String page =
        ReportPages.page(
            directory, Relay.specs(), SearchOptions.DEFAULT.withPaths(), Relay.run(200, 3).lines());
    String played =
        page.replaceFirst("<meta http-equiv=\"Content-Security-Policy\"[^>]*>", "")
            .replace("</body>", PLAYER.replace("{keys}", script) + "</body>");
    return said(directory, played, width);
  }

  /** Opens a page, and returns the lines that its script writes into the element {@code said}. */
  static List<String> said(Path directory, String played, int width) throws Exception {
    Path file = Files.writeString(directory.resolve("played.html"), played);
    String dom =
        HeadlessBrowser.dom(
            directory.resolve("profile"),
            file.toUri().toString(),
            "--window-size=" + width + ",800",
            "--virtual-time-budget=2000");
    String start = "<pre id=\"said\">";
    assertThat(dom).contains(start);
    String said = dom.substring(dom.indexOf(start) + start.length());
    return List.of(said.substring(0, said.indexOf("</pre>")).split("\n"));
  }
}
