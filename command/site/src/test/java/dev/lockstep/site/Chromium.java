package dev.lockstep.site;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;

/**
 * Starts {@code chromium}, or the browser that the variable {@code CHROME_BIN} names, with the
 * {@code chromedriver} that is on the PATH. Selenium Manager, which downloads browsers and sends
 * statistics, runs only if Selenium has to find a driver itself, so it never runs here.
 */
final class Chromium {

  /**
   * Selenium warns that it has no DevTools classes for this browser, which the tests do not use.
   */
  private static final Logger SELENIUM = Logger.getLogger("org.openqa.selenium");

  private Chromium() {}

  static ChromeDriver start(Path profile) {
    return start(profile, new ChromeOptions());
  }

  static ChromeDriver start(Path profile, ChromeOptions options) {
    SELENIUM.setLevel(Level.SEVERE);
    options.setBinary(find(System.getenv().getOrDefault("CHROME_BIN", "chromium")));
    options.addArguments(
        "--headless",
        "--disable-gpu",
        "--disable-quic",
        "--disable-dev-shm-usage",
        "--no-first-run",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
        "--user-data-dir=" + profile);
    if (System.getProperty("user.name").equals("root")) {
      // Chromium refuses to start its sandbox as root.
      options.addArguments("--no-sandbox");
    }
    options.setCapability("goog:loggingPrefs", Map.of("browser", Level.SEVERE.getName()));
    options.setImplicitWaitTimeout(Duration.ofMinutes(1));
    return new ChromeDriver(
        new ChromeDriverService.Builder().usingDriverExecutable(find("chromedriver")).build(),
        options);
  }

  private static File find(String program) {
    List<String> folders = List.of(System.getenv("PATH").split(File.pathSeparator, -1));
    return Stream.concat(
            Stream.of(Path.of(program)).filter(Path::isAbsolute),
            folders.stream().map(folder -> Path.of(folder).resolve(program)))
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalStateException(
                    program + " was not found; on Debian, install chromium and chromium-driver"))
        .toFile();
  }
}
