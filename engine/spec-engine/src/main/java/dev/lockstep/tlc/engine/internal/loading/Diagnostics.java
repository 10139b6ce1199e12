package dev.lockstep.tlc.engine.internal.loading;

import static dev.lockstep.tlc.internal.MessageText.collapseWhitespace;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.engine.internal.CheckSession;
import dev.lockstep.tlc.engine.internal.TlcCompatibility;
import dev.lockstep.tlc.engine.internal.TlcErrors;
import dev.lockstep.tlc.engine.internal.TlcNodes;
import dev.lockstep.tlc.engine.internal.syntax.AlgorithmMap;
import dev.lockstep.tlc.engine.internal.syntax.SourceText;
import dev.lockstep.tlc.internal.MessageText;
import dev.lockstep.tlc.internal.ThreadStacks;
import dev.lockstep.tlc.internal.failure.IntegerOverflowException;
import dev.lockstep.tlc.internal.failure.UnboundedQuantifierException;
import dev.lockstep.tlc.internal.settings.ErrorDescription;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tla2sany.drivers.FrontEndException;
import tla2sany.drivers.SANY;
import tla2sany.modanalyzer.SpecObj;
import tla2sany.parser.Token;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.StandardModules;
import tla2sany.st.Location;
import tlc2.output.EC;
import tlc2.tool.ConfigFileException;
import tlc2.tool.TLCState;
import tlc2.tool.impl.CallStackTool;
import tlc2.tool.impl.FastTool;
import tlc2.tool.impl.ModelConfig;
import tlc2.tool.impl.Tool;
import util.Assert.TLCRuntimeException;
import util.ToolIO;

/**
 * Converts TLC's errors in loading and evaluating a spec into readable exceptions with a source
 * position, and collects the warnings about the spec.
 */
public final class Diagnostics {

  /** Matches a source range such as {@code line 3, col 5 to line 3, col 9 of module M}. */
  private static final Pattern SPAN =
      Pattern.compile(
          "line (\\d+), col(?:umn)? (\\d+)(?: to line \\d+, col(?:umn)? \\d+)?"
              + "(?: of module (\\w+)| in (\\w+))?");

  private static final Pattern PARSING = Pattern.compile("(?m)^Parsing file (.*)$");
  private static final Pattern GRAMMAR =
      Pattern.compile(
          "(?s)Was expecting \"(.*?)\"\\s*\\nEncountered \"(.*?)\" at line (\\d+), column (\\d+)"
              + "(?: and token \"(.*?)\")?");
  private static final Pattern OTHER_GRAMMAR =
      Pattern.compile("(?s)\\*\\*\\*Parse Error\\*\\*\\*\\s*(.*?)\\s*Residual stack trace");
  private static final Pattern LEXICAL =
      Pattern.compile("Lexical error at line (\\d+), column (\\d+)\\.\\s*Encountered: ([^\\n]*)");
  private static final Pattern NO_SUCH_MODULE =
      Pattern.compile(
          "Cannot find source file for module (\\S*[^\\s.])(?: imported in module (\\w+))?");
  private static final Pattern CALL_STACK_POSITION =
      Pattern.compile("(?i)line (\\d+), column (\\d+) to line \\d+, column \\d+ in (\\w+)");
  private static final Pattern OVERRIDDEN =
      Pattern.compile(
          "Attempted to apply the operator overridden by the Java method .*?tlc2\\.module\\."
              + "(\\w+)\\.(\\w+)\\(.*?\\), but it produced the following error: (.*)");
  private static final Pattern CAST =
      Pattern.compile("Cannot cast (?:[\\w.]+\\.)?(\\w+) to (?:[\\w.]+\\.)?(\\w+)");
  private static final Map<String, String> TYPE_DESCRIPTIONS =
      Map.of(
          "IntValue", "an integer",
          "StringValue", "a string",
          "BoolValue", "TRUE or FALSE",
          "SetEnumValue", "a set",
          "IntervalValue", "a set of integers",
          "TupleValue", "a sequence",
          "RecordValue", "a record",
          "FcnRcdValue", "a function",
          "ModelValue", "a model value");

  private static final Pattern PLUSCAL_POSITION =
      Pattern.compile("(?:at )?line (\\d+), column (\\d+)\\.?");
  private final SpecSource source;
  private final ModuleResolver resolver;
  private final ConfigErrors config;
  private final Set<Diagnostic> warnings = Collections.synchronizedSet(new LinkedHashSet<>());

  private volatile List<UnchangedConflicts.Conflict> conflicts = List.of();

  public Diagnostics(SpecSource source, ModuleResolver resolver) {
    this.source = source;
    this.resolver = resolver;
    this.config = new ConfigErrors(source);
  }

  /** Returns a stream for TLC's output, whose warnings are recorded here. */
  public TlcWarnings outputOfTlc() {
    return new TlcWarnings(this::warn, this::confirmConflicts);
  }

  /** The evaluator has seen a lost step, which confirms a conflict that depends on a branch. */
  private void confirmConflicts(String variable) {
    conflicts.stream()
        .filter(conflict -> conflict.variable().equals(variable))
        .forEach(conflict -> warn(conflict.doubt()));
  }

  /** Records a warning about a spec or configuration that TLC accepts. */
  public void warn(Diagnostic warning) {
    // The constraints that implement _POSSIBLE exclude no state, so they need no warning.
    boolean applies = !warning.is(ResultCode.LIVENESS_WITH_CONSTRAINTS) || config.hasConstraints();
    boolean isRepeated =
        warning.is(ResultCode.UNCHANGED_SELECTS_STEPS)
            && codedWarnings().stream()
                .anyMatch(one -> one.is(ResultCode.UNCHANGED_VARIABLE_CHANGED));
    if (applies && !isRepeated && warnings.add(warning)) {
      CheckSession.request().listener().warned(warning);
    }
  }

  /** Returns the texts of the recorded warnings. */
  public List<String> warnings() {
    return Diagnostic.texts(codedWarnings());
  }

  /** Returns the recorded warnings, without duplicates. */
  public List<Diagnostic> codedWarnings() {
    synchronized (warnings) {
      return List.copyOf(warnings);
    }
  }

  /** Returns the files of the spec's own modules. */
  public List<Path> modules() {
    return resolver.modules();
  }

  /**
   * Returns the files of the spec's own modules, and of the bundled modules that a plain TLC lacks.
   */
  public List<Path> modulesForAnyTlc() {
    return Stream.concat(modules().stream(), resolver.bundledModules().stream()).toList();
  }

  /** Returns the file of one of the spec's own modules, or empty for a standard module. */
  public Optional<Path> moduleFile(String module) {
    return resolver.moduleFile(module);
  }

  // ---- The configuration

  public void checkConfig() throws SpecException {
    config.check();
    config.warnings().forEach(this::warn);
  }

  /** Warns of the values that the configuration gives to names which the spec lacks. */
  public void warnOfUnusedAssignments(ModuleNode root, ModelConfig parsed) {
    UnusedAssignments.of(source, root, parsed, resolver).forEach(this::warn);
  }

  /**
   * Warns of the misspelt strings in the formulas of the configuration, and in other statements.
   */
  public void warnOfMisspeltStrings(
      ModuleNode root, ModelConfig parsed, List<? extends SemanticNode> statements) {
    MisspeltStrings.in(root, statements, source.config(), parsed, resolver).forEach(this::warn);
  }

  /** Returns the error for a name in a section of the configuration that Lockstep reads itself. */
  public static SpecException undefinedName(SpecSource source, Token name, String message) {
    announce(EC.TLC_CONFIG_SPECIFIED_NOT_DEFINED);
    return new SpecException(source.configName(), name.beginLine, name.beginColumn, message, null);
  }

  /** Tells the listener the code that TLC has for an error that Lockstep is about to throw. */
  private static void announce(int code) {
    CheckSession.request().listener().failed(new ErrorDescription(code, Optional.empty()));
  }

  // ---- Loading

  /** Records the warnings about how the files were read, such as a guessed encoding. */
  public void recordLoadWarnings() {
    resolver.warnings().forEach(this::warn);
    List<String> written = resolver.notInJava();
    if (!written.isEmpty()) {
      warn(
          ResultCode.UNUSED_JAVA_OVERRIDE.with(
              "the operators of %s are evaluated as they are written in TLA+: their classes on the path need another version of TLC, or libraries that are not there"
                  .formatted(String.join(", ", written))));
    }
  }

  /** Warns of each action that gives a value to a variable which it declares unchanged. */
  public void warnOfUnchangedConflicts(FastTool tool) {
    List<UnchangedConflicts.Conflict> found = UnchangedConflicts.in(tool);
    found.forEach(conflict -> warn(conflict.warning()));
    conflicts = found;
  }

  /**
   * Warns of each invariant of the configuration that depends on no variable. TLC evaluates such a
   * definition once while it loads the spec, and leaves it out of the search if it is true.
   */
  public void warnOfConstantInvariants(FastTool tool) {
    List<String> searched = List.of(tool.getInvNames());
    for (String name : TlcNodes.toList(tool.getModelConfig().getInvariants(), String.class)) {
      if (!searched.contains(name)) {
        warn(TlcWarnings.constantInvariant(name));
      }
    }
  }

  public SpecException ofLoading(Throwable failure) {
    for (Map.Entry<Path, PlusCalTranslation.Translation> algorithm :
        resolver.translated().entrySet()) {
      Optional<String> errors = algorithm.getValue().errors();
      if (errors.isPresent()) {
        announce(EC.TLC_PARSING_FAILED);
        return ofAlgorithm(algorithm.getKey(), algorithm.getValue(), errors.get(), failure);
      }
    }
    return ofTlcFailure(failure);
  }

  private static SpecException ofAlgorithm(
      Path module, PlusCalTranslation.Translation algorithm, String errors, Throwable failure) {
    Matcher position = PLUSCAL_POSITION.matcher(errors);
    boolean hasPosition = position.find();
    String before =
        algorithm
            .text()
            .substring(0, PlusCalTranslation.findUntranslated(algorithm.text()).orElse(0));
    return new SpecException(
        module.toString(),
        hasPosition
            ? Integer.parseInt(position.group(1))
            : 1 + (int) before.chars().filter(character -> character == '\n').count(),
        hasPosition
            ? Integer.parseInt(position.group(2))
            : before.length() - before.lastIndexOf('\n'),
        "the PlusCal algorithm cannot be translated: "
            + collapseWhitespace(
                    PLUSCAL_POSITION
                        .matcher(errors)
                        .replaceAll("")
                        .replace("Unrecoverable error:", ""))
                .replaceFirst("^-- ", ""),
        failure);
  }

  private SpecException ofTlcFailure(Throwable failure) {
    if (failure instanceof ConfigFileException exception) {
      return config.ofParsing(exception);
    }
    if (failure instanceof FrontEndException) {
      return ofParsing(failure);
    }
    if (failure instanceof TLCRuntimeException exception) {
      if (exception.errorCode == EC.TLC_PARSING_FAILED
          || exception.errorCode == EC.TLC_PARSING_FAILED2) {
        return ofParsing(exception);
      }
      CheckSession.request()
          .listener()
          .failed(
              new ErrorDescription(
                  exception.errorCode, Optional.of(String.valueOf(exception.getMessage()))));
      Optional<SpecException> known = config.ofTlc(exception);
      if (known.isPresent()) {
        return known.get();
      }
    }
    if (failure instanceof StackOverflowError) {
      return new SpecException(
          source.module(), 0, 0, "a definition is nested or recursive without end", failure);
    }
    if (failure instanceof NumberFormatException exception) {
      return config.tooLarge(exception);
    }
    return withPosition("cannot load module " + source.module(), failure);
  }

  // ---- Parsing

  /**
   * Parses the spec again to obtain the parser's errors, because TLC reports only that parsing
   * failed.
   */
  private SpecException ofParsing(Throwable failure) {
    SpecObj spec = new SpecObj(source.module(), resolver);
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    try (PrintStream listening = new PrintStream(output, true, StandardCharsets.UTF_8)) {
      ToolIO.out = listening;
      SANY.frontEndMain(spec, source.module(), listening);
    } catch (FrontEndException | RuntimeException e) {
      failure.addSuppressed(e);
    }
    CheckSession.request().listener().parsingFailed(output.toString(StandardCharsets.UTF_8));
    List<String> errors = TlcCompatibility.parserErrors(spec);
    SpecException unreadable = ofGrammar(output.toString(StandardCharsets.UTF_8), failure);
    if (unreadable != null) {
      return unreadable;
    }
    if (errors.isEmpty()) {
      return notAModule(output.toString(StandardCharsets.UTF_8), failure);
    }
    return ofParser(errors.getFirst(), errors.size() - 1, failure);
  }

  /**
   * Extracts a syntax error from the parser's output, or returns null. The parser prints such
   * errors but does not keep them as objects.
   */
  private @Nullable SpecException ofGrammar(String output, Throwable failure) {
    String file = resolver.fileOf(lastParsedModule(output));
    Matcher expected = GRAMMAR.matcher(output);
    if (expected.find()) {
      if (expected.group(1).startsWith("---- MODULE") && expected.group(2).equals("<EOF>")) {
        return notAModule(output, failure);
      }
      return new SpecException(
          file,
          Integer.parseInt(expected.group(3)),
          Integer.parseInt(expected.group(4)),
          "the module does not parse: found %s after \"%s\", where %s was expected"
              .formatted(
                  expected.group(2).equals("<EOF>")
                      ? "the end of the file"
                      : '"' + expected.group(2) + '"',
                  expected.group(5),
                  collapseWhitespace(expected.group(1))),
          failure);
    }
    Matcher lexical = LEXICAL.matcher(output);
    if (lexical.find()) {
      return new SpecException(
          file,
          Integer.parseInt(lexical.group(1)),
          Integer.parseInt(lexical.group(2)),
          "the module does not parse: no TLA+ token starts here; encountered "
              + collapseWhitespace(lexical.group(3)),
          failure);
    }
    Matcher other = OTHER_GRAMMAR.matcher(output);
    if (other.find()) {
      Matcher position = SPAN.matcher(other.group(1));
      boolean hasPosition = position.find();
      return new SpecException(
          file,
          hasPosition ? Integer.parseInt(position.group(1)) : 0,
          hasPosition ? Integer.parseInt(position.group(2)) : 0,
          "the module does not parse: "
              + collapseWhitespace(other.group(1).replaceAll(" in block " + SPAN.pattern(), "")),
          failure);
    }
    return null;
  }

  /** Returns the module that the parser read last. It may have read a copy of the user's file. */
  private String lastParsedModule(String output) {
    String module = source.module();
    Matcher parsing = PARSING.matcher(output);
    while (parsing.find()) {
      module = String.valueOf(Path.of(parsing.group(1)).getFileName()).replaceFirst("\\.tla$", "");
    }
    return module;
  }

  private SpecException ofParser(String error, int more, Throwable failure) {
    Matcher missing = NO_SUCH_MODULE.matcher(error);
    if (missing.find()) {
      return noSuchModule(missing.group(1), missing.group(2), failure);
    }
    Matcher position = SPAN.matcher(error);
    boolean hasPosition = position.lookingAt();
    String module = hasPosition && position.group(3) != null ? position.group(3) : source.module();
    String reason = error.substring(error.indexOf("\n\n") + 1);
    String others =
        more == 0
            ? ""
            : more == 1 ? " (and one more error)" : " (and %d more errors)".formatted(more);
    return new SpecException(
        resolver.fileOf(module),
        hasPosition ? Integer.parseInt(position.group(1)) : 0,
        hasPosition ? Integer.parseInt(position.group(2)) : 0,
        collapseWhitespace(reason).replace('`', '\'') + others + stubLibraryHint(reason),
        failure);
  }

  /**
   * Returns a hint for an unknown operator, which may belong to a library of which Lockstep bundles
   * only the names of the theorems.
   */
  private String stubLibraryHint(String reason) {
    return reason.contains("Unknown operator") && !resolver.stubModules().isEmpty()
        ? "; Lockstep has only the names of the theorems of %s: for anything else, name the library with --path"
            .formatted(String.join(", ", resolver.stubModules()))
        : "";
  }

  private SpecException noSuchModule(String wanted, String importer, Throwable failure) {
    String file = resolver.fileOf(importer);
    if (wanted.equals(source.module())) {
      return new SpecException(
          source.module() + ".tla",
          0,
          0,
          "there is no module %s in %s".formatted(wanted, resolver.getFullPath()),
          failure);
    }
    int line = 0;
    int column = 0;
    try {
      String[] lines = SpecSource.text(Path.of(file)).split("\\R", -1);
      Pattern word = Pattern.compile("\\b" + Pattern.quote(wanted) + "\\b");
      for (int i = 0; i < lines.length && line == 0; i++) {
        Matcher mention = word.matcher(lines[i]);
        if (mention.find()) {
          line = i + 1;
          column = mention.start() + 1;
        }
      }
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
    return new SpecException(
        file,
        line,
        column,
        "module %s needs module %s, but there is no %s.tla in %s, and it is not a standard module; %s"
            .formatted(
                importer, wanted, wanted, resolver.getFullPath(), InstallationHints.advice(wanted)),
        failure);
  }

  /**
   * Returns the error for the case that the last file that the parser read has no module header.
   */
  private SpecException notAModule(String output, Throwable failure) {
    String module = lastParsedModule(output);
    return new SpecException(
        resolver.fileOf(module),
        1,
        1,
        "this is not a TLA+ module: it does not start with ---- MODULE %s ----".formatted(module),
        failure);
  }

  // ---- Evaluation

  /** Checks that the assumptions hold for the constants of the configuration. */
  public void checkAssumptions(FastTool tool) throws SpecException {
    Optional<ExprNode> assumption = falseAssumption(tool, each -> false);
    if (assumption.isPresent()) {
      throw errorAt(
          assumption.get().getLocation(),
          "the assumption %s is false for the constants in %s"
              .formatted(SourceText.of(assumption.get()), source.configName()));
    }
  }

  /** Returns the first assumption that is false. Axioms are not evaluated. */
  public Optional<ExprNode> falseAssumption(FastTool tool, Predicate<ExprNode> isConfirmed)
      throws SpecException {
    ExprNode[] assumptions = tool.getAssumptions();
    for (int i = 0; i < assumptions.length; i++) {
      ExprNode assumption = assumptions[i];
      Supplier<String> subject = () -> "the assumption " + SourceText.of(assumption);
      if (!tool.getAssumptionIsAxiom()[i]
          && !isConfirmed.test(assumption)
          && !evaluate(tool, subject, tlc -> tlc.isValid(assumption))) {
        return Optional.of(assumption);
      }
    }
    return Optional.empty();
  }

  /** Checks that a spec with variables has a next-state relation. */
  public void checkNext(FastTool tool) throws SpecException {
    if (tool.getNextStateSpec() == null
        && tool.getSpecProcessor().getRootModule().getVariableDecls().length > 0) {
      announce(EC.TLC_STATES_AND_NO_NEXT_ACTION);
      throw config.errorAt(
          0,
          0,
          "%s names no next-state relation: add NEXT, or a SPECIFICATION with [][…]_vars"
              .formatted(source.configName()),
          null);
    }
  }

  public SpecException ofEvaluating(String subject, Throwable failure) {
    if (failure instanceof StackOverflowError) {
      return new SpecException(
          source.module(),
          0,
          0,
          "the evaluation of " + subject + " " + ThreadStacks.OVERFLOW,
          failure);
    }
    return classified(withPosition("cannot evaluate " + subject, failure), failure);
  }

  /**
   * An evaluation that has failed, and that can be repeated with a tool that records a call stack.
   */
  public interface Evaluation {
    void evaluate(CallStackTool tool);
  }

  /**
   * Returns the error for a failed evaluation. TLC reports the position only if it records a call
   * stack, so the evaluation is repeated with a tool that records one.
   */
  public SpecException ofEvaluating(
      String subject, Throwable failure, FastTool tool, Evaluation evaluation) {
    SpecException plain = ofEvaluating(subject, failure);
    if (failure instanceof StackOverflowError) {
      return plain;
    }
    CallStackTool traced = new CallStackTool(tool);
    try {
      evaluation.evaluate(traced);
    } catch (RuntimeException | StackOverflowError expected) {
      failure.addSuppressed(expected);
    }
    Matcher position = CALL_STACK_POSITION.matcher(String.valueOf(traced));
    String file = plain.file();
    int line = plain.line();
    int column = plain.column();
    while (position.find()) {
      if (!StandardModules.isDefinedInStandardModule(position.group(3))) {
        line = Integer.parseInt(position.group(1));
        column = Integer.parseInt(position.group(2));
        file = resolver.fileOf(position.group(3));
      }
    }
    return classified(
        new SpecException(file, line, column, String.valueOf(plain.getMessage()), failure),
        failure);
  }

  private static SpecException classified(SpecException error, Throwable failure) {
    if (TlcErrors.isIntegerOverflow(failure)
        || TlcErrors.isSetOverflow(String.valueOf(failure.getMessage()))) {
      return new IntegerOverflowException(error);
    }
    return TlcErrors.isUnboundedQuantifier(String.valueOf(failure.getMessage()))
        ? new UnboundedQuantifierException(error)
        : error;
  }

  public SpecException ofIncompleteState(String subject, TLCState state) {
    String missing =
        state.getUnassigned().stream()
            .map(variable -> variable.getName().toString())
            .collect(Collectors.joining(", "));
    return new SpecException(
        fileOf(source.module()), 0, 0, "%s gives no value to %s".formatted(subject, missing), null);
  }

  /** Returns the file of a module, or its name if it has none. */
  public String fileOf(String module) {
    return resolver.fileOf(module);
  }

  private SpecException withPosition(String subject, Throwable failure) {
    String output = failure.getMessage() == null ? failure.toString() : failure.getMessage();
    Matcher position = SPAN.matcher(MessageText.maskStrings(output));
    String file = fileOf(source.module());
    int line = 0;
    int column = 0;
    if (position.find()) {
      String module = position.group(3) == null ? position.group(4) : position.group(3);
      file = module == null ? file : resolver.fileOf(module);
      line = Integer.parseInt(position.group(1));
      column = Integer.parseInt(position.group(2));
      output = output.substring(0, position.start()) + output.substring(position.end());
    }
    String reason = withoutJavaNames(collapseWhitespace(output));
    return new SpecException(file, line, column, subject + ": " + reason, failure);
  }

  /**
   * Removes the Java names from TLC's message about an error in an operator that is implemented in
   * Java.
   */
  public static String withoutJavaNames(String output) {
    Matcher overridden = OVERRIDDEN.matcher(output);
    // TLC may first name the property that it was evaluating.
    return overridden.find()
        ? output.substring(0, overridden.start()) + describeOperatorError(overridden)
        : output;
  }

  private static String describeOperatorError(Matcher overridden) {
    if (overridden.group(1).equals("TLCGetSet") || overridden.group(2).matches("TLC[GS]et.*")) {
      // TLCSet looks for a model checker, and assumes that there is a simulator if it finds none.
      return overridden.group(3).contains("TLCGlobals.simulator")
          ? "the registers of TLCSet and TLCGet exist only in a check: use a spec without them"
          : overridden.group(3);
    }
    String operator = overridden.group(2) + " of module " + overridden.group(1);
    Matcher cast = CAST.matcher(overridden.group(3));
    return cast.matches()
        ? "%s needs %s, not %s"
            .formatted(operator, describeType(cast.group(2)), describeType(cast.group(1)))
        : operator + ": " + overridden.group(3);
  }

  private static String describeType(String type) {
    return TYPE_DESCRIPTIONS.getOrDefault(type, "a " + type.replace("Value", ""));
  }

  /**
   * Evaluates something with TLC. After a failure, it repeats the evaluation with a call stack to
   * find the place of the error.
   *
   * @param subject supplies the name of the evaluated formula for the error message
   */
  public <T> T evaluate(FastTool tool, Supplier<String> subject, Function<Tool, T> evaluation)
      throws SpecException {
    try {
      return evaluation.apply(tool);
    } catch (RuntimeException | StackOverflowError e) {
      throw ofEvaluating(
          subject.get(),
          e,
          tool,
          traced -> {
            var _ = evaluation.apply(traced);
          });
    }
  }

  /** Returns an error at the start of a location in a module. */
  public SpecException errorAt(Location at, String message) {
    Location location = AlgorithmMap.origin(at);
    return new SpecException(
        fileOf(location.source()), location.beginLine(), location.beginColumn(), message, null);
  }
}
