package dev.lockstep.cli;

import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.cli.internal.catalog.SiteCommand;
import dev.lockstep.cli.internal.cluster.ClusterCommand;
import dev.lockstep.cli.internal.cluster.MaelstromCommand;
import dev.lockstep.cli.internal.error.ExitCode;
import dev.lockstep.cli.internal.error.InputException;
import dev.lockstep.cli.internal.error.ProgramName;
import dev.lockstep.cli.internal.error.UsageHints;
import dev.lockstep.cli.internal.explore.ExploreCommand;
import dev.lockstep.cli.internal.option.PathConverter;
import dev.lockstep.cli.internal.output.CommandOutput;
import dev.lockstep.cli.internal.output.StandardOutput;
import dev.lockstep.cli.internal.output.TerminalInfo;
import dev.lockstep.cli.internal.raft.RaftCommand;
import dev.lockstep.cli.internal.shutdown.ShutdownWatchdog;
import dev.lockstep.cli.internal.shutdown.SignalListener;
import dev.lockstep.cli.internal.tlc.Revision;
import dev.lockstep.cli.internal.tlc.TlcCommand;
import dev.lockstep.cli.internal.warm.ValidationClient;
import dev.lockstep.cli.internal.warm.WarmCommand;
import dev.lockstep.cli.internal.warm.WarmResponse;
import dev.lockstep.tlc.Tlc;
import dev.lockstep.tlc.internal.spec.Engine;
import dev.lockstep.tlc.internal.spec.TlcVersion;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.IFactory;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.ParseResult;

/**
 * The {@code lockstep} command. It parses the command line and runs one of the verbs, such as
 * {@code check} or {@code validate}. The exit code gives the verdict; see {@link ExitCode}.
 */
@Command(
    name = "lockstep",
    synopsisSubcommandLabel = "VERB",
    header =
        "Distributed protocols as specs, code and traces that agree, and the tools to check yours.",
    description = {
      "Each protocol has a TLA+ spec, Java code, and logs that are checked against the spec. The"
          + " same verbs check your own specs, your code in any language, and its logs.",
      "From JUnit, lockstep-kit also finds races with @ConcurrentTest, and lost writes with"
          + " TestBed. They need no spec; see README.md."
    },
    commandListHeading = "",
    footer = {
      "  lockstep verify lamport-clock         see spec, code and traces agree",
      "  lockstep check My.tla                 model check your spec",
      "  lockstep validate My.tla run.ndjson   check your log against it",
      "  lockstep explore raft --open          play a protocol in the browser",
      "  lockstep VERB --help                  show how to use a verb"
    },
    versionProvider = Main.Version.class)
public final class Main {

  @CommandLine.Option(
      names = {"-h", "--help"},
      usageHelp = true,
      order = CommandOutput.COMMON_OPTION_ORDER,
      scope = CommandLine.ScopeType.INHERIT,
      description = "Show this help. -h shows a summary.")
  boolean help;

  @CommandLine.Option(
      names = {"-V", "--version"},
      versionHelp = true,
      order = CommandOutput.COMMON_OPTION_ORDER,
      description =
          "Show the version and the commit of lockstep, and the versions of TLC and Java.")
  boolean version;

  @CommandLine.Option(
      names = "--tlc",
      paramLabel = "JAR[:JAR...]",
      order = CommandOutput.COMMON_OPTION_ORDER,
      scope = CommandLine.ScopeType.INHERIT,
      description =
          "Use the TLC in these jars, such as tla2tools.jar:CommunityModules-deps.jar (default: the"
              + " jars in LOCKSTEP_TLC, or else the bundled TLC).")
  @Nullable String tlc;

  private static final int MIN_HELP_WIDTH = 60;
  private static final int MAX_HELP_WIDTH = 100;

  /**
   * Receives the output of the verb that is about to run, so that the watchdog can monitor it. Does
   * nothing unless the command has its own process, because the watchdog exits the JVM.
   */
  private Consumer<CommandOutput> outputListener = output -> {};

  private Main() {}

  /** Runs one command and exits the JVM with its exit code. */
  public static void main(String[] arguments) {
    // No option has one of these types, and picocli would otherwise load them all.
    System.setProperty("picocli.converters.excludes", "java.(sql|time).*");
    System.exit(run(List.of(arguments)));
  }

  private static int run(List<String> words) {
    StandardOutput standard =
        new StandardOutput(
            new FileOutputStream(FileDescriptor.out), () -> System.exit(ExitCode.CLOSED_PIPE));
    PrintWriter err = writer(new FileOutputStream(FileDescriptor.err));
    ShutdownWatchdog watchdog = new ShutdownWatchdog(standard::isWriting);
    int code = runOrDelegate(words, writer(standard), err, watchdog);
    watchdog.release();
    if (standard.failure().isEmpty()) {
      return code;
    }
    if (standard.isClosedPipe()) {
      return ExitCode.CLOSED_PIPE;
    }
    err.println("lockstep: standard output: " + standard.failure().get().getMessage());
    err.flush();
    return code == ExitCode.OK ? ExitCode.BAD_INPUT : code;
  }

  private static int runOrDelegate(
      List<String> words, PrintWriter out, PrintWriter err, ShutdownWatchdog watchdog) {
    String terminalProperty = System.getProperty("lockstep.terminal", "");
    Optional<WarmResponse> warm =
        ValidationClient.tryDelegate(words, terminalProperty, System.getenv());
    if (warm.isPresent()) {
      warm.get().print(out, err);
      return warm.get().exitCode();
    }
    TerminalInfo terminal = TerminalInfo.of(terminalProperty, System.getenv());
    CommandLine command = verbs(terminal, words);
    Main main = command.getCommand();
    main.outputListener = watchdog::watch;
    SignalListener.listen(
        watchdog,
        () -> FailureHandler.reportStopping(command, words),
        code -> FailureHandler.reportInterrupted(command, words, code));
    return run(command, terminal, out, err, words);
  }

  /** Returns the command with all of its verbs. */
  static CommandLine verbs(TerminalInfo terminal) {
    return verbs(terminal, List.of());
  }

  /**
   * Returns the command with only the verb that {@code words} begin with, or with all verbs if they
   * begin with none. Reading the options of all verbs takes a tenth of a second.
   */
  static CommandLine verbs(TerminalInfo terminal, List<String> words) {
    CommandLine command = new CommandLine(new Main(), new Factory(terminal));
    List<Class<?>> named =
        VerbGroup.allVerbs().filter(verb -> words.indexOf(VerbGroup.nameOf(verb)) == 0).toList();
    (named.isEmpty() ? VerbGroup.allVerbs() : named.stream()).forEach(command::addSubcommand);
    CommandLine raft = command.getSubcommands().get("raft");
    if (raft != null) {
      RaftCommand.addSubcommands(raft);
    }
    CommandLine maelstrom = command.getSubcommands().get("maelstrom");
    if (maelstrom != null) {
      MaelstromCommand.addSubcommands(maelstrom);
    }
    if (named.contains(WarmCommand.class)) {
      // The arguments of the user's command must be passed on unparsed.
      command.setExpandAtFiles(false).setStopAtPositional(true);
    }
    if (named.contains(TlcCommand.class)) {
      command
          .setExpandAtFiles(false)
          .setUnmatchedOptionsArePositionalParams(true)
          .setPosixClusteredShortOptionsAllowed(false);
    }
    if (named.contains(ClusterCommand.class) || named.contains(MaelstromCommand.class)) {
      // An argument such as @options belongs to the node's program.
      command.setExpandAtFiles(false);
    }
    return command;
  }

  /** Runs one command and returns its exit code. */
  static int run(TerminalInfo terminal, PrintWriter out, PrintWriter err, List<String> words) {
    return run(verbs(terminal, words), terminal, out, err, words);
  }

  /**
   * Runs one command with the parser {@code command}, and returns its exit code. The parser is one
   * that {@link #verbs} returns, possibly with further verbs.
   */
  static int run(
      CommandLine command,
      TerminalInfo terminal,
      PrintWriter out,
      PrintWriter err,
      List<String> arguments) {
    FailureHandler failures = new FailureHandler(Version.ofLockstep());
    boolean coloured = terminal.out() && terminal.colour();
    List<String> words = SpecArgument.rewrite(command, rewriteHelpVerb(arguments), Catalog::load);
    try {
      command
          .setOut(out)
          .setErr(err)
          .setColorScheme(CommandLine.Help.defaultColorScheme(coloured ? Ansi.ON : Ansi.OFF))
          .setUsageHelpWidth(Math.clamp(terminal.columns(), MIN_HELP_WIDTH, MAX_HELP_WIDTH))
          .setCaseInsensitiveEnumValuesAllowed(true)
          .registerConverter(Path.class, PathConverter::path)
          .setParameterExceptionHandler(failures::handleBadUsage)
          .setExecutionExceptionHandler(failures::handleException)
          .setExecutionStrategy(Main::showHelpOrRun);
      HelpLayout.apply(
          command, ExitCode.meanings(), words.contains("-h") && !words.contains("--help"));
      int code = command.execute(words.toArray(String[]::new));
      return FailureHandler.finish(command, words, code);
    } catch (Throwable failure) {
      // Errors are caught too, so that the user always gets a message and an exit code.
      int code = failures.handleUnexpected(failure, command, words);
      return FailureHandler.finish(command, words, code);
    } finally {
      out.flush();
      err.flush();
    }
  }

  /** Rewrites {@code help VERB} to {@code VERB --help}. */
  private static List<String> rewriteHelpVerb(List<String> arguments) {
    if (arguments.isEmpty() || !arguments.getFirst().equals("help")) {
      return arguments;
    }
    List<String> words = new ArrayList<>(arguments.subList(1, arguments.size()));
    words.add("--help");
    return words;
  }

  /** Runs the verb. If the user gave none, prints hints that help to choose one. */
  private static int showHelpOrRun(ParseResult parsed) {
    if (!parsed.hasSubcommand()
        && !parsed.isUsageHelpRequested()
        && !parsed.isVersionHelpRequested()) {
      CommandLine command = parsed.commandSpec().commandLine();
      UsageHints.lines(command.getUsageHelpWidth())
          .forEach(line -> command.getErr().println(ProgramName.substitute(line)));
      return ExitCode.BAD_INPUT;
    }
    if (parsed.asCommandLineList().stream().noneMatch(CommandLine::isUsageHelpRequested)) {
      chooseTlc(parsed);
      checkEngine(parsed);
      watch(parsed);
    }
    return new CommandLine.RunLast().execute(parsed);
  }

  /**
   * Starts monitoring the verb. Its phases get a time limit only if the user gave {@code
   * --budget-seconds}, because a pipe may legitimately be silent for a long time.
   */
  private static void watch(ParseResult parsed) {
    Main main = parsed.commandSpec().commandLine().getCommand();
    CommandLine verb = parsed.asCommandLineList().getLast();
    Optional<CommandOutput> output = FailureHandler.outputOf(verb);
    if (output.isEmpty()) {
      return;
    }
    Object given = verb.getParseResult().<Object>matchedOptionValue("--budget-seconds", "");
    Object value = given instanceof Optional<?> optional ? optional.orElse(null) : given;
    if (value instanceof Long seconds && seconds > 0) {
      output.get().phases().setTimeLimit(Duration.ofSeconds(seconds));
      output.get().phases().begin("the input was read");
    }
    main.outputListener.accept(output.get());
  }

  /** Selects the TLC to use, and rejects unusable jars before the verb starts. */
  private static void chooseTlc(ParseResult parsed) {
    Main main = parsed.commandSpec().commandLine().getCommand();
    try {
      Tlc.use(main.tlc == null ? Tlc.current() : Tlc.in(main.tlc));
    } catch (IllegalArgumentException e) {
      throw badInput(parsed, (main.tlc == null ? "" : "--tlc: ") + e.getMessage());
    }
  }

  /** Rejects an unknown default engine before the verb starts. */
  private static void checkEngine(ParseResult parsed) {
    try {
      Engine.defaultEngine();
    } catch (IllegalArgumentException e) {
      throw badInput(parsed, String.valueOf(e.getMessage()));
    }
  }

  private static CommandLine.ExecutionException badInput(ParseResult parsed, String message) {
    return new CommandLine.ExecutionException(
        parsed.asCommandLineList().getLast(), message, InputException.of(message));
  }

  private static PrintWriter writer(OutputStream output) {
    // Use UTF-8 in every locale. The output of a container with the C locale is read elsewhere.
    return new PrintWriter(new OutputStreamWriter(output, StandardCharsets.UTF_8));
  }

  /**
   * Creates the objects that need constructor arguments: each {@link CommandOutput} gets the
   * terminal, {@code warm} gets a way to run the other verbs, and the site gets their help.
   */
  private record Factory(TerminalInfo terminal) implements IFactory {

    @Override
    public <K> K create(Class<K> type) throws Exception {
      if (type == WarmCommand.class) {
        return type.cast(new WarmCommand(Main::run));
      }
      if (type == SiteCommand.class) {
        return type.cast(new SiteCommand(OptionsPage::documents));
      }
      if (type == ExploreCommand.class) {
        return type.cast(new ExploreCommand(OptionsPage::documents));
      }
      return type == CommandOutput.class
          ? type.cast(new CommandOutput(terminal))
          : CommandLine.defaultFactory().create(type);
    }
  }

  /** Reads the versions from the manifest and from TLC. */
  static final class Version implements IVersionProvider {

    static String ofLockstep() {
      return Optional.ofNullable(Main.class.getPackage().getImplementationVersion())
          .orElse("(not packaged)");
    }

    @Override
    public String[] getVersion() {
      return new String[] {
        "lockstep " + ofLockstep() + ", commit " + Revision.commit(9).orElse("unknown"),
        "TLC " + TlcVersion.text(),
        "Java " + Runtime.version()
      };
    }
  }
}
