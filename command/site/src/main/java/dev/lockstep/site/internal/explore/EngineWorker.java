package dev.lockstep.site.internal.explore;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.site.internal.playground.LivePlayground;
import dev.lockstep.site.internal.playground.UnknownPathException;
import dev.lockstep.site.internal.project.PageFileException;
import dev.lockstep.tlc.SpecException;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.SynchronousQueue;
import org.jspecify.annotations.Nullable;

/**
 * The main class of an {@link EngineProcess}. It reads one request from each line of its input, and
 * answers each with a line of JSON. The first request is an {@link Exploration}. The process ends
 * with its input, even during an evaluation, so it does not outlive the command.
 */
final class EngineWorker {

  /** The prefix of a request for the position at the end of a path. */
  static final String POSITION = "position ";

  /** The prefix of a request for that position without its steps. */
  static final String STATE = "state ";

  /** The prefix of an answer. */
  static final String ANSWER = "answer ";

  /** The size above which an answer would overwhelm the server or the page. */
  private static final int MAX_ANSWER_CHARACTERS = 8_000_000;

  private static final ObjectMapper JSON = new ObjectMapper();

  private @Nullable LivePlayground playground;

  private EngineWorker() {}

  public static void main(String[] arguments) throws InterruptedException {
    PrintStream answers = new PrintStream(new FileOutputStream(FileDescriptor.out), true, UTF_8);
    // The text that a spec prints goes to the user's terminal.
    System.setOut(System.err);
    BlockingQueue<String> requests = new SynchronousQueue<>();
    Thread.ofPlatform().daemon().start(() -> read(requests));
    EngineWorker worker = new EngineWorker();
    while (true) {
      answers.println(ANSWER + worker.answer(requests.take()));
    }
  }

  private static void read(BlockingQueue<String> requests) {
    try (BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8))) {
      for (String line = input.readLine(); line != null; line = input.readLine()) {
        requests.put(line);
      }
    } catch (IOException | InterruptedException e) {
      System.exit(1);
    }
    System.exit(0);
  }

  private String answer(String request) {
    try {
      String json = evaluate(request);
      return json.length() <= MAX_ANSWER_CHARACTERS
          ? json
          : error("the state and its steps are too large for a page; use smaller constants")
              .toString();
    } catch (SpecException e) {
      return error(e.getMessage())
          .put("file", e.file())
          .put("line", e.line())
          .put("column", e.column())
          .toString();
    } catch (UnknownPathException | PageFileException | IOException e) {
      return error(e.getMessage()).toString();
    } catch (StackOverflowError e) {
      return error("the evaluation overflowed the stack; a recursion may never end").toString();
    }
  }

  private String evaluate(String request) throws SpecException, UnknownPathException, IOException {
    if (playground == null) {
      Exploration exploration = Exploration.parse(request);
      playground = exploration.open();
      return playground.about(
          exploration.steps().isEmpty() ? List.of() : path(exploration.steps()));
    }
    if (request.endsWith(" goal")) {
      return playground.pathToGoal();
    }
    if (request.endsWith(" code") || request.endsWith(" normal-run")) {
      return request.endsWith(" code") ? playground.code() : playground.normalRun();
    }
    return request.startsWith(STATE)
        ? playground.state(path(request.substring(STATE.length())))
        : playground.position(path(request.substring(POSITION.length())));
  }

  /** Returns the path of a run, without the options that follow it, such as the cut links. */
  static List<String> path(String text) {
    return List.of(text.split(",", 2)[0].split("\\.", -1));
  }

  private static ObjectNode error(@Nullable String message) {
    return JSON.createObjectNode().put("error", message);
  }

  /**
   * Parses an answer.
   *
   * @throws SpecException if the answer is an error
   */
  static JsonNode parseAnswer(String line) throws SpecException, IOException {
    JsonNode answer = JSON.readTree(line);
    if (answer.has("error")) {
      throw new SpecException(
          answer.path("file").asText(),
          answer.path("line").asInt(),
          answer.path("column").asInt(),
          answer.path("error").asText(),
          null);
    }
    return answer;
  }
}
