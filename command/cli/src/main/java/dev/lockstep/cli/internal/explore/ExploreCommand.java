package dev.lockstep.cli.internal.explore;

import static dev.lockstep.cli.internal.option.OptionChecks.rejectIf;

import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.cli.internal.error.ExitCode;
import dev.lockstep.cli.internal.error.InputException;
import dev.lockstep.cli.internal.option.OpenOption;
import dev.lockstep.cli.internal.option.SpecOptions;
import dev.lockstep.cli.internal.output.CommandOutput;
import dev.lockstep.cli.internal.shutdown.GracefulStop;
import dev.lockstep.site.internal.book.LiveBook;
import dev.lockstep.site.internal.explore.Exploration;
import dev.lockstep.site.internal.explore.ExploreServer;
import dev.lockstep.site.internal.explore.ServedPlayground;
import dev.lockstep.site.internal.project.PageFileException;
import dev.lockstep.site.internal.project.ProjectFiles;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import java.io.IOException;
import java.net.BindException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verb {@code explore}, which serves the whole site, or the playground of one spec. */
@Command(
    name = "explore",
    header = "Read and play all protocols, or a spec of your own, in your browser.",
    customSynopsis = {
      "lockstep explore [OPTIONS] [PROTOCOL]",
      "lockstep explore [OPTIONS] FILE.tla"
    },
    description = {
      "Without arguments, this command serves the pages of all protocols and the manual. The page"
          + " of your own spec follows your edits.",
      "A playground draws the state, and has a button for each possible step. It shows whether the"
          + " properties hold, and which guard is false if a step is not possible.",
      "This command prints the address of the page, and serves it on the loopback interface until"
          + " you press Ctrl-C."
    },
    footer = {
      "  lockstep explore --open                        read and play all protocols",
      "  lockstep explore raft --open                   play Raft without bounds",
      "  lockstep explore raft --model three            stay within the bounds of a model",
      "  lockstep explore paxos --exercise old-promise  break a deliberately wrong spec",
      "  lockstep explore My.tla                        play a spec of your own"
    })
public final class ExploreCommand implements Callable<Integer> {

  private static final int MAX_PORT = 65_535;

  /** Matches a run such as {@code 0.k3f9,cut=s1:s2}, alone or in the address of a page. */
  private static final Pattern LINK =
      Pattern.compile(
          "(?:.*(?:#|\\?run=)(?:exercise:(?<twin>[\\w-]+)|(?<playground>[\\w-]+))/|.*/)?"
              + "(?<run>\\d[\\w.-]*(?:,[^/#]*)?)(?:#[\\w-]*)?");

  @Mixin CommandOutput output;

  @Parameters(
      arity = "0..1",
      paramLabel = "PROTOCOL",
      description = "A protocol of the catalog, or your .tla file.")
  Optional<String> protocol = Optional.empty();

  @Option(
      names = "--playground",
      paramLabel = "NAME",
      description =
          "Use the constants of this playground of the protocol's page, without its bounds"
              + " (default: the first playground).")
  Optional<String> playground = Optional.empty();

  @Option(
      names = "--model",
      paramLabel = "NAME",
      description = "Play this model of the protocol, with its bounds.")
  Optional<String> model = Optional.empty();

  @Option(
      names = "--exercise",
      paramLabel = "TWIN",
      description = "Try to violate a property in this twin (a deliberately wrong spec).")
  Optional<String> exercise = Optional.empty();

  @Mixin SpecOptions own = new SpecOptions();

  @Option(
      names = "--start",
      paramLabel = "STEPS",
      description =
          "Start after these steps. Give a link to a state, or its part after the last /.")
  Optional<String> steps = Optional.empty();

  @Option(
      names = "--port",
      paramLabel = "N",
      description = "Listen on this port (default: any free port).")
  int port;

  @Option(
      names = "--step-timeout",
      paramLabel = "SECONDS",
      description = "The time limit for computing the steps of one state (default: 20).")
  int timeoutSeconds = 20;

  @Mixin OpenOption opening = new OpenOption();

  private final Supplier<Map<String, String>> generated;

  /** Creates the verb with a source of the documents that exist only on the site. */
  public ExploreCommand(Supplier<Map<String, String>> generated) {
    this.generated = generated;
  }

  @Override
  public Integer call() throws InputException, SpecException, IOException, InterruptedException {
    rejectIf(port < 0 || port > MAX_PORT, "--port must be between 0 and " + MAX_PORT);
    rejectIf(timeoutSeconds < 1, "--step-timeout must be at least 1");
    Optional<String> run =
        steps.map(LINK::matcher).filter(Matcher::matches).map(link -> link.group("run"));
    if (steps.isPresent() && run.isEmpty()) {
      throw InputException.of("--start is neither a link to a state nor a list of steps")
          .hint("The button \"Link\" of a playground gives such a link.");
    }
    Duration timeout = Duration.ofSeconds(timeoutSeconds);
    try {
      if (Stream.of(protocol, playground, model, exercise, steps).allMatch(Optional::isEmpty)
          && own.source().isEmpty()) {
        try (LiveBook book = new LiveBook(project().withGenerated(generated.get()), timeout)) {
          serve("All protocols and the manual", ExploreServer.start(book, port));
        }
      } else {
        Exploration exploration = exploration().startingAt(run.orElse(""));
        try (ServedPlayground served = ServedPlayground.start(exploration, timeout)) {
          serve(exploration.title(), ExploreServer.start(served, port));
        }
      }
    } catch (BindException e) {
      throw InputException.of("cannot listen on port %d: %s".formatted(port, e.getMessage()))
          .hint("Omit --port to use any free port.");
    } catch (PageFileException e) {
      throw InputException.from(e);
    }
    return ExitCode.OK;
  }

  private static ProjectFiles project() throws InputException {
    Optional<ProjectFiles> project = ProjectFiles.of(Catalog.load());
    rejectIf(
        project.isEmpty(),
        "a PROTOCOL is needed, unless the script lockstep of a clone or an archive starts the"
            + " command");
    return project.orElseThrow();
  }

  private void serve(String title, ExploreServer server) throws InterruptedException {
    try (server;
        GracefulStop stop = GracefulStop.watch()) {
      CountDownLatch stopped = new CountDownLatch(1);
      stop.onStopRequested(stopped::countDown);
      output.markWaitingForUser();
      announce(title, server.address());
      opening.show(server.address(), output);
      stopped.await();
    }
  }

  private Exploration exploration() throws InputException, SpecException, IOException {
    Optional<SpecSource> source = own.sourceInsteadOf(protocol);
    long choices = Stream.of(playground, model, exercise).filter(Optional::isPresent).count();
    if (source.isPresent()) {
      rejectIf(choices > 0, "--playground, --model and --exercise require a PROTOCOL");
      return Exploration.ofSpec(source.get());
    }
    rejectIf(choices > 1, "--playground, --model and --exercise exclude each other");
    Catalog catalog = Catalog.load();
    Protocol known = catalog.protocol(protocol.orElseThrow());
    if (model.isPresent()) {
      return Exploration.ofModel(known, model.get());
    }
    // A link to the site names its playground or exercise before the steps.
    Matcher link = LINK.matcher(choices == 0 ? steps.orElse("") : "");
    boolean isLink = link.matches();
    Optional<String> twin = isLink ? Optional.ofNullable(link.group("twin")) : exercise;
    try {
      if (twin.isPresent()) {
        return Exploration.ofExercise(known, twin.get());
      }
      return Exploration.ofProtocol(
          catalog, known, isLink ? Optional.ofNullable(link.group("playground")) : playground);
    } catch (IllegalArgumentException e) {
      throw InputException.from(e);
    }
  }

  /** Prints the address at once, because the verb ends only when the user stops it. */
  private void announce(String title, URI address) {
    if (output.isJson()) {
      output
          .out()
          .println(
              output.document().put("address", address.toString()).put("port", address.getPort()));
    } else {
      output.line(title + ": open this address in a browser. Ctrl-C stops the server.");
      output.line("");
      output.line("  " + address);
    }
    output.out().flush();
  }
}
