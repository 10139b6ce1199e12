package dev.lockstep.site;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.waiting.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeOptions;

/**
 * Drives Chromium or Firefox with the protocol WebDriver BiDi. Firefox speaks it without a driver,
 * which Debian does not have. This class is not thread-safe.
 */
final class BidiBrowser implements AutoCloseable {

  static final String ENTER = "\uE007";
  static final String UP = "\uE013";
  static final String DOWN = "\uE015";

  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * Firefox resolves no name, and does not start the services that would ask for one. Its own
   * settings for automation are off, because they let a page that is a file read other files.
   */
  private static final String FIREFOX_PREFERENCES =
      """
      user_pref("remote.prefs.recommended", false);
      user_pref("network.dns.disabled", true);
      user_pref("network.trr.mode", 5);
      user_pref("network.proxy.type", 0);
      user_pref("network.captive-portal-service.enabled", false);
      user_pref("network.connectivity-service.enabled", false);
      user_pref("datareporting.policy.dataSubmissionEnabled", false);
      user_pref("datareporting.healthreport.uploadEnabled", false);
      user_pref("datareporting.usage.uploadEnabled", false);
      user_pref("toolkit.telemetry.unified", false);
      user_pref("app.normandy.enabled", false);
      user_pref("app.update.disabledForTesting", true);
      user_pref("extensions.update.enabled", false);
      user_pref("extensions.systemAddon.update.enabled", false);
      user_pref("extensions.getAddons.cache.enabled", false);
      user_pref("media.gmp-manager.updateEnabled", false);
      user_pref("services.settings.server", "data:,#remote-settings-dummy/v1");
      user_pref("browser.safebrowsing.update.enabled", false);
      user_pref("browser.search.update", false);
      user_pref("browser.region.network.url", "");
      user_pref("browser.topsites.contile.enabled", false);
      user_pref("browser.newtabpage.enabled", false);
      user_pref("browser.startup.homepage_override.mstone", "ignore");
      user_pref("dom.push.connection.enabled", false);
      user_pref("termsofuse.bypassNotification", true);
      user_pref("focusmanager.testmode", true);
      """;

  private final HttpClient client = HttpClient.newHttpClient();
  private final Map<Integer, CompletableFuture<JsonNode>> answers = new ConcurrentHashMap<>();
  private final List<String> errors = new CopyOnWriteArrayList<>();
  private final WebSocket socket;
  private final Runnable quit;
  private String context = "";
  private int lastId;

  private BidiBrowser(String address, Runnable quit) {
    this.quit = quit;
    socket = client.newWebSocketBuilder().buildAsync(URI.create(address), new Listener()).join();
  }

  /** Starts Firefox if the property {@code lockstep.firefox} names it, and otherwise Chromium. */
  static BidiBrowser start(Path profile) throws Exception {
    String firefox = System.getProperty("lockstep.firefox");
    BidiBrowser browser = firefox == null ? chromium(profile) : firefox(firefox, profile);
    browser.context = browser.send("browsingContext.getTree").at("/contexts/0/context").asText();
    browser.send("session.subscribe", "events", List.of("log.entryAdded"));
    return browser;
  }

  private static BidiBrowser chromium(Path profile) {
    ChromeOptions options = new ChromeOptions();
    options.setCapability("webSocketUrl", true);
    ChromeDriver driver = Chromium.start(profile, options);
    Object address = requireNonNull(driver.getCapabilities().getCapability("webSocketUrl"));
    return new BidiBrowser(address.toString(), driver::quit);
  }

  private static BidiBrowser firefox(String program, Path profile) throws Exception {
    Files.writeString(Files.createDirectories(profile).resolve("user.js"), FIREFOX_PREFERENCES);
    Path output = profile.resolve("output.txt");
    ProcessBuilder builder =
        new ProcessBuilder(
                program,
                "--headless",
                "--no-remote",
                "--remote-debugging-port=0",
                "--profile",
                profile.toString(),
                "about:blank")
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    // With the first variable, Firefox ends rather than connect to another host.
    builder.environment().put("MOZ_DISABLE_NONLOCAL_CONNECTIONS", "1");
    builder.environment().put("MOZ_CRASHREPORTER_DISABLE", "1");
    builder.environment().put("HOME", profile.toString());
    Process process = builder.start();
    Runnable quit =
        () -> {
          List<ProcessHandle> all =
              Stream.concat(process.descendants(), Stream.of(process.toHandle())).toList();
          all.forEach(ProcessHandle::destroyForcibly);
          process.onExit().join();
        };
    try {
      Waiting.until(() -> !process.isAlive() || read(output).contains("ws://127.0.0.1:"));
      assertThat(process.isAlive()).as(read(output)).isTrue();
      String address = read(output).replaceFirst("(?s).*(ws://127[\\d.:]+).*", "$1/session");
      BidiBrowser browser = new BidiBrowser(address, quit);
      browser.send("session.new", "capabilities", Map.of());
      return browser;
    } catch (RuntimeException | AssertionError e) {
      quit.run();
      throw e;
    }
  }

  private static String read(Path file) {
    try {
      return new String(Files.readAllBytes(file), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Loads a page afresh, even if only the fragment of its address is new. */
  void open(String address) {
    for (String url : List.of("about:blank", address)) {
      send("browsingContext.navigate", "context", context, "url", url, "wait", "complete");
    }
  }

  void reload() {
    send("browsingContext.reload", "context", context, "wait", "complete");
  }

  /** Presses the browser's Back button, and waits until the address has changed. */
  void back() {
    String address = evaluate("location.href");
    evaluate("setTimeout(() => history.back())");
    await("location.href !== " + quoted(address));
  }

  void resize(int width, int height) {
    Map<String, Integer> size = Map.of("width", width, "height", height);
    send("browsingContext.setViewport", "context", context, "viewport", size);
  }

  /** Returns the value of a JavaScript expression as a text. */
  String evaluate(String expression) {
    JsonNode answer = evaluation(expression);
    assertThat(answer.at("/result/type").asText()).as("%s", answer).isEqualTo("success");
    return answer.at("/result/result/value").asText();
  }

  private JsonNode evaluation(String expression) {
    return exchange(
        "script.evaluate",
        Map.of(
            "expression",
            "(async () => String(await (" + expression + ")))()",
            "target",
            Map.of("context", context),
            "awaitPromise",
            true));
  }

  /** Waits until a JavaScript expression is true. It may fail while a page is being replaced. */
  void await(String condition) {
    assertThatCode(
            () ->
                Waiting.until(
                    () ->
                        evaluation(
                                "Boolean(%s) || new Promise((done) => setTimeout(done, 50))"
                                    .formatted(condition))
                            .at("/result/result/value")
                            .asBoolean()))
        .as("waiting for %s", condition)
        .doesNotThrowAnyException();
  }

  /** Waits for an element, and returns an expression for it. */
  String find(String selector) {
    String element = "document.querySelector(" + quoted(selector) + ")";
    await(element);
    return element;
  }

  String text(String selector) {
    return evaluate(find(selector) + ".textContent");
  }

  /** Clicks with the mouse on the middle of the element that an expression returns. */
  void click(String element) {
    String[] point =
        evaluate(
                """
                ((element) => {
                  const middle = () => {
                    const box = element.getBoundingClientRect();
                    return [box.x + box.width / 2, box.y + box.height / 2].map(Math.round);
                  };
                  if (!element.contains(document.elementFromPoint(...middle()))) {
                    element.scrollIntoView({ block: "center" });
                  }
                  return middle();
                })(%s)\
                """
                    .formatted(element))
            .split(",", -1);
    int x = Integer.parseInt(point[0]);
    int y = Integer.parseInt(point[1]);
    perform(
        "pointer",
        List.of(
            Map.of("type", "pointerMove", "x", x, "y", y),
            Map.of("type", "pointerDown", "button", 0),
            Map.of("type", "pointerUp", "button", 0)));
  }

  /** Presses the keys one after another, without a pause. */
  void type(String keys) {
    List<Map<String, ?>> actions = new ArrayList<>();
    for (String key : keys.chars().mapToObj(Character::toString).toList()) {
      actions.add(Map.of("type", "keyDown", "value", key));
      actions.add(Map.of("type", "keyUp", "value", key));
    }
    perform("key", actions);
  }

  private void perform(String device, List<Map<String, ?>> actions) {
    Map<String, ?> source = Map.of("type", device, "id", device, "actions", actions);
    send("input.performActions", "context", context, "actions", List.of(source));
  }

  /** Returns the exceptions that no script has caught since the last call. */
  List<String> takeErrors() {
    List<String> taken = List.copyOf(errors);
    errors.clear();
    return taken;
  }

  private static String quoted(String text) {
    return JSON.valueToTree(text).toString();
  }

  /** Sends a command, whose parameters are given as names and values, and returns its result. */
  private JsonNode send(String method, Object... namesAndValues) {
    Map<Object, Object> parameters = new ConcurrentHashMap<>();
    for (int at = 0; at < namesAndValues.length; at += 2) {
      parameters.put(namesAndValues[at], namesAndValues[at + 1]);
    }
    JsonNode answer = exchange(method, parameters);
    assertThat(answer.path("type").asText()).as("%s: %s", method, answer).isEqualTo("success");
    return answer.path("result");
  }

  private JsonNode exchange(String method, Map<?, ?> parameters) {
    CompletableFuture<JsonNode> answer = new CompletableFuture<>();
    answers.put(++lastId, answer);
    JsonNode command =
        JSON.valueToTree(Map.of("id", lastId, "method", method, "params", parameters));
    socket.sendText(command.toString(), true).join();
    return answer.orTimeout(2, TimeUnit.MINUTES).join();
  }

  private final class Listener implements WebSocket.Listener {
    private final StringBuilder message = new StringBuilder();

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence part, boolean isLast) {
      message.append(part);
      if (isLast) {
        try {
          JsonNode json = JSON.readTree(message.toString());
          CompletableFuture<JsonNode> waiting = answers.remove(json.path("id").asInt());
          if (waiting != null) {
            waiting.complete(json);
          } else if (json.at("/params/type").asText().equals("javascript")
              && json.at("/params/level").asText().equals("error")) {
            errors.add(json.at("/params/text").asText());
          }
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
        message.setLength(0);
      }
      from.request(1);
      return null;
    }
  }

  @Override
  public void close() {
    socket.abort();
    client.shutdownNow();
    quit.run();
  }
}
