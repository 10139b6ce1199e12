package dev.lockstep.report.internal;

import dev.lockstep.tlc.PackedFile;
import dev.lockstep.trace.WholeFile;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The HTML file: a page that is always the same, and the data as JSON, which only the page's script
 * turns into text. The policy in its head lets a browser run this one script and load nothing.
 *
 * @param owner the class beside which {@code page.html}, {@code page.css} and the scripts are
 * @param scripts their names, in the order in which they run; that of another page begins with a
 *     slash
 * @param styles the names of the style sheets, likewise
 */
public record Page(Class<?> owner, List<String> scripts, List<String> styles) {

  /** Creates a page whose only style sheet is {@code page.css}. */
  public Page(Class<?> owner, List<String> scripts) {
    this(owner, scripts, List.of("page.css"));
  }

  /**
   * Writes {@code file} as a whole, or not at all.
   *
   * @param overview the JSON about all runs, from {@link PageJson}
   * @param details the JSON about those that are drawn
   */
  public void write(Path file, String overview, List<String> details) throws IOException {
    WholeFile.write(
        file,
        bytes -> {
          Writer output = new OutputStreamWriter(bytes, StandardCharsets.UTF_8);
          write(output, overview, details);
          output.flush();
        });
  }

  private void write(Writer output, String overview, List<String> details) throws IOException {
    String style =
        colours()
            + resource(Page.class, "common.css")
            + styles.stream().map(name -> resource(owner, name)).collect(Collectors.joining());
    String script =
        Stream.concat(
                Stream.of(resource(Page.class, "common.js")),
                scripts.stream().map(name -> resource(owner, name)))
            .collect(Collectors.joining("\n", "(() => {\n\"use strict\";\n", "})();\n"));
    String page =
        resource(owner, "page.html")
            .replace("{style-hash}", hash(style))
            .replace("{script-hash}", hash(script))
            .replace("{style}", style);
    List<String> parts = Stream.of(page.split("\\{(?:data|script)\\}", -1)).toList();
    output.write(parts.get(0));
    data(output, "overview", overview);
    for (int number = 0; number < details.size(); number++) {
      data(output, "run-" + number, details.get(number));
    }
    output.write(parts.get(1));
    output.write(script);
    output.write(parts.get(2));
  }

  /** Returns the colours of the page as a style sheet: names for them, in light and in dark. */
  public static String colours() {
    return resource(Page.class, "colours.css");
  }

  private static void data(Writer output, String id, String json) throws IOException {
    output.write("<script type=\"application/json\" id=\"data-" + id + "\">");
    output.write(json);
    output.write("</script>\n");
  }

  private static String hash(String text) {
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
      return "sha256-" + Base64.getEncoder().encodeToString(digest);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  private static String resource(Class<?> beside, String name) {
    try {
      return PackedFile.text(beside, name);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
