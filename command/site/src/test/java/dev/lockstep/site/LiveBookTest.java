package dev.lockstep.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.site.internal.book.LiveBook;
import dev.lockstep.site.internal.explore.ExploreServer;
import dev.lockstep.site.internal.project.ProjectFiles;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reads the site from the server of {@code lockstep explore}. */
@Tag("ci")
final class LiveBookTest {

  private static final String CLOCK = "specs/time/lamport-clock/";

  private static HttpClient client;
  private static LiveBook book;
  private static ExploreServer server;

  @BeforeAll
  static void startServer() throws IOException {
    ProjectFiles project = ProjectFiles.of(SiteFixtures.projectCatalog()).orElseThrow();
    book = new LiveBook(project, Duration.ofMinutes(1));
    server = ExploreServer.start(book, 0);
    client = HttpClient.newHttpClient();
  }

  @AfterAll
  static void closingEndsTheEngines() {
    client.close();
    server.close();
    book.close();
    assertThat(engines()).isEmpty();
  }

  @Test
  void links_lead_from_the_front_page_to_a_run_and_its_source() throws Exception {
    assertThat(get("").body()).contains(CLOCK + "index.html", "raft/runs/index.html");
    assertThat(get(CLOCK).body()).contains("side-by-side.html#Tick", "runs/index.html");
    assertThat(get(CLOCK + "runs/index.html").body())
        .contains("receive-without-max.html", "ClockCondition is violated");

    HttpResponse<String> run = get(CLOCK + "runs/receive-without-max.html");
    assertThat(run.body()).contains("script-src 'sha256-");
    assertThat(run.headers().firstValue("Content-Security-Policy").orElseThrow())
        .contains("script-src 'unsafe-inline'")
        .doesNotContain("connect-src");
    assertThat(get(CLOCK + "LamportClock.tla.html").body()).contains("side-by-side.html");
  }

  @Test
  void only_the_pages_of_the_site_are_served_and_only_with_the_token() throws Exception {
    for (String path :
        List.of(
            "pom.xml",
            "pom.xml.html",
            "docs/%2e%2e/README.md",
            "about",
            CLOCK + "runs/none.html",
            CLOCK + "graphs/play-none/about")) {
      assertThat(get(path).statusCode()).as(path).isEqualTo(404);
    }
    assertThat(get("/" + CLOCK).statusCode()).isEqualTo(403);
  }

  @Test
  @Tag("long")
  void a_playground_continues_after_others_have_displaced_its_process() throws Exception {
    List<String> games =
        Pattern.compile("data-graph=\"([^\"]+)")
            .matcher(get(CLOCK + "play.html").body())
            .results()
            .map(match -> CLOCK + match.group(1))
            .toList();
    String first = initialPosition(games.getFirst());

    assertThat(get(games.get(1) + "about").statusCode()).isEqualTo(200);
    assertThat(get(games.get(2) + "about").statusCode()).isEqualTo(200);

    assertThat(engines()).hasSize(2);
    assertThat(initialPosition(games.getFirst())).contains("Tick").isEqualTo(first);
  }

  private static Stream<ProcessHandle> engines() {
    return ProcessHandle.current()
        .children()
        .filter(child -> child.info().commandLine().orElse("").contains("lockstep-explore-"));
  }

  private static String initialPosition(String game) throws Exception {
    HttpRequest request =
        request(game + "position").POST(HttpRequest.BodyPublishers.ofString("0")).build();
    return client.send(request, HttpResponse.BodyHandlers.ofString()).body();
  }

  private static HttpResponse<String> get(String path) throws Exception {
    return client.send(request(path).build(), HttpResponse.BodyHandlers.ofString());
  }

  private static HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(server.address().resolve(path));
  }
}
