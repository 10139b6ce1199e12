package dev.lockstep.catalog.internal;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A summary of the proof of a protocol, which {@code lockstep pin} extracts from the theorems. The
 * summary does not show that the proof is correct; {@code lockstep prove} checks that. Instances
 * are immutable and thread-safe.
 *
 * @param specification the formula that the theorems are about
 * @param assumptions the assumptions about the constants, in TLA+
 * @param onlyModelChecked the properties that models of the protocol check, but that no theorem
 *     states
 */
public record ProofSummary(
    String specification,
    List<Statement> theorems,
    List<String> assumptions,
    List<String> onlyModelChecked) {

  /**
   * The name of the file that stores the summary. It is in the same folder as {@code models.json}.
   */
  public static final String FILE = "proof.json";

  /**
   * The statement of one theorem.
   *
   * @param premises the formulas that the theorem assumes in addition to the spec
   * @param liveness whether the theorem is in the protocol's separate proof of liveness
   */
  public record Statement(
      List<String> properties,
      List<String> premises,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean liveness) {
    /** Creates a statement that is not in a separate proof of liveness. */
    public Statement(List<String> properties, List<String> premises) {
      this(properties, premises, false);
    }

    /** Copies the lists. */
    public Statement {
      properties = List.copyOf(properties);
      premises = List.copyOf(premises);
    }

    /**
     * Returns the statement in the form {@code A, B (if C)}, with each formula enclosed in {@code
     * quote}.
     */
    public String text(String quote) {
      return join(properties, ", ", quote)
          + (premises.isEmpty() ? "" : " (if " + join(premises, " and ", quote) + ")");
    }
  }

  /** Copies the lists. */
  public ProofSummary {
    theorems = List.copyOf(theorems);
    assumptions = List.copyOf(assumptions);
    onlyModelChecked = List.copyOf(onlyModelChecked);
  }

  /** Returns whether the protocol has a proof of liveness. */
  public boolean provesLiveness() {
    return theorems.stream().anyMatch(Statement::liveness);
  }

  /** Returns the statements of all theorems, with each formula enclosed in {@code quote}. */
  public String theoremsText(String quote) {
    return theorems.stream().map(theorem -> theorem.text(quote)).collect(Collectors.joining("; "));
  }

  /**
   * Returns the properties that are only model checked, each enclosed in {@code quote}, or "none".
   */
  public String onlyModelCheckedText(String quote) {
    return join(onlyModelChecked, ", ", quote);
  }

  static String join(List<String> formulas, String separator, String quote) {
    return formulas.isEmpty()
        ? "none"
        : quote + String.join(quote + separator + quote, formulas) + quote;
  }

  /**
   * Reads a summary from a JSON tree. Data binding to the record would slow down every {@code
   * lockstep list}.
   */
  static ProofSummary read(JsonNode node) {
    return new ProofSummary(
        node.required("specification").asText(),
        node.required("theorems")
            .valueStream()
            .map(
                theorem ->
                    new Statement(
                        texts(theorem, "properties"),
                        texts(theorem, "premises"),
                        theorem.path("liveness").asBoolean()))
            .toList(),
        texts(node, "assumptions"),
        texts(node, "onlyModelChecked"));
  }

  private static List<String> texts(JsonNode node, String member) {
    return node.required(member).valueStream().map(JsonNode::asText).toList();
  }
}
