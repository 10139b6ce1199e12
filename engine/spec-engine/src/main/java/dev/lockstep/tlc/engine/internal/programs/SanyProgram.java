package dev.lockstep.tlc.engine.internal.programs;

import dev.lockstep.tlc.engine.internal.programs.ModuleParser.Depth;
import dev.lockstep.tlc.engine.internal.programs.ModuleParser.Parsed;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import pcal.Validator;
import pcal.Validator.ValidationResult;
import tla2sany.drivers.SANY;
import tla2sany.modanalyzer.ParseUnit;
import util.ToolIO;

/** The program {@code tla2sany.SANY}, with the options and exit codes of release 1.8. */
public final class SanyProgram {

  private static final int FAILURE = 255;
  private static final int SYNTAX_ERROR = 2;
  private static final int SEMANTIC_ERROR = 4;

  // The codes of the warnings in release 1.8. Lower codes belong to errors.
  private static final int AMBIGUOUS_EXTENDS = 4800;
  private static final int AMBIGUOUS_INSTANCE = 4801;
  private static final int FIELD_NAME = 4802;
  private static final int BOTH_CHANGED = 4803;
  private static final int ALGORITHM_CHANGED = 4804;
  private static final int TRANSLATION_CHANGED = 4805;
  private static final int FIRST_CODE = 4000;

  private static final String USAGE =
      """
      Usage: java -cp tla2tools.jar tla2sany.SANY [OPTION...] FILE...
      Parses TLA+ modules, and checks their names and levels.
        -s                       check only the syntax
        -l                       do not check the levels
        -error-codes             exit with 4 after a semantic error, instead of 0
        -suppressMessages CODES  do not print the warnings with these codes
        -messagesAsErrors CODES  treat the warnings with these codes as errors\
      """;

  private record Warning(int code, String text) {}

  private final PrintStream out = System.out;
  private final Set<Integer> suppressed = new HashSet<>();
  private final Set<Integer> asErrors = new HashSet<>();
  private boolean checksNames = true;
  private boolean checksLevels = true;
  private boolean hasErrorCodes;

  private SanyProgram() {}

  /** Runs the program and returns its exit code. */
  public static int run(List<String> arguments, List<Path> classPath) {
    return new SanyProgram().run(new ArrayDeque<>(arguments), classPath);
  }

  private int run(Deque<String> words, List<Path> classPath) {
    try {
      while (!words.isEmpty() && words.peek().startsWith("-")) {
        if (words.peek().equalsIgnoreCase("-help")) {
          out.println(USAGE);
          return 0;
        }
        readOption(words.pop(), words);
      }
      if (words.isEmpty()) {
        throw new IllegalArgumentException("name at least one module.\n" + USAGE);
      }
      if (!Collections.disjoint(suppressed, asErrors)) {
        throw new IllegalArgumentException("-suppressMessages and -messagesAsErrors share a code.");
      }
    } catch (IllegalArgumentException e) {
      out.println("Error: " + e.getMessage());
      return FAILURE;
    }
    for (String file : words) {
      int code = parse(file, classPath);
      if (code != 0) {
        return code;
      }
    }
    return 0;
  }

  private void readOption(String option, Deque<String> words) {
    switch (option.toLowerCase(Locale.ROOT)) {
      case "-s" -> checksNames = !checksNames;
      case "-l" -> checksLevels = !checksLevels;
      case "-error-codes" -> hasErrorCodes = true;
      // The bundled parser has neither a linter to turn off nor statistics.
      case "-g", "-stat" -> {}
      case "-suppressmessages" -> suppressed.addAll(codes(option, words, AMBIGUOUS_EXTENDS));
      case "-messagesaserrors" -> asErrors.addAll(codes(option, words, FIRST_CODE));
      case "-d" -> throw new IllegalArgumentException("Lockstep does not support the option -d.");
      default -> throw new IllegalArgumentException("unknown option " + option + ".\n" + USAGE);
    }
    if (asErrors.contains(FIELD_NAME)) {
      throw new IllegalArgumentException(
          "Lockstep does not support -messagesAsErrors "
              + FIELD_NAME
              + ", because it has no linter.");
    }
  }

  private static List<Integer> codes(String option, Deque<String> words, int lowest) {
    List<Integer> codes = new ArrayList<>();
    for (String word : (words.isEmpty() ? "" : words.pop()).split(",", -1)) {
      int code = word.strip().matches("[0-9]{4}") ? Integer.parseInt(word.strip()) : 0;
      if (code < lowest || code > TRANSLATION_CHANGED) {
        throw new IllegalArgumentException(
            "%s takes codes from %d to %d, separated by commas, but got '%s'."
                .formatted(option, lowest, TRANSLATION_CHANGED, word));
      }
      codes.add(code);
    }
    return codes;
  }

  private int parse(String file, List<Path> classPath) {
    out.println("\n****** SANY2 " + SANY.version + " (in Lockstep)\n");
    try (ModuleParser parser = new ModuleParser(file, ModuleParser.libraries(), classPath)) {
      if (!parser.exists()) {
        out.println("Cannot find the specified file " + file + ".");
        return FAILURE;
      }
      Parsed parsed =
          parser.parse(checksNames ? (checksLevels ? Depth.LEVELS : Depth.NAMES) : Depth.SYNTAX);
      out.print(parsed.syntaxOutput());
      if (!parsed.isComplete()) {
        out.print(parsed.semanticOutput());
        return FAILURE;
      }
      int code = report(file, parsed);
      return hasErrorCodes ? code : 0;
    } catch (IOException | InvalidPathException e) {
      out.println("Cannot parse " + file + ": " + e.getMessage());
      return FAILURE;
    }
  }

  /** Prints the warnings and semantic errors, and returns the exit code for them. */
  private int report(String file, Parsed parsed) throws IOException {
    boolean isOutdated =
        print(
            "Warnings (%d) during syntax parsing of " + file.replace("%", "%%") + ":",
            outdated(parsed));
    if (parsed.hasErrors()) {
      out.print(parsed.semanticOutput());
      return SEMANTIC_ERROR;
    }
    // The bundled parser prints warnings under the heading for errors, for which scripts search.
    parsed
        .semanticOutput()
        .lines()
        .filter(line -> line.startsWith("Semantic processing of module"))
        .forEach(out::println);
    List<Warning> warnings = new ArrayList<>();
    for (String text : parsed.warnings()) {
      warnings.add(
          new Warning(
              text.contains("conflicts with") ? AMBIGUOUS_EXTENDS : AMBIGUOUS_INSTANCE, text));
    }
    if (print("*** Warnings: %d", warnings)) {
      return SEMANTIC_ERROR;
    }
    return isOutdated ? SYNTAX_ERROR : 0;
  }

  /** Prints the warnings that are not suppressed, and returns whether one counts as an error. */
  private boolean print(String heading, List<Warning> warnings) {
    List<Warning> shown =
        warnings.stream().filter(each -> !suppressed.contains(each.code())).toList();
    if (!shown.isEmpty()) {
      out.println(heading.formatted(shown.size()) + "\n");
    }
    for (Warning warning : shown) {
      String prefix = asErrors.contains(warning.code()) ? "Warning treated as error: " : "";
      out.println(prefix + warning.text() + "\n");
    }
    return shown.stream().anyMatch(warning -> asErrors.contains(warning.code()));
  }

  /**
   * Returns a warning for each module whose PlusCal checksums are wrong. The VS Code extension
   * tells the three cases apart by their wording.
   */
  private static List<Warning> outdated(Parsed parsed) throws IOException {
    ToolIO.out = new PrintStream(OutputStream.nullOutputStream(), false, System.out.charset());
    List<Warning> warnings = new ArrayList<>();
    for (ParseUnit unit : new TreeMap<>(parsed.spec().parseUnitContext).values()) {
      Set<ValidationResult> results;
      try (InputStream module = new FileInputStream(unit.getNis().sourceFile())) {
        results = Validator.validate(unit, module);
      } catch (RuntimeException e) {
        // The translator fails on some malformed algorithms, which to the parser are comments.
        continue;
      }
      boolean algorithm = results.contains(ValidationResult.PCAL_DIVERGENCE_EXISTS);
      boolean translation = results.contains(ValidationResult.TLA_DIVERGENCE_EXISTS);
      String place = "In module " + unit.getName() + "\n\n";
      String since = " changed since the last translation.";
      if (algorithm && translation) {
        warnings.add(
            new Warning(
                BOTH_CHANGED,
                place + "The PlusCal algorithm and its TLA+ translation have" + since));
      } else if (algorithm) {
        warnings.add(new Warning(ALGORITHM_CHANGED, place + "The PlusCal algorithm has" + since));
      } else if (translation) {
        warnings.add(new Warning(TRANSLATION_CHANGED, place + "The TLA+ translation has" + since));
      }
    }
    return warnings;
  }
}
