package dev.lockstep.tlc.engine.internal.loading;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tla2sany.parser.TokenMgrError;

/**
 * Chooses between a module's PlusCal algorithm and its translation. The algorithm is translated
 * again, and the two translations are compared. Only if they differ do the checksums matter: they
 * say which of the two the author has changed.
 */
final class PlusCalVersions {

  /** Matches a translation. The groups are the rest of its first line, and the lines inside. */
  private static final Pattern BLOCK =
      Pattern.compile("BEGIN +TRANSLATION(.*)\\R((?s:.*?))^.*END +TRANSLATION", Pattern.MULTILINE);

  /** An author who edits the translation may replace its checksum with {@code \in STRING}. */
  private static final Pattern CHECKSUMS =
      Pattern.compile(
          "(?i)ch(?:ec)?ksum\\(p(?:lus)?cal\\)\\s*=\\s*\"(\\w*)\"\\s*/\\\\\\s*"
              + "ch(?:ec)?ksum\\(tla\\+?\\)\\s*(?:=\\s*\"(\\w*)\"|\\\\in STRING)");

  /** Release 1.8 gives this checksum to every {@code --fair algorithm}, so it says nothing. */
  private static final String ANY_FAIR_ALGORITHM = PlusCalTranslation.checksum("fair");

  /** Matches the step that lets a finished algorithm stutter, as any translator writes it. */
  private static final String STUTTERING =
      "(?:/\\\\\\s*)?(?:pc = \"Done\"|\\\\A self \\\\in ProcSet ?: pc\\[self] = \"Done\""
          + "|\\(\\\\A self \\\\in ProcSet ?: pc\\[self] = \"Done\"\\))\\s*/\\\\ UNCHANGED vars";

  /** Matches a list of variables whose order has no meaning, after its first words. */
  private static final Pattern VARIABLES =
      Pattern.compile("(VARIABLES |UNCHANGED << |vars == << )(\\w+(?:, \\w+)*)");

  /**
   * The version of a module to load.
   *
   * @param warning says which version that is, unless the two agree
   */
  record Choice(String text, Optional<Diagnostic> warning) {}

  private PlusCalVersions() {}

  /**
   * Returns the version of a module to load.
   *
   * @param prefersAlgorithm the choice if nothing says which version is newer
   */
  static Choice choose(Path file, String text, boolean prefersAlgorithm) {
    Choice asWritten = new Choice(text, Optional.empty());
    Matcher old = BLOCK.matcher(text);
    if (PlusCalTranslation.findAlgorithm(text).isEmpty() || !old.find() || old.group(2).isBlank()) {
      return asWritten;
    }
    // The lines stay, so that positions in the algorithm and after the translation are right.
    String before = text.substring(0, old.start(1)) + "\n";
    String after = text.substring(old.end(2));
    String emptyLines = "\n".repeat((int) old.group(2).lines().count());
    PlusCalTranslation.Translation translated =
        PlusCalTranslation.translateAsBlock(file, before + emptyLines + after);
    Matcher fresh = BLOCK.matcher(translated.text());
    boolean isTranslated = translated.errors().isEmpty() && fresh.find();
    if (isTranslated && normalForm(old.group(2)).equals(normalForm(fresh.group(2)))) {
      translated.lines().accept(text);
      return asWritten;
    }

    Matcher checksums = CHECKSUMS.matcher(old.group(1));
    boolean hasChecksums = checksums.find();
    boolean isSameTranslation = hasChecksums && checksum(old).equals(checksums.group(2));
    boolean isSameAlgorithm =
        hasChecksums
            && isTranslated
            && (checksum(fresh).equals(checksums.group(2))
                || (!checksums.group(1).equals(ANY_FAIR_ALGORITHM)
                    && PlusCalTranslation.matchesChecksum(text)));
    if (isSameAlgorithm && !isSameTranslation) {
      return choice(
          text,
          ResultCode.OUTDATED_PLUSCAL,
          file,
          "the translation of the PlusCal algorithm has been edited, and is used as it stands");
    } else if (isSameAlgorithm && actions(old).equals(actions(fresh))) {
      // Nothing has changed, so the translator was given options such as -wf or -termination.
      translated.lines().accept(text);
      return asWritten;
    } else if (!isTranslated) {
      return choice(
          text,
          ResultCode.AMBIGUOUS_PLUSCAL,
          file,
          "only the earlier translation is used, because the PlusCal algorithm cannot be"
              + " translated: "
              + translated.errors().orElse("it is outside the module"));
    }
    String algorithm = before + SingleLineFormatter.of(fresh.group(2)) + emptyLines + after;
    boolean isOutdated = isSameTranslation && !isSameAlgorithm;
    if (isOutdated || prefersAlgorithm) {
      translated.lines().accept(algorithm);
    }
    if (isOutdated) {
      return choice(
          algorithm,
          ResultCode.OUTDATED_PLUSCAL,
          file,
          "the PlusCal algorithm has changed since its translation. The algorithm is used;"
              + " translate it again");
    }
    return prefersAlgorithm
        ? choice(
            algorithm,
            ResultCode.OUTDATED_PLUSCAL,
            file,
            "the PlusCal algorithm and its translation differ, and nothing says which is newer. The"
                + " algorithm was checked after the translation; translate it again, or remove it")
        : choice(
            text,
            ResultCode.AMBIGUOUS_PLUSCAL,
            file,
            "the PlusCal algorithm and its translation differ, and nothing says which is newer."
                + " The translation is used; translate the algorithm again, or remove it");
  }

  private static Choice choice(String text, ResultCode code, Path file, String warning) {
    return new Choice(text, Optional.of(code.with(file + ": " + warning)));
  }

  /** Returns the part of a translation that the translator's options do not affect. */
  private static String actions(Matcher block) {
    return normalForm(block.group(2).replaceFirst("(?ms)^Next ==.*", ""));
  }

  private static String checksum(Matcher block) {
    return PlusCalTranslation.checksum(block.group(2).lines().collect(Collectors.joining()));
  }

  /**
   * Returns the tokens of a translation, without what depends on the translator's release, on the
   * width of its lines, or on the algorithm's position in the file.
   */
  private static String normalForm(String translation) {
    String code =
        new StringsAndComments(translation)
            .withBlankComments()
            .replaceAll("\"Failure of assertion at[^\"]*\"", "\"\"")
            .replaceAll("Terminating == " + STUTTERING, "")
            .replaceAll("\\(" + STUTTERING + "\\)", "Terminating");
    try {
      code = SingleLineFormatter.of(code);
    } catch (TokenMgrError notTla) {
      // The parser reports the error if this version is loaded.
      return code;
    }
    return VARIABLES
        .matcher(code.replaceAll("\\b(\\w+)' = \\1(?= ?\\))", "UNCHANGED $1"))
        .replaceAll(list -> list.group(1) + sorted(list.group(2)));
  }

  private static List<String> sorted(String names) {
    return Arrays.stream(names.split(", ")).sorted().toList();
  }
}
