package dev.lockstep.cli.internal.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.cli.CommandRun;
import dev.lockstep.cli.internal.error.ExitCode;
import dev.lockstep.fixtures.HeadlessBrowser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReportOptionTest {

  private static final Path EXAMPLES = Path.of("../..", "examples", "histories", "logs");
  private static final String MARKUP = "</script><img src=x>{script}<!--";

  /** A history with write skew during a partition. */
  private static final String WRITE_SKEW_HISTORY =
      """
      :nemesis :info :start "%1$s"
      0 :invoke :txn [[:r "%1$s" nil] [:w :y 1]]
      1 :invoke :txn [[:r :y nil] [:w "%1$s" 1]]
      0 :ok :txn [[:r "%1$s" nil] [:w :y 1]]
      1 :ok :txn [[:r :y nil] [:w "%1$s" 1]]
      :nemesis :info :stop nil
      """
          .formatted(MARKUP);

  private static final String KEYBOARD_SCRIPT =
      """
      <script>
      const all = (selector) => document.querySelectorAll(selector);
      function press(key, selector) {
        document.activeElement.dispatchEvent(new KeyboardEvent("keydown", { key }));
        return all(selector)[0].textContent;
      }
      function found(text) {
        all("input")[0].value = text;
        all("input")[0].dispatchEvent(new Event("input"));
        return all(".matches")[0].textContent;
      }
      document.title = [found("Process 1"), found("SRC=X"), all(".edge").length, all(".faults li").length, all("img").length,
        press("0", ".range"), press("+", ".range"), press("End", ".selection .strong")].join("; ");
      </script>
      """;

  @TempDir private Path folder;

  private String page(int exitCode, String model, Path... logs) throws IOException {
    Path page = folder.resolve("page.html");
    List<String> words =
        new ArrayList<>(List.of("history", "--model", model, "--report", page.toString()));
    Stream.of(logs).forEach(log -> words.add(log.toString()));
    assertThat(CommandRun.of(words).exitCode()).isEqualTo(exitCode);
    return Files.readString(page);
  }

  private String writeSkewPage() throws IOException {
    return page(
        ExitCode.VIOLATED,
        "rw-register",
        Files.writeString(folder.resolve("skew"), WRITE_SKEW_HISTORY));
  }

  private static JsonNode data(String page, String id) throws IOException {
    int start = page.indexOf('>', page.indexOf("id=\"data-" + id)) + 1;
    return new ObjectMapper().readTree(page.substring(start, page.indexOf("</script>", start)));
  }

  @Test
  void the_page_has_the_faults_and_the_cycle_and_escapes_markup_from_the_log() throws IOException {
    String page = writeSkewPage();

    JsonNode run = data(page, "run-0");
    assertThat(page).doesNotContain("<img", "<!--").contains("default-src 'none'");
    assertThat(run.at("/faults/0/value").asText()).contains(MARKUP);
    assertThat(run.get("faults").findValuesAsText("position")).containsExactly("0", "5");
    assertThat(run.at("/anomalies/0/edges").asInt()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({
    "key-value, cached.ndjson, lines 33 and 34",
    "sessions, forgetful.edn, lines 5 and 6"
  })
  void other_models_mark_their_offending_operations(String model, String log, String lines)
      throws IOException {
    JsonNode run = data(page(ExitCode.VIOLATED, model, EXAMPLES.resolve(log)), "run-0");

    assertThat(run.get("operations").get(run.at("/offending/0").asInt()).toString())
        .contains(lines);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          register     | write 1   | read -> 1 | write(1)
          cas-register | cas [nil 1] | cas [1 0] | cas([nil 1])
          register     | write nil | read      | write
          """)
  void a_stale_read_shows_the_write_of_its_value_however_old_that_is(
      String model, String write, String read, String shown) throws IOException {
    List<String> operations = new ArrayList<>(List.of(write));
    IntStream.range(2, 40).forEach(value -> operations.add("write " + value));
    operations.add(read);
    Path page = folder.resolve("page.html");
    Path svg = folder.resolve("why.svg");

    CommandRun run =
        CompactHistory.check(
            folder,
            String.join("; ", operations),
            "--model=" + model,
            "--report=" + page,
            "--svg=" + svg);

    String line = shown + "  (process 0, lines 1 and 2)";
    assertThat(run.out()).contains("was written by:\n      " + line);
    assertThat(Files.readString(svg)).contains(line);
    JsonNode data = data(Files.readString(page), "run-0");
    assertThat(data.get("offending")).map(JsonNode::asInt).startsWith(39, 0);
    assertThat(data.get("order")).map(JsonNode::asInt).endsWith(37, 38);
  }

  @Test
  void a_file_that_cannot_be_read_is_listed_beside_the_others() throws IOException {
    String page =
        page(
            ExitCode.BAD_INPUT,
            "key-value",
            folder.resolve("absent"),
            EXAMPLES.resolve("right.ndjson"));

    assertThat(data(page, "overview").at("/files/1/name").asText()).endsWith("absent");
    assertThat(data(page, "run-0").get("operations")).hasSize(100);
  }

  @Test
  void the_summary_of_a_violated_history_denies_the_level() throws IOException {
    assertThat(data(writeSkewPage(), "overview").at("/files/0/summary").asText())
        .matches("not \\S*serializable, 2 transactions.*");
  }

  /** Needs {@code -Dlockstep.browser=PATH}, where PATH is the Chromium executable. */
  @Test
  @Tag("browser")
  @Timeout(120)
  void a_browser_draws_the_cycle_and_the_keyboard_zooms_and_selects() throws Exception {
    String played =
        writeSkewPage()
            .replaceFirst("<meta http-equiv=\"Content-Security-Policy\"[^>]*>", "")
            .replace("</body>", KEYBOARD_SCRIPT + "</body>");
    String address = Files.writeString(folder.resolve("played.html"), played).toUri().toString();

    assertThat(HeadlessBrowser.dom(folder.resolve("profile"), address))
        .contains("<title>1 match; 2 matches; 2; 2; 0; lines 1 to 6; lines 2 to 5; T2</title>");
  }
}
