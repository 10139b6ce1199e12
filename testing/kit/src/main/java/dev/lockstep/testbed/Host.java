package dev.lockstep.testbed;

import java.io.File;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The description of a simulated machine and of the process that it runs, for {@link
 * TestBed#hosts}. Other hosts reach it by its {@link #name}. File names are relative to its {@link
 * #folder}, and a method throws {@link IllegalArgumentException} for a name outside it or for a
 * malformed regular expression. This class is not thread-safe.
 */
public final class Host implements Serializable {

  private static final long serialVersionUID = 1L;

  /** Describes each host of a role before each run. Its captured values must be serializable. */
  @FunctionalInterface
  public interface Setup extends Serializable {
    /** Calls {@link Host#main} or {@link Host#start}, and any other methods of the host. */
    void describe(Host host) throws Exception;
  }

  /** The code that starts a process. The values that it captures must be serializable. */
  @FunctionalInterface
  public interface Program extends Serializable {
    /** Does what a {@code main} method would. It may return, or block for ever. */
    void run() throws Exception;
  }

  private final String name;
  private final int number;
  private final ArrayList<String> peers;
  private final String folder;

  final LinkedHashMap<String, String> files = new LinkedHashMap<>();
  final LinkedHashMap<String, String> properties = new LinkedHashMap<>();
  final LinkedHashMap<String, String> environment = new LinkedHashMap<>();
  final ArrayList<String> command = new ArrayList<>();
  final ArrayList<String> classPath = new ArrayList<>();

  /** The watched files, each with whether all of its lines are events of the spec. */
  final LinkedHashMap<String, Boolean> logs = new LinkedHashMap<>();

  /** A program may capture its host, and a cycle through a lambda cannot be deserialized. */
  transient @Nullable Program program;

  /** The changes of the releases that have not been installed yet. */
  final transient List<Setup> upgrades = new ArrayList<>();

  @Nullable String traceFolder;
  @Nullable Pattern leaderLine;
  @Nullable Pattern traceLines;
  boolean servesClients = true;
  boolean mayBeSilent;

  Host(String name, List<String> peers, Path folder) {
    this.name = name;
    number = peers.indexOf(name) + 1;
    this.peers = new ArrayList<>(peers);
    this.folder = folder.toString();
  }

  /** Returns the name of this host, such as {@code n1}. */
  public String name() {
    return name;
  }

  /** Returns the number of this host within its role, counted from 1. */
  public int number() {
    return number;
  }

  /** Returns the names of the hosts of the same role, including this one. */
  public List<String> peers() {
    return List.copyOf(peers);
  }

  /** Returns the folder that is this host's disk. It is deleted after the run. */
  public Path folder() {
    return Path.of(folder);
  }

  /** Returns the absolute path of a file in the folder. */
  public String path(String file) {
    Path path = folder().resolve(file).normalize();
    if (!path.startsWith(folder())) {
      throw new IllegalArgumentException(file + " is outside the folder of " + name);
    }
    return path.toString();
  }

  /** Puts a file in UTF-8 on the disk before the first start, and creates its parent folders. */
  public Host file(String file, String text) {
    files.put(path(file), text);
    return this;
  }

  /** Sets a system property of the process. */
  public Host property(String key, String value) {
    properties.put(key, value);
    return this;
  }

  /** Sets an environment variable of the process. */
  public Host environment(String key, String value) {
    environment.put(key, value);
    return this;
  }

  /** Starts the process, and each later one, by the {@code main} method of a class. */
  public Host main(Class<?> type, String... arguments) {
    return main(type.getName(), arguments);
  }

  /** Starts the process, and each later one, by the {@code main} method of the named class. */
  public Host main(String className, String... arguments) {
    program = null;
    command.clear();
    command.add(className);
    command.addAll(List.of(arguments));
    return this;
  }

  /** Starts the process, and each later one, by other code, which may use this description. */
  public Host start(Program program) {
    command.clear();
    this.program = program;
    return this;
  }

  /**
   * Gives the process jars and folders of the real machine that come before the test's class path.
   * A class that they lack still comes from the test's. As with {@code java -cp}, an argument may
   * list several entries, and {@code lib/*} stands for all jars in a folder. The arguments replace
   * earlier ones, so that a call without any returns to the test's classes.
   */
  public Host classPath(String... entries) {
    classPath.clear();
    for (String entry : entries) {
      classPath.addAll(List.of(entry.split(File.pathSeparator, -1)));
    }
    if (classPath.contains("")) {
      throw new IllegalArgumentException("the class path of " + name + " has an empty entry");
    }
    return this;
  }

  /**
   * Adds a later release. Its installation stops the process gracefully, lets {@code changes} alter
   * this description, such as the {@link #classPath}, a {@link #file} or the program, and starts
   * the process again. Random faults upgrade one host after the other. A further call adds the
   * release after that one, or a rollback.
   */
  public Host upgrade(Setup changes) {
    upgrades.add(changes);
    return this;
  }

  /** Declares that clients send no requests to this host, as to a store behind an application. */
  public Host withoutClients() {
    servesClients = false;
    return this;
  }

  /**
   * Declares that this traced host may take no step of the spec in a whole search, as a standby
   * may. Otherwise its silence counts as a missing logger, unless it has opened the recorder.
   */
  public Host mayBeSilent() {
    mayBeSilent = true;
    return this;
  }

  /** Treats the lines that are written to a file as output. No fault affects that file. */
  public Host logFile(String file) {
    logs.put(folder().resolve(file).normalize().toString(), false);
    return this;
  }

  /**
   * Aims some faults at the leader, which is the host that has last printed a line in which the
   * regular expression is found. A wrong expression does not affect the verdict.
   */
  public Host leaderLine(String regex) {
    leaderLine = Pattern.compile(regex);
    return this;
  }

  /**
   * Checks all lines that are written to a file, such as the recorder's log, against the spec of
   * {@link TestBed#messages}. No fault affects that file.
   */
  public Host traceFile(String file) {
    logs.put(folder().resolve(file).normalize().toString(), true);
    return this;
  }

  /**
   * Checks the logs in a folder against the spec of {@link TestBed#messages}, as {@code lockstep
   * validate --merge} does. The logs of all hosts are ordered by their own clocks, and not by the
   * time of writing. No fault affects that folder.
   */
  public Host traceFolder(String folder) {
    traceFolder = path(folder);
    return this;
  }

  /**
   * Checks the lines of output in which the regular expression is found against the spec of {@link
   * TestBed#messages}. The test bed adds the lines {@code lockstep: started}, {@code lockstep:
   * killed}, {@code lockstep: lost power} and {@code lockstep: exited} to the output.
   */
  public Host traceLines(String regex) {
    traceLines = Pattern.compile(regex);
    return this;
  }
}
