package dev.lockstep.catalog.internal;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Says how far the promise of a protocol is verified, in a paragraph of its page and in a row of
 * the catalog's index. Both are derived from the theorems and the models. Instances are immutable.
 */
public final class PromiseStatus {

  /** The name of a protocol's page, and of the index in the root folder of the catalog. */
  public static final String FILE = "README.md";

  private static final Pattern PARAGRAPH =
      Pattern.compile("(?m)^\\*\\*Promise:\\*\\* (?:.+\\R)+\\R");
  private static final Pattern FIRST_SECTION = Pattern.compile("(?m)^(?=## )");
  private static final Pattern TABLE =
      Pattern.compile("(?m)^\\| protocol \\| promise \\|.*\\R(?:\\|.*\\R)+");

  private final Protocol protocol;
  private final Promise promise;
  private final List<Breakable> properties;
  private final List<ProofSummary.Statement> theorems;

  private PromiseStatus(
      Protocol protocol,
      Promise promise,
      List<Breakable> properties,
      List<ProofSummary.Statement> theorems) {
    this.protocol = protocol;
    this.promise = promise;
    this.properties = List.copyOf(properties);
    this.theorems = theorems;
  }

  /**
   * Returns the status of a protocol's promise, if its {@code models.json} states one.
   *
   * @param properties the properties that the models check
   */
  public static Optional<PromiseStatus> of(
      SpecFiles files, List<Breakable> properties, Optional<ProofSummary> proof) {
    List<ProofSummary.Statement> theorems = proof.map(ProofSummary::theorems).orElse(List.of());
    return files
        .promise()
        .map(promise -> new PromiseStatus(files.protocol(), promise, properties, theorems));
  }

  /** Returns the text of a page without its generated paragraph. */
  public static String removeFrom(String page) {
    return PARAGRAPH.matcher(page).replaceFirst("");
  }

  /**
   * Returns the text of the protocol's page, with the current paragraph before its first section.
   *
   * @throws CatalogException if no theorem and no model has a property of the promise
   */
  public String inPage(String page) {
    String paragraph =
        "**Promise:** %s\nSafety is %s. Liveness is %s.\n\n"
            .formatted(
                promise.text(), status(promise.safety(), ""), status(promise.liveness(), ""));
    return FIRST_SECTION
        .matcher(removeFrom(page))
        .replaceFirst(Matcher.quoteReplacement(paragraph));
  }

  /**
   * Returns the text of the index, with the protocol's current row. A new row goes to the end of
   * the table. An index without the table stays as it is.
   *
   * @throws CatalogException if no theorem and no model has a property of the promise
   */
  public String inIndex(String index) {
    String folder = protocol.chapter() + "/" + protocol.name() + "/";
    String link = "](" + folder + FILE + ")";
    String row =
        "| [%s%s | %s | %s | %s |\n"
            .formatted(
                protocol.title(),
                link,
                promise.text(),
                status(promise.safety(), folder),
                status(promise.liveness(), folder));
    Pattern old = Pattern.compile("(?m)^.*" + Pattern.quote(link) + ".*\\R|\\z");
    UnaryOperator<String> update =
        table -> old.matcher(table).replaceFirst(Matcher.quoteReplacement(row));
    return TABLE
        .matcher(index)
        .replaceFirst(table -> Matcher.quoteReplacement(update.apply(table.group())));
  }

  private String status(List<String> names, String folder) {
    if (names.isEmpty()) {
      return "not claimed";
    }
    List<String> open = names.stream().filter(name -> theoremsOf(name).isEmpty()).toList();
    if (open.isEmpty()) {
      boolean isUnconditional =
          names.stream()
              .allMatch(name -> theoremsOf(name).stream().anyMatch(t -> t.premises().isEmpty()));
      return isUnconditional
          ? "proved"
          : "proved under [premises](%s%s#proof)".formatted(folder, ResultsPage.FILE);
    }
    // The promise as a whole is checked only as far as its least checked property.
    long states = open.stream().mapToLong(this::mostStates).min().orElseThrow();
    return String.format(
        Locale.ROOT,
        "%schecked up to [%,d states](%s%s#models)",
        open.size() < names.size() ? "partly proved, and " : "",
        states,
        folder,
        ResultsPage.FILE);
  }

  private List<ProofSummary.Statement> theoremsOf(String name) {
    return theorems.stream().filter(theorem -> theorem.properties().contains(name)).toList();
  }

  /** Returns the number of distinct states of the largest model that checks a property. */
  private long mostStates(String name) {
    return properties.stream()
        .filter(one -> one.property().equals(name) && !one.isOnlyOfProblem(protocol))
        .flatMap(one -> one.models().stream())
        .map(model -> protocol.model(model).distinct().orElse(0))
        .max(Comparator.naturalOrder())
        .orElseThrow(
            () ->
                CatalogException.of(
                    new IllegalStateException(
                        "%s: \"promise\" names %s, but no theorem states it and no model checks it"
                            .formatted(protocol.file(), name))));
  }
}
