package dev.lockstep.catalog.internal;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The generated page {@code RESULTS.md} of a protocol, with tables of measured results. Only {@code
 * lockstep pin} writes the page, and the README next to it interprets the results. The page is the
 * same in every run, so any difference indicates a real change.
 */
public final class ResultsPage {

  /** The name of the file, which is in the same folder as {@code models.json}. */
  public static final String FILE = "RESULTS.md";

  private static final String CODE_INDENT = "    ";

  private static final String NO_PROOF =
      "## Proof\n\nThis protocol has no proof. All its properties are only model checked.\n\n";

  /** A section of the page that is measured separately. */
  public enum Part {
    /** The mutants of the Java code, and the test layers that detect them. */
    MUTANTS(
        "Mutants of the Java core",
        """
        Each mutant is a version of the core with one mistake. The table shows which layers of the tests find it. A number is the
        length of the counterexample in steps; with 0 steps, the protocol does not reach its goal even if nothing fails. `-` means
        that the layer does not find the mistake. `control` is the right code, in which no layer may find a mistake.
        """),
    /** The results when the spec has the same mistake as the code. */
    SHARED(
        "The same mistakes in spec and code",
        """
        Here, the spec has the same mistake as the code. Layers that compare spec and code cannot find it, but layers that check the
        properties can. The models are tried one after the other until a layer finds the mistake. So `-` can also mean that a layer
        was not tried in a later model, in which it would find the mistake, too.
        """),
    /** The generated mutants of the spec. */
    SPEC_MUTANTS(
        "Mutants of the spec",
        """
        Each mutant is a version of the spec with one change, which Lockstep generated. The column `TLC` has the first property that
        the mutant violates, or another result. The column `comparison` shows whether the right code differs from the mutant.
        """);

    private final String heading;
    private final String legend;

    Part(String heading, String legend) {
      this.heading = "## " + heading;
      this.legend = legend;
    }
  }

  private final Protocol protocol;
  private final List<Breakable> properties;
  private final Map<Part, List<String>> parts = new EnumMap<>(Part.class);
  private String proof = NO_PROOF;

  private ResultsPage(Protocol protocol, List<Breakable> properties) {
    this.protocol = protocol;
    this.properties = List.copyOf(properties);
  }

  /**
   * Returns the page of {@code protocol} with its current models.
   *
   * @param properties the properties that the models check
   * @param before the previous text of the page, from which the sections on mutants are taken;
   *     empty if there is none
   */
  public static ResultsPage of(Protocol protocol, List<Breakable> properties, String before) {
    ResultsPage page = new ResultsPage(protocol, properties);
    List<String> lines = before.lines().toList();
    for (Part part : Part.values()) {
      int start = lines.indexOf(part.heading);
      if (start >= 0) {
        page.put(
            part,
            lines.subList(start + 1, lines.size()).stream()
                .takeWhile(line -> !line.startsWith("## "))
                .filter(line -> line.isEmpty() || line.startsWith(CODE_INDENT))
                .map(line -> line.isEmpty() ? line : line.substring(CODE_INDENT.length()))
                .toList());
      }
    }
    return page;
  }

  /** Replaces the content of a section with the given lines. */
  public void put(Part part, List<String> lines) {
    List<String> trimmed = new ArrayList<>(lines);
    while (!trimmed.isEmpty() && trimmed.getFirst().isBlank()) {
      trimmed.removeFirst();
    }
    while (!trimmed.isEmpty() && trimmed.getLast().isBlank()) {
      trimmed.removeLast();
    }
    parts.put(part, trimmed);
  }

  /** Adds the summary of a proof about the specification in the given module to the page. */
  public void put(ProofSummary summary, String module) {
    proof =
        """
        ## Proof

        [%1$s.tla](%1$s.tla) has theorems about `%2$s`%7$s for all values of the constants that meet the
        assumptions. `./lockstep prove %3$s` checks them. %8$s

        - With a proof: %4$s
        - Only model checked: %5$s
        - Assumptions: %6$s

        """
            .formatted(
                protocol.proofModule(),
                summary.specification(),
                protocol.name(),
                summary.theoremsText("`"),
                summary.onlyModelCheckedText("`"),
                ProofSummary.join(summary.assumptions(), "; ", "`"),
                module.equals(protocol.spec()) ? "" : " of the module " + module,
                summary.provesLiveness()
                    ? "Those about liveness are in\n[%1$s.tla](%1$s.tla). The Java code is not proved."
                        .formatted(protocol.livenessProofModule())
                    : "Liveness and the Java code are not proved.");
  }

  /**
   * Returns the text of a page with its section on the proof replaced by the note that there is no
   * proof.
   */
  public static String withoutProof(String page) {
    return page.replaceFirst("(?ms)^## Proof$.*?(?=^## )", NO_PROOF);
  }

  /** Returns the lines of a section, or an empty list if it was never measured. */
  public List<String> lines(Part part) {
    return List.copyOf(parts.getOrDefault(part, List.of()));
  }

  /** Returns the page as Markdown. */
  public String text() {
    StringBuilder text = new StringBuilder();
    text.append(
        """
        # %s: results

        `./lockstep pin %s` generates this page. The [README](README.md) explains the protocol and its properties.

        %s## Models

        This table shows the exact results: the numbers of distinct states and of generated states, and the verdict. Models
        with the time `ci` take seconds, and models with `nightly` take minutes.

        | model | description | distinct | generated | verdict | time |
        |---|---|---|---|---|---|
        """
            .formatted(protocol.title(), protocol.name(), proof));
    protocol.models().forEach(model -> text.append(row(model)).append('\n'));
    text.append(
        """

        ## Can the properties be violated?

        A property that holds is evidence only if it can also be violated. So for each property, this table has a model in which it
        holds, and a wrong version of the protocol that violates it in the same model. The two differ only in the definitions that
        the wrong version replaces.

        | property | holds in | violated by |
        |---|---|---|
        """);
    properties.forEach(property -> text.append(row(property)).append('\n'));
    parts.forEach(
        (part, lines) -> {
          text.append('\n').append(part.heading).append("\n\n").append(part.legend).append('\n');
          lines.forEach(line -> text.append(line.isEmpty() ? "" : CODE_INDENT + line).append('\n'));
        });
    return text.toString();
  }

  private String row(Breakable property) {
    return property
        .witness()
        .map(
            witness ->
                "| `%s` | `%s` | `%s`: %s |"
                    .formatted(
                        property.property(),
                        witness.model(),
                        witness.twin(),
                        protocol.model(witness.twin()).about().replace("|", "\\|")))
        .orElseGet(
            () ->
                "| `%s` | `%s` | nothing: %s |"
                    .formatted(
                        property.property(),
                        property.models().getFirst(),
                        property.reason().orElse("no reason is known").replace("|", "\\|")));
  }

  private static String row(Model model) {
    return "| `%s` | %s | %s | %s | %s | %s |"
        .formatted(
            model.name(),
            (model.about() + (model.conform() ? " Compared with the code." : ""))
                .replace("|", "\\|"),
            count(model.distinct()),
            count(model.total()),
            model.property().map(property -> "`" + property + "` violated").orElse("holds"),
            model.time().name().toLowerCase(Locale.ROOT));
  }

  private static String count(OptionalLong count) {
    return count.isPresent() ? String.format(Locale.ROOT, "%,d", count.getAsLong()) : "-";
  }
}
