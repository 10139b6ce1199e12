package dev.lockstep.site.internal.explore;

import static java.net.HttpURLConnection.HTTP_BAD_METHOD;
import static java.net.HttpURLConnection.HTTP_BAD_REQUEST;
import static java.net.HttpURLConnection.HTTP_ENTITY_TOO_LARGE;
import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.net.HttpURLConnection.HTTP_INTERNAL_ERROR;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_OK;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.lockstep.tlc.SpecException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * An HTTP server for the site or for one playground, and for the positions that playgrounds ask
 * for.
 *
 * <p>A spec may be confidential, and any web page in the user's browser can send requests to the
 * loopback interface. Every address therefore begins with a random token. The server also checks
 * the {@code Host} header, so that a page cannot reach it through a name that resolves to the
 * loopback address.
 */
public final class ExploreServer implements AutoCloseable {

  /** The size limit of a request, which is enough for a path of more than ten thousand steps. */
  static final int MAX_REQUEST_BYTES = 256 * 1024;

  private static final int TOKEN_BYTES = 16;
  private static final int THREADS = 8;
  private static final int MAX_WAITING_REQUESTS = 64;

  private static final Pattern PATH = Pattern.compile("\\d[\\w.-]*");

  /** The port is not checked, because it differs if the user forwards it, as with SSH. */
  private static final Pattern LOCAL_HOST =
      Pattern.compile("(127\\.0\\.0\\.1|localhost)(:\\d{1,5})?", Pattern.CASE_INSENSITIVE);

  private static final String POLICY =
      "default-src 'none'; img-src data:; style-src 'self'; script-src 'self'; connect-src 'self';"
          + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

  /**
   * A run's page has its own policy, with the hashes of its script and style. Both policies apply.
   */
  private static final String RUN_POLICY =
      POLICY.replace("connect-src 'self'; ", "").replace("'self'", "'unsafe-inline'");

  private static final Pattern RUN = Pattern.compile(".*/runs/(?!index\\.html)[^/]+");

  /** The files and playgrounds of a server. Implementations are thread-safe. */
  public interface Content {
    /** Returns the page, script or style sheet with this path, if there is one. */
    Optional<String> file(String path) throws SpecException, IOException, InterruptedException;

    /** Returns the answer of the playground at {@code folder}, if there is one. */
    Optional<String> ask(String folder, Query query)
        throws SpecException, IOException, InterruptedException;

    /** Returns letters and digits that change with the spec, or nothing if it is not followed. */
    default String version() {
      return "";
    }
  }

  /** A request for the process of a playground. */
  public interface Query {
    /** Returns the answer as JSON. */
    String askOf(EngineProcess engine) throws SpecException, InterruptedException;
  }

  private record Response(int status, String type, String body) {

    static Response of(String type, Optional<String> body) {
      return body.map(text -> new Response(HTTP_OK, type, text))
          .orElse(error(HTTP_NOT_FOUND, "There is no such page."));
    }

    static Response error(int status, String message) {
      return new Response(status, "text/plain", message);
    }
  }

  private final HttpServer server;
  private final Content content;
  private final String prefix;
  private final ExecutorService threads =
      new ThreadPoolExecutor(
          THREADS,
          THREADS,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(MAX_WAITING_REQUESTS),
          Thread.ofPlatform().daemon().name("lockstep-explore-", 1).factory());

  private ExploreServer(Content content, int port) throws IOException {
    this.content = content;
    byte[] token = new byte[TOKEN_BYTES];
    new SecureRandom().nextBytes(token);
    prefix = "/" + HexFormat.of().formatHex(token) + "/";
    InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
    server = HttpServer.create(new InetSocketAddress(loopback, port), 0);
  }

  /**
   * Starts a server on the loopback interface.
   *
   * @param port the port, or 0 for any free one
   * @throws java.net.BindException if the port is in use
   */
  public static ExploreServer start(Content content, int port) throws IOException {
    ExploreServer started = new ExploreServer(content, port);
    started.server.setExecutor(started.threads);
    started.server.createContext("/", started::handle);
    started.server.start();
    return started;
  }

  /** Returns the address of the page, which contains the token. */
  public URI address() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + prefix);
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      Response response = respond(exchange);
      Headers headers = exchange.getResponseHeaders();
      headers.set("Content-Type", response.type() + "; charset=utf-8");
      boolean isRun = RUN.matcher(String.valueOf(exchange.getRequestURI().getPath())).matches();
      headers.set("Content-Security-Policy", isRun ? RUN_POLICY : POLICY);
      headers.set("X-Content-Type-Options", "nosniff");
      headers.set("Referrer-Policy", "no-referrer");
      headers.set("Cross-Origin-Resource-Policy", "same-origin");
      headers.set("Cache-Control", "no-store");
      if (exchange.getRequestMethod().equals("HEAD")) {
        exchange.sendResponseHeaders(response.status(), -1);
        return;
      }
      byte[] body = response.body().getBytes(UTF_8);
      exchange.sendResponseHeaders(response.status(), body.length);
      exchange.getResponseBody().write(body);
    } catch (InterruptedException e) {
      // The server is closing.
      Thread.currentThread().interrupt();
    }
  }

  private Response respond(HttpExchange exchange) throws InterruptedException {
    List<String> hosts = exchange.getRequestHeaders().getOrDefault("Host", List.of());
    if (hosts.size() != 1 || !LOCAL_HOST.matcher(hosts.getFirst()).matches()) {
      return Response.error(HTTP_FORBIDDEN, "This server answers only to 127.0.0.1 and localhost.");
    }
    String address = Objects.requireNonNullElse(exchange.getRequestURI().getPath(), "");
    String start = address.substring(0, Math.min(address.length(), prefix.length()));
    if (!MessageDigest.isEqual(prefix.getBytes(UTF_8), start.getBytes(UTF_8))) {
      return Response.error(
          HTTP_FORBIDDEN,
          "Open the whole address that `lockstep explore` has printed. It changes at each start.");
    }
    String folder = address.substring(prefix.length(), address.lastIndexOf('/') + 1);
    String name = address.substring(prefix.length() + folder.length());
    boolean isPosition = name.equals("position");
    String method = exchange.getRequestMethod();
    if (!(isPosition ? method.equals("POST") : method.equals("GET") || method.equals("HEAD"))) {
      exchange.getResponseHeaders().set("Allow", isPosition ? "POST" : "GET, HEAD");
      return Response.error(HTTP_BAD_METHOD, "This address does not support that method.");
    }
    try {
      return switch (name) {
        case "position" ->
            position(folder, exchange.getRequestBody().readNBytes(MAX_REQUEST_BYTES + 1));
        case "about" -> Response.of("application/json", content.ask(folder, EngineProcess::about));
        case "version" -> new Response(HTTP_OK, "application/json", '"' + content.version() + '"');
        case "" -> Response.of("text/html", content.file(folder + "index.html"));
        default -> Response.of(type(name), content.file(folder + name));
      };
    } catch (SpecException e) {
      return Response.error(HTTP_BAD_REQUEST, EngineProcess.describe(e));
    } catch (IOException | RuntimeException e) {
      return Response.error(
          HTTP_INTERNAL_ERROR,
          "This page cannot be shown. If files have changed, start the command again. " + e);
    }
  }

  private static String type(String name) {
    return name.endsWith(".css")
        ? "text/css"
        : name.endsWith(".js") ? "text/javascript" : "text/html";
  }

  private Response position(String folder, byte[] request)
      throws SpecException, IOException, InterruptedException {
    if (request.length > MAX_REQUEST_BYTES) {
      return Response.error(HTTP_ENTITY_TOO_LARGE, "The run has too many steps. Restart it.");
    }
    String path = new String(request, UTF_8);
    if (!PATH.matcher(path).matches() && !List.of("code", "normal-run", "goal").contains(path)) {
      return Response.error(HTTP_BAD_REQUEST, "The request is not a list of steps.");
    }
    return Response.of("application/json", content.ask(folder, engine -> engine.position(path)));
  }

  @Override
  public void close() {
    threads.shutdownNow();
    server.stop(0);
  }
}
