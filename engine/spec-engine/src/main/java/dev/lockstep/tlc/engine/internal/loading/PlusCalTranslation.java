package dev.lockstep.tlc.engine.internal.loading;

import static dev.lockstep.tlc.engine.internal.loading.UnicodeText.forLexer;

import dev.lockstep.tlc.engine.internal.syntax.AlgorithmMap;
import dev.lockstep.tlc.internal.spec.ExtendedModules;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import pcal.TLAtoPCalMapping;
import pcal.Translator;
import pcal.ValidationCallBack;
import pcal.Validator;
import util.ToolIO;

/**
 * Translates the PlusCal algorithm of a module that contains no translation. The translation is put
 * on a single line, so that everything else in the module keeps its line number. If the module has
 * an empty {@code BEGIN TRANSLATION} block, the translation goes on the first line of that block.
 * Otherwise it goes on the last line of the comment that contains the algorithm.
 */
final class PlusCalTranslation {

  /**
   * Matches the start of an algorithm. The keyword must begin a line or a comment, or be followed
   * by a part of an algorithm, so that text which only mentions an algorithm does not match.
   */
  private static final Pattern ALGORITHM =
      Pattern.compile(
          "(?m)--(?<=^[ \\t*(]{0,99}--)(?:fair\\s+)?algorithm\\b"
              + "|--(?:fair\\s+)?algorithm\\s+\\w+\\s*"
              + "(?:\\{|(?:variables?|define|macro|procedure|fair|process|begin)\\b)");

  private static final String BEGIN = "BEGIN TRANSLATION";
  private static final String END = "END TRANSLATION";

  /** Matches a translation block that is still empty. */
  private static final Pattern EMPTY_TRANSLATION_BLOCK =
      Pattern.compile(
          "BEGIN TRANSLATION.*(?>\\R)"
              + "(?:[ \\t]*(?:\\\\\\*(?!.*END TRANSLATION).*)?(?>\\R))*+"
              + "[ \\t]*\\\\\\*+ END TRANSLATION");

  /**
   * Matches a definition that the translation would duplicate, which indicates that the algorithm
   * was translated by hand.
   */
  private static final Pattern GENERATED_DEFINITION =
      Pattern.compile("(?m)^\\s*(?:Init|Next|Spec)\\s*(?:==|≜)");

  private static final String END_OF_COMMENT = "*)";

  /**
   * The result of translating an algorithm.
   *
   * @param text the module with the translation, or the unchanged module if the translation failed
   * @param errors the errors in the algorithm, if any
   * @param lines maps the lines of a module that has the same actions to those of the algorithm
   */
  record Translation(String text, Optional<String> errors, Consumer<String> lines) {
    Translation(String text, String errors) {
      this(text, Optional.of(errors), _ -> {});
    }
  }

  private PlusCalTranslation() {}

  /** Returns the offset of the algorithm if the module has one that is not translated. */
  static Optional<Integer> findUntranslated(String text) {
    return findAlgorithm(text)
        .filter(start -> !hasTranslationBlock(text))
        .filter(
            start -> !GENERATED_DEFINITION.matcher(ExtendedModules.withoutComments(text)).find());
  }

  /** Returns the offset of the algorithm if the module has one. */
  static Optional<Integer> findAlgorithm(String text) {
    // Before the JIT compiler has run, the search for the algorithm takes as long as the parser.
    if (!(text.contains("--algorithm") || text.contains("--fair"))) {
      return Optional.empty();
    }
    Matcher algorithm = ALGORITHM.matcher(text);
    return algorithm.find() ? Optional.of(algorithm.start()) : Optional.empty();
  }

  private static boolean hasTranslationBlock(String text) {
    return text.contains(BEGIN) && !EMPTY_TRANSLATION_BLOCK.matcher(text).find();
  }

  /**
   * Translates the algorithm in a module.
   *
   * @param file the module's file, which is not modified
   * @param text the content of the file
   */
  static Translation translate(Path file, String text) {
    Translation block = run(file, text, "-nocfg", file.toString());
    if (block.errors().isPresent()) {
      return block;
    }
    String joined = joinTranslation(block.text(), linesBetween(text));
    block.lines().accept(joined);
    return new Translation(joined, Optional.empty(), block.lines());
  }

  /**
   * Translates an algorithm that has been translated before, and keeps the translator's layout. The
   * earlier translator may have been told to add the missing labels.
   */
  static Translation translateAsBlock(Path file, String text) {
    return run(file, text, "-nocfg", "-label", file.toString());
  }

  private static Translation run(Path file, String text, String... arguments) {
    PrintStream out = ToolIO.out;
    PrintStream err = ToolIO.err;
    try {
      Translator translator = new Translator(text, arguments);
      if (translator.translate(new ValidationCallBack.Noop()) && translator.getErrors().isEmpty()) {
        String output = translator.getOutput();
        String module = String.valueOf(file.getFileName()).replaceFirst("\\.tla$", "");
        TLAtoPCalMapping mapping = translator.getMapping();
        return new Translation(
            output,
            Optional.empty(),
            loaded -> AlgorithmMap.put(module, forLexer(loaded), forLexer(output), mapping));
      }
      return new Translation(
          text,
          translator.getErrors().stream()
              .map(error -> error.toString().strip().replaceAll("\\s+", " "))
              .collect(Collectors.joining("; ")));
    } catch (RuntimeException e) {
      return new Translation(text, "the translator has failed with " + e);
    } finally {
      ToolIO.setMode(ToolIO.SYSTEM);
      ToolIO.out = out;
      ToolIO.err = err;
    }
  }

  /** Returns the checksum that the translator computes for a text. */
  static String checksum(String text) {
    CRC32 checksum = new CRC32();
    checksum.update(text.getBytes(StandardCharsets.UTF_8));
    return Long.toHexString(checksum.getValue());
  }

  /** Returns whether a module's algorithm is known to have the checksum that the module states. */
  static boolean matchesChecksum(String text) {
    try {
      Method validate = Validator.class.getDeclaredMethod("validate", List.class);
      validate.setAccessible(true);
      return ((Set<?>) validate.invoke(null, text.lines().toList()))
          .stream()
              .map(String::valueOf)
              .noneMatch(result -> result.matches("PCAL_DIV.*|NO_PCAL.*|ERROR.*"));
    } catch (ReflectiveOperationException otherRelease) {
      return false;
    }
  }

  /** Returns the number of lines in the empty translation block, or 0 if there is no such block. */
  private static int linesBetween(String text) {
    Matcher block = EMPTY_TRANSLATION_BLOCK.matcher(text);
    return block.find() ? (int) block.group().lines().count() : 0;
  }

  /**
   * Moves the translation onto one line: the first line of the translation block, or the line on
   * which the algorithm's comment ends if the module has no such block.
   *
   * @param block the number of lines in the module's translation block
   */
  private static String joinTranslation(String translated, int block) {
    String[] lines = translated.split("\\R", -1);
    StringBuilder text = new StringBuilder();
    StringBuilder translation = new StringBuilder();
    boolean inside = false;
    for (String line : lines) {
      if (!inside && line.contains(BEGIN)) {
        inside = true;
        if (block == 0) {
          // The translator allows only a comment on the rest of the line on which the algorithm's
          // comment ends, so that rest can be dropped.
          text.setLength(text.lastIndexOf(END_OF_COMMENT) + END_OF_COMMENT.length());
        }
      } else if (inside && line.contains(END)) {
        inside = false;
        text.append(' ')
            .append(SingleLineFormatter.of(translation.toString()))
            .append("\n".repeat(Math.max(1, block)));
      } else {
        (inside ? translation : text).append(line).append('\n');
      }
    }
    return text.toString();
  }
}
