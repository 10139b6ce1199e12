package dev.lockstep.testbed;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lockstep.scheduler.internal.run.Event;
import dev.lockstep.scheduler.internal.runtime.Simulation;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Follows what the processes print and log. A line enters the log for the spec at the moment at
 * which it is written, so that log has the true order, and no power failure shortens it.
 */
final class HostLogs {

  private static final Pattern HEADER = Pattern.compile("\\s*\\{\\s*\"lockstep-trace\"\\s*:");
  private static final Pattern CALL_ID = Pattern.compile("^(\\{\"(?:begin|end)\":)(\\d+)(?=[,}])");
  private static final LastEvent NO_EVENT = new LastEvent(List.of(), -1, () -> false);
  private static final int LAST_LINES = 4;
  private static final int TOP_FRAMES = 6;
  private static final int MAX_SHOWN_CHARS = 200;

  /**
   * The lines of a process's last events, before each of which it had sent data {@code sends}
   * times.
   */
  private record LastEvent(List<Integer> lines, long sends, BooleanSupplier isThreadBusy) {}

  /** Splits the bytes that are written to a file into lines. */
  private final class WatchedFile implements Consumer<byte[]> {
    final Host host;
    final boolean isTrace;
    final ByteArrayOutputStream line = new ByteArrayOutputStream();
    final Path path;
    boolean hasHeader;

    WatchedFile(Host host, Path path, boolean isTrace) {
      this.path = path;
      this.host = host;
      this.isTrace = isTrace;
    }

    @Override
    public void accept(byte[] bytes) {
      int events = run.messages.size();
      for (byte next : bytes) {
        if (next == '\n') {
          endLine();
        } else {
          line.write(next);
        }
      }
      if (isShuttingDown()) {
        // A shutdown may log steps of its own, but only a buffer writes several at once.
        noteUnflushed(host.name(), run.messages.size() - events - 1);
      }
    }

    void endLine() {
      String text = line.toString(UTF_8).replace("\uFEFF", "").stripTrailing();
      line.reset();
      if (!text.isEmpty() && isTrace) {
        hasHeader |= HEADER.matcher(text).lookingAt();
        trace(host, text);
      } else if (!text.isEmpty()) {
        Simulation.report(Event.Kind.OUTPUT, host.name(), text);
      }
    }
  }

  private final HostRun run;
  private final Map<String, Host> hosts = new LinkedHashMap<>();
  private final List<WatchedFile> files = new ArrayList<>();
  private final Set<String> nodesWithEvents = new HashSet<>();
  private final Set<String> nodesWithCalls = new HashSet<>();

  /** The last event of each process that is alive. */
  private final Map<String, LastEvent> lastEvents = new HashMap<>();

  /** The nodes that are shutting down, each with its number of sends at the log's last line. */
  private final Map<String, Long> stopping = new LinkedHashMap<>();

  private final List<LogGaps.Crash> crashes = new ArrayList<>();
  private final Set<String> doubts = new LinkedHashSet<>();
  private final Map<String, LogGaps.Silence> silences = new LinkedHashMap<>();
  private Optional<String> leader = Optional.empty();
  private String header = "";
  private final Map<Integer, String> authors = new HashMap<>();
  private int shutdownLine = Integer.MAX_VALUE;

  HostLogs(HostRun run) {
    this.run = run;
  }

  void add(Host host) {
    hosts.put(host.name(), host);
  }

  /** Returns the receiver of all that is written to a log file. */
  Consumer<byte[]> watch(Host host, Path file, boolean isTrace) {
    files.add(new WatchedFile(host, file, isTrace));
    return files.getLast();
  }

  /** Takes a line of a process's output. */
  void onOutput(String node, String line) {
    Host host = hosts.get(node);
    if (host != null && matches(host.leaderLine, line)) {
      leader = Optional.of(node);
      run.loop.execute(() -> {});
    }
    if (host != null && matches(host.traceLines, line)) {
      trace(host, line);
    }
  }

  /** Adds a line of the test bed to a node's output. */
  void onLifecycle(String node, String change) {
    Host host = hosts.get(node);
    if (host != null && matches(host.traceLines, "lockstep: " + change)) {
      append(host, "lockstep: " + change);
    }
  }

  /** Notes that a process has got SIGTERM. */
  void onTermination(String node) {
    stopping.put(node, run.sends(node));
  }

  /** Ends the unfinished lines of a process's files, and notes where its end lies in the log. */
  void onCrash(String node, String cause, boolean isBusy) {
    files.stream().filter(file -> file.host.name().equals(node)).forEach(WatchedFile::endLine);
    stopping.remove(node);
    LastEvent last = Objects.requireNonNullElse(lastEvents.remove(node), NO_EVENT);
    boolean hasSent = last.sends() != run.sends(node);
    boolean isInLastEvent = !hasSent && last.isThreadBusy().getAsBoolean();
    List<Integer> lines = last.lines();
    lines = hasSent && !lines.isEmpty() ? List.of(lines.getLast()) : lines;
    // A log of calls itself shows the steps that a crash has interrupted.
    if (!nodesWithCalls.contains(node)) {
      crashes.add(new LogGaps.Crash(node, run.messages.size(), lines, isBusy, isInLastEvent));
    }
    onLifecycle(node, cause);
  }

  /** Returns the number of lines in some texts that a node's {@link Host#traceLines} selects. */
  long countEvents(String node, Supplier<List<String>> texts) {
    Host host = hosts.get(node);
    Pattern events = host == null ? null : host.traceLines;
    return events == null
        ? 0
        : texts.get().stream().flatMap(String::lines).filter(events.asPredicate()).count();
  }

  void noteUnflushed(String node, long events) {
    if (events > 0) {
      doubt("a buffer of " + node + " still held events; make its logger flush each line");
    }
  }

  void beginShutdown() {
    shutdownLine = run.messages.size();
  }

  boolean isShuttingDown() {
    return shutdownLine != Integer.MAX_VALUE;
  }

  /** Notes a reason to believe that the log for the spec is incomplete. */
  void doubt(String reason) {
    doubts.add(reason);
  }

  /** Passes on the unfinished lines, and looks for nodes whose events are missing. */
  void close() throws Exception {
    for (WatchedFile file : files) {
      int events = run.messages.size();
      file.endLine();
      noteUnflushed(file.host.name(), run.messages.size() - events);
    }
    for (Host host : hosts.values()) {
      List<WatchedFile> own = files.stream().filter(file -> file.host.equals(host)).toList();
      boolean hasTraceFile = own.stream().anyMatch(file -> file.isTrace);
      boolean isSilent = !nodesWithEvents.contains(host.name());
      if (!hasTraceFile && (host.traceLines == null || !isSilent)) {
        continue;
      }
      List<WatchedFile> needed = own.stream().filter(file -> file.isTrace || isSilent).toList();
      boolean hasFiles =
          run.machine(host.name())
              .disk()
              .access(() -> needed.stream().allMatch(file -> Files.exists(file.path)));
      boolean canLog = host.mayBeSilent || own.stream().anyMatch(file -> file.hasHeader);
      if (isSilent || !hasFiles) {
        String text =
            hasTraceFile
                ? " has written nothing to the file of Host.traceFile"
                : " has logged no line that Host.traceLines selects";
        silences.put(host.name(), new LogGaps.Silence(host.name() + text, hasFiles && canLog));
      }
    }
  }

  LogGaps gaps() {
    return new LogGaps(
        List.copyOf(crashes),
        List.copyOf(doubts),
        new LinkedHashMap<>(silences),
        Map.copyOf(authors),
        shutdownLine);
  }

  boolean knowLeader() {
    return hosts.values().stream().anyMatch(host -> host.leaderLine != null);
  }

  Optional<String> leader() {
    return leader;
  }

  /** Returns whether a process has logged an event for the spec. */
  boolean hasRecorded() {
    return !nodesWithEvents.isEmpty();
  }

  /** Returns the last lines that the nodes have printed, each on a new and indented line. */
  String lastLines(List<String> nodes) {
    StringBuilder text = new StringBuilder();
    for (String node : nodes) {
      List<String> lines =
          Simulation.events().stream()
              .filter(event -> event.host().equals(node))
              .filter(event -> event.kind() != Event.Kind.START && event.kind() != Event.Kind.TRACE)
              .flatMap(event -> event.text().lines())
              .filter(line -> !line.isBlank() && !Character.isWhitespace(line.charAt(0)))
              .toList();
      for (String line : lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size())) {
        text.append("\n  " + node + " | ")
            .append(line, 0, Math.min(line.length(), MAX_SHOWN_CHARS));
      }
    }
    return text.toString();
  }

  /** Returns the top of the first stack trace that a node has printed, or an empty string. */
  String firstStackTrace() {
    for (String node : run.nodes()) {
      List<String> lines =
          Simulation.events().stream()
              .filter(event -> event.host().equals(node) && event.kind() == Event.Kind.OUTPUT)
              .map(Event::text)
              .toList();
      for (int i = 1; i < lines.size(); i++) {
        if (lines.get(i).startsWith("\tat ")) {
          StringBuilder text = new StringBuilder("\n  the first stack trace of " + node + ": ");
          text.append(lines.get(i - 1));
          lines.subList(i, lines.size()).stream()
              .takeWhile(line -> line.startsWith("\tat "))
              .limit(TOP_FRAMES)
              .forEach(frame -> text.append("\n    " + frame.strip()));
          return text.toString();
        }
      }
    }
    return "";
  }

  private void trace(Host host, String line) {
    if (HEADER.matcher(line).lookingAt()) {
      takeHeader(host, line);
      return;
    }
    // Each recorder numbers its own calls.
    Matcher call = CALL_ID.matcher(line);
    boolean isCall = !header.isEmpty() && call.lookingAt();
    if (isCall) {
      nodesWithCalls.add(host.name());
    }
    append(host, isCall ? call.replaceFirst("$1\"" + host.name() + "-$2\"") : line);
    nodesWithEvents.add(host.name());
    authors.put(run.messages.size(), host.name());
    LastEvent last = lastEvents.getOrDefault(host.name(), NO_EVENT);
    long sends = run.sends(host.name());
    List<Integer> lines = last.sends() == sends ? last.lines() : new ArrayList<>();
    lines.add(run.messages.size());
    lastEvents.put(host.name(), new LastEvent(lines, sends, Simulation.staysBusy()));
  }

  private void append(Host host, String line) {
    if (run.messages.size() == 0) {
      run.messages.append(run.settings.header());
    }
    stopping.replaceAll(
        (node, sends) -> {
          // A shutdown hook may have closed the logger of a process that still acts.
          if (!node.equals(host.name()) && sends != run.sends(node)) {
            crashes.add(new LogGaps.Crash(node, run.messages.size(), List.of(), false, false));
          }
          return run.sends(node);
        });
    boolean needsName = run.settings.hasMapping() && header.isEmpty();
    run.messages.append(List.of(needsName ? host.name() + " | " + line : line));
    Simulation.report(
        Event.Kind.TRACE,
        host.name(),
        line + " " + Timeline.Mark.ofMessage(run.messages.size()).text());
  }

  /** Keeps the first of the recorders' headers, because each further one would begin a new run. */
  private void takeHeader(Host host, String line) {
    if (run.options.hasConstants) {
      run.abort("the log of " + host.name() + " has a header, which must set the constants itself");
    } else if (run.messages.size() == 0) {
      header = line;
      run.messages.append(List.of(line));
    } else if (!line.equals(header)) {
      run.abort(
          "all processes must begin their logs with the same header, but that of %s is %s"
              .formatted(host.name(), line));
    }
  }

  private static boolean matches(@Nullable Pattern pattern, String line) {
    return pattern != null && pattern.matcher(line).find();
  }
}
