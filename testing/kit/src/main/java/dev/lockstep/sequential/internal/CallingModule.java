package dev.lockstep.sequential.internal;

import dev.lockstep.history.Operation;
import dev.lockstep.history.internal.input.History;
import dev.lockstep.history.internal.input.HistoryException;
import dev.lockstep.history.internal.input.Place;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.spec.Configuration;
import dev.lockstep.tlc.internal.spec.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Generates a TLA+ module that extends the user's module. An additional variable holds one
 * operation, and the next-state relation of the generated module performs only that operation. The
 * user's module therefore needs no next-state relation of its own, and no finite sets of arguments.
 */
final class CallingModule {

  /**
   * The name of the additional variable. It holds a pair of the operation's function, which is
   * empty for an internal step, and the operation's record.
   */
  static final String CALL = "lockstepCall";

  static final String RESULT = "result";

  private static final String INTERNAL = "Internal";
  private static final String NAME = "LockstepCalls";
  private static final String HINT = "docs/reference/history-models.md shows what a module needs.";
  private static final Pattern FUNCTION = Pattern.compile("[A-Za-z][\\w-]*");
  private static final Pattern WORD_START = Pattern.compile("(?:^|[-_])(\\w)");

  /** Names that a module which extends Sequences cannot define. */
  private static final Set<String> RESERVED_NAMES = Set.of("Append", "Head", "Len", "Seq", "Tail");

  private static final String HEAD =
      """
      ---- MODULE LockstepCalls ----
      EXTENDS %s
      CONSTANT LockstepNil
      VARIABLE lockstepCall
      LockstepInit == lockstepCall = <<"", LockstepNil>> /\\ %s
      LockstepNext ==
      """;

  /**
   * The template for one action. Each action has its own line, so that the line number of an error
   * identifies the missing action. It uses IF because in a conjunction the engine would evaluate
   * the action's quantifiers for the calls of all other actions too.
   */
  private static final String BRANCH =
      "  \\/ IF lockstepCall[1] = \"%1$s\" THEN %2$s /\\ UNCHANGED lockstepCall ELSE FALSE\n";

  private final SpecSource source;
  private final History history;
  private final Path folder;

  /** The first operation of each function. */
  private final List<Operation> callers;

  private CallingModule(SpecSource source, History history, Path folder) {
    this.source = source;
    this.history = history;
    this.folder = folder;
    Map<String, Operation> first = new LinkedHashMap<>();
    history.operations().forEach(operation -> first.putIfAbsent(operation.function(), operation));
    callers = List.copyOf(first.values());
  }

  /** Writes the module for the operations of a history into a folder, and loads it. */
  static Spec load(SpecSource source, History history, Path folder)
      throws SpecException, HistoryException, IOException {
    return new CallingModule(source, history, folder).load(INTERNAL);
  }

  /** Returns whether a module loads without its next-state relation, and has {@code result}. */
  static boolean declaresResult(SpecSource source) throws IOException {
    try (TemporaryDirectory folder = TemporaryDirectory.create("lockstep-history");
        Spec spec = load(source, History.of(source.module(), List.of()), folder.path())) {
      return spec.variables().contains(RESULT);
    } catch (SpecException | HistoryException e) {
      return false;
    }
  }

  private Spec load(String internal) throws SpecException, HistoryException, IOException {
    Configuration configuration =
        Configuration.of(source).withConstants(Map.of("LockstepNil", LoggedValues.NIL));
    String init = configuration.names("INIT").stream().findFirst().orElse("Init");
    StringBuilder text = new StringBuilder(HEAD.formatted(source.module(), init));
    for (Operation caller : callers) {
      if (!FUNCTION.matcher(caller.function()).matches()) {
        throw invalidOperation(
            caller, "'" + caller.function() + "' cannot be the name of an action");
      }
      text.append(BRANCH.formatted(caller.function(), action(caller) + "(lockstepCall[2])"));
    }
    text.append(BRANCH.formatted("", internal)).append("====\n");
    Files.writeString(folder.resolve(NAME + ".tla"), text);
    List<Path> directories =
        Stream.concat(Stream.of(folder), source.directories().stream()).toList();
    String config = configuration.constantsText() + "INIT LockstepInit\nNEXT LockstepNext\n";
    try {
      return Spec.load(new SpecSource(NAME, directories, source.configName(), config));
    } catch (SpecException e) {
      String message = String.valueOf(e.getMessage()).replace(NAME, source.module());
      if (!e.file().endsWith(NAME + ".tla")) {
        throw new SpecException(e.file(), e.line(), e.column(), message, e);
      }
      int branch = e.line() - (int) HEAD.lines().count() - 1;
      if (branch >= 0 && branch < callers.size()) {
        Operation caller = callers.get(branch);
        throw invalidOperation(
            caller,
            "module %s has no action %s(op) for the operation '%s'"
                .formatted(source.module(), action(caller), caller.function()));
      }

      if (branch == callers.size()
          && internal.equals(INTERNAL)
          && message.contains("Unknown operator")) {
        return load("FALSE");
      }
      throw invalidModule(source, message);
    }
  }

  /** Returns the exception for a module that does not describe a sequential object. */
  static SpecException invalidModule(SpecSource source, String problem) {
    Path file = source.directories().getFirst().resolve(source.module() + ".tla");
    return new SpecException(file.toString(), 0, 0, problem + "\n  " + HINT, null);
  }

  /**
   * Returns the message of an evaluation error, with its position if that is in the user's files.
   */
  static String problem(SpecException error) {
    String message =
        String.valueOf(error.getMessage())
            .replace("cannot evaluate LockstepNext: ", "")
            .replace("LockstepNext", "its action");
    return error.line() == 0 || error.file().endsWith(NAME + ".tla")
        ? message
        : message + " (" + error.file() + ", line " + error.line() + ")";
  }

  /**
   * Returns the name of an operation's action, for example {@code KeepAlive} for {@code
   * keep-alive}.
   */
  private static String action(Operation operation) {
    String name =
        WORD_START
            .matcher(operation.function())
            .replaceAll(start -> start.group(1).toUpperCase(Locale.ROOT));
    return RESERVED_NAMES.contains(name) ? name + "Op" : name;
  }

  private HistoryException invalidOperation(Operation operation, String problem) {
    return Place.ofInvocation(operation).problem(history.name(), problem, HINT);
  }
}
